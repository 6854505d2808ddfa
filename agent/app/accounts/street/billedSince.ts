/**
 * Finds the time from which a street's bills include the final settlement. It is one time for the whole street,
 * because one household's difference is another's too.
 *
 * @source docs/reference/bills.md, "The final settlement"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import { receivingMember } from "../../../config/stored/deliveredBillsFiles.ts";
import { readIssuedBills } from "../../../config/stored/issuedBillsFiles.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import { finalSinceMsOf } from "../../statements/finalSince.ts";
import { loadBill } from "../bills/billFiles.ts";
import { listedBills } from "../delivery/ownBills.ts";

/** Returns the end of the last period that was billed without the final settlement, or 0 if there is none. */
export async function issuedFinalSinceMs(
  dataDirectory: string,
  entries: readonly BillEntry[],
  intervalMs: number,
): Promise<number> {
  // A correction keeps the settlement of the bill that it replaces, so only first bills say where the street stands.
  const first = entries.filter(({ corrects }) => corrects === null);
  for (const entry of first.toReversed()) {
    const bill = await loadBill(dataDirectory, entry);
    if (bill?.finalSettlement) return bill.finalSettlement.sinceMs;
    if (bill !== null) break;
  }
  return first.reduce((latest, { to }) => Math.max(latest, to), 0) * intervalMs;
}

/** Like {@link issuedFinalSinceMs}. A gateway that has issued no bills uses those that it has received. */
export async function storedFinalSinceMs(dataDirectory: string, intervalMs: number): Promise<number> {
  const entries = await readIssuedBills(dataDirectory, null);
  if (entries.length > 0) return issuedFinalSinceMs(dataDirectory, entries, intervalMs);

  const member = receivingMember(dataDirectory);
  return finalSinceMsOf(member === null ? [] : listedBills({ dataDirectory, isBill: hasItsTime }, member));
}

/** Another gateway has written a received bill, and only this one value of it is used here. */
function hasItsTime(value: unknown): boolean {
  const { finalSettlement, figures } = (value ?? {}) as Partial<Bill>;
  return Number.isSafeInteger(finalSettlement?.sinceMs ?? figures?.toMs);
}
