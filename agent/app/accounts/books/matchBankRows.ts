/**
 * Finds the row of a bank statement that each payment, return and payout stands for.
 *
 * @source docs/reference/accounts.md, "Bank rows"
 */

import { groupsOf } from "../../../base/groupsOf.ts";
import { type BankRow, isOfBank } from "../../../config/stored/bankRowsFiles.ts";
import { laterDate } from "../../../input/calendar.ts";
import { ENTRY_DAYS } from "../payments/paymentHistory.ts";
import { isMoney, type Movement, withoutReversed } from "./movement.ts";

/** A payment that is entered by hand may be dated up to this many days before the bank books it. */
const MAX_DAYS_EARLY = 10;

/** A movement and a row are a pair if they have the same key and `fits` accepts them. */
type Rule = {
  readonly keys: readonly [(one: Movement) => string, (row: BankRow) => string];
  fits(one: Movement, row: BankRow): boolean;
};

/**
 * Pairs movements with rows, the most certain pairs first. Several movements can share a row that is their sum.
 *
 * @param centsOf returns a movement's amount in the smallest unit of its day's currency
 */
export function matchBankRows(
  movements: readonly Movement[],
  rows: readonly BankRow[],
  centsOf: (movement: Movement) => number,
): ReadonlyMap<Movement, BankRow> {
  const matched = new Map<Movement, BankRow>();
  const money = withoutReversed(movements)
    .filter(isMoney)
    .sort((one, other) => one.date.localeCompare(other.date));
  const byAmount: Rule["keys"] = [(one) => `${centsOf(one)}`, (row) => `${-row.cents - row.feeCents}`];
  const exact: Rule = { keys: byAmount, fits: (one, row) => dayOf(one) === dayOf(row) };

  // A payment in cash must not take an equal row of the bank.
  const cash = rows.filter(({ source }) => source === "cash");
  matchBy(exact, cash, money, matched);

  const rules: readonly Rule[] = [
    exact,
    // An assignment can rely on a payment of another day, which an unassigned row must not take from it.
    {
      keys: byAmount,
      fits: (one, row) => row.isAssigned === true && one.account === row.account && isNear(one, row),
    },
    // A return was booked without a fee that its row does not state, or for the wrong debit.
    { keys: [dayOf, dayOf], fits: (one, row) => one.kind === "bounced" && row.cents < 0 },
    { keys: byAmount, fits: wasRecordedFor },
    // For a row without an account, these pairs only keep the journal from counting the money twice.
    { keys: byAmount, fits: (one, row) => isOwn(one, row) && one.date === row.date },
    { keys: byAmount, fits: (one, row) => isOwn(one, row) && isNotTooEarly(one, row) },
  ];
  let left: readonly BankRow[] = rows.filter((row) => isOfBank(row) && !belongsToNobody(row));
  for (const rule of rules) left = matchBy(rule, left, money, matched);

  matchSums(left, money, matched, centsOf);
  return matched;
}

/** Returns true if the treasurer has said that a row is not the payment of any account. */
export function belongsToNobody({ isOther, account }: BankRow): boolean {
  return isOther === true && account === null;
}

/** Returns true if a row has lost a payment of this account and day, as it does when one of two equal ones is undone. */
export function wasRecordedFor(one: Movement, row: BankRow): boolean {
  return row.account === null && row.formerAccounts?.at(-1) === one.account && row.date === one.date;
}

/** Returns true if a payment that was entered by hand can be part of a row. */
export function isNear(one: Movement, row: Pick<BankRow, "date">): boolean {
  return isNotTooEarly(one, row) && one.date <= laterDate(row.date, ENTRY_DAYS);
}

function isNotTooEarly({ date }: Movement, row: Pick<BankRow, "date">): boolean {
  return date >= laterDate(row.date, -MAX_DAYS_EARLY);
}

/** Adds the pairs that a rule finds to `matched`, and returns the rows that are left. */
function matchBy(
  { keys: [movementKey, rowKey], fits }: Rule,
  rows: readonly BankRow[],
  money: readonly Movement[],
  matched: Map<Movement, BankRow>,
): readonly BankRow[] {
  const free = money.filter((one) => !matched.has(one));
  const groups = new Map(groupsOf(free, movementKey).map((group) => [movementKey(group[0]), group]));

  const left: BankRow[] = [];
  for (const row of rows) {
    const found = groups.get(rowKey(row))?.find((one) => !matched.has(one) && fits(one, row));
    if (found === undefined) left.push(row);
    else matched.set(found, row);
  }
  return left;
}

/** Gives an unassigned row the payments of one day that add up to it, as a list does for a collective booking. */
function matchSums(
  rows: readonly BankRow[],
  money: readonly Movement[],
  matched: Map<Movement, BankRow>,
  centsOf: (movement: Movement) => number,
): void {
  const free = money.filter((one) => !matched.has(one));
  const days = groupsOf(free, ({ date, amount }) => `${date} ${amount < 0n}`);
  const unassigned = new Set(rows.filter(({ account, feeCents }) => account === null && feeCents === 0));

  for (const day of days) {
    const cents = day.reduce((sum, one) => sum - centsOf(one), 0);
    const row = [...unassigned].findLast((one) => one.cents === cents && isNear(day[0], one));
    if (row === undefined) continue;
    unassigned.delete(row);
    for (const one of day) matched.set(one, row);
  }
}

/** Returns a key of the account and the day. */
export function dayOf({ account, date }: Movement | BankRow): string {
  return `${account} ${date}`;
}

function isOwn(one: Movement, row: BankRow): boolean {
  return one.account === (row.account ?? one.account);
}
