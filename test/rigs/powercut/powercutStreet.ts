/** A street whose gateways store their data on one recorded disk. The last member of its roster is the listener. */

import { execFile } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { nodeVerifier } from "../../../agent/adapters/signer/nodeVerifier.ts";
import { CONFIG_FILE_NAME } from "../../../agent/config/settings/configPath.ts";
import { renderConfig } from "../../../agent/config/settings/template.ts";
import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import type { Verify } from "../../../agent/core/signature.ts";
import { type GatewayPlace, gatewayConfig, layOutStreet } from "../../../agent/demo/street/setup.ts";
import { DEFAULT_STREET, timeLapseOf } from "../../../agent/demo/street/street.ts";
import type { SimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { streetAt } from "../../support/storage/streetAt.ts";
import { DEPENDENCIES, startHouseholdLine } from "../chaos/simulatedMeters.ts";
import { GatewayLife } from "./gatewayLife.ts";

/** The members are three gateways and the listener, so each block needs the votes of all three gateways. */
const MEMBERS = 4;
/** This is as short as 9600 baud, gossip and three votes allow, so that the disk is seldom idle. */
const INTERVAL_SECONDS = 1;
/** Intervals that pass before a gateway is up are settled without it. */
const START_TAKES_MS = 4_000;

/** The directories and seed of a street, and the command for each of its gateways. */
export type StreetPlan = {
  readonly dataDir: string;
  readonly logs: string;
  readonly seed: string;
  /** Returns the command that runs the bundle for the named gateway. */
  readonly command: (name: string) => readonly string[];
  readonly intervalSeconds?: number;
};

/** A gateway's directory and member id. */
export type Seat = { readonly place: GatewayPlace; readonly member: string };

/** Owns the meters and the processes of one street. */
export class PowercutStreet {
  readonly context: LedgerContext;
  readonly gateways: readonly Seat[];
  readonly listener: Seat;
  readonly #lines: readonly SimulatedLine[];
  readonly #plan: StreetPlan;
  #lives: readonly GatewayLife[] = [];

  private constructor(
    context: LedgerContext,
    seats: readonly Seat[],
    lines: readonly SimulatedLine[],
    plan: StreetPlan,
  ) {
    this.context = context;
    this.gateways = seats.slice(0, -1);
    this.listener = seats.at(-1) as Seat;
    this.#lines = lines;
    this.#plan = plan;
  }

  /** Sets up the street and starts only its meters. */
  static async layOut(plan: StreetPlan): Promise<PowercutStreet> {
    const { dataDir, logs, seed, intervalSeconds = INTERVAL_SECONDS } = plan;
    await mkdir(logs, { recursive: true });
    const wanted = {
      gateways: MEMBERS,
      intervalSeconds,
      seed,
      mode: "islanded",
      plan: DEFAULT_STREET,
      dataDir,
    } as const;
    const laidOut = await layOutStreet(wanted, DEPENDENCIES, START_TAKES_MS);
    const lines: SimulatedLine[] = [];
    for (const place of laidOut.places.slice(0, -1)) {
      const { household, directory } = place;
      const timeLapse = timeLapseOf(intervalSeconds);
      const line = await startHouseholdLine(household, laidOut.firstIntervalAtMs, timeLapse);
      lines.push(line);
      await writeFile(join(directory, CONFIG_FILE_NAME), renderConfig(gatewayConfig(place, line.path)));
    }
    // The setup is flushed first, because an installer would have completed it long before any cut.
    await promisify(execFile)("sync", ["--file-system", dataDir]);
    const context = await contextOf(laidOut.places[0] as GatewayPlace);
    const seats = laidOut.places.map((place) => ({ place, member: memberOf(context, place.household.name) }));
    return new PowercutStreet(context, seats, lines, plan);
  }

  /** Starts every gateway at the same instant. */
  start(): void {
    const { command, logs } = this.#plan;
    this.#lives = this.gateways.map(
      ({
        place: {
          household: { name },
          directory,
        },
      }) => {
        return new GatewayLife(name, command(name), directory, join(logs, `${name}.log`));
      },
    );
  }

  /** Describes each unexpected exit. */
  ends(): readonly string[] {
    return this.#lives.flatMap(({ end }) => end ?? []);
  }

  /** Returns the end of each gateway's log. */
  lastWords(): readonly string[] {
    return this.#lives.map(({ name, lastWords }) => `${name}: ${lastWords}`);
  }

  /** Sends SIGKILL to all gateways. */
  async kill(): Promise<void> {
    await Promise.all(this.#lives.map((life) => life.kill()));
    this.#lives = [];
  }

  /** Kills the gateways and stops the meters. */
  async close(): Promise<void> {
    await this.kill();
    await Promise.allSettled(this.#lines.map((line) => line.stop()));
  }
}

/** Reads the ledger context from the genesis of any gateway. `verify` checks signatures. */
export async function contextOf(
  place: Pick<GatewayPlace, "directory">,
  verify: Verify = nodeVerifier().verify,
): Promise<LedgerContext> {
  return streetAt(place.directory, verify);
}

function memberOf(context: LedgerContext, name: string): string {
  const found = context.roster.members.find((member) => member.name === name);
  if (found === undefined) throw new Error(`${name} is not in the roster`);
  return found.id;
}
