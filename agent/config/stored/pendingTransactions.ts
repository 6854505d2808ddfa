/** The files of waiting transactions that a street's founding, a rewind or an earlier release has written. */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { decode } from "../../core/codec.ts";
import { MAX_TRANSACTION_BYTES, signedTransaction } from "../../core/ledger/state/transaction.ts";
import { makeDirectoryDurably, replaceDurably } from "../../files/durableFile.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

/** The directory of pending transactions, relative to the data directory. */
export const PENDING_DIRECTORY = join(ACCOUNTS_DIRECTORY, "waiting");

/** Stores an encoded transaction, which the agent adds to its queue at the next start. */
export async function storePendingTransaction(
  dataDirectory: string,
  sequence: number,
  encoded: Uint8Array,
): Promise<void> {
  await makeDirectoryDurably(join(dataDirectory, PENDING_DIRECTORY));
  await replaceDurably(join(dataDirectory, PENDING_DIRECTORY, `${sequence}.tx`), encoded);
}

/** Returns the name and decoded content of each pending transaction file, ordered by sequence number. */
export async function readPendingTransactions(dataDirectory: string) {
  const directory = join(dataDirectory, PENDING_DIRECTORY);
  const names = (await readdir(directory).catch(() => [])).filter((name) => /^\d+\.tx$/.test(name));
  names.sort((one, other) => Number.parseInt(one, 10) - Number.parseInt(other, 10));
  return Promise.all(
    names.map(async (name) => {
      const encoded = await readInputFile(join(directory, name), MAX_TRANSACTION_BYTES).catch(
        () => new Uint8Array(),
      );
      return { name, read: decode(encoded, signedTransaction, MAX_TRANSACTION_BYTES) };
    }),
  );
}
