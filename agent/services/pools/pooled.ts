/**
 * One slot of a pool. It holds a reading, or two contradicting readings of one member that cancel each other.
 */
import type { HeldReading } from "../../core/ledger/blocks/completeness.ts";
import type { SignedReading } from "../../core/metering/reading.ts";
import { contradicts } from "../../core/metering/validate.ts";
import { accept, ignore, type Verdict } from "../../core/verdict.ts";

/** The codes with which the pool refuses a reading. */
export type PoolRefusal =
  "READING_DUPLICATE" | "READING_CONTRADICTED" | "READING_TOO_FAR" | "READING_TOO_MANY_LATE";

/** A pooled reading and its arrival time. If `other` contradicts it, neither is offered. */
export type Pooled = HeldReading & { readonly other: HeldReading | null };

/**
 * Returns the new content of a slot when `signed` arrives, or the reason to ignore the reading.
 *
 * @param held the current content of the slot
 * @param nowMs the time on the monotonic clock
 */
export function validatePooled(
  held: Pooled | undefined,
  signed: SignedReading,
  nowMs: number,
): Verdict<Pooled, PoolRefusal> {
  if (held === undefined) return accept({ signed, sinceMs: nowMs, other: null });
  if (held.other !== null) return ignore("READING_CONTRADICTED", signed.reading.member);
  // The second reading is accepted and forwarded, so that every gateway learns of the contradiction.
  return contradicts(held.signed, signed)
    ? accept({ ...held, other: { signed, sinceMs: nowMs } })
    : ignore("READING_DUPLICATE");
}
