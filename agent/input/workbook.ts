/**
 * Reads the cells of an xlsx workbook as text. Formulas are never evaluated; a formula's cell has the value that
 * the spreadsheet program stored. Load this file with `import()`, because it brings the XML parser.
 *
 * @source ECMA-376 Part 1, sections 18.2 (workbook), 18.3 (worksheets), 18.4 (shared strings), 18.8.30 (formats)
 */

import type { Pausable } from "../base/pausable.ts";
import { DAY_MS } from "../core/units.ts";
import { unicodeEncoding } from "../files/textEncoding.ts";
import { ConfigError } from "./configError.ts";
import { msg } from "./message.ts";
import { type RowCounter, rowCounter, withElementLimit } from "./sheetLimits.ts";
import { tableFault } from "./tableFile.ts";
import { elementsAt, readXml, textAt, type XmlElement, type XmlHandlers, xmlParser } from "./xmlElements.ts";
import { openZip, type Refusal, streamZip } from "./zipArchive.ts";

/** Large enough for 30,000 rows of 25 columns. */
const MAX_UNPACKED_BYTES = 64 * 1_048_576;
const MAX = { columns: 256, cells: 3_000_000, characters: 32_000_000 } as const;
/** A real table has longer rows, so the limit on bytes gives one on rows. */
const MIN_ROW_BYTES = 64;
/** For each list of sheets, parts, formats or styles. Excel allows 65,490 styles. */
const MAX_LISTED = 65_536;
const MAX_SHARED_STRINGS = 2_000_000;

/** The limits of {@link streamWorkbook}. */
const MAX_STREAMED = {
  /** The sheets together. A month of quarter hours in 5,000 columns takes about 600 MiB. */
  sheetBytes: 1_024 * 1_048_576,
  /** The shared strings and styles, which stay in memory. */
  otherBytes: 16 * 1_048_576,
  /** Excel has no more. */
  columns: 16_384,
  /** Two full sheets of Excel. Empty rows count too. */
  rows: 2 * 1_048_576,
  /** More cells with values do not fit into `sheetBytes`. */
  cells: 40_000_000,
  characters: 1_024 * 1_048_576,
  /** The text in which the end of a row is searched. */
  rowCharacters: 4 * 1_048_576,
} as const;

const ROW_END = /<\/(?:\w+:)?row>/;
const PLAIN_ROW = /^\s*<(?:\w+:)?row r="(\d+)"[^<>]*(?<!\/)>/;
/**
 * Matches a cell without a formula, rich text or an escaped character. Its groups are the column, the style, the
 * type, the style again (Austria's EDA portal writes it last), the stored value and the inline text.
 */
const PLAIN_CELL =
  /<(?:\w+:)?c r="([A-Z]{1,3})\d+"(?: s="(\d+)")?(?: t="(\w+)")?(?: s="(\d+)")?(?: ?\/>|>(?:<(?:\w+:)?v>([^<&]*)<\/(?:\w+:)?v>|<is><t>([^<&_]*)<\/t><\/is>)?<\/(?:\w+:)?c>)/y;

export const WORKBOOK_PART = "xl/workbook.xml";

/** The built-in number formats that show a date. */
const DATE_FORMATS = /^(1[4-7]|22|2[7-9]|3[0-6]|5[0-8])$/;
/** The day before the serial number 1, for dates after February 1900. */
const EPOCH_MS = { 1900: Date.UTC(1899, 11, 30), 1904: Date.UTC(1904, 0, 1) } as const;
/** The serial number of 31 December 9999. */
const MAX_SERIAL = 2_958_465;
/** A spreadsheet keeps this many significant digits. Further digits are artefacts of binary floating point. */
const SIGNIFICANT_DIGITS = 15;

/** A row that is not empty. `line` is its number in the sheet. */
export type SheetRow = { readonly line: number; readonly values: readonly string[] };
export type Sheet = { readonly name: string; readonly rows: readonly SheetRow[] };
/** A sheet whose rows are unpacked while they are read. */
export type StreamedSheet = {
  readonly name: string;
  /** `onLastLine` receives the number of the last row before the first row is read, if the sheet states it. */
  rows(onLastLine?: (line: number) => void): AsyncGenerator<SheetRow, void>;
};
/** `createdMs` is from the document's properties, and stays the same when the workbook is saved again. */
export type StreamedWorkbook = {
  readonly sheets: readonly StreamedSheet[];
  readonly createdMs: number | null;
};

