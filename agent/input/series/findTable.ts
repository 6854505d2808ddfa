/** Finds the sheet, the separator and the header of a table. Titles may stand above the header. */

import { msg } from "../message.ts";
import { MAX_TITLE_ROWS } from "../tableFile.ts";
import type { Labels } from "./labels.ts";
import { quoted, type SeriesFile } from "./seriesFile.ts";
import type { Row, Sheet, View } from "./sheets.ts";

/** A row with a longer cell is not a header. This bounds the work of the patterns that match headings. */
const MAX_HEADING_CHARACTERS = 256;

/** The rows below a header. */
export type Table = View &
  Labels & {
    readonly headerLine: number;
    /** The headings, and the empty cells after them. */
    readonly header: readonly string[];
    /** The first rows below the header. */
    readonly below: readonly Row[];
    /** The line from which the values are read. */
    readonly firstLine: number;
  };

/**
 * Returns what `recognise` finds in the one sheet in which it finds something, or null if there is none.
 *
 * @throws if it finds something in several sheets
 */
export function findInSheets<Found>(
  file: SeriesFile,
  sheets: readonly Sheet[],
  recognise: (views: readonly View[]) => Found | undefined,
): { readonly sheet: string; readonly found: Found } | null {
  const all = sheets.flatMap(({ name, views }) => {
    const found = recognise(views);
    return found === undefined ? [] : [{ sheet: name, found }];
  });
  if (all.length <= 1) return all[0] ?? null;
  throw file.refused(
    "invalid",
    msg`has several sheets with values: ${all.map(({ sheet }) => quoted(sheet)).join(", ")}`,
    msg`save each table in its own file`,
  );
}

/** Returns a table for each row that could be the header, with each separator. Earlier rows come first. */
export function possibleTables(views: readonly View[]): readonly Table[] {
  return views
    .flatMap((view) => view.top.slice(0, MAX_TITLE_ROWS).map((_, at) => tableBelow(view, at)))
    .filter(({ header }) => header.every((cell) => cell.length <= MAX_HEADING_CHARACTERS))
    .sort((one, other) => one.headerLine - other.headerLine);
}

function tableBelow(view: View, headerAt: number): Table {
  const { line, cells } = view.top[headerAt] as Row;
  const header = cells.map((cell) => cell.normalize());
  const below = view.top.slice(headerAt + 1);

  // The rows between the header and the first number, such as a row of units, count as titles.
  const sampleAt = below.findIndex((row) => row.cells.some((cell) => /^[-\d]/.test(cell)));
  const titles = [...view.top.slice(0, headerAt), ...below.slice(0, Math.max(0, sampleAt))];

  return {
    ...view,
    headerLine: line,
    header,
    headings: header.slice(0, header.findLastIndex((cell) => cell !== "") + 1),
    titles: titles.map((row) => row.cells),
    sample: below[sampleAt]?.cells ?? [],
    below,
    firstLine: below[0]?.line ?? line + 1,
  };
}
