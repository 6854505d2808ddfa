/**
 * Adds up consecutive daily summaries, so that balances and the view of a year need about one summary for each month.
 *
 * @source docs/contributing/daily-totals.md, "A site's summaries"
 */

import type { MemberId } from "../../../core/membership/address.ts";
import { dateAt } from "../../../input/calendar.ts";
import type { DailySummary } from "./dailySummary.ts";
import { eventsOf, type SiteAccounts } from "./siteAccounts.ts";
import { addRun, addSum, type Sum, sumOf, type Tallies, type TallyKind, tallyOf } from "./tally.ts";

/**
 * Returns a function that gives two days the same key if they may be merged. That is the case within one month, unless
 * a tenant, a supplier, a meter or the list of metering points changes between their starts.
 */
export function mergeKeyOf(siteAccounts: SiteAccounts): (from: number) => string {
  const { time, genesis, tenancies, supplierChanges } = siteAccounts;
  const changes = [
    ...tenancies.map(({ from }) => from),
    ...supplierChanges.map(({ at }) => at),
    ...eventsOf(siteAccounts, "listing").map(({ at }) => at),
    ...eventsOf(siteAccounts, "meter-swap").map(({ swap }) => swap.interval + 1),
  ];
  return (from) =>
    `${dateAt(time, from * genesis.intervalMs, "month")} ${changes.filter((at) => at <= from).length}`;
}

/** Adds up consecutive summaries, which may be merged ones. The result has no sums by price, so it cannot give a bill. */
export function mergeSummaries(parts: readonly [DailySummary, ...DailySummary[]]): DailySummary {
  const { from, first, opening } = parts[0];
  const { to, last, blockHash } = parts.at(-1) ?? parts[0];
  const posted: Record<string, bigint> = {};
  const charged: Record<string, readonly [bigint, bigint]> = {};
  const tallies: Tallies = {};
  for (const part of parts) {
    for (const [account, amount = 0n] of Object.entries(part.posted))
      posted[account] = (posted[account] ?? 0n) + amount;
    for (const [point, [all, standing]] of Object.entries(part.charged)) {
      const before = charged[point] ?? [0n, 0n];
      charged[point] = [before[0] + all, before[1] + standing];
    }
    addTallies(tallies, part.tallies());
  }
  return {
    from,
    to,
    first,
    last,
    blockHash,
    opening,
    posted,
    charged,
    events: parts.flatMap(({ events }) => events),
    carry: parts.findLast(({ carry }) => carry !== null)?.carry ?? null,
    hasPrices: true,
    tallies: () => tallies,
  };
}

function addTallies(tallies: Tallies, added: Tallies): void {
  for (const point of Object.keys(added) as MemberId[]) {
    const tally = tallyOf(tallies, point);
    const { sums, runs, prices } = tallyOf(added, point);
    for (const [kind, sum] of Object.entries(sums) as [TallyKind, Sum][]) {
      // A chart has a bar for a month with any item, even if the energy adds up to zero.
      tally.sums[kind] ??= sumOf([]);
      addSum(tallies, point, kind, sum);
    }
    for (const run of runs) addRun(tally.runs, run);
    if (sums.late === undefined) continue;
    // Without a sold part, the sign of each day's net energy gives its direction.
    const sold = prices?.late?.sold ?? (sums.late.wh < 0n ? sums.late : sumOf([]));
    tally.prices = { late: { sold: sumOf([tally.prices?.late?.sold ?? sumOf([]), sold]) } };
  }
}
