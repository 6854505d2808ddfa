/**
 * Reads a CSV table as exported by a spreadsheet or a bank. It accepts the common encodings and separators,
 * columns in any order, and title rows above the header.
 */

import { parse } from "csv-parse/sync";
import { type Pausable, ROWS_PER_PAUSE, withoutPauses } from "../base/pausable.ts";
import { toHex } from "../core/bytes.ts";
import { decodeAs, type Encoding } from "../files/textEncoding.ts";
import { type ColumnReport, columnUse } from "./columnReport.ts";
import { ConfigError, type ConfigFault } from "./configError.ts";
import { detectEncoding, encodingGuess } from "./detectEncoding.ts";
import { msg } from "./message.ts";

/** Maximum number of rows to search for the header. Banks write about a dozen title rows above it. */
export const MAX_TITLE_ROWS = 32;

export const SEPARATORS = [";", "\t", ",", "|"];

/** Maximum number of lines that one quoted cell may span in {@link cellsOf}. */
const MAX_CELL_LINES = 8;

/** Matches the invisible characters that copying leaves behind. The joiners that some scripts need are kept. */
const INVISIBLE = /(?!\p{Join_Control})\p{Cf}/gu;

/** The magic bytes of `.xlsx` and `.ods` files, and of `.xls` files. */
const WORKBOOKS = ["504b0304", "d0cf11e0"];

/** One row of a table. Cells of columns that the table lacks are empty. */
export type TableRow<Column extends string> = {
  readonly line: number;
  /** The cells with look-alike characters, such as full-width digits, replaced. Use these for numbers and keys. */
  readonly cells: Readonly<Record<Column, string>>;
  /** The cells as written, without surrounding spaces. Use these for names and addresses. */
  readonly written: Readonly<Record<Column, string>>;
};

/** The non-empty rows below a table's header row, and how its columns were understood. */
export type Table<Column extends string> = ColumnReport & { readonly rows: readonly TableRow<Column>[] };

/**
 * Maps each column to its alternative headings. A heading that is listed for several columns stands for the
 * first of them that no other heading of the file names.
 */
export type Headings<Column extends string> = Readonly<Record<Column, readonly string[]>>;

type Row = { readonly line: number; readonly values: readonly string[] };

/**
 * Parses a table. The caller must show the result's column report, so that no column is ignored in silence.
 *
 * @param path the name of the file in messages
 * @param headings the columns to read, matched regardless of case and spacing
 * @param required the columns that identify the header row
 * @throws ConfigError `TABLE_INVALID`
 */
export function parseTable<Column extends string>(
  path: string,
  bytes: Uint8Array,
  headings: Headings<Column>,
  required: readonly NoInfer<Column>[],
): Table<Column> {
  const encoding = detectEncoding(bytes);
  const text = tableText(path, bytes, encoding);
  const columnsOf = columnFinder(headings);
  const lacking = (row: Row) => {
    const named = columnsOf(row.values);
    return required.filter((one) => !named.includes(one));
  };
  const header = headerOf(path, text, lacking);
  const [first, ...below] = withoutPauses(readRows(path, text, header));
  const titles = first?.values ?? [];
  const found = columnsOf(titles);
  const twice = found.findIndex((one, place) => one !== null && found.indexOf(one) !== place);
  if (twice >= 0) {
    const fix = msg`rename column ${found.indexOf(found[twice] ?? null) + 1} or column ${twice + 1}`;
    throw refused(path, header.line, msg`has two columns for ${found[twice]}`, fix);
  }
  const body = below.filter((row) => lacking(row).length > 0);
  const rows = body.map((row) => tableRowOf(path, row, Object.keys(headings) as Column[], found));
  const columns = titles.flatMap((title, at) =>
    title !== "" || body.some(({ values }) => values[at]) ? columnUse(title, at, found[at] ?? null) : [],
  );
  return { rows, columns, guessedEncoding: encodingGuess(bytes, encoding) };
}

/**
 * Builds one fault of a `TABLE_INVALID` error.
 *
 * @param key the column name, or an empty string for the whole file
 */
export function tableFault(line: number, key: string, message: string, fix: string): ConfigFault {
  return { line, column: 1, key, code: "CONFIG_FORM", message, fix };
}

/**
 * Returns the trimmed cells of the row that starts at `lines[at]`, or null if a quote is not closed. Use it for
 * a table that is too large for {@link parseTable}. It calls the CSV parser only for a row that needs it.
 */
export function cellsOf(
  lines: readonly string[],
  at: number,
  separator: string,
): { readonly cells: readonly string[]; readonly lineCount: number } | null {
  const cells = (lines[at] ?? "").split(separator).map(unquoted);
  if (cells.every((cell) => cell !== null)) return { cells, lineCount: 1 };
  for (let lineCount = 1; lineCount <= MAX_CELL_LINES; lineCount += 1) {
    const text = lines.slice(at, at + lineCount).join("\n");
    try {
      const [row = []]: string[][] = parse(text, { delimiter: separator, relaxQuotes: true, ltrim: true });
      return { cells: row.map((cell) => cell.trim()), lineCount };
    } catch {
      // The quote may be closed in the next line.
    }
  }
  return null;
}

