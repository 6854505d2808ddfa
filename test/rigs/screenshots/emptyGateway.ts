/**
 * A gateway as it comes from a new SD card, with simulated meters on a serial line. Until it has a genesis, its setup
 * wizard runs in this process, where a list in memory replaces mDNS. From then on, the built program runs the agent and
 * serves the web UI on the same port.
 */

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { systemClock } from "../../../agent/adapters/clock/systemClock.ts";
import { genesisPath } from "../../../agent/app/founding/ownGateway.ts";
import { runFounding } from "../../../agent/app/founding/runFounding.ts";
import { ownClaimCode } from "../../../agent/config/stored/claimCodeFile.ts";
import { SHORT_CODE_BYTES, showShortCode } from "../../../agent/core/membership/shortCode.ts";
import type { Founding } from "../../../agent/ports/founding.ts";
import { scanLine } from "../../../drivers/commissioning/scan.ts";
import { freePorts } from "../../support/base/freePorts.ts";
import {
  type HouseholdLine,
  type HouseholdPower,
  readMeters,
  startHouseholdLine,
} from "../../support/devices/householdLine.ts";
import { EMPTY_NETWORK } from "../../support/fakes/fakeBench.ts";
import { startGateway } from "../../support/processes/edsoProcess.ts";
import { type Board, optionsOf, SEALED_KEYS } from "../../support/web/foundingStreet.ts";
import { withPage } from "../../support/web/pageWorld.ts";

/** A running gateway. `code` is the setup code on its SD card. */
export type EmptyGateway = {
  readonly name: string;
  readonly url: string;
  readonly code: string;
  readonly socket: string;
  readonly line: HouseholdLine;
  /** Waits until the gateway is in a street and the built program serves its web UI. */
  hasStarted(): Promise<void>;
};

export type EmptyGatewayOptions = {
  readonly root: string;
  readonly name: string;
  readonly board: Board;
  readonly power: HouseholdPower;
};

/** The wizard always creates 15-minute intervals. The rig shortens them, because it would otherwise take hours. */
const INTERVAL_SECONDS = 10;
const GENESIS_POLL_MS = 500;
const START_LIMIT_MS = 300_000;

type Place = EmptyGatewayOptions &
  Pick<EmptyGateway, "line"> & { readonly listen: string; readonly directory: string; readonly port: number };
/** The address of a setup wizard, and a promise for its end. */
type Wizard = readonly [url: Promise<string>, ended: Promise<unknown>];

/** Runs `act` with a gateway whose data directory is `root/name`. */
export async function withEmptyGateway(
  options: EmptyGatewayOptions,
  act: (gateway: EmptyGateway) => Promise<void>,
): Promise<void> {
  const { root, name, power } = options;
  const directory = join(root, name);
  await mkdir(directory);
  const line = await startHouseholdLine(power, 1);
  const [port = 0, agentPort] = await freePorts(2);
  const listen = `/ip4/127.0.0.1/tcp/${agentPort}`;
  const place = { ...options, directory, port, listen, line };
  const code = showShortCode(await claimCodeIn(directory));
  const end = new AbortController();
  const [listening, wizard] = runWizard(place, end.signal);
  const settings = { EDSO_LISTEN: listen, EDSO_PAGE_PORT: `${port}` };
  const agent = wizard.then(() => (end.signal.aborted ? null : startGateway(directory, settings)));
  const hasStarted = async () => {
    await (await agent)?.logged("page.offered", 1, START_LIMIT_MS);
  };
  const socket = join(directory, "agent.sock");
  try {
    await act({ name, url: await listening, line, code, socket, hasStarted });
  } finally {
    end.abort();
    await (await agent)?.stop();
    await line.stop();
  }
}

/** Serves the wizard until every home has the genesis. */
function runWizard(place: Place, end: AbortSignal): Wizard {
  const { directory, port, listen, name, line, board } = place;
  const usual = optionsOf(directory, board);
  const gateway = { ...usual.gateway, addresses: () => [listen] };
  const clock = systemClock({ trust: "assume" });
  const running = runFounding({ ...usual, ...SEALED_KEYS, gateway, clock, port });
  const { definitions, path } = line;
  const modules = {
    founding: withIntervals(running.founding, INTERVAL_SECONDS),
    street: running.handle,
    outstanding: running.outstanding,
    claimCode: () => claimCodeIn(directory),
    definitions: { definitions: definitions.map(({ id }) => id) },
    bench: {
      definitions,
      network: EMPTY_NETWORK,
      scan: scanLine,
      read: readMeters,
      ports: async () => [path],
    },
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
