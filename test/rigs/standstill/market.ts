/** The power flows, prices and bids of a planned street. They are the same with and without the standstill. */
import type { BidRequest } from "../../../agent/api/bids.ts";
import type { Policy, SignedPolicy } from "../../../agent/core/membership/policy.ts";
import { type IntervalIndex, intervalIndex, microCoins } from "../../../agent/core/units.ts";
import { signPolicy, testPolicy, testStep } from "../../support/ledger/testPolicy.ts";
import type { Flow } from "../../support/streets/tradingStreet.ts";
import { drawFor } from "../sim/draw.ts";
import { homeNames, INTERVALS_BEFORE, INTERVALS_PER_DAY, type StreetPlan } from "./plan.ts";

/** A buyer spends about 55,000 µcoin in an interval, so it reaches this credit limit in the second half of a run. */
const LOW_CREDIT_PER_INTERVAL = 35_000n;

/** Returns each home's flows, by interval. The first home that is not balanced sells, and the second buys. */
export function flowsOf({ seed, homes, intervals, balancedHome }: StreetPlan) {
  const traders = homeNames(homes).filter((name) => name !== balancedHome);
  const flows = new Map<string, readonly Flow[]>();
  for (const name of homeNames(homes)) {
    const draw = drawFor(seed, `flows of ${name}`);
    const peakWh = [1_500, 0][traders.indexOf(name)] ?? draw.one([0, 600, 1_500]);
    const flowIn = (interval: number): Flow => {
      // The street begins in the morning, so that even a short standstill has trades.
      const sun = Math.max(0, Math.sin((2 * Math.PI * (interval + 8)) / INTERVALS_PER_DAY));
      const consumedWh = draw.integer(20, 400);
      const generatedWh = Math.round(peakWh * sun * draw.within(0.5, 1));
      return { generatedWh: name === balancedHome ? consumedWh : generatedWh, consumedWh };
    };
    flows.set(
      name,
      Array.from({ length: intervals }, (_, interval) => flowIn(interval)),
    );
  }
  return flows;
}

/** Returns the policy of the genesis. */
export function policyOf(plan: StreetPlan, first: IntervalIndex): SignedPolicy {
  return signPolicy(
    testPolicy(first, {
      to: intervalIndex(first + plan.intervals + 1_000),
      pricing: plan.market === "auction" ? "auction" : "schedule",
      creditLimit: microCoins(
        plan.hasLowCredit ? BigInt(plan.intervals) * LOW_CREDIT_PER_INTERVAL : 10n ** 12n,
      ),
      ...(plan.market === "time-of-use" && weeklyPrices(plan, first)),
    }),
  );
}

/** Returns the bids that the homes place before the standstill. Some of them expire during it. */
export function bidsOf(plan: StreetPlan, first: IntervalIndex): readonly (readonly [string, BidRequest])[] {
  if (plan.market !== "auction") return [];

  const draw = drawFor(plan.seed, "bids");
  return homeNames(plan.homes).map((name, place) => {
    const side = place % 2 === 0 ? "sell" : "buy";
    const limit = side === "sell" ? draw.integer(60_000, 200_000) : draw.integer(180_000, 380_000);
    const to = draw.chance(0.5) ? first + draw.integer(INTERVALS_BEFORE + 1, plan.intervals) : null;
    const capWh = draw.integer(100, 1_000);
    return [name, { side, limit: `${limit}`, capWh, from: null, to, area: null, fuel: null }];
  });
}

/** The prices change every hour of the week. */
function weeklyPrices({ seed }: StreetPlan, first: IntervalIndex): Partial<Policy> {
  const draw = drawFor(seed, "prices");
  const week = Array.from({ length: 7 * 24 }, (_, hour) => {
    const { from: _from, ...prices } = testStep(first, {
      trade: BigInt(draw.integer(120_000, 240_000)),
      supplierSells: BigInt(draw.integer(250_000, 390_000)),
      supplierBuys: BigInt(draw.integer(50_000, 110_000)),
    });
    return { minute: 60 * hour, ...prices };
  });

  return {
    prices: [],
    tariff: {
      currency: "EUR",
      supplierPaidBy: draw.one(["homes", "street"] as const),
      timeZone: "UTC",
      offsets: [{ from: first, minutes: 0 }],
      week,
      mix: [],
      dated: null,
    },
  };
}
