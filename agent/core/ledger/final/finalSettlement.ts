/**
 * The final settlement gives every home what it would have got if all readings had been on time.
 *
 * The problem: a block cannot wait for a home that is offline, and a closed interval never changes. The ledger
 * therefore trades without that home, and later settles its energy with a correction at the least favourable
 * prices. That costs the late home its trades, and its neighbours theirs.
 *
 * The method: settle twice, as electricity markets do. The ledger's result is the first settlement. When a block
 * brings late energy, this function reverses the correction and settles the energy again:
 *
 * 1. A measured reading is placed in its interval, and a catch-up reading or arrears of up to an hour are spread
 *    over theirs (`placeLateEnergy`). Those markets run again with the terms of their time (`tradeAgain`).
 * 2. A longer gap has no times, so it is estimated from the week before it (`estimateGap`). An estimate is never
 *    traded, so it changes no neighbour's amount.
 * 3. Whatever is not traded gets the prices of its own time (`priceUntraded`).
 *
 * The differences belong to the block that brought the energy, so no later block changes an earlier period. They
 * are a function of the blocks alone. Every gateway therefore gets the same ones, although nobody votes on them.
 *
 * @source docs/reference/protocol/final-settlement.md
 */

import { balanceOf } from "../../market/accounts.ts";
import type { MemberId } from "../../membership/address.ts";
import type { PieceEnergy } from "../../metering/piece.ts";
import { type IntervalIndex, intervalIndex, type MicroCoins, microCoins, wh } from "../../units.ts";
import type { Block } from "../blocks/block.ts";
import type { BlockDifferences, Difference, LateSpan, PlacedEnergy } from "../reports/difference.ts";
import { SECTIONS } from "../reports/lineRef.ts";
import { beginBlock, type LedgerContext } from "../state/context.ts";
import type { LedgerState } from "../state/state.ts";
import {
  addClosedIntervals,
  type ClosedIntervals,
  closedAt,
  enrolledIn,
  type Steps,
  type Terms,
} from "./closedIntervals.ts";
import { estimateGap } from "./estimateGap.ts";
import { firstNeeded, isSpread, lateEnergyIn } from "./lateEnergy.ts";
import { type Arrival, type Placed, placeLateEnergy, type Remainder } from "./placeLateEnergy.ts";
import { atIslandPrices, atSupplierPrices, correctionChange, priceRemainder } from "./priceUntraded.ts";
import { type Change, negated, tradeAgain } from "./tradeAgain.ts";

/** A block's late energy. `placement` is null for a long gap. */
export type PlacedArrival = Arrival & {
  readonly placement: { readonly placed: readonly Placed[]; readonly remainder: Remainder } | null;
  /** False if the blocks that it needs are older than the remembered ones. */
  readonly isChecked: boolean;
};

/** The results so far. `places` counts the differences of each interval. */
type Results = {
  readonly differences: Difference[];
  readonly positions: PlacedEnergy[];
  readonly places: Map<IntervalIndex, number>;
};

/**
 * Remembers the next block, and returns its late energy. Every block must pass through here in order, because a
 * late reading changes the result that the earlier ones left.
 *
 * @param before the state after the block's parent
 */
export function rememberBlock(
  closed: ClosedIntervals,
  context: LedgerContext,
  before: LedgerState,
  block: Block,
): readonly PlacedArrival[] {
  const begun = beginBlock(context, before);
  addClosedIntervals(closed, begun, block);

  const { intervalMs } = context.genesis;
  return arrivalsIn(closed, begun, block).map((arrival) => {
    const placement = isSpread(arrival.from, arrival.to, intervalMs)
      ? placeLateEnergy(closed, arrival, intervalMs)
      : null;
    const isChecked = hasItsBlocks(closed, context, arrival);

    // An unchecked position counts as known before this block, so that it causes no difference here.
    for (const { interval, position } of placement?.placed ?? []) {
      const isTraded = position.isTraded && arrival.booked >= closed.since;
      const height = isChecked ? position.height : before.height;
      closedAt(closed, interval)?.late.push({ ...position, isTraded, height });
    }
    return { ...arrival, placement, isChecked };
  });
}

/** Computes the differences of the block that was remembered last, from its late energy. */
export function* finalSettlement(
  closed: ClosedIntervals,
  arrivals: readonly PlacedArrival[],
): Steps<BlockDifferences> {
  const results: Results = { differences: [], positions: [], places: new Map() };
  const unchecked: LateSpan[] = [];
  const traded = new Map<IntervalIndex, Arrival>();

  for (const arrival of arrivals) {
    const { member, from, to, isChecked, placement } = arrival;
    if (!isChecked) {
      unchecked.push({ member, from, to });
      continue;
    }
    yield* replaceCorrection(closed, arrival, results);

    // An interval's trades are booked with the last of the corrections that they replace.
    for (const { interval, position } of placement?.placed ?? [])
      if (position.isTraded && arrival.booked >= (traded.get(interval)?.booked ?? 0))
        traded.set(interval, arrival);
  }

  // Each market runs once for all the readings of the block, however many homes were late.
  for (const [at, arrival] of [...traded].sort(([one], [other]) => one - other)) {
    const interval = closedAt(closed, at);
    if (interval === undefined) continue;
    const { changes, energies } = yield* tradeAgain(interval, at, arrival.height);
    addChanges(results, arrival, changes);
    results.positions.push(
      ...energies.map((energy) => ({ ...energy, interval: at, booked: arrival.booked })),
    );
  }

  return { differences: results.differences, positions: results.positions, unchecked };
}

