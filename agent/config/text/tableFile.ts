/**
 * Reads a CSV table as exported by a spreadsheet or a bank. It accepts the common encodings and separators,
 * columns in any order, and title rows above the header.
 */

import { parse } from "csv-parse/sync";
import { toHex } from "../../core/bytes.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { encodingOf } from "../../files/textEncoding.ts";
import { ConfigError, type ConfigFault } from "./configError.ts";

/** Large enough for a bank statement with a few thousand rows. */
const MAX_TABLE_BYTES = 1_048_576;

/** Maximum number of rows to search for the header. Banks write about a dozen title rows above it. */
export const MAX_TITLE_ROWS = 32;

export const SEPARATORS = [";", "\t", ",", "|"];

/** Maximum number of lines that one quoted cell may span in {@link cellsOf}. */
const MAX_CELL_LINES = 8;

/** The magic bytes of `.xlsx` and `.ods` files, and of `.xls` files. */
const WORKBOOKS = ["504b0304", "d0cf11e0"];

/** One row of a table. Cells of columns that the table lacks are empty. */
export type TableRow<Column extends string> = {
  readonly line: number;
  readonly cells: Readonly<Record<Column, string>>;
};

/** Maps each column to its alternative headings. */
export type Headings<Column extends string> = Readonly<Record<Column, readonly string[]>>;

type Row = { readonly line: number; readonly values: readonly string[] };

/**
 * Returns the non-empty rows below the header row.
 *
 * @param headings the columns to read, matched regardless of case and spacing; other columns are ignored
 * @param required the columns that identify the header row
 * @throws FileError as `readInputFile`; ConfigError `TABLE_INVALID`
 */
export async function readTable<Column extends string>(
  path: string,
  headings: Headings<Column>,
  required: readonly NoInfer<Column>[],
): Promise<readonly TableRow<Column>[]> {
  const text = tableText(path, await readInputFile(path, MAX_TABLE_BYTES));
  const columns = Object.keys(headings) as Column[];
  const columnOf = (value: string) =>
    columns.find((one) => [one, ...headings[one]].map(plainHeading).includes(plainHeading(value)));
  const lacking = (row: Row) => required.filter((one) => !row.values.map(columnOf).includes(one));
  const top = text.split("\n", MAX_TITLE_ROWS);
  const [heading] = SEPARATORS.flatMap((separator) =>
    top.map((row, above) => ({ separator, line: above + 1, values: row.split(separator) })),
  ).sort((one, other) => lacking(one).length - lacking(other).length);
  if (heading === undefined || lacking(heading).length > 0) {
    const message = `has no column ${(heading ? lacking(heading) : required).join(", ")}`;
    throw refused(
      path,
      heading?.line ?? 1,
      message,
      `add a header row with the columns ${required.join(", ")}`,
    );
  }
  const [first, ...rows] = rowsOf(path, text, heading);
  const found = first?.values.map(columnOf) ?? [];
  const twice = found.find((one, place) => one !== undefined && found.indexOf(one) !== place);
  if (twice !== undefined)
    throw refused(path, heading.line, `has two columns for ${twice}`, "rename one of them");
  return rows
    .filter((row) => lacking(row).length > 0)
    .map(({ line, values }) => {
      if (values.slice(found.length).some((value) => value !== ""))
        throw refused(
          path,
          line,
          "has a row with more cells than the header",
          "put quotes around any cell that contains the separator",
        );
      const cells = Object.fromEntries(columns.map((one) => [one, values[found.indexOf(one)] ?? ""]));
      return { line, cells: cells as Record<Column, string> };
    });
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
 * a table that is too large for {@link readTable}. It calls the CSV parser only for a row that needs it.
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
export function tableText(path: string, bytes: Uint8Array): string {
  if (WORKBOOKS.includes(toHex(bytes.subarray(0, 4))))
    throw refused(path, 1, "is a spreadsheet workbook", "save it as CSV");
  return new TextDecoder(encodingOf(bytes).encoding)
    .decode(bytes)
    .replace(/\r+\n?/g, "\n")
    .replace("\u001a", "");
}

function rowsOf(
  path: string,
  text: string,
  { separator, line }: { readonly separator: string; readonly line: number },
): readonly Row[] {
  const rows: Row[] = [];
  try {
    parse(
      text
        .split("\n")
        .slice(line - 1)
        .join("\n"),
      {
        delimiter: separator,
        relaxColumnCount: true,
        relaxQuotes: true,
        onRecord: (values: string[], { lines }) => {
          rows.push({
            line: line - 1 + lines,
            values: values.map((value) =>
              value
                .normalize("NFKC")
                .replace(/\p{Cf}/gu, "")
                .trim(),
            ),
          });
          return null;
        },
      },
    );
  } catch {
    throw refused(path, (rows.at(-1)?.line ?? 0) + 1, "has an unclosed quote", "close or remove it");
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
