/**
 * A backup file that consists of a copy. It needs no key to make, so a neighbour or a browser can assemble it.
 *
 *     "edso-backup\n"  4  length  index  length  block  length  block …
 *
 * A length has four bytes in big-endian order. The blocks may have any order, and those that the index does not list
 * are ignored. The file has no checksum, because the index is signed and has the hash of every block.
 */

import { type FileHandle, open } from "node:fs/promises";
import { type Hash, hashOf } from "../../core/hash.ts";
import {
  COPY_FILE_START,
  encodeBackupIndex,
  FRAME_LENGTH_BYTES,
  framed,
  readBackupIndex,
} from "../../core/records/backupCopy.ts";
import { MAX_RECORD_BYTES } from "../../core/records/entry.ts";
import { verifySignature } from "../../core/signature.ts";
import type { ReadableCopy } from "../../ports/copies.ts";
import { damaged } from "./sealing.ts";

/**
 * Yields the bytes of the file. `name` is used only in error messages.
 *
 * @throws AppError `BACKUP_DAMAGED` if a block is missing or changed
 */
export async function* copyFileBytes(copy: ReadableCopy, name: string): AsyncGenerator<Uint8Array, void> {
  yield COPY_FILE_START;
  yield framed(encodeBackupIndex(copy.index));
  for (const { digest } of copy.index.body.blocks) {
    const block = await copy.block(digest);
    if (block === null || hashOf(block) !== digest) throw damaged(name, "a block is missing or was changed");
    yield framed(block);
  }
}

/**
 * Verifies the index and every block of a file. This needs no code.
 *
 * @throws AppError `BACKUP_DAMAGED`
 */
export async function checkCopyFile(path: string): Promise<ReadableCopy> {
  const places = new Map<Hash, number>();
  const index = await withFile(path, async (file) => {
    const first = await frameAt(file, COPY_FILE_START.length);
    let at = COPY_FILE_START.length;
    for (let frame = first; frame !== null; frame = await frameAt(file, at)) {
      places.set(hashOf(frame), at);
      at += FRAME_LENGTH_BYTES + frame.length;
    }
    return readBackupIndex(first, verifySignature);
  });

  if (index === null) throw damaged(path, "its index is incomplete or was changed");
  if (!index.body.blocks.every(({ digest }) => places.has(digest)))
    throw damaged(path, "a block is missing or was changed");
  return { index, block: (digest) => withFile(path, (file) => frameAt(file, places.get(digest) ?? 0)) };
}

/** Returns null at the end of the file, and for a frame that is incomplete or too long. */
async function frameAt(file: FileHandle, at: number): Promise<Uint8Array | null> {
  const start = await file.read(Buffer.alloc(FRAME_LENGTH_BYTES), 0, FRAME_LENGTH_BYTES, at);
  const length = start.buffer.readUInt32BE();
  if (start.bytesRead < FRAME_LENGTH_BYTES || length > MAX_RECORD_BYTES) return null;

  const { buffer, bytesRead } = await file.read(new Uint8Array(length), 0, length, at + FRAME_LENGTH_BYTES);
  return bytesRead === length ? buffer : null;
}

async function withFile<Result>(path: string, use: (file: FileHandle) => Promise<Result>): Promise<Result> {
  const file = await open(path);
  return use(file).finally(() => file.close());
}
