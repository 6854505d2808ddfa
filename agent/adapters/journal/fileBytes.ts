/**
 * File reads and writes for journals. They continue after a partial read or write until all bytes are
 * transferred.
 */
import { constants } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";

/**
 * Maximum number of bytes read from a file. It is far above any journal's capacity, and keeps a corrupt size
 * from exhausting the memory.
 */
const MAX_FILE_BYTES = 67_108_864;
const ZEROS = Buffer.alloc(65_536);

export async function openIfPresent(path: string, access: number): Promise<FileHandle | null> {
  try {
    return await open(path, access | constants.O_NOFOLLOW);
  } catch (cause) {
    if (cause instanceof Error && "code" in cause && cause.code === "ENOENT") return null;
    throw cause;
  }
}

export async function readWhole(file: FileHandle): Promise<Buffer> {
  const size = Math.min((await file.stat()).size, MAX_FILE_BYTES);
  const bytes = Buffer.alloc(size);
  const piece = Buffer.alloc(ZEROS.length);
  for (let offset = 0; offset < size;) {
    const { bytesRead } = await file.read(piece, 0, Math.min(piece.length, size - offset), offset);
    if (bytesRead === 0) return bytes.subarray(0, offset);
    // Most of a journal is zeros. Skipping them saves memory, because pages that are never written do not
    // become resident.
    if (!piece.equals(ZEROS)) piece.copy(bytes, offset, 0, bytesRead);
    offset += bytesRead;
  }
  return bytes;
}

export async function writeAt(file: FileHandle, bytes: Buffer, position: number): Promise<void> {
  for (let done = 0; done < bytes.length;) {
    const { bytesWritten } = await file.write(bytes, done, bytes.length - done, position + done);
    done += bytesWritten;
  }
}

export async function writeZeros(file: FileHandle, from: number, to: number): Promise<void> {
  for (let offset = from; offset < to; offset += ZEROS.length)
    await writeAt(file, ZEROS.subarray(0, Math.min(ZEROS.length, to - offset)), offset);
}
