/**
 * Stores the list of the bills that a street's treasurer has issued. A site keeps this list on its ledger.
 *
 * Each file lists consecutive bills, is named after the first of them, and is never replaced.
 *
 * @source docs/reference/accounts.md
 */

import { opendirSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { type Hash, ZERO_HASH } from "../../core/hash.ts";
import { MAX_BILL_NUMBER } from "../../core/ledger/state/treasurer.ts";
import { HOUSE, isTenant } from "../../core/market/siteAccount.ts";
import type { BillEntry } from "../../core/site/accountSteps.ts";
import { createDurably, makeDirectoryDurably } from "../../files/durableFile.ts";
import { FileError } from "../../files/fileError.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { firstNumberOf } from "../../input/billNumbers.ts";
import { type AccountsChange, MAX_ARCHIVE_BYTES, stageJson } from "./accountsJsonFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

const DIRECTORY = `${ACCOUNTS_DIRECTORY}/bills`;
const FILE_NAME = /^issued-(\d+)\.json$/;
const HASH = /^[0-9a-f]{64}$/;
/** Keeps a new list below 1 MiB. A stored one may be larger. */
const BILLS_PER_FILE = 4_000;
const NAMES_PER_READ = 1_024;

/** Stands for each bill whose number was used in accounts that are lost. It belongs to no household. */
const LOST_BILL = { account: HOUSE, from: 0, to: 0, hash: ZERO_HASH, corrects: null };

const lostFile = z.object({ chainId: z.string(), lostUpTo: z.int().max(MAX_BILL_NUMBER) });
const issuedFile = z.object({
  chainId: z.string(),
  bills: z.custom<IssuedEntry[]>((bills) => Array.isArray(bills) && bills.length > 0 && bills.every(isEntry)),
});

const listFile = issuedFile.or(lostFile);

export type IssuedEntry = BillEntry & {
  /** Identifies the inputs with which a community's bill and those before it were compared. */
  readonly basis?: string | undefined;
  /** Only the first entry of a community that has chosen its first number has this. */
  readonly firstBill?: string | undefined;
};

/**
 * Reads all issued bills in the order of their numbers.
 *
 * @param chainId null accepts the bills of any street
 * @throws FileError `CLI_FILE_UNREADABLE` if a file is damaged, missing from the series or from another street,
 *   so that no number and no period is used twice
 */
export async function readIssuedBills(
  dataDirectory: string,
  chainId: Hash | null,
): Promise<readonly IssuedEntry[]> {
  const issued: IssuedEntry[] = [];
  for (const first of firstNumbers(join(dataDirectory, DIRECTORY))) {
    const path = pathOf(dataDirectory, first);
    const { data } = listFile.safeParse(jsonOf(await readInputFile(path, MAX_ARCHIVE_BYTES)));
    if (data === undefined) throw unusable(path, "is damaged");
    if (chainId !== null && data.chainId !== chainId)
      throw unusable(path, "lists the bills of another street");
    const last = issued.at(-1);
    const next = last
      ? last.number + 1
      : firstNumberOf("bills" in data ? data.bills[0]?.firstBill : undefined);
    if (first > next) throw unusable(pathOf(dataDirectory, next), "is missing");
    const bills =
      "bills" in data
        ? data.bills
        : Array.from({ length: data.lostUpTo - first + 1 }, (_, at) => ({
            ...LOST_BILL,
            number: first + at,
          }));
    if (bills.some(({ number }, index) => number !== next + index))
      throw unusable(path, "does not continue the numbers of the earlier bills");
    for (const bill of bills) issued.push(bill as BillEntry);
  }
  return issued;
}

/** Records bills with consecutive numbers as issued. */
export function addIssuedBills(change: AccountsChange, chainId: Hash, issued: readonly IssuedEntry[]): void {
  for (let at = 0; at < issued.length; at += BILLS_PER_FILE) {
    const bills = issued.slice(at, at + BILLS_PER_FILE);
    stageJson(change, `${DIRECTORY}/issued-${bills[0]?.number}.json`, issuedFile, { chainId, bills }, "");
  }
}

/** Records that the next numbers, `first` to `lostUpTo`, were used for lost bills. Returns false if `first` is taken. */
export async function skipBillNumbers(
  dataDirectory: string,
  chainId: Hash,
  first: number,
  lostUpTo: number,
): Promise<boolean> {
  await makeDirectoryDurably(join(dataDirectory, DIRECTORY));
  return createDurably(pathOf(dataDirectory, first), `${JSON.stringify({ chainId, lostUpTo })}\n`);
}

/** Lists the first bill of each list, in order. The folder also has a file for each bill, whose names are not kept. */
function firstNumbers(path: string): readonly number[] {
  const numbers: number[] = [];
  try {
    const folder = opendirSync(path, { bufferSize: NAMES_PER_READ });
    try {
      for (let file = folder.readSync(); file !== null; file = folder.readSync()) {
        const [, first] = FILE_NAME.exec(file.name) ?? [];
        if (first !== undefined) numbers.push(Number(first));
      }
    } finally {
      folder.closeSync();
    }
  } catch (cause) {
    const { code: errno = "" } = cause as NodeJS.ErrnoException;
    if (errno !== "ENOENT") throw new FileError("CLI_FILE_UNREADABLE", { path, errno }, cause);
  }
  return numbers.sort((one, other) => one - other);
}

/** Every request reads all entries, and a schema would copy each of them. */
function isEntry(entry: Partial<Record<keyof IssuedEntry, unknown>> | null): boolean {
  const { number, account, from, to, hash, corrects, basis = "", firstBill = "1" } = entry ?? {};
  return (
    isCount(number) &&
    isCount(from) &&
    isCount(to) &&
    (corrects === null || isCount(corrects)) &&
    typeof account === "string" &&
    isTenant(account) &&
    typeof hash === "string" &&
    HASH.test(hash) &&
    typeof basis === "string" &&
    typeof firstBill === "string"
  );
}

function isCount(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function pathOf(dataDirectory: string, first: number): string {
  return join(dataDirectory, DIRECTORY, `issued-${first}.json`);
}

function jsonOf(saved: Uint8Array): unknown {
  try {
    return JSON.parse(new TextDecoder().decode(saved));
  } catch {
    return null;
  }
}

function unusable(path: string, fault: string): FileError {
  return new FileError("CLI_FILE_UNREADABLE", {
    path,
    why: `${path} ${fault}`,
    fix: `restore ${DIRECTORY} from a backup of the gateway that issued the bills`,
  });
}
