/**
 * Bylaws: what the households have decided about their own trade. They are laid over the Regulator's policy, and never
 * leave its bounds.
 *
 * @source docs/votes.md, "Bylaws"
 */

import {
  type Cbor,
  coins,
  type Decoder,
  interval,
  nullable,
  oneOf,
  price,
  shape,
  signedPrice,
  tuple,
} from "../codec.ts";
import { greatest, least } from "../integers.ts";
import { type Policy, PRICINGS, type Pricing, SPLITS, type Split } from "../membership/policy.ts";
import {
  type IntervalIndex,
  intervalIndex,
  type MicroCoins,
  type PricePerKwh,
  pricePerKwh,
} from "../units.ts";

/** Each is null where the policy holds. */
export type Bylaws = {
  readonly pricing: Pricing | null;
  readonly split: Split | null;
  /** Between members by schedule, at every hour. */
  readonly price: PricePerKwh | null;
  readonly fee: PricePerKwh | null;
  /** Of every member, also of those that the policy names. */
  readonly credit: MicroCoins | null;
};

/** Bylaws from an interval on, until the next. */
export type DatedBylaws = { readonly from: IntervalIndex; readonly bylaws: Bylaws };

/** Before the first decision. */
export const NO_BYLAWS: Bylaws = { pricing: null, split: null, price: null, fee: null, credit: null };
/** The order is part of the format. */
export const BYLAW_NAMES = ["pricing", "split", "price", "fee", "credit"] as const;

/** @param history oldest first @param at any interval @returns those that hold in it */
export function bylawsAt(history: readonly DatedBylaws[], at: IntervalIndex): Bylaws {
  return history.findLast(({ from }) => from <= at)?.bylaws ?? NO_BYLAWS;
}

/** @param bylaws all @returns those that are not left to the policy */
export function decidedOf(bylaws: Bylaws): Partial<Bylaws> {
  return Object.fromEntries(Object.entries(bylaws).filter(([, value]) => value !== null));
}

/** @param policy of the Regulator @returns the highest fee that households may decide under it, micro-coins per kWh */
export function highestFee({ cap, fee }: Policy): PricePerKwh {
  return pricePerKwh(greatest(cap, fee));
}

/** @param policy of the Regulator @param bylaws any @returns what is settled by; a figure beyond the bounds gives way to the nearest within */
export function underBylaws(policy: Policy, bylaws: Bylaws): Policy {
  if (bylaws === NO_BYLAWS) return policy;
  const { pricing, split, fee, credit } = bylaws;
  const trade =
    bylaws.price === null ? null : pricePerKwh(least(policy.cap, greatest(policy.floor, bylaws.price)));
  return {
    ...policy,
    ...(pricing === null ? {} : { pricing }),
    ...(split === null ? {} : { split }),
    ...(trade === null ? {} : { prices: policy.prices.map((step) => ({ ...step, trade })) }),
    ...(fee === null ? {} : { fee: pricePerKwh(least(fee, highestFee(policy))) }),
    ...(credit === null ? {} : { creditLimit: credit, creditLimits: [] }),
  };
}

/** @param history oldest first @param from first @param to last interval @returns these intervals, cut wherever bylaws change */
export function bylawSpans(
  history: readonly DatedBylaws[],
  from: IntervalIndex,
  to: IntervalIndex,
): readonly (DatedBylaws & { readonly to: IntervalIndex })[] {
  const spans = [
    { from, bylaws: bylawsAt(history, from) },
    ...history.filter((one) => from < one.from && one.from <= to),
  ];
  return spans.map((span, index) => ({ ...span, to: intervalIndex((spans[index + 1]?.from ?? to + 1) - 1) }));
}

/** @param changes some bylaws @returns their place in a message: null for each that is not named, else a list of its value */
export function cborBylaws(changes: Partial<Bylaws>): Cbor {
  return BYLAW_NAMES.map((name) => (changes[name] === undefined ? null : [changes[name]]));
}

/** Decoder of {@link cborBylaws}. */
export function bylawsDecoder(value: unknown): Partial<Bylaws> {
  const named = <T>(inner: Decoder<T>) => nullable(tuple(nullable(inner)));
  const [pricing, split, trade, fee, credit] = tuple(
    named(oneOf(PRICINGS)),
    named(oneOf(SPLITS)),
    named(signedPrice),
    named(price),
    named(coins),
  )(value);
  return {
    ...(pricing && { pricing: pricing[0] }),
    ...(split && { split: split[0] }),
    ...(trade && { price: trade[0] }),
    ...(fee && { fee: fee[0] }),
    ...(credit && { credit: credit[0] }),
  };
}

/** @param dated any @returns its place in a message */
export function cborDatedBylaws({ from, bylaws }: DatedBylaws): Cbor {
  return [from, cborBylaws(bylaws)];
}

/** Decoder of {@link cborDatedBylaws}. */
export function datedBylawsDecoder(value: unknown): DatedBylaws {
  const [from, named] = tuple(interval, bylawsDecoder)(value);
  if (Object.keys(named).length < BYLAW_NAMES.length) throw shape("all bylaws", value);
  return { from, bylaws: { ...NO_BYLAWS, ...named } };
}
