/**
 * Reads edso's own layout for countries without a reader: one row for each metering point and period.
 *
 * @source docs/reference/operator-files.md
 */

import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../../core/units.ts";
import { laterDate } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import { plainHeading } from "../../../input/tableFile.ts";
import type { SheetRow } from "../../../input/workbook.ts";
import type { PointSeries } from "../operatorFile.ts";
import { energyOf, type FileTime, marksMissing, pointOf, qualityOf, timeReader } from "./cells.ts";
import { quoted, type Reading, type TableLayout } from "./reading.ts";
import { type RowValues, SeriesRows } from "./seriesRows.ts";

const COLUMNS = ["point", "from", "to", "bought", "sold", "import", "export", "quality"] as const;
const DIRECTIONS = [
  { direction: "consumption", shared: "bought", metered: "import" },
  { direction: "generation", shared: "sold", metered: "export" },
] as const;
/** Matches a number whose separator could mark decimals or thousands. */
const DOUBTFUL = /^[1-9]\d{0,2}([.,])\d{3}$/;
const MIDNIGHT = /[T ]0?0:00(?!:(?!00))/;
/** Rows that end at a date stay in memory until the last one is read. A year of days for 270 points fits. */
const MAX_DATED_ROWS = 100_000;

type Column = (typeof COLUMNS)[number];
type Row = {
  readonly line: number;
  readonly point: string;
  readonly from: FileTime;
  readonly to: FileTime;
  readonly values: readonly RowValues[];
};

export const PLAIN: TableLayout = {
  layout: "plain",
  isHeader: (cells) => ["point", "from", "to"].every((name) => cells.some((cell) => columnOf(cell) === name)),
  read: readPlain,
};

async function readPlain(
  header: SheetRow,
  rows: AsyncIterable<SheetRow>,
  reading: Reading,
): Promise<readonly PointSeries[]> {
  const columns = columnsOf(header, reading);
  const timeOf = timeReader(reading.timeZone, reading);
  const points = new Map<string, SeriesRows>();
  const separators = separatorCheck(reading);
  const add = ({ line, point, from, to, values }: Row) => {
    const names = DIRECTIONS.map(({ direction }) => ({ point, direction, holder: null }));
    const series = points.get(point) ?? new SeriesRows(names, reading);
    reading.checkSize(points.set(point, series).size, 0);
    series.add(line, from, (startMs) => endOf(startMs, { line, from, to }, reading), values);
  };
  // Only all rows together show whether a date in `to` is the last day or the day after it.
  const dated: Row[] = [];
  for await (const { line, values: cells } of rows) {
    const cell = (column: Column) => cells[columns.indexOf(column)] ?? "";
    if (cells.join() === header.values.join()) continue;
    if (cell("from") + cell("to") === "") {
      reading.warn(msg`A row without a time was not read`, line);
      continue;
    }
    if (cells.length > columns.length)
      throw reading.invalid(
        line,
        msg`the row has more cells than the header`,
        msg`put quotes around a decimal comma`,
      );
    const isMissing = marksMissing(cell("quality"));
    const quality = qualityOf(isMissing ? "" : cell("quality"), line, reading);
    const from = timeOf(cell("from"), line);
    const to = writtenEnd(from, cell("to"), (text) => timeOf(text, line));
    const isDated = to.form === "day" || to.form === "month";
    const values = DIRECTIONS.map((names) => {
      const [metered = 0, shared = 0] = [cell(names.metered), cell(names.shared)].map((text) => {
        separators.see(text, line, isDated || to.atMs - from.atMs > HOUR_MS);
        return isMissing ? Number.NaN : energyOf(text, line, reading);
      });
      return { metered, eligible: metered, shared, quality };
    });
    const row = { line, point: pointOf(cell("point"), line, reading), from, to, values };
    if (!isDated) add(row);
    else if (dated.push(row) > MAX_DATED_ROWS)
      throw reading.refuse(msg`has more than ${MAX_DATED_ROWS} rows of days or months`, "size");
  }
  separators.finish();
  for (const row of withExclusiveEnds(dated, timeOf, reading)) add(row);
  return [...points.values()].flatMap((series) => usedDirections(series.finish(), columns));
}

function columnOf(heading: string): Column | null {
  const name = plainHeading(heading).replace(/kwh$/, "");
  return COLUMNS.find((column) => column === name) ?? null;
}

function columnsOf({ line, values }: SheetRow, reading: Reading): readonly (Column | null)[] {
  const columns = values.map(columnOf);
  for (const [at, heading] of values.entries()) {
    if (/^(bought|sold|import|export)(m?wh|k?w)$/.test(plainHeading(heading)))
      throw reading.invalid(line, msg`the column ${quoted(heading)} is not in kWh`, msg`convert it to kWh`);
    if (columns[at] === null)
      reading.warn(msg`The column ${heading === "" ? at + 1 : quoted(heading)} was not read`);
    else if (columns.indexOf(columns[at] ?? null) !== at)
      throw reading.invalid(line, msg`there are two columns ${quoted(heading)}`, msg`remove one of them`);
  }
  if (columns.includes("bought") || columns.includes("sold")) return columns;
  throw reading.invalid(line, msg`there is no column bought or sold`, msg`add these columns, in kWh`);
}

