/**
 * Money that moved on an account, and the bills that list it. Nothing in this folder needs a ledger.
 *
 * @source docs/reference/accounts.md
 */

import type { Bill } from "../../../api/printed/bills.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { conversionsOf, converted } from "../../../config/policy/datedSettings.ts";
import { dateAt, laterDate } from "../../../input/calendar.ts";
import type { LocalTime } from "../../../input/localTime.ts";
import type { BillPayment } from "../document/billDocument.ts";
import { timeInZone } from "../timeInZone.ts";
import { isOffLedger, isReversal } from "./reservedTexts.ts";

/** A payment, a return, a refund, or a transfer or credit that moves no money. */
export type Movement = Omit<BillPayment, "cents"> & {
  readonly id: string;
  readonly account: string;
  /** In micro-coins of the currency of its day. It is positive if the account owes more afterwards. */
  readonly amount: bigint;
  /** The day on which the bank booked it. `atMs` decides which period it belongs to. */
  readonly date: string;
  /** The block that recorded it, or 0 where a movement cannot be dated back. */
  readonly height: number;
};

/** How amounts become the cents of a bill. */
export type Valuation = {
  readonly settings: Pick<BillSettings, "changes">;
  /** Rounds micro-coins that are owed to the currency's smallest unit. */
  round(amount: bigint, style: Pick<Bill["style"], "digits">): number;
};

/** Returns the id that a movement has among the open items, such as `payment-42`. */
export function itemId({ kind, id }: Movement): string {
  return `${kind}-${id}`;
}

/** Returns the movement that each reversal takes back. It has the same account and day, and the opposite amount. */
export function reversedBy(movements: readonly Movement[]): ReadonlyMap<Movement, Movement> {
  const reversed = new Map<Movement, Movement>();
  const reversals = movements.filter(isReversal);
  if (reversals.length === 0) return reversed;
  const keyOf = ({ account, date, amount }: Movement) => `${account} ${date} ${amount}`;
  const others = movements.filter((one) => !isReversal(one) && isMoney(one));
  const candidates = new Map(groupsOf(others, keyOf).map((same) => [keyOf(same[0]), [...same]]));
  for (const reversal of reversals) {
    // The oldest comes first, because a payment may be recorded again after its reversal.
    const original = candidates.get(keyOf({ ...reversal, amount: -reversal.amount }))?.shift();
    if (original !== undefined) reversed.set(reversal, original);
  }
  return reversed;
}

/** Leaves out the reversals and what they take back, because no bank has moved either. */
export function withoutReversed<One extends Movement>(movements: readonly One[]): readonly One[] {
  const pairs = new Set([...reversedBy(movements)].flat());
  return pairs.size === 0 ? movements : movements.filter((one) => !pairs.has(one));
}

/** Returns true for a movement in which money reaches or leaves the bank account. */
export function isMoney({ kind }: Movement): boolean {
  return kind !== "transfer" && kind !== "credit";
}

/** Returns the day of the earliest of some payments, but none after `today`. */
export function earliestDay(dated: readonly { readonly date: string | null }[], today: string): string {
  return dated.reduce((day, { date }) => (date !== null && date < day ? date : day), today);
}

/** Returns the local time of a bill's own time zone. */
export function timeOf({ style: { timeZone } }: Pick<Bill, "style">): LocalTime {
  return timeInZone(timeZone);
}

/** Returns a day of a bill's period, or next to it, on which its currency applied. */
export function dayOf(
  bill: Pick<Bill, "style" | "figures">,
  { settings }: Pick<Valuation, "settings">,
): string {
  const middle = dateAt(timeOf(bill), Math.floor((bill.figures.fromMs + bill.figures.toMs) / 2));
  const near = conversionsOf(settings).find(({ from }) => from === middle || from === laterDate(middle, 1));
  return near === undefined
    ? middle
    : laterDate(near.from, near.formerCurrency === bill.style.currency ? -1 : 0);
}

/** Returns a movement as a row of a bill, in that bill's currency. */
export function asPayment(movement: Movement, bill: Bill, { settings, round }: Valuation): BillPayment {
  const { kind, atMs, text, amount, date } = movement;
  const cents = round(converted(settings, amount, date, dayOf(bill, { settings })), bill.style);
  return { kind, atMs, cents, ...(text && { text }) };
}

/** Returns true if a bill opens with the closing balance of the one before. A bill of release 0.2.0 may not. */
export function continues(bill: Bill, previous: Bill | undefined): boolean {
  return (
    previous !== undefined &&
    (bill.follows !== undefined || bill.figures.openingCents === previous.figures.dueCents)
  );
}

/**
 * Returns the movements that the closing balance of the last bill does not include.
 *
 * @param bills an account's newest bills, oldest first
 */
export function unlistedMovements(
  bills: readonly Bill[],
  movements: readonly Movement[],
  valuation: Valuation,
): readonly Movement[] {
  const unbroken = bills.slice(bills.findLastIndex((bill, at) => !continues(bill, bills[at - 1])));
  const [first] = unbroken;
  // The first bill opens with all that was recorded, or was waiting for the next block, when it was issued.
  const isInOpening = ({ atMs, height }: Movement) =>
    first !== undefined && atMs < first.figures.fromMs && height <= (first.ledger?.height ?? 0) + 1;
  // A later bill's payment must not be taken for an equal one that the opening balance includes.
  const since = takeListed(unbroken.slice(0, 1), movements, valuation).left.filter(
    (one) => !isInOpening(one),
  );
  return takeListed(unbroken.slice(1), since, valuation).left.filter((one) => !isOffLedger(one));
}

/** Pairs the payments on bills with movements. It returns the other movements, and the payments that have none. */
export function takeListed(
  bills: readonly Bill[],
  movements: readonly Movement[],
  valuation: Valuation,
): { readonly left: readonly Movement[]; readonly unknown: readonly (readonly [Bill, BillPayment])[] } {
  const left = [...movements];
  const unknown = [] as (readonly [Bill, BillPayment])[];
  for (const bill of bills)
    for (const payment of bill.figures.payments) {
      const at = left.findIndex(
        (one) => one.atMs === payment.atMs && asPayment(one, bill, valuation).cents === payment.cents,
      );
      if (at < 0) unknown.push([bill, payment]);
      else left.splice(at, 1);
    }
  return { left, unknown };
}
