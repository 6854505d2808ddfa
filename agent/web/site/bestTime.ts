/** Collects what a tenant's page needs for "Best time today". It names no flat and no device. */
import { ALL_TIME, staysIn } from "../../app/accounts/site/siteAccounts.ts";
import type { SiteAccount } from "../../core/market/siteAccount.ts";
import { coarseSpareW } from "../../core/surplus/coarsePower.ts";
import type { HouseholdModules } from "../householdModules.ts";
import type { OpenAccounts } from "./siteQueries.ts";
import type { BestTimeView } from "./siteViews.ts";

/** Returns null for an account that rents nothing at present, such as that of a former tenant. */
export async function bestTimeView(
  household: Pick<HouseholdModules, "now" | "prices" | "forecast">,
  { siteAccounts, settings }: OpenAccounts,
  account: SiteAccount,
): Promise<BestTimeView | null> {
  const { genesis, state } = siteAccounts;
  const { microgridId: id, mode, intervalMs, firstInterval, timeLapse } = genesis;
  const points = staysIn(siteAccounts, { ...ALL_TIME, from: state.nextInterval })
    .filter((stay) => stay.account === account)
    .map(({ point }) => point);
  if (points.length === 0) return null;
  const { nowMs, home } = await household.now();
  const order = state.orders.findLast(
    ({ member, interval }) => points.includes(member) && (interval + 1) * intervalMs > nowMs,
  );
  return {
    street: { id, mode, intervalMs, firstInterval, timeLapse },
    nowMs,
    forecast: await household.forecast(),
    // A tenant who is billed by meter readings pays one price at all hours, and not those of the ledger.
    prices: settings.basis === "registers" ? { steps: [] } : await household.prices(),
    currency: settings.currency,
    signalW: coarseSpareW(home?.surplus?.unclaimedW ?? null),
    isFeedInRequested: home?.surplus?.reason === "feed-in",
    order: order === undefined ? null : { kind: order.kind, toMs: (order.interval + 1) * intervalMs },
  };
}
