/** Computes each interval's terms and the value of late energy from the specification, one interval at a time. */

import type { Bylaws } from "../../../../agent/core/council/bylaws.ts";
import type { PublishedSeries } from "../../../../agent/core/market/priceSeries.ts";
import type { Policy, PriceStep } from "../../../../agent/core/membership/policy.ts";
import { pricePerKwh } from "../../../../agent/core/units.ts";
import { down, highest, lowest, up } from "../integers.ts";
import { marketPrice, weeklyStep, withMarketPrice } from "../tariffs/expectedTariff.ts";

/** The pricing inputs at the start of a block. */
export type PriceFacts = {
  readonly policies: readonly Policy[];
  readonly bylaws: readonly { readonly from: number; readonly decided: Partial<Bylaws> }[];
  readonly series: readonly PublishedSeries[];
  readonly intervalMs: number;
  readonly edition: number;
  readonly isIslanded: boolean;
};

/** Energy to price: the consumption in `[from, to]`, the generation in `[since, to]`, and the netted part of both. */
export type LateEnergy = Readonly<
  Record<"generated" | "consumed" | "met", bigint> & Record<"since" | "from" | "to", number>
>;

type Terms = { readonly policy: Policy; readonly step: PriceStep };

/** Returns the terms of an interval. No simulated policy lasts a day, so a repeating policy repeats in full. */
export function termsAt(facts: PriceFacts, interval: number): Terms | undefined {
  const { policies, edition, bylaws, series, intervalMs } = facts;
  const [policy] = policies
    .filter(({ from }) => from <= interval)
    .sort((one, other) => other.from - one.from);
  if (policy === undefined) return undefined;
  if (interval >= policy.to && (edition < 3 || policy.afterEnd === "free")) return undefined;
  const repeated = policy.from + ((interval - policy.from) % (policy.to - policy.from));
  const at = policy.afterEnd === "last-price" ? interval : repeated;
  const usual = weeklyStep(policy, interval, intervalMs) ?? policy.prices.findLast(({ from }) => from <= at)!;
  const step = withMarketPrice(policy, usual, marketPrice(policy, series, interval));
  const { pricing, split, price, fee, credit } =
    bylaws.findLast(({ from }) => from <= interval)?.decided ?? {};
  return {
    policy: {
      ...policy,
      ...(split && { split }),
      ...(typeof credit === "bigint" && { creditLimit: credit, creditLimits: [] }),
      pricing: pricing ?? policy.pricing,
      fee: pricePerKwh(lowest(fee ?? policy.fee, highest(policy.cap, policy.fee))),
    },
    step: { ...step, trade: pricePerKwh(highest(policy.floor, lowest(price ?? step.trade, policy.cap))) },
  };
}

/** Returns the change in the member's balance before protocol version 6, in µcoin. */
export function lateAmount(
  facts: PriceFacts,
  { generated, consumed, met, since, from, to }: LateEnergy,
): bigint {
  const pricesFrom = (first: number, pricesOf: (terms: Terms, edition: number) => readonly bigint[]) => {
    const each = Array.from({ length: to - first + 1 }, (_, index) => termsAt(facts, first + index));
    const prices = each.flatMap((terms) => (terms === undefined ? [] : pricesOf(terms, facts.edition)));
    const mayBeFree = facts.edition >= 3 && (facts.isIslanded || each.includes(undefined));
    return mayBeFree || prices.length === 0 ? [...prices, 0n] : prices;
  };
  const high = highest(...pricesFrom(from, asked));
  const low = lowest(...pricesFrom(since, offered));
  const change = (energy: bigint) => (energy < 0n ? -up(-energy * high, 1_000n) : down(energy * low, 1_000n));
  return change(generated - met) + change(met - consumed);
}

/** Returns the change in the member's balance and the netted energy from protocol version 6 on. */
export function ratedLate(facts: PriceFacts, energy: LateEnergy, rated: bigint) {
  const { since, from, to } = energy;
  const free = facts.isIslanded ? [0n] : [];
  const pricesFrom = (first: number, priceOf: (terms: Terms) => bigint) =>
    Array.from({ length: to - first + 1 }, (_, index) => termsAt(facts, first + index))
      .map((terms) => (terms === undefined ? null : priceOf(terms)))
      .sort((one, other) => Number((one ?? 0n) - (other ?? 0n)));
  const earns = pricesFrom(since, (terms) => lowest(...offered(terms, facts.edition), ...free));
  const costs = pricesFrom(from, (terms) => highest(...asked(terms), ...free)).reverse();
  if (earns.every((price) => price === null)) return { amount: 0n, met: energy.met };
  const filled = (prices: typeof earns, wh: bigint) =>
    prices.reduce<bigint>(
      (sum, price, place) => sum + (price ?? 0n) * highest(0n, lowest(rated, wh - BigInt(place) * rated)),
      (prices[0] ?? 0n) * highest(0n, wh - BigInt(prices.length) * rated),
    );
  const { generated, consumed } = energy;
  const most = lowest(generated, consumed);
  const uncarried = [generated - BigInt(earns.length) * rated, consumed - BigInt(costs.length) * rated];
  const resultAt = (met: bigint) => filled(earns, generated - met) - filled(costs, consumed - met);
  // The result is convex in the netted energy, so bisection finds its first minimum.
  let met = lowest(most, highest(energy.met, ...uncarried));
  let high = most;
  while (met < high) {
    const middle = down(met + high, 2n);
    if (resultAt(middle + 1n) < resultAt(middle)) met = middle + 1n;
    else high = middle;
  }
  const sold = generated - met;
  const bought = consumed - met;
  const earned = sold === 0n ? 0n : down(sold * down(filled(earns, sold), sold), 1_000n);
  const paid = bought === 0n ? 0n : up(bought * up(filled(costs, bought), bought), 1_000n);
  return { amount: earned - paid, met };
}

export function gramsOf({ carbon }: Policy, of: string): bigint {
  return BigInt(carbon.grams.find(([fuel]) => fuel === of)?.[1] ?? 0);
}

function asked({ policy, step }: Terms): readonly bigint[] {
  const premium = (fuel: string) => up(gramsOf(policy, fuel) * policy.carbon.rate, 1_000n);
  const dearest = highest(0n, ...policy.carbon.grams.map(([fuel]) => premium(fuel)));
  const traded = policy.pricing === "auction" ? policy.cap : step.trade;
  return [step.supplierSells + premium(policy.supplierFuel), traded + policy.fee + dearest];
}

function offered({ policy, step }: Terms, edition: number): readonly bigint[] {
  const saved = edition < 3 ? [] : [step.supplierSells];
  return [...saved, step.supplierBuys, policy.pricing === "auction" ? policy.floor : step.trade];
}
