/** Formats times in the region's time zone, whatever the zone of the browser is. */

import { LocalTime } from "../../../input/localTime.ts";
import { locale } from "../../../ui/shared/locale.ts";
import type { Period } from "./periods.ts";

const HOUR_MS = 3_600_000;
const FORMATS = {
  clock: { hour: "numeric", minute: "2-digit" },
  moment: { day: "numeric", month: "short", hour: "numeric", minute: "2-digit" },
  zonedMoment: { day: "numeric", month: "short", hour: "numeric", minute: "2-digit", timeZoneName: "short" },
  fullMoment: { dateStyle: "medium", timeStyle: "short" },
  weekday: { weekday: "short", day: "numeric" },
  shortDay: { weekday: "short", day: "numeric", month: "short" },
  date: { day: "numeric", month: "short" },
  fullDate: { day: "numeric", month: "short", year: "numeric" },
  shortMonth: { month: "short" },
  month: { month: "long", year: "numeric" },
  year: { year: "numeric" },
} as const satisfies Record<string, Intl.DateTimeFormatOptions>;

export type TimeFormat = keyof typeof FORMATS;

/** A span of time in Unix milliseconds. It does not include its end. */
export type Span = { readonly fromMs: number; readonly toMs: number };

export let localTime = new LocalTime("UTC");
const formats = new Map<TimeFormat, Intl.DateTimeFormat>();

export function setTimeZone(timeZone: string): void {
  if (timeZone === localTime.zone) return;
  localTime = new LocalTime(timeZone);
  formats.clear();
}

/** Formats a time that is given in Unix milliseconds or in ISO 8601. */
export function time(format: TimeFormat, at: number | string): string {
  return formatOf(format).format(new Date(at));
}

/** Returns the region's calendar date at a time, such as `2027-03-01`. */
export function dateAt(ms: number): string {
  return localTime.textOf(ms).slice(0, 10);
}

/** Names a day or a shorter span. The zone is added around a clock change, where a time can occur twice. */
export function spanText({ fromMs, toMs }: Span): string {
  if (isWholeDay({ fromMs, toMs })) return time("shortDay", fromMs);
  const isNearChange =
    localTime.offsetMinutesAt(fromMs - HOUR_MS) !== localTime.offsetMinutesAt(toMs + HOUR_MS);
  if (isNearChange) return `${time("zonedMoment", fromMs)} – ${time("zonedMoment", toMs)}`;
  return formatOf("moment").formatRange(fromMs, toMs);
}

export function periodText({ unit, first, last }: Period): string {
  return unit === "twoDays" || unit === "week"
    ? daysText(first, last)
    : time(unit, localTime.instantOf(first));
}

/** Names the days from one calendar date to another. */
export function daysText(first: string, last: string): string {
  return formatOf("fullDate").formatRange(localTime.instantOf(first), localTime.instantOf(last));
}

/** Names a month that is given as `2027-03`. */
export function monthText(month: string): string {
  return time("month", localTime.instantOf(`${month}-01`));
}

/** Formats a local time in ISO 8601 with its offset, so that the hours of a clock change stay distinct. */
export function isoText(at: number | string): string {
  const ms = new Date(at).getTime();
  const offset = localTime.offsetMinutesAt(ms);
  const offsetText = new Date(Math.abs(offset) * 60_000).toISOString().slice(11, 16);
  return `${localTime.textOf(ms).replace(" ", "T")}${offset < 0 ? "-" : "+"}${offsetText}`;
}

function isWholeDay({ fromMs, toMs }: Span): boolean {
  const startOf = (ms: number) => localTime.instantOf(dateAt(ms));
  return startOf(fromMs) === fromMs && startOf(toMs) === toMs && dateAt(toMs - 1) === dateAt(fromMs);
}

function formatOf(name: TimeFormat): Intl.DateTimeFormat {
  const format =
    formats.get(name) ?? new Intl.DateTimeFormat(locale, { ...FORMATS[name], timeZone: localTime.zone });
  formats.set(name, format);
  return format;
}
