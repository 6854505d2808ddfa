/**
 * One run of the demo: creates the street, starts it, prints every interval and stops all processes at the
 * end.
 */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { SimulatedLine } from "../../cli/shared/dependencies.ts";
import { wrapped } from "../../cli/shared/terminal/text.ts";
import { CONFIG_FILE_NAME } from "../../config/settings/configPath.ts";
import { configJsonSchema } from "../../config/settings/schema.ts";
import { renderConfig, SCHEMA_FILE_NAME } from "../../config/settings/template.ts";
import { FIRST_HOUR } from "../../input/timeLapse.ts";
import {
  ANSWER_LIMIT_MS,
  DemoFollower,
  type FollowedGateway,
  type FollowedInterval,
  silentGateways,
  within,
} from "./follow.ts";
import { DemoError, DemoGateways, type GatewayExit } from "./gateways.ts";
import { heaterLine, turnSignalOn } from "./heater.ts";
import { type DemoPage, demoPages } from "./page.ts";
import { SHOWCASE_CURRENCY } from "./policy.ts";
import { addInterval, header, intervalLine, intervalTable, type RunTotals, summary } from "./report.ts";
import {
  type DemoDependencies,
  type GatewayPlace,
  gatewayConfig,
  LINE_BAUD,
  layOutStreet,
  type Street,
  type StreetOptions,
} from "./setup.ts";
import { timeLapseOf } from "./street.ts";

/** How long the gateways may take to respond before the demo says that it is still waiting. */
const SLOW_START_MS = { base: 20_000, perGateway: 2_000 } as const;
/** How much longer the demo then waits. It is meant to catch a gateway that hangs, not a slow computer. */
const FURTHER_WAIT_MS = 300_000;
/**
 * How long the other gateways may take to reach a height: a number of intervals, clamped to a range in ms.
 */
const AGREEMENT_WAIT = { intervals: 2, minMs: 4_000, maxMs: 20_000 } as const;
/** How long to wait for a commit before warning. It allows for a slow start and a few intervals. */
const STALL_AFTER = { baseMs: 30_000, perGatewayMs: 800, intervals: 3 } as const;

/** The parsed options of the demo. */
export type DemoOptions = StreetOptions & {
  /** Number of intervals to run, or null to run until stopped. */
  readonly intervals: number | null;
  readonly isJson: boolean;
  readonly isVerbose: boolean;
};

/** How to start a gateway, and the signal that stops the run. */
export type DemoProgram = {
  /** The executable of this process, so that each gateway runs the same program. */
  readonly executable: string;
  readonly args: readonly string[];
  /** The command that a user types to run this program. */
  readonly calledAs: string;
  /** Aborted by Ctrl-C. */
  readonly signal: AbortSignal;
};

/**
 * Runs a street until it has completed its intervals, is stopped or fails. No process is left running in any
 * case.
 *
 * @throws DemoError, and whatever a dependency throws
 */
export async function runDemo(
  options: DemoOptions,
  program: DemoProgram,
  dependencies: DemoDependencies,
): Promise<void> {
  const run = new DemoRun(options, program, dependencies);
  try {
    await run.start();
    await run.printIntervals();
  } finally {
    await run.stop();
  }
  run.printSummary();
}

/** Owns the processes, simulated buses and commit streams of one run. */
class DemoRun {
  readonly #options: DemoOptions;
  readonly #program: DemoProgram;
  readonly #dependencies: DemoDependencies;
  readonly #gateways: DemoGateways;
  readonly #lines = new Map<string, SimulatedLine>();
  readonly #failed = new AbortController();
  #street: Street | undefined;
  #pages: readonly DemoPage[] = [];
  #follower: DemoFollower | undefined;
  #totals: RunTotals = { intervals: 0, tradedWh: 0, offices: [] };

