/** `npm test` runs test files, and ends with `N passed, N failed`. */
import "../deploy/launch/requireNode.js";
import { readFileSync } from "node:fs";
import { relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { buildProgram } from "./support/processes/demoProcess.ts";
import { costLines } from "./support/runner/costTables.ts";
import { recordCosts, recordedCosts, SEPARATE_LINE } from "./support/runner/fileCosts.ts";
import { findTestFiles } from "./support/runner/findTestFiles.ts";
import { canIsolate } from "./support/runner/isolation.ts";
import { propertySeed, SEED_VARIABLE } from "./support/runner/propertySeed.ts";
import { closingLine, isPassed, runTests, type Totals } from "./support/runner/runTests.ts";
import { planOf } from "./support/runner/testPlan.ts";
import { isQuick, tierOf } from "./support/runner/tiers.ts";

const HELP = `npm test              the quick tests
npm test -- WORD …    the files whose path contains one of the words, quick or not

  --commit            the tests that every commit must pass
  --full              every test
  --separate          give each file a process of its own
  --without WORD      leave out the files whose path contains the word; may be repeated
  --record-costs LOG  run no test, but store the files' CPU times from the saved output of --separate
  --help              this text

The last line is "N passed, N failed". The exit code is 0 only when something passed and nothing failed.`;

const FLAGS = {
  commit: { type: "boolean", default: false },
  full: { type: "boolean", default: false },
  separate: { type: "boolean", default: false },
  without: { type: "string", multiple: true },
  "record-costs": { type: "string" },
  help: { type: "boolean", default: false },
} as const;

type Choice = NonNullable<ReturnType<typeof parse>>;

const TEST_DIR = relative(process.cwd(), fileURLToPath(new URL(".", import.meta.url)));
const costOf = recordedCosts();

// `.ci/run` sets an earlier time, so that the tests use the program that it has built.
process.env.TESTS_BEGAN_MS ??= `${Date.now()}`;
const interrupted = new AbortController();
// Ctrl-C can arrive twice, from the terminal and from npm.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(signal, () => interrupted.abort());
process.exitCode = (await main(process.argv.slice(2))) ? 0 : 1;

async function main(args: readonly string[]): Promise<boolean> {
  const choice = parse(args);
  if (choice === null) return false;
  if (choice.help) {
    console.log(HELP);
    return true;
  }
  if (choice["record-costs"] !== undefined) return recordLog(readFileSync(choice["record-costs"], "utf8"));
  if (choice.separate) console.log(SEPARATE_LINE);
  process.env[SEED_VARIABLE] = `${propertySeed("all files")}`;
  const totals = await runChosen(choice);
  console.log(closingLine(totals));
  return isPassed(totals);
}

function recordLog(log: string): boolean {
  if (!log.includes(SEPARATE_LINE)) {
    console.error("The file is not the output of a run with --separate.");
    return false;
  }
  const count = recordCosts(log);
  console.log(`The log has the costs of ${count} files.`);
  const newCostOf = recordedCosts();
  for (const path of findTestFiles(TEST_DIR).map((file) => relative(TEST_DIR, file))) {
    const tier = tierOf(path, newCostOf(path));
    if (tier !== tierOf(path, costOf(path))) console.log(`test/${path} moves to the tier ${tier}.`);
  }
  return count > 0;
}

function parse(args: readonly string[]) {
  try {
    const { values, positionals } = parseArgs({ args: [...args], options: FLAGS, allowPositionals: true });
    return { ...values, without: (values.without ?? []).map(wordOf), words: positionals.map(wordOf) };
  } catch (error) {
    console.error(`${(error as Error).message}\n\n${HELP}`);
    return null;
  }
}

/** Shells and editors write a file's path in full, or from the folder in which npm was called. */
function wordOf(given: string): string {
  if (!/^\.{0,2}\//.test(given)) return given;
  const path = relative(process.cwd(), resolve(process.env.INIT_CWD ?? ".", given));
  if (!path.startsWith(`${TEST_DIR}/`) && path !== TEST_DIR) return given;
  return given.endsWith("/") ? `${path}/` : path;
}

async function runChosen(choice: Choice): Promise<Totals> {
  const all = findTestFiles(TEST_DIR);
  const unmatched = choice.words.filter((word) => !all.some((file) => file.includes(word)));
  for (const word of unmatched) console.log(`no test file matches "${word}"`);
  if (unmatched.length > 0) return { passed: 0, failed: unmatched.length };
  const chosen = all.filter((file) => isChosen(file, choice));
  for (const word of choice.words)
    if (!chosen.some((file) => file.includes(word)))
      console.log(`the flags exclude every file that matches "${word}"`);
  const plan = planOf(TEST_DIR, chosen, {
    sourceOf: (file) => readFileSync(file, "utf8"),
    costOf,
    canIsolate: canIsolate(),
    mayShare: !choice.separate,
  });
  // Files that start side by side would otherwise each build the program.
  if (plan.filter(({ needs }) => needs !== "nothing").length > 1) await buildProgram();
  const { signal } = interrupted;
  return runTests(plan, { signal, summary: (results) => costLines(TEST_DIR, results) }, console.log);
}

function isChosen(file: string, { words, without, commit, full }: Choice): boolean {
  const path = relative(TEST_DIR, file);
  const isNamed = (word: string) => file.includes(word);
  if (without.some(isNamed) || (words.length > 0 && !words.some(isNamed))) return false;
  if (full) return true;
  if (commit) return tierOf(path, costOf(path)) === "commit";
  return words.length > 0 || isQuick(path, costOf(path));
}
