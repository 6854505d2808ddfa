/** Runs the jobs of a plan side by side, prints a line for each file, and counts their tests. */
import { availableParallelism } from "node:os";
import { bundleTests, type TestBundle } from "./bundleTests.ts";
import { type FileResult, type RunOptions, runTestProcess } from "./runTestProcess.ts";
import type { Job } from "./testPlan.ts";

/** The test counts. A problem of a file as a whole counts as one failure. */
export type Totals = { readonly passed: number; readonly failed: number };

export type RunTestsOptions = RunOptions & {
  /** Returns lines to print after the last file and before the failures. */
  readonly summary?: (results: readonly FileResult[]) => readonly string[];
};

/** How many jobs run at a time. It is one more than the cores, because a process idles when it starts and ends. */
const LANES = availableParallelism() + 1;
/** Further lanes that take only jobs which wait. Such a job uses less than half of a core. */
const WAITING_LANES = availableParallelism();

/** Runs the plan, passes whole lines to `print`, and returns the totals. A run without any test counts as a failure. */
export async function runTests(
  plan: readonly Job[],
  options: RunTestsOptions,
  print: (line: string) => void,
): Promise<Totals> {
  const files = plan.flatMap((job) => job.files);
  const bundle = await bundleTests(files);
  const results: FileResult[] = [];
  try {
    await runInLanes(plan, async (job) => {
      for await (const result of resultsOf(job, bundle, options)) {
        results.push(result);
        print(describe(result));
      }
    });
  } finally {
    bundle.remove();
  }
  for (const line of options.summary?.(results) ?? []) print(line);
  const unrun = files.length - results.length;
  if (unrun > 0) print(`interrupted: ${unrun} files did not run`);
  return close(results, unrun, print);
}

/** Runs the jobs in their order, as far as the lanes and the jobs' queues allow. */
export async function runInLanes(plan: readonly Job[], run: (job: Job) => Promise<void>): Promise<void> {
  const remaining = [...plan];
  const busyQueues = new Set<Job["queue"]>();
  // A lane may end while a queue still has jobs, because the lane that holds the queue takes them.
  const lane = async (takes: (job: Job) => boolean): Promise<void> => {
    const next = () => remaining.find((job) => takes(job) && !busyQueues.has(job.queue));
    for (let job = next(); job !== undefined; job = next()) {
      remaining.splice(remaining.indexOf(job), 1);
      if (job.queue !== null) busyQueues.add(job.queue);
      await run(job);
      busyQueues.delete(job.queue);
    }
  };
  await Promise.all([
    ...Array.from({ length: WAITING_LANES }, () => lane(({ needs }) => needs !== "nothing")),
    ...Array.from({ length: LANES }, () => lane(() => true)),
  ]);
}

/** Returns true if at least one test passed and none failed. */
export function isPassed(totals: Totals): boolean {
  return totals.passed > 0 && totals.failed === 0;
}

/** Returns the last line of a run's output. */
export function closingLine(totals: Totals): string {
  return `${totals.passed} passed, ${totals.failed} failed`;
}

function close(results: readonly FileResult[], unrun: number, print: (line: string) => void): Totals {
  // .ci/run repeats these lines at its end, so each failure takes exactly one.
  for (const { file, failedTests, problems } of results)
    for (const reason of [...failedTests.map((name) => `"${name}"`), ...problems])
      print(`failed: ${file}: ${reason.split("\n", 1)[0]}`);
  const sum = (count: (result: FileResult) => number): number =>
    results.reduce((total, result) => total + count(result), 0);
  const counted = { passed: sum((result) => result.passed), failed: sum((result) => result.failed) + unrun };
  const isEmpty = counted.passed + counted.failed === 0;
  if (isEmpty) print("no test ran");
  return isEmpty ? { passed: 0, failed: 1 } : counted;
}

/** Runs each file of a job once. If a process ends early, a new one takes the files that have not begun. */
async function* resultsOf(job: Job, bundle: TestBundle, options: RunOptions): AsyncIterable<FileResult> {
  let { files } = job;
  while (files.length > 0 && options.signal?.aborted !== true) {
    const results = await runTestProcess({ ...job, files }, bundle, options);
    yield* results;
    files = files.slice(results.length);
  }
}

function describe(result: FileResult): string {
  const times = `${(result.durationMs / 1000).toFixed(1)} s  CPU ${(result.cpuMs / 1000).toFixed(1)} s`;
  const leftOut = result.leftOut.map((what) => `      left out: ${what}`);
  if (result.failed === 0)
    return [`ok    ${result.file}  ${result.passed} passed  ${times}`, ...leftOut].join("\n");
  const head = `FAIL  ${result.file}  ${result.passed} passed, ${result.failed} failed  ${times}`;
  return [head, reasons(result), ...leftOut, result.output.trimEnd()]
    .filter((part) => part !== "")
    .join("\n");
}

function reasons(result: FileResult): string {
  const tests = result.failedTests.map((name) => `      failed: "${name}"`);
  return [...tests, ...result.problems.map((problem) => `      ${problem}`)].join("\n");
}
