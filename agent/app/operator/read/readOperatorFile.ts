/**
 * Reads a grid operator's file in any supported layout, which is recognised by the content and not by the file's
 * name. Load this file with `import()`, because it brings the XML parser.
 *
 * @source docs/reference/operator-files.md
 */

import { stat } from "node:fs/promises";
import { basename } from "node:path";
import { constants, gunzipSync } from "node:zlib";
import { pause, withPauses } from "../../../base/pausable.ts";
import { toHex } from "../../../core/bytes.ts";
import { readInputFile } from "../../../files/inputFile.ts";
import { decodeText } from "../../../files/textEncoding.ts";
import { msg } from "../../../input/message.ts";
import { cellsOf, MAX_TITLE_ROWS, plainHeading, SEPARATORS, tableText } from "../../../input/tableFile.ts";
import { type SheetRow, type StreamedSheet, streamWorkbook, WORKBOOK_PART } from "../../../input/workbook.ts";
import { isZip, openZip, type ZipArchive } from "../../../input/zipArchive.ts";
import type { Progress } from "../../ledger/source.ts";
import type { OperatorFile } from "../operatorFile.ts";
import { EDA } from "./eda.ts";
import { EDA_REPORT } from "./edaReport.ts";
import { EDC } from "./edc.ts";
import { PLAIN } from "./plain.ts";
import { OperatorFileError, quoted, Reading, type TableLayout } from "./reading.ts";
import { readSdat, type SdatDocument } from "./sdat.ts";

/** A month's EDA workbook of 500 metering points has about 60 MiB. */
export const MAX_OPERATOR_FILE_BYTES = 80 * 1_048_576;
/** The limit for what SDAT messages unpack to. An interval takes about 400 bytes. */
const MAX_UNPACKED_BYTES = 128 * 1_048_576;
/** The text of a CSV file is in memory as a whole, and the web UI has a heap of 160 MiB. */
const MAX_CSV_BYTES = 24 * 1_048_576;
const MAX_CSV_LINES = 500_000;
/** The start of a file that is searched for its layout. It holds the widest header. */
const HEAD_BYTES = 1_048_576;
const MAX_SHEETS = 32;
/** A row can have thousands of cells, so the pauses count cells. */
const CELLS_PER_PAUSE = 4_000;

const TABLE_LAYOUTS = [EDA, EDA_REPORT, EDC, PLAIN];
const UNORDERED_DATE = /\b(\d\d?)[/-](\d\d?)[/-]\d{4}\b/g;
const GZIP = "1f8b";
const SDAT = /<(\w+:)?ValidatedMeteredData_\d+[\s>]/;
const SDAT_TOTALS = /<(\w+:)?AggregatedMeteredData_\d+[\s>]/;
/** Files that are not read, each with a pattern for the start of its text. */
const otherTexts = (): readonly (readonly [RegExp, string])[] => [
  [/^\s*$/, msg`is empty`],
  [/^%PDF-/, msg`is a PDF document`],
  [SDAT_TOTALS, msg`is an SDAT message E31, which has only the community's totals`],
  [/<(\w+:)?ConsumptionRecord[\s>]/, msg`is an EDA message in XML, and not the portal's workbook`],
  [/^\s*<(!doctype )?html/i, msg`is a web page`],
  [/^\s*</, msg`is an XML file other than SDAT-CH E66`],
];

type InputFile = { readonly name: string; readonly bytes: Uint8Array };
/** Reads a file whose layout is known. */
type Reader = () => Promise<Omit<OperatorFile, "warnings">>;

/**
 * Reads a file. The caller must show the result's warnings.
 *
 * @param options.timeZone the zone of a plain file's times that have no offset
 * @throws OperatorFileError
 */
export async function readOperatorFile(
  file: InputFile,
  options: { readonly timeZone: string },
  onProgress?: Progress,
): Promise<OperatorFile> {
  const reading = new Reading(file.name, options.timeZone, onProgress);
  assertSize(file.name, file.bytes.length);
  const read = await (await readerOf(file.bytes, reading))();
  if (read.series.length === 0) throw reading.refuse(msg`has no values of a metering point`);
  return { ...read, warnings: reading.warnings };
}

/**
 * Leaves out the E31 messages that a Swiss delivery has beside its values, and returns a note that names them. If
 * there is no other file, they stay, so that {@link readOperatorFile} refuses them.
 */
export function withoutTotalsMessages<File extends InputFile>(
  given: readonly File[],
): { readonly files: readonly File[]; readonly notes: readonly string[] } {
  const totals = given.filter(({ name, bytes }) => SDAT_TOTALS.test(headOf(bytes, new Reading(name, "UTC"))));
  if (totals.length === 0 || totals.length === given.length) return { files: given, notes: [] };
  const names = totals.map(({ name }) => name).join(", ");
  return {
    files: given.filter((file) => !totals.includes(file)),
    notes: [msg`SDAT messages E31 have only the community's totals, and were not read: ${names}`],
  };
}

