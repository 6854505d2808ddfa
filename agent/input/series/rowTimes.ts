/**
 * Reads the time of each row of a download, and decides whether those times are starts or ends. A time may be in
 * one or two columns, and may be a range or the number of an hour.
 *
 * @source docs/reference/meter-data.md
 */

import { HOUR_MS, MINUTE_MS } from "../../core/units.ts";
import { clockText } from "../localTime.ts";
import { msg } from "../message.ts";
import { normalisedCell } from "../tableFile.ts";
import { type Timestamp, timestampOf, type Zone } from "../timestamps.ts";
import { dateReader } from "../valueParsers.ts";
import { type Labels, type Marks, marksIn, statedZone, wordsOf, zoneColumn } from "./labels.ts";
import type { SeriesFile } from "./seriesFile.ts";

export const DAY_MINUTES = 1_440;
/** The headings of a column that numbers the hours of a day. */
export const HOUR_HEADING = /\b(hours?|he|hora|ora|heure|stunde|uur|hodina|godzina|timme)\b/i;

/** Longer than any range of times. Cutting a cell here bounds the work of the patterns that parse it. */
const MAX_TIME_CHARACTERS = 96;
const RANGE = /\s+(?:[-–]|to|bis)\s+(?=\w)|(?<=\d\d:\d\d)–|(?<=:\d\d(?:\.\d+)?Z?)\/(?=\d{4}-)/;
/** In `18:00-19:00`, the second part is either the end or a UTC offset. */
const DASHED_END = /(?<= \d?\d:\d\d)-(\d?\d:\d\d)$/;
const OFFSET_CELL = /^(?:UTC|GMT)? ?([+-]\d\d:?\d\d)$/;
/** ENTSO-E names the offset in the hour around a clock change. */
const OFFSETS: Readonly<Record<string, string>> = {
  UTC: "Z",
  GMT: "Z",
  WET: "Z",
  WEST: "+01:00",
  BST: "+01:00",
  CET: "+01:00",
  MEZ: "+01:00",
  CEST: "+02:00",
  MESZ: "+02:00",
  EET: "+02:00",
  EEST: "+03:00",
};
const NUMBERED_MINUTES = [60, 30, 15, 5];
const DAY_READERS = [dateReader([], "dmy"), dateReader([], "mdy")];

/** The columns that give a row's time, and what the table says about them. -1 is a column that it lacks. */
export type TimeColumns = {
  /** One column with date and time, or a date column and a time column. */
  readonly at: readonly number[];
  readonly endAt: number;
  readonly offsetAt: number;
  readonly marks: Marks | null;
  /** True if a number in the time column is that of an hour, and not of a shorter period. */
  readonly countsHours: boolean;
  readonly zone: Zone | null;
};

export type RowTime = Timestamp & {
  /** The length that the row states. {@link DAY_MINUTES} stands for any number of whole days. */
  readonly lengthMinutes?: number | undefined;
  /** True if the offset may be the end of a range. */
  readonly isDashed?: boolean;
  /** The number of the hour or period, if the row has that instead of a time of day. */
  readonly number?: number;
  /** Set if a period's start or end is a date without a time. The date of a month is its first day. */
  readonly form?: "day" | "month" | undefined;
  /** The end of a period. */
  readonly end?: RowTime;
};

/** What is needed to settle the meaning of a table's times. */
export type TimeContext = {
  readonly file: SeriesFile;
  readonly columns: TimeColumns;
  /** What the user or the layout says that the times mark. The table itself takes precedence. */
  readonly usual: Marks | null;
  readonly zone: Zone;
  /** Returns the midnight of a date, written as if it were UTC. */
  readonly midnightOf: (date: string) => number;
};

/**
 * Describes the time columns `at` of a table.
 *
 * @param hasGivenZone true if the user named the zone, which takes precedence over a column of zones
 */
export function timeColumnsOf(labels: Labels, at: readonly number[], hasGivenZone: boolean): TimeColumns {
  const { headings } = labels;
  const own = at.map((one) => headings[one] ?? "");
  const marks = own.map(marksIn).findLast((one) => one !== null) ?? null;
  const ends = headings.flatMap((heading, one) =>
    marks !== "end" && one > Math.max(...at) && marksIn(heading) === "end" ? one : [],
  );
  return {
    at,
    endAt: ends[at.length - 1] ?? ends[0] ?? -1,
    offsetAt: hasGivenZone ? -1 : zoneColumn(labels),
    marks,
    countsHours: HOUR_HEADING.test(wordsOf(own.at(-1) ?? "")),
    zone: statedZone(labels, at),
  };
}

