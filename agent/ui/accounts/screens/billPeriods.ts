/** The periods that the Bills screen offers. */

import type { Days } from "../../../app/accounts/accounting.ts";
import type { AccountsState } from "../../../web/accounts/accountsViews.ts";

/** Returns every month that the ledger has settled to its end, newest first. */
export function wholeMonths({ settled }: Pick<AccountsState, "settled">): readonly Days[] {
  const months: Days[] = [];
  for (let to = firstOfMonth(settled.to, 0); to > settled.from; to = firstOfMonth(to, -1))
    months.push({ from: firstOfMonth(to, -1), to });
  return months;
}

function firstOfMonth(day: string, later: number): string {
  const date = new Date(day);
  return new Date(Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + later))
    .toISOString()
    .slice(0, day.length);
}
