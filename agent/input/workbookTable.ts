/** Takes the one table of a workbook. Load this file with `import()`, because it brings the XML parser. */

import { stringify } from "csv-stringify/sync";
import type { Pausable } from "../base/pausable.ts";
import { ConfigError } from "./configError.ts";
import { msg } from "./message.ts";
import { MAX_TITLE_ROWS, tableFault } from "./tableFile.ts";
import { readWorkbook, type Sheet } from "./workbook.ts";

/** A longer gap is shortened, so that a few far-off rows cannot become a large file. */
const MAX_EMPTY_ROWS = 16;

/**
 * Converts a workbook with one sheet to CSV in UTF-8, for readers of tables.
 *
 * @param isList selects a sheet among several by its first lines
 * @throws ConfigError `TABLE_INVALID`, also if several sheets have cells
 */
export function* workbookAsCsv(
  path: string,
  bytes: Uint8Array,
  maxBytes: number,
  isList: (lines: readonly string[]) => boolean = () => false,
): Pausable<Uint8Array> {
  const sheets = yield* readWorkbook(path, bytes, maxBytes);
  const { rows } = sheets.find((sheet) => isList(firstLinesOf(sheet))) ?? onlySheet(path, sheets);
  return new TextEncoder().encode(sheetAsCsv(rows));
}

/** Writes the rows with semicolons. A row keeps its number as its line. */
function sheetAsCsv(rows: Sheet["rows"]): string {
  const lines = rows.flatMap(({ line, values }, at) => {
    const empty = Math.min(Math.max(0, line - (rows[at - 1]?.line ?? 0) - 1), MAX_EMPTY_ROWS);
    return [...Array.from({ length: empty }, () => []), values];
  });
  return stringify(lines, { delimiter: ";" });
}

/**
 * Returns the one sheet of the list, or an empty sheet if there is none.
 *
 * @throws ConfigError `TABLE_INVALID` if there are several, because reading one would ignore the others
 */
export function onlySheet(path: string, sheets: readonly Sheet[]): Sheet {
  if (sheets.length <= 1) return sheets[0] ?? { name: "", rows: [] };
  const names = sheets.slice(0, 5).map(({ name }) => JSON.stringify(name.slice(0, 40)));
  const message = msg`has several sheets: ${names.join(", ")}`;
  const fix = msg`save the sheet to import as its own file`;
  throw new ConfigError("TABLE_INVALID", path, [tableFault(1, "", message, fix)]);
}

function firstLinesOf({ rows }: Sheet): readonly string[] {
  return rows.slice(0, MAX_TITLE_ROWS).map(({ values }) => values.join(";"));
}
