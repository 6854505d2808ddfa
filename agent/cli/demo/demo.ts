/** `edso demo`: runs a whole street on one machine, with simulated meters. */
import { randomInt } from "node:crypto";
import { Command } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import { commandLineOf } from "../../demo/street/report.ts";
import { type DemoOptions, type DemoProgram, runDemo } from "../../demo/street/run.ts";
import type { DemoDependencies } from "../../demo/street/setup.ts";
import {
  allowedIntervalSeconds,
  DEFAULT_STREET,
  DEMO_GATEWAYS,
  householdName,
} from "../../demo/street/street.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { wholeNumber } from "../shared/options/values.ts";

const DEFAULT_GATEWAYS = 4;
const DEFAULT_INTERVAL_SECONDS = 5;
const MAX_INTERVALS = 1_000_000;
const MAX_SEED_CHARACTERS = 64;
/** Generation with `--scarce`, as a percentage of the default. */
const SCARCE_PERCENT = 20;
/** The range of random seeds, which keeps them short enough to read aloud. */
const DRAWN_SEEDS = 1_000_000;
/** With this seed, the first household has a surplus and the fourth buys it from the first interval on. */
const SHOWCASE_SEED = "124";
/** Four gateways tolerate one that is stopped, and more than eight are too slow in one process. */
const PLAYABLE_GATEWAYS = { min: 4, max: 8 } as const;

/** The unparsed options of the command. */
export type DemoFlags = {
  readonly gateways?: string;
  readonly intervals?: string;
  readonly intervalSeconds?: string;
  readonly seed?: string;
  readonly play?: boolean;
  readonly showcase?: boolean;
  readonly gridTied?: boolean;
  readonly scarce?: boolean;
  readonly defiant?: string;
  readonly data?: string;
  readonly json?: boolean;
  readonly verbose?: boolean;
};

export function demoCommand(dependencies: DemoDependencies & Pick<BaseDependencies, "playDemo">): Command {
  const { min, max } = DEMO_GATEWAYS;
  return new Command()
    .option(
      "--play",
      "print a link to a street with a month of history, as `npm start` does; acts as --showcase with --json, --intervals, --interval-seconds, or fewer than 4 or more than 8 gateways",
    )
    .option(
      "--showcase",
      "run a grid-tied street with prices in euros, readable names, a water heater and two dashboards",
    )
    .option("--gateways <number>", `number of gateways, ${min} to ${max}`, String(DEFAULT_GATEWAYS))
    .option("--intervals <number>", "stop after this many intervals (default: run until Ctrl-C)")
    .option("--interval-seconds <s>", "length of an interval", String(DEFAULT_INTERVAL_SECONDS))
    .option("--seed <text>", "seed for the simulated meters (default: random, and printed)")
    .option("--grid-tied", "connect the street to a grid supplier (default: islanded)")
    .option("--scarce", "reduce generation to a fifth, which causes curtailment (default: full generation)")
    .option("--defiant <name>", "household that ignores curtailment orders (default: none)")
    .option(
      "--data <dir>",
      "empty directory for keys and ledgers (default: a temporary directory, which is kept)",
    )
    .option("--json", "print one line of JSON per interval")
    .option("--verbose", "print the gateways' warnings to stderr")
    .allowExcessArguments(false)
    .action(async (flags: DemoFlags, command: Command) => {
      const options = readDemoFlags(flags);
      const typed = Object.entries(flags).filter(
        ([name]) => command.getOptionValueSource(name) !== "default",
      );
      const plays = isPlayable(Object.fromEntries(typed));
      await runUntilStopped((program) =>
        plays
          ? dependencies.playDemo({ ...options, ...options.plan }, program.signal)
          : runDemo(options, program, dependencies),
      );
    });
}

/**
 * Parses and validates the options.
 *
 * @throws AppError `CLI_USAGE`, with the allowed values
 */
