/**
 * Combines the street's surplus, its forecast and the prices into the hours of the strip and one piece of
 * advice. Both come from the same figures, so they cannot contradict each other.
 *
 * @source docs/reference/forecast.md, "The advice"
 */
import type { ForecastView } from "../../api/household/forecast.ts";
import type { DayPricesView } from "../../api/household/now.ts";
import { type Street, startOf } from "../home/calendar.ts";
import { averagePrice, type Span, type TimedStep } from "../home/dayPrices.ts";

/** The least surplus that is worth running an appliance on. */
export const ENOUGH_W = 1_000;
/** Hours count as equally cheap if they differ by at most this share of the highest price. */
const PRICE_TOLERANCE = 0.05;
/** The last settled interval stands for the present until this many later intervals have ended. */
const MAX_INTERVALS_BEHIND = 2;

/** What a screen knows about the present. Times are those of the street's calendar. */
export type Situation = {
  readonly street: Street;
  readonly nowMs: number;
  readonly forecast: Pick<ForecastView, "last" | "hours">;
  readonly prices: Pick<DayPricesView, "steps" | "publishedUntil">;
  /** The surplus that no device has been granted, or null without the surplus signal. */
  readonly signalW: number | null;
  readonly ownSpareW: number | null;
  /** The curtailment order that binds the home now or next. */
  readonly order: { readonly kind: "consumption" | "generation"; readonly toMs: number } | null;
  readonly isFeedInRequested: boolean;
  readonly hasFault: boolean;
  readonly mayBuy: boolean;
  /** True if the supplier bills all energy, so that the neighbours' surplus saves nothing. */
  readonly isUnregistered?: boolean;
  /** What a buyer pays per shared kWh outside the ledger, in micro-coins. */
  readonly networkCharge?: number;
};

/** One column of the strip. The first one has the values of the present. */
export type Hour = Span & {
  readonly spareW: number | null;
  /** Where an additional kWh comes from. */
  readonly source: "own" | "neighbours" | "grid";
  /** What that kWh costs in micro-coins, or what it would otherwise earn. Null if that is not known. */
  readonly price: number | null;
  /** The part of the home's own surplus that earns the price. The supplier takes `all` of it without registration. */
  readonly part?: "sold" | "unsold" | "all";
};

export type Advice =
  | {
      readonly kind:
        | "fault"
        | "feed-in"
        | "no-credit"
        | "unregistered"
        | "own"
        | "learning"
        | "no-difference";
    }
  | { readonly kind: "consumption" | "generation"; readonly toMs: number }
  /** The best time is the span, which has begun for the kinds that end in `now`. */
  | (Span & { readonly kind: "surplus-now" | "cheap-now" })
  | (Span & { readonly kind: "surplus-later" | "cheap-later" });

export type Outlook = {
  readonly hours: readonly Hour[];
  readonly advice: Advice;
  /** The interval from which the first hour's surplus comes, or null if it comes from the surplus signal. */
  readonly settled: Span | null;
};

/** `cost` ranks the hours. It is null for an hour that cannot be recommended. */
type RankedHour = Hour & { readonly cost: number | null };

export function outlookOf(situation: Situation): Outlook {
  const { street, nowMs, forecast, prices, signalW, order, hasFault } = situation;
  const spanOf = (from: number, to: number) => ({ fromMs: startOf(street, from), toMs: startOf(street, to) });
  const { last } = forecast;
  const lastW = last !== null && isRecent(street, last.interval, nowMs) ? last.spareW : null;
  // An order comes from an earlier interval, so the present balance could seem to contradict it.
  const nowW = order !== null || hasFault ? null : (signalW ?? lastW);
  const steps = prices.steps.map((step) => ({ ...step, ...spanOf(step.from, step.to) }));
  const hours = forecast.hours
    .map(({ fromMs, toMs, spareW }) => ({
      ...spanOf(fromMs / street.intervalMs, toMs / street.intervalMs),
      spareW,
    }))
    .filter(({ toMs }) => toMs > nowMs)
    .map((hour, at) => {
      const isLimited = order !== null && hour.fromMs < order.toMs;
      const spareW = at === 0 ? nowW : isLimited ? null : hour.spareW;
      return ranked({ ...hour, spareW }, at === 0, steps, situation);
    });
  const settled = signalW === null && last !== null ? spanOf(last.interval, last.interval + 1) : null;
  return { hours, advice: adviceOf(hours, situation), settled };
}

