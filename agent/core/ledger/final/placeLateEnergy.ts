/**
 * Places a measured reading in its interval, and spreads a catch-up reading or arrears of up to an hour over their
 * intervals. It also decides whether that energy may trade.
 *
 * @source docs/reference/protocol/final-settlement.md, "Late readings"
 */

import { greatest, least } from "../../integers.ts";
import { connectionBounds } from "../../market/policy.ts";
import { positionOf } from "../../market/position.ts";
import {
  amountOf,
  excessByFuel,
  type FuelAmounts,
  fuelAmountsOf,
  generatedByFuel,
  joinedFuels,
  UNDECLARED,
} from "../../market/provenance.ts";
import type { RosterMember } from "../../membership/roster.ts";
import { paidArrears } from "../../metering/countEnergy.ts";
import { oldestOpen } from "../../metering/coverage.ts";
import { advanceOf, canCarry, EXPORT, meterPeriodsOf, unreadGenerators } from "../../metering/energy.ts";
import type { PieceEnergy } from "../../metering/piece.ts";
import type { CatchUpContent, Measured } from "../../metering/reading.ts";
import { type Height, type IntervalIndex, intervalIndex, type MicroCoins, type Wh, wh } from "../../units.ts";
import { ineligibleOf } from "../settlement/settleInterval.ts";
import { type ClosedIntervals, closedAt, enrolledIn, type LatePosition, termsAt } from "./closedIntervals.ts";
import { isSpread, type LateEnergy } from "./lateEnergy.ts";

/** Late energy, with the facts of the block that brought it. */
export type Arrival = LateEnergy & {
  readonly height: Height;
  /** The member as that block's roster has it. Its meters are those of the reading. */
  readonly enrolled: RosterMember;
  /** The member's balance on the ledger just before the correction. */
  readonly balance: MicroCoins;
};

/** Late energy that belongs to no single interval. `netted` is the part of both that the home used itself. */
export type Remainder = PieceEnergy & { readonly netted: bigint };

/** A position with its interval. */
export type Placed = { readonly interval: IntervalIndex; readonly position: LatePosition };

/** Returns the energy that a correction settled. Negative consumption left the home, so it counts as generated. */
export function settledEnergy({ correction: { generated, consumed } }: LateEnergy): PieceEnergy {
  return { generated: wh(generated + greatest(0n, -consumed)), consumed: wh(greatest(0n, consumed)) };
}

/** Returns the generation that never passed a home's grid meter, or 0 if the home has no such pair of meters. */
export function keptInHome(
  member: RosterMember,
  content: Measured | CatchUpContent,
  { generated, consumed }: PieceEnergy,
): Wh {
  const periods = meterPeriodsOf(member, content);
  if (!canCarry(periods)) return wh(0n);
  return wh(greatest(0n, least(generated - advanceOf(periods, "grid", EXPORT), consumed)));
}

/** Divides late energy into its positions and the remainder. Intervals that are not remembered get none. */
export function placeLateEnergy(
  closed: ClosedIntervals,
  arrival: Arrival,
  intervalMs: number,
): { readonly placed: readonly Placed[]; readonly remainder: Remainder } {
  const { content, enrolled, correction, isTimely, since, from, to } = arrival;
  const whole = settledEnergy(arrival);
  const isMeasured = content.kind === "measured";
  const left = isTimely
    ? whole
    : isMeasured
      ? arrearsOf(closed, arrival, content)
      : untimedPart(arrival, whole);
  const timed = {
    generated: wh(whole.generated - left.generated),
    consumed: wh(whole.consumed - left.consumed),
  };

  // What an unread generator made is spread like a short gap, but over all the time in which it was unread.
  const isUnread = isMeasured || since < from;
  const arrears = isUnread && isSpread(since, to, intervalMs) ? left.generated : 0n;
  const remainder = { ...left, generated: wh(left.generated - arrears), netted: 0n };
  if (isTimely && arrears === 0n) return { placed: [], remainder };

  const stated = { ...content, generated: isMeasured ? content.generated : correction.generated };
  const allFuels = generatedByFuel(enrolled, stated);
  const fuels = generatedByFuel(enrolled, stated, isMeasured && correction.basis !== undefined);
  const unreadFuels = isMeasured
    ? fuelAmountsOf((fuel) => amountOf(allFuels, fuel) - amountOf(fuels, fuel))
    : fuels;
  const keptWh = isMeasured && arrears === 0n ? keptInHome(enrolled, content, timed) : null;

  const placed: Placed[] = [];
  const start = arrears > 0n ? startOfArrears(closed, arrival) : from;
  for (let interval = start; interval <= to; interval = intervalIndex(interval + 1)) {
    const share = (total: bigint, first: number) => {
      const upTo = (end: number) => (total * BigInt(Math.max(0, end - first))) / BigInt(to + 1 - first);
      return wh(upTo(interval + 1) - upTo(interval));
    };
    const own = share(timed.generated, from);
    const unread = share(arrears, start);
    const ownFuels = isMeasured && own > 0n ? fuels : excessByFuel(own, fuels);
    const position = positionIn(closed, arrival, interval, {
      generated: wh(own + unread),
      consumed: share(timed.consumed, from),
      fuels: joinedFuels([ownFuels, excessByFuel(unread, unreadFuels)]),
      keptWh,
    });
    if (position !== null) placed.push({ interval, position: { ...position, hasArrears: arrears > 0n } });
  }

  return { placed, remainder };
}

