/** Reads the months, days and times that people type into options, forms and tables. */

import { dateAt, laterDate } from "./calendar.ts";
import type { LocalTime } from "./localTime.ts";
import { msg } from "./message.ts";
import { dateReader, type Parsed } from "./valueParsers.ts";

/** How much a text states: a month, a day, a day with a local time, or a day with a time and a UTC offset. */
export type TimeForm = "month" | "day" | "local" | "offset";

export type TypedTime = {
  readonly form: TimeForm;
  /** The month (`2027-01`) or the day (`2027-01-31`) that the text names. */
  readonly date: string;
  /** The instant in Unix milliseconds. A month or a day stands for its start. */
  readonly atMs: number;
};

export type TimeContext = {
  /** The time zone of a text without a UTC offset. The default is UTC. */
  readonly time?: LocalTime;
  /** The present. `today` and `yesterday` are accepted only if it is given. */
  readonly nowMs?: number;
  /** Reads the day, for example in the order that the rest of its column uses. */
  readonly readDate?: (text: string) => Parsed<string>;
};

/** A time of day without a date, from `0:00` to `23:59`. */
export const TIME_OF_DAY = /^([01]?\d|2[0-3]):[0-5]\d$/;

const DAY_AND_CLOCK = /^([^:]*?)(?:[T ]+(\d?\d:\d\d)(:\d\d(?:\.\d+)?)?(?:\.0+)?(Z|[+-]\d\d:\d\d)?)?$/;
const MONTH = /^\d{4}-\d\d$/;
const DAYS_BACK = ["today", "yesterday"];
const MAX_CHARACTERS = 60;

/** Returns true for `today` and `yesterday`. */
export function isRelativeDay(text: string): boolean {
  return DAYS_BACK.includes(text);
}

/** Reads a text such as `2027-01`, `31.01.2027`, `today 6:00` or `2027-01-31T06:00:00+01:00`. */
export function readTime(text: string, context: TimeContext = {}): Parsed<TypedTime> {
  const parts = text.length > MAX_CHARACTERS ? null : DAY_AND_CLOCK.exec(text.trim());
  if (parts === null) return invalidTime(text);
  const [, written = "", clock, seconds = "", offset] = parts;
  const day = dayOf(written, context);
  if (!("value" in day)) return day;
  const local = `${day.value}T${(clock ?? "0:00").padStart("00:00".length, "0")}${seconds}`;
  const statedMs = Date.parse(`${local}${offset ?? "Z"}`);
  if (Number.isNaN(statedMs)) return invalidTime(text);
  if (offset !== undefined) return { value: { form: "offset", date: day.value, atMs: statedMs } };
  if (clock?.startsWith("24")) return invalidTime(text);
  const atMs = context.time?.instantOf(local) ?? statedMs;
  if (clock === undefined && MONTH.test(written)) return { value: { form: "month", date: written, atMs } };
  return { value: { form: clock === undefined ? "day" : "local", date: day.value, atMs } };
}

/** Returns null unless the text is valid and has one of the forms. The caller then explains what it needs. */
export function timeIn(forms: readonly TimeForm[], text: string, context?: TimeContext): TypedTime | null {
  const read = readTime(text, context);
  return "value" in read && forms.includes(read.value.form) ? read.value : null;
}

function dayOf(text: string, { time, nowMs, readDate = readFullDate }: TimeContext): Parsed<string> {
  if (nowMs === undefined || !isRelativeDay(text)) return readDate(MONTH.test(text) ? `${text}-01` : text);
  const today = time === undefined ? new Date(nowMs).toISOString().slice(0, 10) : dateAt(time, nowMs);
  return { value: laterDate(today, -DAYS_BACK.indexOf(text)) };
}

/** Requires a year of four digits, because the year in `27-01-31` could come first or last. */
function readFullDate(text: string): Parsed<string> {
  return /\d{4}/.test(text) ? dateReader([])(text) : invalidTime(text);
}

function invalidTime(text: string): Parsed<never> {
  return {
    message: msg`${text.slice(0, MAX_CHARACTERS)} is not a valid time`,
    fix: msg`use a format such as 2027-07-01 or 2027-07-01 14:15`,
  };
}
