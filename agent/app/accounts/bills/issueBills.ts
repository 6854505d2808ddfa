/** Issues the bills of a street or a community, which no ledger records. */

import type { Bill, BillsView } from "../../../api/printed/bills.ts";
import type { Action } from "../../../config/stored/accountsHistory.ts";
import { addIssuedBills } from "../../../config/stored/issuedBillsFiles.ts";
import type { Hash } from "../../../core/hash.ts";
import type { SiteAccount } from "../../../core/market/siteAccount.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import { intervalIndex } from "../../../core/units.ts";
import type { Accounting } from "../accounting.ts";
import { billHash, saveBill } from "./billFiles.ts";
import { assertIssuable } from "./billsPlan.ts";

/**
 * Issues the new bills of a plan, all or none.
 *
 * @throws TreasuryError `BILL_NO_ISSUER`, `BILL_NUMBER_TAKEN`
 */
export async function issueBills(
  accounting: Accounting,
  chainId: Hash,
  planned: BillsView["bills"],
  basisOf: (account: string) => string | undefined = () => undefined,
): Promise<void> {
  const { dataDirectory, intervalMs, issued } = accounting;
  const bills = planned.filter(({ standing }) => standing === "new").map(({ bill }) => bill);
  if (bills.length === 0) return;
  assertIssuable(accounting);
  await accounting.change(billsAction(bills), async (change) => {
    // A bill's file has no effect until a list names it.
    for (const bill of bills) await saveBill(dataDirectory, bill);
    addIssuedBills(
      change,
      chainId,
      bills.map((bill, at) => ({
        ...entryOf(bill, intervalMs),
        basis: basisOf(bill.account),
        firstBill: at === 0 && issued.entries.length === 0 ? bill.style.firstBill : undefined,
      })),
    );
  });
}

/** Describes new bills with consecutive numbers for the history. */
export function billsAction(bills: readonly Bill[]): Action {
  const { number, cancels } = bills[0] ?? {};
  return { kind: "bills", first: number ?? 0, last: bills.at(-1)?.number ?? 0, ...(cancels && { cancels }) };
}

function entryOf(bill: Bill, intervalMs: number): BillEntry {
  const { number, account, figures, corrects } = bill;
  return {
    number: number ?? 0,
    account: account as SiteAccount,
    from: intervalIndex(figures.fromMs / intervalMs),
    to: intervalIndex(figures.toMs / intervalMs),
    hash: billHash(bill),
    corrects,
  };
}
