/**
 * Validates the prices in the response of a price service. One implausible value refuses the whole response, because
 * the weekly tariff is a safer price than a guess.
 */
import type { TimedPrice } from "../../core/market/priceSpans.ts";
import { HOUR_MS, pricePerKwh } from "../../core/units.ts";
import type { PriceAnswer, PriceQuery } from "../../ports/prices.ts";

/** In EUR per MWh. These are about twice the limits of the European day-ahead auction, which can be raised. */
const PLAUSIBLE = { lowest: -1_500, highest: 10_000 } as const;
const STEPS_S = [900, 1_800, 3_600];
const DAY_S = 86_400;
/** A service counts days in the zone's local time, which is at most this far ahead of UTC. */
const ZONE_AHEAD_S = 2 * 3_600;
/** Each gap costs one more series in the ledger, which holds a limited number. */
const MAX_GAPS = 4;
/** An auction never gives the same price for a whole day, but a faulty service may send only zeros. */
const CONSTANT_MS = 23 * HOUR_MS;
/** Switzerland is not part of the European auction, which has had quarter hours since October 2025. */
const HOURLY_ZONES = ["CH"];
/** One EUR per MWh in millionths of a euro per kWh. */
const MICRO_PER_KWH = 1_000;

/** Returns the Unix times within which the days of a query lie in every zone. */
export function secondsOf({ first, last }: PriceQuery): { readonly fromS: number; readonly toS: number } {
  return { fromS: Date.parse(first) / 1_000 - ZONE_AHEAD_S, toS: Date.parse(last) / 1_000 + DAY_S };
}

/**
 * Returns the prices of a response, or why they must not be published.
 *
 * @param times when each price begins, in Unix seconds
 * @param values in EUR per MWh, with null for a missing price
 */
export function checkedPrices(
  times: readonly unknown[],
  values: readonly unknown[],
  query: PriceQuery,
): PriceAnswer {
  if (times.length === 0) return { kind: "prices", prices: [] };

  const periods = periodsOf(times);
  if (periods === null) return invalidAnswer("times that are not ascending quarter hours or hours");
  const { fromS, toS } = secondsOf(query);
  if (periods.some(({ startS }) => startS < fromS || startS > toS))
    return invalidAnswer("prices for other days");
  if (!values.every(isPlausible))
    return invalidAnswer(`a price that is not between ${PLAUSIBLE.lowest} and ${PLAUSIBLE.highest} EUR/MWh`);

  const prices = periods.flatMap(({ startS, lengthS }, index) => {
    const value = values[index];
    if (typeof value !== "number") return [];
    const price = pricePerKwh(BigInt(Math.round(value * MICRO_PER_KWH)));
    return { startMs: startS * 1_000, endMs: (startS + lengthS) * 1_000, price };
  });
  const needsQuarters = !query.isHourly && !HOURLY_ZONES.includes(query.zone);
  const fault = patternFault(prices) ?? (needsQuarters ? repetitionFault(prices) : null);
  return fault === null ? { kind: "prices", prices } : invalidAnswer(fault);
}

/** Returns the failure for a response that is not usable. */
export function invalidAnswer(what: string): PriceAnswer {
  return { kind: "failed", code: "PRICES_SERVICE_INVALID", why: `sent ${what}` };
}

/** Returns the fields of a JSON object, or none if the body is something else. */
export function fieldsOf(body: string): Readonly<Record<string, unknown>> {
  try {
    return { ...JSON.parse(body) };
  } catch {
    return {};
  }
}

/** Returns how long each price applies, or null if the times are not on a usual grid. */
function periodsOf(times: readonly unknown[]): readonly { startS: number; lengthS: number }[] | null {
  if (!times.every((time): time is number => Number.isSafeInteger(time))) return null;
  const distances = times.slice(1).map((time, index) => time - (times[index] ?? 0));
  const stepS = Math.min(...distances);
  if (!STEPS_S.includes(stepS) || times.some((time) => time % stepS !== 0)) return null;

  // One day may be hourly and the next quarter-hourly. A longer distance is a step if it repeats, and otherwise a gap.
  return times.map((startS, index) => {
    const at = Math.min(index, distances.length - 1);
    const distance = distances[at] ?? stepS;
    const isRepeated = distances[at - 1] === distance || distances[at + 1] === distance;
    return { startS, lengthS: isRepeated && STEPS_S.includes(distance) ? distance : stepS };
  });
}

function isPlausible(value: unknown): boolean {
  return (
    value === null || (typeof value === "number" && value >= PLAUSIBLE.lowest && value <= PLAUSIBLE.highest)
  );
}

function patternFault(prices: readonly TimedPrice[]): string | null {
  let gaps = 0;
  let sameSinceMs = 0;
  for (const [index, { startMs, endMs, price }] of prices.entries()) {
    const before = prices[index - 1];
    if (before !== undefined && before.endMs < startMs) gaps += 1;
    if (before?.price !== price || before.endMs < startMs) sameSinceMs = startMs;
    if (endMs - sameSinceMs >= CONSTANT_MS) return "the same price for a whole day";
  }
  return gaps > MAX_GAPS ? `prices with ${gaps} gaps` : null;
}

/**
 * Finds a day whose quarter hours only repeat the price of their hour.
 *
 * @source https://github.com/bundesAPI/smard-api/issues/23
 */
function repetitionFault(prices: readonly TimedPrice[]): string | null {
  let repeatedMs = 0;
  for (const [index, { startMs, endMs, price }] of prices.entries()) {
    const differs = startMs % HOUR_MS !== 0 && prices[index - 1]?.price !== price;
    repeatedMs = differs || endMs - startMs === HOUR_MS ? 0 : repeatedMs + endMs - startMs;
    if (repeatedMs >= CONSTANT_MS) return "hourly prices in place of those of the quarter hours";
  }
  return null;
}
