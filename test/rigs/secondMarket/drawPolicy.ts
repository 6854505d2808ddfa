/**
 * Draws a policy for a window of intervals. It covers every pricing method, zero prices, ties and the largest allowed
 * values.
 */
import * as fc from "fast-check";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import { FUELS } from "../../../agent/core/membership/enrolment.ts";
import { AFTER_ENDS, type Policy, PRICINGS, type PriceStep } from "../../../agent/core/membership/policy.ts";
import {
  type IntervalIndex,
  intervalIndex,
  microCoins,
  type PricePerKwh,
  pricePerKwh,
  wh,
} from "../../../agent/core/units.ts";

/** The intervals [from, to) to which a policy applies. */
export type Window = { readonly from: IntervalIndex; readonly to: IntervalIndex; readonly version: number };

/** The range of prices, and the protocol version. */
export type PriceTerms = { readonly min: bigint; readonly max: bigint; readonly edition: number };

/**
 * Upper bounds of prices in µcoin per kWh: zero, many ties, a few ties, realistic prices, and the largest allowed
 * price.
 */
const PRICE_SCALES = [0n, 4n, 40n, 400_000n, 10n ** 12n] as const;
/** Upper bounds of balances in µcoin: zero, around a credit limit, and near the limit of 64 bits. */
export const COIN_SCALES = [0n, 5n, 10n ** 9n, 2n ** 63n - 1n] as const;
const MOST_STEPS = 4;
const MOST_GRAMS = 1_200;
const FOSSIL = ["diesel", "grid-mix"] as const;
const HUGE = 2n ** 63n - 1n;
const ADDED = fc.record(
  { afterEnd: fc.constantFrom(...AFTER_ENDS), nettingHours: fc.constantFrom(0, 1, 24) },
  { requiredKeys: [] },
);

type PriceDraw = readonly [trade: PricePerKwh, sells: PricePerKwh, buys: PricePerKwh, gap: number];

/** Returns an arbitrary for a policy, which may name some of the members. */
export function drawnPolicy(
  { from, to, version }: Window,
  members: readonly MemberId[],
  terms: PriceTerms,
): fc.Arbitrary<Policy> {
  const price = drawnPrice(terms);
  const charge = price.map((drawn) => pricePerKwh(drawn < 0n ? -drawn : drawn));
  const coins = amountUpTo(...COIN_SCALES).map(microCoins);
  return fc
    .record({
      bounds: fc.tuple(price, price).map(([one, other]) => (one < other ? [one, other] : [other, one])),
      prices: fc.array(fc.tuple(price, price, price, fc.nat(2)), { minLength: 1, maxLength: MOST_STEPS }),
      pricing: fc.constantFrom(...PRICINGS),
      feedInLimit: fc.option(amountUpTo(0n, 3n, 1_000n, 10n ** 17n).map(wh), { freq: 2 }),
      creditLimit: coins,
      creditLimits: someWith(members, coins),
      rated: fc.subarray(members.slice(0, 2)),
      fee: charge,
      supplierFuel: fc.constantFrom(...FUELS),
      grams: someWith(FOSSIL, fc.nat(MOST_GRAMS)),
      rate: charge,
      added: terms.edition < 3 ? fc.constant({}) : ADDED,
    })
    .map(({ bounds, prices, rated, grams, rate, added, ...drawn }): Policy => {
      const [floor = pricePerKwh(0n), cap = floor] = bounds;
      return {
        ...drawn,
        ...added,
        microgridId: "test-street",
        version,
        from,
        to,
        prices: stepsOf(prices, { from, to }, [floor, cap]),
        floor,
        cap,
        mixTarget: [],
        carbon: { grams, rate },
        connectionRatings: rated.map((member) => [member, 1] as const),
      };
    });
}

/** Returns an arbitrary for a price in the given range. */
export function drawnPrice({ min, max }: PriceTerms): fc.Arbitrary<PricePerKwh> {
  return fc.bigInt({ min, max }).map(pricePerKwh);
}

/** Returns an arbitrary for a price range. From protocol version 3 on, half of the ranges include negative prices. */
export function drawnPriceTerms(edition: number): fc.Arbitrary<PriceTerms> {
  return fc
    .tuple(fc.constantFrom(...PRICE_SCALES), fc.boolean())
    .map(([max, isSigned]) => ({ min: isSigned && edition >= 3 ? -max : 0n, max, edition }));
}

/** Returns an arbitrary for an amount from 0 up to a randomly chosen one of the scales. */
export function amountUpTo(...scales: readonly bigint[]): fc.Arbitrary<bigint> {
  return fc
    .tuple(fc.bigInt({ min: 0n, max: HUGE }), fc.constantFrom(...scales))
    .map(([amount, scale]) => amount % (scale + 1n));
}

function someWith<Key, Value>(
  keys: readonly Key[],
  value: fc.Arbitrary<Value>,
): fc.Arbitrary<[Key, Value][]> {
  return fc
    .subarray([...keys])
    .chain((some) => fc.tuple(...some.map((key) => fc.tuple(fc.constant(key), value))));
}

function stepsOf(
  prices: readonly PriceDraw[],
  { from, to }: Pick<Window, "from" | "to">,
  [floor, cap]: readonly [PricePerKwh, PricePerKwh],
): readonly PriceStep[] {
  let at = from - 1;
  return prices
    .map(([trade, supplierSells, supplierBuys, gap], index) => {
      at += index === 0 ? 1 : 1 + gap;
      return { from: intervalIndex(at), trade: clamped(trade, floor, cap), supplierSells, supplierBuys };
    })
    .filter((step) => step.from < to);
}

function clamped(price: PricePerKwh, floor: PricePerKwh, cap: PricePerKwh): PricePerKwh {
  if (price < floor) return floor;
  return price > cap ? cap : price;
}
