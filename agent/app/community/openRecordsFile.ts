/**
 * Stores the records of a community that are not closed. They follow from its other files, so this one may be deleted.
 * Its name keeps it out of the revision, of backups and of handovers.
 */

import { join } from "node:path";
import { ACCOUNTS_DIRECTORY } from "../../config/stored/tenantsFile.ts";
import { hashOf } from "../../core/hash.ts";
import { replaceAtomically } from "../../files/durableFile.ts";
import { readSmallFile } from "../../files/smallFile.ts";
import type { BatchSummary } from "../accounts/sepa/batchFiles.ts";
import type { OpenRecords } from "./closeRecords.ts";

const FILE = `${ACCOUNTS_DIRECTORY}/.open-records`;
/** A member takes about 2 KiB. A larger file would not fit a gateway's heap, and counts as missing. */
const MAX_BYTES = 67_108_864;
const HASH_DIGITS = 64;
/** Raise this whenever the content or its rules change. A file of another format is written anew. */
const FORMAT = 2;

/** The versions of the files that were read. */
export type Sources = {
  /** The settings that the open items depend on. */
  readonly settings: string;
  readonly bills: { readonly count: number; readonly lastHash: string };
  readonly lists: readonly string[];
  readonly batches: readonly string[];
  readonly rows: Readonly<Record<string, string>>;
};

export type StoredRecords = {
  readonly sources: Sources;
  /** The latest time in each list of payments. */
  readonly listsEndMs: readonly number[];
  readonly batches: readonly BatchSummary[];
  readonly accounts: ReadonlyMap<string, OpenRecords>;
};

type Saved = Omit<StoredRecords, "accounts"> & {
  readonly format: number;
  readonly accounts: readonly ReturnType<typeof savedRecords>[];
};

/** Returns null if the file is missing, damaged or of another format. */
export function readOpenRecords(dataDirectory: string): StoredRecords | null {
  const bytes = readSmallFile(join(dataDirectory, FILE), MAX_BYTES) ?? new Uint8Array();
  const content = bytes.subarray(HASH_DIGITS);
  const decoder = new TextDecoder();
  if (decoder.decode(bytes.subarray(0, HASH_DIGITS)) !== hashOf(content)) return null;
  const { format, ...saved }: Saved = JSON.parse(decoder.decode(content));
  if (format !== FORMAT) return null;
  const accounts = saved.accounts.map((one): [string, OpenRecords] => [
    one.account,
    {
      ...one,
      movements: one.movements.map((movement) => ({ ...movement, amount: BigInt(movement.amount) })),
      orders: one.orders.map((order) => ({
        ...order,
        batch: saved.batches[order.batch - 1] as BatchSummary,
      })),
    },
  ]);
  return { ...saved, accounts: new Map(accounts) };
}

/** A failure only makes the next reader slower, and accounts on a read-only disk must still open. */
export async function writeOpenRecords(dataDirectory: string, stored: StoredRecords): Promise<void> {
  const saved: Saved = {
    format: FORMAT,
    ...stored,
    accounts: [...stored.accounts.values()].map(savedRecords),
  };
  const content = JSON.stringify(saved);
  await replaceAtomically(join(dataDirectory, FILE), `${hashOf(Buffer.from(content))}${content}`).catch(
    () => {},
  );
}

function savedRecords(records: OpenRecords) {
  return {
    ...records,
    movements: records.movements.map((movement) => ({ ...movement, amount: `${movement.amount}` })),
    orders: records.orders.map((order) => ({ ...order, batch: order.batch.number })),
  };
}
