/** Loads a site's issued bills as documents, and as claims for the SEPA files. */

import type { Bill } from "../../../api/printed/bills.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { isTenant } from "../../../core/market/siteAccount.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import { balancesBefore } from "../accounts/balances.ts";
import type { Bookkeeper } from "../accounts/bookkeeper.ts";
import { accountsOf, eventsOf, type SiteAccounts } from "../accounts/siteAccounts.ts";
import type { BillDocument } from "../document/billDocument.ts";
import type { SepaClaim } from "../sepa/planSepa.ts";
import { accountPayments } from "./accountPayments.ts";
import { billLostError, loadBill } from "./billFiles.ts";
import { documentOf } from "./documentOf.ts";
import { centsOf } from "./figures.ts";
import { currentBills } from "./planBills.ts";

/** Returns a bill's document. For a correction of an earlier release, it loads the bill that was replaced. */
export async function siteDocumentOf(
  dataDirectory: string,
  siteAccounts: SiteAccounts,
  bill: Bill,
): Promise<BillDocument> {
  const entry = bill.replaced
    ? undefined
    : eventsOf(siteAccounts, "bill").find(({ number }) => number === bill.corrects);
  return documentOf(bill, entry ? await loadBill(dataDirectory, entry) : null);
}

/**
 * Loads the document of an issued bill.
 *
 * @throws BillingError `BILL_FILE_LOST`
 */
export async function loadBillDocument(
  dataDirectory: string,
  siteAccounts: SiteAccounts,
  entry: BillEntry,
): Promise<BillDocument> {
  const bill = await loadBill(dataDirectory, entry);
  if (bill === null) throw billLostError(entry);
  return siteDocumentOf(dataDirectory, siteAccounts, bill);
}

/**
 * Returns each tenant's newest bill with the account's present state.
 *
 * @throws BillingError `BILL_FILE_LOST`, `BOOKS_GONE`
 */
export async function siteClaims(
  keeper: Bookkeeper,
  read: SiteAccounts,
  settings: BillSettings,
): Promise<readonly SepaClaim[]> {
  // A bill that is still waiting for its block has not been handed out.
  const entries = accountsOf(read)
    .filter(isTenant)
    .flatMap(
      (account) =>
        currentBills(read, account).findLast(({ number }) => number <= (read.state.accounts?.bills ?? 0)) ??
        [],
    );
  const ends = [...new Set(entries.map(({ to }) => to))].filter((to) => to >= read.since);
  const siteAccounts = await keeper.splitAt(read, ends);
  const balances = new Map(ends.map((to) => [to, balancesBefore(siteAccounts, to)]));
  const claims: SepaClaim[] = [];
  for (const entry of entries) {
    // The payments after a bill that is older than the stored accounts are unknown, so nothing may be collected.
    const atEnd = balances.get(entry.to);
    if (atEnd === undefined) continue;
    claims.push({
      bill: await loadBillDocument(keeper.place.dataDirectory, siteAccounts, entry),
      payments: accountPayments(siteAccounts, entry.account, settings),
      dueCents: centsOf(-(atEnd.get(entry.account) ?? 0n), settings),
    });
  }
  return claims;
}
