/**
 * Computes weekly and dated prices and the replacement of policies, independently of the production code.
 * @source docs/reference/protocol/tariffs.md
 */
import type { PublishedSeries } from "../../../../agent/core/market/priceSeries.ts";
import type { Policy, PriceStep } from "../../../../agent/core/membership/policy.ts";
import { intervalIndex, pricePerKwh } from "../../../../agent/core/units.ts";
import { down, highest, lowest } from "../integers.ts";

/** Returns the minute of the local week, counted from Monday at 00:00. */
export function localMinuteOfWeek(unixMs: number, offsetMinutes: number): number {
  const local = new Date(unixMs + offsetMinutes * 60_000);
  return ((local.getUTCDay() + 6) % 7) * 1_440 + local.getUTCHours() * 60 + local.getUTCMinutes();
}

/** Returns the weekly prices of an interval, or undefined if the policy has price steps. */
export function weeklyStep(
  { tariff, to, afterEnd }: Policy,
  interval: number,
  intervalMs: number,
): PriceStep | undefined {
  if (tariff === undefined) return undefined;
  const at = afterEnd === "last-price" ? Math.min(interval, to - 1) : interval;
  const minute = localMinuteOfWeek(
    at * intervalMs,
    tariff.offsets.findLast(({ from }) => from <= at)!.minutes,
  );
  const entry = tariff.week.findLast((one) => one.minute <= minute);
  return entry && { ...entry, from: intervalIndex(interval) };
}

/** Returns the market price that the policy's publisher stated last for an interval, if it stated any. */
export function marketPrice(
  { tariff }: Policy,
  series: readonly PublishedSeries[],
  interval: number,
): bigint | undefined {
  return series
    .filter(({ publisher }) => publisher === tariff?.dated?.publisher)
    .flatMap(({ from, step, prices }) => prices[Math.floor((interval - from) / step)] ?? [])
    .at(-1);
}

/** Replaces each price for which the policy has a formula. */
export function withMarketPrice(
  { tariff, floor, cap }: Policy,
  step: PriceStep,
  market: bigint | undefined,
): PriceStep {
  const priceOf = (name: "trade" | "supplierSells" | "supplierBuys") => {
    const formula = tariff?.dated?.[name];
    if (!formula || market === undefined) return step[name];
    const derived = down(market * BigInt(formula.permille), 1_000n) + formula.markup;
    return pricePerKwh(lowest(highest(derived, floor), cap));
  };
  return {
    ...step,
    trade: priceOf("trade"),
    supplierSells: priceOf("supplierSells"),
    supplierBuys: priceOf("supplierBuys"),
  };
}

/** Returns true if two policies have an interval in common. */
export function doOverlap(one: Policy, other: Policy): boolean {
  return one.from < other.to && other.from < one.to;
}

/** Adds a policy, and ends those that it overlaps at its start. */
export function withReplaced(policies: readonly Policy[], next: Policy): readonly Policy[] {
  const ended = policies.map((old) => (doOverlap(old, next) ? { ...old, to: next.from } : old));
  return [...ended.filter(({ from, to }) => from < to), next];
}
