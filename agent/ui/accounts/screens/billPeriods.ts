/** The periods that the Bills screen offers. */

import type { Days } from "../../../app/accounts/accounting.ts";
import type { AccountState, AccountsState } from "../../../web/accounts/accountsViews.ts";

type Calendar = Pick<AccountsState, "settled" | "unbillable">;

/** Returns every month that the ledger has settled to its end, or else the parts of it that can be billed, newest first. */
export function billableMonths(accounts: Calendar): readonly Days[] {
  const { settled } = accounts;
  const months: Days[] = [];
  for (let to = firstOfMonth(settled.to, 0); to > settled.from; to = firstOfMonth(to, -1))
    months.push(...billableParts({ from: firstOfMonth(to, -1), to }, accounts));
  return months;
}

/** Returns the parts of a period that can be billed, newest first. Each has at least one settled day. */
export function billableParts(days: Days, { settled, unbillable = [] }: Calendar): readonly Days[] {
  const gaps = unbillable.filter(({ from, to }) => from < days.to && days.from < to);
  const starts = [days.from, ...gaps.map(({ to }) => to)];
  return starts
    .map((from, at) => ({ from, to: gaps[at]?.from ?? days.to }))
    .filter(({ from, to }) => from < to && settled.from < to)
    .reverse();
}

/** Returns true if an account held a home in a period, and none of its bills reaches into that period. */
export function lacksBill(
  { stays, billedTo }: Pick<AccountState, "stays" | "billedTo">,
  days: Days,
): boolean {
  const hasStay = stays.some(({ from, to }) => from < days.to && (to === null || to > days.from));
  return hasStay && (billedTo ?? "") <= days.from;
}

export function isWholeMonth({ from, to }: Days): boolean {
  return from === firstOfMonth(from, 0) && to === firstOfMonth(from, 1);
}

function firstOfMonth(day: string, later: number): string {
  const date = new Date(day);
  return new Date(Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + later))
    .toISOString()
    .slice(0, day.length);
}
