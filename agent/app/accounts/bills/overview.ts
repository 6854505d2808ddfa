/** Builds the manager's overview of a site's accounts. */

import type { SiteAccountsView } from "../../../api/printed/siteAccounts.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import type { Tenants } from "../../../config/stored/tenantsFile.ts";
import { rosterWithPendingChange } from "../../../core/ledger/state/context.ts";
import { HOUSE } from "../../../core/market/siteAccount.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { meteringPointIdOf } from "../../../core/membership/meteringPoints.ts";
import { holderAt } from "../../../core/site/tenancy.ts";
import { balancesBefore } from "../site/balances.ts";
import {
  ALL_TIME,
  accountsOf,
  localText,
  pointName,
  type SiteAccounts,
  staysIn,
} from "../site/siteAccounts.ts";
import { centsOf } from "./figures.ts";
import { currentBills } from "./planBills.ts";

/**
 * Lists every account with its tenancies, its current balance and the end of its last bill, and the vacant
 * flats.
 */
export function overviewOf(
  siteAccounts: SiteAccounts,
  tenants: Tenants,
  settings: BillSettings,
): SiteAccountsView {
  const { nextInterval, height } = siteAccounts.state;
  const balances = balancesBefore(siteAccounts, ALL_TIME.to);
  const stays = staysIn(siteAccounts, ALL_TIME);
  const accounts = accountsOf(siteAccounts).map((account) => {
    const billed = currentBills(siteAccounts, account).at(-1);
    return {
      account,
      name: tenants[account]?.name ?? "",
      stays: stays
        .filter((stay) => stay.account === account)
        .map(({ point, from, to }) => ({
          point: pointName(siteAccounts, point),
          from: localText(siteAccounts, from),
          to: to === ALL_TIME.to ? null : localText(siteAccounts, to),
        })),
      dueCents: centsOf(-(balances.get(account) ?? 0n), settings),
      billedTo: billed === undefined ? null : localText(siteAccounts, billed.to),
    };
  });
  const vacant = [...flatsOf(siteAccounts)].flatMap(([name, id]) =>
    holderAt(siteAccounts.tenancies, id, nextInterval) === HOUSE ? [name] : [],
  );
  return { schema: "edso.site-accounts/1", height, accounts, vacant };
}

/** Returns the ids of the site's current flats, keyed and sorted by name. */
export function flatsOf(siteAccounts: SiteAccounts): ReadonlyMap<string, MemberId> {
  const ids = (rosterWithPendingChange(siteAccounts.state).points ?? []).flatMap(({ kind, name }) =>
    kind === "flat" ? [meteringPointIdOf(name)] : [],
  );
  return new Map(
    ids
      .map((id) => [pointName(siteAccounts, id), id] as const)
      .sort(([one], [other]) => one.localeCompare(other, "en", { numeric: true })),
  );
}
