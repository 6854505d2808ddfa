/** Finds how long each row of a series lasts. */

import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../core/units.ts";
import { msg } from "../message.ts";
import type { Marks } from "./labels.ts";
import { type PeriodContext, periodEndMs } from "./periods.ts";
import type { RowTime } from "./rowTimes.ts";
import type { SeriesFile } from "./seriesFile.ts";

/** This many equal distances in a row are a new length, and not missing rows. */
const STEADY_ROWS = 8;
/** A day with fewer rows shows gaps, and not longer rows. */
const LEAST_ROWS_OF_DAY = 23;
const QUARTER_HOUR_MS = 15 * MINUTE_MS;
/** The minutes from the start to the end of a quarter hour: usually, and when the clocks go forward or back. */
const QUARTER_HOUR_MINUTES = [15, 75, 1_395];

/**
 * How long the rows of a layout last.
 *
 * - `steady` and `daily`: an hour or an even fraction of it. A row may state its length, and otherwise the distance
 *   between the rows shows it. A meter can change it at any time, and a market only at midnight.
 * - `quarterHours`: always a quarter hour.
 * - `periods`: until the end that each row states.
 */
export type Lengths = "steady" | "daily" | "quarterHours" | "periods";

/** The time that a row covers. `row` is its index in the order of the file. */
export type Slot = { readonly row: number; readonly startMs: number; readonly lengthMs: number };

/** A row, and the instant that its time means. */
export type Instant = { readonly row: number; readonly time: RowTime; readonly atMs: number };

export type LengthContext = PeriodContext & {
  readonly file: SeriesFile;
  readonly lengths: Lengths;
  readonly marks: Marks;
};

/**
 * Returns the slots of rows that are in the order of time.
 *
 * @param usualMs the length if the rows are too few to show it
 */
export function slotsOf(rows: readonly Instant[], context: LengthContext, usualMs?: number): readonly Slot[] {
  switch (context.lengths) {
    case "steady":
    case "daily":
      return slotsByDistance(rows, context, usualMs);
    case "quarterHours":
      return rows.map((row) => quarterHourOf(row, context.file));
    case "periods":
      return rows.map((row, at) => periodOf(row, rows[at + 1], context));
    default:
      return context.lengths satisfies never;
  }
}

/** Creates the error for a row that covers time which an earlier row covers too. */
export function overlapError(file: SeriesFile, earlier: RowTime, later: RowTime): Error {
  return file.invalid(
    later.line,
    msg`the row's time overlaps that of line ${earlier.line}`,
    msg`remove the repeated row, or download the file again`,
  );
}

function quarterHourOf({ row, time, atMs }: Instant, file: SeriesFile): Slot {
  // A workbook stores 00:00 as the number 0, and any other number is not a time of day.
  if (time.number || !QUARTER_HOUR_MINUTES.includes(time.lengthMinutes ?? 15))
    throw file.invalid(time.line, msg`the row is not a quarter hour`, msg`export quarter hours`);
  if (atMs % QUARTER_HOUR_MS !== 0)
    throw file.invalid(time.line, msg`the row does not begin at a quarter hour`);
  return { row, startMs: atMs, lengthMs: QUARTER_HOUR_MS };
}

function periodOf({ row, time, atMs }: Instant, next: Instant | undefined, context: LengthContext): Slot {
  const endMs = periodEndMs(time, atMs, context);
  if (endMs === undefined) throw context.file.invalid(time.line, msg`the row does not end after it begins`);
  if (next !== undefined && next.atMs < endMs) throw overlapError(context.file, time, next.time);
  return { row, startMs: atMs, lengthMs: endMs - atMs };
}

