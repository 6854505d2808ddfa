/** What the rigs share: command-line parsing, seeds, result files for resuming a run, and the closing line. */
import { createHash } from "node:crypto";
import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { mkdtemp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { type ParseArgsConfig, parseArgs } from "node:util";
import { chosenSeed } from "../support/runner/propertySeed.ts";

/** The counts of a run. */
export type Totals = {
  readonly passed: number;
  readonly failed: number;
  /** The noun for the counted things in the closing line. Tests and seeds have none. */
  readonly what?: string;
};

/** What `npm run rig -- NAME` does. */
export type Rig<Options> = {
  readonly name: string;
  /** The usage text, with one line for each form of the command. */
  readonly usage: string;
  /** Parses the arguments. @throws UsageError when they are invalid */
  readonly read: (args: readonly string[]) => Options;
  /** Runs the rig. Returns the counts, or an exit code if the rig counts nothing. */
  readonly run: (options: Options) => Totals | number | Promise<Totals | number>;
  /** The exit code after a UsageError. */
  readonly usageExitCode?: number;
};

/** The command line is invalid. The message says what is allowed. */
export class UsageError extends Error {}

/** @source sysexits(3), EX_USAGE */
export const EXIT_USAGE = 64;
/** With `--ignore-timing` a rig still prints the times it measured, but a slow machine does not fail the run. */
export const IGNORE_TIMING = { "ignore-timing": { type: "boolean", default: false } } as const;
/** How long a rig waits for an outcome under `--ignore-timing` before it concludes that the outcome will never come. */
export const UNTIMED_LIMIT_MS = 120_000;
/** Random seeds stay short enough to type. */
const SEEDS = 1_000_000_000;
const MOST_DIGITS = 15;
const ROOT = fileURLToPath(new URL("../..", import.meta.url));
/** Files in this directory are stored in memory. */
const MEMORY_DIRECTORY = "/dev/shm";
const DIGEST_CHARACTERS = 12;

/**
 * Runs a rig with the arguments after the script's name. Returns the exit code, which is 0 only if something passed and
 * nothing failed.
 */
export async function runRig<Options>(
  rig: Rig<Options>,
  args: readonly string[] = process.argv.slice(2),
): Promise<number> {
  const parsed = readCommandLine(rig, args);
  if (parsed.kind === "exit") return parsed.code;
  const ended = await rig.run(parsed.options);
  if (typeof ended === "number") return ended;
  console.log(closingLine(ended));
  return exitCodeOf(ended);
}

/** Reads the options of a rig that runs at the top level of its module. Exits after `--help` or a usage error. */
export function optionsOrExit<Options>(rig: Omit<Rig<Options>, "run">): Options {
  const parsed = readCommandLine(rig, process.argv.slice(2));
  return parsed.kind === "exit" ? process.exit(parsed.code) : parsed.options;
}

/** Returns the last line of a run's output. */
export function closingLine({ passed, failed, what }: Totals): string {
  return `${passed} ${what === undefined ? "" : `${what} `}passed, ${failed} failed`;
}

/** Returns 0 only if something passed and nothing failed. */
export function exitCodeOf({ passed, failed }: Totals): number {
  return passed > 0 && failed === 0 ? 0 : 1;
}

/**
 * Reports that `what` is skipped because this machine lacks something. Returns the exit code, which is a failure where
 * CI must run everything.
 */
export function leftOut(what: string, lack: string): number {
  console.log(`left out: ${what}: ${lack}`);
  return process.env.CI === "true" ? 1 : 0;
}

/** Calls `parseArgs` of node:util, and converts its errors to a UsageError. */
export function parseFlags<const Config extends ParseArgsConfig>(
  config: Config,
): ReturnType<typeof parseArgs<Config>> {
  try {
    return parseArgs(config);
  } catch (error) {
    throw new UsageError(error instanceof Error ? error.message : String(error));
  }
}

/** Returns the arguments of a rig that takes no flags. @throws UsageError for a flag, or for more than `most` arguments */
export function positionalsOf(args: readonly string[], most: number): readonly string[] {
  const { positionals } = parseFlags({ args: [...args], allowPositionals: true });
  if (positionals.length > most)
    throw new UsageError(`unexpected argument ${JSON.stringify(positionals[most])}`);
  return positionals;
}

/** Declares a flag that takes a value, for {@link parseFlags}. */
export function valueFlag(defaultValue: string | number) {
  return { type: "string", default: String(defaultValue) } as const;
}

/**
 * Parses a whole number from `least` to `most`.
 *
 * @param flag the flag without its dashes, or the name of a positional argument in capitals
 * @throws UsageError
 */
export function whole(flag: string, text: string, least = 0, most = Number.MAX_SAFE_INTEGER): number {
  const value = /^\d+$/.test(text) && text.length <= MOST_DIGITS ? Number(text) : Number.NaN;
  if (value >= least && value <= most) return value;
  const range = most === Number.MAX_SAFE_INTEGER ? `from ${least}` : `from ${least} to ${most}`;
  const name = /^[A-Z]+$/.test(flag) ? flag : `--${flag}`;
  throw new UsageError(`${name} is ${JSON.stringify(text)}: give a whole number ${range}`);
}

/**
 * Parses a number above 0 with up to three decimal places, such as minutes. `flag` has no dashes.
 *
 * @throws UsageError
 */
export function positive(flag: string, text: string): number {
  const value = /^\d{1,6}(\.\d{1,3})?$/.test(text) ? Number(text) : Number.NaN;
  if (value > 0) return value;
  throw new UsageError(`--${flag} is ${JSON.stringify(text)}: give a number above 0`);
}

/** Returns the allowed value that `text` names. `flag` has no dashes. @throws UsageError */
export function oneOf<T extends string>(flag: string, text: string, allowed: readonly T[]): T {
  const found = allowed.find((one) => one === text);
  if (found !== undefined) return found;
  throw new UsageError(`--${flag} is ${JSON.stringify(text)}: give one of ${allowed.join(", ")}`);
}

/** Returns the seed for a run without `--seed`. It follows `EDSO_PROPERTY_SEED`, and is random without it. */
export function drawnSeed(): number {
  return Math.abs(chosenSeed()) % SEEDS;
}

/** Reads a file with one JSON line for each result, and skips a torn line. A missing file has no results. */
export function readResults<Result>(file: string): readonly Result[] {
  if (!existsSync(file)) return [];
  return readFileSync(file, "utf8")
    .split("\n")
    .flatMap((line) => {
      try {
        return [JSON.parse(line) as Result];
      } catch {
        return [];
      }
    });
}

/** Appends a result as one line, and creates the file and its folders if necessary. */
export function addResult(file: string, result: object): void {
  mkdirSync(dirname(file), { recursive: true });
  const isTorn = existsSync(file) && !/(^|\n)$/.test(readFileSync(file, "utf8"));
  appendFileSync(file, `${isTorn ? "\n" : ""}${JSON.stringify(result)}\n`);
}

/**
 * Returns a digest of the files in these folders, which are relative to the repository's root. Results from other
 * sources do not count.
 */
export function sourcesDigest(folders: readonly string[]): string {
  const digest = createHash("sha256");
  for (const folder of folders)
    for (const file of sourceFiles(join(ROOT, folder)))
      digest.update(file.slice(ROOT.length)).update(readFileSync(file));
  return digest.digest("hex").slice(0, DIGEST_CHARACTERS);
}

/** Returns a signal that aborts when the process is told to terminate, so that the run can clean up. */
export function endOfRun(): AbortSignal {
  const aborter = new AbortController();
  const abort = () => aborter.abort(new Error("the run was ended by a signal"));
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(signal, abort);
  return aborter.signal;
}

/** Creates a directory for the named rig, in memory if the machine allows it. */
export function cheapDirectory(name: string): Promise<string> {
  return mkdtemp(join(existsSync(MEMORY_DIRECTORY) ? MEMORY_DIRECTORY : tmpdir(), `edso-${name}-`));
}

function readCommandLine<Options>(
  { name, usage, read, usageExitCode = EXIT_USAGE }: Omit<Rig<Options>, "run">,
  args: readonly string[],
): { readonly kind: "run"; readonly options: Options } | { readonly kind: "exit"; readonly code: number } {
  if (args.includes("--help")) {
    console.log(usage);
    return { kind: "exit", code: 0 };
  }
  try {
    return { kind: "run", options: read(args) };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    console.error(`${name}: ${error.message}\n${usage}`);
    return { kind: "exit", code: usageExitCode };
  }
}

function sourceFiles(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name.endsWith(".ts"))
    .map((entry) => join(entry.parentPath, entry.name))
    .sort();
}
