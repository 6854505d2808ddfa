/** Issues a street's bills, and reads them back. */

import type { Bill, BillsView } from "../../../api/printed/bills.ts";
import { addIssuedBills } from "../../../config/stored/issuedBillsFiles.ts";
import type { SiteAccount } from "../../../core/market/siteAccount.ts";
import { chainIdOf } from "../../../core/membership/genesis.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import { intervalIndex } from "../../../core/units.ts";
import { billHash, billLostError, loadBill, saveBill } from "../bills/billFiles.ts";
import { assertIssuable } from "../bills/billsPlan.ts";
import { documentOf } from "../bills/documentOf.ts";
import type { SepaClaim } from "../sepa/planSepa.ts";
import { isHeld } from "./periodCharges.ts";
import type { StreetAccounts } from "./streetAccounts.ts";
import { billPaymentOf, paymentsFrom } from "./streetPayments.ts";
import { TreasuryError } from "./treasuryError.ts";

/** Returns an account's bills that no correction has replaced, in chronological order. */
export function currentBillsOf({ issued }: StreetAccounts, account: SiteAccount): readonly BillEntry[] {
  const own = issued.filter((bill) => bill.account === account);
  const replaced = new Set(own.map(({ corrects }) => corrects));
  return own.filter(({ number }) => !replaced.has(number)).sort((one, other) => one.from - other.from);
}

/**
 * Issues the new bills of a plan, all or none.
 *
 * @throws TreasuryError `BILL_NO_ISSUER`, `BILL_NUMBER_TAKEN`
 */
export async function issueStreetBills(street: StreetAccounts, planned: BillsView["bills"]): Promise<void> {
  const { genesis, modules } = street;
  const bills = planned.filter(({ standing }) => standing === "new").map(({ bill }) => bill);
  const [first, ...rest] = bills.map((bill) => entryOf(bill, genesis.intervalMs));
  if (first === undefined) return;
  assertIssuable(street);
  for (const bill of bills) await saveBill(modules.dataDirectory, bill);
  if (!(await addIssuedBills(modules.dataDirectory, chainIdOf(genesis), [first, ...rest])))
    throw new TreasuryError("BILL_NUMBER_TAKEN", { number: first.number });
}

/**
 * Reads an issued bill.
 *
 * @throws BillingError `BILL_FILE_LOST`
 */
export async function issuedBill({ modules }: StreetAccounts, entry: BillEntry): Promise<Bill> {
  const bill = await loadBill(modules.dataDirectory, entry);
  if (bill === null) throw billLostError(entry);
  return bill;
}

/**
 * Returns each household's newest bill with its payments since. A bill whose blocks are pruned is left out, because
 * it may have been paid.
 */
export async function streetClaims(
  street: StreetAccounts,
  sinceMs = Number.POSITIVE_INFINITY,
): Promise<readonly SepaClaim[]> {
  const entries = street.households
    .flatMap(({ account }) => currentBillsOf(street, account).at(-1) ?? [])
    .filter(({ to }) => isHeld(street, to));
  const { genesis, ledger } = street;
  const knownFromMs = ledger.base.height === 0 ? 0 : ledger.base.nextInterval * genesis.intervalMs;
  const posted = await paymentsFrom(
    street,
    Math.min(
      street.state.nextInterval,
      Math.floor(sinceMs / genesis.intervalMs),
      ...entries.map(({ from }) => from),
    ),
  );
  const claims: SepaClaim[] = [];
  for (const entry of entries) {
    const own = posted.filter(({ account }) => account === entry.account);
    const payments = own.map((payment) => billPaymentOf(street, payment));
    claims.push({ bill: documentOf(await issuedBill(street, entry)), payments, knownFromMs });
  }
  return claims;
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
