/**
 * Finds the amounts that were collected, paid out or recorded wrongly in the time of the legacy bills.
 *
 * @source docs/reference/accounts.md, "Findings of the review"
 */

import type { OpenItem } from "../../../api/printed/books.ts";
import { dateAt } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import { isMoney, type Movement, timeOf } from "../books/movement.ts";
import { openSum } from "../books/openItems.ts";
import { type PaymentFacts, signOf, waitingCents } from "../books/paymentFacts.ts";
import type { AccountHistory } from "../books/readHistory.ts";
import {
  amountText,
  EURO,
  type Fault,
  paymentCommand,
  sepaCommand,
  typedAmount,
  unitOfDay,
} from "../books/reviewAdvice.ts";
import { isLegacyBill } from "./billTerms.ts";

/** Finds the amounts of legacy bills that the SEPA files have left out. */
export function shortfall({ account, issued, open }: AccountHistory, facts: PaymentFacts): readonly Fault[] {
  const legacy = issued.filter(isLegacyBill);
  const { recipient, hasLeft, today } = facts;
  const sign = Math.sign(open.billedCents);
  const orders = open.orders.filter((one) => signOf(one) === sign && one.batch.createdOn < facts.upgradedOn);
  if (orders.length === 0 || !(sign > 0 ? recipient?.mandateId : recipient?.iban)) return [];
  // The next file is the ordinary way to settle a bill that is not due yet, unless a file has passed it over.
  const missed = legacy.filter(
    ({ issuedMs, terms }) => issuedMs <= facts.lastFileMs || (terms?.dueDate ?? "") < today,
  );
  const days = missed.map((bill) => dateAt(timeOf(bill), bill.issuedMs));
  const isMissed = ({ bill, date, isBilled }: OpenItem) => {
    const fromMs = issued.find(({ number }) => number === bill)?.figures.fromMs;
    return bill === null
      ? isBilled && days.some((day) => date <= day)
      : missed.some(({ figures }) => figures.fromMs === fromMs);
  };
  // The next bill carries a return forward, but a recipient who has left got none.
  const carried = hasLeft ? 0 : Math.max(0, sign * open.returnedCents);
  const unpaid = Math.min(sign * openSum(open.items.filter(isMissed)), sign * open.billedCents - carried);
  const cents = Math.min(unpaid, sign * (open.billedCents - waitingCents(open)) - carried);
  if (cents <= 0) return [];
  const isRetry = open.returnedCents !== 0 || orders.at(-1)?.state === "returned";
  const what = msg`${amountText(cents, facts.settings)} is billed, but no SEPA file has ${sign > 0 ? msg`collected it` : msg`paid it out`}${isRetry ? msg` since the bank returned an order` : ""}.`;
  const commands = [sepaCommand(account, sign, isRetry)];
  return [{ kind: "shortfall", bill: open.bills.at(-1)?.number ?? null, cents, what, commands }];
}

/** Finds the returns whose row names a debit of another amount than the one that was reversed. */
export function wrongReturns(history: AccountHistory, facts: PaymentFacts): readonly Fault[] {
  return history.movements.flatMap((one): Fault[] => {
    const row = facts.rows.get(one);
    const order = history.orders.find(({ endToEndId }) => endToEndId === row?.order);
    if (one.kind !== "bounced" || order === undefined || one.date >= facts.upgradedOn) return [];
    const reversed = facts.round(one.amount, facts);
    const cents = order.cents - reversed;
    if (cents === 0 || hasCorrection(history, one, cents, facts)) return [];
    const what = msg`The bank returned the debit of ${amountText(order.cents, EURO)} on ${one.date}, but ${amountText(reversed, EURO)} was reversed.`;
    const commands = [paymentCommand(facts.kind, one.account, cents, typedAmount(cents, facts))];
    return [{ kind: "wrong-return", bill: Number(order.bill), cents, what, commands }];
  });
}

/** Finds the payments whose only row on the statement already stands for another payment. */
export function repeatedPayments(history: AccountHistory, facts: PaymentFacts): readonly Fault[] {
  const unmatched = history.movements.filter(
    (one) => isMoney(one) && one.date < facts.upgradedOn && !facts.rows.has(one),
  );
  return unmatched.flatMap((one): Fault[] => {
    const twin = [...facts.rows.keys()].find(
      ({ date, amount }) => date === one.date && amount === one.amount,
    );
    const cents = -facts.round(one.amount, facts);
    if (twin === undefined || hasCorrection(history, one, cents, facts)) return [];
    const what = msg`The bank booked ${amountText(cents, unitOfDay(facts.settings, one.date))} once on ${one.date}, but it is also recorded for account ${twin.account}.`;
    const commands = [paymentCommand(facts.kind, one.account, cents, typedAmount(cents, facts))];
    return [{ kind: "repeated-payment", bill: null, cents, what, commands }];
  });
}

/** Returns true if a later movement of this amount has no row at the bank, so that it can only be a correction. */
function hasCorrection(
  { movements }: AccountHistory,
  wrong: Movement,
  cents: number,
  facts: PaymentFacts,
): boolean {
  return movements.some(
    (one) => one.date >= wrong.date && !facts.rows.has(one) && facts.round(one.amount, facts) === cents,
  );
}
