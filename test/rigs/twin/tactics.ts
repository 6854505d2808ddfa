/** The ways in which one home may try to gain by being late, and the limits that it may try to evade. */
import type { Policy } from "../../../agent/core/membership/policy.ts";
import { microCoins, wh } from "../../../agent/core/units.ts";
import { drawFor } from "../sim/draw.ts";
import { homeNames } from "../standstill/plan.ts";
import { DAY_MS, FIRST_INCIDENT, flowOf, HOUR_MS, type Incident, type StreetPlan, streetOf } from "./plan.ts";

export const LIMITS = ["no limit", "a credit limit", "curtailment"] as const;
export type Limit = (typeof LIMITS)[number];

/** A buyer spends about €3 a day, so it reaches this credit limit within two weeks. */
const LOW_CREDIT = microCoins(20_000_000n);
/** A street's panels feed in up to 3 kW. */
const FEED_IN_LIMIT_W = 100;

/** Returns a street in which the limit binds. Its other homes have a quorum without the one that is late. */
export function limitedStreetOf(seed: number, limit: Limit, fixed: Partial<StreetPlan> = {}): StreetPlan {
  const street = streetOf(seed, { homes: homeNames(4), termMax: 4_096, ...fixed });
  const feedInLimit = wh(BigInt((FEED_IN_LIMIT_W * street.intervalMs) / HOUR_MS));
  const terms: Record<Limit, Partial<Policy>> = {
    "no limit": {},
    "a credit limit": { creditLimit: LOW_CREDIT },
    curtailment: street.mode === "grid-tied" ? { feedInLimit } : {},
  };
  return { ...street, terms: terms[limit], obeysOrders: limit === "curtailment" };
}

/** Draws a home and its tactic. Its flows stay the same, unless it misses a curtailment order. */
export function tacticOf(street: StreetPlan, seed: number): readonly Incident[] {
  const draw = drawFor(seed, "tactic");
  const home = draw.one(street.homes);
  const endMs = street.days * DAY_MS;
  const fromMs = draw.integer(FIRST_INCIDENT * street.intervalMs, endMs / 2);
  const times = { home, fromMs, toMs: draw.integer(fromMs + street.intervalMs, endMs + street.intervalMs) };

  const all = Array.from({ length: endMs / street.intervalMs }, (_, interval) => interval);
  const buys = (interval: number) => {
    const { generatedWh, consumedWh } = flowOf(street, home, interval);
    return consumedWh > generatedWh;
  };
  const some = draw.one([all.filter(buys), draw.some(all, Math.ceil(all.length / 3))]);
  const tactics: readonly Incident[] = [
    { kind: "offline", ...times },
    { kind: "offline", ...times, toMs: fromMs + draw.integer(36, 50) * DAY_MS },
    { kind: "switched-off", ...times },
    { kind: "holds-back", ...times, intervals: some },
  ];
  return [tactics[seed % tactics.length]!];
}
