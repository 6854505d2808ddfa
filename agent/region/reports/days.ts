/** Counts in the days of a region's time zone, which have 23 or 25 hours when the clocks change. */
import { dateAt, laterDate } from "../../input/calendar.ts";
import { LocalTime } from "../../input/localTime.ts";
import type { Region } from "../region.ts";
import type { ReportPeriod } from "./reportsApi.ts";

/** The time from `fromMs` up to, but not including, `untilMs`. */
export type TimeRange = { readonly fromMs: number; readonly untilMs: number };

type Zoned = Pick<Region, "settings">;

/** A converter takes long to create, and a process has only one region. */
const converters = new Map<string, LocalTime>();

/** Returns the day that contains an instant. */
export function dayAt(region: Zoned, atMs: number): string {
  return dateAt(localTimeOf(region.settings.timeZone), atMs);
}

/** Formats an ISO 8601 time as local time, such as `2027-03-28 03:00:00`. */
export function localText(timeZone: string, time: string): string {
  return localTimeOf(timeZone).textOf(Date.parse(time));
}

/** Returns the first instant of a day. */
export function startOf(region: Zoned, day: string): number {
  return localTimeOf(region.settings.timeZone).instantOf(day);
}

/** Returns the time of a day. */
export function rangeOf(region: Zoned, day: string): TimeRange {
  return rangeOfPeriod(region, { from: day, to: laterDate(day, 1) });
}

/** Returns the time of a period. */
export function rangeOfPeriod(region: Zoned, { from, to }: ReportPeriod): TimeRange {
  return { fromMs: startOf(region, from), untilMs: startOf(region, to) };
}

/** Lists the days of a period. */
export function daysOf({ from, to }: ReportPeriod): readonly string[] {
  const days: string[] = [];
  for (let day = from; day < to; day = laterDate(day, 1)) days.push(day);
  return days;
}

function localTimeOf(timeZone: string): LocalTime {
  const converter = converters.get(timeZone) ?? new LocalTime(timeZone);
  converters.set(timeZone, converter);
  return converter;
}
