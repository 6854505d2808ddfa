/** Exports bills as CSV. Amounts that the account owes are positive, as on the printed bill. */

import type { Bill } from "../../../api/printed/bills.ts";
import { type CsvSeparator, csvText } from "../../../core/ledger/reports/csv.ts";
import { dateAt } from "../../../input/calendar.ts";
import type { Accounting } from "../accounting.ts";
import { directionTotal, openCents } from "../document/billDocument.ts";
import { datesOf, numberCell } from "../document/bookkeepingCsv.ts";
import { listedRecipient } from "../erasure/listedRecipient.ts";
import { pointName, type SiteAccounts } from "../site/siteAccounts.ts";
import type { UsageItem } from "../site/usage.ts";
import { documentOf } from "./documentOf.ts";

/** Spreadsheets refer to columns by position, so new ones are added at the end. */
const BILL_HEADINGS = [
  "bill",
  "corrects",
  "account",
  "name",
  "points",
  "metered (Wh)",
  "gap (Wh)",
  "total",
  "tax in it",
  "owed before",
  "paid",
  "due",
  "date",
  "from",
  "until",
  "net",
  "tax rate",
  "open",
  "sales net",
  "sales tax",
  "sales tax rate",
];

/**
 * Returns the items of one bill as CSV, day by day and unrounded, each with the blocks that it comes from.
 */
export function itemsCsv(
  siteAccounts: SiteAccounts,
  items: readonly UsageItem[],
  separator: CsvSeparator,
): string {
  const rows = items
    .toSorted((one, other) => one.at - other.at)
    .map(({ at, point, kind, wh, amount, first, last }) => {
      const isPriced = kind !== "metered" && kind !== "gap";
      return [
        dateAt(siteAccounts.time, at * siteAccounts.genesis.intervalMs),
        point === null ? "" : pointName(siteAccounts, point),
        kind,
        ...(isPriced ? ["", wh, { coins: -amount }] : [wh, "", ""]),
        first,
        last,
      ];
    });
  return csvText(
    [
      ["date", "point", "kind", "counted (Wh)", "priced (Wh)", "amount", "first block", "last block"],
      ...rows,
    ],
    separator,
  );
}

/**
 * Returns a CSV with one row for each bill. `net`, `tax in it` and `tax rate` describe the purchases.
 * It starts with a byte order mark so that Excel reads it as UTF-8.
 */
export function billsCsv(
  bills: readonly Bill[],
  tenants: Accounting["tenants"],
  separator: CsvSeparator,
): string {
  const rows = bills.map((bill) => {
    const { number, corrects, account, style, figures } = bill;
    const document = documentOf(bill);
    const { totalCents, openingCents, dueCents, stays } = figures;
    const bought = directionTotal(figures, "purchase");
    const sold = directionTotal(figures, "sale");
    // The purchases take the rounding if there are any, so that the columns add up to the total.
    const soldNet = bought.entries.length > 0 ? sold.netCents : totalCents - sold.taxCents;
    const paidCents = openingCents + totalCents + document.balanceRoundingCents - dueCents;
    const sums = [totalCents, bought.taxCents, openingCents, paidCents, dueCents];
    return [
      numberCell(number, bill),
      numberCell(corrects, bill),
      account,
      listedRecipient(bill, tenants).name,
      stays.map(({ point }) => point).join(" "),
      figures.meteredWh,
      figures.gapWh,
      ...sums.map((cents) => cents / 10 ** style.digits),
      ...datesOf(document),
      (totalCents - bought.taxCents - soldNet - sold.taxCents) / 10 ** style.digits,
      ratesCell(bought.entries),
      openCents(document) / 10 ** style.digits,
      ...(bill.taxDetails
        ? [soldNet / 10 ** style.digits, sold.taxCents / 10 ** style.digits, ratesCell(sold.entries)]
        : ["", "", ""]),
    ];
  });
  return `\ufeff${csvText([BILL_HEADINGS, ...rows], separator)}`;
}

function ratesCell(taxes: Bill["figures"]["taxes"]): string | number {
  return taxes.length > 1 ? taxes.map(({ percent }) => percent).join(" ") : (taxes[0]?.percent ?? 0);
}
