/** Stores when the newest backup of a gateway was made, and the digests of what it contains. */

import { join } from "node:path";
import * as z from "zod";
import { replaceDurably } from "../../files/durableFile.ts";
import { readSmallFile } from "../../files/smallFile.ts";

const FILE_NAME = "last-backup.json";
const MAX_BYTES = 4_096;

const digest = z.hex();
const backupRecord = z.object({
  /** Null after the restore of a backup that has no date. */
  madeAtMs: z.int().nullable(),
  isFull: z.boolean(),
  /** True if the backup records that the street has other gateways. Absent in the records of earlier releases. */
  hasNeighbours: z.boolean().optional(),
  /** True if the household's first password has replaced the backup code since. */
  hasEarlierCode: z.boolean().optional(),
  state: z.object({ keys: digest, meters: digest, epoch: digest, accounts: digest }),
});
export type BackupRecord = Readonly<z.infer<typeof backupRecord>>;

/** Returns the record, or null if it is missing or damaged. */
export function readBackupRecord(dataDirectory: string): BackupRecord | null {
  const stored = readSmallFile(join(dataDirectory, FILE_NAME), MAX_BYTES);
  try {
    return stored && backupRecord.parse(JSON.parse(new TextDecoder().decode(stored)));
  } catch {
    return null;
  }
}

export function keepBackupRecord(dataDirectory: string, record: BackupRecord): Promise<void> {
  return replaceDurably(join(dataDirectory, FILE_NAME), `${JSON.stringify(record)}\n`);
}
