/** What the checks of the review share, and the commands that they advise. */

import type { Bill } from "../../../api/printed/bills.ts";
import type { Finding } from "../../../api/printed/booksReview.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { formerCurrencyOn } from "../../../config/policy/datedSettings.ts";
import type { LocalTime } from "../../../input/localTime.ts";
import { msgMoney } from "../../../input/message.ts";
import type { Accounting } from "../accounting.ts";
import { timeOf } from "./movement.ts";

/** A finding without its account. The default currency is today's. */
export type Fault = Omit<Finding, "account" | "name" | "currency" | "changes"> &
  Partial<Pick<Finding, "currency" | "changes">>;

export type Unit = Pick<BillSettings, "currency" | "digits">;

/** The unit of every SEPA order. */
export const EURO: Unit = { currency: "EUR", digits: 2 };

/** Formats an amount without its sign, as commands take it. */
export function typedAmount(cents: number, { digits }: Pick<Unit, "digits">): string {
  return (Math.abs(cents) / 10 ** digits).toFixed(digits);
}

/** Words an amount for a message, without its sign. */
export function amountText(cents: number, unit: Unit): string {
  return signedAmountText(Math.abs(cents), unit);
}

export function signedAmountText(cents: number, unit: Unit): string {
  return msgMoney(`${cents < 0 ? "-" : ""}${typedAmount(cents, unit)}`, unit.currency);
}

/** Returns the unit in which a message states an amount of a day. */
export function unitOfDay(settings: BillSettings, day: string): Unit {
  return { currency: formerCurrencyOn(settings, day) ?? settings.currency, digits: settings.digits };
}

/** Returns the command that corrects an account's bills from the first to the last, and bills the time between. */
export function correctCommand(first: Bill, last = first): string {
  const from = timeText(timeOf(first), first.figures.fromMs);
  const to = timeText(timeOf(last), last.figures.toMs);
  return `edso bill ${first.account} --from ${from} --to ${to} --correct --out bills`;
}

/** Returns the command that bills the time from an account's newest bill until a day. */
export function nextBillCommand(newest: Bill, day: string): string {
  return `edso bill ${newest.account} --from ${timeText(timeOf(newest), newest.figures.toMs)} --to ${day} --out bills`;
}

/** Returns the command that lists the unassigned bank rows, and the payments without a row. */
export function rowsCommand(): string {
  return "edso books rows";
}

/** Returns the command that collects a positive amount or pays out a negative one. */
export function sepaCommand(account: string, cents: number, isRetry = false): string {
  return `edso sepa ${cents > 0 ? "debits" : "payouts"} ${account}${isRetry ? " --retry" : ""} --out bank`;
}

/** Returns the command that records money as paid out if `cents` is positive, and otherwise as received. */
export function paymentCommand(
  kind: Accounting["kind"],
  account: string,
  cents: number,
  amount: string,
): string {
  if (kind === "community")
    return `edso community payment ${account} --paid-${cents > 0 ? "out" : "in"} ${amount}`;
  if (kind === "street")
    return `edso admin payment --account ${account} --paid-${cents > 0 ? "out" : "in"} ${amount}`;
  const [from, to] = cents > 0 ? [account, "cash"] : ["cash", account];
  return `edso site book ${amount} --from ${from} --to ${to} --text Correction`;
}

function timeText(time: LocalTime, atMs: number): string {
  const text = time.textOf(atMs).replace(/( 00:00)?:00$/, "");
  return text.includes(" ") ? `"${text}"` : text;
}
