/**
 * Determines which intervals a gateway may sign: none twice, and only in order, unless the ledger shows that
 * its clock was ahead.
 *
 * @source docs/reference/clock.md, "A clock that was wrong"
 */
import { isCatchUp } from "../../core/metering/validate.ts";
import type { IntervalIndex } from "../../core/units.ts";
import type { Outbox } from "../../ports/outbox.ts";
import { firstUnsigned } from "./firstUnsigned.ts";
import { pendingIn } from "./ownReadings.ts";

/** Returns true for an interval that could be signed at the time this function was created. */
export type IsSignable = (interval: IntervalIndex) => boolean;

/** Such a test, with the first interval after all those that were closed or signed. */
export type SignableIntervals = IsSignable & { readonly first: IntervalIndex };

/**
 * Returns a test for the intervals that may currently be signed.
 *
 * If the clock is behind readings that were already signed, it is either wrong now or was wrong then, and the
 * ledger decides which. The interval that the ledger is waiting for may always be signed. Once that is
 * settled, each earlier reading blocks only its own interval.
 *
 * @param ledger the oldest open interval, and the highest settled sequence number of this member
 * @param heard the newest interval for which peers hold a reading that the outbox does not know, or null if
 *   there is none
 */
export function signableIntervals(
  outbox: Pick<Outbox, "pending">,
  ledger: { readonly nextInterval: IntervalIndex; readonly settledSequence: number },
  heard: IntervalIndex | null,
): SignableIntervals {
  const stated = new Set(pendingIn(outbox).flatMap((own) => (isCatchUp(own) ? [] : own.reading.interval)));
  const pending = () => outbox.pending().filter(({ sequence }) => sequence > ledger.settledSequence);
  const first = firstUnsigned({ pending }, ledger, heard);
  const isSignable: IsSignable = (interval) =>
    !stated.has(interval) && (interval >= first || interval === ledger.nextInterval);
  return Object.assign(isSignable, { first });
}
