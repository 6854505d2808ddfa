/** Finds the table in a bank's CSV file or sheet: its separator, the title rows, the header and the body. */

import { mapPausably, type Pausable } from "../../../base/pausable.ts";
import type { Encoding } from "../../../files/textEncoding.ts";
import { ConfigError } from "../../../input/configError.ts";
import { msg } from "../../../input/message.ts";
import { cellsOf, readRows, SEPARATORS, tableFault, tableText } from "../../../input/tableFile.ts";
import { amountReader, dateReader } from "../../../input/valueParsers.ts";
import type { SheetRow } from "../../../input/workbook.ts";
import { meaningOf } from "./headings.ts";
import { checkRowCount, invalidFile } from "./sections.ts";

/** Banks write up to about 30 rows above the header. */
const MAX_TITLE_ROWS = 64;
/** Large enough for 30,000 rows of the widest layouts. It keeps the cells within a small computer's memory. */
const MAX_CSV_BYTES = 24 * 1_048_576;
const MAX_LINE_CHARACTERS = 16_384;
const MAX_COLUMNS = 256;
/** No date or amount is longer, even with a time and a time zone. */
export const MAX_VALUE_CHARACTERS = 48;

export type BankTable = {
  readonly titles: readonly SheetRow[];
  /** The line of the header, or of the first row if there is no header. */
  readonly line: number;
  /** One heading for each column. They are empty if the table has no header. */
  readonly headings: readonly string[];
  readonly body: readonly SheetRow[];
};

/** Where a table begins. `score` is higher for a more certain find. */
type Start = { readonly at: number; readonly hasHeader: boolean; readonly score: number };

const readDmy = dateReader([], "dmy");
const readMdy = dateReader([], "mdy");
const readAmount = amountReader(["1.00"], null);

/**
 * Parses a CSV file with the separator under which its table is recognised best.
 *
 * @throws ConfigError `TABLE_INVALID`; BillingError `BANK_FILE_INVALID` if the file is too large
 */
export function* csvTable(name: string, bytes: Uint8Array, encoding: Encoding): Pausable<BankTable> {
  if (bytes.length > MAX_CSV_BYTES)
    throw invalidFile(name, msg`is larger than ${MAX_CSV_BYTES} bytes`, msg`export a shorter period`);
  const text = tableText(name, bytes, encoding);
  checkLines(name, text);
  const lines = text.split("\n", MAX_TITLE_ROWS);
  const [best] = SEPARATORS.flatMap((separator) => {
    const rows = lines
      .map((line, at) => ({ line: at + 1, values: cellsOf(lines, at, separator)?.cells ?? [line] }))
      .filter(({ values }) => values.some((value) => value !== ""));
    const start = headerIn(rows);
    return start === null ? [] : [{ ...start, separator, rows }];
  }).sort((one, other) => other.score - one.score);
  if (best === undefined) throw noTable(name);
  const rows = yield* readRows(name, text, {
    separator: best.separator,
    line: best.rows[best.at]?.line ?? 1,
  });
  const table = yield* tableFrom(name, [...best.rows.slice(0, best.at), ...rows], best);
  // A stray quote joins the following rows to one cell, where their payments would go unnoticed.
  const joined = table.body.find(({ values }) =>
    values.some(
      (value) => value.includes("\n") && value.split(best.separator).length >= table.headings.length,
    ),
  );
  if (joined === undefined) return table;
  throw refused(
    name,
    joined.line,
    msg`has a quoted cell that contains whole rows`,
    msg`remove the stray quote`,
  );
}

/**
 * Finds the table in the rows of a sheet.
 *
 * @throws as {@link csvTable}
 */
export function* tableOf(name: string, rows: readonly SheetRow[]): Pausable<BankTable> {
  const start = headerIn(rows);
  if (start === null) throw noTable(name);
  checkRowCount(name, rows.length);
  return yield* tableFrom(name, rows, start);
}

/**
 * Finds the row with the most known headings. If none names a date and an amount, the table begins at the first
 * of the widest rows that hold a date and an amount, and the row above is its header.
 */
