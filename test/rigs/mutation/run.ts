/** Measures how many random mutations of some areas of the code their tests catch. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { bundleTests } from "../../support/runner/bundleTests.ts";
import {
  drawnSeed,
  endOfRun,
  parseFlags,
  runRig,
  type Totals,
  UsageError,
  valueFlag,
  whole,
} from "../rig.ts";
import { AREAS, type Area, areaOf, DEFAULT_AREAS, REPO, sourceFiles, testFilesOf } from "./areas.ts";
import { bundleMutants } from "./bundleMutants.ts";
import { describeMutation, drawMutations, type Mutation, mutationsOf } from "./mutations.ts";
import { type Baseline, baselineOf, type Outcome, runMutant, selectionsFor } from "./runMutant.ts";
import { TestProcess } from "./TestProcess.ts";

type Options = {
  readonly seed: number;
  readonly count: number;
  readonly sources: readonly string[];
  readonly tests: string;
};
type Judged = { readonly mutation: Mutation; readonly outcome: Outcome };

/** Some mutations change no behaviour, so no set of tests can catch them all. */
const REQUIRED_PERCENT = 90;
const WORKER = join(import.meta.dirname, "worker.ts");
const USAGE = `npm run rig -- mutation [--seed N] [--count 100] [--area NAMES] [--only WORDS] [--tests WORDS]

  --count N     how many mutations to draw; a number above the total takes all of them
  --area NAMES  the areas to mutate, with commas between them (default: ${DEFAULT_AREAS});
                the areas are ${AREAS.map(({ name }) => name).join(", ")}
  --only WORDS  mutate only the source files whose path contains one of the words
  --tests WORDS run only the test files whose path contains one of the words

The run passes when the tests catch at least ${REQUIRED_PERCENT} % of the mutations.`;

process.exitCode = await runRig({ name: "mutation", usage: USAGE, read, run });

function read(args: readonly string[]): Options {
  const options = {
    seed: valueFlag(drawnSeed()),
    count: valueFlag(100),
    area: valueFlag(DEFAULT_AREAS),
    only: valueFlag(""),
    tests: valueFlag(""),
  };
  const { values } = parseFlags({ args: [...args], options });
  const sources = sourceFiles(values.area.split(",").map(areaNamed)).filter(containing(values.only));
  if (sources.length === 0)
    throw new UsageError(`no source file of ${values.area} contains "${values.only}"`);
  return {
    seed: whole("seed", values.seed),
    count: whole("count", values.count, 1),
    sources,
    tests: values.tests,
  };
}

function containing(words: string): (file: string) => boolean {
  return (file) => words.split(",").some((word) => file.includes(word));
}

function areaNamed(name: string): Area {
  const area = AREAS.find((one) => one.name === name);
  if (area === undefined) throw new UsageError(`there is no area "${name}"`);
  return area;
}

async function run({ seed, count, sources, tests }: Options): Promise<Totals> {
  const all = mutationsOf(new Map(sources.map((file) => [file, readFileSync(join(REPO, file), "utf8")])));
  const mutations = drawMutations(all, count, seed);
  console.log(`seed ${seed}: ${mutations.length} of ${all.length} mutations in ${sources.length} files`);
  const areas = mutations.map(({ file }) => areaOf(file));
  const testFiles = testFilesOf(areas).filter(containing(tests));
  return withTemporaryDirectory(async (directory) => {
    const bundle = await bundleMutants(testFiles, mutations, directory);
    const worker = await bundleTests([WORKER]);
    const runner = new TestProcess((await worker.programOf(WORKER))[1], bundle, seed, endOfRun());
    try {
      return summarise(await judgeAll(runner, testFiles, mutations));
    } finally {
      runner.stop();
      worker.remove();
    }
  });
}

/** The unit tests come first, so that the slower ones run only on what is left. */
async function judgeAll(
  runner: TestProcess,
  testFiles: readonly string[],
  mutations: readonly Mutation[],
): Promise<readonly Judged[]> {
  const judged = mutations.map((mutation): Judged => ({ mutation, outcome: "unreached" }));
  for (const kind of ["unit", "integration"]) {
    const files = testFiles.filter((file) => file.startsWith(`test/${kind}/`));
    if (files.length === 0 || judged.every(isCaught)) continue;
    const baselines: Baseline[] = [];
    for (const file of files) baselines.push(await baselineOf(runner, file));
    const tests = baselines.flatMap((baseline) => baseline.tests);
    console.log(`${tests.length} ${kind} tests in ${files.length} files pass without a mutation`);
    for (const [number, before] of judged.entries()) {
      if (isCaught(before)) continue;
      const { mutation } = before;
      const found = await runMutant(runner, number, selectionsFor(number, mutation, baselines));
      const outcome = found === "unreached" ? before.outcome : found;
      if (outcome !== "failed") console.log(`${outcome.padEnd(9)} ${describeMutation(mutation)}`);
      judged[number] = { mutation, outcome };
    }
    console.log(`after the ${kind} tests: ${caughtOf(judged)} of ${judged.length} caught`);
  }
  return judged;
}

function summarise(judged: readonly Judged[]): Totals {
  for (const area of AREAS) {
    const own = judged.filter(({ mutation }) => areaOf(mutation.file) === area);
    if (own.length > 0) console.log(`${area.name}: ${caughtOf(own)} of ${own.length} caught`);
  }
  const hung = judged.filter(({ outcome }) => outcome === "hung").length;
  console.log(`total: ${caughtOf(judged)} of ${judged.length} caught, ${hung} of them by a hang`);
  const isEnough = judged.length > 0 && 100 * caughtOf(judged) >= REQUIRED_PERCENT * judged.length;
  return isEnough ? { passed: 1, failed: 0 } : { passed: 0, failed: 1 };
}

function caughtOf(judged: readonly Judged[]): number {
  return judged.filter(isCaught).length;
}

function isCaught({ outcome }: Judged): boolean {
  return outcome === "failed" || outcome === "hung";
}
