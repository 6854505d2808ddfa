/**
 * Converts local calendar days and months to ledger intervals. An interval belongs to the day on which it
 * starts.
 */
import type { Period } from "../core/ledger/reports/statement.ts";
import { type IntervalIndex, intervalIndex } from "../core/units.ts";
import type { LocalTime } from "./localTime.ts";

const LENGTH_OF = { day: "2027-01-01".length, month: "2027-01".length } as const;

export type CalendarUnit = keyof typeof LENGTH_OF;

/** A day (`2027-01-01`) or a month (`2027-01`) with its intervals. */
export type DatedPeriod = Period & { readonly date: string };

/** Returns whether a day (`2027-02-28`) or a month (`2027-02`) exists in the calendar. */
export function isDate(date: string): boolean {
  if (!/^\d{4}-\d\d(-\d\d)?$/.test(date)) return false;
  const atMs = Date.parse(date);
  return Number.isFinite(atMs) && new Date(atMs).toISOString().startsWith(date);
}

/** Adds `count` days to a day, or `count` months to a month. `count` may be negative. */
export function laterDate(date: string, count: number): string {
  const later = new Date(date);
  if (date.length === LENGTH_OF.month) later.setUTCMonth(later.getUTCMonth() + count);
  else later.setUTCDate(later.getUTCDate() + count);
  return later.toISOString().slice(0, date.length);
}

/** Returns the local day or month that contains an instant. */
export function dateAt(time: LocalTime, instantMs: number, unit: CalendarUnit = "day"): string {
  return time.textOf(instantMs).slice(0, LENGTH_OF[unit]);
}

/** Returns the first interval that starts at or after an instant. */
export function intervalFrom(instantMs: number, intervalMs: number): IntervalIndex {
  return intervalIndex(Math.max(0, Math.ceil(instantMs / intervalMs)));
}

/** Returns the first interval that starts at or after the local midnight at which a day or month begins. */
export function firstOfDate(time: LocalTime, date: string, intervalMs: number): IntervalIndex {
  return intervalFrom(time.instantOf(`${date}-01`.slice(0, LENGTH_OF.day)), intervalMs);
}

/**
 * Returns the intervals of a day or month. A day has 23 or 25 hours when daylight saving time starts or ends.
 */
export function periodOfDate(time: LocalTime, date: string, intervalMs: number): DatedPeriod {
  return {
    date,
    from: firstOfDate(time, date, intervalMs),
    to: firstOfDate(time, laterDate(date, 1), intervalMs),
  };
}

/** Splits a period into days or months, in order. The first and last are clipped to the period. */
export function periodsBy(
  unit: CalendarUnit,
  time: LocalTime,
  period: Period,
  intervalMs: number,
): readonly DatedPeriod[] {
  const periods: DatedPeriod[] = [];
  let { from } = period;
  for (let date = dateAt(time, from * intervalMs, unit); from < period.to; date = laterDate(date, 1)) {
    const to = intervalIndex(Math.min(periodOfDate(time, date, intervalMs).to, period.to));
    if (to <= from) continue;
    periods.push({ date, from, to });
    from = to;
  }
  return periods;
}