type Formats = {
  readonly strings: readonly string[];
  /** The number format of each cell style: `date`, a run of zeros such as `0000`, or anything else. */
  readonly styles: readonly string[];
  readonly epochMs: number;
};
type ParsedRow = SheetRow & { readonly writtenCells: number };
type ReadPart = (name: string, handlers: XmlHandlers) => Pausable<void>;

/**
 * Returns the visible sheets that have cells. A date becomes `2027-01-31`, with the time if it has one. A
 * number has a decimal point and never exactly three decimals, so it cannot be read as thousands.
 *
 * @param path the name of the file in messages
 * @param maxBytes the limit for what the workbook unpacks to
 * @throws ConfigError `TABLE_INVALID`
 */
export function* readWorkbook(
  path: string,
  bytes: Uint8Array,
  maxBytes = MAX_UNPACKED_BYTES,
): Pausable<readonly Sheet[]> {
  const refuse: Refusal = (message) =>
    new ConfigError("TABLE_INVALID", path, [tableFault(1, "", message, msg`save it again as xlsx or CSV`)]);
  const { sheets, formats, read } = yield* openWorkbook(bytes, maxBytes, refuse);
  const countRow = rowCounter({ ...MAX, rows: Math.ceil(maxBytes / MIN_ROW_BYTES) }, refuse);
  const filled: Sheet[] = [];
  for (const { name, part } of sheets) {
    const rows: SheetRow[] = [];
    let line = 0;
    const onRow = (row: XmlElement) => {
      const values = valuesOf(row, formats);
      line = Number(row.attributes.r) || line + 1;
      if (values.length === 0) return;
      countRow(values);
      // The copy has no spare room.
      rows.push({ line, values: values.slice() });
    };
    yield* read(part, { "sheetData/row": onRow });
    if (rows.length > 0) filled.push({ name, rows });
  }
  return filled;
}

/** Like {@link readWorkbook}, but holds only one row in memory. It also lists the sheets without cells. */
export function* streamWorkbook(
  bytes: Uint8Array,
  refuse: Refusal,
  onProgress?: (done: number, total: number) => void,
): Pausable<StreamedWorkbook> {
  const { sheets, formats, read } = yield* openWorkbook(bytes, MAX_STREAMED.otherBytes, refuse);
  const files = streamZip(bytes, MAX_STREAMED.sheetBytes, refuse, onProgress);
  const work = { countRow: rowCounter(MAX_STREAMED, refuse), parsedCharacters: 0 };
  let createdMs = Number.NaN;
  yield* read("docProps/core.xml", {
    created: ({ text }) => {
      createdMs = Date.parse(text);
    },
  });
  return {
    createdMs: Number.isNaN(createdMs) ? null : createdMs,
    sheets: sheets.map(({ name, part }) => ({
      name,
      rows: (onLastLine) => streamedRows(files.get(part)?.() ?? [], formats, work, refuse, onLastLine),
    })),
  };
}

function* openWorkbook(bytes: Uint8Array, maxBytes: number, refuse: Refusal) {
  const files = openZip(bytes, maxBytes, refuse);
  if (!files.has(WORKBOOK_PART)) throw refuse(msg`is not an xlsx workbook`);
  const read: ReadPart = function* (name, handlers) {
    // A workbook may lack its styles and its shared texts.
    const part = files.get(name)?.();
    if (part !== undefined) yield* readXml(part, handlers, refuse, unicodeEncoding(part));
  };
  const readList: ReadPart = (name, handlers) => read(name, withElementLimit(handlers, MAX_LISTED, refuse));
  const { sheets, epochMs } = yield* contentsOf(readList);
  const strings: string[] = [];
  // A text is trimmed here, and not again for every cell that repeats it.
  const si = (item: XmlElement) => strings.push(richText(item).trim());
  yield* read("xl/sharedStrings.xml", withElementLimit({ si }, MAX_SHARED_STRINGS, refuse));
  return { sheets, read, formats: { strings, styles: yield* stylesOf(readList), epochMs } };
}

