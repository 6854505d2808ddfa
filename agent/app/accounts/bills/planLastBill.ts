/**
 * Continues the bill numbers of a site, a street or a community after bills that may be lost.
 *
 * @source docs/reference/bills.md, "Numbers"
 */

import { passOnRestore } from "../../../config/stored/accountsFiles.ts";
import {
  lastUsedNumber,
  noteLastBillEpoch,
  noteLastBillKnown,
  noteUsedNumber,
} from "../../../config/stored/billNumberFiles.ts";
import { skipBillNumbers } from "../../../config/stored/issuedBillsFiles.ts";
import { newestEpoch } from "../../../core/ledger/state/context.ts";
import { chainIdOf } from "../../../core/membership/genesis.ts";
import { type Numbering, printedNumber, storedNumber } from "../../../input/billNumbers.ts";
import type { LocalTime } from "../../../input/localTime.ts";
import { msg } from "../../../input/message.ts";
import { lastNumberOf } from "../../community/community.ts";
import type { LocalPlan } from "../../plan.ts";
import type { Accounting } from "../accounting.ts";
import { EntryError } from "../entryError.ts";
import { lastSignedNumber } from "../site/unusedNumbers.ts";
import { TreasuryError } from "../street/treasuryError.ts";
import { issuedNumbering, nextNumbering } from "./numbering.ts";

/** More than two years of monthly bills for 60 flats. A larger step is a typing error. */
const MAX_LOST_BILLS = 2_000;

/** `next` is the printed number of the next bill, and `unused` counts the further numbers that no bill will get. */
export type LastBillPreview = { readonly next: string; readonly unused: number };

/**
 * Plans to record the last bill that was issued before a restore, a recovery or a take-over, so that the next run
 * continues after it. Only a site can take skipped numbers back, so a treasurer must see the preview first.
 *
 * @param typed its printed number, or 0
 * @throws EntryError `ENTRY_INVALID`
 */
export async function planLastBill(
  accounting: Accounting,
  typed: string,
): Promise<LocalPlan<LastBillPreview>> {
  const refusal = (why: string) => new EntryError("ENTRY_INVALID", { field: "lastBill", why });
  const { dataDirectory, issued } = accounting;
  const isSite = accounting.kind === "site";
  const { time, lastNumber } = knownBills(accounting);

  // The lost bills may have begun this year's series, or may all belong to the series of the last known bill.
  const numbering = await nextNumbering({ ...accounting, time, lastNumber }, accounting.nowMs());
  const number = numberPrintedAs(numbering, typed) ?? numberPrintedAs(await issuedNumbering(issued), typed);
  if (number === null || number > lastNumber + MAX_LOST_BILLS)
    throw refusal(msg`${typed} is not the number of one of the next ${MAX_LOST_BILLS} bills`);
  const lastUsed = Math.max(lastNumber, isSite ? lastUsedNumber(dataDirectory) : 0);
  const unused = Math.max(number - lastUsed, 0);

  // Skipped numbers cannot record a chosen first number, but that setting can still be changed.
  if (
    unused > 0 &&
    issued.entries.length === 0 &&
    accounting.kind === "community" &&
    accounting.community.firstBill
  )
    throw refusal(
      msg`these accounts have no bill yet, so first set the number of the first bill to the one after ${typed}, or remove that setting if the numbers restart every year`,
    );

  // The numbers are stored first, so that a power cut leaves the question open.
  const write = async () => {
    if (isSite) {
      if (unused > 0) await noteUsedNumber(dataDirectory, number);
      await noteLastBillEpoch(dataDirectory, newestEpoch(accounting.site.keeper.place.context).number);
    } else {
      const chainId =
        accounting.kind === "street" ? chainIdOf(accounting.street.genesis) : accounting.community.id;
      if (unused > 0 && !(await skipBillNumbers(dataDirectory, chainId, lastNumber + 1, number)))
        throw new TreasuryError("BILL_NUMBER_TAKEN", { number: lastNumber + 1 });
      await passOnRestore(dataDirectory);
    }
    await noteLastBillKnown(dataDirectory);
  };
  const next = printedNumber(numbering, lastUsed + unused + 1);
  return { preview: { next, unused }, commit: () => accounting.guard(write) };
}

/** Returns the accounts' local time, and the stored number of the last bill that they have. */
function knownBills(accounting: Accounting): { readonly time: LocalTime; readonly lastNumber: number } {
  if (accounting.kind === "community")
    return { time: accounting.community.time, lastNumber: lastNumberOf(accounting.community) };
  if (accounting.kind === "street")
    return { time: accounting.street.time, lastNumber: accounting.issued.entries.length };

  const { siteAccounts } = accounting.site;
  return { time: siteAccounts.time, lastNumber: lastSignedNumber(siteAccounts) };
}

/** A stored number does not count, because the user may have meant the end of a printed one, such as 006 of 2026-006. */
function numberPrintedAs(numbering: Numbering, typed: string): number | null {
  const text = typed.trim().toLowerCase();
  const number = storedNumber(numbering, text);
  return number === 0 || (number !== null && printedNumber(numbering, number).toLowerCase() === text)
    ? number
    : null;
}
