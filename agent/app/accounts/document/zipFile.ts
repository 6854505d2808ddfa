/**
 * Packs files into a ZIP archive without compression, because PDF files are compressed already.
 *
 * @source PKWARE APPNOTE.TXT, 4.3.7, 4.3.12 and 4.3.16
 */

import { crc32 } from "node:zlib";
import type { ExportFile } from "./billExports.ts";

const SIGNATURES = { local: 0x04034b50, central: 0x02014b50, end: 0x06054b50 } as const;
const VERSION = 20;
const UTF8_NAMES = 0x0800;

/** Returns an archive of fewer than 65,536 files, which are dated to the day `date`, such as `2027-01-31`. */
export function zipFile(files: readonly ExportFile[], date: string): Uint8Array {
  const [year = 0, month = 0, day = 0] = date.split("-").map(Number);
  const dosDate = ((year - 1980) << 9) | (month << 5) | day;
  const entries: Uint8Array[] = [];
  const directory: Uint8Array[] = [];
  let offset = 0;
  for (const file of files) {
    const name = Buffer.from(file.name);
    const content = Buffer.from(file.content);
    const header = Buffer.concat([
      words(2, VERSION, UTF8_NAMES, 0, 0, dosDate),
      words(4, crc32(content), content.length, content.length),
      words(2, name.length, 0),
    ]);
    const entry = Buffer.concat([words(4, SIGNATURES.local), header, name, content]);
    entries.push(entry);
    directory.push(
      words(4, SIGNATURES.central),
      words(2, VERSION),
      header,
      words(2, 0, 0, 0),
      words(4, 0, offset),
      name,
    );
    offset += entry.length;
  }
  const central = Buffer.concat(directory);
  const end = [
    words(4, SIGNATURES.end),
    words(2, 0, 0, files.length, files.length),
    words(4, central.length, offset),
    words(2, 0),
  ];
  return Buffer.concat([...entries, central, ...end]);
}

function words(size: number, ...values: readonly number[]): Uint8Array {
  const bytes = Buffer.alloc(size * values.length);
  for (const [at, value] of values.entries()) bytes.writeUIntLE(value, at * size, size);
  return bytes;
}