/** Gives each row the length that it states, or else the distance to its neighbour. A longer distance is a gap. */
function slotsByDistance(
  rows: readonly Instant[],
  context: LengthContext,
  usualMs?: number,
): readonly Slot[] {
  const { file, lengths, marks } = context;

  // A time that marks an end is paired with the row before it, so those rows are walked backwards.
  const walked = marks === "end" ? rows.toReversed() : rows;
  const distances = walked.slice(1).map(({ atMs }, at) => Math.abs(atMs - (walked[at]?.atMs ?? 0)));
  const stated = walked.map(({ time }, at) => {
    const ownMs = (time.lengthMinutes ?? Number.NaN) * MINUTE_MS;
    return ownMs <= (distances[at] ?? ownMs) ? ownMs : undefined;
  });
  const lengthsMs =
    lengths === "daily"
      ? dailyLengths(walked, distances, context)
      : steadyLengths(distances, stated, usualMs);

  const slots = walked.map(({ row, time, atMs }, at) => {
    const lengthMs = stated[at] ?? lengthsMs[at] ?? Number.NaN;
    const distanceMs = distances[at] ?? lengthMs;
    if (HOUR_MS % lengthMs !== 0) throw lengthError(file, time.line, lengthMs);
    if (distanceMs % lengthMs !== 0)
      throw file.invalid(
        walked[at + 1]?.time.line ?? time.line,
        msg`the time is ${distanceMs / MINUTE_MS} minutes from that in line ${time.line}, but the other rows last ${lengthMs / MINUTE_MS} minutes`,
        msg`correct the time, or remove the row`,
      );
    return { row, startMs: marks === "end" ? atMs - lengthMs : atMs, lengthMs };
  });
  return marks === "end" ? slots.reverse() : slots;
}

/** A new distance is a new length only if the following rows keep it, and is otherwise a gap. */
function steadyLengths(
  distances: readonly number[],
  stated: readonly (number | undefined)[],
  usualMs: number | undefined,
): readonly (number | undefined)[] {
  const isSteady = (at: number) => {
    const next = distances.slice(at, at + STEADY_ROWS);
    return next.length === STEADY_ROWS && next.every((distance) => distance === next[0]);
  };

  let lengthMs = (distances.length < STEADY_ROWS ? usualMs : undefined) ?? mostCommon(distances);
  return stated.map((statedMs, at) => {
    const distanceMs = distances[at] ?? Number.NaN;
    if (distanceMs !== lengthMs && HOUR_MS % distanceMs === 0 && isSteady(at)) lengthMs = distanceMs;
    lengthMs = statedMs ?? lengthMs;
    return lengthMs;
  });
}

/** Gives each row the most common distance of its day. */
function dailyLengths(
  walked: readonly Instant[],
  distances: readonly number[],
  { midnightOf, marks }: LengthContext,
): readonly (number | undefined)[] {
  // An end at midnight belongs to the day before.
  const inside = marks === "end" ? -1 : 0;
  const days = walked.map(({ time }) =>
    Math.floor((midnightOf(time.date) + time.minuteOfDay * MINUTE_MS + inside) / DAY_MS),
  );

  const rowsOfDay = new Map(days.map((day) => [day, [] as number[]]));
  for (const [at, day] of days.entries()) rowsOfDay.get(day)?.push(at);

  const usualMs = mostCommon(distances);
  const lengthOfDay = new Map<number, number | undefined>();
  for (const [day, rows] of rowsOfDay)
    if (rows.length >= LEAST_ROWS_OF_DAY)
      lengthOfDay.set(day, mostCommon(rows.flatMap((at) => distances[at] ?? [])));
  return days.map((day) => lengthOfDay.get(day) ?? usualMs);
}

/** Returns the most common distance, and the shortest of several. */
function mostCommon(distances: readonly number[]): number | undefined {
  const counts = new Map<number, number>();
  for (const distance of distances) counts.set(distance, (counts.get(distance) ?? 0) + 1);
  return [...counts].sort((one, other) => other[1] - one[1] || one[0] - other[0])[0]?.[0];
}

function lengthError(file: SeriesFile, line: number, lengthMs: number): Error {
  const fix = msg`use a file with a row for every 5, 15, 30 or 60 minutes`;
  if (Number.isNaN(lengthMs))
    return file.invalid(line, msg`a single row does not show how long it lasts`, fix);
  if (lengthMs % HOUR_MS === 0)
    return file.invalid(line, msg`the rows are ${lengthMs / HOUR_MS} hours apart`, fix);
  return file.invalid(line, msg`the rows are ${lengthMs / MINUTE_MS} minutes apart`, fix);
}
