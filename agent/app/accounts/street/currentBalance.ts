/**
 * Computes what a street's household owes now: the closing balance of its newest bill, plus what has happened since.
 * The household's dashboard and the treasurer's list of accounts both show this amount.
 *
 * @source docs/reference/accounts.md, "The current balance"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import { totalOf } from "../../../base/totalOf.ts";
import { postedBefore } from "../../../core/ledger/reports/offLedgerText.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { intervalIndex } from "../../../core/units.ts";
import { ledgerClosing } from "../bills/lateChanges.ts";
import { isOffLedger } from "../books/reservedTexts.ts";
import type { StreetPayment } from "./streetPayments.ts";

export type LedgerPayment = Pick<StreetPayment, "sequence" | "interval" | "amount" | "reason">;

/** What a gateway knows of an account. Amounts are in micro-coins, and a debt is negative. */
export type AccountFacts = {
  /** The newest bill, and the first interval after its period. */
  readonly billed: { readonly bill: Bill; readonly to: number } | null;
  readonly ledgerBalance: bigint;
  /** The sum of all statement lines since that bill, or null if the gateway has not added them up. */
  readonly changeSinceBill: bigint | null;
  /** The payments since that bill, or all of them without one. Postings are among them. */
  readonly payments: readonly LedgerPayment[];
  /** The times in which the street was a community. The ledger has charged for them, but no bill will. */
  readonly communityTimes: readonly Period[];
  /** Returns how much energy and fees changed the balance in a period. */
  tradedIn(period: Period): Promise<bigint>;
  /** Returns the sum of the final settlement's differences from an interval on. The ledger's balance lacks them. */
  differencesFrom(interval: number): Promise<bigint>;
};

/** `notDue` is the amount of the trades as a community that `balance` leaves out. */
export type CurrentBalance = { readonly balance: bigint; readonly notDue: bigint };

export async function currentBalance(facts: AccountFacts): Promise<CurrentBalance> {
  const { billed, ledgerBalance, changeSinceBill, payments, communityTimes, tradedIn, differencesFrom } =
    facts;
  const postings = payments.filter(({ reason }) => isOffLedger({ text: reason }));

  // The bills have left out the earlier times. A gateway without bills learns of that from the newest posting.
  const settledTo = billed?.to ?? postings.at(-1)?.interval ?? 0;
  let notDue = 0n;
  for (const { from, to } of communityTimes.filter((time) => time.to > settledTo))
    notDue += await tradedIn({ from: intervalIndex(Math.max(from, billed?.to ?? 0)), to });

  // Without a bill, the postings are all that the gateway knows of the bills.
  if (billed === null) {
    const postedTo = Math.max(0, ...postings.map(({ reason, interval }) => postedBefore(reason) ?? interval));
    return { balance: ledgerBalance + (await differencesFrom(postedTo)) - notDue, notDue };
  }

  // A posting only repeats on the ledger what the bill's closing balance already includes.
  const change =
    changeSinceBill ?? ledgerBalance + ledgerClosing(billed.bill) + (await differencesFrom(billed.to));
  const sinceBill = change - totalOf(postings, ({ amount }) => amount) - notDue;
  return { balance: sinceBill - BigInt(billed.bill.figures.dueMicroCoins), notDue };
}
