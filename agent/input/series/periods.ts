/**
 * Reads rows that state their own start and end, which may be times, days or months. Programs write an end in many
 * ways: as the start of the next row, as the last minute or the last day, or as 00:00 under the date of the start.
 *
 * @source docs/reference/operator-files.md
 */

import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../core/units.ts";
import { normalisedCell } from "../tableFile.ts";
import { timestampOf, type Zone } from "../timestamps.ts";
import type { RowTime, TimeColumns } from "./rowTimes.ts";

/** The number of parsed cells that are remembered, which covers a year of quarter hours. */
const MAX_REMEMBERED = 40_000;
/** Longer than any time. Cutting a cell here bounds the work of the patterns that parse it. */
const MAX_CHARACTERS = 60;
const MONTH = /^\d{4}-\d\d$/;

export type PeriodContext = {
  readonly zone: Zone;
  /** Returns the midnight of a date, written as if it were UTC. */
  readonly midnightOf: (date: string) => number;
  /** True if an end that is a day or a month belongs to its row. */
  readonly endsOnLastDay: boolean;
};

/** Returns a function that reads a row's start with its `end`, or null if either is not a time. */
export function periodReader({ at: [startAt = 0], endAt }: TimeColumns) {
  // Each metering point repeats the times of the others.
  const known = new Map<string, RowTime | null>();
  const timeIn = (cell = "") => {
    const time = known.get(cell) ?? parsed(cell);
    if (known.size < MAX_REMEMBERED) known.set(cell, time);
    return time;
  };

  return (cells: readonly string[], line: number): RowTime | null => {
    const start = timeIn(cells[startAt]);
    const end = timeIn(cells[endAt]);
    if (start === null || end === null) return null;
    const { date, minuteOfDay, offsetMinutes, form } = start;
    return { line, date, minuteOfDay, offsetMinutes, form, end };
  };
}

/**
 * Returns true if a row begins and ends on one date, or if rows of whole months end on the month's last day and
 * no row begins on the date on which another one ends.
 *
 * @param groups the rows of each metering point
 */
export function endsOnLastDay(
  groups: readonly (readonly RowTime[])[],
  midnightOf: PeriodContext["midnightOf"],
): boolean {
  const daysOfGroups = groups.map((times) =>
    times
      .filter((time) => endsAtDate(time, midnightOf))
      .map(({ date, end }) => ({ fromMs: midnightOf(date), toMs: midnightOf(end?.date ?? date) })),
  );
  const days = daysOfGroups.flat();

  const isFirst = (midnightMs: number) => new Date(midnightMs).getUTCDate() === 1;
  const areJoined = (rows: typeof days) => {
    const starts = new Set(rows.map(({ fromMs }) => fromMs));
    return rows.some(({ toMs }) => starts.has(toMs));
  };
  return (
    days.some(({ fromMs, toMs }) => fromMs === toMs) ||
    (days.some(({ fromMs, toMs }) => isFirst(fromMs) && isFirst(toMs + DAY_MS)) &&
      !daysOfGroups.some(areJoined))
  );
}

/** Returns the instant at which a row ends, or undefined if that is not after its start. */
export function periodEndMs(time: RowTime, startMs: number, context: PeriodContext): number | undefined {
  const { zone, midnightOf } = context;
  const { end = time } = time;
  const writtenMs = (one: RowTime) =>
    midnightOf(one.date) + (one.minuteOfDay - (one.offsetMinutes ?? 0)) * MINUTE_MS;
  const endMs = writtenMs(end) + omittedMs(time, end, context);

  // A short row keeps its written length, because some programs write its end without the clock change.
  const lengthMs = endMs - writtenMs(time);
  const isComparable = (time.offsetMinutes === null) === (end.offsetMinutes === null);
  if (isComparable && lengthMs > 0 && lengthMs <= HOUR_MS) return startMs + lengthMs;

  if (end.offsetMinutes !== null) return endMs > startMs ? endMs : undefined;
  const { first, second = first } = zone.instantsOf(endMs);
  return [first, second].find((instantMs) => instantMs > startMs);
}

/** Returns the time from an end as it is written to the end that it means. */
function omittedMs(time: RowTime, end: RowTime, { midnightOf, endsOnLastDay }: PeriodContext): number {
  if (end.minuteOfDay % 5 === 4) return MINUTE_MS;
  if (closesDay(time, midnightOf)) return DAY_MS;
  if (end.form === undefined || !endsOnLastDay) return 0;
  if (end.form === "day") return DAY_MS;
  const first = new Date(midnightOf(end.date));
  return Date.UTC(first.getUTCFullYear(), first.getUTCMonth() + 1) - first.getTime();
}

/** Returns true for an end of 00:00 under the date of the start. A workbook gives it as a date without a time. */
function closesDay({ date, minuteOfDay, end }: RowTime, midnightOf: PeriodContext["midnightOf"]): boolean {
  if (end?.minuteOfDay !== 0 || midnightOf(end.date) !== midnightOf(date)) return false;
  return end.form === undefined || (end.form === "day" && minuteOfDay > 0);
}

function endsAtDate(time: RowTime, midnightOf: PeriodContext["midnightOf"]): boolean {
  return time.end?.form !== undefined && !closesDay(time, midnightOf);
}

function parsed(cell: string): RowTime | null {
  const text = normalisedCell(cell.slice(0, MAX_CHARACTERS)).replace(/\s+/g, " ");
  const time = timestampOf(MONTH.test(text) ? `${text}-01` : text, 0);
  if (time === null || text.includes(":") || time.minuteOfDay > 0 || time.offsetMinutes !== null) return time;
  return { ...time, form: MONTH.test(text) ? "month" : "day" };
}
