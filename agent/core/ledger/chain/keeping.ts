/**
 * Which blocks are old enough to go, and how long a disk lasts. Age is counted from the head, so no clock drops anything.
 *
 * @source docs/ledger.md, "What is kept"
 */

import { keptDays } from "../../market/policy.ts";
import type { BlockHeader } from "../blocks/block.ts";
import type { LedgerState } from "../state/state.ts";

/** Bytes on a disk, and how many days they are of. */
export type Usage = { readonly bytes: number; readonly days: number };

/** What a disk holds, and what is left of it. */
export type Room = {
  readonly spareBytes: number;
  readonly keptDays: number;
  readonly ledger: Usage;
  readonly statements: Usage;
};

const DAY_MS = 86_400_000;
const YEAR_DAYS = 365;
/** Of an interval, until there are statements to measure. @source BENCHMARKS.md, "Ten years" */
const STATEMENT_BYTES = 1_500;

/** @param intervals how many @param intervalMs of the street @returns their length in days */
export function daysOf(intervals: number, intervalMs: number): number {
  return (intervals * intervalMs) / DAY_MS;
}

/** @param head state after it @returns the days of blocks that are kept below it */
export function keptDaysAt(head: LedgerState): number {
  return keptDays(head.policies, head.nextInterval);
}

/** @param header of a block @param head state after the newest @param intervalMs of the street @returns true when all that it settled is older than what is kept */
export function isExpired({ to }: BlockHeader, head: LedgerState, intervalMs: number): boolean {
  return daysOf(head.nextInterval - to - 1, intervalMs) >= keptDaysAt(head);
}

/**
 * The ledger grows as it did so far until it has its days; from then on only the statements grow.
 *
 * @param room of a disk
 * @param intervalMs of the street
 * @returns years until nothing is spare, rounded down to a tenth; null before a day of blocks is there
 */
export function yearsLeft(
  { spareBytes, keptDays: days, ledger, statements }: Room,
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
