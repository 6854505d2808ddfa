/**
 * Reads the payments of a street's households, and defines how a payment's bank date is kept on the ledger.
 *
 * @source docs/reference/bills.md, "Payments"
 */

import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { bookedPostings } from "../../../core/ledger/reports/coinLines.ts";
import { payableCoins } from "../../../core/market/coins.ts";
import type { SiteAccount } from "../../../core/market/siteAccount.ts";
import { dateAt, isDate } from "../../../input/calendar.ts";
import { adminTransactionsBetween, type PostedTransaction } from "../../ledger/adminTransactions.ts";
import { microCoinsPerCent } from "../bills/figures.ts";
import type { Movement } from "../books/movement.ts";
import { isReversal } from "../books/reservedTexts.ts";
import type { BillPayment } from "../document/billDocument.ts";
import { openingState, type ReadAccounts } from "./streetAccounts.ts";

/** A payment or a credit that is on the ledger or is waiting for a block. */
export type StreetPayment = {
  readonly kind: "payment" | "bounced" | "refund" | "credit";
  /** The number of the GridAdmin's transaction. */
  readonly sequence: number;
  readonly account: SiteAccount;
  /** The interval to which it is posted. For a waiting payment, this is the first that is not settled. */
  readonly interval: number;
  /** In micro-coins. It is positive if the household paid. */
  readonly amount: bigint;
  readonly reason: string;
  /** The day on which the money moved, or null if the reason does not say. */
  readonly date: string | null;
};

/** The reason of a payment that was entered without the bank's date. The ledger allows no empty reason. */
export const UNDATED_REASON = "entered manually";

const RETURNED = "returned";
const DATED_REASON = /^(\d{4}-\d\d-\d\d)(?:, (.*))?$/;

/** Returns the reason of an imported payment. Every member can read it, so it has nothing but the date. */
export function datedReason(date: string, isReturned: boolean): string {
  return isReturned ? `${date}, ${RETURNED}` : date;
}

/** Returns the bank's date with which a reason begins, or null. */
export function dateOfReason(reason: string): string | null {
  const [, date = ""] = DATED_REASON.exec(reason) ?? [];
  return isDate(date) ? date : null;
}

/** Returns the households' payments that were posted from an interval on, oldest first. */
export async function paymentsFrom(street: ReadAccounts, from: number): Promise<readonly StreetPayment[]> {
  const { ledger, state, waiting, households } = street;
  const accounts = new Map<string, SiteAccount>(
    households.flatMap(({ keys, account }) => [...keys].map((key) => [key, account] as const)),
  );
  const posted: readonly PostedTransaction[] = [
    ...(await adminTransactionsBetween(ledger, await openingState(ledger, from), ledger.head)),
    ...waiting.map((transaction) => ({ transaction, interval: state.nextInterval, refusal: null })),
  ];
  return posted
    .filter(({ refusal, interval }) => refusal === null && interval >= from)
    .flatMap(({ transaction: { sequence, content }, interval }) =>
      bookedPostings(content).flatMap(({ account: key, amount, payment }): StreetPayment[] => {
        const account = accounts.get(key);
        const reason = payment?.reason ?? "";
        if (account === undefined) return [];
        const [, date = "", rest] = DATED_REASON.exec(reason) ?? [];
        const isBack = rest === RETURNED || (date !== "" && isReversal({ text: reason }));
        const kind = payment ? kindOf(amount, payment.booksBack !== null || isBack) : "credit";
        return [{ kind, sequence, account, interval, amount, reason, date: dateOfReason(reason) }];
      }),
    );
}

/** Converts a payment to a movement of the household's account. */
export function movementOf({ genesis, time, settings }: ReadAccounts, payment: StreetPayment): Movement {
  const { cents: _, ...row } = billPaymentOf({ genesis, settings }, payment);
  const { sequence, account, amount, date } = payment;
  return {
    ...row,
    id: `${sequence}`,
    account,
    amount: -amount,
    date: date ?? dateAt(time, row.atMs),
    height: 0,
  };
}

/** Converts a balance, or a change of it, to the whole cents that the household owes. */
export function owedCents(amount: bigint, settings: Pick<BillSettings, "digits">): number {
  return Number(-payableCoins(amount, settings.digits) / microCoinsPerCent(settings));
}

/** Like {@link owedCents}, for an amount that is positive if it is owed. */
export function roundOwed(amount: bigint, settings: Pick<BillSettings, "digits">): number {
  return owedCents(-amount, settings);
}

/** Converts a payment to its row on a bill. */
export function billPaymentOf(
  { genesis, settings }: Pick<ReadAccounts, "genesis" | "settings">,
  { kind, interval, amount, reason }: StreetPayment,
): BillPayment {
  const row = { kind, atMs: interval * genesis.intervalMs, cents: owedCents(amount, settings) };
  // Only edso's own mark is left out, so that a person's text cannot turn into a reserved one.
  const [, date, rest] = DATED_REASON.exec(reason) ?? [];
  const text = rest === RETURNED ? date : reason;
  return text && text !== UNDATED_REASON ? { ...row, text } : row;
}

/** A payout that came back is a refund with the opposite sign, so that the household's credit is open again. */
function kindOf(amount: bigint, isBack: boolean): StreetPayment["kind"] {
  if (amount > 0n) return isBack ? "refund" : "payment";
  return isBack ? "bounced" : "refund";
}
