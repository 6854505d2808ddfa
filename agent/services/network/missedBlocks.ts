/**
 * Detects when new blocks lack this gateway's readings, which means that an intermediate peer forwards them
 * late or not at all.
 */
import type { MemberId } from "../../core/membership/address.ts";
import { intervalAt } from "../../core/metering/interval.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Outbox } from "../../ports/outbox.ts";
import type { Transport } from "../../ports/transport.ts";

/** The number of consecutive misses that triggers a reaction. A single miss may be chance. */
const MISSED_BLOCKS = 2;

/** The dependencies of {@link missedBlocks}. */
export type MissedBlocksModules = {
  readonly self: MemberId;
  readonly outbox: Pick<Outbox, "pending">;
  readonly transport: Pick<Transport, "addRoute">;
  readonly clock: Pick<Clock, "nowMs">;
  readonly logger: Logger;
};

/** The fields of a settled interval that the check uses. */
type Settled = {
  readonly interval: number;
  readonly readings: readonly { readonly reading: { readonly member: MemberId } }[];
};

/** Counts consecutive blocks without this gateway's reading. */
export type MissedBlocks = {
  /** Checks the intervals of a block that has just been committed. */
  readonly note: (intervals: readonly Settled[]) => void;
  readonly areLate: () => boolean;
};

/** Creates a counter that makes the transport try another route after every second missed block. */
export function missedBlocks(modules: MissedBlocksModules, intervalMs: number): MissedBlocks {
  const { self, outbox, transport, clock, logger } = modules;
  let missed = 0;
  return {
    note: (intervals) => {
      const newest = intervals.at(-1);
      // Old blocks that are fetched while catching up say nothing about the current routes.
      if (newest === undefined || newest.interval < intervalAt(clock.nowMs(), intervalMs) - 1) return;
      const isIn = newest.readings.some(({ reading }) => reading.member === self);
      missed = isIn || outbox.pending().length === 0 ? 0 : missed + 1;
      if (missed === 0 || missed % MISSED_BLOCKS !== 0) return;
      logger.warn("readings.late", { blocks: missed });
      transport.addRoute?.();
    },
    areLate: () => missed >= MISSED_BLOCKS,
  };
}
