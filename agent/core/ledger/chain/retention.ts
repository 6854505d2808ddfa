/**
 * Decides which blocks are old enough to prune, and estimates how long the free disk space will last. The ledger
 * counts age from the head in both intervals and blocks, so a burst of intervals closed by a wrong clock adds little.
 *
 * @source docs/concepts/data-retention.md, "The age of a block"
 */

import { keptDays } from "../../market/policy.ts";
import { defaultKeepDays } from "../../membership/keepDays.ts";
import { DAY_MS, type IntervalIndex } from "../../units.ts";
import type { BlockHeader } from "../blocks/block.ts";
import type { LedgerContext } from "../state/context.ts";
import type { LedgerState } from "../state/state.ts";

/** Bytes on disk, and the number of days that they cover. */
export type Usage = { readonly bytes: number; readonly days: number };

/** The used and free space of a disk. */
export type StorageUsage = {
  readonly spareBytes: number;
  readonly keptDays: number;
  readonly ledger: Usage;
  readonly statements: Usage;
};

/** What decides the retention period besides the policy. */
export type Retention = {
  readonly context: Pick<LedgerContext, "genesis">;
  /** The most intervals that one later block adds to the age of a block. */
  readonly agePerBlock?: number;
  /** Returns the fewest days of blocks to keep, whatever the policy says. */
  readonly leastKeptDays?: () => number;
};

/**
 * The most intervals that one block adds to the age of earlier blocks. A running street creates one block per
 * interval, whereas a wrong clock closes 96 intervals per block. A limit of two keeps the retention period
 * exact for a street that ran at least half of the time.
 */
const AGE_PER_BLOCK = 2;
const YEAR_DAYS = 365;
/**
 * The estimated size of one interval's statements, used until there are statements to measure.
 *
 * @source BENCHMARKS.md, "Ten years"
 */
const STATEMENT_BYTES = 1_500;

/** Converts a number of intervals to days. */
export function daysOf(intervals: number, intervalMs: number): number {
  return (intervals * intervalMs) / DAY_MS;
}

/** Returns the number of days for which blocks are kept, according to the state after the head. */
export function keptDaysAt(head: LedgerState, { context, leastKeptDays }: Retention): number {
  const ofStreet = keptDays(head.policies, head.nextInterval) ?? defaultKeepDays(context.genesis);
  return Math.max(ofStreet, leastKeptDays?.() ?? 0);
}

/**
 * Returns true if a block is older than the retention period, by the ledger or by the clock.
 *
 * @param head the state after the newest block
 * @param present the clock's interval, or null if the clock does not count
 */
export function isExpired(
  { to, height }: BlockHeader,
  head: LedgerState,
  intervalMs: number,
  retention: Retention,
  present: IntervalIndex | null,
): boolean {
  const { agePerBlock = AGE_PER_BLOCK } = retention;
  const byLedger = Math.min(head.nextInterval - to - 1, (head.height - height) * agePerBlock);
  const age = Math.max(byLedger, present === null ? 0 : present - to - 1);
  return daysOf(age, intervalMs) >= keptDaysAt(head, retention);
}

/**
 * Estimates the years until the disk is full, rounded down to a tenth. The ledger is assumed to grow at its
 * past rate until it covers the retention period. After that, only the statements grow.
 *
 * @returns null until the ledger holds a day of blocks
 */
export function yearsLeft(
  { spareBytes, keptDays: days, ledger, statements }: StorageUsage,
  intervalMs: number,
): number | null {
  if (ledger.days < 1 || ledger.bytes === 0) return null;
  const ledgerRate = ledger.bytes / ledger.days;
  const statementRate =
    statements.bytes > 0 && statements.days > 0
      ? statements.bytes / statements.days
      : STATEMENT_BYTES / daysOf(1, intervalMs);
  const growingDays = Math.max(0, Math.min(days - ledger.days, spareBytes / ledgerRate));
  const laterDays = Math.max(0, spareBytes - growingDays * ledgerRate) / statementRate;
  return Math.floor((10 * (growingDays + laterDays)) / YEAR_DAYS) / 10;
}
