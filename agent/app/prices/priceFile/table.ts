/**
 * Finds the table in a file of market prices. It goes by the content of the cells, so it needs
 * no list of the headings that exchanges and portals use.
 */

import type { Table } from "../../../input/series/findTable.ts";
import { currenciesIn, type Labels, marksIn, wordsOf, zoneIn } from "../../../input/series/labels.ts";
import { NO_VALUE } from "../../../input/series/numbers.ts";
import type { SeriesLayout } from "../../../input/series/readSeries.ts";
import {
  HOUR_HEADING,
  isDated,
  rowTimeOf,
  type TimeColumns,
  timeColumnsOf,
} from "../../../input/series/rowTimes.ts";
import type { Row, View } from "../../../input/series/sheets.ts";
import { normalisedCell } from "../../../input/tableFile.ts";

/** Its headings are empty if the file has no header. A row of units is appended to them. */
export type FoundTable = Table & Pick<SeriesLayout, "columns" | "isSkipped" | "withoutTime">;

/** A table, and its rows that have a time. */
export type PriceTable = FoundTable & { readonly rows: readonly Row[] };

/** A cell that is meant as a number, even if it is not a valid one. */
export const NUMERIC = /^[-+\u2212\u2013(]?\s*(\p{Sc}|[A-Z]{3})?\s*[-\u2212]?[.,]?\d[^:]*$/u;

const TIME_OF_DAY = /^\d{1,2}:\d\d/;
/** A spreadsheet may add midnight or noon to a column of dates. */
const NOON_MINUTES = 720;
/** The number of an hour or period, a range of hours, or a workbook's fraction of a day. */
const PART_OF_DAY = /^(H?\d{1,3}|\d\d? ?[-–] ?\d\d?|0\.\d+)$/i;
const PERIOD_HEADING = /^(time|(uhr)?zeit|(settlement )?period[eo]?|interval|mtu)\b/i;

/**
 * Returns the table of prices in a sheet, or undefined if it has no row with a time and a price.
 *
 * @param hasGivenZone true if the user named the zone of the times
 */
export function priceTableIn(views: readonly View[], hasGivenZone: boolean): FoundTable | undefined {
  for (const view of views) {
    const top = view.top.map(normalisedRow);
    const first = firstRowOf(top);
    const sample = top[first];
    if (sample === undefined) continue;

    const titles = top.slice(0, first).map(({ cells }) => cells);
    const above = titles.filter((cells) => cells.length > 1 && !cells.some(isDated));
    const headings = headingsOf(above, sample.cells) ?? sample.cells.map(() => "");
    const labels = {
      titles: titles.filter((cells) => cells !== above.at(-1)),
      headings,
      sample: sample.cells,
    };
    const below = top.slice(first);
    const columns = timeColumnsOf(labels, timeColumns(headings, below), hasGivenZone);

    async function* rowsFrom(firstLine: number) {
      for await (const row of view.rowsFrom(firstLine)) yield normalisedRow(row);
    }
    const place = { headerLine: Math.max(1, sample.line - 1), firstLine: sample.line };
    return {
      ...view,
      ...labels,
      ...place,
      ...otherRows(titles, columns),
      header: headings,
      below,
      columns,
      rowsFrom,
    };
  }
  return undefined;
}

function normalisedRow({ line, cells }: Row): Row {
  return { line, cells: cells.map(normalisedCell) };
}

/** Totals and notes may follow the prices, and joined files repeat their titles. */
function otherRows(
  titles: Labels["titles"],
  { at: [dateAt = 0] }: TimeColumns,
): Pick<FoundTable, "isSkipped" | "withoutTime"> {
  const repeated = new Set(titles.map((cells) => cells.join()));
  return {
    isSkipped: (cells) => repeated.has(cells.join()) || (cells[0] ?? "").startsWith("#") || isRemark(cells),
    withoutTime: (cells) =>
      /^\d/.test(cells[dateAt] ?? "") || hasTimeAndPrice(cells) ? "invalid" : "footer",
  };
}

/** Returns the index of the first row of data, or -1. That row may have an invalid price, or none. */
function firstRowOf(top: readonly Row[]): number {
  const priced = top.findIndex(({ cells }) => hasTimeAndPrice(cells));
  const timeAt = top[priced]?.cells.findIndex(isDated);
  if (timeAt === undefined) return -1;
  return top.slice(0, priced).findLastIndex(({ cells }) => !isDated(cells[timeAt] ?? "")) + 1;
}

function hasTimeAndPrice(cells: readonly string[]): boolean {
  const isPrice = (cell: string) =>
    cell !== "" && !isDated(cell) && (NUMERIC.test(cell) || NO_VALUE.test(cell));
  return cells.some(isDated) && cells.some(isPrice);
}

function headingsOf(above: Labels["titles"], sample: readonly string[]): readonly string[] | null {
  const names = above.at(-2);
  const last = above.at(-1);
  if (last === undefined) return null;
  // Energy-Charts puts the units in a second row, whose cell above the times is empty.
  const timeAt = sample.findIndex(isDated);
  if (!/^(units?|einheit)?$/i.test(last[timeAt] ?? "") || names?.length !== last.length) return last;
  return names.map((name, at) => (at === timeAt ? name : `${name} ${last[at]}`.trim()));
}

/** Chooses the column with the date, and the one with the time of day if that is separate. It prefers starts. */
function timeColumns(headings: readonly string[], rows: readonly Row[]): readonly number[] {
  const where = (test: (cell: string, heading: string) => boolean) => {
    const all = (rows[0]?.cells ?? []).flatMap((cell, at) =>
      test(cell, wordsOf(headings[at] ?? "")) ? at : [],
    );
    const starts = all.filter((at) => marksIn(headings[at] ?? "") !== "end");
    return starts.length > 0 ? starts : all;
  };
  const dated = where(isDated);
  // Of `TimeDK` and `TimeUTC`, the second does not depend on the street's zone.
  const firstWord = (at = 0) => wordsOf(headings[at] ?? "").split(" ")[0];
  const zoned = dated.find(
    (at) => firstWord(at) === firstWord(dated[0]) && zoneIn(headings[at] ?? "") !== null,
  );
  const dateAt = zoned ?? dated[0] ?? 0;
  const hasOwnTime = rows.some(
    ({ cells, line }) => (rowTimeOf(cells, { at: [dateAt] }, line)?.minuteOfDay ?? 0) % NOON_MINUTES > 0,
  );
  const namesTime = (heading: string) =>
    HOUR_HEADING.test(heading) || PERIOD_HEADING.test(heading) || marksIn(heading) !== null;
  const [clockAt] = where(
    (cell, heading) => TIME_OF_DAY.test(cell) || (PART_OF_DAY.test(cell) && namesTime(heading)),
  );
  return clockAt === undefined || hasOwnTime ? [dateAt] : [dateAt, clockAt];
}

/** Returns true for a row with one text, unless that could be the title of prices in another zone, currency or unit. */
function isRemark(cells: readonly string[]): boolean {
  const [text = "", ...others] = cells.filter((cell) => cell !== "");
  if (others.length > 0 || NUMERIC.test(text) || isDated(text)) return false;
  return zoneIn(text) === null && currenciesIn(text).length === 0 && !/[km]wh/i.test(text);
}
