/** The recorded CPU time of the test files. It decides which files are quick, and which start first. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** Seconds by the path from test/. */
type Costs = Readonly<Record<string, number>>;

const TEST_DIR = join(import.meta.dirname, "../..");
const COSTS_FILE = join(import.meta.dirname, "fileCosts.json");
/** Cheaper files have no record. */
const LEAST_SECONDS = 1;
/** The mean cost of those files. */
const UNRECORDED_SECONDS = 0.3;
/** With fewer files, a changed file cannot be told from a slower machine. */
const LEAST_RATIOS = 5;

/** `--separate` prints this. In a shared process, the first file pays for the modules of the others. */
export const SEPARATE_LINE = "Each file has a process of its own.";

/** Returns a function that gives the cost of a file in seconds, by its path from test/. */
export function recordedCosts(): (path: string) => number {
  const costs = readCosts();
  return (path) => costs[path] ?? UNRECORDED_SECONDS;
}

/** Returns the cost of each file that passed, from the output of `npm test` or `.ci/run`. */
export function costsInLog(log: string): Costs {
  const lines = [...log.matchAll(/\bok +test\/(\S+) +\d+ passed +[\d.]+ s +CPU ([\d.]+) s/g)];
  return Object.fromEntries(lines.map(([, path, seconds]) => [path, Number(seconds)]));
}

/**
 * Adds measured costs to the records. It scales them by the median ratio of the files that both have, so that the
 * speed of the measuring machine changes neither the quick files nor the budget.
 */
export function withMeasured(records: Costs, measured: Costs): Costs {
  const ratios = Object.entries(measured)
    .map(([path, seconds]) => (records[path] ?? Number.NaN) / seconds)
    .filter(Number.isFinite)
    .sort((left, right) => left - right);
  const scale = ratios.length < LEAST_RATIOS ? 1 : (ratios[Math.floor(ratios.length / 2)] ?? 1);
  const scaled = Object.entries(measured).map(([path, seconds]) => [
    path,
    Number((seconds * scale).toFixed(1)),
  ]);
  return { ...records, ...Object.fromEntries(scaled) };
}

/** Stores the costs in a log, and returns their number. It drops the records of files that no longer exist. */
export function recordCosts(log: string): number {
  const measured = costsInLog(log);
  const kept = Object.entries(withMeasured(readCosts(), measured))
    .filter(([path, seconds]) => seconds >= LEAST_SECONDS && existsSync(join(TEST_DIR, path)))
    .sort(([left], [right]) => (left < right ? -1 : 1));
  writeFileSync(COSTS_FILE, `${JSON.stringify(Object.fromEntries(kept), null, 2)}\n`);
  return Object.keys(measured).length;
}

function readCosts(): Costs {
  return JSON.parse(readFileSync(COSTS_FILE, "utf8"));
}
