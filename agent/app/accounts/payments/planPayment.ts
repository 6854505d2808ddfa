/** Plans and checks one payment that is entered by hand. */

import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { msg } from "../../../input/message.ts";
import type { Parsed } from "../../../input/valueParsers.ts";
import type { Plan } from "../../plan.ts";
import type { Accounting } from "../accounting.ts";
import type { PaymentPreview } from "../accountingViews.ts";
import { centsOf, microCoinsPerCent } from "../bills/figures.ts";
import { EntryError, entered } from "../entryError.ts";
import { type ImportTerms, type PaymentBooking, recordedBookings } from "./importPlan.ts";

/** `amount` is in micro-coins, and is positive for money that was received. */
export type TypedPayment = Pick<PaymentBooking, "account" | "date" | "amount">;

export type PaymentCheck = {
  /** How many payments of this amount the account already has on this day. */
  readonly repeats: number;
  /** False if the amount is finer than the currency's smallest unit, so that no bank can have paid it. */
  readonly isWholeCents: boolean;
};

/**
 * Plans a recipient's payment or refund.
 *
 * @throws EntryError `ENTRY_INVALID`
 */
export async function planPayment(
  accounting: Accounting,
  payment: TypedPayment,
): Promise<Plan<PaymentPreview>> {
  const { settings } = accounting;
  const { account, date, amount } = payment;
  const terms = await accounting.importTerms(date);
  const { repeats, isWholeCents } = entered("date", checkPayment(terms, settings, payment));
  if (!isWholeCents) throw new EntryError("ENTRY_INVALID", { field: "amount" });
  const kind = amount > 0n ? "payment" : "refund";
  const { commit } = accounting.planPayments(
    [{ ...payment, id: "typed", kind, fee: 0n, reverses: null }],
    terms,
    { action: { kind: "payments", bookings: recordedBookings([{ ...payment, kind }]) } },
  );
  return { preview: { account, date, cents: centsOf(amount, settings), repeats }, commit };
}

/**
 * Compares a payment with the earlier ones. It refuses a date outside the accounts.
 *
 * @param earliest the first day on which the money may have moved, if the payment's own day is not known
 */
export function checkPayment(
  { earlier, days: [first, last] }: Pick<ImportTerms, "earlier" | "days">,
  settings: BillSettings,
  { account, date, amount }: TypedPayment,
  earliest = date,
): Parsed<PaymentCheck> {
  if (date < first || date > last)
    return {
      message: msg`the payment's day, ${date}, is not from ${first} to ${last}`,
      fix: msg`use a day in that range`,
    };
  const same = earlier.filter(
    (one) => one.account === account && earliest <= one.date && one.date <= date && one.amount === amount,
  );
  return { value: { repeats: same.length, isWholeCents: amount % microCoinsPerCent(settings) === 0n } };
}
