/**
 * A gateway as it comes from a new SD card, with simulated meters on a serial line. Until it has a genesis, its setup
 * wizard runs in this process, where a list in memory replaces mDNS. From then on, the built program runs the agent and
 * serves the web UI on the same port.
 */

import { spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { appendFile, mkdir } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { systemClock } from "../../../../agent/adapters/clock/systemClock.ts";
import { genesisPath } from "../../../../agent/app/founding/ownGateway.ts";
import { runFounding } from "../../../../agent/app/founding/runFounding.ts";
import { ownClaimCode } from "../../../../agent/config/stored/claimCodeFile.ts";
import { SHORT_CODE_BYTES, showShortCode } from "../../../../agent/core/membership/shortCode.ts";
import type { Founding } from "../../../../agent/ports/founding.ts";
import { scanLine } from "../../../../drivers/commissioning/scan.ts";
import { EdsoProcess, startGateway } from "../../../support/edsoProcess.ts";
import { type Board, optionsOf, SEALED_KEYS } from "../../../support/foundingStreet.ts";
import { freePorts } from "../../../support/freePorts.ts";
import {
  type HouseholdLine,
  type HouseholdPower,
  readMeters,
  startHouseholdLine,
} from "../../../support/householdLine.ts";
import { withPage } from "../../../support/pageWorld.ts";

/** A running gateway. `code` is the setup code on its SD card, and `listen` is the address of its agent. */
export type EmptyGateway = {
  readonly name: string;
  readonly url: string;
  readonly code: string;
  readonly socket: string;
  readonly listen: string;
  readonly line: HouseholdLine;
  /** Waits until the gateway is in a street and the built program serves its web UI. */
  hasStarted(): Promise<void>;
  /** Ends the agent and the web UI with SIGKILL. */
  kill(): Promise<void>;
  restart(): Promise<void>;
};

export type EmptyGatewayOptions = {
  readonly root: string;
  readonly name: string;
  /** Null for a home that joins by invitation. `edso page` then serves its wizard until `hasStarted` is called. */
  readonly board: Board | null;
  readonly power: HouseholdPower;
  readonly intervalSeconds?: number;
};

/** The wizard always creates 15-minute intervals. The rig shortens them, because it would otherwise take hours. */
export const INTERVAL_SECONDS = 10;
const GENESIS_POLL_MS = 500;
const START_LIMIT_MS = 300_000;

type Place = EmptyGatewayOptions &
  Pick<EmptyGateway, "listen" | "line"> & { readonly directory: string; readonly port: number };
/** The address of a setup wizard, and a promise for its end. */
type Wizard = readonly [url: Promise<string>, ended: Promise<unknown>];

/** Runs `act` with a gateway whose data directory is `root/name`. Its log is saved as `root/name.log`. */
export async function withEmptyGateway(
  options: EmptyGatewayOptions,
  act: (gateway: EmptyGateway) => Promise<void>,
): Promise<void> {
  const { root, name, board, power } = options;
  const directory = join(root, name);
  await mkdir(directory);
  const line = await startHouseholdLine(power, 1);
  const [port = 0, agentPort] = await freePorts(2);
  const listen = `/ip4/127.0.0.1/tcp/${agentPort}`;
  const place = { ...options, directory, port, listen, line };
  const code = showShortCode(await claimCodeIn(directory));
  const [end, joined] = [new AbortController(), new AbortController()];
  const [listening, wizard] = board ? runWizard(place, board, end.signal) : runPage(place, joined.signal);
  const start = () => (end.signal.aborted ? null : startGateway(directory, settingsOf(place)));
  let agent = wizard.then(start);
  const hasStarted = async () => {
    joined.abort();
    await (await agent)?.logged("page.offered", 1, START_LIMIT_MS);
  };
  const restart = () => {
    agent = agent.then(start);
    return hasStarted();
  };
  const kill = async () => stop(await agent, place, "SIGKILL");
  const socket = join(directory, "agent.sock");
  try {
    await act({ name, url: await listening, line, code, socket, listen, hasStarted, kill, restart });
  } finally {
    end.abort();
    joined.abort();
    await stop(await agent, place, "SIGTERM");
    await line.stop();
  }
}

function settingsOf({ listen, port }: Place): Readonly<Record<string, string>> {
  return { EDSO_LISTEN: listen, EDSO_PAGE_PORT: `${port}`, EDSO_CLOCK_TRUST: "assume" };
}

async function stop(agent: EdsoProcess | null, { directory }: Place, signal: NodeJS.Signals): Promise<void> {
  if (agent === null) return;
  // The web UI is a child of the agent, and would otherwise shut down cleanly.
  if (signal === "SIGKILL") spawnSync("kill", ["-KILL", ...childrenOf(agent)]);
  await agent.stop(signal);
  await appendFile(`${directory}.log`, agent.events.map((event) => `${JSON.stringify(event)}\n`).join(""));
}

function childrenOf({ pid }: EdsoProcess): readonly string[] {
  return spawnSync("pgrep", ["--parent", `${pid}`], { encoding: "utf8" }).stdout.match(/\d+/g) ?? [];
}

function runPage(place: Place, end: AbortSignal): Wizard {
  const { directory, port, line } = place;
  const flags = ["--data", directory, "--address", "127.0.0.1", "--port", `${port}`, "--line", line.path];
  const page = new EdsoProcess(["page", ...flags], { settings: settingsOf(place) });
  end.addEventListener("abort", () => page.stop());
  const listening = page.logged("page.listening", 1, START_LIMIT_MS);
  return [listening.then(() => `http://127.0.0.1:${port}`), page.ended];
}

/** Serves the wizard until every home has the genesis. */
function runWizard(place: Place, board: Board, end: AbortSignal): Wizard {
  const { directory, port, listen, name, line, intervalSeconds = INTERVAL_SECONDS } = place;
  const usual = optionsOf(directory, board);
  const gateway = { ...usual.gateway, addresses: () => [listen] };
  const clock = systemClock({ trust: "assume" });
  const running = runFounding({ ...usual, ...SEALED_KEYS, gateway, clock, port });
  const { definitions, path } = line;
  const modules = {
    founding: withIntervals(running.founding, intervalSeconds),
    street: running.handle,
    outstanding: running.outstanding,
    claimCode: () => claimCodeIn(directory),
    definitions: { definitions: definitions.map(({ id }) => id) },
    bench: { definitions, scan: scanLine, read: readMeters, ports: async () => [path] },
    options: { place: { kind: "own", port, address: "127.0.0.1" } } as const,
  };
  const isFounded = async () => existsSync(genesisPath(directory)) && (await running.outstanding()) === 0;
  let onListening = (_url: string) => {};
  const listening = new Promise<string>((resolve) => {
    onListening = resolve;
  });
  const served = withPage({ ...modules, hostname: name, directory }, async ({ url }) => {
    onListening(url);
    while (!end.aborted && !(await isFounded())) await sleep(GENESIS_POLL_MS);
  });
  return [listening, served.finally(running.stop)];
}

function withIntervals(founding: Founding, intervalSeconds: number): Founding {
  return {
    ...founding,
    createStreet: (terms, ...key) => founding.createStreet({ ...terms, intervalSeconds }, ...key),
  };
}

function claimCodeIn(directory: string) {
  return ownClaimCode(directory, () => Uint8Array.from(randomBytes(SHORT_CODE_BYTES)));
}
