/**
 * Validates a response of Energy-Charts. One implausible value refuses the whole response, because the weekly
 * tariff is a safer price than a guess.
 */
import type { TimedPrice } from "../../core/market/priceSpans.ts";
import { pricePerKwh } from "../../core/units.ts";
import type { PriceAnswer, PriceQuery } from "../../ports/prices.ts";

/** In EUR per MWh. These are about twice the limits of the European day-ahead auction, which can be raised. */
const PLAUSIBLE = { lowest: -1_500, highest: 10_000 } as const;
const STEPS_S = [900, 1_800, 3_600];
const DAY_S = 86_400;
/** The service counts days in the zone's local time, which is at most this far ahead of UTC. */
const ZONE_AHEAD_S = 2 * 3_600;
/** Each gap costs one more series in the ledger, which holds a limited number. */
const MAX_GAPS = 4;
/** An auction never gives the same price for a whole day, but a faulty service may send only zeros. */
const CONSTANT_MS = 23 * 3_600_000;
/** One EUR per MWh in millionths of a euro per kWh. */
const MICRO_PER_KWH = 1_000;

/** Returns the prices in a response body, or why they must not be published. */
export function readEnergyCharts(body: string, query: PriceQuery): PriceAnswer {
  const { license_info: licence, unit, unix_seconds: times, price: values } = fieldsOf(body);
  if (!Array.isArray(times) || !Array.isArray(values) || times.length !== values.length)
    return invalidAnswer("something other than a list of times and prices");
  if (typeof licence !== "string" || !/^CC BY 4\.0\b/.test(licence) || /private|prohibited/i.test(licence))
    return {
      kind: "failed",
      code: "PRICES_NOT_LICENSED",
      why: `does not offer the prices of ${query.zone} under CC BY 4.0`,
    };
  if (typeof unit !== "string" || unit.replaceAll(" ", "") !== "EUR/MWh")
    return invalidAnswer("prices in a unit other than EUR/MWh");
  if (times.length === 0) return { kind: "prices", prices: [] };
  const stepS = stepOf(times);
  if (stepS === null) return invalidAnswer("times that are not ascending quarter hours or hours");
  const firstS = Date.parse(query.first) / 1_000;
  const endS = Date.parse(query.last) / 1_000 + DAY_S;
  if (times[0] < firstS - ZONE_AHEAD_S || times.at(-1) > endS) return invalidAnswer("prices for other days");
  if (!values.every(isPlausible))
    return invalidAnswer(`a price that is not between ${PLAUSIBLE.lowest} and ${PLAUSIBLE.highest} EUR/MWh`);
  const prices = values.flatMap((value: number | null, index) => {
    if (value === null) return [];
    const price = pricePerKwh(BigInt(Math.round(value * MICRO_PER_KWH)));
    return { startMs: times[index] * 1_000, endMs: (times[index] + stepS) * 1_000, price };
  });
  const fault = patternFault(prices);
  return fault === null ? { kind: "prices", prices } : invalidAnswer(fault);
}

/** Returns the failure for a response that is not usable. */
export function invalidAnswer(what: string): PriceAnswer {
  return { kind: "failed", code: "PRICES_SERVICE_INVALID", why: `sent ${what}` };
}

function fieldsOf(body: string): Readonly<Record<string, unknown>> {
  try {
    return { ...JSON.parse(body) };
  } catch {
    return {};
  }
}

/** Returns the shortest distance between the times, or null if they are not on a usual grid. */
function stepOf(times: readonly unknown[]): number | null {
  if (!times.every((time): time is number => Number.isSafeInteger(time))) return null;
  const stepS = Math.min(...times.slice(1).map((time, index) => time - (times[index] ?? 0)));
  return STEPS_S.includes(stepS) && times.every((time) => time % stepS === 0) ? stepS : null;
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
