/** Packs files into a ZIP archive without compression, because PDF files are compressed already. */

import AdmZip from "adm-zip";
import type { ExportFile } from "./billExports.ts";

const STORED = 0;

/** Returns an archive whose files are dated to the day `date`, such as `2027-01-31`. */
export function zipFile(files: readonly ExportFile[], date: string): Uint8Array {
  const zip = new AdmZip(undefined, { noSort: true });
  for (const { name, content } of files) {
    const { header } = zip.addFile(name, Buffer.from(content));
    header.method = STORED;
    // An archive has local times, and noon exists in every time zone.
    header.time = new Date(`${date}T12:00`);
  }
  return zip.toBuffer();
}