/**
 * Decodes the bytes of a table, and ends every line with a line feed.
 *
 * @throws ConfigError `TABLE_INVALID` for a spreadsheet workbook
 */
export function tableText(
  path: string,
  bytes: Uint8Array,
  encoding: Encoding = detectEncoding(bytes),
): string {
  if (WORKBOOKS.includes(toHex(bytes.subarray(0, 4))))
    throw refused(path, 1, msg`is a spreadsheet workbook`, msg`save it as CSV`);
  return decodeAs(bytes, encoding)
    .replace(/\r+\n?/g, "\n")
    .replace("\u001a", "");
}

/** Replaces look-alike characters in a number, a date or a key, and removes invisible ones. */
export function normalisedCell(written: string): string {
  return written
    .normalize("NFKC")
    .replace(/\p{Cf}/gu, "")
    .trim();
}

/** Returns a function that finds the column which each cell of a header row names. */
function columnFinder<Column extends string>(
  headings: Headings<Column>,
): (titles: readonly string[]) => readonly (Column | null)[] {
  const named = new Map<string, Column[]>();
  for (const column of Object.keys(headings) as Column[])
    for (const heading of new Set([column, ...headings[column]].map(plainHeading)))
      named.set(heading, [...(named.get(heading) ?? []), column]);
  return (titles) => {
    const candidates = titles.map((title) => named.get(plainHeading(title)) ?? []);
    const taken = candidates.flatMap((columns) => (columns.length === 1 ? columns : []));
    return candidates.map((columns) => {
      const column = columns.find((one) => !taken.includes(one)) ?? columns[0] ?? null;
      if (column !== null) taken.push(column);
      return column;
    });
  };
}

/** Finds the header row and the separator, which are those that lack the fewest required columns. */
function headerOf(
  path: string,
  text: string,
  lacking: (row: Row) => readonly string[],
): { readonly separator: string; readonly line: number } {
  const top = text.split("\n", MAX_TITLE_ROWS);
  const best = SEPARATORS.flatMap((separator) =>
    top.map((row, above) => {
      const line = above + 1;
      return { separator, line, missing: lacking({ line, values: row.split(separator) }) };
    }),
  ).reduce((one, other) => (other.missing.length < one.missing.length ? other : one));
  if (best.missing.length === 0) return best;
  const fix = msg`add a header row with the columns ${lacking({ line: 1, values: [] }).join(", ")}`;
  throw refused(path, best.line, msg`has no column ${best.missing.join(", ")}`, fix);
}

function tableRowOf<Column extends string>(
  path: string,
  { line, values }: Row,
  columns: readonly Column[],
  found: readonly (Column | null)[],
): TableRow<Column> {
  if (values.slice(found.length).some((value) => value !== ""))
    throw refused(
      path,
      line,
      msg`has a row with more cells than the header`,
      msg`put quotes around any cell that contains the separator`,
    );
  const cellsAs = (form: (written: string) => string) =>
    Object.fromEntries(columns.map((one) => [one, form(values[found.indexOf(one)] ?? "")])) as Record<
      Column,
      string
    >;
  return { line, cells: cellsAs(normalisedCell), written: cellsAs((written) => written) };
}

/**
 * Parses the non-empty rows from a line on. The line of a row is the one in which it ends.
 *
 * @throws ConfigError `TABLE_INVALID` for an unclosed quote
 */
export function* readRows(
  path: string,
  text: string,
  { separator, line }: { readonly separator: string; readonly line: number },
): Pausable<readonly Row[]> {
  const all = text.split("\n");
  const rows = [] as Row[];
  for (let from = line - 1, count = ROWS_PER_PAUSE; from < all.length; yield) {
    const before = rows.length;
    const isLast = from + count >= all.length;
    const onRecord = (values: string[], { lines }: { readonly lines: number }) => {
      rows.push({ line: from + lines, values: values.map((value) => value.replace(INVISIBLE, "").trim()) });
      return null;
    };
    try {
      const part = all.slice(from, from + count).join("\n") + (isLast ? "" : "\n");
      parse(part, { delimiter: separator, relaxColumnCount: true, relaxQuotes: true, onRecord });
      [from, count] = [from + count, ROWS_PER_PAUSE];
    } catch {
      if (isLast)
        throw refused(
          path,
          (rows.at(-1)?.line ?? 0) + 1,
          msg`has an unclosed quote`,
          msg`close or remove it`,
        );
      // The quote may be closed in a later line.
      [rows.length, count] = [before, 2 * count];
    }
  }
  return rows.filter(({ values }) => values.some((value) => value !== ""));
}

/** Removes the quotes around a cell. Returns null if the cell may continue after the separator. */
function unquoted(text: string): string | null {
  const cell = text.trim();
  if (!cell.startsWith('"')) return cell;
  return cell.indexOf('"', 1) === cell.length - 1 ? cell.slice(1, -1).trim() : null;
}

/** Reduces a heading to lower-case letters and digits, so that its spelling does not matter. */
export function plainHeading(heading: string): string {
  return heading
    .normalize("NFKD")
    .toLowerCase()
    .replace(/[^a-z0-9]/g, "");
}

function refused(path: string, line: number, message: string, fix: string): ConfigError {
  return new ConfigError("TABLE_INVALID", path, [tableFault(line, "", message, fix)]);
}
