/** Finds the prices, the currency and the account that apply to the household at present. */

import type { HomeView } from "../../api/household/now.ts";
import type { AccountsView, PoliciesView, PolicyView } from "../../api/money.ts";
import type { StatusView } from "../../api/status.ts";
import type { TariffView } from "../../api/tariff.ts";
import { isSiteAccount } from "../../core/market/siteAccount.ts";
import { NO_CREDIT_LIMIT } from "../../core/membership/policy.ts";

/** The agent's responses that change only with a new block. */
export type Money = {
  readonly policies: PoliciesView;
  readonly tariff: TariffView;
  readonly accounts: AccountsView;
};

/** Returns true if the ledger holds the readings or accounts of flats, or has held them. */
export function hasFlats({ tariff, accounts }: Pick<Money, "tariff" | "accounts">): boolean {
  return tariff.isSite || accounts.accounts.some(({ account }) => isSiteAccount(account));
}

export function termsOf(
  { name, now }: Pick<StatusView, "name" | "now">,
  { policies, tariff, accounts }: Money,
): Pick<
  HomeView,
  "prices" | "pricesFrom" | "currency" | "supplierPaidBy" | "sharing" | "networkCharge" | "account"
> {
  const running = Math.max(policies.nextInterval, Math.floor(Date.parse(now) / policies.intervalMs));
  const policy = [...(policies.underBylaws ?? []), ...policies.policies, ...(policies.runningOn ?? [])].find(
    ({ from, to }) => from <= running && running < to,
  );
  const own = accounts.accounts.find((one) => one.name === name && one.mayBuy !== null);
  const limit = policy?.creditLimits.find(({ member }) => member === name)?.limit ?? policy?.creditLimit;
  const creditLimit = limit === undefined || limit === `${NO_CREDIT_LIMIT}` ? null : limit;
  const { sharing, networkCharge } = tariff;
  const prices =
    (tariff.currency === null ? null : tariffPrices(tariff, running)) ?? policyPrices(policy, running);
  const coming = prices === null ? tariff.steps.find(({ from }) => from > running) : undefined;
  return {
    prices,
    ...(coming && { pricesFrom: coming.from }),
    currency: tariff.currency,
    supplierPaidBy: tariff.supplierPaidBy,
    ...(sharing && { sharing }),
    ...(networkCharge && { networkCharge }),
    account: own === undefined ? null : { balance: own.balance, creditLimit },
  };
}

/** Reads the prices from the steps, because the view of a weekly policy lists only one day of them. */
function tariffPrices({ steps }: TariffView, running: number): HomeView["prices"] {
  const step = steps.find(({ from, to }) => from <= running && running < to);
  if (step === undefined) return null;
  const { trade, supplierSells, supplierBuys } = step;
  let until = step.to;
  for (const next of steps) {
    const isSame =
      next.trade === trade && next.supplierSells === supplierSells && next.supplierBuys === supplierBuys;
    if (isSame && next.from === until) until = next.to;
  }
  return { trade, supplierSells, supplierBuys, until };
}

function policyPrices(policy: PolicyView | undefined, running: number): HomeView["prices"] {
  const step = policy?.prices.findLast(({ from }) => from <= running);
  if (policy === undefined || step === undefined) return null;
  const changes = policy.prices.map(({ from }) => from).filter((from) => from > running);
  const { supplierSells, supplierBuys } = step;
  const trade = policy.pricing === "auction" ? null : step.trade;
  return { trade, supplierSells, supplierBuys, until: Math.min(policy.to, ...changes) };
}