/** @throws OperatorFileError `OPERATOR_FILE_TOO_LARGE`; FileError */
export async function loadOperatorFile(path: string): Promise<InputFile> {
  assertSize(basename(path), (await stat(path).catch(() => null))?.size ?? 0);
  return { name: basename(path), bytes: await readInputFile(path, MAX_OPERATOR_FILE_BYTES) };
}

function assertSize(name: string, size: number): void {
  if (size > MAX_OPERATOR_FILE_BYTES)
    throw new Reading(name, "UTC").refuse(msg`is larger than ${MAX_OPERATOR_FILE_BYTES} bytes`, "size");
}

/** Returns true if a file begins like an operator's file. It does not read the values, which may be invalid. */
export async function isOperatorFile({ name, bytes }: InputFile): Promise<boolean> {
  try {
    await readerOf(bytes, new Reading(name, "UTC"));
    return true;
  } catch (error) {
    if (error instanceof OperatorFileError) return false;
    throw error;
  }
}

async function readerOf(bytes: Uint8Array, reading: Reading): Promise<Reader> {
  if (toHex(bytes.subarray(0, 4)) === "d0cf11e0")
    throw reading.otherFormat(msg`is an Excel file in the old xls format, or one with a password`);
  if (isZip(bytes)) {
    const files = openZip(bytes, MAX_UNPACKED_BYTES, reading.refuse);
    if (files.has(WORKBOOK_PART)) return workbookReader(bytes, reading);
    if (files.has("content.xml")) throw reading.otherFormat(msg`is an OpenDocument file`);
    if (sdatDocuments(files, new Reading(reading.name, "UTC")).next().done)
      throw reading.otherFormat(msg`is a ZIP archive without SDAT-CH E66 messages`);
    return async () =>
      withPauses(
        readSdat(sdatDocuments(openZip(bytes, MAX_UNPACKED_BYTES, reading.refuse), reading), reading),
      );
  }
  const head = headOf(bytes, reading);
  const whole = () => gunzipped(bytes, MAX_UNPACKED_BYTES, reading);
  if (SDAT.test(head))
    return async () =>
      withPauses(readSdat([{ name: reading.name, bytes: whole() }], reading), reading.onProgress);
  const other = otherTexts().find(([pattern]) => pattern.test(head));
  if (other !== undefined) throw reading.otherFormat(other[1]);
  const lines = head.split(/\r*\n/, MAX_TITLE_ROWS);
  for (const separator of SEPARATORS)
    if (lines.some((_, at) => layoutOf(cellsOf(lines, at, separator)?.cells ?? [])))
      return () =>
        readTable(() => csvRows(gunzipped(bytes, MAX_CSV_BYTES, reading), separator, reading), reading);
  throw reading.otherFormat(msg`has no known header in its first ${MAX_TITLE_ROWS} rows`);
}

/** Finds the sheet with the values. The portal's own sheet counts if someone has added copies of it. */
async function workbookReader(bytes: Uint8Array, reading: Reading): Promise<Reader> {
  const { sheets, createdMs } = await withPauses(streamWorkbook(bytes, reading.refuse, reading.onProgress));
  if (sheets.length > MAX_SHEETS) throw reading.refuse(msg`has more than ${MAX_SHEETS} sheets`, "size");
  const tables: StreamedSheet[] = [];
  for (const sheet of sheets) {
    const rows = sheet.rows();
    if (await headerIn(rows)) tables.push(sheet);
    await rows.return();
  }
  const sheet = tables.find(({ name }) => plainHeading(name) === "energiedaten") ?? tables[0];
  if (sheet === undefined) throw reading.otherFormat(msg`is a workbook without a sheet in a known layout`);
  return async () => {
    if (tables.length > 1 && plainHeading(sheet.name) !== "energiedaten")
      throw reading.refuse(
        msg`has several sheets with values: ${tables.map(({ name }) => quoted(name)).join(", ")}`,
      );
    const onLastLine = (line: number) => {
      reading.lastLine = line;
    };
    const file = await readTable(() => sheet.rows(onLastLine), reading);
    for (const { name } of sheets)
      if (name !== sheet.name && !/^(detail)?ubersicht$/.test(plainHeading(name)))
        reading.warn(msg`The sheet ${quoted(name)} was not read`);
    // The portal creates a new workbook for each export. An earlier date is that of a template.
    const isExported = file.layout === "eda" && (createdMs ?? 0) > (file.series[0]?.edgesMs[0] ?? 0);
    return isExported ? { ...file, createdMs } : file;
  };
}

/** Reads a table again if a date needs the order of day and month, which any other row may show. */
async function readTable(rowsOf: () => AsyncGenerator<SheetRow, void>, reading: Reading): ReturnType<Reader> {
  try {
    return await readRows(rowsOf(), reading);
  } catch (error) {
    if (!reading.needsDateOrder) throw error;
    reading.restart(await dateExamplesIn(rowsOf()));
    return readRows(rowsOf(), reading);
  }
}