/** The XML parser is ten times slower than {@link plainRow}, so it gets only what that function cannot read. */
async function* streamedRows(
  chunks: AsyncIterable<Uint8Array> | readonly Uint8Array[],
  formats: Formats,
  work: { readonly countRow: RowCounter; parsedCharacters: number },
  refuse: Refusal,
  onLastLine?: (line: number) => void,
): AsyncGenerator<SheetRow, void> {
  const rows: SheetRow[] = [];
  let line = 0;
  let isBetweenRows = false;
  const onRow = ({ writtenCells, ...row }: ParsedRow) => {
    work.countRow(row.values, writtenCells);
    [line, isBetweenRows] = [row.line, true];
    if (row.values.length > 0) rows.push(row);
  };
  const onElement = (row: XmlElement) =>
    onRow({
      line: Number(row.attributes.r) || line + 1,
      values: valuesOf(row, formats),
      writtenCells: row.children.length,
    });
  const dimension = ({ attributes: { ref = "" } }: XmlElement) => {
    const lastLine = Number(/:[A-Z]+(\d+)$/.exec(ref)?.[1]);
    // A sheet in which whole columns have a format states the last row that Excel has.
    if (lastLine < 1_048_576) onLastLine?.(lastLine);
  };
  const parser = xmlParser({ dimension, "sheetData/row": onElement }, refuse);
  for await (const text of rowTexts(chunks)) {
    const row = isBetweenRows ? plainRow(text, formats) : null;
    if (row === null) {
      work.parsedCharacters += text.length;
      isBetweenRows = false;
      if (work.parsedCharacters > MAX_UNPACKED_BYTES)
        throw refuse(
          msg`has more than ${MAX_UNPACKED_BYTES} bytes of rows with formulas or unusual cells`,
          "size",
        );
      parser.write(text);
    } else onRow(row);
    yield* rows.splice(0);
  }
  parser.close();
}

/** Decodes a sheet, and divides its text after the end of each row. */
async function* rowTexts(
  chunks: AsyncIterable<Uint8Array> | readonly Uint8Array[],
): AsyncGenerator<string, void> {
  const decoder = new TextDecoder();
  let begun = "";
  let text = "";
  for await (const chunk of chunks) {
    text += decoder.decode(chunk, { stream: true });
    for (let end = ROW_END.exec(text); end !== null; end = ROW_END.exec(text)) {
      yield begun + text.slice(0, end.index + end[0].length);
      [begun, text] = ["", text.slice(end.index + end[0].length)];
    }
    // Only the last tag can be the beginning of a row's end, so the rest is not searched again.
    const lastTag = text.lastIndexOf("<");
    if (lastTag > 0) [begun, text] = [begun + text.slice(0, lastTag), text.slice(lastTag)];
    if (begun.length + text.length <= MAX_STREAMED.rowCharacters) continue;
    yield begun + text;
    [begun, text] = ["", ""];
  }
  yield begun + text;
}

/** Reads the XML of one row. Returns null unless all its cells match {@link PLAIN_CELL}. */
function plainRow(text: string, formats: Formats): ParsedRow | null {
  const start = PLAIN_ROW.exec(text);
  if (start === null) return null;
  const values: string[] = [];
  let writtenCells = 0;
  let at = start[0].length;
  PLAIN_CELL.lastIndex = at;
  for (let cell = PLAIN_CELL.exec(text); cell !== null; cell = PLAIN_CELL.exec(text)) {
    at = PLAIN_CELL.lastIndex;
    writtenCells += 1;
    put(
      values,
      columnOf(cell[1] ?? ""),
      cell[6] ?? storedText(cell[5]?.trim() ?? "", cell[3], cell[2] ?? cell[4], formats),
    );
  }
  return ROW_END.exec(text.slice(at))?.index === 0 ? { line: Number(start[1]), values, writtenCells } : null;
}

