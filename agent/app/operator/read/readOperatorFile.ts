/**
 * Reads a grid operator's file in any supported layout, which is recognised by the content and not by the file's
 * name. Load this file with `import()`, because it brings the XML parser.
 *
 * @source docs/reference/operator-files.md
 */

import { stat } from "node:fs/promises";
import { basename } from "node:path";
import { constants, gunzipSync } from "node:zlib";
import { withPauses } from "../../../base/pausable.ts";
import { toHex } from "../../../core/bytes.ts";
import { readInputFile } from "../../../files/inputFile.ts";
import { decodeText } from "../../../files/textEncoding.ts";
import { msg } from "../../../input/message.ts";
import { findInSheets, possibleTables } from "../../../input/series/findTable.ts";
import { quoted } from "../../../input/series/seriesFile.ts";
import {
  refuseOtherFile,
  type Sheets,
  sheetsOf,
  textSheet,
  type View,
} from "../../../input/series/sheets.ts";
import { MAX_TITLE_ROWS, plainHeading } from "../../../input/tableFile.ts";
import { WORKBOOK_PART } from "../../../input/workbook.ts";
import { isZip, openZip, type ZipArchive } from "../../../input/zipArchive.ts";
import type { Progress } from "../../ledger/source.ts";
import type { OperatorFile } from "../operatorFile.ts";
import { EDA } from "./eda.ts";
import { EDA_REPORT } from "./edaReport.ts";
import { EDC } from "./edc.ts";
import { PLAIN } from "./plain.ts";
import { readPointTable } from "./pointTable.ts";
import { OperatorFileError, Reading } from "./reading.ts";
import { readSdat, type SdatDocument } from "./sdat.ts";

/** A month's EDA workbook of 500 metering points has about 60 MiB. */
export const MAX_OPERATOR_FILE_BYTES = 80 * 1_048_576;
/** The limit for what SDAT messages unpack to. An interval takes about 400 bytes. */
const MAX_UNPACKED_BYTES = 128 * 1_048_576;
/** The text of a CSV file is in memory as a whole, and the web UI has a heap of 160 MiB. */
const MAX_CSV_BYTES = 24 * 1_048_576;
/** The start of a file that is searched for its layout. It holds the widest header. */
const HEAD_BYTES = 1_048_576;

const TABLE_LAYOUTS = [EDA, EDA_REPORT, EDC, PLAIN];
const GZIP = "1f8b";
const SDAT = /<(\w+:)?ValidatedMeteredData_\d+[\s>]/;
const SDAT_TOTALS = /<(\w+:)?AggregatedMeteredData_\d+[\s>]/;
/** Files that are not read, each with a pattern for the start of its text. */
const otherTexts = (): readonly (readonly [RegExp, string])[] => [
  [SDAT_TOTALS, msg`is an SDAT message E31, which has only the community's totals`],
  [/<(\w+:)?ConsumptionRecord[\s>]/, msg`is an EDA message in XML, and not the portal's workbook`],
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
  if (read.series.length === 0) throw reading.refused("invalid", msg`has no values of a metering point`);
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
    throw new Reading(name, "UTC").refused("size", msg`is larger than ${MAX_OPERATOR_FILE_BYTES} bytes`);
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
  if (isZip(bytes)) {
    const files = openZip(bytes, MAX_UNPACKED_BYTES, reading.refuseArchive);
    if (files.has(WORKBOOK_PART)) {
      const workbook = await sheetsOf(reading, bytes);
      if (workbook.sheets.some(({ views }) => tableIn(views))) return () => readSheets(workbook, reading);
      throw reading.refused("format", msg`is a workbook without a sheet in a known layout`);
    }
    if (files.has("content.xml")) throw reading.refused("format", msg`is an OpenDocument file`);
    if (sdatDocuments(files, new Reading(reading.name, "UTC")).next().done)
      throw reading.refused("format", msg`is a ZIP archive without SDAT-CH E66 messages`);
    return async () =>
      withPauses(
        readSdat(sdatDocuments(openZip(bytes, MAX_UNPACKED_BYTES, reading.refuseArchive), reading), reading),
      );
  }
  const head = headOf(bytes, reading);
  const whole = () => gunzipped(bytes, MAX_UNPACKED_BYTES, reading);
  if (SDAT.test(head))
    return async () =>
      withPauses(readSdat([{ name: reading.name, bytes: whole() }], reading), reading.onProgress);
  const other = otherTexts().find(([pattern]) => pattern.test(head));
  if (other !== undefined) throw reading.refused("format", other[1]);
  refuseOtherFile(reading, bytes);

  // Only the beginning of a CSV file is decoded to recognise it, because it may be a large file of another kind.
  if (tableIn(textSheet(reading, head).views) === undefined)
    throw reading.refused("format", msg`has no known header in its first ${MAX_TITLE_ROWS} rows`);
  return async () => {
    const csv = gunzipped(bytes, MAX_CSV_BYTES, reading);
    if (csv.length > MAX_CSV_BYTES)
      throw reading.refused("size", msg`is CSV of more than ${MAX_CSV_BYTES} bytes`);
    return readSheets(await sheetsOf(reading, csv), reading);
  };
}

/** Reads the sheet with the values. The portal's own sheet counts if someone has added copies of it. */
async function readSheets({ sheets, createdMs }: Sheets, reading: Reading): ReturnType<Reader> {
  const own = sheets.filter(({ name }) => plainHeading(name) === "energiedaten");
  const chosen = findInSheets(reading, own, tableIn) ?? findInSheets(reading, sheets, tableIn);
  if (chosen === null)
    throw reading.refused("format", msg`has no known header in its first ${MAX_TITLE_ROWS} rows`);

  const { table, layout } = chosen.found;
  const series = await readPointTable(table, layout, reading);
  for (const { name } of sheets)
    if (name !== chosen.sheet && !/^(detail)?ubersicht$/.test(plainHeading(name)))
      reading.warn(msg`The sheet ${quoted(name)} was not read`);

  // The portal creates a new workbook for each export. An earlier date is that of a template.
  const isExported = layout.layout === "eda" && (createdMs ?? 0) > (series[0]?.edgesMs[0] ?? 0);
  return { layout: layout.layout, createdMs: isExported ? createdMs : null, isCancellation: false, series };
}

function tableIn(views: readonly View[]) {
  for (const table of possibleTables(views)) {
    const layout = TABLE_LAYOUTS.find(({ isHeader }) => isHeader(table.header));
    if (layout !== undefined) return { table, layout };
  }
  return undefined;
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
    if (left < 0) throw reading.refused("size", msg`unpacks to more than ${MAX_UNPACKED_BYTES} bytes`);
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
      ? reading.refused("size", msg`unpacks to more than ${maxBytes} bytes`)
      : reading.refused("invalid", msg`is a damaged or incomplete gzip file`);
  }
}
