/**
 * Estimates when the energy of a long gap flowed. What the home drew and what it fed in each repeat the week
 * before the gap, scaled down to their real totals but never up. A home that changes its habits can therefore not
 * net more energy than its old habits would have netted.
 *
 * @source docs/reference/protocol/final-settlement.md, "Gaps without readings"
 */

import { greatest, least } from "../../integers.ts";
import { shareOut } from "../../market/split.ts";
import type { PieceEnergy } from "../../metering/piece.ts";
import { type IntervalIndex, intervalIndex, wh } from "../../units.ts";
import {
  type ClosedIntervals,
  closedAt,
  enrolledIn,
  recordedInterval,
  type Steps,
} from "./closedIntervals.ts";
import { intervalsInDay, REFERENCE_DAYS } from "./lateEnergy.ts";
import { type Arrival, keptInHome, type Remainder, settledEnergy } from "./placeLateEnergy.ts";

/** The energy of each of the gap's intervals, in order, and what the week before does not explain. */
export type Estimate = { readonly intervals: readonly PieceEnergy[]; readonly remainder: Remainder };

const NO_ENERGY: PieceEnergy = { generated: wh(0n), consumed: wh(0n) };

/** Estimates a gap. All its intervals and the week before it must be remembered, as far as the home was a member. */
export function* estimateGap(closed: ClosedIntervals, arrival: Arrival, intervalMs: number): Steps<Estimate> {
  const { content, enrolled, correction, from, to } = arrival;
  const whole = settledEnergy(arrival);
  const kept = keptInHome(enrolled, content, whole);

  // Each interval keeps its own figures, because a mean of the week would overstate the home's own use.
  const week = yield* referenceWeek(closed, arrival, intervalsInDay(intervalMs));
  const usual = Array.from({ length: to - from + 1 }, (_, place) => week[place % week.length] ?? NO_ENERGY);
  const generated = shareOut(
    wh(whole.generated - kept),
    usual.map((energy) => energy.generated),
  );
  const consumed = shareOut(
    wh(whole.consumed - kept),
    usual.map((energy) => energy.consumed),
  );
  const intervals = generated.map((amount, place) => ({
    generated: amount,
    consumed: consumed[place] ?? wh(0n),
  }));

  // The ledger has netted some energy from the gap's two ends. The remainder keeps what the estimate has not used.
  let left = whole;
  let unused = (correction.basis?.met ?? 0n) - kept;
  for (const energy of intervals) {
    left = {
      generated: wh(left.generated - energy.generated),
      consumed: wh(left.consumed - energy.consumed),
    };
    unused -= least(energy.generated, energy.consumed);
  }
  const netted = least(kept + greatest(0n, unused), left.generated, left.consumed);

  return { intervals, remainder: { ...left, netted } };
}

/** An interval without a measured reading takes the newest one of the week at the same time of day. */
function* referenceWeek(
  closed: ClosedIntervals,
  arrival: Arrival,
  day: number,
): Steps<readonly PieceEnergy[]> {
  const measured: (PieceEnergy | null)[] = [];
  for (let at = arrival.from - REFERENCE_DAYS * day; at < arrival.from; at++)
    measured.push(at < closed.first ? null : yield* measuredFlows(closed, arrival, intervalIndex(at)));

  const newest = new Map<number, PieceEnergy>();
  for (const [place, flows] of measured.entries()) if (flows !== null) newest.set(place % day, flows);

  return measured.map((flows, place) => flows ?? newest.get(place % day) ?? NO_ENERGY);
}

/** Returns what the home's meters counted in each direction, or null if the interval was not measured. */
function* measuredFlows(
  closed: ClosedIntervals,
  { member }: Arrival,
  at: IntervalIndex,
): Steps<PieceEnergy | null> {
  const interval = closedAt(closed, at);
  const enrolled = interval && enrolledIn(closed, interval, member);
  if (interval === undefined || enrolled === undefined) return null;

  const own = interval.late.filter((position) => position.member === enrolled.id);
  const late = own.find(({ keptWh }) => keptWh === null) ?? own[0];
  if (late !== undefined) return late.keptWh === null ? null : withoutKept(late, late.keptWh);

  const { readings, outcome } = yield* recordedInterval(interval, at);
  const content = readings.find(({ reading }) => reading.member === enrolled.id)?.reading.content;
  const timely = outcome.positions.find((position) => position.member === enrolled.id);
  if (timely === undefined || content?.kind !== "measured") return null;
  return withoutKept(timely, keptInHome(enrolled, content, timely));
}

function withoutKept({ generated, consumed }: PieceEnergy, kept: bigint): PieceEnergy {
  return { generated: wh(generated - kept), consumed: wh(consumed - kept) };
}
