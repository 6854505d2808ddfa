/**
 * Decides how much of a reading's energy counts, from protocol version 3 on. Consumption above the rating is
 * charged. Implausible values are excluded. Energy that a generator produced while it could not be read
 * counts as late. Self-consumption is not paid for.
 *
 * @source docs/reference/protocol/late-energy.md, "Plausibility limits"
 */

import { least } from "../integers.ts";
import type { RosterMember } from "../membership/roster.ts";
import { type IntervalIndex, type Wh, wh } from "../units.ts";
import { type Coverage, canCatchUp, type Gap, type Piece } from "./coverage.ts";
import { advanceOf, canCarry, EXPORT, type MeterPeriod, meterPeriodsOf, unreadGenerators } from "./energy.ts";
import { floorOfRegisters } from "./generatorBase.ts";
import { type PieceEnergy, pieceEnergy, type Stated } from "./piece.ts";
import type { Reading } from "./reading.ts";
import { hasOnlyRisen } from "./swap.ts";

/** The energy that a connection can carry in one interval: by its rating, and the highest plausible value. */
export type ConnectionBounds = { readonly rated: Wh; readonly believed: Wh };

/** The input for counting a reading. */
export type CountingFacts = {
  readonly reading: Stated;
  readonly member: RosterMember;
  readonly piece: Piece;
  /** The member's coverage before this piece is added. */
  readonly coverage: Coverage;
  readonly bounds: ConnectionBounds;
  /**
   * The longest catch-up reading, in intervals, in which generation and consumption are assumed to have
   * offset each other.
   */
  readonly nettedIntervals: number;
};

/** The energy that counts for a reading's own intervals, and what happened to the rest. */
export type CountedEnergy = PieceEnergy & {
  /** Energy generated at an unknown time from `since` on. It is not included in `generated`. */
  readonly arrears: Wh;
  /** The earliest interval to which the energy priced as late can belong. */
  readonly since: IntervalIndex;
  /** The part of `generated` and `consumed` that offset each other. */
  readonly met: Wh;
  /** Energy that the reading states but that is excluded. */
  readonly apart: PieceEnergy;
  /** Energy drawn above the rating. It is counted. */
  readonly overRating: Wh;
  /** The piece, with the information that later readings need added to its boundaries. */
  readonly piece: Piece;
};

/** Returns the energy that counts for a reading that covers a piece. */
export function countEnergy(facts: CountingFacts): CountedEnergy {
  const { reading, member, piece, bounds } = facts;
  const { content } = reading;
  const periods = content.kind === "missing" ? [] : meterPeriodsOf(member, content);
  const unreadSince = unreadSinceOf(facts);
  const madeIn = BigInt(piece.to - (unreadSince ?? piece.from) + 1);

  // With a grid meter, the position is known without the generator, so none of the generation is late.
  const since = canCarry(periods) ? piece.from : (unreadSince ?? piece.from);

  // Without one, a generator that responds again shows all its missed energy at once. That part is paid as late
  // energy, up to the rating, and not at all if it is implausible.
  const hasArrears = content.kind === "measured" && !canCarry(periods);
  const owed = hasArrears ? advanceOf(unreadGenerators(member, content), "generation") : 0n;
  const arrears = paidArrears(owed, bounds, madeIn);

  // The arrears are taken out first, because the bounds apply only to the energy of the reading's own intervals.
  const stated = pieceEnergy(reading, member, piece);
  const own = { generated: wh(stated.generated - owed), consumed: stated.consumed };
  const energy = withinBounds(own, facts, hasArrears ? 1n : madeIn, canCarry(periods));
  const { generated, consumed } = energy;
  const beyond = consumed - generated - bounds.rated * lengthOf(piece);

  // Energy that the home used itself is neither sold nor bought. A gap hides when each part flowed, so only a limited
  // share of a catch-up reading counts as such.
  const isOneInterval = content.kind !== "spanning" || since === piece.to;
  const met = least(generated, consumed, ...(isOneInterval ? [] : [nettedInCatchUp(facts, periods)]));

  return {
    ...energy,
    arrears,
    since,
    met: wh(met),
    apart: {
      generated: wh(stated.generated - generated - arrears),
      consumed: wh(stated.consumed - consumed),
    },
    overRating: wh(beyond > 0n ? beyond : 0n),
    piece: noted(piece, content.kind === "measured" ? bidirectionalWh(periods, met) : 0n, unreadSince),
  };
}

/** Returns how much counts of the energy that unread generators made in `madeIn` intervals. */
export function paidArrears(owed: bigint, { believed, rated }: ConnectionBounds, madeIn: bigint): Wh {
  return wh(owed > believed * madeIn ? 0n : least(owed, rated * madeIn));
}

