/**
 * Puts the rows of a series in the order of time. It handles rows that run from newest to oldest, clock changes
 * and repeated rows.
 */

import { HOUR_MS, MINUTE_MS } from "../../core/units.ts";
import { msg } from "../message.ts";
import { DAY_MINUTES, type RowTime } from "./rowTimes.ts";
import { OPTION_ADVICE } from "./seriesFile.ts";
import {
  type Instant,
  type LengthContext,
  type Lengths,
  overlapError,
  type Slot,
  slotsOf,
} from "./slotLengths.ts";

/** Rows of one minute are the shortest. */
const MAX_ROWS_AN_HOUR = 60;

/** What a layout says about the order and the length of its rows. */
export type TimelineRules = {
  readonly lengths: Lengths;
  /** Whether a second row for one time counts once if it has the same values or none, or is always refused. */
  readonly repeats: "countOnce" | "refused";
  /**
   * What rows in the hour that the clocks skip may hold, apart from empty cells. Such rows are left out.
   *
   * - `zeros`, or `copies` of the hour before: any other value is refused.
   * - `zerosOrNextHour`: the rows may also stand for the next hour, if the file lacks that.
   */
  readonly skippedHour: "zeros" | "copies" | "zerosOrNextHour";
};

/** The rows of one series, in the order of the file. */
export type Rows = {
  readonly times: readonly RowTime[];
  /** Returns the values of a row, with NaN for an empty cell. It is called only where rows collide. */
  readonly valuesAt: (row: number) => readonly number[];
};

export type Timeline = {
  /** The time that each row covers, oldest first. */
  readonly slots: readonly Slot[];
  readonly isNewestFirst: boolean;
  /** The number of rows that repeat another row exactly. */
  readonly duplicates: number;
  /** The dates on which the clocks went back and the rows have an hour twice. */
  readonly doubledHours: readonly string[];
  /** The rows whose local time occurs twice, and that were placed in summer time. */
  readonly beforeClocksWentBack: ReadonlySet<number>;
  /** The lines that were left out, because the clocks skip their time. */
  readonly fillerLines: readonly number[];
};

type Context = TimelineRules & LengthContext;
type Placed = Instant & {
  /** The time as it is written, counted as if it were UTC. */
  readonly wallMs: number;
  /** Whether the clocks skip that time, or show it twice. */
  readonly clock: "usual" | "skipped" | "first" | "second";
};
type Ordered = {
  readonly kept: readonly Placed[];
  readonly duplicates: number;
  readonly clash?: readonly [Placed, Placed];
};

/**
 * Returns the timeline of the rows.
 *
 * @param usualMs the length of a row if the rows are too few to show it
 */
export function timelineOf(rows: Rows, context: Context, usualMs?: number): Timeline {
  const walls = wallTimes(rows, context);
  const isNewestFirst = (walls[0] ?? 0) > (walls.at(-1) ?? 0);
  const orderedWith = (shiftMs: number) => {
    const all = placed(rows, walls, context, isNewestFirst, shiftMs);
    const fillers = fillersAmong(all, rows, context);
    const others = fillers.size === 0 ? all : all.filter((one) => !fillers.has(one));
    return { ...ordered(others, rows, context), fillerLines: [...fillers].map(({ time }) => time.line) };
  };

  // Some meters write the end of the last reading before a clock change in the old time.
  const asWritten = orderedWith(0);
  const inOldTime =
    asWritten.clash !== undefined && context.marks === "end" ? orderedWith(MINUTE_MS) : asWritten;
  const { kept, duplicates, fillerLines, clash } = inOldTime.clash === undefined ? inOldTime : asWritten;
  if (clash !== undefined) throw clashError(clash, context);

  const where = (clock: Placed["clock"]) => kept.filter((one) => one.clock === clock);
  return {
    slots: slotsOf(kept, context, usualMs),
    isNewestFirst,
    duplicates,
    doubledHours: [...new Set(where("second").map(({ wallMs }) => wallText(wallMs).slice(0, 10)))],
    beforeClocksWentBack: new Set(where("first").map(({ row }) => row)),
    fillerLines,
  };
}

function wallTimes({ times }: Rows, { midnightOf, marks }: Context): readonly number[] {
  // An end such as 00:14 or 00:59 names the last minute of its row.
  const isInclusive = marks === "end" && times.every(({ minuteOfDay }) => minuteOfDay % 5 === 4);
  return times.map(
    ({ date, minuteOfDay }) => midnightOf(date) + (minuteOfDay + Number(isInclusive)) * MINUTE_MS,
  );
}

/**
 * Converts each time to an instant, with the offset that applied `shiftMs` earlier. Of two rows with the same local
 * time, the first in the direction of the file is in summer time. It leaves out the totals of whole days.
 */