export function readDemoFlags(flags: DemoFlags): DemoOptions {
  const { intervals } = flags;
  const isShowcase = flags.showcase === true || flags.play === true;
  const seed = flags.seed ?? (isShowcase ? SHOWCASE_SEED : undefined);
  const { min, max } = DEMO_GATEWAYS;
  const gateways = wholeNumber("--gateways", flags.gateways ?? String(DEFAULT_GATEWAYS), min, max);
  const generationPercent = flags.scarce === true ? SCARCE_PERCENT : DEFAULT_STREET.generationPercent;
  return {
    gateways,
    plan: {
      generationPercent,
      defiant: readDefiant(flags.defiant, gateways, isShowcase),
      ...(isShowcase && { hasReadableNames: true, hasHeater: true }),
    },
    ...(isShowcase && { isShowcase }),
    intervals: intervals === undefined ? null : wholeNumber("--intervals", intervals, 1, MAX_INTERVALS),
    intervalSeconds: readIntervalSeconds(flags.intervalSeconds ?? String(DEFAULT_INTERVAL_SECONDS)),
    seed: seed === undefined ? String(randomInt(DRAWN_SEEDS)) : readSeed(seed),
    mode: flags.gridTied === true || isShowcase ? "grid-tied" : "islanded",
    dataDir: flags.data ?? null,
    isJson: flags.json === true,
    isVerbose: flags.verbose === true,
  };
}

/** Returns true for `--play`, unless the user has also typed an option that needs the time-lapse. */
export function isPlayable(typed: DemoFlags): boolean {
  const { min, max } = PLAYABLE_GATEWAYS;
  const gateways = Number(typed.gateways ?? DEFAULT_GATEWAYS);
  const needsTimeLapse = typed.showcase || typed.json || typed.intervals || typed.intervalSeconds;
  return typed.play === true && !needsTimeLapse && gateways >= min && gateways <= max;
}

/**
 * Runs the demo until it finishes or is interrupted. Signals stay handled until every gateway has stopped, so
 * that a second Ctrl-C leaves no processes behind. A closed pipe, as in `edso demo | head`, also stops the
 * street. The usual handler for that is removed, because it would exit at once.
 */
async function runUntilStopped(run: (program: DemoProgram) => Promise<void>): Promise<void> {
  const stopped = new AbortController();
  const stop = () => stopped.abort();
  const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
  for (const signal of signals) process.on(signal, stop);
  const streams = [process.stdout, process.stderr];
  for (const stream of streams) stream.removeAllListeners("error").on("error", stop);
  const script = process.argv[1] ?? "";
  const program = {
    executable: process.execPath,
    args: [...process.execArgv, script],
    calledAs: commandLineOf(script, process.cwd()),
    signal: stopped.signal,
  };
  try {
    await run(program);
  } finally {
    for (const signal of signals) process.off(signal, stop);
  }
}

function readDefiant(name: string | undefined, gateways: number, isReadable: boolean): string | null {
  if (name === undefined) return null;
  const names = Array.from({ length: gateways }, (_, index) => householdName(index, isReadable));
  const found = names.find((one, index) => one === name || householdName(index) === name);
  if (found !== undefined) return found;
  throw usageError(
    `invalid --defiant ${JSON.stringify(name)}`,
    `use one of these households: ${names.join(", ")}`,
  );
}

/**
 * Parses the interval length. It must divide 15 minutes, so that each real second is a whole number of
 * metered seconds.
 */
function readIntervalSeconds(text: string): number {
  const allowed = allowedIntervalSeconds();
  const value = /^\d{1,3}$/.test(text) ? Number(text) : Number.NaN;
  if (allowed.includes(value)) return value;
  throw usageError(
    `invalid --interval-seconds ${JSON.stringify(text)}`,
    `use a length that divides 15 minutes: one of ${allowed.join(", ")}`,
  );
}

function readSeed(text: string): string {
  if (text.length > 0 && text.length <= MAX_SEED_CHARACTERS) return text;
  throw usageError(`--seed has ${text.length} characters`, `use 1 to ${MAX_SEED_CHARACTERS} characters`);
}