/** Reads the column `to`. An end of 00:00 under the date of the row's start belongs to the next day. */
function writtenEnd(from: FileTime, text: string, timeOf: (text: string) => FileTime): FileTime {
  const to = timeOf(text);
  // A workbook gives 00:00 as a date without a time.
  const isMidnight = to.form === "day" ? from.atMs > to.atMs : MIDNIGHT.test(text);
  const isAfterStart = to.instantsMs.some((ms) => ms > (from.instantsMs[0] ?? Infinity));
  if (!isMidnight || isAfterStart || to.date !== from.date) return to;
  const atMs = to.atMs + DAY_MS;
  return to.form === "offset"
    ? { ...to, atMs, instantsMs: [atMs] }
    : timeOf(`${laterDate(to.date, 1)} 00:00`);
}

function endOf(
  startMs: number,
  { line, from, to }: Pick<Row, "line" | "from" | "to">,
  reading: Reading,
): number {
  // An end such as 23:59 or 23:59:59 stands for the minute after it.
  const shortMs = (-to.atMs % (5 * MINUTE_MS)) + 5 * MINUTE_MS;
  const restMs = shortMs <= MINUTE_MS ? shortMs : 0;
  const writtenMs = to.atMs + restMs - from.atMs;
  // A short row keeps its written length, because some programs write its end without the clock change.
  const isShort =
    (from.form === "offset") === (to.form === "offset") && writtenMs > 0 && writtenMs <= HOUR_MS;
  const endMs = isShort
    ? startMs + writtenMs
    : to.instantsMs.map((ms) => ms + restMs).find((ms) => ms > startMs);
  if (endMs !== undefined) return endMs;
  throw reading.invalid(
    line,
    msg`the row does not end after it begins`,
    msg`write the end of the period into "to"`,
  );
}

/** Returns true if a row begins and ends on one date, or if rows of whole months end on the month's last day. */
function endsOnLastDay(rows: readonly Row[]): boolean {
  const starts = new Set(rows.map(({ point, from }) => `${point} ${from.date}`));
  const isMonth = ({ from, to }: Row) =>
    from.date.endsWith("-01") && to.form === "day" && laterDate(to.date, 1).endsWith("-01");
  return (
    rows.some(({ from, to }) => from.atMs === to.atMs) ||
    (rows.some(isMonth) && !rows.some(({ point, to }) => starts.has(`${point} ${to.date}`)))
  );
}

/** Leaves out a direction in which a point has no value, unless it has none in either. */
function usedDirections(
  both: readonly PointSeries[],
  columns: readonly (Column | null)[],
): readonly PointSeries[] {
  const used = both.filter(({ metered, shared }) =>
    [metered, shared].some((all) => all?.some((one) => one >= 0)),
  );
  return (used.length > 0 ? used : both.slice(0, 1)).map((series) =>
    columns.includes(series.direction === "consumption" ? "import" : "export")
      ? series
      : { ...series, metered: null },
  );
}

/**
 * Checks numbers such as `1,250`, which are read as decimals. In a row of days or months, they could also be
 * thousands, so other numbers must not suggest that.
 */
function separatorCheck(reading: Reading) {
  const doubtful = new Map<string, { text: string; line: number }>();
  const marks = new Set<string>();
  return {
    see(text: string, line: number, isLong: boolean): void {
      const mark = DOUBTFUL.exec(text)?.[1];
      if (mark === undefined)
        marks.add(/[.,](?=\d*$)/.exec(text)?.[0] ?? (/^\d{3}$/.test(text) ? "whole" : ""));
      else if (isLong && !doubtful.has(mark)) doubtful.set(mark, { text, line });
    },
    finish(): void {
      for (const [mark, { text, line }] of doubtful) {
        if (marks.has(mark)) continue;
        if (doubtful.size > 1 || ["whole", ".", ","].some((other) => marks.has(other))) {
          const why = msg`the separator in ${quoted(text)} could mark decimals or thousands`;
          throw reading.invalid(
            line,
            why,
            msg`write the values without thousands separators, or with four decimals`,
          );
        }
        reading.warn(msg`The separator in ${quoted(text)} was read as a decimal separator`, line);
      }
    },
  };
}

/** Returns rows of days or months that each end on the day after their last day. */
function withExclusiveEnds(
  dated: readonly Row[],
  timeOf: ReturnType<typeof timeReader>,
  reading: Reading,
): readonly Row[] {
  if (!endsOnLastDay(dated)) return dated;
  reading.warn(msg`A date in the column "to" was read as the last day of its row`);
  return dated.map((row) => ({ ...row, to: timeOf(laterDate(row.to.date, 1), row.line) }));
}