/** Returns a row's date and time as one text. */
export function timeText(cells: readonly string[], [dateAt = 0, clockAt]: readonly number[]): string {
  const date = normalisedCell((cells[dateAt] ?? "").slice(0, MAX_TIME_CHARACTERS));
  if (clockAt === undefined) return date;
  // A spreadsheet may add midnight to a column of dates.
  const day = date.includes(":") ? date.replace(/[T ]+(00?|12):00.*$/, "") : date;
  return cells[clockAt] ? `${day} ${clockOf(cells[clockAt])}` : day && `${day} ?:??`;
}

/** Returns the time of a row, or null if it has no valid one. Its date is not checked. */
export function rowTimeOf(
  cells: readonly string[],
  { at, endAt = -1, offsetAt = -1 }: Pick<TimeColumns, "at"> & Partial<TimeColumns>,
  line: number,
): RowTime | null {
  const number = /^H?(\d{1,3})$/i.exec(cells[at[1] ?? -1] ?? "")?.[1];
  const text = timeText(cells, at);
  const time = timeIn(number === undefined ? text : text.replace(/\S+$/, "00:00"), line);
  if (time === null) return null;
  if (number !== undefined) return { ...time, number: Number(number) };
  const offset = time.offsetMinutes === null ? OFFSET_CELL.exec(cells[offsetAt] ?? "")?.[1] : undefined;
  const placed = (offset !== undefined && timestampOf(`${text}${offset}`, line)) || time;
  const end = cells[endAt];
  return end ? { ...placed, lengthMinutes: minutesUntil(time, clockOf(end)) } : placed;
}

/** Returns true for a cell that holds a valid date, with or without a time. */
export function isDated(cell: string): boolean {
  const time = timeIn(cell.slice(0, MAX_TIME_CHARACTERS), 0);
  return time !== null && DAY_READERS.some((read) => "value" in read(time.date));
}

/**
 * Decides from all rows what the times mark, and converts numbers to times. A returned row has a length only if it
 * is a whole day or divides an hour, and if most rows have such a short length.
 */
export function settledTimes(
  all: readonly RowTime[],
  context: TimeContext,
): { readonly times: readonly RowTime[]; readonly marks: Marks } {
  const { columns, usual } = context;
  if (all.length > 0 && all.every(({ number }) => number !== undefined)) return numberedTimes(all, context);
  const isShort = ({ lengthMinutes = Number.NaN }: RowTime) => 60 % lengthMinutes === 0;
  const hasRanges = all.filter(isShort).length * 2 > all.length;
  const times = all.map((time) => {
    if (time.number !== undefined) return wholeDays(time, context);
    if (time.lengthMinutes === undefined) return time;
    const isKept = hasRanges && (isShort(time) || time.lengthMinutes === DAY_MINUTES);
    if (hasRanges && time.isDashed)
      return { ...time, offsetMinutes: null, lengthMinutes: isKept ? time.lengthMinutes : undefined };
    return isKept ? time : { ...time, lengthMinutes: undefined };
  });
  if (hasRanges) return { times, marks: "start" };
  const asEnds = withClosingMidnights(times);
  const has = (minute: number) => asEnds.some(({ minuteOfDay }) => minuteOfDay === minute);
  const marks = columns.marks ?? (has(DAY_MINUTES) && !has(0) ? "end" : null) ?? usual ?? "start";
  return { times: marks === "end" ? asEnds : times, marks };
}

/** Turns 00:00 into 24:00 on each date whose rows end with 00:00 after a time of the afternoon or the evening. */
function withClosingMidnights(times: readonly RowTime[]): readonly RowTime[] {
  let rises = 0;
  for (const [at, { date, minuteOfDay }] of times.entries()) {
    const before = times[at - 1];
    if (before?.date === date && before.minuteOfDay > 0 && minuteOfDay > 0)
      rises += Math.sign(minuteOfDay - before.minuteOfDay);
  }
  const oldestFirst = rises < 0 ? times.toReversed() : times;
  // A date has several such rows if the file has several meters or registers.
  const midnights = new Map<string, RowTime[]>();
  let latest: RowTime | undefined;
  for (const time of oldestFirst) {
    if (time.minuteOfDay > 0) latest = time;
    else if (latest?.date !== time.date || latest.minuteOfDay < DAY_MINUTES / 2) latest = undefined;
    else if (midnights.get(time.date)?.push(time) === undefined) midnights.set(time.date, [time]);
  }
  if (midnights.size === 0) return times;
  const lastOfDate = new Map(oldestFirst.map((time) => [time.date, time]));
  const closing = new Set(
    [...midnights].flatMap(([date, rows]) => (rows.at(-1) === lastOfDate.get(date) ? rows : [])),
  );
  return times.map((time) => (closing.has(time) ? { ...time, minuteOfDay: DAY_MINUTES } : time));
}

