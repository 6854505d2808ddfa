/**
 * Which rows of a file the ledger does not have yet. A payment is known by account, day and amount, and by how often it
 * stands in one file: a statement that is saved anew, in other words or with more days, books nothing twice.
 */

import { intervalFrom } from "../../config/calendar.ts";
import { type AccountStep, bookingPostings, CASH } from "../../core/ledger/accounts/accountSteps.ts";
import type { AccountId } from "../../core/market/accounts.ts";
import type { IntervalIndex } from "../../core/units.ts";
import { bookingOf } from "../books/balances.ts";
import { type Books, eventsOf } from "../books/books.ts";
import type { PaymentRow } from "./paymentFile.ts";

/** A row, and its step; none when it is booked already. */
export type PlannedPayment = PaymentRow & { readonly steps: readonly AccountStep[] };

type Paid = { readonly account: AccountId; readonly amount: bigint; readonly at: number };

/** A payment stands at noon, so it keeps its day when the site's time zone is put right. */
const HALF_DAY_MS = 43_200_000;

/** @returns the rows by date, what came in before what went out */
export function planPayments(books: Books, rows: readonly PaymentRow[]): readonly PlannedPayment[] {
  const { intervalMs } = books.genesis;
  const known: Paid[] = eventsOf(books, "book")
    .filter(({ from, to }) => from === CASH || to === CASH)
    .flatMap((booking) => bookingPostings(booking).map((posting) => ({ ...posting, at: booking.at })));
  const unmatched = [...known];
  return rows
    .toSorted(
      (one, other) =>
        one.date.localeCompare(other.date) || Number(one.amount < 0n) - Number(other.amount < 0n),
    )
    .map((row) => {
      const { account, amount } = row;
      const at = noonOf(books, row.date);
      const index = unmatched.findIndex(
        (one) =>
          one.account === account &&
          one.amount === amount &&
          Math.abs(one.at - at) * intervalMs <= HALF_DAY_MS,
      );
      if (index >= 0) {
        unmatched.splice(index, 1);
        return { ...row, steps: [] };
      }
      const times = (sum: bigint) =>
        known.filter((one) => one.account === account && one.amount === sum && one.at <= at).length;
      const reason = amount > 0n ? "payment" : times(-amount) > times(amount) ? "bounced" : "refund";
      known.push({ account, amount, at });
      return { ...row, steps: bookingOf(reason, [CASH, account], amount, at) };
    });
}

/** @returns the interval that a payment of that day stands in */
export function noonOf({ time, genesis }: Books, date: string): IntervalIndex {
  return intervalFrom(time.instantOf(`${date} 12:00`), genesis.intervalMs);
}
