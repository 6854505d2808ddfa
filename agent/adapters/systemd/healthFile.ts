/**
 * Writes the current faults to the service's runtime directory, which is in memory. A path unit then rewrites
 * status.txt on the SD card, so the number of writes is limited here.
 */
import { rename, writeFile } from "node:fs/promises";
import type { AgentView } from "../../api/agentView.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";

/** Faults that begin together are written together. */
const BATCH_MS = 200;
/** After a burst of this many writes, good news waits for its turn. That allows about 300 writes a day. */
const WRITES = { burst: 30, everyMs: 300_000 } as const;
/** A fault's sentence can change after it has begun, as when the meters of a missing port fall silent in turn. */
const REVIEW_MS = 30_000;
const MAX_FAULTS = 30;
const NO_FAULTS = "[]";

/** Keeps the file at `path` current, and returns a function that stops it. */
export function keepHealthFile(
  path: string,
  view: Pick<AgentView, "status" | "onHealthChange">,
  { clock, logger }: { readonly clock: Pick<Clock, "after" | "monotonicMs">; readonly logger: Logger },
): Cancel {
  let written: string | null = null;
  let paidAtMs = clock.monotonicMs();
  let cancel: Cancel = () => {};
  let cancelReview: Cancel = () => {};
  let isStopped = false;
  let writing = Promise.resolve();
  const write = async () => {
    const faults = ((await view.status()).health?.faults ?? []).filter(({ severity }) => severity !== "info");
    const text = JSON.stringify(faults.slice(0, MAX_FAULTS));
    const waitMs = paidAtMs - clock.monotonicMs() - WRITES.burst * WRITES.everyMs;
    if (text === written) return;
    // A file that says that all is well is corrected at once, however often the faults have changed.
    if (waitMs > 0 && written !== NO_FAULTS) return writeIn(waitMs);
    await writeFile(`${path}.new`, text);
    await rename(`${path}.new`, path);
    written = text;
    paidAtMs = Math.max(paidAtMs, clock.monotonicMs()) + WRITES.everyMs;
    cancelReview();
    if (text !== NO_FAULTS && !isStopped) cancelReview = clock.after(REVIEW_MS, () => writeIn(0));
  };
  const writeIn = (delayMs: number): void => {
    cancel();
    if (isStopped) return;
    cancel = clock.after(delayMs, () => {
      writing = writing.then(write).catch((error: unknown) => logger.error("health.not-written", error));
    });
  };
  writeIn(0);
  const unsubscribe = view.onHealthChange(() => writeIn(BATCH_MS));
  return () => {
    isStopped = true;
    unsubscribe();
    cancel();
    cancelReview();
  };
}
