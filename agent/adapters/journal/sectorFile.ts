/**
 * A small file that changes often and must be intact after a power cut. A change within one sector is written
 * in place, because a disk writes a sector atomically and the file system then has no metadata to commit.
 *
 * @source PostgreSQL, src/include/catalog/pg_control.h, PG_CONTROL_MAX_SAFE_SIZE
 */

import { constants } from "node:fs";
import { replaceDurably } from "../../files/durableFile.ts";
import { openIfPresent, writeAt } from "./fileBytes.ts";
import { JournalError } from "./journalError.ts";
import { SECTOR_BYTES } from "./journalFormat.ts";

/**
 * Returns a function that durably replaces the contents of `path`, which need not exist yet. Calls to that
 * function must not overlap. It throws JournalError `JOURNAL_WRITE`.
 */
export function sectorFile(path: string): (bytes: Buffer) => Promise<void> {
  /**
   * The contents known to be on disk. Null before the first write and after a failed write, when they are
   * unknown.
   */
  let durable: Buffer | null = null;

  return async (bytes) => {
    const changed = durable?.length === bytes.length ? changedSectors(durable, bytes) : null;
    if (changed?.length === 0) return;

    // A disk writes one sector whole, so a change within one needs no new file. Any other change replaces the file.
    durable = null;
    try {
      const only = changed?.length === 1 ? changed[0] : undefined;
      const isWritten = only !== undefined && (await overwrite(path, bytes, only));
      if (!isWritten) await replaceDurably(path, bytes, { temporary: `${path}.new` });
    } catch (cause) {
      throw new JournalError("JOURNAL_WRITE", { path }, cause);
    }

    durable = bytes;
  };
}

/** Returns the offsets of the sectors that differ. */
function changedSectors(before: Buffer, after: Buffer): readonly number[] {
  const all = Array.from({ length: Math.ceil(after.length / SECTOR_BYTES) }, (_, at) => at * SECTOR_BYTES);
  return all.filter((offset) => !sectorAt(before, offset).equals(sectorAt(after, offset)));
}

function sectorAt(bytes: Buffer, offset: number): Buffer {
  return bytes.subarray(offset, offset + SECTOR_BYTES);
}

/** Overwrites one sector. Returns false if something else has removed the file or changed its size. */
async function overwrite(path: string, bytes: Buffer, offset: number): Promise<boolean> {
  const file = await openIfPresent(path, constants.O_WRONLY);
  if (file === null) return false;
  try {
    if ((await file.stat()).size !== bytes.length) return false;
    await writeAt(file, sectorAt(bytes, offset), offset);
    await file.datasync();
    return true;
  } finally {
    await file.close();
  }
}
