/**
 * The one reader of time series in tables: meter data, grid operators' files and market prices.
 *
 * A row alone seldom says which time it covers. `01/02/2026 02:15` may be in January or February, a start or an
 * end, and in any zone, and in one night of the year it occurs twice. Only all rows together settle that. The reader
 * therefore works in steps:
 *
 * 1. `sheets.ts` opens the file, and `findTable.ts` offers each row that could be the header. The caller recognises
 *    one, and describes it with a {@link SeriesLayout}.
 * 2. {@link readSeries} parses the time of each row as it is written, and hands the row to the caller, which keeps
 *    its values. No row stays in memory.
 * 3. From all rows, `midnights.ts` finds the order of day and month, and `rowTimes.ts` whether the times are starts
 *    or ends.
 * 4. For each series of the file, `timeline.ts` converts the times to instants and sorts them, and `slotLengths.ts`
 *    finds how long each row lasts.
 *
 * @source docs/reference/meter-data.md
 */

import { msg } from "../message.ts";
import { plainHeading } from "../tableFile.ts";
import type { Zone } from "../timestamps.ts";
import type { Table } from "./findTable.ts";
import type { Marks } from "./labels.ts";
import { type DateRules, midnightsOf } from "./midnights.ts";
import { endsOnLastDay, periodReader } from "./periods.ts";
import { isDated, type RowTime, rowTimeOf, settledTimes, type TimeColumns, timeText } from "./rowTimes.ts";
import { quoted } from "./seriesFile.ts";
import { isFilled, type Row } from "./sheets.ts";
import { type Rows, type Timeline, type TimelineRules, timelineOf } from "./timeline.ts";

/** Far more than the days in the longest period, so that only a column without dates reaches it. */
const MAX_DATES = 10_000;

/** Describes how the times and the rows of a table are read. */
export type SeriesLayout = TimelineRules & {
  readonly columns: TimeColumns;
  /** The zone of the times that have no offset. */
  readonly zone: Zone;
  /** What the times mark, unless the table shows otherwise. */
  readonly marks?: Marks;
  readonly dates: DateRules;
  /** True if the layout's periods are known to end on their last day. Otherwise the rows show it. */
  readonly endsOnLastDay?: boolean;
  /** True if the header takes several rows, so that a copy of its first row may begin a different table. */
  readonly hasTallHeader?: boolean;
  /**
   * How a cell without a heading is treated. Where it may be a remark, it is refused only if it looks as if a
   * decimal comma had moved the cells. Text cannot have been moved if the last column has numbers.
   */
  readonly extraCells: "ignored" | "refused" | "refusedIfFilled" | "remarks" | "remarksAfterNumber";
  /** Returns true for a row that does not count, whatever its time. */
  readonly isSkipped?: (cells: readonly string[]) => boolean;
  /** Classifies a row without a valid time. A `footer` is refused only if more rows of its table follow. */
  readonly withoutTime: (cells: readonly string[]) => "remark" | "footer" | "invalid";
};

/** What the rows of a table show together. `Group` is the caller's key for one series. */
export type Series<Group> = {
  /** The times of each series, in the order of the file. */
  readonly groups: ReadonlyMap<Group, readonly RowTime[]>;
  readonly rowCount: number;
  readonly marks: Marks;
  readonly endsOnLastDay: boolean;
  /** The lines that have no time or do not count. */
  readonly skipped: readonly number[];
  /** @param usualMs the length of a row if the rows of the series are too few to show it */
  readonly timelineOf: (group: Group, valuesAt: Rows["valuesAt"], usualMs?: number) => Timeline;
};

/**
 * Reads the rows of a table.
 *
 * @param addRow keeps the values of a row, and returns the series that it belongs to, or null for none
 */