function* contentsOf(read: ReadPart) {
  const parts = new Map<string | undefined, string>();
  yield* read("xl/_rels/workbook.xml.rels", {
    Relationship: ({ attributes: { Id, Target = "" } }) =>
      parts.set(Id, Target.startsWith("/") ? Target.slice(1) : `xl/${Target}`),
  });
  const sheets: { readonly name: string; readonly part: string }[] = [];
  let epochMs = EPOCH_MS[1900];
  yield* read(WORKBOOK_PART, {
    workbookPr: ({ attributes }) => {
      if (/^(1|true)$/.test(attributes.date1904 ?? "")) epochMs = EPOCH_MS[1904];
    },
    sheet: ({ attributes: { name = "", id, state = "visible" } }) => {
      if (state === "visible") sheets.push({ name, part: parts.get(id) ?? "" });
    },
  });
  return { sheets, epochMs };
}

function* stylesOf(read: ReadPart): Pausable<readonly string[]> {
  const codes = new Map<string | undefined, string>();
  const styles: string[] = [];
  yield* read("xl/styles.xml", {
    "numFmts/numFmt": ({ attributes: { numFmtId, formatCode = "" } }) =>
      codes.set(numFmtId, formatCode.slice(0, 255).replace(/"[^"]*"|\[[^\]]*\]|\\.|General/gi, "")),
    "cellXfs/xf": ({ attributes: { numFmtId = "0" } }) => {
      const code = codes.get(numFmtId);
      styles.push(
        (code === undefined ? DATE_FORMATS.test(numFmtId) : /[dy]/i.test(code)) ? "date" : `${code}`,
      );
    },
  });
  return styles;
}

/** Returns a row's values up to its last one that is not empty. */
function valuesOf(row: XmlElement, formats: Formats): readonly string[] {
  const values: string[] = [];
  let column = -1;
  for (const cell of row.children) {
    const { r = "", t: type, s: style } = cell.attributes;
    const letters = /^[A-Z]{1,3}/.exec(r)?.[0];
    column = letters === undefined ? column + 1 : columnOf(letters);
    const text =
      type === "inlineStr"
        ? elementsAt(cell, "is").map(richText).join("")
        : storedText(textAt(cell, "v"), type, style, formats);
    put(values, column, text);
  }
  return values;
}

/** Converts the letters of a column to its index from 0. */
function columnOf(letters: string): number {
  let number = 0;
  for (let at = 0; at < letters.length; at += 1) number = number * 26 + letters.charCodeAt(at) - 64;
  return number - 1;
}

function put(values: string[], column: number, text: string): void {
  const value = text.trim();
  if (value === "") return;
  while (values.length < column) values.push("");
  values[column] = value;
}

function storedText(stored: string, type = "n", style = "0", { strings, styles, epochMs }: Formats): string {
  if (stored === "") return "";
  if (type === "s") return strings[Number(stored)] ?? "";
  const number = Number(stored);
  const format = styles[Number(style)] ?? "";
  if (type !== "n" || !Number.isFinite(number)) return stored;
  if (format === "date" && number >= 0 && number <= MAX_SERIAL) {
    const instant = new Date(epochMs + Math.round((number * DAY_MS) / 1000) * 1000).toISOString();
    return `${instant.slice(0, 10)} ${instant.slice(11, 16)}`.replace(" 00:00", "");
  }
  const text = String(
    stored.length > SIGNIFICANT_DIGITS ? Number(number.toPrecision(SIGNIFICANT_DIGITS)) : number,
  );
  if (/^0+$/.test(format) && /^\d+$/.test(text)) return text.padStart(format.length, "0");
  return /\.\d{3}$/.test(text) ? `${text}0` : text;
}

/** Joins the runs of a string item. `_x000D_` is how a workbook escapes a control character. */
function richText(item: XmlElement): string {
  return [...elementsAt(item, "t"), ...elementsAt(item, "r/t")]
    .map(({ text }) => text)
    .join("")
    .replace(/_x([0-9A-F]{4})_/g, (_, code) => String.fromCharCode(Number.parseInt(code, 16)));
}
