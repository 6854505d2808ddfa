/** The periods that the Bills screen offers. */

import type { Days } from "../../../app/accounts/accounting.ts";
import type { AccountState, AccountsState } from "../../../web/accounts/accountsViews.ts";

type Calendar = Pick<AccountsState, "settled" | "unbillable" | "billedAcrossMonths" | "firstBilledDay">;

/** Returns every month that the ledger has settled to its end, or else the parts of it that can be billed, newest first. */
export function billableMonths(accounts: Calendar): readonly Days[] {
  const { settled } = accounts;
  const months: Days[] = [];
  for (let to = firstOfMonth(settled.to, 0); to > settled.from; to = firstOfMonth(to, -1))
    months.push(...billableParts({ from: firstOfMonth(to, -1), to }, accounts));
  return months;
}

/** Returns the billable months, newest first. Months that share a bill are one period, because a run cannot divide it. */
export function billablePeriods(accounts: Calendar): readonly Days[] {
  return joinedMonths(accounts, accounts.billedAcrossMonths ?? []);
}

/**
 * Returns the period from the first billable day to the end of the newest month, if it has several months and no bill
 * is issued yet. A community needs none, because its first run also bills the earlier months.
 */
export function firstPeriod(state: Calendar & Pick<AccountsState, "kind">): Days | undefined {
  if (state.kind === "community" || state.firstBilledDay !== undefined) return undefined;

  const [whole] = joinedMonths(state, [state.settled]);
  return whole?.from === billableMonths(state)[0]?.from ? undefined : whole;
}

/** Returns the parts of a period that can be billed, newest first. Each has at least one settled day. */
export function billableParts(days: Days, accounts: Calendar): readonly Days[] {
  const { settled, unbillable = [], firstBilledDay = "" } = accounts;
  const gaps = unbillable.filter(({ from, to }) => from < days.to && days.from < to);
  const starts = [days.from, ...gaps.map(({ to }) => to)];

  // The time before the first bill may have been billed outside edso, so no proposal includes it unnoticed.
  const split = ({ from, to }: Days) =>
    from < firstBilledDay && settled.from < firstBilledDay && firstBilledDay < to
      ? [
          { from, to: firstBilledDay },
          { from: firstBilledDay, to },
        ]
      : { from, to };
  return starts
    .flatMap((from, at) => split({ from, to: gaps[at]?.from ?? days.to }))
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

/** Returns the billable months, and joins each with the next one if one of the periods reaches into both. */
function joinedMonths(accounts: Calendar, periods: readonly Days[]): readonly Days[] {
  const joined: Days[] = [];
  for (const month of billableMonths(accounts)) {
    const next = joined.at(-1);
    const across = periods.filter(({ from, to }) => from < month.to && month.to < to);
    if (next?.from !== month.to || across.length === 0) {
      joined.push(month);
      continue;
    }

    // The oldest month begins with the accounts, unless a bill begins earlier.
    const [earliest] = [accounts.settled.from, ...across.map(({ from }) => from)].sort();
    const [, from = month.from] = [earliest, month.from].sort();
    joined[joined.length - 1] = { from, to: next.to };
  }
  return joined;
}

function firstOfMonth(day: string, later: number): string {
  const date = new Date(day);
  return new Date(Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + later))
    .toISOString()
    .slice(0, day.length);
}
