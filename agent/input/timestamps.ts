/** Parses the dates and times in a table's cells, and converts local times to instants across clock changes. */

import { DAY_MS, MINUTE_MS } from "../core/units.ts";
import { type Instants, LocalTime } from "./localTime.ts";

const TIME =
  /(?:^|[T ,]+)(\d{1,2}):([0-5]\d)(?::([0-5]\d)(?:[.,]\d+)?)? ?(?:([ap])\.?m\.?)? ?(?:(Z|UTC|GMT)|(?:UTC|GMT)?([+-])(\d\d):?(\d\d)?)?$/i;
const UNIX_TIME = /^\d{10}(\d{3})?$/;
/** A spreadsheet writes a date that has lost its format as the days since 30 December 1899. */
const SPREADSHEET_TIME = /^[3-6]\d{4}([.,]\d+)?$/;
const SPREADSHEET_DAY_OF_1970 = 25_569;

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
  instantsOf(wallMs: number): Instants;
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

/** Returns the converter for an IANA time zone. */
export function zoneNamed(name: string): Zone {
  const time = new LocalTime(name);
  return { name, instantsOf: (wallMs) => time.instantsOf(wallMs) };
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
