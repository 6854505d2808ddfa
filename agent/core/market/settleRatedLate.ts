/**
 * Settles late energy from protocol version 6 on. The energy is assigned to the intervals with the least
 * favourable prices, but no interval gets more than the connection's rating. Reporting late therefore never
 * pays, and one extreme hour does not set the price of a whole outage.
 *
 * @source docs/reference/protocol/late-energy.md, "Price"
 */

import { ceilDivided, floorDivided, greatest, least } from "../integers.ts";
import type { GenesisBody } from "../membership/genesis.ts";
import { microCoins, pricePerKwh, type Wh } from "../units.ts";
import { type PoliciesOver, type PriceRun, priceRuns, type StepPrice } from "./priceRuns.ts";
import { costOf, worthOf } from "./settle.ts";
import { type LateEnergy, type LateMoney, NO_LATE_MONEY, worstPricesIn } from "./settleLate.ts";

/** `netted` is the further energy that counts as used in the home, in Wh. It has no price. */
export type RatedLateMoney = LateMoney & { readonly netted: bigint };

/** The energy in Wh that is assigned to a price. */
type Portion = { readonly price: bigint; readonly wh: bigint };

/** Returns the least favourable prices that a member can have in one interval. */
export function worstStepPrices(mode: GenesisBody["mode"]): Record<"consumed" | "generated", StepPrice> {
  // On an island, the energy might have stayed unsold.
  const unsold = mode === "islanded" ? [0n] : [];
  return {
    consumed: (step, policy) => greatest(worstPricesIn(policy, [step]).consumed, ...unsold),
    // If the energy was used at home, it saved no more than the supplier's selling price.
    generated: (step, policy) =>
      least(worstPricesIn(policy, [step]).generated, step.supplierSells, ...unsold),
  };
}

/**
 * Prices late energy. No money moves if none of its intervals has a policy.
 *
 * @param late only a main meter has negative amounts, which reverse what its sub-meters settled with the supplier
 * @param rated the energy that the connection can carry in one interval
 */
export function settleRatedLate(
  policiesOver: PoliciesOver,
  mode: GenesisBody["mode"],
  late: LateEnergy,
  rated: Wh,
): RatedLateMoney {
  const { since, from, to } = late;
  const versions = policiesOver(since, to).map(({ version }) => version);
  if (versions.length === 0) return { ...NO_LATE_MONEY, netted: 0n };

  // Consumption fills the most expensive intervals first, and generation those that pay least.
  const worst = worstStepPrices(mode);
  const sorted = (first: number, priceOf: StepPrice, sign: 1 | -1) =>
    priceRuns(policiesOver, first, to, priceOf).toSorted((one, other) =>
      one.price < other.price ? -sign : sign,
    );
  const costs = sorted(from, worst.consumed, -1);
  const earnings = sorted(since, worst.generated, 1);

  // Energy that the home used itself never passed its connection, so it gets no price.
  const netted = worstOwnUse(costs, earnings, late, rated);
  const consumed = late.consumed - netted;
  const generated = late.generated - netted;

  // The prices are rounded against the member. A negative amount is a refund, so its order and its rounding
  // are the other way round.
  const prices = {
    consumed:
      consumed < 0n
        ? meanPrice(
            sorted(from, (step) => step.supplierSells, 1),
            -consumed,
            rated,
            floorDivided,
          )
        : meanPrice(costs, consumed, rated, ceilDivided),
    generated:
      generated < 0n
        ? meanPrice(
            sorted(from, (step) => step.supplierBuys, -1),
            -generated,
            rated,
            ceilDivided,
          )
        : meanPrice(earnings, generated, rated, floorDivided),
  };

  const amount = microCoins(worthOf(generated, prices.generated) - costOf(consumed, prices.consumed));
  return { policyVersion: Math.max(...versions), prices, amount, netted };
}

/**
 * Returns the energy that the home used itself in its least favourable profile. That is the energy that the
 * connection cannot have carried, and every Wh that would otherwise earn more than it costs.
 */
function worstOwnUse(
  costs: readonly PriceRun[],
  earnings: readonly PriceRun[],
  { consumed, generated, since, from, to }: LateEnergy,
  rated: Wh,
): bigint {
  const beyondRating = greatest(
    consumed - rated * BigInt(to - from + 1),
    generated - rated * BigInt(to - since + 1),
  );
  const forced = greatest(0n, least(beyondRating, consumed, generated));

  // The most favourable portions are the last ones. They are paired until buying costs at least as much.
  const bought = portionsOf(costs, consumed - forced, rated);
  const sold = portionsOf(earnings, generated - forced, rated);

  let boughtWh = 0n;
  let soldWh = 0n;
  let gainingWh = 0n;
  for (let buy = bought.pop(), sell = sold.pop(); buy && sell && buy.price < sell.price;) {
    gainingWh = least(boughtWh + buy.wh, soldWh + sell.wh);
    if (boughtWh + buy.wh === gainingWh) [boughtWh, buy] = [gainingWh, bought.pop()];
    if (soldWh + sell.wh === gainingWh) [soldWh, sell] = [gainingWh, sold.pop()];
  }
  return forced + gainingWh;
}

/** Assigns energy to the runs in their order, up to the rating. What they cannot carry gets the first price. */
function portionsOf(runs: readonly PriceRun[], energy: bigint, rated: Wh): Portion[] {
  let left = energy;
  const portions = runs.map(({ price, intervals }) => {
    const wh = least(left, rated * intervals);
    left -= wh;
    return { price, wh };
  });
  return [{ price: runs[0]?.price ?? 0n, wh: left }, ...portions].filter(({ wh }) => wh > 0n);
}

/** Returns the mean price of the energy's portions, or the first price if there is no energy. */
function meanPrice(runs: readonly PriceRun[], energy: bigint, rated: Wh, divided: typeof floorDivided) {
  const weight = greatest(energy, 1n);
  const sum = portionsOf(runs, weight, rated).reduce((total, { price, wh }) => total + price * wh, 0n);
  return pricePerKwh(divided(sum, weight));
}
