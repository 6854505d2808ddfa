/** Policies for test streets. They have round prices, and a test can replace each part. */
import {
  type Policy,
  type PriceStep,
  policySignBytes,
  type SignedPolicy,
} from "../../../agent/core/membership/policy.ts";
import { type IntervalIndex, intervalIndex, microCoins, pricePerKwh, wh } from "../../../agent/core/units.ts";
import { secretKeyOf } from "../streets/memoryStreet.ts";
import { signMessage } from "./fixtureSignatures.ts";

/** The prices in micro-coins per kWh at which members trade, the supplier sells and the supplier buys. */
const TEST_PRICES = {
  trade: pricePerKwh(200_000n),
  supplierSells: pricePerKwh(300_000n),
  supplierBuys: pricePerKwh(80_000n),
} as const;

/** Returns a price step that begins at the interval `from`. `prices` replaces the usual prices. */
export function testStep(
  from: number,
  prices: Partial<Record<keyof typeof TEST_PRICES, bigint>> = {},
): PriceStep {
  const changed = Object.entries(prices).map(([name, price]) => [name, pricePerKwh(price)]);
  return { from: intervalIndex(from), ...TEST_PRICES, ...Object.fromEntries(changed) };
}

/** Returns version 1 of a policy, which is in force for a thousand intervals starting at `from`. */
export function testPolicy(from: IntervalIndex | number, changes: Partial<Policy> = {}): Policy {
  return {
    microgridId: "test-street",
    version: 1,
    from: intervalIndex(from),
    to: intervalIndex(from + 1_000),
    pricing: "schedule",
    prices: [testStep(from)],
    floor: pricePerKwh(50_000n),
    cap: pricePerKwh(400_000n),
    feedInLimit: null,
    creditLimit: microCoins(1_000_000_000n),
    creditLimits: [],
    fee: pricePerKwh(3_000n),
    supplierFuel: "grid-mix",
    mixTarget: [
      ["solar", 600],
      ["grid-mix", 400],
    ],
    carbon: { grams: [["grid-mix", 400]], rate: pricePerKwh(50_000n) },
    connectionRatings: [],
    ...changes,
  };
}

/** Signs a policy with the named key, which is the Regulator's by default. */
export function signPolicy(policy: Policy, key = "regulator"): SignedPolicy {
  return { policy, signature: signMessage(secretKeyOf(key), policySignBytes(policy)) };
}

/** Converts a number to Wh. */
export const energyWh = (value: number | bigint) => wh(BigInt(value));