function placed(
  { times }: Rows,
  walls: readonly number[],
  { zone, lengths }: Context,
  isNewestFirst: boolean,
  shiftMs: number,
): Placed[] {
  const seenOnce = new Set<number>();
  return walls.flatMap((_, index): Placed | [] => {
    const row = isNewestFirst ? walls.length - 1 - index : index;
    const time = times[row] as RowTime;
    const wallMs = walls[row] ?? 0;
    if (time.lengthMinutes === DAY_MINUTES && lengths !== "quarterHours") return [];
    if (time.offsetMinutes !== null)
      return { row, time, wallMs, atMs: wallMs - time.offsetMinutes * MINUTE_MS, clock: "usual" };

    const { first, second, isSkipped } = zone.instantsOf(wallMs - shiftMs);
    // Where the clocks skip midnight, the day still begins.
    if (second === undefined)
      return {
        row,
        time,
        wallMs,
        atMs: first + shiftMs,
        clock: isSkipped && !time.form ? "skipped" : "usual",
      };
    if (seenOnce.delete(wallMs)) return { row, time, wallMs, atMs: second + shiftMs, clock: "second" };
    seenOnce.add(wallMs);
    return { row, time, wallMs, atMs: first + shiftMs, clock: "first" };
  });
}

/** Returns the rows with which a program has filled the hour that the clocks skip. */
function fillersAmong(all: readonly Placed[], { valuesAt }: Rows, context: Context): ReadonlySet<Placed> {
  const { zone, marks, skippedHour } = context;
  const fillers = new Set<Placed>();
  if (skippedHour === "zerosOrNextHour") return fillers;

  for (const [at, one] of all.entries()) {
    // The last row before the clocks go forward may end in the old time.
    if (one.clock !== "skipped" || (marks === "end" && !zone.instantsOf(one.wallMs - 1).isSkipped)) continue;

    const values = valuesAt(one.row);
    const isCopy = ({ wallMs, row }: Placed) =>
      wallMs === one.wallMs - HOUR_MS && areSame(valuesAt(row), values);
    const isFiller =
      skippedHour === "zeros"
        ? values.every((value) => !value)
        : values.every(Number.isNaN) || all.slice(Math.max(0, at - MAX_ROWS_AN_HOUR), at).some(isCopy);
    if (!isFiller) throw skippedTimeError(one, context);
    fillers.add(one);
  }
  return fillers;
}

/** Sorts the rows, and keeps one for each instant. It stops at two rows that contradict each other. */
function ordered(all: Placed[], { valuesAt }: Rows, { repeats, skippedHour }: Context): Ordered {
  const isSkipped = ({ clock }: Placed) => clock === "skipped";
  all.sort((one, other) => one.atMs - other.atMs || Number(isSkipped(one)) - Number(isSkipped(other)));

  const kept: Placed[] = [];
  let duplicates = 0;
  for (const next of all) {
    const last = kept.at(-1);
    if (last?.atMs !== next.atMs) {
      kept.push(next);
      continue;
    }
    if (repeats === "refused") return { kept, duplicates, clash: [last, next] };

    const lastValues = valuesAt(last.row);
    const values = valuesAt(next.row);
    const mayBeFiller = isSkipped(next) && skippedHour === "zerosOrNextHour";
    if (mayBeFiller && values.every((value) => !value)) continue;
    if (!mayBeFiller && areSame(lastValues, values)) duplicates += 1;
    else if (lastValues.every(Number.isNaN)) kept[kept.length - 1] = next;
    else if (!values.every(Number.isNaN)) return { kept, duplicates, clash: [last, next] };
  }
  return { kept, duplicates };
}

function areSame(values: readonly number[], others: readonly number[]): boolean {
  return values.every((value, at) => Object.is(value, others[at]));
}

function clashError([one, other]: readonly [Placed, Placed], context: Context): Error {
  const { file, repeats } = context;
  if (other.clock === "skipped") return skippedTimeError(other, context);
  if (repeats === "refused") return overlapError(file, one.time, other.time);
  return file.invalid(
    other.time.line,
    msg`${wallText(other.wallMs)} is also in line ${one.time.line}, with a different value`,
    msg`check the times and their UTC offsets`,
    other.time.offsetMinutes === null ? OPTION_ADVICE.otherZone : undefined,
  );
}

function skippedTimeError({ time, wallMs }: Placed, { file, zone }: Context): Error {
  const why = msg`${wallText(wallMs)} does not exist in ${zone.name}, because the clocks go forward`;
  return file.invalid(time.line, why, undefined, OPTION_ADVICE.fixedOffset);
}

function wallText(wallMs: number): string {
  return new Date(wallMs).toISOString().slice(0, 16).replace("T", " ");
}
