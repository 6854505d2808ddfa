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
  readonly before: Policy | undefined;
  readonly weekBefore: readonly WeeklyPrices[];
};

/** A credit limit below this part of the default lasts a large household less than a month. */
const LOW_CREDIT_DIVISOR = 4n;

/** Returns the warnings about a planned policy. */
export function tariffWarnings(change: TariffChange): readonly TariffWarning[] {
  return [...priceWarnings(change), ...changeWarnings(change)].filter((warning) => warning !== false);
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
  request,
  street,
  policy,
  before,
  weekBefore,
}: TariffChange): readonly (TariffWarning | false)[] {
  if (before === undefined) return [];
  const { currency, supplierPaidBy } = policy.tariff;
  const scheduled = sortedByStart(street.deployed.map((one) => ({ policy: one })))
    .filter(({ from }) => from >= policy.from)
    .map(({ version }) => version);
  const constant = constantPrices(weekBefore);
  return [
    before.tariff?.currency !== currency && {
      kind: "other-currency",
      says: `Existing balances keep their numbers and count as ${currency}. They are not converted.`,
    },
    street.mode === "grid-tied" &&
      (before.tariff?.supplierPaidBy ?? "street") !== supplierPaidBy && {
        kind: "other-payer",
        says: `Energy from and to the supplier ${supplierPaidBy === "homes" ? "no longer counts" : "now counts"} in the balances. Existing balances stay as they are.`,
      },
    scheduled.length > 0 && {
      kind: "replaces-scheduled",
      says: `These prices also replace those that were scheduled for later (policy ${scheduled.join(", ")}).`,
    },
    request.periods === undefined &&
      weekBefore.length > 0 &&
      PRICE_NAMES.some((name) => request[name] !== undefined && constant[name] === undefined) && {
        kind: "ends-time-of-use",
        says: "A price that depended on the time of day will be the same at all hours.",
      },
    before.cutOff !== undefined && {
      kind: "disconnection-terms",
      says: "The disconnection terms keep their end date, because they list the holidays only until then. Renew them with a policy file.",
    },
  ];
}
