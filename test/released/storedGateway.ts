/** Runs a gateway of a stored street as a process, with a clock that resumes shortly after the newest stored block. */

import { once } from "node:events";
import { createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { SimulatedLine } from "../../drivers/simulator/simulatedLine.ts";
import { EdsoProcess } from "../support/processes/edsoProcess.ts";
import { type IdleClock, withIdleClock } from "../support/processes/idleClock.ts";
import type { OwnNetwork } from "../support/processes/ownNetwork.ts";
import { clockFrom } from "./commandsOn.ts";
import type { StoredStreet } from "./storedStreet.ts";

/** How long the street was stopped, according to its own clock. */
const STOOD_STILL_MS = 30_000;

/** A running gateway. */
export type StoredGateway = {
  readonly name: string;
  readonly directory: string;
  readonly socket: string;
  readonly process: EdsoProcess;
  readonly line: SimulatedLine;
  /** Starts another process of this gateway on the same clock. */
  readonly startWith: (program: string, network?: OwnNetwork) => EdsoProcess;
};

type StartOptions = {
  /** By default, the gateways' clock runs at real speed. */
  readonly clock?: IdleClock | undefined;
  /** Receives each log line down to the level `debug`. */
  readonly onLogLine?: ((line: string) => void) | undefined;
};

/** Runs `use` with an idle clock for the gateways of a street. */
export function withClockOf<Result>(
  street: StoredStreet,
  use: (clock: IdleClock) => Promise<Result>,
): Promise<Result> {
  return withIdleClock(street.untilMs + STOOD_STILL_MS, use);
}

/**
 * Starts the gateways of the named members together, each with its meters.
 * @param program one bundle for all gateways, or the bundle of each
 */
export async function startGateways(
  street: StoredStreet,
  names: readonly string[],
  program: string | ((name: string) => string),
  { clock, onLogLine }: StartOptions = {},
): Promise<readonly StoredGateway[]> {
  await portsAreFree(street);
  const options = clock ? [] : clockFrom(street.untilMs + STOOD_STILL_MS);
  const settings = { ...clock?.env, ...(onLogLine && { EDSO_LOG_LEVEL: "debug" }) };
  const logging = onLogLine && { onLine: onLogLine };
  const households = await Promise.all(
    names.map(async (name) => ({ name, line: await street.startMeters(name, clock?.nowMs) })),
  );
  return households.map(({ name, line }) => {
    const directory = street.directoryOf(name);
    const args = ["start", "--config", join(directory, "edso.yaml")];
    const startWith = (bundle: string, network?: OwnNetwork) => {
      const command = [process.execPath, ...options, bundle];
      return new EdsoProcess(args, { command: network?.inside(command) ?? command, settings, ...logging });
    };
    const child = startWith(typeof program === "string" ? program : program(name));
    return { name, directory, socket: join(directory, "agent.sock"), process: child, line, startWith };
  });
}

/** Stops all gateways at once, so that the last ones commit no further block, and then their meters. */
export async function stopGateways(gateways: readonly StoredGateway[]): Promise<void> {
  await Promise.all(gateways.map(stopAgent));
  for (const { line } of gateways) await line.stop();
}

/** Asks an agent to stop, and waits until it has exited. */
export async function stopAgent(gateway: StoredGateway): Promise<void> {
  await gateway.process.stop();
}

/** Waits until the ports in the genesis are free. Another run of this test may be using them. */
async function portsAreFree({ ports }: StoredStreet): Promise<void> {
  for (const port of ports) while (!(await isFree(port))) await sleep(200);
}

async function isFree(port: number): Promise<boolean> {
  const server = createServer();
  const isListening = await new Promise<boolean>((resolve) => {
    server.once("error", () => resolve(false));
    server.listen({ host: "127.0.0.1", port }, () => resolve(true));
  });
  if (isListening) await once(server.close(), "close");
  return isListening;
}
