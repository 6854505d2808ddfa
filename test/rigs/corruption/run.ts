/**
 * `npm run rig -- corrupt` damages files in a real gateway's data directory and starts the product on them.
 * docs/contributing/rigs.md lists the checks. The exit code is 0 only if no outcome was `silent` or `unclear`.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { addResult, readResults, runRig, sourcesDigest, type Totals } from "../rig.ts";
import { type Case, caseLines } from "./caseTable.ts";
import type { Classified } from "./classifyOutcome.ts";
import type { Done } from "./damage.ts";
import { type CorruptOptions, readCorruptOptions, USAGE } from "./options.ts";
import type { WorkOrder, WorkReport } from "./worker.ts";

const WORKER_MODULE = join(import.meta.dirname, "worker.ts");
/** The number of characters from the end of a crashed worker's stderr that go into the report. */
const LAST_WORDS = 200;

process.exitCode = await runRig({ name: "corrupt", usage: USAGE, read: readCorruptOptions, run });

async function run(options: CorruptOptions): Promise<Totals> {
  const cases = options.isReport ? readResults<Case>(options.file ?? "") : await runCases(options);
  for (const line of caseLines(cases)) console.log(line);
  const failed = cases.filter(({ outcome }) => outcome === "silent" || outcome === "unclear").length;
  return { passed: cases.length - failed, failed };
}

async function runCases(options: CorruptOptions): Promise<readonly Case[]> {
  const sources = sourcesDigest(["agent", "drivers", "test/rigs/corruption"]);
  const cases: Case[] = [];
  const take = (seed: number, done: Done, judged: Classified) => {
    const one = { seed, sources, ...done, ...judged };
    cases.push(one);
    if (options.file !== null) addResult(options.file, one);
    process.stderr.write(`${seed} ${one.file} ${one.damage} ${one.where}: ${one.outcome} ${one.why}\n`);
  };
  let from = options.seed;
  while (cases.length < options.count) {
    const { seed: streetSeed, kind, damage } = options;
    const order = { streetSeed, from, count: options.count - cases.length, kind, damage };
    from = (await runWorker(order, take)) + 1;
  }
  return cases;
}

/**
 * Runs a worker, and returns the last seed that it handled. If the worker exits during a case, that is the case's
 * outcome.
 */
async function runWorker(
  order: WorkOrder,
  take: (seed: number, done: Done, judged: Classified) => void,
): Promise<number> {
  const worker = spawn(process.execPath, ["--import", "tsx", WORKER_MODULE, JSON.stringify(order)], {
    stdio: ["ignore", "inherit", "pipe", "ipc"],
  });
  let last = order.from - 1;
  let open: { readonly seed: number; readonly done: Done } | null = null;
  let directory: string | null = null;
  let words = "";
  worker.stderr?.setEncoding("utf8").on("data", (text: string) => {
    words = (words + text).slice(-LAST_WORDS);
  });
  worker.on("message", (report: WorkReport) => {
    if (report.kind === "built") {
      directory = report.directory;
      process.stderr.write(`${report.text}\n`);
    } else if (report.kind === "none") last = report.seed;
    else if (report.kind === "damaged") open = report;
    else if (open !== null) {
      last = open.seed;
      take(open.seed, open.done, report.judged);
      open = null;
    }
  });
  const [code, signal] = (await once(worker, "close")) as [number | null, string | null];
  if (directory !== null) await rm(directory, { recursive: true, force: true });
  const left = open as { readonly seed: number; readonly done: Done } | null;
  if (left !== null) {
    take(left.seed, left.done, {
      outcome: "unclear",
      why: `the process ended (${signal ?? code}): ${words.trim()}`,
    });
    return left.seed;
  }
  if (code !== 0) throw new Error(`the worker ended with ${signal ?? code}: ${words}`);
  return last;
}
