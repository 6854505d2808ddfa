/** Recomputes the older part of a chain beside the running agent, a little at a time, so that nothing waits for it. */
import { equalBytes } from "../../core/bytes.ts";
import { encodeState, type LedgerState } from "../../core/ledger/state/state.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import {
  type ChainModules,
  firstState,
  ledgerDamaged,
  recomputeNext,
  type Unaudited,
} from "./ledgerOpening.ts";
import { faultOfTrail } from "./storedTrail.ts";

/** What an audit is made of. */
export type AuditModules = ChainModules & {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Hears of the first thing that does not hold. */
  readonly onDamage: (error: unknown) => void;
};

/** Time between two blocks at least, in ms. */
const PAUSE_MS = 25;
/** A pause is so many times as long as the block before it took: a tenth of one core, whatever the size of the street. */
export const PAUSE_SHARE = 9;

/** One walk over blocks that were believed at the opening for their hash links alone. */
export class LedgerAudit {
  readonly #modules: AuditModules;
  #blocks = 0;
  #isDone = false;
  #isStopped = false;
  #cancel: Cancel = () => {};

  constructor(modules: AuditModules) {
    this.#modules = modules;
  }

  /** True once everything that is stored was recomputed, or was found sound before. */
  get isDone(): boolean {
    return this.#isDone;
  }

  /** @param unaudited what the opening left to recompute; null when nothing */
  start(unaudited: Unaudited | null): void {
    if (unaudited === null) this.#isDone = true;
    else this.#goOn(() => this.#followTrail(unaudited), PAUSE_MS);
  }

  /** Ends it where it is; the next opening begins anew. */
  stop(): void {
    this.#isStopped = true;
    this.#cancel();
  }

  #goOn(step: () => Promise<void>, pauseMs: number): void {
    if (this.#isStopped) return;
    this.#cancel = this.#modules.clock.after(pauseMs, () => {
      step().catch((error: unknown) => {
        if (!this.#isStopped) this.#modules.onDamage(error);
      });
    });
  }

  /** The part of the trail that grows with the years, which no start waits for. */
  async #followTrail({ from, until }: Unaudited): Promise<void> {
    const fault = await faultOfTrail(this.#modules, from);
    if (fault !== null) throw ledgerDamaged(fault.height, fault.code, fault.detail);
    await (from.height < until ? this.#step({ from, until }) : this.#finish(from));
  }

  async #step({ from, until }: Unaudited): Promise<void> {
    const { clock } = this.#modules;
    const fromMs = clock.monotonicMs();
    const state = await recomputeNext(this.#modules, from).catch((error: unknown) => {
      // What was dropped meanwhile is not missing.
      if (from.height >= this.#modules.store.base) throw error;
      return firstState(this.#modules);
    });
    const tookMs = clock.monotonicMs() - fromMs;
    this.#blocks += 1;
    if (state.height >= until) return this.#finish(state);
    this.#goOn(() => this.#step({ from: state, until }), Math.max(PAUSE_MS, PAUSE_SHARE * tookMs));
  }

  /** The snapshot that the opening went on from must be what this walk comes to. */
  async #finish(state: LedgerState): Promise<void> {
    const { store, logger } = this.#modules;
    const snapshot = await store.snapshot(state.height);
    if (snapshot !== null && !equalBytes(snapshot.state, encodeState(state)))
      throw ledgerDamaged(state.height, "STATE_DIFFERS");
    this.#isDone = true;
    logger.info("ledger.audited", { blocks: this.#blocks, height: state.height });
  }
}