/** The unread-since interval lasts until a generator is read twice in a row, so earlier arrears may cover some of it. */
function startOfArrears(closed: ClosedIntervals, { member, since, from }: Arrival): IntervalIndex {
  const isCovered = (at: number) =>
    closedAt(closed, at)?.late.some((one) => one.member === member && one.hasArrears);
  let start = from;
  while (start > since && !isCovered(start - 1)) start = intervalIndex(start - 1);
  return start;
}

/** Arrears are part of a correction's generation, but they may have been made in earlier intervals. */
function arrearsOf(closed: ClosedIntervals, arrival: Arrival, content: Measured): PieceEnergy {
  const { enrolled, correction, since, to } = arrival;
  const terms = closedAt(closed, to);
  if (terms === undefined || correction.basis === undefined || canCarry(meterPeriodsOf(enrolled, content)))
    return { generated: wh(0n), consumed: wh(0n) };

  const bounds = connectionBounds(terms.context.genesis, termsAt(terms, to).policy, enrolled);
  const owed = advanceOf(unreadGenerators(enrolled, content), "generation");
  const arrears = least(paidArrears(owed, bounds, BigInt(to - since + 1)), correction.generated);
  return { generated: wh(arrears), consumed: wh(0n) };
}

/**
 * Returns the part of a catch-up reading that is not spread. Spreading all of it would net energy that flowed in
 * and out at different times, so only the energy that the ledger has netted may offset itself.
 */
function untimedPart({ correction, since, from, to }: Arrival, whole: PieceEnergy): PieceEnergy {
  const bothWays = least(whole.generated, whole.consumed);
  const netted = greatest(0n, least(bothWays, correction.basis?.met ?? (from === to ? bothWays : 0n)));

  // A generator that was unread before the gap may have made its energy then.
  if (since < from) return { generated: wh(whole.generated - netted), consumed: wh(0n) };
  return { generated: wh(bothWays - netted), consumed: wh(bothWays - netted) };
}

function positionIn(
  closed: ClosedIntervals,
  { member: key, height, booked, balance }: Arrival,
  at: IntervalIndex,
  { generated, consumed, fuels, keptWh }: PieceEnergy & Pick<LatePosition, "fuels" | "keptWh">,
): LatePosition | null {
  const interval = closedAt(closed, at);
  if (interval === undefined) return null;
  const { context, state, policy } = termsAt(interval, at);
  const enrolled = enrolledIn(closed, interval, key);
  const position = positionOf({ member: enrolled?.id ?? key, generated, consumed });

  // A silent home gets no curtailment order, so it must not take the trades of homes that obeyed theirs.
  const isCurtailed = interval.curtailed.has(position.position > 0n ? "generation" : "consumption");
  const isRecent = at >= oldestOpen(booked, context.genesis.intervalMs);

  return {
    ...position,
    height,
    keptWh,
    fuels: coveringFuels(fuels, generated),
    isTraded: enrolled !== undefined && isRecent && !isCurtailed,
    // A silent home's balance stood still, so the balance of that interval would let it evade its credit limit.
    isIneligible: ineligibleOf([position], policy, state, () => balance).length > 0,
  };
}

/** More can leave a home than its generation meters counted. Nobody has declared the fuel of that energy. */
function coveringFuels(fuels: FuelAmounts, generated: Wh): FuelAmounts {
  const lacking = fuels.reduce((rest, [, amount]) => rest - amount, BigInt(generated));
  if (lacking <= 0n) return fuels;
  const amounts = new Map(fuels);
  return fuelAmountsOf((fuel) => (amounts.get(fuel) ?? 0n) + (fuel === UNDECLARED ? lacking : 0n));
}
