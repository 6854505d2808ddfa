/**
 * The web server. It runs until it is stopped or becomes idle. Socket activation starts it again on the next
 * connection.
 */

import type { Server } from "node:http";
import type { Socket } from "node:net";
import { createAdaptorServer } from "@hono/node-server";
import { currentCertificate } from "../app/access/certificates.ts";
import { finishRestore } from "../app/backup/stagedRestore.ts";
import { Turns } from "../base/turns.ts";
import { Secrets } from "./access/secrets.ts";
import { Sessions } from "./access/sessions.ts";
import { clientAudit } from "./access/visitors.ts";
import { peerAddress } from "./clients.ts";
import { acceptTls } from "./https/acceptTls.ts";
import { type ListenTarget, listen } from "./listen.ts";
import { AccessLog } from "./owner/accessLog.ts";
import { Owner } from "./owner/owner.ts";
import type { PageModules } from "./pageModules.ts";
import type { PageParts } from "./pageParts.ts";
import { PageStore } from "./pageStore.ts";
import type { BackupCodes } from "./recovery/backupCodes.ts";
import { pageRoutes } from "./routes.ts";
import { SetupActions } from "./setupActions.ts";
import { pageAssets } from "./shared/assets.ts";

export type PageOptions = {
  readonly place: ListenTarget;
  /**
   * Once the gateway is in a street, the server becomes idle after this long without a request. Null disables
   * this.
   */
  readonly idleMs: number | null;
};

/** Allows one event stream and three requests for each client that can hold a stream. */
const MAX_CONNECTIONS = 800;
/** A connection without traffic for this long is assumed to belong to a device that has left. */
const SOCKET_IDLE_TIMEOUT_MS = 120_000;
const HEADERS_TIMEOUT_MS = 10_000;
const REQUEST_TIMEOUT_MS = 30_000;
/** How long responses in progress may take to finish when the server stops. */
const STOP_LIMIT_MS = 500;

/** Runs the HTTP server and detects when it is idle. */
export class PageServer {
  /** Resolves when the server is no longer needed. */
  readonly idle: Promise<void>;
  readonly #server: Server;
  readonly #closeConnections: () => void;
  readonly #parts: PageParts;
  readonly #options: PageOptions;
  #lastRequestMs = performance.now();
  #idleTimer: NodeJS.Timeout | undefined;
  #temporaryPem: string | undefined;
  #becomeIdle: () => void = () => {};

  private constructor(options: PageOptions, parts: PageParts, server: Server) {
    this.#options = options;
    this.#parts = parts;
    this.#server = server;
    this.#closeConnections = acceptTls(server, {
      pem: (socket) => this.#pemFor(socket),
      onFault: (error) => parts.modules.logger.error("page.https.failed", error),
    });
    this.idle = new Promise((resolve) => {
      this.#becomeIdle = resolve;
    });
  }

  /**
   * Loads the persistent state, completes a restore that a power cut has interrupted, and starts listening.
   *
   * @throws PageError `PAGE_PORT_TAKEN`, `PAGE_PORT_FORBIDDEN`, `PAGE_MEMORY_UNWRITABLE`
   */
  static async start(options: PageOptions, modules: PageModules): Promise<PageServer> {
    const memory = await PageStore.open(modules.dataDirectory);
    await finishRestore(modules.dataDirectory).catch((error) =>
      modules.logger.error("page.restore.failed", error),
    );
    const { files } = modules.household;
    const secrets = new Secrets();
    const sessions = new Sessions(memory.sessionKey, files, modules.clock.nowMs);
    // The turns keep two first visitors from creating two certificates.
    const accessLog = await AccessLog.open(files, modules.clock.nowMs);
    const turns = new Turns();
    let codes: Promise<BackupCodes> | undefined;
    const parts: PageParts = {
      modules,
      memory,
      secrets,
      sessions,
      installer: new SetupActions(modules, memory, secrets),
      owner: new Owner(files, sessions, modules.remoteAccess, (address) => clientAudit(modules, address)),
      backupCodes: () =>
        (codes ??= import("./recovery/backupCodes.ts").then(({ BackupCodes }) => new BackupCodes(parts))),
      certificate: () => turns.take(() => currentCertificate(files, modules.hostname)),
      keptPems: new Map<string, string>(),
      accessLog,
      assets: pageAssets(),
      eventClients: [],
      work: new Set<object>(),
    };
    const routes = pageRoutes(parts);
    // The adaptor can create three kinds of server. Without server options it creates a plain HTTP server.
    const server = createAdaptorServer({ fetch: routes.fetch, overrideGlobalObjects: false }) as Server;
    server.maxConnections = MAX_CONNECTIONS;
    server.headersTimeout = HEADERS_TIMEOUT_MS;
    server.requestTimeout = REQUEST_TIMEOUT_MS;
    server.keepAliveTimeout = REQUEST_TIMEOUT_MS;
    server.timeout = SOCKET_IDLE_TIMEOUT_MS;
    const page = new PageServer(options, parts, server);
    await listen(server, options.place);
    page.#watchIdleness();
    return page;
  }

  /** The port on which the server is listening. */
  get port(): number {
    const address = this.#server.address();
    return typeof address === "object" && address !== null ? address.port : 0;
  }

  async stop(): Promise<void> {
    clearInterval(this.#idleTimer);
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()));
    this.#server.closeIdleConnections();
    const limit = setTimeout(this.#closeConnections, STOP_LIMIT_MS);
    const { installer, accessLog, modules } = this.#parts;
    await Promise.all([closed, installer.close(), accessLog.write(), modules.household.close()]);
    // Closing the server does not wait for connections that were handed over, so close them explicitly.
    this.#closeConnections();
    clearTimeout(limit);
  }

  /** A gateway whose disk is full or has failed must still be able to say so, and nobody signs in without HTTPS. */
  async #pemFor(socket: Socket): Promise<string> {
    const { keptPems, certificate, modules } = this.#parts;
    try {
      return keptPems.get(peerAddress(socket)) ?? (await certificate()).pem;
    } catch (error) {
      const { selfSigned } = await import("../app/access/selfSigned.ts");
      if (this.#temporaryPem === undefined) modules.logger.error("page.https.failed", error);
      this.#temporaryPem ??= selfSigned(modules.hostname);
      return this.#temporaryPem;
    }
  }

  #watchIdleness(): void {
    const { idleMs } = this.#options;
    if (idleMs === null) return;
    this.#server.on("request", () => {
      this.#lastRequestMs = performance.now();
    });
    this.#idleTimer = setInterval(async () => {
      if (performance.now() - this.#lastRequestMs < idleMs) return;
      const { eventClients, work, owner, installer } = this.#parts;
      if (eventClients.length > 0 || work.size > 0 || owner.hasRecentFailure) return;
      // A process that hands over a port runs an agent, so setup is complete and no neighbour needs this
      // server.
      if (this.#options.place.kind === "handed" || !(await installer.isNeeded().catch(() => true)))
        this.#becomeIdle();
    }, idleMs / 4);
  }
}
