/** Turns a download from a portal, which is a CSV file or an xlsx workbook, into lines of text. */

import { withPauses } from "../base/pausable.ts";
import { tableText } from "./tableFile.ts";
import { isZip } from "./zipArchive.ts";

/** A sheet of a workbook as CSV, or the whole of a CSV file, whose name is empty. */
export type SheetText = { readonly name: string; readonly text: string };

/**
 * Returns the text of each sheet that has cells. A row of a workbook keeps its number as its line.
 *
 * @throws ConfigError `TABLE_INVALID`
 */
export async function sheetTexts(path: string, bytes: Uint8Array): Promise<readonly SheetText[]> {
  if (!isZip(bytes)) return [{ name: "", text: tableText(path, bytes) }];
  const { readWorkbook } = await import("./workbook.ts");
  const { sheetAsCsv } = await import("./workbookTable.ts");
  const inOneLine = (value: string) => value.replace(/[\r\n]+/g, " ");
  return (await withPauses(readWorkbook(path, bytes))).map(({ name, rows }) => ({
    name,
    text: sheetAsCsv(rows.map(({ line, values }) => ({ line, values: values.map(inOneLine) }))),
  }));
}

/**
 * Returns true if a row's cells have moved to the right, as they do when a decimal comma is also the separator.
 * Any other cell without a heading is a remark.
 *
 * @param header the cells of the header, with the empty ones at its end
 * @param endsInValue true if the last heading is known to be that of numbers
 */
export function isShifted(
  cells: readonly string[],
  header: readonly string[],
  separator: string,
  endsInValue = false,
): boolean {
  const width = header.findLastIndex((heading) => heading !== "") + 1 || header.length;
  const extra = cells[width];
  if (!extra) return false;
  if (/^-?[\d.,]+$/.test(extra)) return separator === "," || width === header.length;
  return separator === "," && !endsInValue && /^-?\d+,\d+$/.test(cells.slice(width - 2, width).join());
}
