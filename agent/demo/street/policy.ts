/** The policy of the demo's street: time-of-use prices, a small fee and a carbon price. */

import { NO_CREDIT_LIMITS } from "../../config/policy/sharingTerms.ts";
import { NEWEST_PROTOCOL_VERSION, SINCE } from "../../core/membership/contracts.ts";
import type { Policy, PriceStep } from "../../core/membership/policy.ts";
import { type IntervalIndex, intervalIndex, microCoins, pricePerKwh } from "../../core/units.ts";
import { FIRST_HOUR } from "../../input/timeLapse.ts";
import { DEMO_MICROGRID_ID, METERED_SECONDS_PER_INTERVAL } from "./street.ts";

/** The currency of the showcase and of the playable street. */
export const SHOWCASE_CURRENCY = "EUR";

/** Number of simulated days for which the policy is valid. */
const DAYS = 90;
const INTERVALS_PER_HOUR = 3600 / METERED_SECONDS_PER_INTERVAL;
const HOURS_PER_DAY = 24;
/**
 * Prices from each hour of the day onwards, in millionths of a ledger unit per kWh. They resemble European
 * household prices if one unit is one euro.
 */
const TARIFF = [
  { hour: 0, trade: 130_000n, supplierSells: 220_000n, supplierBuys: 70_000n },
  { hour: 6, trade: 180_000n, supplierSells: 300_000n, supplierBuys: 80_000n },
  { hour: 17, trade: 230_000n, supplierSells: 380_000n, supplierBuys: 90_000n },
  { hour: 21, trade: 150_000n, supplierSells: 260_000n, supplierBuys: 75_000n },
] as const;
/** A thousand ledger units, which no household reaches during a demo. */
const CREDIT_LIMIT = 1_000_000_000n;

/** Returns the unsigned policy that starts at interval `from`. */
export function demoPolicy(from: IntervalIndex): Policy {
  return {
    microgridId: DEMO_MICROGRID_ID,
    version: 1,
    from,
    to: intervalIndex(from + DAYS * HOURS_PER_DAY * INTERVALS_PER_HOUR),
    pricing: "schedule",
    prices: stepsFrom(from),
    floor: pricePerKwh(70_000n),
    cap: pricePerKwh(380_000n),
    feedInLimit: null,
    creditLimit: microCoins(CREDIT_LIMIT),
    creditLimits: [],
    fee: pricePerKwh(2_000n),
    supplierFuel: "grid-mix",
    mixTarget: [
      ["solar", 400],
      ["wind", 250],
      ["hydro", 200],
      ["grid-mix", 150],
    ],
    carbon: {
      grams: [
        ["diesel", 800],
        ["grid-mix", 380],
      ],
      rate: pricePerKwh(50_000n),
    },
    connectionRatings: [],
  };
}

/**
 * Returns the same prices in euros, for a registered community. The policy keeps its price
 * steps, because weekly prices would follow the real clock instead of the time-lapse.
 */
export function showcasePolicy(from: IntervalIndex, protocolVersion = NEWEST_PROTOCOL_VERSION): Policy {
  const community = { isRegistered: true, networkCharge: pricePerKwh(0n) };
  const offsets = [{ from, minutes: 0 }];
  return {
    ...demoPolicy(from),
    ...NO_CREDIT_LIMITS,
    carbon: { grams: [], rate: pricePerKwh(0n) },
    tariff: {
      currency: SHOWCASE_CURRENCY,
      supplierPaidBy: "homes",
      timeZone: "UTC",
      offsets,
      week: [],
      mix: [],
      dated: null,
      ...(protocolVersion >= SINCE.communities && { community }),
    },
  };
}

/**
 * Returns the price schedule. The first interval begins at `FIRST_HOUR` of the simulated day, not at
 * midnight.
 */
function stepsFrom(from: IntervalIndex): readonly PriceStep[] {
  const changes = Array.from({ length: DAYS + 1 }, (_, day) =>
    TARIFF.map(({ hour, ...prices }) => ({
      at: (day * HOURS_PER_DAY + hour - FIRST_HOUR) * INTERVALS_PER_HOUR,
      prices,
    })),
  ).flat();
  const first = changes.findLastIndex(({ at }) => at <= 0);
  return changes
    .slice(first)
    .filter(({ at }) => at < DAYS * HOURS_PER_DAY * INTERVALS_PER_HOUR)
    .map(({ at, prices }) => ({
      from: intervalIndex(from + Math.max(0, at)),
      trade: pricePerKwh(prices.trade),
      supplierSells: pricePerKwh(prices.supplierSells),
      supplierBuys: pricePerKwh(prices.supplierBuys),
    }));
}
