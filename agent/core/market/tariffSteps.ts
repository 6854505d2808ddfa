/**
 * Lists the price steps that a policy's tariff gives for a range of intervals. The signed policy holds only
 * the weekly pattern, so that one policy can last for years.
 *
 * @source docs/reference/protocol/tariffs.md, "Prices of an interval"
 */
import type { Policy, PriceStep } from "../membership/policy.ts";
import {
  MINUTES_PER_DAY,
  MINUTES_PER_WEEK,
  type PolicyTariff,
  PRICE_NAMES,
  type Prices,
} from "../membership/tariff.ts";
import { intervalIndex, MINUTE_MS } from "../units.ts";
import { stepAt } from "./policy.ts";
import { datedPrices, marketPriceAt, type PublishedSeries, seriesEnd } from "./priceSeries.ts";

/** The intervals `[from, to)`, and the length of each. */
export type TariffRange = { readonly from: number; readonly to: number; readonly intervalMs: number };

/** Unix time began on a Thursday, three days after a Monday. */
const EPOCH_MINUTE_OF_WEEK = 3 * MINUTES_PER_DAY;
/**
 * Weekly prices are listed for at most this long at a time, which bounds the work for a meter that was unread
 * for years. It exceeds the 39 days for which the state holds dated prices.
 */
const MAX_LISTED_MS = 42 * MINUTES_PER_DAY * MINUTE_MS;

/** Returns how many minutes a tariff's time zone is ahead of UTC in an interval. */
export function offsetMinutesAt({ offsets }: Pick<PolicyTariff, "offsets">, at: number): number {
  return (offsets.findLast(({ from }) => from <= at) ?? offsets[0])?.minutes ?? 0;
}

/** Returns the minute of the local week in which an interval starts. Minute 0 is Monday at 00:00. */
export function minuteOfWeek(tariff: Pick<PolicyTariff, "offsets">, at: number, intervalMs: number): number {
  const minute =
    Math.floor((at * intervalMs) / MINUTE_MS) + offsetMinutesAt(tariff, at) + EPOCH_MINUTE_OF_WEEK;
  return minute % MINUTES_PER_WEEK;
}

/** Returns the target mix that a policy has for an interval. */
export function mixTargetAt(
  { tariff, mixTarget }: Policy,
  at: number,
  intervalMs: number,
): Policy["mixTarget"] {
  if (tariff === undefined) return mixTarget;
  const minute = minuteOfWeek(tariff, at, intervalMs) % MINUTES_PER_DAY;
  return tariff.mix.findLast((entry) => entry.minute <= minute)?.target ?? mixTarget;
}

/**
 * Splits off the last 42 days of a longer range. {@link weeklySteps} lists that part in full, which dated
 * prices need.
 */
export function splitForListing(range: TariffRange): readonly TariffRange[] {
  const recent = range.to - Math.ceil(MAX_LISTED_MS / range.intervalMs);
  if (recent <= range.from) return [range];
  return [
    { ...range, to: recent },
    { ...range, from: recent },
  ];
}

/**
 * Returns the price steps of a weekly tariff in a range. The first step starts with the range. Only the first
 * 42 days are listed, because later ones repeat the same prices.
 */
export function weeklySteps(
  tariff: PolicyTariff,
  { from, to, intervalMs }: TariffRange,
): readonly PriceStep[] {
  const steps: PriceStep[] = [];
  const end = Math.min(to, from + Math.ceil(MAX_LISTED_MS / intervalMs));

  for (let at = from; at < end;) {
    const minute = minuteOfWeek(tariff, at, intervalMs);
    const index = tariff.week.findLastIndex((entry) => entry.minute <= minute);
    const entry = tariff.week[index];
    if (entry === undefined) throw new RangeError("a weekly tariff must start at minute 0");
    addStep(steps, at, entry);

    // The step ends with its entry, or earlier if the local clocks change, which shifts the week against UTC.
    const minutesLeft = (tariff.week[index + 1]?.minute ?? MINUTES_PER_WEEK) - minute;
    const entryEndMs = (Math.floor((at * intervalMs) / MINUTE_MS) + minutesLeft) * MINUTE_MS;
    const clockChange = tariff.offsets.find((offset) => offset.from > at)?.from ?? to;
    // Beyond 2⁵³ ms the arithmetic is inexact, and the loop must still advance.
    at = Math.max(at + 1, Math.min(Math.ceil(entryEndMs / intervalMs), clockChange));
  }

  return steps;
}

/**
 * Returns a copy of a policy for a range, with the dated prices in its steps, and with the target mix of the
 * range's first interval.
 *
 * @param policy a policy whose price steps cover the range
 */
export function withTariffApplied(
  policy: Policy,
  { dated }: PolicyTariff,
  series: readonly PublishedSeries[],
  range: TariffRange,
): Policy {
  const published = series.filter(
    (one) => one.publisher === dated?.publisher && one.from < range.to && seriesEnd(one) > range.from,
  );

  const prices: PriceStep[] = [];
  for (const at of changesIn(policy, published, range)) {
    const usual = stepAt(policy, intervalIndex(at));
    const market = dated && marketPriceAt(published, dated.publisher, at);
    addStep(
      prices,
      at,
      dated === null || market === null ? usual : datedPrices(policy, dated, market, usual),
    );
  }

  return {
    ...policy,
    from: intervalIndex(range.from),
    to: intervalIndex(range.to),
    prices,
    mixTarget: mixTargetAt(policy, range.from, range.intervalMs),
  };
}

/** Returns the intervals of a range in which a price can change, in ascending order. */
function changesIn(
  { prices }: Policy,
  series: readonly PublishedSeries[],
  { from, to }: TariffRange,
): readonly number[] {
  if (to - from === 1) return [from];
  const dated = series.flatMap((one) => [
    ...one.prices.map((_, index) => one.from + index * one.step),
    seriesEnd(one),
  ]);
  const inside = [...prices.map((step) => step.from), ...dated].filter((at) => from < at && at < to);
  return [from, ...new Set(inside.sort((one, other) => one - other))];
}

function addStep(steps: PriceStep[], from: number, prices: Prices): void {
  const last = steps.at(-1);
  if (last !== undefined && PRICE_NAMES.every((name) => last[name] === prices[name])) return;
  const { trade, supplierSells, supplierBuys } = prices;
  steps.push({ from: intervalIndex(from), trade, supplierSells, supplierBuys });
}
