/** `npm test` runs each test file in its own process, and ends with `N passed, N failed`. */
import "../deploy/launch/requireNode.js";
import { readFileSync } from "node:fs";
import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { buildProgram } from "./support/processes/demoProcess.ts";
import { recordedSeconds, recordTimes } from "./support/runner/fileTimes.ts";
import { findTestFiles } from "./support/runner/findTestFiles.ts";
import { canIsolate } from "./support/runner/isolation.ts";
import { propertySeed, SEED_VARIABLE } from "./support/runner/propertySeed.ts";
import { closingLine, isPassed, runTests, type Totals } from "./support/runner/runTests.ts";
import { groupOf, isQuick, planOf } from "./support/runner/testPlan.ts";

const HELP = `npm test              the quick part: every rule, service and command
npm run test:all      every test
npm test -- WORD …    the files whose path contains one of the words, quick or not

  --all           every test
  --rest          every test that is not in the quick part
  --computing     of the chosen files, only those that start no process and open no port
  --alone         of the chosen files, only those that need an idle machine
  --waiting       of the chosen files, only those in neither of these groups
  --without WORD  leave out the files whose path contains the word; may be repeated
  --record-times LOG
                  run no test, but store the files' times from the saved output of a run
  --help          this text

Each file runs in a process of its own. The last line is "N passed, N failed"; the exit code
is 0 only when something passed and nothing failed.`;

const FLAGS = {
  all: { type: "boolean", default: false },
  rest: { type: "boolean", default: false },
  waiting: { type: "boolean", default: false },
  computing: { type: "boolean", default: false },
  alone: { type: "boolean", default: false },
  without: { type: "string", multiple: true },
  "record-times": { type: "string" },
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
  if (values["record-times"] !== undefined) {
    const count = recordTimes(readFileSync(values["record-times"], "utf8"));
    console.log(`The log has the times of ${count} files.`);
    return count > 0;
  }
  process.env[SEED_VARIABLE] = `${propertySeed("all files")}`;
  const hasGroup = values.waiting || values.computing || values.alone;
  const totals = await runSelected(words, (file) => {
    const path = relative(TEST_DIR, file);
    const source = readFileSync(file, "utf8");
    const isOtherGroup = hasGroup && !values[groupOf(path, source)];
    if (isOtherGroup || values.without?.some((word) => file.includes(word))) return false;
    if (values.all || (words.length > 0 && !values.rest)) return true;
    return isQuick(path, source) !== values.rest;
  });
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

async function runSelected(words: readonly string[], isWanted: (file: string) => boolean): Promise<Totals> {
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
  return runTests(plan, { signal: interrupted.signal }, console.log);
}
