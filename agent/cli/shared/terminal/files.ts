/** Writes the files that commands create, without ever overwriting one, and reads transaction files. */

import { type FileHandle, open, rm, writeFile } from "node:fs/promises";
import { AppError } from "../../../app/failures/appError.ts";
import { readSignedFile, type SignedFile } from "../../../config/stored/signedFile.ts";
import { decode } from "../../../core/codec.ts";
import { isAgentError } from "../../../core/errors.ts";
import {
  MAX_TRANSACTION_BYTES,
  type SignedTransaction,
  signedTransaction,
} from "../../../core/ledger/state/transaction.ts";
import { unpack } from "../../../core/membership/enclosure.ts";
import { accept } from "../../../core/verdict.ts";

/**
 * Writes a new file and flushes it to disk.
 *
 * @throws AppError `CLI_FILE_EXISTS`, `CLI_FILE_UNWRITABLE`
 */
export async function writeNewFile(
  path: string,
  content: string | Uint8Array | AsyncIterable<Uint8Array>,
  mode = 0o644,
): Promise<void> {
  const file = await openNew(path, mode);
  try {
    await writeFile(file, content);
    await file.sync();
  } catch (cause) {
    // A partial file could be mistaken for a complete one, and would block the next attempt.
    await rm(path, { force: true }).catch(() => {});
    if (isAgentError(cause)) throw cause;
    throw new AppError("CLI_FILE_UNWRITABLE", { path, errno: errnoOf(cause) }, cause);
  } finally {
    await file.close();
  }
}

/** The format of a file that contains a signed transaction. */
export const TRANSACTION_FILE: SignedFile<SignedTransaction> = {
  kind: "a transaction",
  code: "TRANSACTION_REFUSED",
  maxBytes: MAX_TRANSACTION_BYTES,
  validate: (bytes) => decode(unpack(bytes).signed, signedTransaction, MAX_TRANSACTION_BYTES),
};

/**
 * Returns the bytes of a transaction file after checking that it is well-formed.
 *
 * @throws FileError `TRANSACTION_REFUSED`, `CLI_FILE_MISSING`, `CLI_FILE_UNREADABLE`
 */
export async function readTransactionFile(path: string): Promise<Uint8Array> {
  const validate = (bytes: Uint8Array) => {
    const verdict = TRANSACTION_FILE.validate(bytes);
    return verdict.kind === "accept" ? accept(bytes) : verdict;
  };
  return readSignedFile(path, { ...TRANSACTION_FILE, validate });
}

async function openNew(path: string, mode: number): Promise<FileHandle> {
  try {
    return await open(path, "wx", mode);
  } catch (cause) {
    const errno = errnoOf(cause);
    throw new AppError(
      errno === "EEXIST" ? "CLI_FILE_EXISTS" : "CLI_FILE_UNWRITABLE",
      { path, errno },
      cause,
    );
  }
}

/** Returns the operating system's error code, or an empty string if there is none. */
export function errnoOf(cause: unknown): string {
  return cause instanceof Error && "code" in cause ? String(cause.code) : "";
}
