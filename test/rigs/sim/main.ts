/** `npm run rig -- sim` runs seeds, campaigns, twins and planted bugs. Its last line is `N passed, N failed`. */

import { SEED_VARIABLE } from "../../support/runner/propertySeed.ts";
import { withPlantedBug } from "../../support/sources/plantedBug.ts";
import { addResult, drawnSeed, readResults, runRig, sourcesDigest, type Totals } from "../rig.ts";
import { runWorkers } from "../workers.ts";
import { runBugs } from "./bugRunner.ts";
import { type CampaignLine, CHUNK_SEEDS, chunksLeft, reportLines, SOURCES } from "./campaign.ts";
import type { Chunk, ChunkResult } from "./chunk.ts";
import { parseCommand, type SimCommand, USAGE } from "./options.ts";
import { mergedRecords, readRecords, recordedTable, recordsOf, writeRecords } from "./recorded.ts";
import { playSeed } from "./runSeed.ts";
import type { runScale as RunScale } from "./scale.ts";
import type { Mode } from "./scenario.ts";
import { sharedWorkPlugin } from "./sharedWorkPlugin.ts";
import { type Failure, mergedTallies, tallyLines } from "./tally.ts";
import { runTwins } from "./twins.ts";

/** Each mode's seeds in a run of 1,000. A shorter run keeps the proportions, and at least one seed of each mode. */
const CI_SEEDS = {
  safety: 363,
  liveness: 200,
  liar: 300,
  straggler: 25,
  censor: 25,
  recovery: 20,
  grid: 10,
  suspension: 2,
  rules: 30,
  votes: 10,
  restart: 5,
  tariffs: 10,
} as const satisfies Record<Mode, number>;
const FAILURES_SHOWN = 3;
const LINES_SHOWN = 60;

const print = (line: string): void => console.log(line);
process.exitCode = await runRig({ name: "sim", usage: USAGE, read: parseCommand, run, usageExitCode: 2 });

async function run(command: SimCommand): Promise<Totals> {
  switch (command.kind) {
    case "seeds":
      return runAll(chunked(command.chunk), command.workers, command.lines);
    case "ci":
      return runCi(command.total, command.workers);
    case "campaign":
      return runCampaign(command);
    case "report":
      return report(command.file);
    case "record":
      return record(command.file);
    case "twins":
      return runTwins(command.rounds, command.sampled, print);
    case "scale":
      return scale(command.members, command.heights);
    case "bugs":
      return runBugs(command.pattern, command.seeds, print);
    default:
      return command satisfies never;
  }
}

function runCi(total: number, workers: number): Promise<Totals> {
  const from = drawnSeed();
  print(`Each mode starts at seed ${from}. ${SEED_VARIABLE}=${from} repeats this run.`);
  const chunks = Object.entries(CI_SEEDS).flatMap(([mode, share]) => {
    const to = from + Math.ceil((share * total) / 1_000) - 1;
    return chunked({ mode: mode as Mode, from, to, members: null, byzantine: null });
  });
  return runAll(chunks, workers).catch((error: Error) => {
    print(`failed: simulator: ${error.message}`);
    return { passed: 0, failed: 1 };
  });
}

async function scale(members: number, heights: number): Promise<Totals> {
  const { lines, ...outcome } = await withPlantedBug(
    "test/rigs/sim/scale.ts",
    [],
    ({ runScale }: { readonly runScale: typeof RunScale }) => runScale(members, heights, console.error),
    [sharedWorkPlugin()],
  );
  for (const line of lines) print(line);
  return outcome;
}

async function runAll(chunks: readonly Chunk[], workers: number, lines = LINES_SHOWN): Promise<Totals> {
  const results: ChunkResult[] = [];
  const startMs = performance.now();
  await runChunks(chunks, workers, (result) => results.push(result));
  const tallies = mergedTallies(results.flatMap((result) => result.tallies));
  for (const line of tallyLines(tallies)) print(line);
  print(`${((performance.now() - startMs) / 1_000).toFixed(1)} s with ${workers} workers`);
  showFailures(
    results.flatMap((result) => result.failures),
    lines,
  );
  return totalsOf(results);
}

async function runCampaign({
  chunk,
  file,
  workers,
}: Extract<SimCommand, { kind: "campaign" }>): Promise<Totals> {
  const sources = sourcesDigest(SOURCES);
  const chunks = chunksLeft(chunk, readResults<CampaignLine>(file), sources);
  print(`${chunks.length} chunks to run on sources ${sources}`);
  const results: ChunkResult[] = [];
  await runChunks(chunks, workers, (result) => {
    results.push(result);
    addResult(file, { ...result, sources });
  });
  showFailures(
    results.flatMap((result) => result.failures),
    LINES_SHOWN,
  );
  return report(file);
}

function report(file: string): Totals {
  const lines = readResults<CampaignLine>(file);
  for (const line of reportLines(lines)) print(line);
  return totalsOf(lines);
}

/** Adds a campaign's results to the file from which the documented table is generated. */
function record(file: string): Totals {
  const lines = readResults<CampaignLine>(file);
  const today = new Date().toISOString().slice(0, "YYYY-MM-DD".length);
  const records = mergedRecords(readRecords(), recordsOf(lines, today));
  writeRecords(records);
  for (const line of recordedTable(records)) print(line);
  return totalsOf(lines);
}

function showFailures(failures: readonly Failure[], lines: number): void {
  for (const { mode, seed, members, byzantine, faults } of failures.slice(0, FAILURES_SHOWN)) {
    print(`\n${mode}, seed ${seed}:`);
    for (const fault of faults.slice(0, FAILURES_SHOWN)) print(`  ${fault}`);
    const liars = byzantine === null ? "" : ` --byzantine ${byzantine}`;
    print(`replay: npm run rig -- sim --mode ${mode} --seed ${seed} --n ${members}${liars}`);
    const { world } = playSeed({ mode, seed, members, byzantine });
    for (const line of world.timeline.lines(lines)) print(line);
  }
  for (const { mode, seed } of failures) print(`failed: simulator: --mode ${mode} --seed ${seed}`);
}

function totalsOf(results: readonly ChunkResult[]): Totals {
  const tallies = results.flatMap((result) => result.tallies);
  return {
    passed: tallies.reduce((sum, { passed }) => sum + passed, 0),
    failed: tallies.reduce((sum, { failed }) => sum + failed, 0),
  };
}

function runChunks(
  chunks: readonly Chunk[],
  workers: number,
  onResult: (result: ChunkResult) => void,
): Promise<void> {
  const waiting = [...chunks];
  return runWorkers({
    worker: "test/rigs/sim/worker.ts",
    plugins: [sharedWorkPlugin()],
    count: Math.min(workers, chunks.length),
    next: () => waiting.shift(),
    onResult,
  });
}

function chunked(chunk: Chunk): readonly Chunk[] {
  const count = Math.ceil((chunk.to - chunk.from + 1) / CHUNK_SEEDS);
  return Array.from({ length: count }, (_, index) => {
    const from = chunk.from + index * CHUNK_SEEDS;
    return { ...chunk, from, to: Math.min(chunk.to, from + CHUNK_SEEDS - 1) };
  });
}
