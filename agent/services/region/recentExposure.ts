/** Follows whom the newest blocks expose, in a street that uploads with a protocol version before 6. */
import { readBlock } from "../../core/ledger/blocks/block.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { height } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { Logger } from "../../ports/logger.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { UploadNotices } from "../network/uploadNotices.ts";
import { type BlockExposure, blockExposureOf, without } from "./blockExposure.ts";
import { RosterCursor } from "./rosterCursor.ts";

/** The dependencies of {@link RecentExposure}. */
export type RecentExposureModules = {
  readonly context: LedgerContext;
  readonly ledger: Pick<LedgerService, "state">;
  readonly store: Pick<LedgerStore, "base" | "block" | "changeAbove">;
  readonly uploadNotices: Pick<UploadNotices, "agreeing">;
  readonly clock: Pick<Clock, "after">;
  readonly logger: Pick<Logger, "warn">;
  readonly stopped: AbortSignal;
};

/** `to` has what remained exposed towards each recipient, by the consents at the time when the block was read. */
export type RecentBlock = BlockExposure & { readonly to: ReadonlyMap<string, BlockExposure> };

/** One day with intervals of 15 minutes. */
const RECENT_BLOCKS = 96;

/** Reads each block once, and lets other work run between two blocks. */
export class RecentExposure {
  readonly #modules: RecentExposureModules;
  readonly #rosters: RosterCursor;
  #blocks: readonly RecentBlock[] | null = null;
  #reached = 0;
  #isBusy = false;

  constructor(modules: RecentExposureModules) {
    this.#modules = modules;
    this.#rosters = new RosterCursor({ ...modules, pause: () => this.#pause() });
  }

  /** Null until the blocks have been read. */
  get blocks(): readonly RecentBlock[] | null {
    return this.#blocks;
  }

  /** Reads the new blocks in the background. After a failure, it tries again only when there is another block. */
  follow(recipients: readonly string[]): void {
    const { ledger, logger, stopped } = this.#modules;
    if (this.#isBusy || this.#reached >= ledger.state.height) return;
    this.#isBusy = true;
    this.#read(recipients)
      .catch((error: unknown) => {
        this.#reached = ledger.state.height;
        if (!stopped.aborted) logger.warn("upload-notices.failed", { reason: String(error) });
      })
      .finally(() => {
        this.#isBusy = false;
      });
  }

  async #read(recipients: readonly string[]): Promise<void> {
    const { ledger, store, uploadNotices } = this.#modules;
    const blocks = [...(this.#blocks ?? [])];
    while (this.#reached < ledger.state.height) {
      const at = height(Math.max(this.#reached + 1, ledger.state.height - RECENT_BLOCKS + 1, store.base));
      const stored = await store.block(at);
      const read = stored && readBlock(stored.block);
      if (read?.kind === "accept") {
        const exposure = blockExposureOf(read.value, await this.#rosters.rosterAt(at));
        const left = (one: string) => without(exposure, uploadNotices.agreeing(one, read.value.header));
        blocks.push({ ...exposure, to: new Map(recipients.map((one) => [one, left(one)])) });
      }
      this.#reached = at;
      if (at < ledger.state.height) await this.#pause();
    }
    this.#blocks = blocks.slice(-RECENT_BLOCKS);
  }

  async #pause(): Promise<void> {
    const { clock, stopped } = this.#modules;
    await new Promise<void>((resolve) => void clock.after(0, resolve));
    stopped.throwIfAborted();
  }
}