/** Parses a time, or a range such as `31.01.2027 18:00 - 31.01.2027 18:15`. */
function timeIn(text: string, line: number): RowTime | null {
  const [start = "", end] = text.split(RANGE);
  const dashed = DASHED_END.exec(start)?.[1];
  const time =
    timestampOf(withOffset(start), line) ??
    (dashed ? timestampOf(start.replace(DASHED_END, ""), line) : null);
  if (time === null || (end ?? dashed) === undefined) return time;
  return { ...time, lengthMinutes: minutesUntil(time, end ?? dashed ?? ""), isDashed: end === undefined };
}

function withOffset(text: string): string {
  return text.replace(/ ?\(([A-Z/]{3,9})\)$| ([CEMW]ES?[TZ]|BST)$/, (_, inBrackets, bare) =>
    Object.hasOwn(OFFSETS, inBrackets ?? bare) ? ` ${OFFSETS[inBrackets ?? bare]}` : "",
  );
}

/** Rewrites a spreadsheet's fraction of a day, and ranges such as `18-19` and `18:00-18:15`. */
function clockOf(cell: string): string {
  if (/^0[.,]\d+$/.test(cell)) return clockText(Math.round(Number(cell.replace(",", ".")) * DAY_MINUTES));
  return cell.slice(0, MAX_TIME_CHARACTERS).replace(/^(\d\d?) ?[-–] ?(\d\d?)$/, "$1:00 - $2:00");
}

/** Compares only the times of day. An end such as 00:14 names the last minute. */
function minutesUntil({ minuteOfDay }: Timestamp, endText: string): number | undefined {
  const end = timestampOf(withOffset(endText), 0)?.minuteOfDay;
  if (end === undefined) return undefined;
  const minutes = (end - minuteOfDay + DAY_MINUTES) % DAY_MINUTES;
  if (minutes === 0) return minuteOfDay === 0 ? DAY_MINUTES : undefined;
  return minutes % 5 === 4 ? minutes + 1 : minutes;
}

/** Among times of day, a workbook stores 00:00 as 0 and 24:00 as 1. */
function wholeDays(time: RowTime, { file }: TimeContext): RowTime {
  const { number = 0, line } = time;
  if (number <= 1) return { ...time, minuteOfDay: number * DAY_MINUTES };
  throw file.invalid(
    line,
    msg`the time is the number ${number}, but other rows have a time of day`,
    msg`write it as they do`,
  );
}

function numberedTimes(all: readonly RowTime[], { file, columns, usual, zone, midnightOf }: TimeContext) {
  const lastOfDay = new Map<string, number>();
  const numbers = new Set<number>();
  for (const { date, number = 0 } of all) {
    lastOfDay.set(date, Math.max(number, lastOfDay.get(date) ?? 0));
    numbers.add(number);
  }
  const first = Math.min(...numbers);
  const last = Math.max(...numbers);
  const minutes = NUMBERED_MINUTES.find(
    (one) => Math.abs((last + Number(first === 0)) * one - DAY_MINUTES) <= 60,
  );
  const lengthMinutes = minutes ?? (columns.countsHours && last < 24 ? 60 : undefined);
  const isFromOne = last * (lengthMinutes ?? 0) >= DAY_MINUTES || (first === 1 && minutes !== undefined);
  const marks = first > 0 && isFromOne ? "end" : (columns.marks ?? usual ?? (first === 0 ? "start" : null));
  if (lengthMinutes === undefined || marks === null)
    throw file.invalid(
      all[0]?.line ?? 1,
      msg`the times are the numbers ${first} to ${last}, which do not show when each period begins`,
      msg`use a file with whole days, or write the times as 18:15`,
    );
  const times = all.map((time) => {
    const minuteOfDay = (time.number ?? 0) * lengthMinutes;
    const dayMinutes = ((lastOfDay.get(time.date) ?? 0) + Number(marks === "start")) * lengthMinutes;
    if (Math.abs(dayMinutes - DAY_MINUTES) * MINUTE_MS !== HOUR_MS) return { ...time, minuteOfDay };
    // A day of 23 or 25 hours counts on from its midnight, whatever the clocks show.
    const midnight = midnightOf(time.date);
    return { ...time, minuteOfDay, offsetMinutes: (midnight - zone.instantsOf(midnight).first) / MINUTE_MS };
  });
  return { times, marks };
}
