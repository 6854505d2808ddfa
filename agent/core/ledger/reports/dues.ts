/**
 * Sums each account's movements in a period, to show what it owes or is owed.
 *
 * @source docs/guides/accounts-commands.md, "See what is due for a month"
 */

import type { AccountId, Money, Posting } from "../../market/accounts.ts";
import type { Payment } from "../../market/payment.ts";
import type { IntervalIndex } from "../../units.ts";
import type { Block } from "../blocks/block.ts";
import { correctionPostings } from "../settlement/correction.ts";
import { intervalPostings } from "../settlement/settledInterval.ts";
import { closingsIn } from "../settlement/settledTransaction.ts";
import { bookedPostings } from "./coinLines.ts";
import type { Period } from "./statement.ts";
import type { StreetHistory } from "./streetHistory.ts";

/** An account's sums in micro-coins. Its closing balance is `before` + `energy` + `booked`. */
export type Due = { before: bigint; energy: bigint; booked: bigint };

/** A payment within the period, with the last interval of its block. */
export type BookedPayment = Payment & { readonly sequence: number; readonly interval: IntervalIndex };

/** The running sums for each key. One household may have had several keys. */
export type Dues = {
  readonly period: Period;
  readonly accounts: Map<AccountId, Due>;
  readonly payments: BookedPayment[];
};

/**
 * Starts the sums for a period.
 *
 * @param found the balances before the first block, which must not start after the period does
 */
export function openDues(period: Period, found: Money): Dues {
  const accounts = new Map(
    [...found.accounts].map(([account, before]) => [account, { before, energy: 0n, booked: 0n }]),
  );
  return { period, accounts, payments: [] };
}

/**
 * Adds the next block to the sums. Each amount is posted to the same interval as in a statement, so that the
 * two agree.
 */
export function addToDues({ period, accounts, payments }: Dues, { header, body }: Block): void {
  const add = (at: IntervalIndex, column: keyof Due, postings: readonly Posting[]) => {
    if (at >= period.to) return;
    for (const { account, amount } of postings)
      dueOf(accounts, account)[at < period.from ? "before" : column] += amount;
  };

  for (const { correction } of body.late) add(header.from, "energy", correctionPostings(correction));
  for (const settled of body.intervals) add(settled.interval, "energy", intervalPostings(settled));
  for (const { correction } of closingsIn(body.transactions))
    add(header.to, "energy", correctionPostings(correction));
  for (const { signed, refusal } of body.transactions) {
    const { content, sequence } = signed.transaction;
    if (refusal !== null) continue;
    add(header.to, "booked", bookedPostings(content));
    if (content.kind === "payment" && header.to >= period.from && header.to < period.to)
      payments.push({ ...content, sequence, interval: header.to });
  }
}

/** Merges the sums of each household's keys under its newest key. */
export function duesByHousehold(
  { accounts }: Dues,
  { successors }: StreetHistory,
): ReadonlyMap<AccountId, Due> {
  const merged = new Map<AccountId, Due>();
  for (const [account, due] of accounts) {
    let newest = account;
    // The successors are listed in the order in which the keys were replaced.
    for (const [former, next] of successors) if (former === newest) newest = next;
    for (const column of ["before", "energy", "booked"] as const)
      dueOf(merged, newest)[column] += due[column];
  }
  return merged;
}

/** Returns an account's sums, adding the account to the map if it is new. */
export function dueOf(accounts: Map<AccountId, Due>, account: AccountId): Due {
  const due = accounts.get(account) ?? { before: 0n, energy: 0n, booked: 0n };
  accounts.set(account, due);
  return due;
}
