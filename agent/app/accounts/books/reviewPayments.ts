/**
 * Finds the amounts that were collected, paid out or recorded wrongly.
 *
 * @source docs/reference/accounts.md, "Findings of the review"
 */

import type { OpenItem } from "../../../api/printed/books.ts";
import type { BankDetails } from "../../../config/stored/bankDetailsFile.ts";
import type { BankRow } from "../../../config/stored/bankRowsFiles.ts";
import { dateAt, laterDate } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import type { Accounting } from "../accounting.ts";
import { isOfEarlierRelease } from "../bills/billChanges.ts";
import { isReturn, type LinkedOrder } from "./linkOrders.ts";
import { isMoney, type Movement, timeOf, withoutReversed } from "./movement.ts";
import { type AccountItems, type ItemTerms, openSum } from "./openItems.ts";
import type { AccountHistory } from "./readHistory.ts";
import { amountText, type Fault, nextBillCommand, paymentCommand, sepaCommand } from "./reviewAdvice.ts";

export type PaymentFacts = ItemTerms & {
  readonly kind: Accounting["kind"];
  readonly recipient: BankDetails | undefined;
  readonly hasLeft: boolean;
  /** The bank's row of each movement that has one, for all accounts. */
  readonly rows: ReadonlyMap<Movement, BankRow>;
  /** An earlier release may have recorded the payments before this day. */
  readonly upgradedOn: string;
  readonly lastFileMs: number;
};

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

function signOf({ batch }: LinkedOrder): number {
  return batch.kind === "debit" ? 1 : -1;
}

/** Returns what the waiting orders will collect, less what they will pay out. */
function waitingCents({ orders }: AccountItems): number {
  return orders.reduce((sum, one) => sum + (one.state === "waiting" ? signOf(one) * one.cents : 0), 0);
}

/** Finds what an earlier release billed and then left out of its SEPA files. */
function shortfall({ account, issued, open }: AccountHistory, facts: PaymentFacts): readonly Fault[] {
  const earlier = issued.filter(isOfEarlierRelease);
  const { recipient, hasLeft, today } = facts;
  const sign = Math.sign(open.billedCents);
  const orders = open.orders.filter((one) => signOf(one) === sign && one.batch.createdOn < facts.upgradedOn);
  if (orders.length === 0 || !(sign > 0 ? recipient?.mandateId : recipient?.iban)) return [];
  // The next file is the ordinary way to settle a bill that is not due yet, unless a file has passed it over.
  const missed = earlier.filter(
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
  const what = msg`${amountText(cents, facts)} is billed, but no SEPA file has ${sign > 0 ? msg`collected it` : msg`paid it out`}${isRetry ? msg` since the bank returned an order` : ""}.`;
  const commands = [sepaCommand(account, sign, isRetry)];
  return [{ kind: "shortfall", bill: open.bills.at(-1)?.number ?? null, cents, what, commands }];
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
    const named = msg`The ${order.batch.kind} of ${amountText(order.cents, facts)} in SEPA file ${order.batch.number}`;
    const fault = isReturned ? msg`came back, and was recorded as a payment` : msg`was made twice`;
    const isBilled = sign * (open.billedCents - waitingCents(open)) >= cents;
    return [
      {
        kind: isReturned ? "returned-payout" : "repeated-order",
        bill: Number(order.bill),
        cents,
        what: msg`${named} ${fault}. ${amountText(cents, facts)} is still to ${sign > 0 ? msg`collect` : msg`pay out`}.`,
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

/** Finds the returns whose row names a debit of another amount than the one that was reversed. */
function wrongReturns(history: AccountHistory, facts: PaymentFacts): readonly Fault[] {
  return history.movements.flatMap((one): Fault[] => {
    const row = facts.rows.get(one);
    const order = history.orders.find(({ endToEndId }) => endToEndId === row?.order);
    if (one.kind !== "bounced" || order === undefined || one.date >= facts.upgradedOn) return [];
    const reversed = facts.round(one.amount, facts);
    const cents = order.cents - reversed;
    if (cents === 0 || hasCorrection(history, one, cents, facts)) return [];
    const what = msg`The bank returned the debit of ${amountText(order.cents, facts)} on ${one.date}, but ${amountText(reversed, facts)} was reversed.`;
    const commands = [paymentCommand(facts.kind, one.account, cents, amountText(cents, facts))];
    return [{ kind: "wrong-return", bill: Number(order.bill), cents, what, commands }];
  });
}

/** Finds the payments whose only row on the statement already stands for another payment. */
function repeatedPayments(history: AccountHistory, facts: PaymentFacts): readonly Fault[] {
  const unmatched = history.movements.filter(
    (one) => isMoney(one) && one.date < facts.upgradedOn && !facts.rows.has(one),
  );
  return unmatched.flatMap((one): Fault[] => {
    const twin = [...facts.rows.keys()].find(
      ({ date, amount }) => date === one.date && amount === one.amount,
    );
    const cents = -facts.round(one.amount, facts);
    if (twin === undefined || hasCorrection(history, one, cents, facts)) return [];
    const what = msg`The bank booked ${amountText(cents, facts)} once on ${one.date}, but it is also recorded for account ${twin.account}.`;
    const commands = [paymentCommand(facts.kind, one.account, cents, amountText(cents, facts))];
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

function waitingOrders({ account, open }: AccountHistory, facts: PaymentFacts): readonly Fault[] {
  return open.orders
    .filter(({ state, date }) => state === "waiting" && laterDate(date, MAX_WAITING_DAYS) < facts.today)
    .map(({ batch: { kind, number }, bill, cents, date }) => ({
      kind: "waiting-order",
      bill: Number(bill),
      cents,
      currency: "EUR",
      what: msg`No imported statement has the ${kind} of ${amountText(cents, { digits: 2 })} for ${date}. Import the statement of that day, and cancel the order only if the bank has not executed it.`,
      commands: [`edso sepa cancel ${number} ${account}`],
    }));
}
