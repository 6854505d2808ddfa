/** The local API of a running agent: HTTP over a Unix socket that only the agent's user can open. */
import { createServer, type RequestListener, type Server, type ServerResponse } from "node:http";
import type { AgentView } from "../../api/agentView.ts";
import type { JoiningView } from "../../api/joining.ts";
import type { ProbeView } from "../../api/selftest.ts";
import { STATUS_STREAM_PATH } from "../../api/statusEndpoint.ts";
import { noteChange } from "../../base/ticks.ts";
import { after, monotonicMs } from "../../base/timers.ts";
import type { LineLender } from "../../ports/commissioning.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Expose } from "../../ports/metrics.ts";
import { listenOnSocket } from "./apiSocket.ts";
import { CommitFeed } from "./commitFeed.ts";
import { limitConnections } from "./connectionLimit.ts";

const DEFAULT_HEARTBEAT_MS = 15_000;
const DEFAULT_MAX_FOLLOWERS = 16;
const HEADERS_TIMEOUT_MS = 10_000;
/** How long responses in progress may take to finish once the server stops. */
const STOP_LIMIT_MS = 500;

/** Settings of {@link ApiServer}. */
export type ApiServerOptions = {
  /** Absolute path of the socket, at most 107 bytes. */
  readonly socketPath: string;
  /** Maximum time without a message on a commit stream. The default is 15 s. */
  readonly heartbeatMs?: number;
  /** Maximum number of clients that may follow the commits at the same time. The default is 16. */
  readonly maxFollowers?: number;
};

/** Dependencies of {@link ApiServer}. */
export type ApiServerModules = {
  readonly view: AgentView;
  readonly lender: LineLender;
  /** Renders the metrics. Without it, there is no `/metrics` route. */
  readonly expose?: Expose;
  /** Lists the homes that are joining. Without it, there is no such route. */
  readonly joining?: () => Promise<JoiningView>;
  /** Tests the hardware for `edso selftest`. Without it, there is no such route. */
  readonly probeHardware?: () => Promise<ProbeView>;
  readonly logger: Logger;
};

/** Owns the socket, its connections and the streams. */
export class ApiServer {
  readonly #socketPath: string;
  readonly #feed: CommitFeed;
  readonly #server: Server;
  readonly #statusStreams = new Set<ServerResponse>();

  constructor(options: ApiServerOptions, served: ApiServerModules) {
    this.#socketPath = options.socketPath;
    this.#feed = new CommitFeed(served.view, options.heartbeatMs ?? DEFAULT_HEARTBEAT_MS);
    const maxFollowers = options.maxFollowers ?? DEFAULT_MAX_FOLLOWERS;
    const modules = { ...served, feed: this.#feed, maxFollowers };
    // The routes, their schemas and Node's `Response` take megabytes of memory, so they are loaded on the
    // first request.
    let routes: Promise<RequestListener> | undefined;
    this.#server = createServer(async (request, response) => {
      if (request.method !== "GET") response.once("close", noteChange);
      if (request.url === STATUS_STREAM_PATH) return this.#streamStatus(served, response);
      routes ??= import("./api.ts").then(({ apiListener }) => apiListener(modules));
      const answer = await routes;
      if (!request.socket.destroyed) answer(request, response);
    });
    limitConnections(this.#server);
    this.#server.headersTimeout = HEADERS_TIMEOUT_MS;
  }

  /** Opens the socket. @throws ApiError `API_SOCKET_BUSY`, `API_SOCKET_UNUSABLE` */
  async start(): Promise<void> {
    await listenOnSocket(this.#server, this.#socketPath);
    this.#feed.start();
  }

  /** Ends the streams, briefly waits for responses in progress, and removes the socket. */
  async stop(): Promise<void> {
    this.#feed.stop();
    for (const response of this.#statusStreams) response.destroy();
    if (!this.#server.listening) return;
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()));
    this.#server.closeIdleConnections();
    const limit = setTimeout(() => this.#server.closeAllConnections(), STOP_LIMIT_MS);
    await closed;
    clearTimeout(limit);
  }

  async #streamStatus({ view, logger }: ApiServerModules, response: ServerResponse): Promise<void> {
    this.#statusStreams.add(response);
    response.once("close", () => this.#statusStreams.delete(response));

    const { streamStatus } = await import("./statusStream.ts");
    const onError = (error: unknown) =>
      logger.error("api.request.failed", error, { path: STATUS_STREAM_PATH });
    if (!response.destroyed) streamStatus({ view, clock: { after, monotonicMs }, onError }, response);
  }
}
