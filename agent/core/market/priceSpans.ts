/**
 * Prepares market prices for publication: converts them to the street's intervals, and packs them into series.
 * The ledger's rules do not depend on this file.
 */
import { floorDivided } from "../integers.ts";
import { DAY_MS, HOUR_MS, intervalIndex, type PricePerKwh, pricePerKwh } from "../units.ts";
import { MAX_SERIES_PRICES, type PriceSeries } from "./priceSeries.ts";

/** A market price for the Unix times `[startMs, endMs)`. */
export type TimedPrice = { readonly startMs: number; readonly endMs: number; readonly price: PricePerKwh };

/** The intervals `[from, to)`. Every list of spans is ascending and has no overlaps. */
export type Span = { readonly from: number; readonly to: number };

/** A market price for some intervals. */
export type PriceSpan = Span & { readonly price: PricePerKwh };

/** A year of quarter hours with some reserve. It bounds the memory and the file of the publisher's queue. */
export const MAX_QUEUED_PRICES = 40_000;
/** How far ahead prices can be queued. A later date is most likely a typing error. */
export const MAX_QUEUED_DAYS = 400;

/** A series must end within the ledger's horizon, so one of this length is published almost three days ahead. */
export const MAX_SERIES_MS = 30 * 3_600_000;

/**
 * Converts prices to intervals. An interval that contains several prices gets their mean, weighted by time and
 * rounded down. An interval that the prices cover only in part gets no price.
 *
 * @param prices ascending and without overlaps
 */
export function spansOfTimes(prices: readonly TimedPrice[], intervalMs: number): readonly PriceSpan[] {
  const spans: PriceSpan[] = [];
  let shared = { at: -1, coveredMs: 0, sum: 0n };

  for (const { startMs, endMs, price } of prices)
    for (let atMs = startMs; atMs < endMs;) {
      const at = Math.floor(atMs / intervalMs);
      const to = Math.floor(endMs / intervalMs);

      // Whole intervals within one price form a single span, however many they are.
      if (atMs === at * intervalMs && to > at) {
        spans.push({ from: at, to, price });
        atMs = to * intervalMs;
        continue;
      }

      // Otherwise the price covers only a part of this interval, and the next prices may complete it.
      const partMs = Math.min(endMs, (at + 1) * intervalMs) - atMs;
      const before = shared.at === at ? shared : { coveredMs: 0, sum: 0n };
      shared = { at, coveredMs: before.coveredMs + partMs, sum: before.sum + price * BigInt(partMs) };
      if (shared.coveredMs === intervalMs)
        spans.push({
          from: at,
          to: at + 1,
          price: pricePerKwh(floorDivided(shared.sum, BigInt(intervalMs))),
        });
      atMs += partMs;
    }

  return spans;
}

/** Returns the mean of each full hour, as a supplier with hourly prices bills it. An incomplete hour gets none. */
export function hourlyMeans(prices: readonly TimedPrice[]): readonly TimedPrice[] {
  return spansOfTimes(prices, HOUR_MS).map(({ from, to, price }) => ({
    startMs: from * HOUR_MS,
    endMs: to * HOUR_MS,
    price,
  }));
}

/** Returns the prices of several series. Where they overlap, the later one applies. */
export function spansOfSeries(series: readonly PriceSeries[]): readonly PriceSpan[] {
  let spans: PriceSpan[] = [];
  for (const { from, step, prices } of series) {
    const own = prices.map((price, index) => ({
      from: from + index * step,
      to: from + (index + 1) * step,
      price,
    }));
    if (from >= (spans.at(-1)?.to ?? 0)) spans.push(...own);
    else spans = overlaid(spans, own);
  }
  return spans;
}

/** Packs prices into series that each fit a transaction. A gap in the prices ends a series. */
export function seriesOfSpans(spans: readonly PriceSpan[], intervalMs: number): readonly PriceSeries[] {
  const packs: { from: number; to: number; step: number; readonly spans: PriceSpan[] }[] = [];
  for (const span of spans.flatMap((one) => inDays(one, intervalMs))) {
    // A series has one price for each step, so its step must divide the length of every span in it.
    const last = packs.at(-1);
    const step = commonDivisor(last?.step ?? 0, span.to - span.from);
    const length = span.to - (last?.from ?? span.from);
    const fits = length / step <= MAX_SERIES_PRICES && length * intervalMs <= MAX_SERIES_MS;
    if (last?.to === span.from && fits) Object.assign(last, { to: span.to, step }).spans.push(span);
    else packs.push({ from: span.from, to: span.to, step: span.to - span.from, spans: [span] });
  }

  return packs.map(({ from, step, spans: own }) => ({
    from: intervalIndex(from),
    step,
    prices: own.flatMap((span) => Array<PricePerKwh>((span.to - span.from) / step).fill(span.price)),
  }));
}

/** Returns the parts of the spans that lie in a range. */
export function spansWithin<One extends Span>(spans: readonly One[], { from, to }: Span): One[] {
  let low = 0;
  let high = spans.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((spans[middle]?.to ?? 0) > from) high = middle;
    else low = middle + 1;
  }
  const found: One[] = [];
  for (let span = spans[low]; from < to && span !== undefined && span.from < to; span = spans[++low])
    found.push({ ...span, from: Math.max(span.from, from), to: Math.min(span.to, to) });
  return found;
}

/** Returns the parts of the spans that `others` do not cover. */
export function spansOutside<One extends Span>(spans: readonly One[], others: readonly Span[]): One[] {
  return spans.flatMap((span) => {
    const covered = spansWithin(others, span);
    const starts = [span.from, ...covered.map(({ to }) => to)];
    return starts
      .map((from, index) => ({ ...span, from, to: covered[index]?.from ?? span.to }))
      .filter(({ from, to }) => from < to);
  });
}

/** Returns the newer prices, together with the older ones for all other intervals. */
export function overlaid(older: readonly PriceSpan[], newer: readonly PriceSpan[]): PriceSpan[] {
  return [...spansOutside(older, newer), ...newer].sort((one, other) => one.from - other.from);
}

/** Returns true if `known` has the span's price in every one of its intervals. */
export function isKnownPrice(span: PriceSpan, known: readonly PriceSpan[]): boolean {
  const same = spansWithin(known, span).filter(({ price }) => price === span.price);
  return same.reduce((sum, { from, to }) => sum + to - from, 0) === span.to - span.from;
}

/** Splits a price that lasts longer than a day, which is the longest step of a series. */
function inDays(span: PriceSpan, intervalMs: number): readonly PriceSpan[] {
  const day = Math.max(1, Math.floor(DAY_MS / intervalMs));
  return Array.from({ length: Math.ceil((span.to - span.from) / day) }, (_, index) => ({
    from: span.from + index * day,
    to: Math.min(span.to, span.from + (index + 1) * day),
    price: span.price,
  }));
}

function commonDivisor(one: number, other: number): number {
  return other === 0 ? one : commonDivisor(other, one % other);
}
