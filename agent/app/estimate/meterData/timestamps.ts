/** Parses the dates and times of meter data, and converts local times to instants across clock changes. */

import { DAY_MS, MINUTE_MS } from "../../../core/units.ts";
import { LocalTime } from "../../../input/localTime.ts";
import { DATE_ORDERS, type DateOrder, dateReader } from "../../../input/valueParsers.ts";
import { invalidData, quoted } from "../estimateError.ts";

const TIME =
  /(?:^|[T ,]+)(\d{1,2}):([0-5]\d)(?::([0-5]\d)(?:[.,]\d+)?)? ?(?:([ap])\.?m\.?)? ?(?:(Z|UTC|GMT)|(?:UTC|GMT)?([+-])(\d\d):?(\d\d)?)?$/i;
/** In a date with points, the day comes first. */
const DOTTED_DATE = /^\d\d?\. ?\d\d?\./;
const UNIX_TIME = /^\d{10}(\d{3})?$/;
/** A spreadsheet writes a date that has lost its format as the days since 30 December 1899. */
const SPREADSHEET_TIME = /^[3-6]\d{4}([.,]\d+)?$/;
const SPREADSHEET_DAY_OF_1970 = 25_569;
/** Interval meters are younger than the first of these years, so other years are typing errors. */
const YEARS = /^(199\d|20\d\d)-/;

/** The time of a row, before the order of day and month is known. */
export type Timestamp = {
  readonly line: number;
  readonly date: string;
  readonly minuteOfDay: number;
  /** The minutes ahead of UTC, or null for a local time. */
  readonly offsetMinutes: number | null;
};

/** Converts a local time, written as if it were UTC, to the instants at which the clocks show it. */
export type Zone = {
  readonly name: string;
  /** Returns two instants for a repeated time. For a skipped time it uses the offset before the change. */
  instantsOf(wallMs: number): { readonly first: number; readonly second?: number; readonly isSkipped?: true };
};

/** Splits a cell into its date and its time. A date alone means midnight. Returns null for an invalid time. */
export function timestampOf(text: string, line: number): Timestamp | null {
  const found = TIME.exec(text);
  if (found === null) return withoutTimeOfDay(text, line);
  const [, hours, minutes, seconds = "0", half, utc, sign, offsetHours, offsetPart = "0"] = found;
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (/p/i.test(half) ? 12 : 0);
  const minuteOfDay = hour * 60 + Number(minutes) + Math.round(Number(seconds) / 60);
  if (minuteOfDay > 24 * 60) return null;
  const offset = (sign === "-" ? -1 : 1) * (Number(offsetHours) * 60 + Number(offsetPart));
  const offsetMinutes = utc !== undefined ? 0 : sign === undefined ? null : offset;
  const written = text.slice(0, found.index);
  const date = SPREADSHEET_TIME.test(written) ? (withoutTimeOfDay(written, line)?.date ?? written) : written;
  return { line, date, minuteOfDay, offsetMinutes };
}

/**
 * Returns the midnight of each date, written as if it were UTC. If both orders of day and month give valid
 * dates, the order that gives consecutive days applies, and otherwise `usual`.
 *
 * @param lines the first line of each distinct date
 * @throws EstimateError `ESTIMATE_DATA_INVALID`
 */
export function midnightsOf(
  path: string,
  lines: ReadonlyMap<string, number>,
  { given, usual }: { readonly given: DateOrder | undefined; readonly usual: DateOrder | undefined },
): ReadonlyMap<string, number> {
  const dates = [...lines.keys()];
  const known = given ?? (dates.some((date) => DOTTED_DATE.test(date)) ? "dmy" : undefined);
  const readings = (known === undefined ? DATE_ORDERS : [known]).map((order) => {
    const days = dates.map(dateReader([], order)).map((day) => ("value" in day ? day.value : ""));
    const midnights = days.map((day) => (YEARS.test(day) ? Date.parse(day) : Number.NaN));
    return { order, midnights, invalid: midnights.findIndex(Number.isNaN) };
  });
  const valid = readings.filter(({ invalid }) => invalid < 0);
  const differing = dates.find((_, at) => valid[0]?.midnights[at] !== valid.at(-1)?.midnights[at]);
  const consecutive = valid.filter(({ midnights }) => areConsecutive(midnights));
  const chosen =
    differing === undefined
      ? valid[0]
      : consecutive.length === 1
        ? consecutive[0]
        : valid.find(({ order }) => order === usual);
  if (chosen !== undefined) return new Map(dates.map((date, at) => [date, chosen.midnights[at] ?? 0]));
  const date = differing ?? dates[Math.max(...readings.map(({ invalid }) => invalid))] ?? "";
  const place = { path, line: lines.get(date) ?? 1 };
  throw differing === undefined
    ? invalidData(
        place,
        `${quoted(date)} is not a valid date`,
        "use a format such as 2026-01-31 or 31.01.2026",
      )
    : invalidData(
        place,
        `in ${quoted(date)}, the day or the month could come first`,
        "add --dates dmy or --dates mdy",
      );
}

/** Returns the converter for an IANA time zone. It looks up one offset for each day, which is much faster. */
export function zoneNamed(name: string): Zone {
  const time = new LocalTime(name);
  const offsets = new Map<number, number>();
  const offsetAt = (instantMs: number) => time.offsetMinutesAt(instantMs) * MINUTE_MS;
  const offsetOnDay = (day: number) => {
    const offset = offsets.get(day) ?? offsetAt(day * DAY_MS);
    offsets.set(day, offset);
    return offset;
  };
  const instantsOf: Zone["instantsOf"] = (wallMs) => {
    const day = Math.floor(wallMs / DAY_MS);
    const [before, after] = [offsetOnDay(day - 1), offsetOnDay(day + 2)];
    if (before === after) return { first: wallMs - before };
    const [first, second] = [before, after]
      .filter((offset) => offsetAt(wallMs - offset) === offset)
      .map((offset) => wallMs - offset);
    if (first === undefined) return { first: wallMs - before, isSkipped: true };
    return second === undefined ? { first } : { first, second };
  };
  return { name, instantsOf };
}

/** Returns the converter for an offset such as `+01:00`, or null for any other text. */
export function fixedZone(name: string): Zone | null {
  const [, sign, hours, minutes = "0"] = /^(?:UTC)?([+-])(0?\d|1[0-4])(?::([0-5]\d))?$/.exec(name) ?? [];
  if (sign === undefined) return null;
  const offsetMs = (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * MINUTE_MS;
  return { name, instantsOf: (wallMs) => ({ first: wallMs - offsetMs }) };
}

function withoutTimeOfDay(text: string, line: number): Timestamp | null {
  const isUnix = UNIX_TIME.test(text);
  if (!isUnix && !SPREADSHEET_TIME.test(text))
    return /^\d|\d$/.test(text) && !text.includes(":")
      ? { line, date: text, minuteOfDay: 0, offsetMinutes: null }
      : null;
  const ms = isUnix
    ? Number(text.padEnd(13, "0"))
    : (Number(text.replace(",", ".")) - SPREADSHEET_DAY_OF_1970) * DAY_MS;
  const date = new Date(ms).toISOString().slice(0, 10);
  return { line, date, minuteOfDay: Math.round((ms % DAY_MS) / MINUTE_MS), offsetMinutes: isUnix ? 0 : null };
}

function areConsecutive(midnights: readonly number[]): boolean {
  return Math.max(...midnights) - Math.min(...midnights) < new Set(midnights).size * DAY_MS;
}
