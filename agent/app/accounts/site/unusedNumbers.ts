/**
 * Leaves the numbers of lost bills unused. The ledger accepts only consecutive numbers, so each of them gets an entry
 * without a bill.
 *
 * @source docs/reference/bills.md, "Numbers"
 */

import {
  isLastBillUnknown,
  lastBillEpoch,
  noteLastBillEpoch,
  noteLastBillKnown,
  noteUsedNumber,
} from "../../../config/stored/billNumberFiles.ts";
import { ZERO_HASH } from "../../../core/hash.ts";
import { newestEpoch } from "../../../core/ledger/state/context.ts";
import { HOUSE } from "../../../core/market/siteAccount.ts";
import { baseHeight } from "../../../core/membership/epoch.ts";
import type { AccountStep } from "../../../core/site/accountSteps.ts";
import { intervalIndex } from "../../../core/units.ts";
import { storedNumber } from "../../../input/billNumbers.ts";
import { msg } from "../../../input/message.ts";
import type { Accounting } from "../accounting.ts";
import { issuedNumbering, nextNumbering } from "../bills/numbering.ts";
import { EntryError } from "../entryError.ts";
import type { OpenAccounts } from "./openAccounts.ts";
import type { SiteAccounts } from "./siteAccounts.ts";

/** More than two years of monthly bills for 60 flats. A larger step is a typing error. */
const MAX_LOST_BILLS = 2_000;

/** Returns the last number that the ledger or a waiting transaction has, with or without a bill. */
export function lastSignedNumber({ state, events }: SiteAccounts): number {
  return Math.max(state.accounts?.bills ?? 0, events.findLast((one) => one.kind === "bill")?.number ?? 0);
}

/** Returns true if a restore or a forced recovery may have lost bills, and nobody has named the last one since. */
export function mayLackBills({ keeper, siteAccounts }: OpenAccounts): boolean {
  const { dataDirectory, context } = keeper.place;
  if (isLastBillUnknown(dataDirectory)) return true;

  // A site that has issued a bill since its recovery has already chosen the number with which it continues.
  const forced = context.epochs.findLast(({ recovery }) => recovery?.isProven === false);
  if (forced === undefined || forced.number <= lastBillEpoch(dataDirectory)) return false;
  return !siteAccounts.events.some(({ kind, height }) => kind === "bill" && height > baseHeight(forced));
}

/** Returns the entries for the numbers after `lastSigned`, up to `lastUsed`. */
export function unusedNumberSteps(lastSigned: number, lastUsed: number): readonly AccountStep[] {
  const none = intervalIndex(0);
  return Array.from({ length: Math.max(0, lastUsed - lastSigned) }, (_, at) => ({
    kind: "bill",
    number: lastSigned + at + 1,
    account: HOUSE,
    from: none,
    to: none,
    hash: ZERO_HASH,
    corrects: null,
  }));
}

/**
 * Records the last bill that was issued before a restore or a recovery, so that the next run continues after it.
 *
 * @param typed its printed or stored number
 * @throws EntryError `ENTRY_INVALID`
 */
export async function noteLastIssuedBill(accounting: Accounting, typed: string): Promise<void> {
  const refusal = (why: string) => new EntryError("ENTRY_INVALID", { field: "lastBill", why });
  if (accounting.kind !== "site") throw refusal(msg`only a site needs the number of its last bill`);

  const { siteAccounts, keeper } = accounting.site;
  const lastSigned = lastSignedNumber(siteAccounts);
  const calendar = { ...accounting, time: siteAccounts.time, lastNumber: lastSigned };

  // The lost bills may have begun this year's series, or may all belong to the series of the last known bill.
  const number =
    storedNumber(await nextNumbering(calendar, accounting.nowMs()), typed) ??
    storedNumber(await issuedNumbering(accounting.issued), typed);
  if (number === null || number > lastSigned + MAX_LOST_BILLS)
    throw refusal(msg`${typed} is not the number of one of the next ${MAX_LOST_BILLS} bills`);

  if (number > lastSigned) await noteUsedNumber(accounting.dataDirectory, number);
  await noteLastBillEpoch(accounting.dataDirectory, newestEpoch(keeper.place.context).number);
  await noteLastBillKnown(accounting.dataDirectory);
}
