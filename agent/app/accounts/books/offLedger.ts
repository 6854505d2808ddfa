/**
 * Finds what bills have charged beyond the ledger: fees, adjustments, differences and the conversion of a currency. Posting it
 * keeps the balances on the ledger, which the credit limits use, equal to those of the bills.
 *
 * @source docs/reference/accounts.md, "The ledger's balances"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import { totalOf } from "../../../base/totalOf.ts";
import { converted } from "../../../config/policy/datedSettings.ts";
import type { IssuedSeries } from "../bills/issuedSeries.ts";
import { dayOf, type Movement, type Valuation } from "./movement.ts";
import { isOffLedger } from "./reservedTexts.ts";

/** The micro-coins that the ledger has yet to charge to an account. */
export type Unposted = {
  readonly account: string;
  readonly amount: bigint;
  /** Set if the bills have differences of the final settlement. It is the end of the newest one's period. */
  readonly untilMs?: number;
};

/** Returns what is not posted for the account of a newest bill, or nothing if the ledger is in line with it. */
export function unpostedAfter(
  bill: Bill,
  movements: readonly Movement[],
  settings: Valuation["settings"],
): readonly Unposted[] {
  const { account, offLedgerMicroCoins = "0", figures } = bill;
  const since = movements.filter(({ atMs }) => atMs >= figures.toMs);
  const amount =
    BigInt(offLedgerMicroCoins) +
    conversionSince(bill, movements, settings) -
    totalOf(since.filter(isOffLedger), (one) => one.amount);
  return amount === 0n
    ? []
    : [{ account, amount, ...(bill.finalSettlement?.hasDifferences && { untilMs: figures.toMs }) }];
}

/** The ledger has a payment in a former currency at its face value. Returns what those since a bill add to the debt. */
export function conversionSince(
  bill: Bill,
  movements: readonly Movement[],
  settings: Valuation["settings"],
): bigint {
  const day = dayOf(bill, { settings });
  const former = movements.filter(
    (one) => one.atMs >= bill.figures.toMs && !isOffLedger(one) && one.date < day,
  );
  return totalOf(former, (one) => converted(settings, one.amount, one.date, day) - one.amount);
}

/** Like {@link unpostedAfter}, for the newest issued bills of some accounts. */
export async function unpostedAmounts(
  issued: IssuedSeries,
  accounts: readonly string[],
  movementsOf: (account: string) => readonly Movement[],
  settings: Valuation["settings"],
): Promise<readonly Unposted[]> {
  const unposted: Unposted[] = [];
  for (const entry of accounts.flatMap((account) => issued.current(account).at(-1) ?? [])) {
    const bill = await issued.load(entry);
    if (bill !== null) unposted.push(...unpostedAfter(bill, movementsOf(entry.account), settings));
  }
  return unposted;
}
