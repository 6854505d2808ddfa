/**
 * Keeps the totals of a running agent up to date. It runs a pass after startup, when a block completes a UTC
 * day or brings late energy, and when the ledger's first block changes. No timer runs between passes.
 *
 * @source docs/contributing/daily-totals.md, "Writing and rebuilding"
 */
import type { Block } from "../../core/ledger/blocks/block.ts";
import { lateEnergyIn } from "../../core/ledger/final/lateEnergy.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { DAY_MS } from "../../core/units.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { DiskSpace } from "../../ports/diskSpace.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { Logger } from "../../ports/logger.ts";
import { FinalBlocks } from "../finalBlocks.ts";
import { nextBoundary } from "./nextBoundary.ts";
import type { TotalsSource } from "./openTotals.ts";
import { updateTotals } from "./updateTotals.ts";

export type TotalsUpdaterModules = Pick<
  TotalsSource,
  "context" | "history" | "files" | "self" | "differences"
> & {
  readonly store: Pick<LedgerStore, "base" | "block" | "blocks">;
  readonly ledger: { readonly state: Pick<LedgerState, "height" | "nextInterval" | "records"> };
  readonly onCommit: (listener: (block?: Block) => void) => Cancel;
  readonly disk: Pick<DiskSpace, "status">;
  readonly clock: Pick<Clock, "monotonicMs" | "after">;
  readonly logger: Logger;
  /** Called with the error when a pass fails, which may indicate a damaged ledger. */
  readonly onFailure: (error: unknown) => void;
};

/**
 * A pass waits this long, so that the agent first finishes starting or processing the block that triggered
 * it.
 */
export const PASS_DELAY_MS = 2_000;
/** A pass works for this long at a time. */
const WORK_MS = 20;
/** After working, a pass pauses this many times as long, so it uses a tenth of one core. */
const PAUSE_FACTOR = 9;
/** Blocks are read in batches, because many single reads of old blocks make LevelDB rewrite its tables. */
const RUN_BLOCKS = 128;
/**
 * Twice the free space below which a gateway stops voting. Consensus votes need the space more than totals
 * do.
 */
const MIN_FREE_BYTES = 134_217_728;

export class TotalsUpdater {
  readonly #modules: TotalsUpdaterModules;
  readonly #finalBlocks: FinalBlocks;
  /** The newest block with late energy since the start. */
  #lateHeight = 0;
  /** The result of `#position` when the last pass started. */
  #covered = "";
  #running: Promise<void> | null = null;
  #isFirstPass = true;
  #isStopped = false;
  #workingSinceMs = 0;
  #unsubscribe: Cancel = () => {};
  #wake: () => void = () => {};

  constructor(modules: TotalsUpdaterModules) {
    this.#modules = modules;
    this.#finalBlocks = new FinalBlocks(modules.context);
  }

  start(): void {
    this.#unsubscribe = this.#modules.onCommit((block) => {
      const { intervalMs } = this.#modules.context.genesis;
      if (block !== undefined && lateEnergyIn(block, intervalMs).length > 0)
        this.#lateHeight = block.header.height;
      this.runIfDue();
    });
    this.runIfDue();
  }

  /** Stops the updates. Resolves when the step in progress has finished. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#unsubscribe();
    this.#wake();
    await this.#running;
  }

  /** Starts a pass if the ledger has changed since the last one. */
  runIfDue(): void {
    if (this.#isStopped || this.#running !== null || this.#position() === this.#covered) return;
    this.#running = this.#pass()
      .catch((error: unknown) => {
        if (this.#isStopped) return;
        this.#modules.logger.error("totals.not-updated", error);
        this.#modules.onFailure(error);
      })
      .finally(() => {
        this.#running = null;
        this.runIfDue();
      });
  }

  #position(): string {
    const { context, ledger, store } = this.#modules;
    return `${nextBoundary(ledger.state.nextInterval, context.genesis.intervalMs, DAY_MS)} ${store.base} ${this.#lateHeight}`;
  }

  async #pass(): Promise<void> {
    const { ledger, store, disk, logger } = this.#modules;
    await this.#pause(PASS_DELAY_MS);
    this.#covered = this.#position();
    const { height, nextInterval, records } = ledger.state;
    const head = { height, base: store.base };
    const { freeBytes } = await disk.status();
    if (freeBytes < MIN_FREE_BYTES) return logger.warn("totals.postponed", { freeBytes });
    const report = await updateTotals({
      ...this.#modules,
      head,
      finalBlocks: this.#finalBlocks,
      isAudit: this.#isFirstPass,
      nextInterval,
      hasRecords: records !== null,
      block: (at) => store.block(at),
      // A scan leaves no table memory-mapped, so a rebuild does not keep the ledger in memory. A daily pass
      // is too short to need one.
      blocks: ({ from, to }) =>
        store.blocks(from, Math.min(RUN_BLOCKS, to - from + 1), to - from >= RUN_BLOCKS),
      pace: () => this.#pace(),
    }).catch((error: unknown) => {
      // Blocks that were pruned during the pass do not indicate damage, and the next pass is already due.
      if (store.base === head.base) throw error;
      return null;
    });
    if (report === null) return;
    if (this.#isFirstPass || report.written + report.removed > 0) logger.info("totals.updated", report);
    this.#isFirstPass = false;
  }

  async #pace(): Promise<void> {
    const workedMs = this.#modules.clock.monotonicMs() - this.#workingSinceMs;
    if (this.#isStopped || workedMs >= WORK_MS) await this.#pause(PAUSE_FACTOR * workedMs);
  }

  /** Waits for the given time. Throws if the updates are stopped, which ends the pass. */
  async #pause(delayMs: number): Promise<void> {
    const { clock } = this.#modules;
    if (!this.#isStopped)
      await new Promise<void>((resolve) => {
        const cancel = clock.after(delayMs, resolve);
        this.#wake = () => {
          cancel();
          resolve();
        };
      });
    if (this.#isStopped) throw new Error("the daily totals update was stopped");
    this.#workingSinceMs = clock.monotonicMs();
  }
}
