/**
 * `npm run rig -- campaign` checks the market's properties on millions of cases in worker processes. Progress is
 * recorded in chunks, so an interrupted run resumes where it stopped.
 */
import { addResult, drawnSeed, readResults, runRig, type Totals } from "../rig.ts";
import { runWorkers } from "../workers.ts";
import type { ChunkResult } from "./chunk.ts";
import { type CampaignOptions, readOptions, USAGE } from "./options.ts";
import { chunksLeft, reportLines } from "./results.ts";

const MS_PER_MINUTE = 60_000;

process.exitCode = await runRig({ name: "campaign", usage: USAGE, read: readOptions, run });

async function run(options: CampaignOptions): Promise<Totals> {
  if (!options.isReport) await runCampaign(options);
  const results = readResults<ChunkResult>(options.file);
  for (const line of reportLines(results)) console.log(line);
  const failed = results.filter(({ fault }) => fault !== null).length;
  return { passed: results.length - failed, failed };
}

async function runCampaign(options: CampaignOptions): Promise<void> {
  const { file, workers, minutes } = options;
  const done = readResults<ChunkResult>(file);
  const seed = options.seed ?? done[0]?.seed ?? drawnSeed();
  const waiting = [...chunksLeft({ ...options, seed }, done)];
  const endsAtMs = minutes === null ? Number.POSITIVE_INFINITY : Date.now() + minutes * MS_PER_MINUTE;
  console.log(`seed ${seed}: ${waiting.length} chunks to run, ${done.length} of ${file} done before`);
  await runWorkers({
    worker: "test/rigs/campaign/worker.ts",
    count: workers,
    next: () => (Date.now() < endsAtMs ? waiting.shift() : undefined),
    onResult: (result: ChunkResult) => {
      addResult(file, result);
      const { property, place, cases, fault } = result;
      console.log(`${fault === null ? "ok   " : "FAULT"} ${property} chunk ${place}, ${cases} cases`);
    },
  });
}
