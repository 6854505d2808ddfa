/** Notices that blocks come and lack this gateway's readings: whoever is in between passes them on late, or never. */
import type { MemberId } from "../../core/membership/address.ts";
import { intervalAt } from "../../core/metering/interval.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Outbox } from "../../ports/outbox.ts";
import type { Transport } from "../../ports/transport.ts";

/** One may be bad luck. */
const MISSED_BLOCKS = 2;

/** What it is made of. */
export type MissedBlocksModules = {
  readonly self: MemberId;
  readonly outbox: Pick<Outbox, "pending">;
  readonly transport: Pick<Transport, "takeOtherWay">;
  readonly clock: Pick<Clock, "nowMs">;
  readonly logger: Logger;
};

/** What of a settled interval is looked at. */
type Settled = {
  readonly interval: number;
  readonly readings: readonly { readonly reading: { readonly member: MemberId } }[];
};

/** Counts blocks in a row. */
export type MissedBlocks = {
  /** @param intervals of a block that was just committed */
  readonly note: (intervals: readonly Settled[]) => void;
  readonly areLate: () => boolean;
};

/** @param modules of this gateway @param intervalMs of the street @returns what takes another way after every second such block */
export function missedBlocks(modules: MissedBlocksModules, intervalMs: number): MissedBlocks {
  const { self, outbox, transport, clock, logger } = modules;
  let missed = 0;
  return {
    note: (intervals) => {
      const newest = intervals.at(-1);
      // Blocks that are caught up with say nothing of the ways of now.
      if (newest === undefined || newest.interval < intervalAt(clock.nowMs(), intervalMs) - 1) return;
      const isIn = newest.readings.some(({ reading }) => reading.member === self);
      missed = isIn || outbox.pending().length === 0 ? 0 : missed + 1;
      if (missed === 0 || missed % MISSED_BLOCKS !== 0) return;
      logger.warn("readings.late", { blocks: missed });
      transport.takeOtherWay?.();
    },
    areLate: () => missed >= MISSED_BLOCKS,
  };
}
