/**
 * Looks up earlier payments in two ways: to recognise a row that is already booked, and to find the payment
 * that a return undoes.
 */

import { DAY_MS } from "../../../core/units.ts";
import type { EarlierPayment } from "./importPlan.ts";

/** A payment's value date and booking date can differ by a long weekend. */
const NEARBY_DAYS = 4;
/** A payment may be entered by hand this long after the bank booked it. */
const ENTRY_DAYS = 45;

type Key = Omit<EarlierPayment, "id">;

/** The earlier payments that no row of the statement has accounted for yet. */
export type UnclaimedPayments = {
  /** Removes a payment with this account, date and amount, and returns true if there was one. */
  claim(key: Key): boolean;
  /** Returns the amounts of an account's payments on a day. */
  amountsOn(account: string, date: string): readonly bigint[];
  /** Returns the date of a payment with this account and amount a few days earlier or later, or null. */
  nearby(key: Key): string | null;
  /** Returns the accounts that have a payment with this date and amount. */
  accountsWith(date: string, amount: bigint): readonly string[];
};

/** The payments that came in and have not been returned. */
export type ReversiblePayments = {
  /** Adds a payment that came in. Money that went out takes the latest equal payment away. */
  add(payment: EarlierPayment): void;
  /** Returns the account's latest payment up to `date` with an amount from `least` to `most`, or null. */
  latest(account: string, date: string, least: bigint, most?: bigint): EarlierPayment | null;
};

export function unclaimedPayments(earlier: readonly EarlierPayment[]): UnclaimedPayments {
  const byDate = new Map<string, Map<string, Map<bigint, number>>>();
  const amounts = (account: string, date: string) => byDate.get(date)?.get(account);
  const has = ({ account, date, amount }: Key) => (amounts(account, date)?.get(amount) ?? 0) > 0;
  for (const { account, date, amount } of earlier) {
    const counts = entryOf(
      entryOf(byDate, date, () => new Map()),
      account,
      () => new Map(),
    );
    counts.set(amount, (counts.get(amount) ?? 0) + 1);
  }
  const neighbours = new Map<string, readonly string[]>();
  const daysAround = (date: string) =>
    Array.from({ length: 2 * NEARBY_DAYS + 1 }, (_, day) =>
      new Date(Date.parse(date) + (day - NEARBY_DAYS) * DAY_MS).toISOString().slice(0, date.length),
    );
  const entered = new Map<string, Set<string>>();
  for (const { account, date, amount, isEntryDate } of earlier)
    if (isEntryDate) entryOf(entered, `${account} ${amount}`, () => new Set()).add(date);
  const enteredAfter = (key: Key) =>
    [...(entered.get(`${key.account} ${key.amount}`) ?? [])].find(
      (date) =>
        date >= key.date &&
        Date.parse(date) - Date.parse(key.date) <= ENTRY_DAYS * DAY_MS &&
        has({ ...key, date }),
    );
  return {
    claim: (key) => {
      const counts = amounts(key.account, key.date);
      const count = counts?.get(key.amount) ?? 0;
      if (count > 1) counts?.set(key.amount, count - 1);
      else counts?.delete(key.amount);
      return count > 0;
    },
    amountsOn: (account, date) => [...(amounts(account, date)?.keys() ?? [])],
    nearby: (key) =>
      entryOf(neighbours, key.date, () => daysAround(key.date)).find((date) => has({ ...key, date })) ??
      enteredAfter(key) ??
      null,
    accountsWith: (date, amount) =>
      [...(byDate.get(date) ?? [])].flatMap(([account, counts]) => (counts.has(amount) ? [account] : [])),
  };
}

export function reversiblePayments(earlier: readonly EarlierPayment[]): ReversiblePayments {
  const byAccount = new Map<string, Map<bigint, EarlierPayment[]>>();
  const latest: ReversiblePayments["latest"] = (account, date, least, most = least) => {
    const byAmount = byAccount.get(account);
    const amounts = least === most ? [least] : [...(byAmount?.keys() ?? [])];
    return amounts
      .filter((amount) => amount >= least && amount <= most)
      .flatMap((amount) => byAmount?.get(amount)?.findLast((one) => one.date <= date) ?? [])
      .reduce<EarlierPayment | null>(
        (best, one) => (best === null || one.date > best.date ? one : best),
        null,
      );
  };
  const add = (payment: EarlierPayment) => {
    const { account, date, amount } = payment;
    const equal = entryOf(
      entryOf(byAccount, account, () => new Map()),
      amount < 0n ? -amount : amount,
      () => [],
    );
    const at = equal.findLastIndex((one: EarlierPayment) => one.date <= date);
    if (amount > 0n) equal.splice(at + 1, 0, payment);
    else if (at >= 0) equal.splice(at, 1);
  };
  for (const payment of earlier.toSorted(inPostingOrder)) add(payment);
  return { add, latest };
}

/** Orders payments by date, and within a day puts money coming in first, so that it can be returned that day. */
export function inPostingOrder(
  one: Pick<Key, "date" | "amount">,
  other: Pick<Key, "date" | "amount">,
): number {
  if (one.date !== other.date) return one.date < other.date ? -1 : 1;
  return Number(one.amount < 0n) - Number(other.amount < 0n);
}

function entryOf<MapKey, Value>(map: Map<MapKey, Value>, key: MapKey, create: () => NoInfer<Value>): Value {
  const value = map.get(key) ?? create();
  map.set(key, value);
  return value;
}