  constructor(options: DemoOptions, program: DemoProgram, dependencies: DemoDependencies) {
    this.#options = options;
    this.#program = program;
    this.#dependencies = dependencies;
    this.#gateways = new DemoGateways({
      onDeath: (death) => this.#onDeath(death),
      onLine: (name, line) => this.#onLine(name, line),
    });
  }

  async start(): Promise<void> {
    const { signal } = this.#program;
    const street = await layOutStreet(this.#options, this.#dependencies);
    this.#street = street;
    for (const place of street.places) {
      if (signal.aborted) return;
      await this.#installLine(place, street);
    }
    await turnSignalOn(street.places);
    const { offerPage } = this.#dependencies;
    if (offerPage !== undefined)
      this.#pages = await demoPages(street.places, this.#options.isShowcase === true, offerPage);
    this.#printHeader(street);
    for (const place of street.places) this.#startGateway(place);
    const clients = this.#clients(street);
    await this.#untilStarted(clients);
    this.#follower = this.#follow(clients);
  }

  async printIntervals(): Promise<void> {
    const follower = this.#follower;
    if (follower === undefined) return;
    const { signal } = this.#program;
    const stop = () => follower.stop();
    signal.addEventListener("abort", stop);
    if (signal.aborted) return;
    follower.start();
    for await (const interval of follower.intervals()) {
      this.#printInterval(interval, await this.#heaterLine());
      if (this.#totals.intervals === this.#options.intervals) return;
    }
    this.#failed.signal.throwIfAborted();
  }

  async stop(): Promise<void> {
    this.#follower?.stop();
    await Promise.all([this.#gateways.stop(), ...this.#pages.map((page) => page.stop())]);
    const closed = await Promise.allSettled([...this.#lines.values()].map((line) => line.stop()));
    for (const end of closed)
      if (end.status === "rejected") this.#warn(`a simulated bus did not close: ${end.reason}`);
    await this.#street?.removeSockets();
  }

  printSummary(): void {
    const first = this.#street?.places[0];
    if (first !== undefined) this.#printText(summary(this.#totals, first.directory, this.#program.calledAs));
  }

  async #installLine(place: GatewayPlace, street: Street): Promise<void> {
    const { name, meters, heater } = place.household;
    const line = await this.#dependencies.startSimulatedLine({
      baudRate: LINE_BAUD,
      meters,
      heater,
      timeLapse: timeLapseOf(this.#options.intervalSeconds),
      startedAtMs: street.firstIntervalAtMs,
      startMinute: FIRST_HOUR * 60,
    });
    this.#lines.set(name, line);
    const { directory } = place;
    await writeFile(join(directory, CONFIG_FILE_NAME), renderConfig(gatewayConfig(place, line.path)));
    await writeFile(join(directory, SCHEMA_FILE_NAME), `${JSON.stringify(configJsonSchema(), null, 2)}\n`);
  }

  #startGateway({ household, directory }: GatewayPlace): void {
    const { executable } = this.#program;
    const args = [...this.#program.args, "start", "--config", join(directory, CONFIG_FILE_NAME), "--no-page"];
    this.#gateways.start({ name: household.name, executable, args }, this.#dependencies.env);
  }

  async #untilStarted(clients: ReadonlyMap<string, FollowedGateway>): Promise<void> {
    const ends = AbortSignal.any([this.#program.signal, this.#failed.signal]);
    const slowMs = SLOW_START_MS.base + clients.size * SLOW_START_MS.perGateway;
    let silent = await silentGateways(clients, slowMs, ends);
    if (silent.length > 0 && !ends.aborted) {
      this.#warn(
        `still waiting for ${silent.join(", ")} to start. On a slow computer, use fewer --gateways.`,
      );
      silent = await silentGateways(clients, FURTHER_WAIT_MS, ends);
    }
    this.#failed.signal.throwIfAborted();
    if (silent[0] !== undefined && !ends.aborted) throw this.#silence(silent[0], slowMs + FURTHER_WAIT_MS);
  }

  #clients(street: Street): ReadonlyMap<string, FollowedGateway> {
    const { places } = street;
    return new Map(
      places.map(({ household, socketPath }) => [household.name, this.#dependencies.agentClient(socketPath)]),
    );
  }

  #follow(clients: ReadonlyMap<string, FollowedGateway>): DemoFollower {
    const intervalMs = this.#options.intervalSeconds * 1000;
    const { intervals, minMs, maxMs } = AGREEMENT_WAIT;
    return new DemoFollower(clients, {
      agreementWaitMs: Math.min(Math.max(intervals * intervalMs, minMs), maxMs),
      stallAfterMs:
        STALL_AFTER.baseMs + clients.size * STALL_AFTER.perGatewayMs + STALL_AFTER.intervals * intervalMs,
      onStall: (silentMs) => {
        const running = this.#gateways.living().length;
        this.#warn(
          `no block for ${Math.round(silentMs / 1000)} s; ${running} of ${clients.size} gateways are running. ` +
            "A street needs a quorum of its gateways. Check `edso status`, or restart with --verbose.",
        );
      },
    });
  }

  #printHeader(street: Street): void {
    const { mode, seed, intervalSeconds } = this.#options;
    const facts = {
      gateways: street.places.length,
      consumerOnly: street.places.filter(({ household }) => household.isConsumerOnly).length,
      mode,
      ...this.#currency(),
      seed,
      intervalSeconds,
      timeLapse: timeLapseOf(intervalSeconds),
      dataDir: street.dataDir,
      firstIntervalAt: new Date(street.firstIntervalAtMs).toISOString(),
    };
    this.#printText(
      wrapped(
        `${header(facts)}${this.#pages.map(({ text }) => text).join("")}\n`,
        this.#dependencies.terminal.columns,
      ),
    );
  }

  async #heaterLine(): Promise<string> {
    const place = this.#street?.places.find(({ household }) => household.heater !== undefined);
    if (place === undefined || this.#options.isJson) return "";
    const status = this.#dependencies.agentClient(place.socketPath).status();
    return within(ANSWER_LIMIT_MS, status).then(heaterLine, () => "");
  }

  #printInterval({ view, heads }: FollowedInterval, heater: string): void {
    this.#totals = addInterval(this.#totals, view);
    const sinceFirst = view.interval - (this.#street?.firstInterval ?? view.interval);
    const reported = { view, heads, living: this.#gateways.living().length, sinceFirst, ...this.#currency() };
    const { terminal } = this.#dependencies;
    const text = this.#options.isJson
      ? intervalLine(reported)
      : wrapped(intervalTable(reported, terminal.hasColour) + heater, terminal.columns);
    terminal.out(`${text}\n`);
  }

  #currency(): { readonly currency?: string } {
    return this.#options.isShowcase ? { currency: SHOWCASE_CURRENCY } : {};
  }

  #onDeath({ name, pid, exitCode, signal, tail }: GatewayExit): void {
    const how = signal === null ? `exited with status ${exitCode ?? "unknown"}` : `was killed by ${signal}`;
    if (this.#follower === undefined) {
      this.#warn(`${name} (pid ${pid ?? "none"}) ${how} before the street was up.${quoted(tail)}`);
      this.#failed.abort(new DemoError("DEMO_GATEWAY_FAILED", { gateway: name, exitCode, signal }));
      return;
    }
    this.#warn(
      `${name} (pid ${pid ?? "none"}) ${how}; it is not restarted, and the street continues without it.`,
    );
    if (exitCode !== null && exitCode !== 0) this.#warn(`${name} failed.${quoted(tail)}`);
    if (this.#gateways.living().length === 0) this.#failed.abort(new DemoError("DEMO_NO_GATEWAY_LEFT"));
    this.#follower.drop(name);
    this.#closeLine(name);
  }

  /**
   * Closes a gateway's simulated bus. A failure is reported at the end of the run, when all buses are closed.
   */
  #closeLine(name: string): void {
    this.#lines
      .get(name)
      ?.stop()
      .catch(() => {});
  }

  #onLine(name: string, line: string): void {
    if (this.#options.isVerbose && isWarning(line)) this.#dependencies.terminal.error(`${name}: ${line}\n`);
  }

  #silence(name: string, limitMs: number): DemoError {
    this.#warn(`${name} is running but does not respond.${quoted(this.#gateways.tailOf(name))}`);
    return new DemoError("DEMO_GATEWAY_SILENT", { gateway: name, limitMs });
  }

  /** Prints text for people. With `--json` it goes to stderr, so that stdout contains only intervals. */
  #printText(text: string): void {
    const { terminal } = this.#dependencies;
    if (this.#options.isJson) terminal.error(text);
    else terminal.out(text);
  }

  #warn(text: string): void {
    this.#dependencies.terminal.error(`edso demo: ${text}\n`);
  }
}

function quoted(tail: readonly string[]): string {
  if (tail.length === 0) return " It wrote nothing.";
  return ` Its last lines:\n${tail.map((line) => `  | ${line}`).join("\n")}`;
}

/**
 * Returns whether a log line has level warn or above. A line that is not JSON comes from Node or a library,
 * and always counts as a warning.
 */
function isWarning(line: string): boolean {
  try {
    const { level } = JSON.parse(line) as { level?: unknown };
    return level === "warn" || level === "error" || (typeof level === "number" && level >= 40);
  } catch {
    return true;
  }
}
