/**
 * Determines where a restarted gateway may resume signing readings. Signing an interval twice would be
 * evidence against the member.
 */
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { laterInterval } from "../../core/metering/interval.ts";
import { type IntervalIndex, intervalIndex } from "../../core/units.ts";
import type { Outbox } from "../../ports/outbox.ts";
import { outboxReading } from "../base/outboxReading.ts";

/**
 * Returns the first interval after all those that this gateway has signed or that are closed, whatever its
 * clock showed at the time. The gateway signs no new measured readings for closed intervals; a catch-up
 * reading covers what it missed.
 *
 * @param outbox this gateway's readings that are not yet in a block
 * @param heard the newest interval for which peers hold a reading that the outbox does not know, or null if
 *   there is none
 */
export function firstUnsigned(
  outbox: Pick<Outbox, "pending">,
  { nextInterval }: Pick<LedgerState, "nextInterval">,
  heard: IntervalIndex | null,
): IntervalIndex {
  let first = heard === null ? nextInterval : intervalIndex(Math.max(nextInterval, heard + 1));
  for (const entry of outbox.pending()) {
    const signed = outboxReading(entry);
    if (signed !== null && signed.reading.interval >= first)
      first = laterInterval(signed.reading.interval, 1);
  }
  return first;
}
