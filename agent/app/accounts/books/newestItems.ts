/** Finds what an account has open, and reads as few of its bills as possible. */

import { conversionsOf } from "../../../config/policy/datedSettings.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import type { IssuedSeries } from "../bills/issuedSeries.ts";
import { type AccountItems, type ItemTerms, type MoneyRecords, openItemsOf } from "./openItems.ts";

/** A bill is usually paid after the next one's period has begun, so two suffice for an account that pays in time. */
export const NEWEST_BILLS = 2;

/**
 * Returns the open items, and only the newest cleared ones. A bill's closing balance includes everything before it, so
 * older bills are read only if an amount from their time is open, and their open items are not stored. An open
 * credit has the right sum, but the list of all recent bills may show it on an older payment.
 *
 * @param entries the account's bills, oldest first
 * @throws BillingError `BILL_FILE_LOST`
 */
export async function newestItems(
  issued: IssuedSeries,
  entries: readonly BillEntry[],
  records: MoneyRecords,
  terms: ItemTerms,
): Promise<AccountItems> {
  const newest = openItemsOf({ ...records, bills: await issued.recent(entries.slice(-NEWEST_BILLS)) }, terms);
  if (entries.length <= NEWEST_BILLS || records.olderItems !== undefined) return newest;
  const isOlderOpen = newest.items.some(
    ({ kind, openCents }) => kind === "brought-forward" && openCents !== 0,
  );
  // Each amount in a former currency is rounded on its own, so the sum depends on the list.
  return isOlderOpen || conversionsOf(terms.settings).length > 0
    ? openItemsOf({ ...records, bills: await issued.recent(entries) }, terms)
    : newest;
}
