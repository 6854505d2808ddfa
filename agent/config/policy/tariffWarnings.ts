/** Lists the consequences of new prices that the administrator should see before signing them. */

import { shortCoins } from "../../core/market/coins.ts";
import { sortedByStart } from "../../core/market/policy.ts";
import type { Policy } from "../../core/membership/policy.ts";
import { type PolicyTariff, PRICE_NAMES, type WeeklyPrices } from "../../core/membership/tariff.ts";
import { defaultCreditLimit } from "./tariffLimits.ts";
import type { TariffRequest, TariffStreet } from "./tariffRequest.ts";
import { constantPrices } from "./weeklyPrices.ts";

/** One consequence. The web UI has a text for each kind. */
export type TariffWarning = {
  readonly kind:
    | "buyers-lose"
    | "sellers-lose"
    | "low-credit"
    | "other-currency"
    | "other-payer"
    | "replaces-scheduled"
    | "ends-time-of-use"
    | "disconnection-terms";
  readonly says: string;
};

/** A planned policy, and what it was planned from. */
export type TariffChange = {
  readonly request: TariffRequest;
  readonly street: TariffStreet;
  readonly policy: Policy & { readonly tariff: PolicyTariff };
  /** The policy whose terms are kept, or undefined if the street has no prices. */
  readonly before: Policy | undefined;
  readonly weekBefore: readonly WeeklyPrices[];
};

/** A credit limit below this part of the default lasts a large household less than a month. */
const LOW_CREDIT_DIVISOR = 4n;

/** Returns the warnings about a planned policy. */
export function tariffWarnings(change: TariffChange): readonly TariffWarning[] {
  return [...priceWarnings(change), ...changeWarnings(change)].filter((warning) => warning !== false);
}

/** Returns the warnings about a policy that changes what a street's balances mean. */
export function moneyWarnings({ tariff, from }: Policy, street: TariffStreet): readonly TariffWarning[] {
  const before = policyBefore(street, from);
  if (tariff === undefined || before === undefined) return [];
  const { currency, supplierPaidBy } = tariff;
  const hasChoice = street.mode === "grid-tied" && !street.isSite;
  const warnings: readonly (TariffWarning | false)[] = [
    before.tariff?.currency !== currency && {
      kind: "other-currency",
      says: `Existing balances keep their numbers and count as ${currency}. They are not converted.`,
    },
    hasChoice &&
      (before.tariff?.supplierPaidBy ?? "street") !== supplierPaidBy && {
        kind: "other-payer",
        says: `Energy from and to the supplier ${supplierPaidBy === "homes" ? "no longer counts" : "now counts"} in the balances. Existing balances stay as they are.`,
      },
  ];
  return warnings.filter((warning) => warning !== false);
}

/** Returns the policy that applies in an interval, or else the first scheduled one. */
export function policyBefore({ deployed }: TariffStreet, at: number): Policy | undefined {
  const inOrder = sortedByStart(deployed.map((policy) => ({ policy })));
  return inOrder.findLast(({ from }) => from <= at) ?? inOrder[0];
}

function priceWarnings({ street, policy }: TariffChange): readonly (TariffWarning | false)[] {
  const { week, currency } = policy.tariff;
  const isCompared = street.mode === "grid-tied" && policy.pricing === "schedule";
  const usualCredit = defaultCreditLimit(policy.tariff);
  return [
    isCompared &&
      week.some(({ trade, supplierSells }) => trade + policy.fee > supplierSells) && {
        kind: "buyers-lose",
        says: "Energy from neighbours, with the fee, costs more than energy from the supplier.",
      },
    isCompared &&
      week.some(({ trade, supplierBuys }) => trade < supplierBuys) && {
        kind: "sellers-lose",
        says: "Selling to neighbours earns less than exporting to the supplier.",
      },
    !street.isSite &&
      policy.creditLimit < usualCredit / LOW_CREDIT_DIVISOR && {
        kind: "low-credit",
        says: `A home can reach the credit limit of ${shortCoins(policy.creditLimit)} ${currency} within a month, and then cannot buy from neighbours. ${shortCoins(usualCredit)} ${currency} suits monthly payments.`,
      },
  ];
}

function changeWarnings({
  street,
  policy,
  before,
  weekBefore,
}: TariffChange): readonly (TariffWarning | false)[] {
  if (before === undefined) return [];
  const scheduled = sortedByStart(street.deployed.map((one) => ({ policy: one })))
    .filter(({ from }) => from > policy.from)
    .map(({ version }) => version);
  const [constant, constantNow] = [constantPrices(weekBefore), constantPrices(policy.tariff.week)];
  return [
    ...moneyWarnings(policy, street),
    scheduled.length > 0 && {
      kind: "replaces-scheduled",
      says: `These prices also replace those that were scheduled for later (policy ${scheduled.join(", ")}).`,
    },
    weekBefore.length > 0 &&
      PRICE_NAMES.some((name) => constant[name] === undefined && constantNow[name] !== undefined) && {
        kind: "ends-time-of-use",
        says: "A price that depended on the time of day will be the same at all hours.",
      },
    policy.cutOff !== undefined && {
      kind: "disconnection-terms",
      says: "The disconnection terms keep their end date, because they list the holidays only until then. Renew them with a policy file.",
    },
  ];
}