/** Returns a date that must begin with its day and one that must begin with its month, if the rows have them. */
async function dateExamplesIn(rows: AsyncIterable<SheetRow>): Promise<readonly string[]> {
  const examples = new Map<boolean, string>();
  for await (const { values } of rows)
    for (const [date, first, second] of values.join(";").matchAll(UNORDERED_DATE))
      if (Number(first) > 12 !== Number(second) > 12) examples.set(Number(first) > 12, date);
  return [...examples.values()];
}

async function readRows(rows: AsyncGenerator<SheetRow, void>, reading: Reading): ReturnType<Reader> {
  try {
    const found = await headerIn(rows);
    if (found === null) throw reading.otherFormat(msg`has no known header`);
    const series = await found.table.read(found.header, rows, reading);
    return { layout: found.table.layout, createdMs: null, isCancellation: false, series };
  } finally {
    await rows.return();
  }
}

/** Reads the titles above a table and its header. */
async function headerIn(rows: AsyncIterator<SheetRow, void>) {
  for (let count = 0; count < MAX_TITLE_ROWS; count += 1) {
    const { value: header } = await rows.next();
    if (!header) break;
    const table = layoutOf(header.values);
    if (table !== undefined) return { table, header };
  }
  return null;
}

function layoutOf(cells: readonly string[]): TableLayout | undefined {
  return TABLE_LAYOUTS.find(({ isHeader }) => isHeader(cells));
}

async function* csvRows(
  bytes: Uint8Array,
  separator: string,
  reading: Reading,
): AsyncGenerator<SheetRow, void> {
  if (bytes.length > MAX_CSV_BYTES)
    throw reading.refuse(msg`is CSV of more than ${MAX_CSV_BYTES} bytes`, "size");
  const lines = tableText(reading.name, bytes).split("\n", MAX_CSV_LINES + 1);
  if (lines.length > MAX_CSV_LINES) throw reading.refuse(msg`has more than ${MAX_CSV_LINES} lines`, "size");
  reading.lastLine = lines.filter((line) => /\d/.test(line)).length;
  for (let at = 0, width = 0, cells = 0; at < lines.length; cells += width) {
    if (cells >= CELLS_PER_PAUSE) {
      reading.onProgress?.(at, lines.length);
      await pause();
      cells = 0;
    }
    const row = cellsOf(lines, at, separator);
    if (row === null) throw reading.invalid(at + 1, msg`a quote is not closed`);
    if (at === lines.length - 1 && row.cells.length > 1 && row.cells.length < width)
      throw reading.invalid(at + 1, msg`the file ends in the middle of a row`);
    if (row.cells.some((cell) => cell !== "")) yield { line: at + 1, values: row.cells };
    [at, width] = [at + row.lineCount, row.cells.length];
  }
}

/** Unpacks the messages of an archive one at a time. Operators send one file for each point, product and day. */
function* sdatDocuments(files: ZipArchive, reading: Reading): Generator<SdatDocument, void> {
  let left = MAX_UNPACKED_BYTES;
  for (const [at, [path, unpack]] of [...files].entries()) {
    reading.onProgress?.(at, files.size);
    if (/\/$|^__MACOSX\//.test(path)) continue;
    const name = msg`${quoted(path.slice(-50))} in ${reading.name}`;
    const bytes = gunzipped(unpack(), left, reading.within(name));
    left -= bytes.length;
    if (left < 0) throw reading.refuse(msg`unpacks to more than ${MAX_UNPACKED_BYTES} bytes`, "size");
    if (SDAT.test(headOf(bytes, reading))) yield { name, bytes };
    else reading.warn(msg`A file that is not an SDAT-CH E66 message was not read`, quoted(path));
  }
}

function headOf(bytes: Uint8Array, reading: Reading): string {
  // Deflate expands its input about a thousand times at most.
  const start =
    toHex(bytes.subarray(0, 2)) === GZIP
      ? gunzipped(bytes.subarray(0, 8_192), 16 * HEAD_BYTES, reading, true)
      : bytes;
  return decodeText(start.subarray(0, HEAD_BYTES));
}

/** Unpacks a gzip file, and returns any other file as it is. */
function gunzipped(bytes: Uint8Array, maxBytes: number, reading: Reading, isPart = false): Uint8Array {
  if (toHex(bytes.subarray(0, 2)) !== GZIP) return bytes;
  try {
    const finishFlush = isPart ? constants.Z_SYNC_FLUSH : constants.Z_FINISH;
    return gunzipSync(bytes, { maxOutputLength: Math.max(1, maxBytes), finishFlush });
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === "ERR_BUFFER_TOO_LARGE"
      ? reading.refuse(msg`unpacks to more than ${maxBytes} bytes`, "size")
      : reading.refuse(msg`is a damaged or incomplete gzip file`);
  }
}
