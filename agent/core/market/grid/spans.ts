/**
 * What is said of runs of intervals: the supplier's deficit and tariff, the Regulator's calls.
 *
 * @source docs/grid.md, "Words"
 */
import {
  type Cbor,
  type Decoder,
  integer,
  interval,
  nullable,
  price,
  signedPrice,
  tuple,
} from "../../codec.ts";
import { type IntervalIndex, type PricePerKwh, type Wh, wh } from "../../units.ts";

/** Most Wh of a call, a deficit or an offer: what a register holds. */
export const MAX_GRID_WH = 2n ** 40n;

/** The intervals [from, to). */
export type Span = { readonly from: IntervalIndex; readonly to: IntervalIndex };

/** The street is to feed in so much in each interval, at this price. */
export type CallSpan = Span & { readonly wh: Wh; readonly price: PricePerKwh };

/** What the supplier lacks in each interval, and its prices; null leaves one to the policy. */
export type SupplySpan = Span & {
  readonly deficit: Wh;
  readonly sells: PricePerKwh | null;
  readonly buys: PricePerKwh | null;
};

/** @param spans none overlapping @param at any interval @returns the one that holds in it; null for none */
export function spanAt<Some extends Span>(spans: readonly Some[], at: number): Some | null {
  return spans.find(({ from, to }) => from <= at && at < to) ?? null;
}

/** @param spans any @returns true when there are some, none empty, each after the one before */
export function areInSequence(spans: readonly Span[]): boolean {
  return spans.length > 0 && spans.every(({ from, to }, at) => from < to && (spans[at - 1]?.to ?? 0) <= from);
}

/** @param standing in sequence @param newer in sequence @returns both in sequence, the newer where both speak of an interval */
export function overlaid<Some extends Span>(
  standing: readonly Some[],
  newer: readonly Some[],
): readonly Some[] {
  const left = newer.reduce((spans, cut) => spans.flatMap((span) => outside(span, cut)), standing);
  return [...left, ...newer].sort((one, other) => one.from - other.from);
}

/** Decoder of energy up to {@link MAX_GRID_WH}. */
export const gridEnergy: Decoder<Wh> = (value) => wh(integer(0n, MAX_GRID_WH)(value));

/** @param span of a call @returns its place in a message */
export function cborCallSpan(span: CallSpan): Cbor {
  return [span.from, span.to, span.wh, span.price];
}

/** Decoder of {@link cborCallSpan}. */
export function callSpanDecoder(value: unknown): CallSpan {
  const [from, to, asked, paid] = tuple(interval, interval, gridEnergy, price)(value);
  return { from, to, wh: asked, price: paid };
}

/** @param span of the supplier @returns its place in a message */
export function cborSupplySpan({ from, to, deficit, sells, buys }: SupplySpan): Cbor {
  return [from, to, deficit, sells, buys];
}

/** Decoder of {@link cborSupplySpan}. */
export function supplySpanDecoder(value: unknown): SupplySpan {
  const stated = nullable(signedPrice);
  const [from, to, deficit, sells, buys] = tuple(interval, interval, gridEnergy, stated, stated)(value);
  return { from, to, deficit, sells, buys };
}

function outside<Some extends Span>(span: Some, cut: Span): readonly Some[] {
  if (span.to <= cut.from || cut.to <= span.from) return [span];
  return [
    { ...span, to: cut.from },
    { ...span, from: cut.to },
  ].filter(({ from, to }) => from < to);
}
