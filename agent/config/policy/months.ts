/** Converts local months such as `2027-03` and days such as `2027-03-28` to times and quarter hours. */
import type { QuarterHourRange } from "../../core/exchange/flows.ts";
import { QUARTER_HOUR_MS } from "../../core/region/quarterHours.ts";
import { dateAt, laterDate } from "../../input/calendar.ts";
import type { LocalTime } from "../../input/localTime.ts";

/** Matches a month of this century. */
export const MONTH = /^20\d\d-(0[1-9]|1[0-2])$/;

/** Returns the local month of a Unix time. */
export function monthAt(time: LocalTime, instantMs: number): string {
  return dateAt(time, instantMs, "month");
}

/** Returns the Unix time at which a local month begins. */
export function monthStartMs(time: LocalTime, month: string): number {
  return time.instantOf(`${month}-01`);
}

/** Returns the local days that overlap the period [`fromMs`, `toMs`). */
export function daysBetween(time: LocalTime, fromMs: number, toMs: number): readonly string[] {
  if (toMs <= fromMs) return [];
  const days: string[] = [];
  const last = dateAt(time, toMs - 1);
  for (let day = dateAt(time, fromMs); day <= last; day = laterDate(day, 1)) days.push(day);
  return days;
}

/** Returns the quarter hours of a local month. */
export function quarterHoursOfMonth(time: LocalTime, month: string): QuarterHourRange {
  return rangeOf(monthStartMs(time, month), monthStartMs(time, laterDate(month, 1)));
}

/** Returns the quarter hours of a local day, of which there are 92 or 100 when the clocks change. */
export function quarterHoursOfDay(time: LocalTime, day: string): QuarterHourRange {
  return rangeOf(time.instantOf(day), time.instantOf(laterDate(day, 1)));
}

function rangeOf(fromMs: number, toMs: number): QuarterHourRange {
  return { first: fromMs / QUARTER_HOUR_MS, count: (toMs - fromMs) / QUARTER_HOUR_MS };
}
