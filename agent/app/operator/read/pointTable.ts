/** Reads a table of metering points by the description of its layout. */

import { pause } from "../../../base/pausable.ts";
import { msg } from "../../../input/message.ts";
import type { Table } from "../../../input/series/findTable.ts";
import { orderShownIn } from "../../../input/series/midnights.ts";
import { readSeries, type SeriesLayout } from "../../../input/series/readSeries.ts";
import type { RowTime } from "../../../input/series/rowTimes.ts";
import { quoted } from "../../../input/series/seriesFile.ts";
import type { Row } from "../../../input/series/sheets.ts";
import { zoneNamed } from "../../../input/timestamps.ts";
import type { OperatorFile, PointSeries } from "../operatorFile.ts";
import { type PointName, PointRows, type RowValues } from "./pointRows.ts";
import type { Reading } from "./reading.ts";

/** A date with dots always begins with its day. In any other, a year of two digits could come first or last. */
const CLEAR_YEAR = /\d{4}|^\d\d?\./;

/** A layout that is a table, in a workbook or as CSV. */
export type TableLayout = {
  readonly layout: OperatorFile["layout"];
  /** Returns true for the row with which the table begins. */
  isHeader(cells: readonly string[]): boolean;
  /** Finds the columns of a table that has this layout. */
  describe(table: Table, reading: Reading): PointTable;
};

/** Says where a table has its times and its values. */
export type PointTable = Pick<
  SeriesLayout,
  "lengths" | "extraCells" | "withoutTime" | "isSkipped" | "hasTallHeader" | "endsOnLastDay"
> & {
  /** The rows to read, if they are not simply those below the header. */
  readonly rows?: Table;
  readonly timeZone: string;
  /** One column with the start, or a date column and a time column. */
  readonly startAt: readonly number[];
  readonly endAt?: number;
  /** The points of a table that has columns for each, or a function that returns the points of a row. */
  readonly points: readonly PointName[] | ((row: Row) => readonly PointName[]);
  /** Returns the values of each of a row's points. */
  valuesOf(row: Row, time: RowTime): readonly RowValues[];
  /** Checks and completes the series of all points. */
  finish?(series: readonly PointSeries[]): readonly PointSeries[];
};

/** Returns the series of a table's metering points. */
export async function readPointTable(
  found: Table,
  layout: TableLayout,
  reading: Reading,
): Promise<readonly PointSeries[]> {
  const description = layout.describe(found, reading);
  const { rows: table = found, valuesOf, finish = (series) => series } = description;

  const rowsFor = pointRowsFinder(table, description, reading);
  const read = await readSeries(table, seriesLayoutOf(found, description), (row, time) => {
    const unclear = [time.date, time.end?.date ?? time.date].find((date) => !CLEAR_YEAR.test(date));
    if (unclear !== undefined)
      throw reading.invalid(
        row.line,
        msg`the year in ${quoted(unclear)} could come first or last`,
        msg`use a form such as 2027-01-31 14:15`,
      );
    const rows = rowsFor(row);
    rows.add(row.line, valuesOf(row, time));
    return rows;
  });

  for (const line of read.skipped)
    reading.warn(msg`A row without a time or a metering point was not read`, line);
  if (read.endsOnLastDay && !description.endsOnLastDay)
    reading.warn(msg`A date in the column "to" was read as the last day of its row`);

  const series: PointSeries[] = [];
  for (const rows of read.groups.keys()) {
    const timeline = read.timelineOf(rows, (row) => rows.energiesAt(row));
    for (const line of timeline.fillerLines)
      reading.warn(msg`A row without energy was left out, because summer time skips its time`, line);
    series.push(...rows.seriesOn(timeline));
    await pause();
  }
  return finish(series);
}

/** Bills depend on these files, so no row may repeat another, and no order of day and month is assumed. */
function seriesLayoutOf({ top }: Table, description: PointTable): SeriesLayout {
  const { timeZone, startAt, endAt = -1 } = description;
  return {
    ...description,
    columns: { at: startAt, endAt, offsetAt: -1, marks: "start", countsHours: false, zone: null },
    zone: zoneNamed(timeZone),
    dates: { usual: orderShownIn(top.flatMap(({ cells }) => cells).join(";")) },
    repeats: "refused",
    skippedHour: "zeros",
  };
}

/** Returns a function that finds where the values of a row are kept. */
function pointRowsFinder(table: Table, { points }: PointTable, reading: Reading): (row: Row) => PointRows {
  if (typeof points !== "function") {
    // A file that is too large is refused before its rows are read.
    reading.checkSize(0, points.length * ((table.lastLine ?? 0) - table.firstLine + 1));
    const rows = new PointRows(points, reading);
    return () => rows;
  }

  const byPoint = new Map<string, PointRows>();
  return (row) => {
    const names = points(row);
    const key = `${names[0]?.point} ${names[0]?.direction}`;
    const rows = byPoint.get(key) ?? new PointRows(names, reading);
    reading.checkSize(byPoint.set(key, rows).size, 0);
    return rows;
  };
}
