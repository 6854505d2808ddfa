/** Decrypts a backup of any format, without writing anything. */

import { readBackupCode } from "../../core/membership/backupCode.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { AppError } from "../failures/appError.ts";
import { readContents } from "./contents.ts";
import { copyKeyOf } from "./copyKey.ts";
import { recordsOf } from "./fullContents.ts";
import { openCopy } from "./openCopy.ts";
import type { OpenedBackup } from "./openedBackup.ts";
import { MAX_SEALED_BYTES, unseal } from "./sealedFile.ts";
import { type CheckedFile, unsealStream } from "./sealedStream.ts";
import { FORMATS } from "./sealing.ts";

/**
 * Opens a backup. A backup code may be typed in either case, and without its hyphens.
 *
 * @throws AppError `BACKUP_PASSPHRASE_WRONG`, `BACKUP_DAMAGED`; FileError
 */
export function openBackup(file: CheckedFile, typed: string): Promise<OpenedBackup> {
  const code = readBackupCode(typed) ?? typed;
  return openWith(file, code).catch((error: unknown) => {
    // A chosen passphrase can have the form of a code.
    const isWrong = error instanceof AppError && error.code === "BACKUP_PASSPHRASE_WRONG";
    return isWrong && code !== typed ? openWith(file, typed) : Promise.reject(error);
  });
}

async function openWith(file: CheckedFile, passphrase: string): Promise<OpenedBackup> {
  if ("copy" in file)
    return openCopy(file.copy, await copyKeyOf(passphrase, file.copy.index.head), file.path);

  const { path, format } = file;
  if (format === FORMATS.small) {
    const content = await unseal(await readInputFile(path, MAX_SEALED_BYTES), passphrase, path);
    return { path, isFull: false, contents: readContents(content, path), async *records() {} };
  }
  const read = await unsealStream(file, passphrase);
  const head = recordsOf(read(), path);
  const first = (await head.next()).value ?? new Uint8Array();
  await head.return();
  return {
    path,
    isFull: format === FORMATS.full,
    contents: readContents(first, path),
    async *records() {
      const all = recordsOf(read(), path);
      await all.next();
      yield* all;
    },
  };
}
