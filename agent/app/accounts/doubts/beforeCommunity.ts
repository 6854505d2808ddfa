/**
 * Finds what a street's last bills before a community lack. No later bill includes what is booked after its start.
 *
 * @source docs/reference/doubts.md, "Causes"
 */

import { awaitedReadings } from "../../../core/ledger/final/awaitedReadings.ts";
import { changeOf } from "../../../core/ledger/reports/statementLine.ts";
import { isCommunity } from "../../../core/membership/sharing.ts";
import type { SharingPeriod } from "../../prices/sharingPeriods.ts";
import { differencesIn } from "../street/billedBlocks.ts";
import type { StreetAccounts } from "../street/streetAccounts.ts";
import { isSale } from "./doubtfulPrices.ts";
import { addFinding, isWithin, merged, overlapsOf, type Span, UNKNOWN_SIZE } from "./findings.ts";
import { type LedgerSearch, ownerOf, partAt, partOf } from "./ledgerSearch.ts";

export async function findBeforeCommunity(
  street: StreetAccounts,
  search: LedgerSearch,
  answers: readonly SharingPeriod[],
): Promise<void> {
  const times = merged(answers.filter(({ sharing }) => isCommunity(sharing)));

  for (const [at, community] of times.entries()) {
    if (!search.held.some(({ to }) => to === community.from)) continue;
    const before = { from: times[at - 1]?.to ?? 0, to: community.from };
    await findArrived(street, search, before, community);
    if (community.to === street.state.nextInterval) findAwaited(street, search, before);
  }
}

/** Finds the differences for the time `before` a community that were booked during it. */
async function findArrived(
  street: StreetAccounts,
  search: LedgerSearch,
  before: Span,
  community: Span,
): Promise<void> {
  const keys = new Set(search.owners.flatMap((owner) => [...owner.keys]));

  for (const difference of await differencesIn(street, [{ ...community, keys }])) {
    // The ledger's correction is on no bill, so its reversal must not be either.
    const { member, cause, interval: from, received, given, direct } = difference;
    if (cause === "reversal" || direct !== undefined || !isWithin(before, from)) continue;

    const stake = -changeOf(difference);
    addFinding(search.findings, partAt(search, ownerOf(search, member), from, before.to - 1), {
      from,
      to: from + 1,
      cause: "after-community",
      isSale: isSale(difference),
      wh: received - given,
      stake,
      proposed: stake,
    });
  }
}

/** A missing reading can change every neighbour's trades for 35 days, and its own home's bill while its gap is open. */
function findAwaited(
  { state, genesis, households }: StreetAccounts,
  search: LedgerSearch,
  before: Span,
): void {
  const traded = awaitedReadings(state, genesis.intervalMs);

  for (const { account, keys, from, to, tenancy } of households) {
    const own = [...keys, ...(tenancy?.otherKeys ?? [])]
      .flatMap((key) => state.members.get(key)?.coverage.gaps ?? [])
      .filter((gap) => gap.before !== null);
    const open = [...traded, ...own].map((gap) => ({ from: gap.from, to: gap.to + 1 }));

    for (const time of overlapsOf(overlapsOf(open, [before]), [{ from, to: to ?? before.to }]))
      addFinding(search.findings, partOf(search, account, before.to - 1), {
        ...time,
        cause: "awaited-readings",
        ...UNKNOWN_SIZE,
      });
  }
}
