/** `npm test` runs each test file in its own process, and ends with `N passed, N failed`. */
import { appendFileSync, readFileSync } from "node:fs";
import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { buildProgram } from "./support/demoProcess.ts";
import { recordedSeconds, recordTimes } from "./support/fileTimes.ts";
import { findTestFiles } from "./support/findTestFiles.ts";
import { canIsolate } from "./support/isolation.ts";
import { closingLine, isPassed, type PlanOptions, runTests, type Totals } from "./support/runTests.ts";
import { addToSum } from "./support/sumOfRuns.ts";
import { isQuick, isWaiting, planOf } from "./support/testPlan.ts";

const HELP = `npm test              the quick part: every rule, service and command
npm run test:all      every test
npm test -- WORD …    the files whose path contains one of the words, quick or not

  --all           every test
  --rest          every test that is not in the quick part
  --waiting       of the chosen files, only those that start processes or open ports
  --computing     of the chosen files, only the others
  --without WORD  leave out the files whose path contains the word; may be repeated
  --postpone FILE if at most four files fail, add their paths to FILE instead of counting them
  --record-times  store how long the slow files took, so that later runs start them first
  --sum FILE      add this run's counts to those in FILE, and close with the sum
  --help          this text

Each file runs in a process of its own. The last line is "N passed, N failed"; the exit code
is 0 only when something passed and nothing failed.`;

const FLAGS = {
  all: { type: "boolean", default: false },
  rest: { type: "boolean", default: false },
  waiting: { type: "boolean", default: false },
  computing: { type: "boolean", default: false },
  without: { type: "string", multiple: true },
  "record-times": { type: "boolean", default: false },
  postpone: { type: "string" },
  sum: { type: "string" },
  help: { type: "boolean", default: false },
} as const;

const TEST_DIR = relative(process.cwd(), fileURLToPath(new URL(".", import.meta.url)));

process.env.TESTS_BEGAN_MS = `${Date.now()}`;
const interrupted = new AbortController();
for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => interrupted.abort());
process.exitCode = (await main(process.argv.slice(2))) ? 0 : 1;

async function main(args: readonly string[]): Promise<boolean> {
  const parsed = parse(args);
  if (parsed === null) return false;
  const { values, positionals: words } = parsed;
  if (values.help) {
    console.log(HELP);
    return true;
  }
  const own = await runSelected(words, values, (file) => {
    const isOtherGroup = isWaiting(relative(TEST_DIR, file)) ? values.computing : values.waiting;
    if (isOtherGroup || values.without?.some((word) => file.includes(word))) return false;
    if (values.all || (words.length > 0 && !values.rest)) return true;
    return isQuick(relative(TEST_DIR, file), readFileSync(file, "utf8")) !== values.rest;
  });
  const totals = values.sum === undefined ? own : addToSum(values.sum, own);
  console.log(closingLine(totals));
  return isPassed(totals);
}

function parse(args: readonly string[]) {
  try {
    return parseArgs({ args: [...args], options: FLAGS, allowPositionals: true });
  } catch (error) {
    console.error(`${(error as Error).message}\n\n${HELP}`);
    return null;
  }
}

async function runSelected(
  words: readonly string[],
  {
    "record-times": recordsTimes,
    postpone,
  }: { readonly "record-times": boolean; readonly postpone?: string },
  isWanted: (file: string) => boolean,
): Promise<Totals> {
  const all = findTestFiles(TEST_DIR);
  const unmatched = words.filter((word) => !all.some((file) => file.includes(word)));
  for (const word of unmatched) console.log(`no test file matches "${word}"`);
  if (unmatched.length > 0) return { passed: 0, failed: unmatched.length };
  const files = all.filter((file) => words.length === 0 || words.some((word) => file.includes(word)));
  const plan = planOf(TEST_DIR, files.filter(isWanted), {
    sourceOf: (file) => readFileSync(file, "utf8"),
    secondsOf: recordedSeconds(),
    canIsolate: canIsolate(),
  });
  // Files that start side by side would otherwise each build the program.
  if ((plan.isolated ?? []).length > 1) await buildProgram();
  const options: PlanOptions = {
    signal: interrupted.signal,
    ...(recordsTimes && { onResults: recordTimes }),
    ...(postpone !== undefined && {
      postpone: (failed) => appendFileSync(postpone, failed.map((file) => `${file}\n`).join("")),
    }),
  };
  return runTests(plan, options, console.log);
}
