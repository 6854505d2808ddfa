/**
 * Decides when a site's daily summaries are written: after a start, and after the first block of each local day.
 *
 * @source docs/contributing/daily-totals.md, "A site's summaries"
 */
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { HOUR_MS, MINUTE_MS } from "../../core/units.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";

/** The number of days that a job has summarised, and the first interval after the day that is still unfinished. */
export type SummaryReport = { readonly days: number; readonly dayEnd: number };

export type SummaryScheduleModules = {
  readonly ledger: { readonly state: Pick<LedgerState, "nextInterval"> };
  readonly clock: Pick<Clock, "after">;
  readonly logger: Logger;
  /** Writes the missing summaries. It rejects if it fails or is aborted. */
  readonly run: (stopping: AbortSignal) => Promise<SummaryReport>;
};

/** A job waits this long, so that the agent first finishes starting or processing the block that triggered it. */
export const JOB_DELAY_MS = 5_000;
/**
 * The pauses after failures in a row, of which the last is repeated. The agent may only have been too busy to answer,
 * but an invalid bill.yaml lasts until someone corrects it.
 */
const RETRY_MS = [MINUTE_MS, 10 * MINUTE_MS, HOUR_MS, 6 * HOUR_MS];

export class SummarySchedule {
  readonly #modules: SummaryScheduleModules;
  readonly #stopping = new AbortController();
  /** The next job is due once this interval is settled. */
  #due = -1;
  #failures = 0;
  #cancel: Cancel | null = null;
  #running: Promise<void> = Promise.resolve();

  constructor(modules: SummaryScheduleModules) {
    this.#modules = modules;
  }

  /** Schedules a job if one is due and none is waiting or running. Call it after every block. */
  runIfDue(): void {
    const isDue = this.#modules.ledger.state.nextInterval > this.#due;
    if (isDue && this.#cancel === null && !this.#stopping.signal.aborted) this.#runAfter(JOB_DELAY_MS);
  }

  /** Aborts a running job, and resolves when it has ended. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    this.#cancel?.();
    await this.#running;
  }

  #runAfter(delayMs: number): void {
    this.#cancel = this.#modules.clock.after(delayMs, () => {
      this.#running = this.#run();
    });
  }

  async #run(): Promise<void> {
    const { logger, run } = this.#modules;
    try {
      const { days, dayEnd } = await run(this.#stopping.signal);
      [this.#due, this.#failures, this.#cancel] = [dayEnd, 0, null];
      logger.info("summaries.updated", { days });
    } catch (error) {
      if (this.#stopping.signal.aborted) return;
      logger.warn("summaries.not-updated", { why: error instanceof Error ? error.message : String(error) });
      this.#runAfter(Math.max(...RETRY_MS.slice(0, ++this.#failures)));
    }
  }
}
