/** Makes a backup, the bills and a bank import at the same time, and repeats them while intervals end. */
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { type Attempt, ownerWork } from "./ownerWork.ts";
import { type CommittedBlock, PAGE_PORT, type Running } from "./processes.ts";
import type { Scenario } from "./scenarios.ts";

const PAGE_URL = `http://127.0.0.1:${PAGE_PORT}`;
const VISIT_EVERY_MS = 100;
/** On a busy machine, a request to the agent can time out. The work is then repeated, and the report says so. */
const MAX_TIMEOUTS = 20;
/** A command that gets no answer tries to open the ledger itself, and finds it locked. */
const TIMED_OUT = /API_UNREACHABLE|STORE_LOCKED/;

/**
 * The first interval ends once the bills and the payments are signed, because a site's bills can be downloaded only
 * after their block. The second ends during the download. Until then, each kind of work starts again when it is done.
 *
 * @throws Error if any request or command fails
 */
export async function runWorkload(
  { page, backUp, nextBlock }: Running,
  scenario: Scenario,
  backupFile: string,
) {
  const blocks: CommittedBlock[] = [];
  const silence = { wallMs: 0, cpuMs: 0 };
  const counts = { backups: 0, zipFiles: 0, bankFiles: 0 };
  const ending = new AbortController();
  const repeated: Promise<void>[] = [];
  const repeat = (work: () => Promise<unknown>) => {
    const loop = async () => {
      do await work();
      while (!ending.signal.aborted);
    };
    repeated.push(loop().catch((error: unknown) => ending.abort(error)));
  };
  let timeouts = 0;
  const attempt: Attempt = (work) =>
    work().catch((error: unknown) =>
      TIMED_OUT.test(`${error}`) && ++timeouts <= MAX_TIMEOUTS ? attempt(work) : Promise.reject(error),
    );
  let zip: Uint8Array = new Uint8Array();
  try {
    repeat(visitor(page.pid, silence));
    const work = await ownerWork(PAGE_URL, scenario, attempt);
    repeat(() => attempt(() => backUp(backupFile)).then(() => counts.backups++));
    const [reviewed] = await Promise.all([work.issueBills(), work.importPayments()]);
    repeat(() => work.reviewPayments().then(() => counts.bankFiles++));
    repeat(async () => {
      while (blocks.length === 0 && !ending.signal.aborted) await work.reviewBills();
      // A site without a second copy issues its bills with a backup.
      while ((await work.state()).hasUncopiedBills) await attempt(() => backUp(`${backupFile}.bills`));
      zip = await work.downloadBills();
      counts.zipFiles += 1;
    });
    blocks.push(await nextBlock());
    blocks.push(await nextBlock());
    ending.abort(null);
    await Promise.all(repeated);
    if (ending.signal.reason !== null) throw ending.signal.reason;
    const bills = await work.reviewBills();
    const bankFile = await work.reviewPayments();
    const state = await work.state();
    return {
      blocks,
      silence,
      counts,
      timeouts,
      reviewed,
      bills,
      zip,
      bankFile,
      state,
      payments: work.payments,
    };
  } finally {
    ending.abort(null);
  }
}

/** Returns a visit to the web UI, which notes the longest wait and the most CPU time between two answers. */
function visitor(pid: number, silence: { wallMs: number; cpuMs: number }): () => Promise<void> {
  const mainThreadMs = () => Number.parseInt(readFileSync(`/proc/${pid}/schedstat`, "latin1"), 10) / 1e6;
  let lastMs = mainThreadMs();
  return async () => {
    await sleep(VISIT_EVERY_MS);
    const askedMs = performance.now();
    const response = await fetch(`${PAGE_URL}/healthz`);
    await response.arrayBuffer();
    if (!response.ok) throw new Error(`/healthz has answered with status ${response.status}`);
    const usedMs = mainThreadMs();
    silence.wallMs = Math.max(silence.wallMs, performance.now() - askedMs);
    silence.cpuMs = Math.max(silence.cpuMs, usedMs - lastMs);
    lastMs = usedMs;
  };
}
