/**
 * Gateways that wait for a street. Each has a data directory, real keys and real HTTP on loopback. A fake replaces
 * mDNS.
 */
import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdtemp } from "node:fs/promises";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { systemClock } from "../../../agent/adapters/clock/systemClock.ts";
import { generateKeys, loadKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import { nodeVerifier } from "../../../agent/adapters/signer/nodeVerifier.ts";
import type { LocalApi } from "../../../agent/api/endpoints.ts";
import { openAdminKey, sealAdminKey } from "../../../agent/app/admin/sealedAdminKey.ts";
import { foundingOf } from "../../../agent/app/founding/founding.ts";
import type { FoundingOptions } from "../../../agent/app/founding/foundingOptions.ts";
import { ownAddresses } from "../../../agent/app/founding/ownAddresses.ts";
import {
  type RunningFounding,
  type RunOptions,
  runFounding,
} from "../../../agent/app/founding/runFounding.ts";
import type { CliDependencies } from "../../../agent/cli/shared/dependencies.ts";
import { loadListen } from "../../../agent/config/settings/partialLoad.ts";
import type { FoundingState } from "../../../agent/ports/founding.ts";
import type { Announcement, Neighbourhood, SeenGateway } from "../../../agent/ports/neighbourhood.ts";
import { kindInfo } from "../../../drivers/commissioning/definitionSummary.ts";
import { KNOWN_METERS } from "../../../drivers/registry.ts";
import { edso } from "../commands/cliWorld.ts";
import { CHEAP_SCRYPT } from "../fakes/cheapScrypt.ts";
import { type eventLog as EventLog, eventLog } from "../fakes/eventLog.ts";
import { identityOf, REAL_DISK } from "../storage/realDisk.ts";

const LOOPBACK = "127.0.0.1";
const { verify } = nodeVerifier();
const meterDefinitions = () => KNOWN_METERS.map(kindInfo);
const clock = systemClock({ trust: "assume" });

/** Encrypts the GridAdmin's keys as the product does, which takes a large part of a second. */
export const SEALED_KEYS: Pick<FoundingOptions, "drawAdmin" | "openAdmin"> = {
  drawAdmin: () => {
    const keys = generateKeys();
    return { identity: identityOf(keys), seal: (passphrase) => sealAdminKey(keys, passphrase, CHEAP_SCRYPT) };
  },
  openAdmin: async (sealed, passphrase) => identityOf(await openAdminKey(sealed, passphrase)),
};

/** Replaces mDNS with a network in memory on which every gateway sees every announcement. */
export class Board {
  readonly #said = new Map<object, SeenGateway>();

  /** Returns one gateway's access to the network. */
  neighbourhood(): Neighbourhood {
    const key = {};
    return {
      announce: (own: Announcement | null) => {
        if (own === null) this.#said.delete(key);
        else this.#said.set(key, { ...own, host: LOOPBACK });
      },
      seen: async () => [...this.#said.values()],
      stop: async () => void this.#said.delete(key),
    };
  }
}

/** One gateway whose web UI is running. */
export type WaitingGateway = {
  readonly name: string;
  readonly directory: string;
  readonly log: ReturnType<typeof EventLog>;
  readonly running: RunningFounding;
  /** Returns the setup code that the gateway shows. */
  code(): Promise<string>;
  /** Stops the web UI as a power cut does. The files stay. */
  stop(): Promise<void>;
};

/** The differences from the default, which is a gateway with one meter on a bus that does not exist. */
export type InitOptions = {
  readonly port?: number;
  readonly line?: string;
  readonly meters?: readonly string[];
  /**
   * Set this if the agent will run. It then needs its vote journal, which means writing and syncing eight megabytes.
   */
  readonly hasJournal?: boolean;
};

/** Creates a gateway's data directory below `parent` as `edso init` does, and returns its path. */
export async function initGateway(parent: string, name: string, options: InitOptions = {}): Promise<string> {
  const { port = 4001, line = "/dev/ttyUSB0", meters = [`grid:eastron-sdm120:1:${name}-1`] } = options;
  const directory = await mkdtemp(join(parent, `${name}-`));
  const listen = `/ip4/${LOOPBACK}/tcp/${port}`;
  const args = ["--name", name, "--street", "street", "--data", directory, "--line", line];
  const metered = meters.flatMap((meter) => ["--meter", meter]);
  const made = await edso(["init", ...args, ...metered, "--listen", listen], {
    ...REAL_DISK,
    verify,
    meterDefinitions,
  });
  if (made.exit !== 0) throw new Error(made.error);
  return directory;
}

/**
 * Starts the web UI of a data directory and announces it on `board`, so that the others see it.
 * @param changed The differences from a gateway without an agent.
 */
export async function startPage(
  board: Board,
  directory: string,
  changed: Partial<RunOptions> = {},
): Promise<WaitingGateway> {
  const log = eventLog();
  const holder: { running?: RunningFounding } = {};
  const server = createServer(async (request, response) => {
    const chunks: Buffer[] = [];
    for await (const chunk of request) chunks.push(chunk);
    const { method = "", url = "", socket } = request;
    const asked = new Request(`http://gateway${url}`, {
      method,
      ...(method === "POST" ? { body: Buffer.concat(chunks) } : {}),
    });
    const answered = await holder.running?.handle(asked, socket.remoteAddress ?? "");
    response.writeHead(answered?.status ?? 503);
    response.end(Buffer.from((await answered?.arrayBuffer()) ?? new ArrayBuffer(0)));
  });
  await new Promise<void>((listening) => server.listen(0, LOOPBACK, listening));
  const { port } = server.address() as AddressInfo;
  const running = runFounding({ ...optionsOf(directory, board), logger: log, clock, port, ...changed });
  holder.running = running;
  const own = await running.founding.own();
  return {
    name: own.kind === "new" ? "new" : own.name,
    directory,
    log,
    running,
    code: async () => codeIn(await running.founding.own()),
    stop: async () => {
      await running.stop();
      await closed(server);
    },
  };
}

/** Returns the dependency with which `edso street` founds a street on that network. */
export function foundingOn(board: Board): CliDependencies["openFounding"] {
  return async (directory) => {
    const options = { ...optionsOf(directory, board), ...SEALED_KEYS };
    return { founding: foundingOf(options), stop: () => options.neighbourhood.stop() };
  };
}

/** Returns the founding options of a gateway in these tests. */
export function optionsOf(directory: string, board: Board): FoundingOptions {
  const config = join(directory, "edso.yaml");
  return {
    gateway: {
      dataDirectory: directory,
      isConfigured: () => existsSync(config),
      identity: async () => identityOf(await loadKeys(join(directory, "keys"))),
      addresses: () =>
        ownAddresses({ listen: loadListen(config, {}), interfaces: {}, hostname: "localhost" }),
      isClockSet: async () => true,
      verify,
      drawBytes: (count) => Uint8Array.from(randomBytes(count)),
    },
    neighbourhood: board.neighbourhood(),
    clock,
    logger: eventLog(),
    drawAdmin: () => ({ identity: identityOf(generateKeys()), seal: async () => new Uint8Array(1) }),
    openAdmin: () => Promise.reject(new Error("no key is opened")),
    agent: noAgent,
    mayReach: (host) => host === LOOPBACK,
  };
}

function noAgent(): Pick<LocalApi, "charter" | "submit" | "submitChanges"> {
  throw new Error("no agent was expected");
}

function codeIn(own: FoundingState): string {
  if (own.kind === "waiting" || own.kind === "confirmed") return own.code;
  throw new Error(`a gateway that is ${own.kind} shows no code`);
}

function closed(server: Server): Promise<void> {
  server.closeAllConnections();
  return new Promise((done) => server.close(() => done()));
}
