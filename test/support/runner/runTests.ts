/** Runs test files side by side or one after another, prints a line for each, and counts their tests. */
import { availableParallelism } from "node:os";
import { bundleTests } from "./bundleTests.ts";
import { slowestLines } from "./fileTimes.ts";
import { canIsolate } from "./isolation.ts";
import { type FileResult, type RunOptions, runTestFile } from "./runTestFile.ts";

/** The files to run. The first three groups run concurrently. */
export type TestPlan = {
  /** Files that only compute. About one runs on each core. */
  readonly parallel: readonly string[];
  /** Lists of files that share the machine's network. Each list runs one file at a time. */
  readonly serial: readonly (readonly string[])[];
  /** Files that mostly wait. Several run at a time, each in a network namespace of its own. */
  readonly isolated?: readonly string[];
  /** Files that need an idle machine. They run one at a time after all others, and are isolated if possible. */
  readonly alone?: readonly string[];
};

/** The test counts. A problem of a file as a whole counts as one failure. */
export type Totals = { readonly passed: number; readonly failed: number };

/**
 * The number of files at a time. It is one more than the cores, because each file idles briefly when it starts and
 * ends. With a single core it is one.
 */
const LANES = availableParallelism() === 1 ? 1 : availableParallelism() + 1;
/** A waiting file uses about a third of a core. With more lanes, gateways miss their intervals. */
const ISOLATED_LANES = 2 * availableParallelism();

/** Runs the plan, passes whole lines to `print`, and returns the totals. A run without any test counts as a failure. */
export async function runTests(
  plan: TestPlan,
  options: RunOptions,
  print: (line: string) => void,
): Promise<Totals> {
  const files = [...plan.serial.flat(), ...(plan.isolated ?? []), ...plan.parallel, ...(plan.alone ?? [])];
  const bundle = await bundleTests(files);
  const run = async (file: string, isIsolated: boolean): Promise<FileResult> => {
    const result = await runTestFile(file, bundle, { ...options, isIsolated });
    print(describe(result));
    return result;
  };
  try {
    const results = await runLanes(plan, run, options.signal);
    for (const line of slowestLines(results)) print(line);
    const unrun = files.length - results.length;
    if (unrun > 0) print(`interrupted: ${unrun} files did not run`);
    return close(results, unrun, print);
  } finally {
    bundle.remove();
  }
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

/** A serial lane takes the files of its own list, and then helps with the parallel ones. */
async function runLanes(
  plan: TestPlan,
  run: (file: string, isIsolated: boolean) => Promise<FileResult>,
  signal: AbortSignal | undefined,
): Promise<readonly FileResult[]> {
  const parallel = [...plan.parallel];
  const isolated = [...(plan.isolated ?? [])];
  const results: FileResult[] = [];
  const lane = async (next: () => string | undefined, isIsolated: boolean): Promise<void> => {
    for (let file = next(); file !== undefined && signal?.aborted !== true; file = next())
      results.push(await run(file, isIsolated));
  };
  const own = LANES === 1 ? [plan.serial.flat()] : plan.serial.map((files) => [...files]);
  while (own.length < LANES) own.push([]);
  await Promise.all([
    ...own.map((files) => lane(() => files.shift() ?? parallel.shift(), false)),
    ...Array.from({ length: ISOLATED_LANES }, () => lane(() => isolated.shift(), true)),
  ]);
  const alone = [...(plan.alone ?? [])];
  if (alone.length > 0) await lane(() => alone.shift(), canIsolate());
  return results;
}

function describe(result: FileResult): string {
  const seconds = (result.durationMs / 1000).toFixed(1);
  const leftOut = result.leftOut.map((what) => `      left out: ${what}`);
  if (result.failed === 0)
    return [`ok    ${result.file}  ${result.passed} passed  ${seconds} s`, ...leftOut].join("\n");
  const head = `FAIL  ${result.file}  ${result.passed} passed, ${result.failed} failed  ${seconds} s`;
  return [head, reasons(result), ...leftOut, result.output.trimEnd()]
    .filter((part) => part !== "")
    .join("\n");
}

function reasons(result: FileResult): string {
  const tests = result.failedTests.map((name) => `      failed: "${name}"`);
  return [...tests, ...result.problems.map((problem) => `      ${problem}`)].join("\n");
}
