/** Prepares a household that a sign-in does not stop for a backup code. */
import { randomBytes } from "node:crypto";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { noteBackupCodeDrawn, noteBackupCodeKept } from "../../../agent/app/access/ownBackupCode.ts";
import { newBackupCode, storedBackupCode } from "../../../agent/app/backup/backupCodeFile.ts";
import { OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";

/** Call this after a test has set the first password without a browser. */
export async function keptBackupCode(directory: string): Promise<string> {
  await mkdir(join(directory, "keys"), { recursive: true, mode: 0o700 });
  const code = storedBackupCode(directory) ?? (await newBackupCode(directory));
  const files = new OwnerFiles(directory, randomBytes);
  await noteBackupCodeDrawn(files, code);
  await noteBackupCodeKept(files, code);
  return code;
}
