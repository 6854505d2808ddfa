/**
 * Prices late energy that is not traded. All prices come from the remembered blocks, because the ledger's state
 * forgets a price after 35 days.
 *
 * @source docs/reference/protocol/final-settlement.md, "Prices of untraded energy"
 */

import { tariffAt } from "../../grid/gridMarket.ts";
import { least } from "../../integers.ts";
import type { IntervalOutcome, Residual } from "../../market/balance.ts";
import { connectionBound } from "../../market/policy.ts";
import type { PublishedSeries } from "../../market/priceSeries.ts";
import { settle } from "../../market/settle.ts";
import { settleRatedLate } from "../../market/settleRatedLate.ts";
import type { SignedPolicy } from "../../membership/policy.ts";
import { oldestOpen } from "../../metering/coverage.ts";
import type { PieceEnergy } from "../../metering/piece.ts";
import { type IntervalIndex, intervalIndex, microCoins, wh } from "../../units.ts";
import type { DifferenceCause } from "../reports/difference.ts";
import { SECTIONS } from "../reports/lineRef.ts";
import { correctionLine, marketLines } from "../reports/statementLine.ts";
import { adjustmentOf, policiesIn } from "../settlement/correct.ts";
import { type Correction, deliveredPart } from "../settlement/correction.ts";
import { supplierPayerUnder } from "../state/policyInForce.ts";
import {
  type ClosedInterval,
  type ClosedIntervals,
  closedAt,
  type Steps,
  termsAt,
} from "./closedIntervals.ts";
import type { Arrival, Remainder } from "./placeLateEnergy.ts";
import type { Change } from "./tradeAgain.ts";

/** Consecutive intervals `[from, to]` in which the same party pays the supplier in one currency, or none has a policy. */
type Stretch = {
  readonly from: number;
  to: number;
  readonly payer: "homes" | "street" | "nobody";
  readonly currency: string | undefined;
};

const NO_ENERGY: PieceEnergy = { generated: wh(0n), consumed: wh(0n) };

/** The outcome of a market in which nobody took part. */
const NO_OUTCOME: Omit<IntervalOutcome, "interval" | "residuals"> = {
  positions: [],
  missing: [],
  trades: [],
  signal: { excess: wh(0n), deficit: wh(0n), unmet: wh(0n), unsold: wh(0n) },
  stop: "balanced",
  orders: [],
};

/** Returns the line of a correction as a change. */
export function correctionChange(
  { height }: Arrival,
  at: IntervalIndex,
  correction: Correction,
  cause: DifferenceCause,
): Change {
  const line = correctionLine(
    { height, section: SECTIONS.difference, interval: at, place: 0 },
    at,
    correction,
  );
  const { soldWh, soldAmount } = deliveredPart(correction);
  return {
    ...line,
    member: correction.member,
    cause,
    soldWh,
    soldAmount: correction.isDirect ? microCoins(0n) : soldAmount,
  };
}

/** Nets the energy of one interval of a grid-tied street, and settles the rest with the supplier. */
export function atSupplierPrices(
  closed: ClosedInterval,
  { member }: Arrival,
  interval: IntervalIndex,
  { generated, consumed }: PieceEnergy,
): readonly Omit<Change, "cause">[] {
  const position = generated - consumed;
  if (position === 0n) return [];
  const residual: Residual =
    position > 0n
      ? { member, kind: "fed-in", wh: wh(position) }
      : { member, kind: "bought", wh: wh(-position) };
  const outcome = { ...NO_OUTCOME, interval, residuals: [residual] };

  const { context, state, policy } = termsAt(closed, interval);
  const paidBy = supplierPayerUnder(context.genesis, state, policy);
  const tariff = policy && state.grid && tariffAt(policy, state.grid, interval);
  const settlement = policy && settle({ outcome, policy, ineligible: [], tariff, paidBy });

  const fuel = () => policy?.supplierFuel ?? null;
  const lines = marketLines(state.height, { interval, outcome, settlement }, new Set([member]), fuel);
  return lines.map((line) => ({ ...line, member }));
}

/** Nets the energy of one interval of an island, and gives the rest that interval's least favourable price. */
export function atIslandPrices(
  closed: ClosedIntervals,
  arrival: Arrival,
  at: IntervalIndex,
  energy: PieceEnergy,
): Correction {
  const netted = least(energy.generated, energy.consumed);
  const span = { since: at, from: at, to: at };
  return atWorstPrices(closed, arrival, span, { ...energy, netted });
}

