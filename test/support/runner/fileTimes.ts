/** Records how long the slow test files take, so that the runner can start them first. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import type { FileResult } from "./runTestFile.ts";

const TEST_DIR = join(import.meta.dirname, "../..");
const TIMES_FILE = join(import.meta.dirname, "fileTimes.json");
/** The order of files that are faster than this makes no difference to the length of a run. */
const LEAST_SECONDS = 10;
const SLOWEST_SHOWN = 20;

type Times = Readonly<Record<string, number>>;

/** Returns a function that gives the recorded seconds of a test file, and 0 for a file without a record. */
export function recordedSeconds(): (file: string) => number {
  const times = readTimes();
  return (file) => times[relative(TEST_DIR, file)] ?? 0;
}

/** Returns the seconds of each file that passed, from the output of `npm test` or `.ci/run`. */
export function timesInLog(log: string): Times {
  const lines = [...log.matchAll(/\bok +test\/(\S+) +\d+ passed +([\d.]+) s/g)];
  return Object.fromEntries(lines.map(([, path, seconds]) => [path, Math.round(Number(seconds))]));
}

/** Stores the times in a log, and returns their number. It drops the records of files that no longer exist. */
export function recordTimes(log: string): number {
  const measured = timesInLog(log);
  const kept = Object.entries({ ...readTimes(), ...measured })
    .filter(([path, seconds]) => seconds >= LEAST_SECONDS && existsSync(join(TEST_DIR, path)))
    .sort(([left], [right]) => (left < right ? -1 : 1));
  writeFileSync(TIMES_FILE, `${JSON.stringify(Object.fromEntries(kept), null, 2)}\n`);
  return Object.keys(measured).length;
}

/** Returns a table of the slowest files and the sums of all. A run with few files needs none. */
export function slowestLines(results: readonly FileResult[]): readonly string[] {
  if (results.length <= SLOWEST_SHOWN) return [];
  const seconds = (ms: number): string => (ms / 1000).toFixed(0).padStart(7);
  const sum = (msOf: (result: FileResult) => number): number =>
    results.reduce((all, one) => all + msOf(one), 0);
  const slowest = results
    .toSorted((left, right) => right.durationMs - left.durationMs)
    .slice(0, SLOWEST_SHOWN);
  return [
    " wall s  CPU s  slowest files",
    ...slowest.map(({ file, durationMs, cpuMs }) => `${seconds(durationMs)}${seconds(cpuMs)}  ${file}`),
    `${seconds(sum((one) => one.durationMs))}${seconds(sum((one) => one.cpuMs))}  all ${results.length} files`,
  ];
}

function readTimes(): Times {
  return JSON.parse(readFileSync(TIMES_FILE, "utf8"));
}