export function headerIn(all: readonly SheetRow[]): Start | null {
  const rows = all.slice(0, MAX_TITLE_ROWS);
  const scores = rows.map(({ values }) => headerScore(values));
  const most = Math.max(0, ...scores);
  const certain = 2 * MAX_COLUMNS;
  if (most > certain) return { at: scores.indexOf(most), hasHeader: true, score: most };
  const widths = rows.map(({ values }) => (isPayment(values) ? values.length : 0));
  const widest = Math.max(0, ...widths);
  if (widest === 0) return most > 0 ? { at: scores.indexOf(most), hasHeader: true, score: 0 } : null;
  const dated = widths.findIndex((width) => width > widest / 2);
  // Pending payments come first, and may have no date.
  const isUndated = ({ values }: SheetRow) => values.length === widths[dated] && values.some(isAmountCell);
  const first = rows.slice(0, dated).findLastIndex((row) => !isUndated(row)) + 1;
  const above = rows[first - 1]?.values.filter((value) => value !== "") ?? [];
  const hasHeader = above.length > widest / 2 && !above.some(isDateCell);
  return { at: hasHeader ? first - 1 : first, hasHeader, score: Math.min(widest, certain) };
}

function headerScore(values: readonly string[]): number {
  if (values.length > MAX_COLUMNS) return 0;
  const fields = new Set(values.flatMap((value) => meaningOf(value)?.field ?? []));
  const isComplete = fields.has("date") && (fields.has("amount") || fields.has("credit"));
  return fields.size + (isComplete && !values.some(isDateCell) ? 2 * MAX_COLUMNS : 0);
}

function isPayment(values: readonly string[]): boolean {
  return values.length <= MAX_COLUMNS && values.some(isDateCell) && values.some(isAmountCell);
}

function isAmountCell(value: string): boolean {
  return value.length <= MAX_VALUE_CHARACTERS && "value" in readAmount(value) && !isDateCell(value);
}

function isDateCell(value: string): boolean {
  if (value.length > MAX_VALUE_CHARACTERS || !/\d/.test(value)) return false;
  return "value" in readDmy(value) || "value" in readMdy(value);
}

function* tableFrom(name: string, rows: readonly SheetRow[], { at, hasHeader }: Start): Pausable<BankTable> {
  const { line, values: header } = rows[at] ?? { line: 1, values: [] };
  const text = (values: readonly string[]) => values.filter((value) => value !== "").join("\n");
  const repeated = text(header);
  const body = hasHeader
    ? rows.slice(at + 1).filter(({ values }) => values[0] !== header[0] || text(values) !== repeated)
    : rows.slice(at);
  const width = body.reduce((widest, { values }) => Math.max(widest, values.length), 0);
  const headings = hasHeader ? header : Array.from({ length: Math.min(width, MAX_COLUMNS) }, () => "");
  yield* mapPausably(body, ({ line, values }) => {
    if (!values.some((value) => /^[\d+-]/.test(value)) && headerScore(values) > 2 * MAX_COLUMNS)
      throw refused(
        name,
        line,
        msg`has a second table with other columns`,
        msg`export one account at a time`,
      );
    if (values.slice(headings.length).some((value) => value !== ""))
      throw refused(
        name,
        line,
        msg`has a row with more cells than the header`,
        msg`put quotes around any cell that contains the separator`,
      );
  });
  return { titles: rows.slice(0, at), line, headings, body };
}

function checkLines(name: string, text: string): void {
  for (let start = 0, line = 1; start < text.length; line += 1) {
    const end = (text.indexOf("\n", start) + 1 || text.length + 1) - 1;
    if (end - start > MAX_LINE_CHARACTERS)
      throw refused(
        name,
        line,
        msg`has a line that is too long for a table`,
        msg`check that this is the right file`,
      );
    checkRowCount(name, line);
    start = end + 1;
  }
}

function noTable(name: string): ConfigError {
  return refused(
    name,
    1,
    msg`has no column date, amount`,
    msg`add a header row with the columns date, amount`,
  );
}

function refused(name: string, line: number, message: string, fix: string): ConfigError {
  return new ConfigError("TABLE_INVALID", name, [tableFault(line, "", message, fix)]);
}
