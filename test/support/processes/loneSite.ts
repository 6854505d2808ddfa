/** A site with one gateway, set up and run by the built program, with simulated meters on a terminal device. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as assert from "uvu/assert";
import { sitePolicyText, startHouse } from "../../rigs/site/simulatedHouse.ts";
import type { GatewayProcess } from "./edsoProcess.ts";
import { nextBlock } from "./nextBlock.ts";
import { OwnNetwork } from "./ownNetwork.ts";
import type { SteppedClock } from "./steppedClock.ts";

const INTERVAL_SECONDS = 900;

/** The commands and processes of one site. */
export class LoneSite {
  readonly #network: OwnNetwork;
  readonly #clock: SteppedClock;
  #agent: GatewayProcess | null = null;

  constructor(network: OwnNetwork, clock: SteppedClock) {
    this.#network = network;
    this.#clock = clock;
  }

  /** Runs a command that must end with `exit`, and returns its standard output, or its errors if it failed. */
  async edso(args: readonly string[], exit = 0): Promise<string> {
    const { code, stdout, stderr } = await this.#network.edso(...args);
    assert.is(code, exit, `edso ${args.join(" ")}\n${stdout}${stderr}`);
    return exit === 0 ? stdout : stderr;
  }

  /** Starts the agent of a data directory, and returns its process. */
  start(data: string): GatewayProcess {
    this.#agent = this.#network.startGateway(data, "--no-page");
    return this.#agent;
  }

  /** Ends the agent with a signal, and waits until it is gone. */
  async end(signal: NodeJS.Signals): Promise<void> {
    await this.#agent?.stop(signal);
  }

  /** Ends the current interval, and returns the height at which the running agent has settled it. */
  nextBlock(): Promise<number> {
    return nextBlock(this.#clock, [this.#agent!]);
  }
}

/** Sets a site of two flats up in `data`, with its input files in `scratch`, and ends its processes after `use`. */
export async function withLoneSite(
  clock: SteppedClock,
  data: string,
  scratch: string,
  use: (site: LoneSite) => Promise<void>,
): Promise<void> {
  const house = await startHouse({ flats: 2, lines: 2, isInstant: true, nowMs: clock.lastBoundaryMs });
  const network = await OwnNetwork.open();
  const site = new LoneSite(network, clock);
  try {
    const prices = join(scratch, "prices.yaml");
    const flats = join(scratch, "flats.csv");
    await writeFile(prices, sitePolicyText(INTERVAL_SECONDS));
    await writeFile(flats, house.list);
    const terms = ["--policy", prices, "--interval-seconds", `${INTERVAL_SECONDS}`];
    await site.edso([
      "site",
      "init",
      "--name",
      "elm-house",
      "--data",
      data,
      ...house.lines.flatMap(({ path }) => ["--line", path]),
      ...terms,
    ]);
    await site.edso(["site", "import", flats, "--data", data, "--yes"]);
    await use(site);
  } finally {
    await site.end("SIGKILL");
    await Promise.all([network.close(), house.stop()]);
  }
}
