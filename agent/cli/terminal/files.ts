/** Writes the files that commands create, without ever overwriting one, and reads transaction files. */

import { type FileHandle, open, rm, writeFile } from "node:fs/promises";
import { readSignedFile, type SignedFile } from "../../config/stored/signedFile.ts";
import { decode } from "../../core/codec.ts";
import { isAgentError } from "../../core/errors.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import {
  encodeTransaction,
  GRID_ADMIN,
  MAX_TRANSACTION_BYTES,
  type SignedTransaction,
  signedTransaction,
  type Transaction,
  type TransactionContent,
  transactionSignBytes,
} from "../../core/ledger/state/transaction.ts";
import { enclose, unpack } from "../../core/membership/enclosure.ts";
import { sealPlainNamesOf } from "../../core/membership/sealedDirectory.ts";
import { accept } from "../../core/verdict.ts";
import type { Identity } from "../../ports/signer.ts";
import { CliError } from "../failures/cliError.ts";

/**
 * Writes a new file and flushes it to disk.
 *
 * @throws CliError `CLI_FILE_EXISTS`, `CLI_FILE_UNWRITABLE`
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
    throw new CliError("CLI_FILE_UNWRITABLE", { path, errno: errnoOf(cause) }, cause);
  } finally {
    await file.close();
  }
}

/**
 * Signs a transaction with the GridAdmin's keys. The signature is valid only for the roster's chain and epoch.
 * `bytes` also contains the encrypted names that the transaction refers to, and is what gets submitted.
 */
export async function signTransaction(
  admin: Identity,
  { genesis, roster }: Pick<LedgerContext, "genesis" | "roster">,
  sequence: number,
  content: TransactionContent,
): Promise<{ readonly signed: SignedTransaction; readonly bytes: Uint8Array }> {
  const transaction: Transaction = { signer: GRID_ADMIN, sequence, content };
  const { chainId, epoch } = roster;
  const signature = await admin.sign(transactionSignBytes(transaction, chainId, epoch));
  const signed = { transaction, signature };
  return { signed, bytes: enclose(encodeTransaction(signed), sealPlainNamesOf(genesis, content)) };
}

/** The format of a file that contains the `bytes` of {@link signTransaction}. */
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
    throw new CliError(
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
