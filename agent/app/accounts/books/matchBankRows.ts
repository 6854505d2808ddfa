/**
 * Finds the row of a bank statement that each payment, return and payout stands for.
 *
 * @source docs/reference/accounts.md, "The journal"
 */

import type { BankRow } from "../../../config/stored/bankRowsFiles.ts";
import { laterDate } from "../../../input/calendar.ts";
import { groupsOf } from "../bills/priceLines.ts";
import { isMoney, type Movement, withoutReversed } from "./movement.ts";

/** A payment that is entered by hand may be dated up to this many days before the bank books it. */
const MAX_DAYS_EARLY = 10;

/**
 * Pairs movements with rows, the most certain pairs first.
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
  const isOwn = (one: Movement, row: BankRow) => one.account === (row.account ?? one.account);
  const amountOf = (row: BankRow) => `${-row.cents - row.feeCents}`;
  let left = rows;
  const pass = (
    keys: readonly [(one: Movement) => string, (row: BankRow) => string],
    fits: (one: Movement, row: BankRow) => boolean,
  ) => {
    const free = money.filter((one) => !matched.has(one));
    const groups = new Map(groupsOf(free, keys[0]).map((group) => [keys[0](group[0]), group]));
    left = left.filter((row) => {
      const found = groups.get(keys[1](row))?.find((one) => !matched.has(one) && fits(one, row));
      if (found !== undefined) matched.set(found, row);
      return found === undefined;
    });
  };
  const byAmount = [(one: Movement) => `${centsOf(one)}`, amountOf] as const;
  const dayOf = ({ account, date }: Movement | BankRow) => `${account} ${date}`;
  pass(byAmount, (one, row) => dayOf(one) === dayOf(row));
  // A return was booked without a fee that its row does not state, or for the wrong debit.
  pass([dayOf, dayOf], (one, row) => one.kind === "bounced" && row.cents < 0);
  pass(byAmount, (one, row) => isOwn(one, row) && one.date === row.date);
  pass(byAmount, (one, row) => isOwn(one, row) && one.date >= laterDate(row.date, -MAX_DAYS_EARLY));
  return matched;
}
