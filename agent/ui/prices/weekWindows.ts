/** Turns one of a week's prices into the windows that the price form shows. */
import type { TypedWindow } from "../../config/policy/tariffRequest.ts";
import type { PriceName } from "../../core/membership/tariff.ts";
import type { WeekEntry } from "../../web/prices/priceViews.ts";
import { clock, DAYS, type DaySpan, daySpans, MINUTES_PER_DAY } from "./weekLines.ts";

/**
 * Returns the price that applies for the longest time, and windows for all other times. Days with the same hours and
 * price share a window. Prices are in micro-units.
 */
export function weekWindows(
  week: readonly WeekEntry[],
  name: PriceName,
): { readonly usual: string; readonly windows: readonly TypedWindow[] } {
  const days = Array.from({ length: DAYS }, (_, day) => overMidnight(daySpans(week, name, day)));
  const minutes = new Map<string, number>();
  for (const { from, to, micro } of days.flat())
    minutes.set(micro, (minutes.get(micro) ?? 0) + to - from + (to < from ? MINUTES_PER_DAY : 0));
  const [usual = "0"] = [...minutes].sort(([, one], [, other]) => other - one).map(([micro]) => micro);
  const windows = new Map<string, TypedWindow>();
  for (const [day, spans] of days.entries())
    for (const { from, to, micro: price } of spans.filter(({ micro }) => micro !== usual)) {
      const key = [from, to, price].join();
      const hours = { from: clock(from), to: clock(to % MINUTES_PER_DAY) };
      windows.set(key, { days: [...(windows.get(key)?.days ?? []), day], ...hours, price });
    }
  return { usual, windows: [...windows.values()] };
}

/** Joins the first and the last span of a day if they have the same price. */
function overMidnight(spans: readonly DaySpan[]): readonly DaySpan[] {
  const first = spans[0];
  const last = spans.at(-1);
  if (!first || !last || first === last || first.micro !== last.micro) return spans;
  return [...spans.slice(1, -1), { ...last, to: first.to }];
}
