/**
 * `npm run rig -- powercut` repeatedly cuts the power of a street of real gateways, at any point in its disk activity.
 * docs/contributing/rigs.md lists the checks. The exit code is 0 only if every cut passed or, with a planted bug, if
 * the bug was found.
 */
import { rm } from "node:fs/promises";
import {
  addResult,
  cheapDirectory,
  endOfRun,
  readResults,
  runRig,
  sourcesDigest,
  type Totals,
} from "../rig.ts";
import { Checkers } from "./checkerProcess.ts";
import { type CutLine, cutReport } from "./cutCampaign.ts";
import { cutStreet } from "./cutStreet.ts";
import { whyNot } from "./machine.ts";
import { type PowercutOptions, readPowercutOptions, USAGE } from "./options.ts";
import { buildProgram, FREQUENT_MARKS, PRODUCT, SMALL_JOURNALS } from "./program.ts";

/**
 * A machine that cannot run the rig reports a skip, not a pass.
 *
 * @source Automake manual, "Parallel test harness": skipped
 */
const EXIT_LEFT_OUT = 77;
/** A street's chain is verified at every cut, so the number of cuts is limited to keep the chain short. */
const CUTS_PER_STREET = 60;

process.exitCode = await runRig({ name: "powercut", usage: USAGE, read: readPowercutOptions, run });

async function run(options: PowercutOptions): Promise<Totals | number> {
  if (options.isReport && options.file !== null) {
    print(cutReport(readResults<CutLine>(options.file).filter(({ program }) => program === PRODUCT)));
    return 0;
  }
  const lack = whyNot();
  if (lack !== null) {
    process.stdout.write(`left out: power cuts: ${lack}\n`);
    return options.isCi ? 0 : EXIT_LEFT_OUT;
  }
  return runCuts(options);
}

async function runCuts(options: PowercutOptions): Promise<Totals | number> {
  const sources = sourcesDigest(["agent", "drivers", "test/rigs/powercut"]);
  const done =
    options.file === null
      ? []
      : readResults<CutLine>(options.file).filter((line) => isOf(line, options, sources));
  const doneCuts = done.reduce((total, line) => total + line.cuts, 0);
  const lines: CutLine[] = [];
  const program = await buildProgram(options.plant, [
    ...FREQUENT_MARKS,
    ...(options.hasSmallJournals ? SMALL_JOURNALS : []),
  ]);
  const checkers = new Checkers();
  const signal = endOfRun();
  try {
    let seed = Math.max(options.seed - 1, ...done.map((line) => line.seed)) + 1;
    for (let left = options.cuts - doneCuts; left > 0; seed += 1) {
      const line = await oneStreet(
        options,
        { seed, cuts: Math.min(left, CUTS_PER_STREET), sources },
        program.path,
        checkers,
        signal,
      );
      lines.push(line);
      if (options.file !== null) addResult(options.file, line);
      left -= line.cuts;
      if (line.faults.length > 0) break;
    }
  } finally {
    await checkers.stop();
    await program.remove();
  }
  return verdict(options, [...done, ...lines]);
}

async function oneStreet(
  { plant, isQuiet }: PowercutOptions,
  { seed, cuts, sources }: { readonly seed: number; readonly cuts: number; readonly sources: string },
  program: string,
  checkers: Checkers,
  signal: AbortSignal,
): Promise<CutLine> {
  const startedMs = performance.now();
  const directory = await cheapDirectory("powercut");
  const note = (text: string) => {
    if (!isQuiet) process.stderr.write(`${text}\n`);
  };
  const result = await cutStreet({ seed, cuts, program, directory, checkers, signal, note });
  if (result.faults.length === 0 || plant !== PRODUCT) await rm(directory, { recursive: true, force: true });
  else process.stderr.write(`kept: ${directory}\n`);
  return { sources, program: plant, seed, tookMs: Math.round(performance.now() - startedMs), ...result };
}

function verdict({ plant }: PowercutOptions, lines: readonly CutLine[]): Totals | number {
  const made = lines.reduce((total, line) => total + line.cuts, 0);
  const faults = lines.flatMap((line) => line.faults);
  print(cutReport(lines));
  if (plant !== PRODUCT) {
    print([
      faults.length > 0 ? `found: ${plant}, after ${made} cuts` : `not found: ${plant}, in ${made} cuts`,
    ]);
    return faults.length > 0 ? 0 : 1;
  }
  const failed = lines.filter((line) => line.faults.length > 0).length;
  return { passed: made - failed, failed, what: "cuts" };
}

function isOf(line: CutLine, { plant, seed }: PowercutOptions, sources: string): boolean {
  return line.sources === sources && line.program === plant && line.seed >= seed;
}

function print(lines: readonly string[]): void {
  for (const line of lines) process.stdout.write(`${line}\n`);
}
