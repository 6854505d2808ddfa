/**
 * Filters out readings that were signed while the clock was ahead. A catch-up reading settles their energy in
 * the correct period. If they were offered when their interval came, that energy and everything since would
 * be settled twice.
 *
 * @source docs/reference/clock.md, "A clock that was wrong"
 */
import type { MemberState } from "../../core/ledger/state/memberState.ts";
import { canCatchUp, gapAround } from "../../core/metering/coverage.ts";
import type { Reading, SignedReading } from "../../core/metering/reading.ts";
import { hasOnlyRisen } from "../../core/metering/swap.ts";
import { isCatchUp } from "../../core/metering/validate.ts";

/** This gateway's settled state on the ledger. */
export type Settled = Pick<MemberState, "coverage" | "sequence">;

/** Withdraws the measured readings up to a sequence number, for the intervals from `from` on. */
export type Withdrawal = { readonly from: number; readonly sequence: number };

/** Returns true for a withdrawn reading. A reset is never withdrawn, because no catch-up reading may cross it. */
export function isWithdrawn(
  { content, interval, sequence }: Reading,
  withdrawals: readonly Withdrawal[],
): boolean {
  return (
    content.kind === "measured" && withdrawals.some((one) => sequence <= one.sequence && interval >= one.from)
  );
}

/**
 * Returns the pending readings, without those that a later reading (pending or settled) shows to be misdated.
 *
 * @param pending the readings in the outbox, in the order in which they were signed
 */
export function withoutMisdated(
  pending: readonly SignedReading[],
  settled: Settled,
): readonly SignedReading[] {
  const kept: SignedReading[] = [];
  let earliestSince = Number.POSITIVE_INFINITY;
  for (const signed of pending.toReversed()) {
    if (!isCatchUp(signed)) {
      if (signed.reading.interval > earliestSince) continue;
      earliestSince = signed.reading.interval;
    }
    if (!isOvertaken(signed.reading, settled)) kept.push(signed);
  }
  return kept.reverse();
}

/**
 * Returns true if a reading was signed before a settled one and its registers start below those of an earlier
 * interval.
 */
function isOvertaken({ content, interval, sequence }: Reading, settled: Settled): boolean {
  if (content.kind !== "measured" || sequence > settled.sequence) return false;
  const { coverage } = settled;
  const around = gapAround(coverage, interval, interval);
  // The registers fell permanently within this gap, so the reading is what the meter has shown since.
  if (around !== undefined && around.after !== null && !canCatchUp(around)) return false;
  const gap = around ?? (coverage.edge === null ? coverage.gaps.at(-1) : undefined);
  const before = gap === undefined ? coverage.edge : gap.before;
  const swaps = [...(gap?.swaps ?? []), ...coverage.swaps].filter((swap) => swap.interval < interval);
  const starts = content.meters.map(({ start }) => start);
  return before !== null && !hasOnlyRisen(before.registers, swaps, starts);
}
