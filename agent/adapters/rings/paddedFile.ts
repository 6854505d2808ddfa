/**
 * A text file that ends in a long blank line, which later lines overwrite. This avoids growing the file
 * often. Each time a file grows, ext4 commits its journal twice, which costs four flushes and about 40 kB of
 * writes to the SD card, however short the line is.
 *
 * Padding writes every byte twice, which costs more than it saves if many lines are written at once. Such a
 * write grows the file without padding and is synced, so that it joins the commit that is already open.
 *
 * @source docs/contributing/resource-use.md, "Writes to the SD card"
 */
import { constants } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";

const FILE_MODE = 0o600;
const BLANK = 0x20;
const NEWLINE = 0x0a;
const MAX_PADDING_BYTES = 65_536;
/** Maximum padding as a fraction of the file's maximum size. */
const MAX_PADDING_FRACTION = 1 / 64;
/** From this length on, writing the padding costs more than growing the file. */
const LONG_WRITE_BYTES = 8_192;

/**
 * Appends lines to a file, which is created if necessary. Only a long write that grows the file is synced.
 *
 * @param lines complete lines, none of which ends in a space
 * @param maxBytes the maximum size of the file
 * @returns false if the lines do not fit, in which case nothing is written
 */
export async function appendLines(path: string, lines: Uint8Array, maxBytes: number): Promise<boolean> {
  const file = await open(path, constants.O_RDWR | constants.O_CREAT, FILE_MODE);
  try {
    const { size } = await file.stat();
    const from = size - (await paddingBytes(file, size));
    const to = from + lines.length;
    if (to > maxBytes) return false;
    const padding = Math.min(MAX_PADDING_BYTES, maxBytes * MAX_PADDING_FRACTION, maxBytes - to);
    const isLong = lines.length >= LONG_WRITE_BYTES;
    const bytes = Buffer.concat([lines, blankLine(to > size && !isLong ? Math.floor(padding) : 0)]);
    for (let done = 0; done < bytes.length;)
      done += (await file.write(bytes, done, bytes.length - done, from + done)).bytesWritten;
    if (to > size && isLong) await file.datasync();
    return true;
  } finally {
    await file.close();
  }
}

function blankLine(bytes: number): Buffer {
  return Buffer.alloc(bytes, BLANK).fill(NEWLINE, Math.max(0, bytes - 1));
}

async function paddingBytes(file: FileHandle, size: number): Promise<number> {
  const length = Math.min(size, MAX_PADDING_BYTES);
  const { buffer: end } = await file.read(Buffer.alloc(length), 0, length, size - length);
  if (end.at(-1) !== NEWLINE || end.at(-2) !== BLANK) return 0;
  // The padding starts after the last complete line, or after a partial line that a power cut has left.
  return length - end.toString("latin1", 0, length - 1).replace(/(?<! ) +$/, "").length;
}
