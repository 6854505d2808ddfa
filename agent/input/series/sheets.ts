/** Opens a CSV file or an xlsx workbook as sheets, whose rows are read one at a time. */

import { pause, withPauses } from "../../base/pausable.ts";
import { toHex } from "../../core/bytes.ts";
import { decodeText } from "../../files/textEncoding.ts";
import { detectEncoding } from "../detectEncoding.ts";
import { msg } from "../message.ts";
import { cellsOf, MAX_TITLE_ROWS, SEPARATORS, tableText } from "../tableFile.ts";
import type { SheetRow, StreamedSheet } from "../workbook.ts";
import { isZip } from "../zipArchive.ts";
import type { SeriesFile } from "./seriesFile.ts";

/** The titles, a header of 16 rows as the EDA portal writes it, and the first values fit. */
const TOP_ROWS = MAX_TITLE_ROWS + 18;
/** The first rows of every sheet are searched for a header, so this bounds the work. */
const MAX_SHEETS = 32;
/** A row can have thousands of cells, so the pauses count cells. */
const CELLS_PER_PAUSE = 4_000;
/** The magic bytes of an xls file, and of a workbook with a password. */
const OLD_WORKBOOK = "d0cf11e0";
/** The cells of a line without these need no unquoting or trimming. */
const QUOTE_OR_SPACE = /["\s]/;
/** The units that differ between Windows-1252 and Windows-1250, each after what the wrong code page makes of it. */
const MISREAD_UNITS: Readonly<Record<string, string>> = {
  Ł: "£",
  "˘": "¢",
  řre: "øre",
  Řre: "Øre",
  mł: "m³",
  "z³": "zł",
  Kè: "Kč",
};
const MISREAD_UNIT = new RegExp(`(?<!\\p{L})(${Object.keys(MISREAD_UNITS).join("|")})(?![\\p{L}.])`, "gu");

/** A row that is not empty, and the line in which it begins. */
export type Row = { readonly line: number; readonly cells: readonly string[] };

/** The rows of a sheet, if its cells are divided by one of the possible separators. */
export type View = {
  readonly file: SeriesFile;
  readonly separator: string;
  /** The first rows, in which a layout is recognised. */
  readonly top: readonly Row[];
  /** About the line of the last row with values, if that is known before the rows are read. */
  readonly lastLine: number | null;
  readonly rowsFrom: (line: number) => AsyncIterable<Row>;
};

/** A sheet that has cells, or the whole of a CSV file, whose name is empty. */
export type Sheet = { readonly name: string; readonly views: readonly View[] };

/** `createdMs` is the date that a workbook states. */
export type Sheets = { readonly sheets: readonly Sheet[]; readonly createdMs: number | null };

/** Opens a file. It refuses other kinds of file by their name. */
export async function sheetsOf(file: SeriesFile, bytes: Uint8Array): Promise<Sheets> {
  refuseOtherFile(file, bytes);
  if (!isZip(bytes)) return { sheets: [textSheet(file, textOf(file, bytes))], createdMs: null };

  const { streamWorkbook } = await import("../workbook.ts");
  const workbook = await withPauses(streamWorkbook(bytes, file.refuseArchive, file.onProgress));
  if (workbook.sheets.length > MAX_SHEETS)
    throw file.refused("size", msg`has more than ${MAX_SHEETS} sheets`);

  const sheets: Sheet[] = [];
  for (const sheet of workbook.sheets) sheets.push(await workbookSheet(file, sheet));
  return { sheets: sheets.filter(({ views }) => views[0]?.top.length), createdMs: workbook.createdMs };
}

/** Refuses the other kinds of file that portals offer, which it recognises by their first bytes. */
export function refuseOtherFile(file: SeriesFile, bytes: Uint8Array): void {
  if (toHex(bytes.subarray(0, 4)) === OLD_WORKBOOK)
    throw file.refused(
      "format",
      msg`is an Excel file in the old xls format, or one with a password`,
      msg`save it again as xlsx or CSV`,
    );

  const kinds: readonly (readonly [RegExp, string])[] = [
    [/^%PDF-/, msg`is a PDF document`],
    [/^\W*<(!doctype|html)/i, msg`is a web page`],
    [/^\W*<(\?xml|feed)/i, msg`is an XML file`],
  ];
  const begin = decodeText(bytes.subarray(0, 64));
  const what = kinds.find(([pattern]) => pattern.test(begin))?.[1];
  if (what !== undefined) throw file.refused("format", what, msg`download the values as CSV`);
}

/** Returns the text of a CSV file as a sheet. */
export function textSheet(file: SeriesFile, text: string): Sheet {
  const { maxLines, maxLineCharacters } = file.kind;
  if (!/\S/.test(text)) throw file.refused("format", msg`is empty`, msg`download the values as CSV`);

  const lines = (file.kind.cleaned?.(text) ?? text).split("\n", maxLines + 1);
  if (lines.length > maxLines) throw file.refused("size", msg`has more than ${maxLines} lines`);
  const longAt = lines.findIndex((line) => line.length > maxLineCharacters);
  if (longAt >= 0)
    throw file.invalid(longAt + 1, msg`the line has more than ${maxLineCharacters} characters`);

  const lastLine = lines.filter((line) => /\d/.test(line)).length;
  const views = SEPARATORS.map((separator) => ({
    file,
    separator,
    top: topOf(lines.slice(0, TOP_ROWS), separator),
    lastLine,
    rowsFrom: (line: number) => textRows(file, lines, separator, line),
  }));
  return { name: "", views };
}

export function isFilled(cells: readonly string[]): boolean {
  return cells.some((cell) => cell !== "");
}

/** A unit is often the only word outside ASCII. That is too little to guess a code page, and the amounts depend on it. */
function textOf(file: SeriesFile, bytes: Uint8Array): string {
  const encoding = detectEncoding(bytes);
  const text = tableText(file.name, bytes, encoding);
  return encoding.startsWith("utf")
    ? text
    : text.replace(MISREAD_UNIT, (unit) => MISREAD_UNITS[unit] ?? unit);
}

/** With the wrong separator a quote may seem to be open, so such a line is only left out. */
function topOf(lines: readonly string[], separator: string): readonly Row[] {
  const top: Row[] = [];
  for (let at = 0; at < lines.length;) {
    const { cells = [], lineCount = 1 } = cellsOf(lines, at, separator) ?? {};
    if (isFilled(cells)) top.push({ line: at + 1, cells });
    at += lineCount;
  }
  return top;
}

async function* textRows(file: SeriesFile, lines: readonly string[], separator: string, firstLine: number) {
  let width = 0;
  let cellsSincePause = 0;
  for (let at = firstLine - 1; at < lines.length;) {
    if (cellsSincePause >= CELLS_PER_PAUSE) {
      file.onProgress?.(at, lines.length);
      await pause();
      cellsSincePause = 0;
    }

    const line = at + 1;
    const text = lines[at] ?? "";
    const row = QUOTE_OR_SPACE.test(text)
      ? cellsOf(lines, at, separator)
      : { cells: text.split(separator), lineCount: 1 };
    if (row === null) throw file.invalid(line, msg`a quote is not closed`, msg`close or remove it`);

    const { cells, lineCount } = row;
    if (file.kind.refusesCutRow && line === lines.length && cells.length > 1 && cells.length < width)
      throw file.invalid(line, msg`the file ends in the middle of a row`);

    if (isFilled(cells)) yield { line, cells };
    at += lineCount;
    width = cells.length;
    cellsSincePause += width;
  }
}

async function workbookSheet(file: SeriesFile, sheet: StreamedSheet): Promise<Sheet> {
  let lastLine: number | null = null;
  const onLastLine = (line: number) => {
    lastLine = line;
  };
  const top: SheetRow[] = [];
  for await (const { line, values } of sheet.rows(onLastLine)) {
    top.push({
      line,
      values: values.map((value) => (file.kind.cleaned?.(value) ?? value).replace(/[\r\n]+/g, " ")),
    });
    if (top.length === TOP_ROWS) break;
  }

  const views = SEPARATORS.map((separator) => {
    // A spreadsheet that opens CSV with another separator than its own puts each line into one cell.
    const rowOf = ({ line, values }: SheetRow): Row => ({
      line,
      cells: (values.length === 1 && cellsOf(values, 0, separator)?.cells) || values,
    });
    async function* rowsFrom(firstLine: number) {
      for await (const row of sheet.rows()) if (row.line >= firstLine) yield rowOf(row);
    }
    return { file, separator, top: top.map(rowOf), lastLine, rowsFrom };
  });
  return { name: sheet.name, views };
}
