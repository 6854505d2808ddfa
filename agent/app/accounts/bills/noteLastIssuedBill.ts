/**
 * Continues the bill numbers of a site or a street after bills that may be lost.
 *
 * @source docs/reference/bills.md, "Numbers"
 */

import { forgetRestore, isRestored } from "../../../config/stored/accountsFiles.ts";
import {
  isLastBillUnknown,
  noteLastBillEpoch,
  noteLastBillKnown,
  noteUsedNumber,
} from "../../../config/stored/billNumberFiles.ts";
import { skipBillNumbers } from "../../../config/stored/issuedBillsFiles.ts";
import { newestEpoch } from "../../../core/ledger/state/context.ts";
import { chainIdOf } from "../../../core/membership/genesis.ts";
import { storedNumber } from "../../../input/billNumbers.ts";
import { msg } from "../../../input/message.ts";
import type { Accounting } from "../accounting.ts";
import { EntryError } from "../entryError.ts";
import { lastSignedNumber } from "../site/unusedNumbers.ts";
import { issuedNumbering, nextNumbering } from "./numbering.ts";

/** More than two years of monthly bills for 60 flats. A larger step is a typing error. */
const MAX_LOST_BILLS = 2_000;

/**
 * Records the last bill that was issued before a restore, a recovery or a take-over, so that the next run continues
 * after it.
 *
 * @param typed its printed or stored number
 * @param confirmSkip throws unless a street that seems to lack no bill is to skip that many numbers
 * @throws EntryError `ENTRY_INVALID`
 */
export async function noteLastIssuedBill(
  accounting: Accounting,
  typed: string,
  confirmSkip?: (count: number) => Promise<void>,
): Promise<void> {
  const refusal = (why: string) => new EntryError("ENTRY_INVALID", { field: "lastBill", why });
  if (accounting.kind === "community")
    throw refusal(msg`a community does not need the number of its last bill`);

  const { dataDirectory, issued } = accounting;
  const isSite = accounting.kind === "site";
  const { time } = isSite ? accounting.site.siteAccounts : accounting.street;
  const lastNumber = isSite ? lastSignedNumber(accounting.site.siteAccounts) : issued.entries.length;

  // The lost bills may have begun this year's series, or may all belong to the series of the last known bill.
  const number =
    storedNumber(await nextNumbering({ ...accounting, time, lastNumber }, accounting.nowMs()), typed) ??
    storedNumber(await issuedNumbering(issued), typed);
  if (number === null || number > lastNumber + MAX_LOST_BILLS)
    throw refusal(msg`${typed} is not the number of one of the next ${MAX_LOST_BILLS} bills`);

  // A street cannot take skipped numbers back, but an earlier answer may have been too low.
  if (!isSite && number > lastNumber && !isRestored(dataDirectory) && !isLastBillUnknown(dataDirectory)) {
    if (confirmSkip === undefined) throw refusal(msg`these accounts lack no bill, so no number is skipped`);
    await confirmSkip(number - lastNumber);
  }

  // The numbers are stored first, so that a power cut leaves the question open.
  await accounting.guard(async () => {
    if (isSite) {
      if (number > lastNumber) await noteUsedNumber(dataDirectory, number);
      await noteLastBillEpoch(dataDirectory, newestEpoch(accounting.site.keeper.place.context).number);
    } else {
      const chainId = chainIdOf(accounting.street.genesis);
      if (number > lastNumber) await skipBillNumbers(dataDirectory, chainId, lastNumber + 1, number);
      await forgetRestore(dataDirectory);
    }
    await noteLastBillKnown(dataDirectory);
  });
}