/** Returns true while a settled interval stands for the present. */
export function isRecent(street: Street, interval: number, nowMs: number): boolean {
  return nowMs < startOf(street, interval + 2 + MAX_INTERVALS_BEHIND);
}

function ranked(
  hour: Span & Pick<Hour, "spareW">,
  isNow: boolean,
  steps: readonly TimedStep[],
  { street, nowMs, prices, ownSpareW, order, mayBuy, isUnregistered, networkCharge = 0 }: Situation,
): RankedHour {
  const isIsland = street.mode === "islanded";
  const hasSurplus = (hour.spareW ?? 0) >= ENOUGH_W;
  // On an island that is short of power, the neighbours need this home's surplus.
  const isOwn = isNow && order === null && (ownSpareW ?? 0) >= ENOUGH_W && (hasSurplus || !isIsland);
  const source = isOwn ? "own" : hasSurplus && mayBuy && !isUnregistered ? "neighbours" : "grid";
  const present = { fromMs: nowMs, toMs: nowMs + 1 };
  if (isIsland && source === "grid") return { ...hour, source, price: null, cost: null };
  if (averagePrice(steps, "fee", present) === null)
    return { ...hour, source, price: null, cost: source === "grid" ? 1 : 0 };
  const [trade, fee, sells, buys] = (["trade", "fee", "supplierSells", "supplierBuys"] as const).map((name) =>
    averagePrice(steps, name, isNow ? present : hour),
  );
  if (fee == null || sells == null || buys == null) return { ...hour, source, price: null, cost: null };
  // An auction's price is not known in advance, so it is ranked halfway between the supplier's prices.
  const traded = (trade ?? (sells + buys) / 2) + (isOwn ? 0 : fee + networkCharge);
  const isTraded = isOwn ? !hasSurplus && !isUnregistered : source === "neighbours";
  const cost = isTraded ? traded : !isOwn ? sells : isIsland ? 0 : buys;
  const isPublished =
    isNow || hour.toMs <= startOf(street, prices.publishedUntil ?? Number.POSITIVE_INFINITY);
  const price = isPublished && !(isTraded && trade === null) ? cost : null;
  const part = isUnregistered ? "all" : isTraded ? "sold" : "unsold";
  return { ...hour, source, price, ...(isOwn && { part }), cost: isPublished || isTraded ? cost : null };
}

function adviceOf(
  hours: readonly RankedHour[],
  { order, hasFault, isFeedInRequested, mayBuy, isUnregistered }: Situation,
): Advice {
  if (order !== null) return order;
  if (hasFault) return { kind: "fault" };
  if (isFeedInRequested) return { kind: "feed-in" };
  const costs = hours.flatMap(({ cost }) => cost ?? []);
  const limit = Math.min(...costs) + PRICE_TOLERANCE * Math.max(...costs.map(Math.abs));
  const cheap = hours.filter(({ cost }) => cost !== null && cost <= limit);
  const first = cheap.find(({ source }) => source !== "grid") ?? cheap[0];
  if (first?.source === "own") return { kind: "own" };
  if (!mayBuy) return { kind: "no-credit" };
  if (first === undefined || (first.source === "grid" && cheap.length === costs.length)) {
    if (isUnregistered) return { kind: "unregistered" };
    const isKnown = hours.every(({ spareW }) => (spareW ?? ENOUGH_W) < ENOUGH_W);
    return { kind: isKnown ? "no-difference" : "learning" };
  }
  let { toMs } = first;
  for (const hour of cheap) if (hour.fromMs === toMs && hour.source === first.source) toMs = hour.toMs;
  const why = first.source === "grid" ? "cheap" : "surplus";
  const span = { fromMs: first.fromMs, toMs } as const;
  return first === hours[0] ? { kind: `${why}-now`, ...span } : { kind: `${why}-later`, ...span };
}