/**
 * Detects a reading that would cause energy to be paid twice. That happens if its registers were restored
 * from an old backup, were signed long ago with a clock that was ahead, or date from before closing registers
 * were read.
 *
 * @param reading must have passed the stateless validation
 * @param settled the member's data on the ledger
 * @returns true if the reading may be of such a kind and starts below the registers before its gap, or if it
 *   ends above the registers after the gap
 */
export function rewindsRegisters(
  { content, interval, sequence }: Reading,
  member: RosterMember,
  settled: { readonly coverage: Coverage; readonly sequence: number; readonly followsGrid?: boolean },
): boolean {
  const gap = gapUpTo(settled.coverage, interval);
  if (content.kind !== "measured" || gap === undefined || gap.before === null) return false;
  // The registers really fell within this gap, so there is nothing to compare the reading with.
  if (gap.after !== null && !canCatchUp(gap)) return false;
  const earlier = gap.swaps.filter((swap) => swap.interval < interval);
  const later = gap.swaps.filter((swap) => swap.interval > interval);
  const starts = content.meters.map(({ start }) => start);
  const ends = content.meters.map(({ end }) => end);
  if (gap.after !== null && !hasOnlyRisen(ends, later, gap.after.registers)) return true;
  const isOld = sequence <= settled.sequence;
  const isDoubtful = isOld || gap.before.isClosing === true || unreadGenerators(member, content).length > 0;
  const floor = settled.followsGrid
    ? floorOfRegisters(gap.before, content, member, isOld)
    : gap.before.registers;
  return isDoubtful && !hasOnlyRisen(floor, earlier, starts);
}

function unreadSinceOf({
  reading: { content },
  member,
  piece,
  coverage,
}: CountingFacts): IntervalIndex | null {
  const gap = gapUpTo(coverage, piece.from);
  const known = (gap === undefined ? coverage.edge : gap.before)?.unreadSince ?? null;
  if (content.kind === "spanning") return known;
  const isUnread = content.kind === "measured" && unreadGenerators(member, content).length > 0;
  return isUnread ? (known ?? gap?.from ?? piece.from) : null;
}

/** Returns the gap that contains an interval or ends just before it. */
function gapUpTo({ gaps }: Coverage, at: IntervalIndex): Gap | undefined {
  return gaps.find((gap) => gap.from <= at && at <= gap.to + 1);
}

/**
 * Limits generation and consumption to plausible values. Consumption above the rating is charged, generation
 * is paid only up to the rating, and a faulty counter costs at most the rating.
 *
 * @param madeIn the number of intervals over which the energy was generated
 * @param isDerived true if consumption was computed from the generation
 */
function withinBounds(
  stated: PieceEnergy,
  { piece, bounds: { rated, believed } }: CountingFacts,
  madeIn: bigint,
  isDerived: boolean,
): PieceEnergy {
  const length = lengthOf(piece);
  let generated: bigint = stated.generated;
  let consumed: bigint = stated.consumed;
  if (generated > believed * madeIn) {
    if (isDerived) consumed -= least(generated, consumed);
    generated = 0n;
  }
  if (consumed < -rated * length) consumed = 0n;
  if (consumed - generated > believed * length) consumed = generated + rated * length;
  generated = least(generated, consumed + rated * (isDerived ? length : madeIn));
  return { generated: wh(generated), consumed: wh(consumed) };
}

/**
 * Returns the self-consumption in a catch-up reading. It is the generation that never passed the grid meter
 * plus, in a short gap, the smaller of the amounts netted at the gap's two ends for each interval.
 */
function nettedInCatchUp(
  { piece, coverage, bounds, nettedIntervals }: CountingFacts,
  periods: readonly MeterPeriod[],
): bigint {
  const length = lengthOf(piece);
  const kept = canCarry(periods) ? advanceOf(periods, "generation") - advanceOf(periods, "grid", EXPORT) : 0n;
  const gap = gapUpTo(coverage, piece.from);
  const isNetted = gap?.to === piece.to && length <= nettedIntervals;
  const usual = isNetted ? least(gap.before?.met ?? 0n, gap.after?.met ?? 0n) : 0n;
  return (kept < -bounds.believed * length ? 0n : kept) + usual * length;
}

/**
 * Returns the energy that flowed in both directions. A grid meter that does not net its phases counts import
 * and export at the same time.
 */
function bidirectionalWh(periods: readonly MeterPeriod[], met: bigint): bigint {
  const hasGrid = periods.some(({ role }) => role === "grid");
  return hasGrid ? least(advanceOf(periods, "grid"), advanceOf(periods, "grid", EXPORT)) : met;
}

function noted(piece: Piece, met: bigint, unreadSince: IntervalIndex | null): Piece {
  const both = met > 0n ? { met: wh(met) } : {};
  return {
    ...piece,
    start: piece.start && { ...piece.start, ...both },
    end: piece.end && { ...piece.end, ...both, ...(unreadSince === null ? {} : { unreadSince }) },
  };
}

function lengthOf({ from, to }: Piece): bigint {
  return BigInt(to - from + 1);
}
