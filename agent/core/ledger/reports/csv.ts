/**
 * Writes CSV so that a spreadsheet reads numbers as numbers and text as text.
 *
 * @source RFC 4180
 */
import { stringify } from "csv-stringify/sync";
import { coinsText } from "../../market/coins.ts";

/** The separator between cells. Spreadsheets that expect a semicolon also expect a decimal comma. */
export type CsvSeparator = "," | ";" | "\t";

/** Untrusted text, a number, whole micro-coins to be written as ledger units, or a number with fixed decimals. */
export type CsvCell =
  string | number | bigint | { readonly coins: string | bigint } | { readonly figure: string };

/**
 * Matches text that a spreadsheet would evaluate as a formula. The library's own guard misses a formula after a space.
 */
const FORMULA = /^\s*[=+\-@]|^[\t\r]/;
/** A spreadsheet may split a cell at a different separator than ours and find a formula after it. */
const INNER_FORMULA = /[,;\t]\s*[=+\-@]/;

/** Matches the control characters other than tabs and line breaks, and those that override the direction of writing. */
const CONTROLS = /(?![\t\r\n])[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu;

/**
 * Writes a table as CSV, ending every line with CRLF. Text that looks like a formula is prefixed with an
 * apostrophe. A character that could control a terminal is replaced by its code point.
 *
 * @param rows the header row first
 * @param separator with a semicolon, numbers are written with a decimal comma
 */
export function csvText(rows: readonly (readonly CsvCell[])[], separator: CsvSeparator = ","): string {
  return stringify(
    rows.map((row) => row.map((cell) => cellText(cell, separator))),
    {
      delimiter: separator,
      record_delimiter: "\r\n",
      quote_record_delimiter: true,
      quoted_match: INNER_FORMULA,
    },
  );
}

function cellText(cell: CsvCell, separator: CsvSeparator): string {
  if (typeof cell !== "string") {
    const figure =
      typeof cell !== "object" ? String(cell) : "coins" in cell ? coinsText(cell.coins) : cell.figure;
    return separator === ";" ? figure.replace(".", ",") : figure;
  }
  const shown = cell.replace(CONTROLS, (found) => `\\u{${found.charCodeAt(0).toString(16)}}`);
  return FORMULA.test(shown) ? `'${shown}` : shown;
}
