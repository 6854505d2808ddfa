/**
 * The files that keep a site or a street from using a bill's number twice.
 *
 * @source docs/reference/bills.md, "Numbers"
 */

import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { makeDirectoryDurably, removeDurably, replaceDurably } from "../../files/durableFile.ts";
import { FileError } from "../../files/fileError.ts";
import { readSmallFile } from "../../files/smallFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

/** Holds the number of the last bill that a copy outside this gateway contains. It is in no backup. */
const COPIED_FILE = "last-copied-bill";
/** Holds the number of the last bill that was issued before a rewind or a restore removed it from the ledger. */
const USED_FILE = `${ACCOUNTS_DIRECTORY}/last-used-number`;
/** Exists while nobody has said which bills a restore or a take-over has lost. */
const UNKNOWN_FILE = `${ACCOUNTS_DIRECTORY}/last-bill-unknown`;
/** Holds the number of the newest epoch in which somebody has named the last bill. */
const EPOCH_FILE = `${ACCOUNTS_DIRECTORY}/last-bill-epoch`;
const MAX_BYTES = 16;

/**
 * Returns the number of the last bill that may be handed out. Without the file, all bills may: they came from a
 * backup, or an earlier release has handed them out already. A damaged file counts as 0 until the next copy.
 */
export function lastCopiedBill(dataDirectory: string): number {
  const path = join(dataDirectory, COPIED_FILE);
  return existsSync(path) ? (numberIn(path) ?? 0) : Number.POSITIVE_INFINITY;
}

/** Makes the bills after `lastBill` wait for a copy, unless the gateway counts its copied bills already. */
export async function startCountingCopiedBills(dataDirectory: string, lastBill: number): Promise<void> {
  const path = join(dataDirectory, COPIED_FILE);
  if (!existsSync(path)) await replaceDurably(path, `${lastBill}\n`);
}

/** Records that a copy with all bills up to `lastBill` has left the gateway. */
export async function noteCopiedBills(dataDirectory: string, lastBill: number): Promise<void> {
  if (lastBill > lastCopiedBill(dataDirectory))
    await replaceDurably(join(dataDirectory, COPIED_FILE), `${lastBill}\n`);
}

/**
 * Returns the highest number that a lost bill may have, or 0.
 *
 * @throws FileError `CLI_FILE_UNREADABLE`
 */
export function lastUsedNumber(dataDirectory: string): number {
  const path = join(dataDirectory, USED_FILE);
  const number = existsSync(path) ? numberIn(path) : 0;
  if (number !== null) return number;
  throw new FileError("CLI_FILE_UNREADABLE", {
    path,
    why: "it is damaged",
    fix: "write the stored number of the last issued bill into it",
  });
}

export async function noteUsedNumber(dataDirectory: string, number: number): Promise<void> {
  if (number > lastUsedNumber(dataDirectory)) await store(join(dataDirectory, USED_FILE), `${number}\n`);
}

export function isLastBillUnknown(dataDirectory: string): boolean {
  return existsSync(join(dataDirectory, UNKNOWN_FILE));
}

export function noteLastBillUnknown(dataDirectory: string): Promise<void> {
  return store(join(dataDirectory, UNKNOWN_FILE), "\n");
}

export async function noteLastBillKnown(dataDirectory: string): Promise<void> {
  if (isLastBillUnknown(dataDirectory)) await removeDurably(join(dataDirectory, UNKNOWN_FILE));
}

/** Returns the newest epoch in which somebody has named the last bill. A missing or damaged file counts as 0. */
export function lastBillEpoch(dataDirectory: string): number {
  const path = join(dataDirectory, EPOCH_FILE);
  return existsSync(path) ? (numberIn(path) ?? 0) : 0;
}

export async function noteLastBillEpoch(dataDirectory: string, epoch: number): Promise<void> {
  if (epoch > lastBillEpoch(dataDirectory)) await store(join(dataDirectory, EPOCH_FILE), `${epoch}\n`);
}

async function store(path: string, text: string): Promise<void> {
  await makeDirectoryDurably(dirname(path));
  await replaceDurably(path, text);
}

function numberIn(path: string): number | null {
  const text = new TextDecoder().decode(readSmallFile(path, MAX_BYTES) ?? undefined).trim();
  return /^\d{1,9}$/.test(text) ? Number(text) : null;
}