/** Returns the corrections that settle a remainder, each with the last interval that it concerns. */
export function* priceRemainder(
  closed: ClosedIntervals,
  arrival: Arrival,
  remainder: Remainder,
): Steps<readonly { readonly at: IntervalIndex; readonly correction: Correction }[]> {
  const { since, from, to } = arrival;
  if (remainder.generated === 0n && remainder.consumed === 0n) return [];
  const asTimely = timelyArrears(closed, arrival, remainder);
  if (asTimely !== null) return [{ at: to, correction: asTimely }];

  // Each stretch gets its share by time. Otherwise the least favourable price would be that of a time in which the
  // street moved no money, or of another currency.
  const stretches = yield* stretchesOf(closed, since, to);
  return stretches.map((stretch) => {
    const share = (total: bigint, first: number) => {
      const upTo = (end: number) => (total * BigInt(Math.max(0, end - first))) / BigInt(to + 1 - first);
      return upTo(stretch.to + 1) - upTo(stretch.from);
    };
    const netted = share(remainder.netted, from);
    const generated = wh(netted + share(remainder.generated - remainder.netted, since));
    const consumed = wh(netted + share(remainder.consumed - remainder.netted, from));
    const span = {
      since: intervalIndex(stretch.from),
      from: intervalIndex(Math.min(Math.max(from, stretch.from), stretch.to)),
      to: intervalIndex(stretch.to),
    };
    return { at: span.to, correction: atWorstPrices(closed, arrival, span, { generated, consumed, netted }) };
  });
}

/** The arrears of a late reading get the adjustment that they would have got on time, if its prices were all known. */
function timelyArrears(
  closed: ClosedIntervals,
  arrival: Arrival,
  { generated }: Remainder,
): Correction | null {
  const { content, enrolled, since, to } = arrival;
  const interval = closedAt(closed, to);
  if (content.kind !== "measured" || interval === undefined) return null;
  const { context, state } = termsAt(interval, to);
  if (since < oldestOpen(to, context.genesis.intervalMs)) return null;

  const piece = { from: to, to, start: null, end: null };
  const count = {
    ...NO_ENERGY,
    arrears: generated,
    since,
    met: wh(0n),
    apart: NO_ENERGY,
    overRating: wh(0n),
    piece,
  };
  return adjustmentOf(context.genesis, state, enrolled, count);
}

function* stretchesOf(
  closed: ClosedIntervals,
  from: IntervalIndex,
  to: IntervalIndex,
): Steps<readonly Stretch[]> {
  const stretches: Stretch[] = [];
  for (let at = from; at <= to; at = intervalIndex(at + 1)) {
    yield null;
    const { context, state, policy } = termsAt(remembered(closed, at), at);
    const payer =
      policy === null ? "nobody" : (supplierPayerUnder(context.genesis, state, policy) ?? "street");
    const last = stretches.at(-1);
    const currency = policy?.tariff?.currency;
    if (last?.payer === payer && last.currency === currency) last.to = at;
    else stretches.push({ from: at, to: at, payer, currency });
  }
  return stretches;
}

function atWorstPrices(
  closed: ClosedIntervals,
  { member, enrolled, correction: { against } }: Arrival,
  span: Readonly<Record<"since" | "from" | "to", IntervalIndex>>,
  { generated, consumed, netted }: Remainder,
): Correction {
  const { context, state, policy } = termsAt(remembered(closed, span.to), span.to);
  const { genesis } = context;
  const policiesOver =
    policy === null
      ? () => []
      : policiesIn(genesis, { ...state, ...pricesOver(closed, span.since, span.to) });
  const late = { ...span, generated: generated - netted, consumed: consumed - netted };
  const { netted: forced, ...money } = settleRatedLate(
    policiesOver,
    genesis.mode,
    late,
    connectionBound(genesis, policy, enrolled),
  );

  const basis = { since: span.since, met: wh(netted + forced), apart: NO_ENERGY, overRating: wh(0n) };
  const isDirect = supplierPayerUnder(genesis, state, policy) === "homes";
  return {
    member,
    against,
    generated,
    consumed,
    ...money,
    basis,
    ...(isDirect && { amount: microCoins(0n), isDirect }),
  };
}

/** Returns every policy and price series that the state held during `[from, to]`, oldest first. */
function pricesOver(closed: ClosedIntervals, from: number, to: number) {
  const policies = new Map<number, SignedPolicy>();
  const series = new Set<PublishedSeries>();
  for (let at = from; at <= to; at++) {
    const { state } = remembered(closed, at);
    for (const signed of state.policies) policies.set(signed.policy.version, signed);
    for (const one of state.series ?? []) series.add(one);
  }
  return { policies: [...policies.values()], series: [...series] };
}

function remembered(closed: ClosedIntervals, at: number): ClosedInterval {
  const interval = closedAt(closed, at);
  if (interval === undefined) throw new RangeError(`interval ${at} is not remembered`);
  return interval;
}
