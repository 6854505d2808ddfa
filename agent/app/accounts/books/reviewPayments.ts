/**
 * Finds the amounts that were collected, paid out or recorded wrongly.
 *
 * @source docs/reference/accounts.md, "Findings of the review"
 */

import { laterDate } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import { repeatedPayments, shortfall, wrongReturns } from "../legacy/reviewPayments.ts";
import { isReturn, type LinkedOrder } from "./linkOrders.ts";
import { isMoney, type Movement, withoutReversed } from "./movement.ts";
import { openSum } from "./openItems.ts";
import { type PaymentFacts, signOf, waitingCents } from "./paymentFacts.ts";
import type { AccountHistory } from "./readHistory.ts";
import { amountText, EURO, type Fault, nextBillCommand, sepaCommand } from "./reviewAdvice.ts";

/** A treasurer who imports each month's statement in the following month has done so after this many days. */
const MAX_WAITING_DAYS = 62;
/** A repeated file is executed, and a payout comes back, within this many days of the order. */
const MAX_DAYS_AFTER_ORDER = 62;

export function reviewPayments(all: AccountHistory, facts: PaymentFacts): readonly Fault[] {
  const history = { ...all, movements: withoutReversed(all.movements) };
  return [
    ...wrongReturns(history, facts),
    ...repeatedPayments(history, facts),
    ...waitingOrders(history, facts),
    ...unorderedMovements(history, facts),
    ...shortfall(history, facts),
  ];
}

/** Finds an order's amount that moved again without an order, and that the balance still holds. */
function unorderedMovements(
  { account, movements, open }: AccountHistory,
  facts: PaymentFacts,
): readonly Fault[] {
  const newest = open.bills.at(-1);
  const linked = new Set(open.orders.flatMap(({ payment, returned }) => [payment, returned]));
  const unsettled = openSum(open.items) - waitingCents(open);
  const sign = Math.sign(unsettled);
  const isRepeat = (one: Movement, { state, cents, batch, date }: LinkedOrder) =>
    state === "booked" &&
    facts.round(one.amount, facts) === sign * cents &&
    one.date >= batch.createdOn &&
    one.date <= laterDate(date, MAX_DAYS_AFTER_ORDER);
  // Since the upgrade, only a row that names an order can be its repetition.
  const mayRepeat = (one: Movement) =>
    one.date < facts.upgradedOn || (Boolean(facts.rows.get(one)?.order) && !isReturn(one));
  for (const one of movements.filter((it) => isMoney(it) && mayRepeat(it) && !linked.has(it))) {
    const order = open.orders.findLast((it) => isRepeat(one, it));
    if (order === undefined || newest === undefined || one.atMs < newest.figures.fromMs) continue;
    const isReturned = signOf(order) === sign;
    // A payment that follows a debit with the opposite sign is a return or a refund, and is right.
    if (isReturned && one.kind !== "payment") continue;
    const cents = Math.min(order.cents, sign * unsettled);
    const named = msg`The ${order.batch.kind} of ${amountText(order.cents, EURO)} in SEPA file ${order.batch.number}`;
    const fault = isReturned ? msg`came back, and was recorded as a payment` : msg`was made twice`;
    const isBilled = sign * (open.billedCents - waitingCents(open)) >= cents;
    return [
      {
        kind: isReturned ? "returned-payout" : "repeated-order",
        bill: Number(order.bill),
        cents,
        what: msg`${named} ${fault}. ${amountText(cents, EURO)} is still to ${sign > 0 ? msg`collect` : msg`pay out`}.`,
        commands: [
          ...(isBilled ? [] : [nextBillCommand(newest, dateAfter(one, facts))]),
          sepaCommand(account, sign),
        ],
      },
    ];
  }
  return [];
}

/** Returns today, or tomorrow if the movement would otherwise not be within the period. */
function dateAfter({ date }: Movement, { today }: PaymentFacts): string {
  return date < today ? today : laterDate(date, 1);
}

function waitingOrders({ account, open }: AccountHistory, facts: PaymentFacts): readonly Fault[] {
  return open.orders
    .filter(({ state, date }) => state === "waiting" && laterDate(date, MAX_WAITING_DAYS) < facts.today)
    .map(({ batch: { kind, number }, bill, cents, date }) => ({
      kind: "waiting-order",
      bill: Number(bill),
      cents,
      currency: "EUR",
      what: msg`No imported statement has the ${kind} of ${amountText(cents, EURO)} for ${date}. Import the statement of that day, and cancel the order only if the bank has not executed it.`,
      commands: [`edso sepa cancel ${number} ${account}`],
    }));
}
