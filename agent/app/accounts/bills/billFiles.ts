/** Stores issued bills. Each is a JSON file named after its SHA-256 hash, which the ledger records. */

import { existsSync } from "node:fs";
import { mkdir, readdir } from "node:fs/promises";
import { basename, dirname } from "node:path";
import type { Bill } from "../../../api/printed/bills.ts";
import { issuedBillPath } from "../../../config/stored/accountsFiles.ts";
import { lastUsedNumber } from "../../../config/stored/billNumberFiles.ts";
import { type Hash, hashOf, ZERO_HASH } from "../../../core/hash.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import { replaceDurably } from "../../../files/durableFile.ts";
import { readSmallFile } from "../../../files/smallFile.ts";
import { msg } from "../../../input/message.ts";
import { BillingError } from "../billingError.ts";

/** Large enough for the house's own bill on a camp site where guests change every day. */
const MAX_BILL_BYTES = 8_388_608;

/** Serialises a bill. The bill's hash is computed over exactly this text. */
export function billJson(bill: Bill): string {
  return `${JSON.stringify(bill)}\n`;
}

/** Returns the SHA-256 hash under which a bill is stored and recorded in the ledger. */
export function billHash(bill: Bill): Hash {
  return hashOf(Buffer.from(billJson(bill)));
}

/**
 * Writes a bill to disk durably. Call it before signing the bill's hash, so that the ledger never refers to a
 * bill that was not saved.
 */
export async function saveBill(dataDirectory: string, bill: Bill): Promise<void> {
  const path = issuedBillPath(dataDirectory, billHash(bill));
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  await replaceDurably(path, billJson(bill));
}

/** Reads an issued bill. Returns null if its file is missing or does not match the hash in the ledger. */
export async function loadBill(
  dataDirectory: string,
  { hash }: Pick<BillEntry, "hash">,
): Promise<Bill | null> {
  // An asynchronous read costs several times as much, and a screen may need thousands of bills.
  const kept = readSmallFile(issuedBillPath(dataDirectory, hash), MAX_BILL_BYTES);
  return kept !== null && hashOf(kept) === hash ? JSON.parse(Buffer.from(kept).toString()) : null;
}

/** Reads the bills that a rewind has removed from the ledger. Their files stay, but none of `entries` has their hash. */
export async function loadRemovedBills(
  dataDirectory: string,
  entries: readonly BillEntry[],
): Promise<readonly Bill[]> {
  const lastUsed = lastUsedNumber(dataDirectory);
  const folder = dirname(issuedBillPath(dataDirectory, ZERO_HASH));
  if (lastUsed === 0 || !existsSync(folder)) return [];

  const listed = new Set<string>(entries.map(({ hash }) => hash));
  const hashes = (await readdir(folder)).map((name) => basename(name, ".json") as Hash);
  const removed: Bill[] = [];
  for (const hash of hashes.filter((one) => !listed.has(one))) {
    // An interrupted run also leaves files, but nobody has seen its bills.
    const bill = await loadBill(dataDirectory, { hash });
    if (bill !== null && Number(bill.number) <= lastUsed) removed.push(bill);
  }
  return removed;
}

/** Creates the `BILL_FILE_LOST` error, which names the path where the bill's file should be. */
export function billLostError({ number, hash }: BillEntry): BillingError {
  return new BillingError("BILL_FILE_LOST", {
    why: msg`bill ${number} should be in ${issuedBillPath("", hash)}`,
  });
}

/** Turns `BILL_FILE_LOST` into null, and throws any other error again. */
export function nullIfLost(error: unknown): null {
  if (error instanceof BillingError && error.code === "BILL_FILE_LOST") return null;
  throw error;
}
