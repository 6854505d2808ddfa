/** Loads a site's issued bills as documents. */

import type { Bill } from "../../../api/printed/bills.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import type { BillDocument } from "../document/billDocument.ts";
import { eventsOf, type SiteAccounts } from "../site/siteAccounts.ts";
import { billLostError, loadBill } from "./billFiles.ts";
import { documentOf } from "./documentOf.ts";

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
