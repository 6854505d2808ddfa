/** Assembles the street founding for a data directory, for both the commands and the web UI. */
import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { stat } from "node:fs/promises";
import { hostname, networkInterfaces } from "node:os";
import { join, resolve } from "node:path";
import { openClock } from "../adapters/clock/openClock.ts";
import { systemClock } from "../adapters/clock/systemClock.ts";
import { agentClient } from "../adapters/http/client.ts";
import { openLogger } from "../adapters/log/pinoLogger.ts";
import { MdnsNeighbourhood } from "../adapters/mdns/mdnsNeighbourhood.ts";
import { loadKeys } from "../adapters/signer/keyFiles.ts";
import { nodeVerifier } from "../adapters/signer/nodeVerifier.ts";
import { foundingOf } from "../app/founding/founding.ts";
import { ownAddresses } from "../app/founding/ownAddresses.ts";
import type { OwnGateway } from "../app/founding/ownGateway.ts";
import { type RunningFounding, runFounding } from "../app/founding/runFounding.ts";
import type { OpenFounding } from "../cli/shared/dependencies.ts";
import { loadClockTrust, loadGatewayPaths, loadListen } from "../config/settings/partialLoad.ts";
import type { Logger } from "../ports/logger.ts";

/** The service's configuration file, if it is not in the data directory. */
const SERVICE_CONFIG = "/etc/edso/edso.yaml";
const CLOCK_LIMIT_MS = 6_000;
const CLOCK_POLL_MS = 200;
const DEFAULT_LISTEN = ["/ip4/0.0.0.0/tcp/4001"];
const clock = systemClock({ trust: "assume" });
const { verify } = nodeVerifier();
/**
 * Loaded on demand. Identities need libp2p's key code, which the web UI does not need once the gateway is in
 * a street.
 */
const gridAdminKeys = () => import("./gridAdminKeys.ts");

/**
 * Opens the founding for one command. It serves and announces nothing.
 *
 * @param isReadOnly lets root read another user's keys. Any other command would leave files that only root can use.
 */
export function openFounding(dataDirectory: string, isReadOnly = false): OpenFounding {
  // Logs go to stderr, because stdout is for the command's output.
  const write = (line: string) => void process.stderr.write(line);
  const options = optionsOf(dataDirectory, openLogger({ level: "warn", write }));
  const gateway = gatewayIn(dataDirectory, isReadOnly && process.geteuid?.() === 0);
  return { founding: foundingOf({ ...options, gateway }), stop: () => options.neighbourhood.stop() };
}

/**
 * Starts the founding as a service. It announces this gateway, answers other gateways, and delivers the
 * genesis to homes that were offline.
 *
 * @param setup the data directory, and the port of the web UI
 */
export function startFounding(setup: {
  readonly dataDirectory: string;
  readonly port: number;
}): RunningFounding {
  return runFounding({ ...optionsOf(setup.dataDirectory, openLogger({ level: "info" })), port: setup.port });
}

function optionsOf(dataDirectory: string, logger: Logger) {
  return {
    gateway: gatewayIn(dataDirectory),
    neighbourhood: new MdnsNeighbourhood({
      clock,
      onFault: (error) => logger.debug("mdns.fault", { why: String(error) }),
    }),
    clock,
    logger,
    drawAdmin: async () => (await gridAdminKeys()).generateAdmin(),
    openAdmin: async (sealed: Uint8Array, passphrase: string) =>
      (await gridAdminKeys()).openAdmin(sealed, passphrase),
    agent: () => agentClient(socketOf(dataDirectory)),
  };
}

/** Returns the founding's view of the gateway in `dataDirectory`. */
export function gatewayIn(dataDirectory: string, acceptsAnyOwner = false): OwnGateway {
  const keys = join(dataDirectory, "keys");
  return {
    dataDirectory,
    isConfigured: () => configIn(dataDirectory) !== null,
    identity: async () => {
      // If the directory is missing, loadKeys reports that.
      const found = acceptsAnyOwner ? await stat(keys).catch(() => null) : null;
      return (await import("./identity.ts")).identityOf(await loadKeys(keys, found?.uid));
    },
    addresses: () => {
      const config = configIn(dataDirectory);
      const listen = config === null ? DEFAULT_LISTEN : loadListen(config, process.env);
      return ownAddresses({ listen, interfaces: networkInterfaces(), hostname: hostname() });
    },
    isClockSet: () => isClockSet(dataDirectory),
    verify,
    drawBytes: (count) => Uint8Array.from(randomBytes(count)),
  };
}

/**
 * Checks whether the clock is set. It waits a few seconds, which is enough for a time daemon to answer if
 * there is one.
 */
async function isClockSet(dataDirectory: string): Promise<boolean> {
  const config = configIn(dataDirectory);
  const trust = config === null ? "ntp" : loadClockTrust(config, process.env);
  const closers: (() => Promise<void>)[] = [];
  const { trust: currentTrust } = await openClock(trust, dataDirectory, closers);
  const untilMs = clock.monotonicMs() + CLOCK_LIMIT_MS;
  while (currentTrust() === "unsynchronised" && clock.monotonicMs() < untilMs)
    await new Promise<void>((later) => clock.after(CLOCK_POLL_MS, later));
  for (const close of closers) await close();
  return currentTrust() !== "unsynchronised";
}

/** Returns the path of the agent's socket. */
export function socketOf(dataDirectory: string): string {
  const config = configIn(dataDirectory);
  return config === null
    ? join(dataDirectory, "agent.sock")
    : loadGatewayPaths(config, process.env).api.socket;
}

/**
 * Returns the names of the street's current members, from the agent at `socketPath`.
 *
 * @throws ApiError
 */
export async function memberNames(socketPath: string): Promise<readonly string[]> {
  const { candidates, withoutVote } = await agentClient(socketPath).dso();
  return [...new Set([...candidates, ...withoutVote].map(({ name }) => name))].sort();
}

/** Returns the path of the configuration for this data directory, or null if there is none yet. */
export function configIn(dataDirectory: string): string | null {
  const beside = join(dataDirectory, "edso.yaml");
  if (existsSync(beside)) return beside;
  if (!existsSync(SERVICE_CONFIG)) return null;
  const { dataDirectory: configured } = loadGatewayPaths(SERVICE_CONFIG, process.env);
  return configured === resolve(dataDirectory) ? SERVICE_CONFIG : null;
}
