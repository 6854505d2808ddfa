/** Chooses the floor, the cap and the credit limit of a tariff where the administrator gives none. */

import { MAX_PRICE } from "../../core/codec.ts";
import { greatest, least } from "../../core/integers.ts";
import { shortCoins } from "../../core/market/coins.ts";
import type { Policy } from "../../core/membership/policy.ts";
import { type PolicyTariff, PRICE_NAMES } from "../../core/membership/tariff.ts";
import { type MicroCoins, microCoins, pricePerKwh } from "../../core/units.ts";
import { TariffRefused, type TariffRequest, typedPrice } from "./tariffRequest.ts";

type Bounds = Pick<Policy, "floor" | "cap">;

/** About two months of a home with a heat pump in winter, so that monthly payments keep it within its limit. */
const CREDIT_KWH = 2_500n;
/** With dated prices, the default bounds are these multiples of the highest usual price. */
const DATED_BOUNDS = { floor: -2n, cap: 4n } as const;
const MICRO = 1_000_000n;

/** Returns the price of {@link CREDIT_KWH} at the highest price, rounded up to one significant digit. */
export function defaultCreditLimit({ week }: PolicyTariff): MicroCoins {
  const highest = greatest(0n, ...week.flatMap(({ trade, supplierSells }) => [trade, supplierSells]));
  const amount = greatest(MICRO, CREDIT_KWH * highest);
  const unit = 10n ** BigInt(String(amount).length - 1);
  return microCoins(((amount + unit - 1n) / unit) * unit);
}

/**
 * Returns the floor and the cap. Bounds that were chosen earlier are kept, and widened to contain the new
 * prices. Default bounds follow the prices.
 *
 * @param before the policy whose terms are kept, if there is one
 * @throws TariffRefused if a price between neighbours lies outside a bound that the request gives
 */
export function priceBounds(
  request: TariffRequest,
  tariff: PolicyTariff,
  before: Policy | undefined,
): Bounds {
  const usual = defaultBounds(tariff);
  const isNewlyDated = tariff.dated !== null && !before?.tariff?.dated;
  const kept = before === undefined || hasDefaultBounds(before) || isNewlyDated ? usual : before;
  const trades = tariff.week.map(({ trade }) => trade);
  const floor = typedPrice("floor", request.floor, tariff.currency) ?? least(kept.floor, ...trades);
  const cap = typedPrice("cap", request.cap, tariff.currency) ?? greatest(kept.cap, ...trades);
  const beyond = trades.find((trade) => trade < floor || trade > cap);
  if (beyond !== undefined)
    throw new TariffRefused(
      beyond < floor ? "floor" : "cap",
      "out-of-bounds",
      `the price between neighbours, ${shortCoins(beyond)}, is not between the floor ${shortCoins(floor)} and the cap ${shortCoins(cap)}`,
    );
  return { floor: pricePerKwh(floor), cap: pricePerKwh(cap) };
}

function defaultBounds({ week, dated }: PolicyTariff): Bounds {
  const prices = week.flatMap((entry) => PRICE_NAMES.map((name) => entry[name]));
  const lowest = least(...prices);
  const highest = greatest(...prices);
  if (dated === null) return { floor: pricePerKwh(lowest), cap: pricePerKwh(highest) };
  return {
    floor: pricePerKwh(greatest(-MAX_PRICE, least(lowest, DATED_BOUNDS.floor * highest))),
    cap: pricePerKwh(least(MAX_PRICE, greatest(highest, DATED_BOUNDS.cap * highest))),
  };
}

function hasDefaultBounds({ tariff, floor, cap }: Policy): boolean {
  if (tariff === undefined || tariff.week.length === 0) return false;
  const usual = defaultBounds(tariff);
  return floor === usual.floor && cap === usual.cap;
}
