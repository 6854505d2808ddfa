/**
 * `npm run bench:market [-- --rounds 21 --stdout]`: what the contracts of the market cost for 200 and 10,000 members, as multiples
 * of sorting the members' positions in the same rounds, and how balancing grows. Writes its part of BENCHMARKS.md.
 */

import { readFileSync, writeFileSync } from "node:fs";
import { availableParallelism, cpus, loadavg } from "node:os";
import { parseArgs } from "node:util";
import { BALANCE, balanceSubjects, marketSubjects, SORT, SPLIT } from "./marketSubjects.ts";
import {
  costTable,
  exponentOf,
  factsText,
  goalTable,
  type RunFacts,
  ratioOf,
  type SizeSamples,
  withPart,
} from "./report.ts";
import { cpuMs } from "./targets/computed/cpuTime.ts";
import { type Subject, timed } from "./timing.ts";

const FILE = "BENCHMARKS.md";
const COST_SIZES = [200, 10_000];
const GROWTH_SIZES = [1_000, 3_000, 10_000, 30_000, 100_000];
const GOAL_SIZE = 10_000;
const MOST_RATIO = 1;
const MOST_EXPONENT = 1.15;
const LEAST_SAMPLE_MS = 2;
const WARM_UP_MS = 200;

const { values } = parseArgs({
  options: { rounds: { type: "string", default: "21" }, stdout: { type: "boolean", default: false } },
});
main(Number(values.rounds), values.stdout);

function main(rounds: number, isStdoutOnly: boolean): void {
  if (!Number.isInteger(rounds) || rounds < 1) throw new RangeError("--rounds is a count from 1");
  const loadBefore = loadNow();
  const costs = COST_SIZES.map((members) => measured(members, marketSubjects, rounds));
  const growth = GROWTH_SIZES.map((members) => measured(members, balanceSubjects, rounds));
  const facts = { ...factsOf(rounds), load: [loadBefore, loadNow()] } as const;
  const text = textOf(facts, costs, growth);
  console.log(text);
  if (!isStdoutOnly) writeFileSync(FILE, withPart(readFileSync(FILE, "utf8"), text));
}

function measured(
  members: number,
  subjectsOf: (members: number) => readonly Subject[],
  rounds: number,
): SizeSamples {
  console.error(`${members} members`);
  const options = { rounds, leastMs: LEAST_SAMPLE_MS, warmUpMs: WARM_UP_MS, nowMs: cpuMs };
  return { members, samples: timed(subjectsOf(members), options) };
}

function factsOf(rounds: number): Omit<RunFacts, "load"> {
  return {
    machine: `${availableParallelism()} cores of ${cpus()[0]?.model.trim() ?? "an unknown kind"}`,
    runtime: `Node ${process.versions.node}, ${process.platform} ${process.arch}`,
    rounds,
  };
}

function loadNow(): number {
  return loadavg()[0] ?? Number.NaN;
}

function textOf(facts: RunFacts, costs: readonly SizeSamples[], growth: readonly SizeSamples[]): string {
  const atGoal = growth.find(({ members }) => members === GOAL_SIZE);
  if (atGoal === undefined) throw new RangeError(`${GOAL_SIZE} members were not timed`);
  const goals = [SPLIT, BALANCE].flatMap((name) => [
    { what: `${name}, 10,000 members, × sort`, most: MOST_RATIO, found: ratioOf(atGoal.samples, name, SORT) },
    { what: `${name}, exponent of growth`, most: MOST_EXPONENT, found: exponentOf(growth, name) },
  ]);
  return `${factsText(facts)}

${costTable(costs, SORT)}

${goalTable(goals)}`;
}
