/**
 * Stores the code that encrypts the backups from the web UI. It lies beside the keys that it protects, and every
 * backup contains it, so the printed code stays valid after a restore.
 */

import { join } from "node:path";
import { keepBackupRecord, readBackupRecord } from "../../config/stored/backupRecordFile.ts";
import { readBackupCode } from "../../core/membership/backupCode.ts";
import { removeDurably, replaceDurably } from "../../files/durableFile.ts";
import { readSmallFile } from "../../files/smallFile.ts";

export const BACKUP_CODE_FILE = "keys/backup.key";
const MAX_BYTES = 64;

/** Returns the code, or null if it is missing or damaged. */
export function storedBackupCode(dataDirectory: string): string | null {
  const stored = readSmallFile(join(dataDirectory, BACKUP_CODE_FILE), MAX_BYTES);
  return stored && readBackupCode(new TextDecoder().decode(stored));
}

export function keepBackupCode(dataDirectory: string, code: string): Promise<void> {
  return replaceDurably(join(dataDirectory, BACKUP_CODE_FILE), `${code}\n`);
}

/** Ends the code. The next handover sheet or backup draws a new one. */
export async function forgetBackupCode(dataDirectory: string): Promise<void> {
  if (storedBackupCode(dataDirectory) === null) return;

  // The household must learn that its new code does not open the newest backup.
  const record = readBackupRecord(dataDirectory);
  if (record !== null) await keepBackupRecord(dataDirectory, { ...record, hasEarlierCode: true });

  await removeDurably(join(dataDirectory, BACKUP_CODE_FILE));
}
