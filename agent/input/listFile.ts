/**
 * Reads a list that a user keeps in a spreadsheet, from a CSV file or an xlsx workbook.
 *
 * @source docs/reference/lists.md
 */

import { withPauses } from "../base/pausable.ts";
import { readInputFile } from "../files/inputFile.ts";
import type { Encoding } from "../files/textEncoding.ts";
import { ConfigError } from "./configError.ts";
import { msg } from "./message.ts";
import { type Headings, parseTable, type Table, tableFault, tableText } from "./tableFile.ts";
import { isZip } from "./zipArchive.ts";

/** A list of flats or tenants has a few hundred rows, and this allows several thousand. */
const MAX_LIST_BYTES = 1_048_576;
/** A sheet's XML is about ten times as large as its cells. */
const MAX_UNPACKED_FACTOR = 16;

type ListOptions = {
  /** Recognises, by its first lines, a sheet that other software exports together with further ones. */
  readonly isList?: (lines: readonly string[]) => boolean;
  readonly maxBytes?: number;
  /** The encoding of a CSV file, if the user has named it. */
  readonly encoding?: Encoding | undefined;
};

/**
 * Reads a table from a file.
 *
 * @throws as {@link readList} and `parseTable`
 */
export async function readTable<Column extends string>(
  path: string,
  headings: Headings<Column>,
  required: readonly NoInfer<Column>[],
  encoding?: Encoding,
): Promise<Table<Column>> {
  return parseTable(path, await readList(path, encoding), headings, required);
}

/**
 * Reads a file as CSV.
 *
 * @throws FileError as `readInputFile`; otherwise as {@link listAsCsv}
 */
export async function readList(path: string, encoding?: Encoding): Promise<Uint8Array> {
  return listAsCsv(path, await readInputFile(path, MAX_LIST_BYTES), { encoding });
}

/**
 * Converts a workbook, or a CSV file whose encoding the user has named, to CSV in UTF-8. Returns any other file as
 * it is.
 *
 * @throws ConfigError `TABLE_INVALID`
 */
export async function listAsCsv(
  name: string,
  bytes: Uint8Array,
  { isList, maxBytes = MAX_LIST_BYTES, encoding }: ListOptions = {},
): Promise<Uint8Array> {
  if (encoding !== undefined && !isZip(bytes))
    return new TextEncoder().encode(tableText(name, bytes, encoding));

  const csv = isZip(bytes)
    ? await withPauses(
        (await import("./workbookTable.ts")).workbookAsCsv(
          name,
          bytes,
          MAX_UNPACKED_FACTOR * maxBytes,
          isList,
        ),
      )
    : bytes;
  if (csv.length <= maxBytes) return csv;
  const fault = tableFault(1, "", msg`has more than ${maxBytes} bytes of cells`, msg`divide the list`);
  throw new ConfigError("TABLE_INVALID", name, [fault]);
}