export async function readSeries<Group>(
  table: Table,
  layout: SeriesLayout,
  addRow: (row: Row, time: RowTime) => Group | null,
): Promise<Series<Group>> {
  const { file } = table;
  const { columns, zone, lengths } = layout;

  const written: RowTime[] = [];
  const rowsOfGroup = new Map<Group, number[]>();
  const { dates, skipped } = await forEachTimedRow(table, layout, (row, time) => {
    const group = addRow(row, time);
    if (group !== null && !rowsOfGroup.has(group)) rowsOfGroup.set(group, []);
    if (group !== null) rowsOfGroup.get(group)?.push(written.length);
    written.push(time);
  });

  const midnights = midnightsOf(file, dates, layout.dates);
  const midnightOf = (date: string) => midnights.get(date) ?? 0;
  const { times, marks } =
    lengths === "periods" || lengths === "quarterHours"
      ? { times: written, marks: "start" as const }
      : settledTimes(written, { file, columns, usual: layout.marks ?? null, zone, midnightOf });

  const groups = new Map(
    [...rowsOfGroup].map(([group, rows]) => [group, rows.map((at) => times[at] as RowTime)]),
  );
  const isLastDay =
    layout.endsOnLastDay ?? (lengths === "periods" && endsOnLastDay([...groups.values()], midnightOf));
  const context = { ...layout, file, marks, midnightOf, endsOnLastDay: isLastDay };
  return {
    groups,
    rowCount: times.length,
    marks,
    endsOnLastDay: isLastDay,
    skipped,
    timelineOf: (group, valuesAt, usualMs) =>
      timelineOf({ times: groups.get(group) ?? [], valuesAt }, context, usualMs),
  };
}

/** Passes on the rows that have a time. Returns the first line of each date, and the lines of the other rows. */
async function forEachTimedRow(table: Table, layout: SeriesLayout, use: (row: Row, time: RowTime) => void) {
  const { file } = table;
  const { columns, lengths, isSkipped, withoutTime } = layout;
  const timeOf =
    lengths === "periods"
      ? periodReader(columns)
      : (cells: Row["cells"], line: number) => rowTimeOf(cells, columns, line);
  const dates = new Map<string, number>();
  const skipped: number[] = [];
  let footerError: Error | undefined;

  for await (const row of table.rowsFrom(table.firstLine)) {
    const { cells, line } = row;
    if (isSkipped?.(cells)) {
      skipped.push(line);
      continue;
    }

    // Joined files repeat their titles, which look like a footer until the header follows.
    if (isRepeatedHeader(table, layout, row)) {
      footerError = undefined;
      continue;
    }

    // A mistyped date counts as a time here, so that `midnightsOf` names it.
    const time = timeOf(cells, line);
    if (time === null || !(dates.has(time.date) || isDated(time.date) || withoutTime(cells) === "invalid")) {
      const kind = withoutTime(cells);
      if (kind !== "remark") footerError ??= invalidTime(table, layout, row);
      if (kind === "invalid") throw footerError;
      skipped.push(line);
      continue;
    }

    if (footerError !== undefined) throw footerError;
    if (isShifted(cells, table, layout))
      throw file.invalid(
        line,
        msg`the row has more cells than the header`,
        msg`remove the extra cells, or put quotes around each decimal comma`,
      );

    if (!dates.has(time.date)) dates.set(time.date, line);
    if (time.end !== undefined && !dates.has(time.end.date)) dates.set(time.end.date, line);
    if (dates.size > MAX_DATES) throw file.refused("size", msg`has more than ${MAX_DATES} different dates`);
    use(row, time);
  }

  if (dates.size === 0 && footerError !== undefined) throw footerError;
  return { dates, skipped };
}

function isRepeatedHeader({ file, headings }: Table, layout: SeriesLayout, { cells, line }: Row): boolean {
  const [timeAt = 0] = layout.columns.at;
  if (!cells[timeAt] || cells[timeAt] !== headings[timeAt]) return false;
  if (!layout.hasTallHeader && plainHeading(cells.join()) === plainHeading(headings.join())) return true;
  throw file.invalid(line, msg`a second table begins`, msg`save each table in its own file`);
}

function invalidTime({ file }: Table, { columns, lengths }: SeriesLayout, { cells, line }: Row): Error {
  const start = timeText(cells, columns.at);
  const text = lengths === "periods" ? `${start} – ${cells[columns.endAt] ?? ""}` : start;
  return file.invalid(
    line,
    msg`${quoted(text)} is not a valid time`,
    msg`use a form such as 2027-01-31 14:15`,
  );
}

/** Returns true if a row's cells have moved to the right, as they do when a decimal comma is also the separator. */
function isShifted(
  cells: Row["cells"],
  { header, headings, separator }: Table,
  { extraCells }: SeriesLayout,
): boolean {
  if (extraCells === "ignored") return false;
  if (extraCells === "refused") return cells.length > header.length;
  if (extraCells === "refusedIfFilled") return isFilled(cells.slice(header.length));

  const width = headings.findLastIndex((heading) => heading !== "") + 1 || header.length;
  const extra = cells[width];
  if (!extra) return false;
  if (/^-?[\d.,]+$/.test(extra)) return separator === "," || width === header.length;
  return (
    separator === "," && extraCells === "remarks" && /^-?\d+,\d+$/.test(cells.slice(width - 2, width).join())
  );
}
