/** Issues the bills of a street or a community, which no ledger records. */

import type { Bill, BillsView } from "../../../api/printed/bills.ts";
import { addIssuedBills } from "../../../config/stored/issuedBillsFiles.ts";
import type { Hash } from "../../../core/hash.ts";
import type { SiteAccount } from "../../../core/market/siteAccount.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import { intervalIndex } from "../../../core/units.ts";
import type { Accounting } from "../accounting.ts";
import { TreasuryError } from "../street/treasuryError.ts";
import { billHash, saveBill } from "./billFiles.ts";
import { assertIssuable } from "./billsPlan.ts";

/**
 * Issues the new bills of a plan, all or none.
 *
 * @throws TreasuryError `BILL_NO_ISSUER`, `BILL_NUMBER_TAKEN`
 */
export async function issueBills(
  accounting: Pick<Accounting, "dataDirectory" | "settings" | "intervalMs">,
  chainId: Hash,
  planned: BillsView["bills"],
): Promise<void> {
  const { dataDirectory, intervalMs } = accounting;
  const bills = planned.filter(({ standing }) => standing === "new").map(({ bill }) => bill);
  const [first, ...rest] = bills.map((bill) => entryOf(bill, intervalMs));
  if (first === undefined) return;
  assertIssuable(accounting);
  for (const bill of bills) await saveBill(dataDirectory, bill);
  if (!(await addIssuedBills(dataDirectory, chainId, [first, ...rest])))
    throw new TreasuryError("BILL_NUMBER_TAKEN", { number: first.number });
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
