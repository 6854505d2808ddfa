/**
 * Looks up earlier payments in two ways: to recognise a row that is already booked, and to find the payment
 * that a return undoes.
 */

import { DAY_MS } from "../../../core/units.ts";
import { laterDate } from "../../../input/calendar.ts";
import type { EarlierPayment } from "./importPlan.ts";

/** A payment's value date and booking date can differ by a long weekend. */
export const NEARBY_DAYS = 4;
/** A payment may be entered by hand this long after the bank booked it. */
export const ENTRY_DAYS = 45;

type Key = Omit<EarlierPayment, "id">;

/** The earlier payments that no row of the statement has accounted for yet. */
export type UnclaimedPayments = {
  /** Removes a payment with this account, date and amount, and returns true if there was one. */
  claim(key: Key): boolean;
  /** Returns the amounts of an account's payments on a day. */
  amountsOn(account: string, date: string): readonly bigint[];
  /** Returns the date of a payment with this account and amount a few days earlier or later, or since `orderedOn`. */
  nearby(key: Key, orderedOn?: string): string | null;
  /** Returns the accounts that have a payment with this date and amount. */
  accountsWith(date: string, amount: bigint): readonly string[];
};

/** The payments and payouts that have not been returned. */
export type ReversiblePayments = {
  /** Adds a payment that came in. Money that went out takes the latest equal payment away. */
  add(payment: EarlierPayment): void;
  /** Returns the account's latest payment up to `date` with an amount from `least` to `most`, or null. */
  latest(account: string, date: string, least: bigint, most?: bigint): EarlierPayment | null;
  /** Returns true if this amount was paid out to the account up to `date`. */
  hasPayout(key: Key): boolean;
};

/** @param typed those of the payments whose date no bank has stated */
export function unclaimedPayments(
  earlier: readonly EarlierPayment[],
  typed: readonly EarlierPayment[],
): UnclaimedPayments {
  // Equal payments on one day are counted, so that each of them can explain one row and no more.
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

  // A typed payment often bears the day on which it was entered, which is after the bank's day.
  const neighbours = new Map<string, readonly string[]>();
  const entered = new Map<string, Set<string>>();
  for (const { account, date, amount } of typed)
    entryOf(entered, `${account} ${amount}`, () => new Set()).add(date);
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
    // The nearest day is the likeliest, so the wider searches come last.
    nearby: (key, orderedOn) =>
      entryOf(neighbours, key.date, () => daysAround(key.date)).find((date) => has({ ...key, date })) ??
      enteredAfter(key) ??
      (orderedOn &&
        [...byDate.keys()].find((date) => date >= orderedOn && date < key.date && has({ ...key, date }))) ??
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

  const payouts = new Map<string, string[]>();
  const payoutDays = (account: string, size: bigint) => entryOf(payouts, `${account} ${size}`, () => []);
  const hasPayout = ({ account, date, amount }: Key) =>
    payoutDays(account, amount).some((day) => day <= date);

  // Money that goes back out ends the newest equal payment before it, so that no payment is reversed twice.
  const add = (payment: EarlierPayment) => {
    const { account, date, amount } = payment;
    const equal = entryOf(
      entryOf(byAccount, account, () => new Map()),
      amount < 0n ? -amount : amount,
      () => [],
    );
    const at = equal.findLastIndex((one: EarlierPayment) => one.date <= date);
    if (amount > 0n) {
      equal.splice(at + 1, 0, payment);
      if (hasPayout(payment)) payoutDays(account, amount).shift();
    } else if (at >= 0) equal.splice(at, 1);
    if (amount < 0n && payment.kind === "refund") payoutDays(account, -amount).push(date);
  };

  for (const payment of earlier.toSorted(inPostingOrder)) add(payment);

  return { add, latest, hasPayout };
}

/** Orders payments by date, and within a day puts each before its return: money in, money out, and refunds that come back. */
export function inPostingOrder(
  one: Pick<Key, "date" | "amount" | "kind">,
  other: Pick<Key, "date" | "amount" | "kind">,
): number {
  if (one.date !== other.date) return one.date < other.date ? -1 : 1;
  const rank = ({ amount, kind }: typeof one) => (amount < 0n ? 1 : kind === "refund" ? 2 : 0);
  return rank(one) - rank(other);
}

function daysAround(date: string): readonly string[] {
  return Array.from({ length: 2 * NEARBY_DAYS + 1 }, (_, day) => laterDate(date, day - NEARBY_DAYS));
}

function entryOf<MapKey, Value>(map: Map<MapKey, Value>, key: MapKey, create: () => NoInfer<Value>): Value {
  const value = map.get(key) ?? create();
  map.set(key, value);
  return value;
}
