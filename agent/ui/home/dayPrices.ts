/** Arranges the street's price steps into the hours of a local day. */
import type { DayPricesView } from "../../api/household/now.ts";
import type { TariffStepView } from "../../api/tariff.ts";
import type { PriceName } from "../../core/membership/tariff.ts";
import { boundariesOf, type Street, startOf } from "./calendar.ts";
import { total } from "./sums.ts";

/** A stretch of time from `fromMs` until just before `toMs`. */
export type Span = { readonly fromMs: number; readonly toMs: number };
export type TimedStep = Span & Pick<TariffStepView, PriceName | "fee">;
/** A day's 23, 24 or 25 hours, and the steps that lie within it. */
export type PriceDay = Span & { readonly hours: readonly Span[]; readonly steps: readonly TimedStep[] };

/**
 * Returns the prices of today or tomorrow. Where a street uses dated prices, tomorrow has only those that are
 * already published, because the weekly prices would soon be replaced.
 *
 * @param ahead 0 for today and 1 for tomorrow
 */
export function priceDay(
  street: Street,
  { steps, publishedUntil }: Pick<DayPricesView, "steps" | "publishedUntil">,
  todayMs: number,
  ahead: 0 | 1,
): PriceDay {
  const [fromMs = 0, ...ends] = boundariesOf("day", todayMs, -ahead);
  const hours = ends.map((toMs, at) => ({ fromMs: ends[at - 1] ?? fromMs, toMs }));
  const toMs = ends.at(-1) ?? fromMs;
  const knownMs = ahead === 0 || publishedUntil === undefined ? toMs : startOf(street, publishedUntil);
  const timed = steps.map((step) => ({
    ...step,
    fromMs: Math.max(fromMs, startOf(street, step.from)),
    toMs: Math.min(toMs, knownMs, startOf(street, step.to)),
  }));
  return { fromMs, toMs, hours, steps: timed.filter((step) => step.fromMs < step.toMs) };
}

/** Returns the time-weighted average of a price in micro-coins per kWh, or null if the span has no such price. */
export function averagePrice(
  steps: readonly TimedStep[],
  name: PriceName | "fee",
  { fromMs, toMs }: Span,
): number | null {
  const parts = steps
    .filter((step) => step[name] !== null)
    .map((step) => ({
      ms: Math.min(toMs, step.toMs) - Math.max(fromMs, step.fromMs),
      micro: Number(step[name]),
    }))
    .filter(({ ms }) => ms > 0);
  return parts.length === 0
    ? null
    : total(parts.map(({ ms, micro }) => ms * micro)) / total(parts.map(({ ms }) => ms));
}
