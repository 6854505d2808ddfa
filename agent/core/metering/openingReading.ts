/**
 * Settles a gap that has no start boundary, from the first registers that the gateway stored.
 *
 * @source docs/reference/protocol/late-energy.md, "A gap without a start boundary"
 */
import type { RosterMember } from "../membership/roster.ts";
import { wh } from "../units.ts";
import type { Gap } from "./coverage.ts";
import { energyOf, largestAdvance, meterPeriodsOf } from "./energy.ts";
import { framesHashOf } from "./intervalContent.ts";
import { catchUpOf } from "./pendingCatchUps.ts";
import type { CountedBoundary } from "./periodicCounters.ts";
import type { Measured } from "./reading.ts";
import type { BoundaryTerms, Counters } from "./statedBoundary.ts";

/**
 * Returns a gap that still lasts as if it ended with the meters' current counters, so that its baseline can be stated
 * early. A gap that may still end with the baseline's own interval is returned unchanged.
 */
export function withCurrentEnd(gap: Gap, { boundary, registers }: CountedBoundary, counters: Counters): Gap {
  if (gap.after !== null || gap.to === boundary) return gap;
  const current = registers.map((_, meter) => counters[meter]?.registers ?? []);
  return { ...gap, after: { registers: current, carry: wh(0n) } };
}

/**
 * Returns the reading for the interval that begins at `baseline`. If the gap ends with that interval, the reading
 * states its energy. Otherwise it states none, and gives a catch-up reading the registers to start from.
 *
 * @param gap the gap that contains the interval
 * @returns null unless the registers at the end of the gap plausibly continue the baseline
 */
export function openingReading(
  { boundary, registers }: CountedBoundary,
  gap: Gap,
  member: RosterMember,
  { believedWh, followsGrid }: Pick<BoundaryTerms, "believedWh" | "followsGrid">,
): Measured | null {
  // The stored baseline is trusted only if the whole gap would pass as a catch-up reading from it.
  const carryIn = wh(0n);
  const known = { ...gap, from: boundary, before: { registers, carry: carryIn } };
  const whole = catchUpOf(known, member, followsGrid ? { believedWh } : null)[0]?.content;
  const mostWh = believedWh * BigInt(gap.to - boundary + 1);
  if (whole === undefined || whole.meters.some((meter) => largestAdvance(meter) > mostWh)) return null;

  // A measured reading may state only its own interval. The energy of a longer gap follows in the catch-up reading.
  const meters = whole.meters.map((meter) => (gap.to === boundary ? meter : { ...meter, end: meter.start }));
  const { generated, consumed } = energyOf(meterPeriodsOf(member, { meters }), carryIn, followsGrid);
  return {
    kind: "measured",
    startOffsetMs: 0,
    endOffsetMs: 0,
    meters,
    carryIn,
    generated,
    consumed,
    position: wh(generated - consumed),
    framesHash: framesHashOf([]),
  };
}
