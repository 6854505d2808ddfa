/** Runs the unchanged tests once to learn which of them execute each mutation, and then those tests on each mutant. */
import { basename } from "node:path";
import { areaOf } from "./areas.ts";
import type { Mutation } from "./mutations.ts";
import type { JobEnd, TestProcess } from "./TestProcess.ts";
import type { JobResult, Step } from "./worker.ts";

/** `unreached` is a survivor whose code no test of its area executes. */
export type Outcome = "failed" | "hung" | "survived" | "unreached";

/** The run of one test file on the unchanged code. */
export type Baseline = JobResult & {
  readonly file: string;
  /** For the tests that were tried so far: true when the test passes without the earlier tests of its file. */
  readonly passesAlone: Map<number, boolean>;
};

/** The tests of one file that execute a mutation; null stands for all. */
export type Selection = {
  readonly baseline: Baseline;
  readonly tests: readonly number[] | null;
  readonly cpuMs: number;
};

type Runner = Pick<TestProcess, "run">;

/** A job hangs when it needs this much more CPU time than on the unchanged code. The sum allows for a cold process. */
const HANG = { factor: 4, extraMs: 2_500 } as const;

/**
 * Runs a test file on the unchanged code.
 *
 * @throws Error when a test fails, because every mutant would then count as caught
 */
export async function baselineOf(runner: Runner, file: string): Promise<Baseline> {
  const end = await runner.run({ file, mutation: null, tests: null }, Number.POSITIVE_INFINITY);
  if (typeof end !== "string" && end.failure === null) return { ...end, file, passesAlone: new Map() };
  throw new Error(
    `${file} fails without a mutation: ${typeof end === "string" ? end : end.failure?.message}`,
  );
}

/** Returns the tests of the mutation's area that execute it: first the files named like its source, then the cheapest. */
export function selectionsFor(
  number: number,
  { file }: Mutation,
  baselines: readonly Baseline[],
): readonly Selection[] {
  const reaches = ({ reached }: Step) => reached.includes(number);
  const isNamesake = ({ baseline }: Selection) => basename(baseline.file).startsWith(basename(file, ".ts"));
  return baselines
    .filter((baseline) => areaOf(file).tests.test(baseline.file))
    .map((baseline): Selection => {
      const { setup, tests } = baseline;
      if (setup.some(reaches)) return { baseline, tests: null, cpuMs: cpuMsOf([...setup, ...tests]) };
      const indices = tests.flatMap((test, index) => (reaches(test) ? [index] : []));
      return { baseline, tests: indices, cpuMs: cpuMsOf([...setup, ...tests.filter(reaches)]) };
    })
    .filter(({ tests }) => tests === null || tests.length > 0)
    .sort((left, right) => Number(isNamesake(right)) - Number(isNamesake(left)) || left.cpuMs - right.cpuMs);
}

/** Runs the selections in order with the mutation active, and stops at the first failure. */
export async function runMutant(
  runner: Runner,
  mutation: number,
  selections: readonly Selection[],
): Promise<Outcome> {
  for (const selection of selections) {
    const end = await runSelection(runner, mutation, selection);
    if (end === "hang") return "hung";
    if (!hasPassed(end)) return "failed";
  }
  return selections.length === 0 ? "unreached" : "survived";
}

/** A test may fail only because an earlier test of its file was left out. In that case the whole file decides. */
async function runSelection(
  runner: Runner,
  mutation: number,
  { baseline, tests }: Selection,
): Promise<JobEnd> {
  const { file, passesAlone } = baseline;
  const cpuLimitMs = HANG.factor * cpuMsOf([...baseline.setup, ...baseline.tests]) + HANG.extraMs;
  const end = await runner.run({ file, mutation, tests }, cpuLimitMs);
  const failed = typeof end === "string" ? null : (end.failure?.test ?? null);
  if (tests === null || failed === null) return end;
  if (!passesAlone.has(failed))
    passesAlone.set(
      failed,
      hasPassed(await runner.run({ file, mutation: null, tests: [failed] }, cpuLimitMs)),
    );
  return passesAlone.get(failed) ? end : runner.run({ file, mutation, tests: null }, cpuLimitMs);
}

function hasPassed(end: JobEnd): boolean {
  return typeof end !== "string" && end.failure === null;
}

function cpuMsOf(steps: readonly Step[]): number {
  return steps.reduce((sum, { cpuMs }) => sum + cpuMs, 0);
}
