/** Says whom the lists of homes and accounts fold away. Nobody with an open amount is among them. */

import type { Home } from "../../app/admin/homes.ts";
import type { AccountState } from "../../web/accounts/accountsViews.ts";

/** A household stays in the main list for as long as its last bill and payment usually take. */
const RECENT_MS = 90 * 86_400_000;

export function isEarlierHome(home: Home, nowMs: number, accounts: readonly AccountState[]): boolean {
  if (accounts.some(({ account, bill }) => account === home.account && bill?.openCents)) return false;
  return home.state === "moved-out" && (home.at === null || nowMs - Date.parse(home.at) > RECENT_MS);
}

export function isEarlierAccount({ dueCents, bill, stays }: AccountState, today: string): boolean {
  return dueCents === 0 && !bill?.openCents && stays.every(({ to }) => to !== null && to <= today);
}
