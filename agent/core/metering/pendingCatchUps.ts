/**
 * Finds the catch-up readings that a gateway still has to sign, for the gaps that its own readings do not
 * fill.
 */
import type { MeterRole } from "../membership/enrolment.ts";
import type { RosterMember } from "../membership/roster.ts";
import { type IntervalIndex, type Wh, wh } from "../units.ts";
import type { Coverage, Gap } from "./coverage.ts";
import { largestAdvance, type MeterPeriod, NOT_READ, type Registers, registerCount } from "./energy.ts";
import { isNeverRead } from "./generatorBase.ts";
import { type CountedBoundary, gapUpTo } from "./periodicCounters.ts";
import { pieceOf } from "./piece.ts";
import type { CatchUpContent, Reading } from "./reading.ts";
import { hasOnlyRisen, toOldMeterBase } from "./swap.ts";
import type { GeneratorBaseline } from "./uncountedEnergy.ts";

/** A catch-up reading to sign, for the intervals up to and including `interval`. */
export type CatchUpToSign = { readonly interval: IntervalIndex; readonly content: CatchUpContent };

/** The most that a register can plausibly advance in one interval. Null before protocol version 5. */
export type CatchUpTerms = { readonly believedWh: Wh } | null;

/**
 * Returns the catch-up readings for a member's gaps, oldest first.
 *
 * A gap that contains one of the gateway's pending readings is skipped, because that reading is more precise.
 * So is a gap whose registers are not known at both ends. A gap in which a register fell gets no catch-up
 * reading, except that from protocol version 5 on a generator that fell is reported with no advance.
 *
 * @param pending the gateway's own readings that can still be settled
 * @param counted registers that no reading states, and up to which a gap may be settled, oldest first
 */
export function pendingCatchUps(
  member: RosterMember,
  coverage: Coverage,
  pending: readonly Reading[],
  terms: CatchUpTerms = null,
  counted: readonly CountedBoundary[] = [],
): readonly CatchUpToSign[] {
  return coverage.gaps.flatMap((gap) => {
    if (pending.some((reading) => covers(reading, member, gap))) return [];
    if (gap.after !== null) return catchUpOf(gap, member, terms);

    // The first counters that give a reading end it, because one of more than an hour is never traded.
    for (const end of counted.filter(({ boundary }) => gap.from < boundary && boundary <= gap.to + 1)) {
      const catchUps = catchUpOf(gapUpTo(gap, end), member, terms);
      if (catchUps.length > 0) return catchUps;
    }
    return [];
  });
}

/**
 * Returns the catch-up reading for a whole gap, or none if the registers at either end are unknown or a
 * register fell.
 */
export function catchUpOf(gap: Gap, member: RosterMember, terms: CatchUpTerms): readonly CatchUpToSign[] {
  const { before, after, swaps } = gap;
  if (before === null || after === null) return [];

  // The registers after a swap are converted to the old meter's, so that one difference covers both meters.
  const ends = toOldMeterBase(after.registers, swaps);
  const hasGrid = member.meters.some(({ role }) => role === "grid");
  const meters = member.meters.flatMap(({ role }, meter) => {
    const registers = withAllCounters(role, before.registers[meter] ?? [], ends[meter] ?? []);
    const stated = { meter, ...registers, resolutionMilliWh: NOT_READ };
    const alone = before.registers.map((own, place) => (place === meter ? own : []));
    const hasRisen = hasOnlyRisen(
      alone,
      swaps.filter((swap) => swap.meter === meter),
      after.registers,
    );
    if (terms === null || role !== "generation") return hasRisen ? [stated] : [];

    // The ledger would exclude such a jump, and with it the export that the grid meter counted.
    const intervals = BigInt(gap.to - (before.unreadSince ?? gap.from) + 1);
    const hasJumped = hasGrid && largestAdvance(stated) > terms.believedWh * intervals;
    // A generator that cannot be trusted states no energy, so that the other meters are still settled.
    return [
      hasRisen && !hasJumped && !isNeverRead(after.registers[meter])
        ? stated
        : { ...stated, start: stated.end },
    ];
  });

  // Without one of the other meters, the home's position would be wrong.
  if (meters.length < member.meters.length) return [];
  return [{ interval: gap.to, content: { kind: "spanning", from: gap.from, meters } }];
}

/**
 * Removes the advance of a generator that has started a baseline within the gap, because its two registers belong to
 * different counts. Without a grid meter, a reset ends such a gap if the register has risen.
 *
 * @param baselines each meter's newest baseline
 */
export function withoutBaselineJumps(
  { interval, content }: CatchUpToSign,
  member: RosterMember,
  baselines: readonly (GeneratorBaseline | undefined)[] = [],
): CatchUpToSign {
  if (!member.meters.some(({ role }) => role === "grid")) return { interval, content };

  const meters = content.meters.map((stated) => {
    const baseline = baselines[stated.meter];
    if (baseline === undefined || baseline.until <= content.from) return stated;

    // The reading that ends at a baseline also starts there, so the gap before it ends at the new register too.
    const isWithin = baseline.until <= interval + 1 || Number(stated.end[0]) === baseline.newWh;
    return isWithin ? { ...stated, start: stated.end } : stated;
  });
  return { interval, content: { ...content, meters } };
}

function covers(reading: Reading, member: RosterMember, gap: Gap): boolean {
  const piece = pieceOf(reading, member, gap);
  return piece !== null && piece.from <= gap.to && piece.to >= gap.from;
}

/**
 * Fills in the counters that the boundary registers omit because they were enrolled later. They count no
 * energy in the gap.
 */
function withAllCounters(
  role: MeterRole,
  start: Registers,
  end: Registers,
): Pick<MeterPeriod, "start" | "end"> {
  const last = Array.from({ length: registerCount(role) }, (_, place) => end[place] ?? wh(0n));
  return { start: last.map((value, place) => start[place] ?? value), end: last };
}
