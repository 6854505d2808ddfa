/**
 * Decides which of a site's bills may reach anybody. A bill is issued once a block has its hash and a copy outside the
 * gateway has that block, so a failed SD card takes no number with it that anybody has seen.
 *
 * @source docs/reference/bills.md, "Numbers"
 */

import { lastCopiedBill } from "../../../config/stored/billNumberFiles.ts";
import type { OpenAccounts } from "./openAccounts.ts";
import { eventsOf } from "./siteAccounts.ts";

type Site = Pick<OpenAccounts, "keeper" | "siteAccounts">;

/** Returns the highest number that may be handed out. */
export function lastIssued({ keeper, siteAccounts }: Site): number {
  return Math.min(siteAccounts.state.accounts?.bills ?? 0, lastCopiedBill(keeper.place.dataDirectory));
}

/** Returns the bills that may be handed out, including replaced ones. */
export function issuedEntries(site: Site) {
  const last = lastIssued(site);
  return eventsOf(site.siteAccounts, "bill").filter(({ number }) => number <= last);
}

/** Returns true if a block has bills that no copy has yet. */
export function hasUncopiedBills(site: Site): boolean {
  return lastIssued(site) < (site.siteAccounts.state.accounts?.bills ?? 0);
}
