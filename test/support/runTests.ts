/** Runs test files side by side or one after another, prints a line for each, and counts their tests. */
import { availableParallelism } from "node:os";
import { bundleTests } from "./bundleTests.ts";
import { slowestLines } from "./fileTimes.ts";
import { type FileResult, type RunOptions, runTestFile } from "./runTestFile.ts";

/** The files to run. The three groups run concurrently. */
export type TestPlan = {
  /** Files that only compute. About one runs on each core. */
  readonly parallel: readonly string[];
  /** Lists of files that share the machine's network. Each list runs one file at a time. */
  readonly serial: readonly (readonly string[])[];
  /** Files that mostly wait. Several run at a time, each in a network namespace of its own. */
  readonly isolated?: readonly string[];
};

/** The options of each file, and a function that takes the results of all. */
export type PlanOptions = RunOptions & {
  readonly onResults?: (results: readonly FileResult[]) => void;
  /** Takes the files that failed, if they are few. They are then left out of the totals, and must be run again. */
  readonly postpone?: (files: readonly string[]) => void;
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

/** A busy machine makes one or two files miss a deadline. If more fail, the cause is a fault. */
const MAX_POSTPONED_FILES = 4;

/** Runs the plan, passes whole lines to `print`, and returns the totals. A run without any test counts as a failure. */
export async function runTests(
  plan: TestPlan,
  options: PlanOptions,
  print: (line: string) => void,
): Promise<Totals> {
  const files = [...plan.serial.flat(), ...(plan.isolated ?? []), ...plan.parallel];
  const bundle = await bundleTests(files);
  const run = async (file: string, isIsolated: boolean): Promise<FileResult> => {
    const result = await runTestFile(file, bundle, { ...options, isIsolated });
    print(describe(result));
    return result;
  };
  try {
    const results = await runLanes(plan, run, options.signal);
    options.onResults?.(results);
    for (const line of slowestLines(results)) print(line);
    const unrun = files.length - results.length;
    if (unrun > 0) print(`interrupted: ${unrun} files did not run`);
    return close(withoutPostponed(results, options, print), unrun, print);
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

function withoutPostponed(
  results: readonly FileResult[],
  { postpone }: PlanOptions,
  print: (line: string) => void,
): readonly FileResult[] {
  const failing = results.filter((result) => result.failed > 0);
  if (postpone === undefined || failing.length > MAX_POSTPONED_FILES) return results;
  for (const result of failing) print(`to be run again: ${result.file}\n${reasons(result)}`);
  postpone(failing.map((result) => result.file));
  return results.filter((result) => result.failed === 0);
}

function close(results: readonly FileResult[], unrun: number, print: (line: string) => void): Totals {
  const failing = results.filter((result) => result.failed > 0);
  for (const result of failing) print(`failed: ${result.file}\n${reasons(result)}`);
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
  const [parallel, isolated] = [[...plan.parallel], [...(plan.isolated ?? [])]];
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
