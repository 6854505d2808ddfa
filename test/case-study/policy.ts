/**
 * The policy of the case study. The paper names no price, so we chose the prices, fee, credit limit and issued amount.
 */
import type { Policy, PriceStep } from "../../agent/core/membership/policy.ts";
import {
  type IntervalIndex,
  intervalIndex,
  type MicroCoins,
  microCoins,
  pricePerKwh,
} from "../../agent/core/units.ts";

/** What the GridAdmin issues to each DEP in block 1. */
export const ISSUED: MicroCoins = microCoins(100_000_000n);
/** This is more than any member spends in a run, so the limit never excludes a buyer. */
const CREDIT_LIMIT = 1_000_000_000n;
const HOURS_PER_DAY = 24;
/** The length of the longest run. */
const DAYS = 4;
/**
 * The price between members from an hour of the day onwards, in micro-coins per kWh. The prices are odd, so that
 * rounding is visible.
 */
const TARIFF = [
  { t: 1, trade: 104_500n },
  { t: 7, trade: 151_300n },
  { t: 18, trade: 203_900n },
  { t: 22, trade: 118_700n },
] as const;
const SUPPLIER = { supplierSells: pricePerKwh(300_000n), supplierBuys: pricePerKwh(50_000n) } as const;

/** Returns the unsigned policy for the genesis, which applies from the interval `from`. */
export function casePolicy(microgridId: string, from: IntervalIndex): Policy {
  return {
    microgridId,
    version: 1,
    from,
    to: intervalIndex(from + DAYS * HOURS_PER_DAY),
    pricing: "schedule",
    prices: Array.from({ length: DAYS }, (_, day) => TARIFF.map((step) => stepOf(day, step))).flat(),
    floor: pricePerKwh(50_000n),
    cap: pricePerKwh(300_000n),
    feedInLimit: null,
    creditLimit: microCoins(CREDIT_LIMIT),
    creditLimits: [],
    fee: pricePerKwh(1_250n),
    supplierFuel: "grid-mix",
    mixTarget: [["solar", 1_000]],
    carbon: { grams: [["grid-mix", 400]], rate: pricePerKwh(50_000n) },
    connectionRatings: [],
  };
}

function stepOf(day: number, { t, trade }: (typeof TARIFF)[number]): PriceStep {
  return { from: intervalIndex(day * HOURS_PER_DAY + t), trade: pricePerKwh(trade), ...SUPPLIER };
}
