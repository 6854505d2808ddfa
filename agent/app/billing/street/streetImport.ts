/** Connects the import of payments to a street's accounts. */

import type { TransactionContent } from "../../../core/ledger/state/transaction.ts";
import { REVERSAL_DAYS } from "../../../core/market/payment.ts";
import { chainIdOf } from "../../../core/membership/genesis.ts";
import { DAY_MS, microCoins } from "../../../core/units.ts";
import { dateAt, laterDate } from "../../../input/calendar.ts";
import type { ImportPlan, ImportTerms } from "../payments/importPlan.ts";
import { payerTerms } from "../payments/payerTerms.ts";
import { currentBillsOf } from "./issuedBills.ts";
import { householdOf, type StreetAccounts } from "./streetAccounts.ts";
import { datedReason, paymentsFrom } from "./streetPayments.ts";

/** Households may pay in advance up to this many days before a street starts. An earlier date is a typo. */
const DAYS_BEFORE_STREET = 366;
/** A batch can take hours, so a payment whose time for a reversal is about to end is not named. */
const REVERSAL_MARGIN_DAYS = 2;

/** Collects the households with their newest bills, and the payments that the ledger already has. */
export async function streetImportTerms(street: StreetAccounts, nowMs: number): Promise<ImportTerms> {
  const { time, genesis, ledger, modules, households } = street;
  const payers = {
    ...street,
    dataDirectory: modules.dataDirectory,
    recipients: households.map(({ account }) => account),
  };
  const dayOf = (interval: number) => dateAt(time, interval * genesis.intervalMs);
  const posted = (await paymentsFrom(street, 0)).filter(({ kind }) => kind !== "credit");
  return {
    ...(await payerTerms(payers, chainIdOf(genesis), (account) => currentBillsOf(street, account))),
    earlier: posted.map(({ sequence, kind, account, amount, date, interval }) => {
      return {
        id: `${sequence}`,
        kind,
        account,
        amount,
        date: date ?? dayOf(interval),
        isEntryDate: date === null || date >= dayOf(interval),
      };
    }),
    // A payment from before the stored blocks is not accepted, because it may already have been recorded.
    days: [
      laterDate(dayOf(ledger.base.nextInterval), ledger.base.height === 0 ? -DAYS_BEFORE_STREET : 1),
      dateAt(time, nowMs),
    ],
  };
}

/**
 * Returns one transaction for each booking. A returned payment names the payment that it reverses if the ledger
 * still allows that, and is otherwise posted as the opposite amount.
 */
export function paymentContents(
  street: StreetAccounts,
  bookings: ImportPlan["bookings"],
): readonly TransactionContent[] {
  const { state, genesis } = street;
  const oldest = state.nextInterval - ((REVERSAL_DAYS - REVERSAL_MARGIN_DAYS) * DAY_MS) / genesis.intervalMs;
  const open = state.payments.filter(({ bookedAt }) => bookedAt >= oldest);
  const reversible = new Map(open.map(({ sequence }) => [`${sequence}`, sequence]));
  for (const { content } of street.waiting)
    if (content.kind === "payment") reversible.delete(`${content.booksBack}`);
  return bookings.map(({ id, kind, account, date, amount, reverses }, index) => {
    const booksBack = reversible.get(reverses ?? "") ?? null;
    reversible.delete(reverses ?? "");
    if (booksBack === null) reversible.set(id, street.nextSequence + index);
    return {
      kind: "payment",
      account: householdOf(street, account).member,
      amount: microCoins(amount),
      reason: datedReason(date, kind === "bounced"),
      booksBack,
    };
  });
}
