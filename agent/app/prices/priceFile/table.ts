/**
 * Finds the rows and the headings in a file of market prices. It goes by the content of the cells, so it needs
 * no list of the headings that exchanges and portals use.
 */

import { ConfigError } from "../../../input/configError.ts";
import { isShifted, type SheetText } from "../../../input/downloadFile.ts";
import {
  HOUR_HEADING,
  isDated,
  type RowTime,
  rowTimeOf,
  type TimeColumns,
  timeColumnsOf,
  timeText,
} from "../../../input/rowTimes.ts";
import { cellsOf, MAX_TITLE_ROWS, SEPARATORS, tableFault } from "../../../input/tableFile.ts";
import { currenciesIn, type Labels, marksIn, wordsOf, zoneIn } from "../../../input/tableLabels.ts";

export type PriceRow = {
  readonly line: number;
  readonly cells: readonly string[];
  readonly time: RowTime;
};

/** Its headings are empty if the file has no header. A row of units is appended to them. */
export type PriceTable = Labels & {
  readonly path: string;
  readonly times: TimeColumns;
  readonly rows: readonly PriceRow[];
};

type Line = { readonly line: number; readonly cells: readonly string[] };

/** What the portals write for a price that is not known. */
export const NO_PRICE = /^([-–—]*|n\/?[ae]|#n\/?[av]|nan|null|none)$/i;
/** A cell that is meant as a number, even if it is not a valid one. */
export const NUMERIC = /^[-+\u2212\u2013(]?\s*(\p{Sc}|[A-Z]{3})?\s*[-\u2212]?[.,]?\d[^:]*$/u;

const TIME_OF_DAY = /^\d{1,2}:\d\d/;
/** A spreadsheet may add midnight or noon to a column of dates. */
const NOON_MINUTES = 720;
/** The number of an hour or period, a range of hours, or a workbook's fraction of a day. */
const PART_OF_DAY = /^(H?\d{1,3}|\d\d? ?[-–] ?\d\d?|0\.\d+)$/i;
const PERIOD_HEADING = /^(time|(uhr)?zeit|(settlement )?period[eo]?|interval|mtu)\b/i;

/**
 * Returns the table of prices in a file, or in the one sheet of a workbook that has such a table.
 *
 * @param hasGivenZone true if the user named the zone of the times
 * @throws ConfigError `TABLE_INVALID`
 */
export function priceTableOf(path: string, sheets: readonly SheetText[], hasGivenZone: boolean): PriceTable {
  const [first, second] = sheets.flatMap(({ name, text }) => {
    const table = tableIn(path, text.split("\n"), hasGivenZone);
    return table === null ? [] : { name: quotedCell(name), table };
  });
  if (first === undefined)
    throw fileFault(
      path,
      1,
      "has no row with a time and a price",
      "write rows such as 2027-01-31 18:00;106,45",
    );
  if (second === undefined) return first.table;
  throw fileFault(
    path,
    1,
    `has prices in the sheets ${first.name} and ${second.name}`,
    "save the sheet to import as its own file",
  );
}

/** Creates the error for a fault in a file of prices. The message follows the word "file". */
export function fileFault(path: string, line: number, message: string, fix: string): ConfigError {
  return new ConfigError("TABLE_INVALID", path, [tableFault(line, "", message, fix)]);
}

/** Quotes the beginning of a cell for a message. */
export function quotedCell(cell: string): string {
  return JSON.stringify(cell.slice(0, 60));
}

function tableIn(path: string, lines: readonly string[], hasGivenZone: boolean): PriceTable | null {
  for (const separator of SEPARATORS) {
    const top = linesOf(path, lines.slice(0, MAX_TITLE_ROWS), separator, "skip");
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
    const times = timeColumnsOf(labels, timeColumns(headings, top.slice(first)), hasGivenZone);
    const body = linesOf(path, lines, separator, "refuse").filter(({ line }) => line >= sample.line);
    const table = { path, ...labels, times };
    return { ...table, rows: rowsOf(table, body, titles, separator) };
  }
  return null;
}

function linesOf(
  path: string,
  lines: readonly string[],
  separator: string,
  openQuote: "skip" | "refuse",
): Line[] {
  const found: Line[] = [];
  for (let at = 0; at < lines.length; ) {
    const row = cellsOf(lines, at, separator);
    if (row === null && openQuote === "refuse")
      throw fileFault(path, at + 1, "has an unclosed quote", "close or remove it");
    const cells = (row?.cells ?? []).map((cell) =>
      cell
        .normalize("NFKC")
        .replace(/\p{Cf}/gu, "")
        .trim(),
    );
    if (cells.some((cell) => cell !== "")) found.push({ line: at + 1, cells });
    at += row?.lineCount ?? 1;
  }
  return found;
}

/** Returns the index of the first row of data, or -1. That row may have an invalid price, or none. */
function firstRowOf(top: readonly Line[]): number {
  const priced = top.findIndex(({ cells }) => hasTimeAndPrice(cells));
  const timeAt = top[priced]?.cells.findIndex(isDated);
  if (timeAt === undefined) return -1;
  return top.slice(0, priced).findLastIndex(({ cells }) => !isDated(cells[timeAt] ?? "")) + 1;
}

function hasTimeAndPrice(cells: readonly string[]): boolean {
  const isPrice = (cell: string) =>
    cell !== "" && !isDated(cell) && (NUMERIC.test(cell) || NO_PRICE.test(cell));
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
function timeColumns(headings: readonly string[], rows: readonly Line[]): readonly number[] {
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

function rowsOf(
  table: Omit<PriceTable, "rows">,
  body: readonly Line[],
  titles: Labels["titles"],
  separator: string,
): PriceRow[] {
  const { path, headings, times } = table;
  const [dateAt = 0] = times.at;
  const headers = new Set(titles.map((cells) => cells.join()));
  const lastDated = body.findLastIndex(
    ({ cells }) => /^\d/.test(cells[dateAt] ?? "") || hasTimeAndPrice(cells),
  );
  // Totals and notes may follow the prices, and joined files repeat their header.
  return body.slice(0, lastDated + 1).flatMap(({ line, cells }) => {
    if (headers.has(cells.join()) || (cells[0] ?? "").startsWith("#") || isRemark(cells)) return [];
    const time = rowTimeOf(cells, times, line);
    if (time === null)
      throw fileFault(
        path,
        line,
        `has the invalid time ${quotedCell(timeText(cells, times.at))}`,
        "use a format such as 2027-01-31 18:15",
      );
    if (isShifted(cells, headings, separator))
      throw fileFault(
        path,
        line,
        "has a row with more cells than the header",
        "if the prices have a decimal comma, save the file with semicolons between the cells",
      );
    return { line, cells, time };
  });
}

/** Returns true for a row with one text, unless that could be the title of prices in another zone, currency or unit. */
function isRemark(cells: readonly string[]): boolean {
  const [text = "", ...others] = cells.filter((cell) => cell !== "");
  if (others.length > 0 || NUMERIC.test(text) || isDated(text)) return false;
  return zoneIn(text) === null && currenciesIn(text).length === 0 && !/[km]wh/i.test(text);
}