/** Returns true if a street with this state has a final settlement. A site settles its metering points itself. */
export function hasFinalSettlement({ roster }: Pick<LedgerState, "roster">): boolean {
  return (roster.points ?? []).length === 0;
}

function arrivalsIn(closed: ClosedIntervals, { context, state }: Terms, block: Block): readonly Arrival[] {
  if (!hasFinalSettlement(state)) return [];

  const arrivals: Arrival[] = [];
  const balances = new Map<MemberId, MicroCoins>();
  for (const late of lateEnergyIn(block, context.genesis.intervalMs)) {
    const balance = balances.get(late.member) ?? balanceOf(state.money, late.member);
    balances.set(late.member, microCoins(balance + late.correction.amount));

    const enrolled = context.roster.byId.get(late.member);
    const wasSite = [late.from, late.to].some(
      (at) => !hasFinalSettlement(closedAt(closed, at)?.state ?? state),
    );
    if (enrolled !== undefined && !wasSite)
      arrivals.push({ ...late, height: state.height, enrolled, balance });
  }

  return arrivals;
}

function hasItsBlocks(closed: ClosedIntervals, { genesis }: LedgerContext, arrival: Arrival): boolean {
  if (closed.first <= Math.max(genesis.firstInterval, firstNeeded(arrival, genesis.intervalMs))) return true;

  // The part of the reference week from before the home's admission has no readings anyway.
  const oldest = closedAt(closed, closed.first);
  return closed.first <= arrival.since && oldest !== undefined && !enrolledIn(closed, oldest, arrival.member);
}

/** Reverses a correction, and settles the part of its energy that is not traded. */
function* replaceCorrection(closed: ClosedIntervals, arrival: PlacedArrival, results: Results): Steps<void> {
  const { correction, placement, from, to } = arrival;
  const reversal = negated(correctionChange(arrival, to, correction, "reversal"));
  const sold = { soldWh: wh(-(reversal.soldWh ?? 0n)), soldAmount: microCoins(-(reversal.soldAmount ?? 0n)) };
  addChanges(results, arrival, [{ ...reversal, ...sold }]);

  let remainder = placement?.remainder;
  for (const { interval, position } of placement?.placed ?? [])
    if (!position.isTraded)
      addUntraded(closed, arrival, { at: interval, cause: "untraded", energy: position }, results);

  if (remainder === undefined) {
    const intervalMs = closedAt(closed, to)?.context.genesis.intervalMs ?? 0;
    const estimate = yield* estimateGap(closed, arrival, intervalMs);
    for (const [place, energy] of estimate.intervals.entries()) {
      yield null;
      addUntraded(closed, arrival, { at: intervalIndex(from + place), cause: "estimate", energy }, results);
    }
    remainder = estimate.remainder;
  }

  const priced = yield* priceRemainder(closed, arrival, remainder);
  addChanges(
    results,
    arrival,
    priced.map((part) => correctionChange(arrival, part.at, part.correction, "remainder")),
  );
}

function addUntraded(
  closed: ClosedIntervals,
  arrival: Arrival,
  { at, cause, energy }: { at: IntervalIndex; cause: "untraded" | "estimate"; energy: PieceEnergy },
  results: Results,
): void {
  const { generated, consumed } = energy;
  const interval = closedAt(closed, at);
  if (interval === undefined || (generated === 0n && consumed === 0n)) return;

  // An island has no supplier whose price could apply.
  if (interval.context.genesis.mode === "islanded") {
    const correction = atIslandPrices(closed, arrival, at, { generated, consumed });
    addChanges(results, arrival, [correctionChange(arrival, at, correction, cause)]);
    return;
  }

  results.positions.push({
    member: arrival.member,
    interval: at,
    booked: arrival.booked,
    generated,
    consumed,
  });
  addChanges(
    results,
    arrival,
    atSupplierPrices(interval, arrival, at, energy).map((line) => ({ ...line, cause })),
  );
}

function addChanges(
  { differences, places }: Results,
  { height, booked }: Arrival,
  changes: readonly Change[],
): void {
  for (const change of changes) {
    const { interval, received, given, amount } = change;
    if (change.kind === "correction" && received === 0n && given === 0n && amount === 0n) continue;
    const place = places.get(interval) ?? 0;
    places.set(interval, place + 1);
    differences.push({ ...change, ref: { height, section: SECTIONS.difference, interval, place }, booked });
  }
}
