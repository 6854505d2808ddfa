/**
 * Finds the late energy that a site's ledger has charged to the house because no meter reading divides it at a move.
 *
 * @source docs/reference/doubts.md, "Outages of a site"
 */

import { least } from "../../../core/integers.ts";
import { HOUSE } from "../../../core/market/siteAccount.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import type { Part } from "../bills/runParts.ts";
import { type LateShare, lateShares } from "../site/balances.ts";
import { ALL_TIME, eventsOf, type SiteAccounts } from "../site/siteAccounts.ts";
import { addFinding, type Span } from "./findings.ts";
import { inCurrencyOf, type LedgerSearch, meterNames, ownerOf, unstatedTimes } from "./ledgerSearch.ts";
import { byEarlierAmounts, shareOf } from "./proposedEnergy.ts";

/** Returns the house's shares of late energy in whose time a move lies. */
export function undividedShares(site: SiteAccounts): readonly LateShare[] {
  const moves = Map.groupBy(site.tenancies, ({ point }) => point);
  const hasMove = (point: MemberId, { from, to }: Span) =>
    moves.get(point)?.some((move) => from < move.from && move.from < to) ?? false;

  // Every restart leaves late energy at each point, and dividing all of it would take seconds on an old site.
  const events = eventsOf(site, "late").filter((event) => hasMove(event.point, event));
  return lateShares({ ...site, events }, ALL_TIME).filter(
    (share) =>
      share.account === HOUSE &&
      share.isCharged &&
      share.event.against !== "quarantined" &&
      hasMove(share.event.point, share),
  );
}

/** @param since outages that end before this interval are left out */
export async function findMovesInOutages(
  search: LedgerSearch,
  site: SiteAccounts,
  since: number,
): Promise<void> {
  const cause = "move-in-outage";
  for (const share of undividedShares(site).filter(({ to }) => to > since)) {
    const owner = ownerOf(search, share.event.point);
    const unstated = owner ? await unstatedTimes(search, owner, cause, share, meterNames(owner)) : [];

    for (const { part, meter, ...open } of unstated)
      for (const { time, figures } of await byEarlierAmounts(search, part, open)) {
        const known = { ...time, cause, times: [{ ...time, meter }] } as const;
        addFinding(search.findings, part, { ...known, ...figuresOf(search, share, time, part), ...figures });
      }
  }
}

/** Returns the energy of a time within a share, and what the house has paid for it. */
function figuresOf(search: LedgerSearch, share: LateShare, time: Span, part: Part) {
  const atMeanPrice = shareOf(search, share, time, part);
  const amount = (-share.amount * BigInt(time.to - time.from)) / BigInt(share.to - share.from);
  const paid = inCurrencyOf(search, part, amount, share.at);

  // The supplier's invoice returns to the house what it has paid beyond the supplier's mean price.
  const stake = share.event.against === "house" ? paid : least(paid, atMeanPrice.stake ?? paid);
  return { ...atMeanPrice, stake, proposed: stake };
}
