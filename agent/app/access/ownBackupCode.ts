/**
 * Decides whether a household has a backup code of its own. An installer has seen every code before the first
 * password, and a command prints its code to whoever has root.
 */

import { keyHash, OwnerError, type OwnerFiles } from "../../config/stored/ownerFiles.ts";
import { keepBackupCode, storedBackupCode } from "../backup/backupCodeFile.ts";
import type { OwnerAccess } from "./ownerAccess.ts";

/** Returns the stored code, or null if there is none, or if the household has a password but has not kept that code. */
export async function validBackupCode(files: OwnerFiles): Promise<string | null> {
  const { password, keptBackupCodeHash } = await files.choices();
  const code = storedBackupCode(files.dataDirectory);
  return code !== null && (password === null || keyHash(code) === keptBackupCodeHash) ? code : null;
}

/** Stores a code that its user sees. @throws OwnerError `OWNER_UNWRITABLE` */
export async function useBackupCode({ files, audit }: OwnerAccess, code: string): Promise<void> {
  const earlier = storedBackupCode(files.dataDirectory);
  if (code === earlier) return;

  await keepBackupCode(files.dataDirectory, code).catch((cause: unknown) => {
    throw new OwnerError("OWNER_UNWRITABLE", { path: files.dataDirectory }, cause);
  });
  if (earlier !== null) await audit({ action: "backup-code-created" });
}

/** Records that the web UI has drawn this code. */
export function noteBackupCodeDrawn(files: OwnerFiles, code: string): Promise<void> {
  return files.choose({ drawnBackupCodeHash: keyHash(code) });
}

/** Records that the household has printed the code, or has written it down. Only a drawn code becomes its own. */
export async function noteBackupCodeKept(files: OwnerFiles, code: string): Promise<void> {
  const { drawnBackupCodeHash } = await files.choices();
  if (keyHash(code) === drawnBackupCodeHash) await files.choose({ keptBackupCodeHash: drawnBackupCodeHash });
}

/** Makes the household replace its code, because an installer may have seen it. */
export function noteBackupCodeExposed(files: OwnerFiles): Promise<void> {
  return files.choose({ keptBackupCodeHash: undefined, drawnBackupCodeHash: undefined });
}
