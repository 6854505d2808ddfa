/**
 * Stores the code that opens a gateway's backups. It lies beside the keys that it protects, and every backup contains
 * it, so the printed code stays valid after a restore.
 *
 * The agent makes copies under whatever code is stored, so store a code only if it is shown to somebody.
 *
 * @source docs/reference/access.md, "Backups and the spare key"
 */

import { randomBytes } from "node:crypto";
import { dirname, join } from "node:path";
import { BACKUP_CODE_BYTES, backupCodeOf, readBackupCode } from "../../core/membership/backupCode.ts";
import { makeDirectoryDurably, replaceDurably } from "../../files/durableFile.ts";
import { readSmallFile } from "../../files/smallFile.ts";

export const BACKUP_CODE_FILE = "keys/backup.key";
const MAX_BYTES = 64;

/** Returns the code, or null if it is missing or damaged. */
export function storedBackupCode(dataDirectory: string): string | null {
  const stored = readSmallFile(join(dataDirectory, BACKUP_CODE_FILE), MAX_BYTES);
  return stored && readBackupCode(new TextDecoder().decode(stored));
}

export function drawBackupCode(): string {
  return backupCodeOf(randomBytes(BACKUP_CODE_BYTES));
}

export async function keepBackupCode(dataDirectory: string, code: string): Promise<void> {
  const path = join(dataDirectory, BACKUP_CODE_FILE);
  await makeDirectoryDurably(dirname(path));
  await replaceDurably(path, `${code}\n`);
}

/** Draws and stores a code, which the caller must print. */
export async function newBackupCode(dataDirectory: string): Promise<string> {
  const code = drawBackupCode();
  await keepBackupCode(dataDirectory, code);
  return code;
}
