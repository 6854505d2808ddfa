/**
 * Writes CSV so that a spreadsheet reads numbers as numbers and text as text.
 *
 * @source RFC 4180
 */
import { coinsText } from "../../market/coins.ts";

/** The separator between cells. Spreadsheets that expect a semicolon also expect a decimal comma. */
export type CsvSeparator = "," | ";" | "\t";

/** Untrusted text, a number, whole micro-coins to be written as ledger units, or a number with fixed decimals. */
export type CsvCell =
  | string
  | number
  | bigint
  | { readonly coins: string | bigint }
  | { readonly figure: string };

/** Matches text that a spreadsheet would evaluate as a formula. */
const FORMULA = /^\s*[=+\-@]|^[\t\r]/;

/**
 * Writes a table as CSV, ending every line with CRLF. Text that looks like a formula is prefixed with an
 * apostrophe.
 *
 * @param rows the header row first
 * @param separator with a semicolon, numbers are written with a decimal comma
 */
export function csvText(rows: readonly (readonly CsvCell[])[], separator: CsvSeparator = ","): string {
  return rows.map((row) => `${row.map((cell) => cellText(cell, separator)).join(separator)}\r\n`).join("");
}

function cellText(cell: CsvCell, separator: CsvSeparator): string {
  if (typeof cell !== "string") {
    const figure =
      typeof cell !== "object" ? String(cell) : "coins" in cell ? coinsText(cell.coins) : cell.figure;
    return separator === ";" ? figure.replace(".", ",") : figure;
  }
  const text = FORMULA.test(cell) ? `'${cell}` : cell;
  // A spreadsheet may split the text at a different separator than ours and find a formula after it.
  const needsQuotes = /["\r\n]|[,;\t]\s*[=+\-@]/.test(text) || text.includes(separator);
  return needsQuotes ? `"${text.replaceAll('"', '""')}"` : text;
}
