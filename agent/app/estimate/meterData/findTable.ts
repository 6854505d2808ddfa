/** Finds the header and the separator of a table of meter data, and checks the columns that it names. */

import { isDated } from "../../../input/rowTimes.ts";
import { cellsOf, MAX_TITLE_ROWS, SEPARATORS } from "../../../input/tableFile.ts";
import { invalidData, quoted, tooMany } from "../estimateError.ts";
import { columnsNamed, layoutOf, type NamedColumns, namesOf } from "./layouts.ts";
import type { MeterFile, ReadOptions } from "./meterFile.ts";
import { isNem12Channel, readNem12 } from "./nem12.ts";
import { listed, readTable } from "./readTable.ts";
import { type Grid, MAX_REGISTERS, type Row, type Table } from "./tableRows.ts";
import { unfolded } from "./timesAcross.ts";

/** A row with a longer cell is not a header. This bounds the work of the patterns that match headings. */
const MAX_HEADING_CHARACTERS = 256;
/** The cells of a line without these need no unquoting or trimming. */
const QUOTE_OR_SPACE = /["\s]/;

/** A table that can be read, or the words of the row that is most like a header. */
export type Found =
  | { readonly kind: "table"; readonly read: () => MeterFile }
  | { readonly kind: "unknown"; readonly headings: readonly string[] };

/** Searches the first lines of a file or a sheet for a header. */
export function findTable(path: string, lines: readonly string[], options: ReadOptions): Found {
  const top = lines.slice(0, MAX_TITLE_ROWS + 2);
  const tops = new Map(
    SEPARATORS.map((one) => [one, top.map((_, at) => cellsOf(lines, at, one)?.cells ?? [])]),
  );

  // Titles may stand above the header, and the separator is unknown, so every line is tried with every
  // separator.
  const grids: Grid[] = [];
  for (let headerAt = 0; headerAt < Math.min(lines.length, MAX_TITLE_ROWS); headerAt += 1)
    for (const [separator, rows] of tops) {
      const cells = rows[headerAt] ?? [];
      if (isNem12Channel(cells))
        return {
          kind: "table",
          read: () => readNem12({ path, lines, separator }, headerAt, options.intervalMs),
        };
      if (cells.some((cell) => cell.length > MAX_HEADING_CHARACTERS)) continue;

      const grid = gridOf({ path, lines, separator }, rows, headerAt);
      const next = rows.slice(headerAt + 1).find((row) => isFilled(row.slice(1))) ?? [];
      const isAboveTime = (at: number) => isDated(next[at] ?? "") && !isDated(cells[at] ?? "");
      const layout = layoutOf(grid.headings, options.named, isAboveTime);
      if (layout !== undefined) return { kind: "table", read: () => readNamed({ ...grid, layout }, options) };
      grids.push(grid);
    }

  // Tables with a column for each time are tried only when no line is an ordinary header.
  for (const grid of grids) {
    const table = unfolded(grid);
    if (table !== undefined) return { kind: "table", read: () => readTable(table, options) };
  }

  // The line with the most words is probably the header, and the message about the file quotes it.
  const words = grids.map(({ headings }) => headings.filter((heading) => /^[^\d]*\p{L}{2}/u.test(heading)));
  return {
    kind: "unknown",
    headings: words.reduce((one, other) => (other.length > one.length ? other : one), []),
  };
}

function isFilled(cells: readonly string[]): boolean {
  return cells.some((cell) => cell !== "");
}

function gridOf(
  { path, lines, separator }: Pick<Grid, "path" | "separator"> & { readonly lines: readonly string[] },
  top: readonly (readonly string[])[],
  headerAt: number,
): Grid {
  const header = (top[headerAt] ?? []).map((cell) => cell.normalize());
  const below = top.slice(headerAt + 1).filter(isFilled);
  const sampleAt = below.findIndex((cells) => cells.some((cell) => /^[-\d]/.test(cell)));
  function* rows(): Generator<Row> {
    for (let at = headerAt + 1; at < lines.length; ) {
      const line = at + 1;
      const text = lines[at] ?? "";
      const row = QUOTE_OR_SPACE.test(text)
        ? cellsOf(lines, at, separator)
        : { cells: text.split(separator), lineCount: 1 };
      if (row === null) throw invalidData({ path, line }, "a quote is not closed", "close or remove it");
      at += row.lineCount;
      if (isFilled(row.cells)) yield { cells: row.cells, line };
    }
  }
  return {
    path,
    separator,
    headerLine: headerAt + 1,
    lineCount: lines.length - headerAt - 1,
    header,
    headings: header.slice(0, header.findLastIndex((cell) => cell !== "") + 1),
    titles: [...top.slice(0, headerAt), ...below.slice(0, Math.max(0, sampleAt))],
    sample: below[sampleAt] ?? [],
    rows,
  };
}

/** Reads a table whose columns were found by their headings or positions, and records which the user named. */
function readNamed(table: Table, options: ReadOptions): MeterFile {
  const named = table.layout.format === "named" ? options.named : null;
  checkHeadings(table, named);
  const isRead = (name: string) =>
    table.layout.columns.some(({ at }) => columnsNamed(table.headings, name).includes(at));
  return { ...readTable(table, options), named: named === null ? [] : namesOf(named).filter(isRead) };
}

function checkHeadings({ path, headerLine, headings, layout }: Table, named: NamedColumns | null): void {
  const place = { path, line: headerLine };
  const { columns } = layout;
  if (columns.length > MAX_REGISTERS) throw tooMany(path, `${MAX_REGISTERS} columns of energy`);

  const names = named === null ? [] : namesOf(named);
  for (const name of names) {
    const found = columnsNamed(headings, name).map((at) => `#${at + 1} ${quoted(headings[at] ?? "")}`);
    if (found.length > 1)
      throw invalidData(
        place,
        `${quoted(name)} matches the columns ${listed(found)}`,
        "give the whole heading, or the position in quotes, such as '#3'",
      );
  }

  const keys = columns.map(({ home, flow, at }) =>
    home === undefined ? at : `${home.toLowerCase()} ${flow}`,
  );
  const isDoubled = (at: number) => named === null && headings.lastIndexOf(headings[at] ?? "") !== at;
  const twice = columns.find(({ at }, index) => keys.indexOf(keys[index] ?? "") !== index || isDoubled(at));
  if (twice !== undefined)
    throw invalidData(
      place,
      `the column ${quoted(twice.heading)} occurs twice`,
      "rename or remove one of them",
    );
}
