/** Reads an exported ledger from a file, and shows the progress on the terminal. */

import { stat } from "node:fs/promises";
import { type ExportItem, readExportItems } from "../../app/ledger/exportFormat.ts";
import { streamInputFile } from "../../files/inputFile.ts";
import { type Display, withProgressOver } from "../shared/terminal/progress.ts";

const KB = 1000;

/**
 * Yields the file's items without verifying them.
 *
 * @throws `CLI_FILE_MISSING`, `CLI_FILE_UNREADABLE`
 */
export async function* readExportFile(
  path: string,
  terminal: Display = {},
): AsyncGenerator<ExportItem, void> {
  // If the file cannot be read, the stream below reports the error.
  const total = await stat(path).then(
    ({ size }) => Math.ceil(size / KB),
    () => 0,
  );
  const task = { label: "Verifying", total, unit: "kB", sizeOf: (piece: Uint8Array) => piece.length / KB };
  yield* readExportItems(path, withProgressOver(terminal, task, streamInputFile(path)));
}
