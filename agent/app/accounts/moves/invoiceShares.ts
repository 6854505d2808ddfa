/**
 * Shares the supplier's invoices again when a move is recorded for a time that they cover.
 *
 * @source docs/guides/moves.md, "Record a move in a building"
 */

import { entriesAfter } from "../../../config/stored/accountsHistory.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import type { AccountStep } from "../../../core/site/accountSteps.ts";
import { intervalIndex } from "../../../core/units.ts";
import { lackingShares, shareBookings, supplierReceived } from "../bills/invoice.ts";
import { siteLateExcess } from "../lateExcess.ts";
import { invoiceRule } from "../payments/siteBookings.ts";
import type { OpenAccounts } from "../site/openAccounts.ts";
import { eventsOf, type SiteAccounts, withSteps } from "../site/siteAccounts.ts";
import { sumOfKinds, usageOf } from "../site/usage.ts";

/**
 * Returns the postings by which the steps of some moves change the accounts' shares of the invoices. Only the change is
 * posted, so that the accounts that the moves do not concern keep their shares.
 */
export async function sharesAfterMoves(
  site: OpenAccounts,
  steps: readonly AccountStep[],
): Promise<readonly AccountStep[]> {
  const starts = steps.flatMap((step) => (step.kind === "tenancy" ? step.from : []));
  const postings: AccountStep[] = [];

  // An invoice can include the periods of earlier ones, so each is shared with the postings for those.
  for (const period of await invoicedPeriods(site, Math.min(...starts))) {
    const before = await site.keeper.splitAt(site.siteAccounts, [...starts, period.from, period.to]);
    const old = await sharesOf(site, before, period);
    const now = await sharesOf(site, withSteps(before, [...steps, ...postings]), period);
    const changes = [...now].map(([account, share]) => [account, share - (old.get(account) ?? 0n)] as const);
    postings.push(...shareBookings(new Map(changes), period));
  }
  return postings;
}

/** Returns the periods of the invoices that end at an interval or later, in the order of their ends. */
async function invoicedPeriods(
  { siteAccounts, store }: OpenAccounts,
  first: number,
): Promise<readonly Period[]> {
  const posted = eventsOf(siteAccounts, "book").flatMap(({ reason, at }) =>
    reason === "supplier" ? at + 1 : [],
  );
  const ends = [...new Set(posted)].sort((one, other) => one - other);
  const wanted = ends.filter((to) => to >= first);
  const entries = wanted.length === 0 ? [] : await entriesAfter(store.dataDirectory, 0);
  const entered = entries.flatMap(({ action }) => (action.kind === "invoice" ? action : []));

  // The ledger has only the end of a period. An invoice that the history lacks is taken to follow the previous one.
  return wanted.map((to) => {
    const from = entered.find((one) => one.to === to)?.from ?? ends.findLast((end) => end < to) ?? 0;
    return { from: intervalIndex(Math.max(from, siteAccounts.since)), to: intervalIndex(to) };
  });
}

/** Returns what each account lacks of its share of the amount that is posted for a period. */
async function sharesOf(site: OpenAccounts, siteAccounts: SiteAccounts, period: Period) {
  const usage = usageOf(siteAccounts, period);
  const invoice = supplierReceived(usage) + sumOfKinds(usage.of("supplier").items, "difference").amount;
  const lateExcess = await siteLateExcess({ ...site, siteAccounts }, period);
  return lackingShares(usage, invoice, await invoiceRule(site, period), lateExcess);
}
