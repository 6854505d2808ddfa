/** Draws a street with its power flows and prices, and the incidents of its homes. */
import type { BidRequest } from "../../../agent/api/bids.ts";
import type { Policy, SignedPolicy } from "../../../agent/core/membership/policy.ts";
import { type IntervalIndex, intervalIndex, microCoins, pricePerKwh } from "../../../agent/core/units.ts";
import { signPolicy, testPolicy, testStep } from "../../support/ledger/testPolicy.ts";
import type { Flow } from "../../support/streets/tradingStreet.ts";
import { type Draw, drawFor } from "../sim/draw.ts";
import { homeNames } from "../standstill/plan.ts";

export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;
const WEEK_MS = 7 * DAY_MS;
/** A reading that reaches a block within this time is traded. */
const LATE_MS = 35 * DAY_MS;
/** A gateway follows a clock that is wrong by up to this time without asking anybody. */
const LONGEST_STEP_MS = 16 * HOUR_MS;
/** Nothing happens before this interval, so that the bids and every home's first reading are in a block. */
export const FIRST_INCIDENT = 3;

/** A street, and what its homes do in any case. */
export type StreetPlan = {
  readonly seed: number;
  readonly homes: readonly string[];
  readonly treasurer: string;
  readonly intervalMs: number;
  /** The number of days in which power flows. */
  readonly days: number;
  readonly mode: "grid-tied" | "islanded";
  readonly pricing: "schedule" | "auction";
  readonly termMax: number;
  /** The first interval of each set of prices. */
  readonly priceChanges: readonly number[];
  /** Terms that replace those of every policy. */
  readonly terms: Partial<Policy>;
  /** True if each home obeys the curtailment orders that its gateway has received. */
  readonly obeysOrders: boolean;
};

/** Something that happens to one home. Its times count from the start of the street's first interval. */
export type Incident = { readonly home: string; readonly fromMs: number; readonly toMs: number } & (
  | { readonly kind: "offline" | "switched-off" }
  | { readonly kind: "silent-meter"; readonly role: Role }
  /** The meter is replaced at `fromMs`, and the installer reports that at `toMs` or when the gateway next runs. */
  | { readonly kind: "meter-swap"; readonly role: Role; readonly startWh: number }
  | { readonly kind: "wrong-clock"; readonly aheadMs: number }
  /** The gateway votes, but keeps its readings of these intervals to itself. */
  | { readonly kind: "holds-back"; readonly intervals: readonly number[] }
);

type Role = "generation" | "consumption";

/** Returns the street of a seed. Most streets have long intervals, because each interval costs the same CPU time. */
export function streetOf(seed: number, fixed: Partial<StreetPlan> = {}): StreetPlan {
  const draw = drawFor(seed, "street");
  const drawnMs = draw.one([8, 12, 12, 24, 24, 24]) * HOUR_MS;
  const { intervalMs = drawnMs, days = 30, homes = homeNames(draw.one([3, 4, 4, 4, 5])) } = fixed;
  const intervals = (days * DAY_MS) / intervalMs;
  const changes = Array.from({ length: draw.integer(1, 3) }, () => draw.integer(1, intervals - 1));
  return {
    seed,
    homes,
    intervalMs,
    days,
    treasurer: draw.one(homes),
    mode: draw.chance(0.2) ? "islanded" : "grid-tied",
    pricing: draw.chance(0.3) ? "auction" : "schedule",
    termMax: draw.one([7, 96]),
    priceChanges: [...new Set([0, ...changes])].sort((one, other) => one - other),
    terms: {},
    obeysOrders: false,
    ...fixed,
  };
}

/** Returns a home's energy in an interval. Every week is the same, and the homes with an odd number have panels. */
export function flowOf({ seed, intervalMs, days }: StreetPlan, home: string, interval: number): Flow {
  const atMs = interval * intervalMs;
  if (atMs >= days * DAY_MS) return { generatedWh: 0, consumedWh: 0 };

  const draw = drawFor(seed, `flow of ${home} at ${atMs % WEEK_MS}`);
  const sun = Math.max(0, -Math.cos((2 * Math.PI * (atMs + 0.75 * intervalMs)) / DAY_MS));
  const peakW = Number(home.slice(3)) % 2 === 1 ? 2_500 : 0;
  const energyWh = (powerW: number) => Math.round((powerW * intervalMs) / HOUR_MS);
  return {
    consumedWh: energyWh(draw.within(100, 1_000)),
    generatedWh: energyWh(peakW * Math.max(sun, intervalMs / (2 * DAY_MS)) * draw.within(0.1, 1)),
  };
}

/** Returns one policy for each change of prices. In each of them, the prices differ by the time of the week. */
export function policiesOf(plan: StreetPlan, first: IntervalIndex): readonly SignedPolicy[] {
  const draw = drawFor(plan.seed, "prices");
  const stepMs = Math.max(plan.intervalMs, 6 * HOUR_MS);
  const stepAt = (_: unknown, step: number) => {
    const { from: _from, ...prices } = testStep(first, {
      trade: BigInt(draw.integer(120_000, 240_000)),
      supplierSells: BigInt(draw.integer(250_000, 390_000)),
      supplierBuys: BigInt(draw.integer(50_000, 110_000)),
    });
    return { minute: (step * stepMs) / MINUTE_MS, ...prices };
  };

  return plan.priceChanges.map((change, place) => {
    const from = intervalIndex(first + change);
    const next = plan.priceChanges[place + 1] ?? change + (300 * DAY_MS) / plan.intervalMs;
    return signPolicy(
      testPolicy(from, {
        version: place + 1,
        to: intervalIndex(first + next),
        pricing: plan.pricing,
        fee: pricePerKwh(BigInt(draw.integer(0, 5_000))),
        creditLimit: microCoins(10n ** 12n),
        mixTarget: [],
        prices: [],
        tariff: {
          currency: "EUR",
          supplierPaidBy: "street",
          timeZone: "UTC",
          offsets: [{ from, minutes: 0 }],
          week: Array.from({ length: WEEK_MS / stepMs }, stepAt),
          mix: [],
          dated: null,
        },
        ...plan.terms,
      }),
    );
  });
}

/** Returns the bids of an auction. Some of them expire during the month. */
export function bidsOf(plan: StreetPlan, first: IntervalIndex): readonly (readonly [string, BidRequest])[] {
  if (plan.pricing !== "auction") return [];

  const draw = drawFor(plan.seed, "bids");
  const intervals = (plan.days * DAY_MS) / plan.intervalMs;
  return plan.homes.map((name, place) => {
    const side = place % 2 === 0 ? "sell" : "buy";
    const limit = side === "sell" ? draw.integer(60_000, 200_000) : draw.integer(180_000, 380_000);
    const to = draw.chance(0.5) ? first + draw.integer(FIRST_INCIDENT, intervals) : null;
    const capWh = Math.round((draw.integer(200, 1_500) * plan.intervalMs) / HOUR_MS);
    return [name, { side, limit: `${limit}`, capWh, from: null, to, area: null, fuel: null }];
  });
}

/**
 * Draws the network outages of each home independently. They may overlap, and together they end early enough for the
 * next block to come within 35 days of the first missed interval.
 */
export function outagesOf(plan: StreetPlan, seed: number): readonly Incident[] {
  return plan.homes.flatMap((home, place) => {
    const draw = drawFor(seed, `outages of ${home}`);
    const isSureToFail = place === seed % plan.homes.length;
    const count = Math.max(Number(isSureToFail), draw.one([0, 0, 1, 1, 2, 3]));
    const times = Array.from({ length: count }, () => timesOf(plan, draw, LATE_MS));
    const latestMs = Math.min(...times.map(({ fromMs }) => fromMs)) + LATE_MS - 2 * plan.intervalMs;
    return times.map(
      ({ fromMs, toMs }): Incident => ({ kind: "offline", home, fromMs, toMs: Math.min(toMs, latestMs) }),
    );
  });
}

/** Draws each home's restarts, silent meters, meter swaps and wrong clocks. Half of them begin inside another incident. */
export function mishapsOf(plan: StreetPlan, seed: number): readonly Incident[] {
  const outages = outagesOf(plan, seed);
  return plan.homes.flatMap((home) => {
    const draw = drawFor(seed, `mishaps of ${home}`);
    const own = outages.filter((outage) => outage.home === home);
    const times = (longestMs: number) => {
      const around = own.length > 0 && draw.chance(0.5) ? draw.one(own) : undefined;
      return { home, ...timesOf(plan, draw, longestMs, around) };
    };
    const role = () => draw.one(["generation", "consumption"] as const);

    for (let count = draw.integer(0, 2); count > 0; count -= 1)
      own.push({ kind: "switched-off", ...times(10 * DAY_MS) });
    if (draw.chance(0.3)) own.push({ kind: "silent-meter", role: role(), ...times(5 * DAY_MS) });
    if (draw.chance(0.4))
      own.push({
        kind: "meter-swap",
        role: role(),
        startWh: draw.one([0, 7_500, 9_000_000]),
        ...times(5 * DAY_MS),
      });
    if (draw.chance(0.4)) {
      const sizeMs = draw.chance(0.5)
        ? draw.integer(1, 15) * HOUR_MS
        : draw.integer(MINUTE_MS, LONGEST_STEP_MS);
      own.push({ kind: "wrong-clock", aheadMs: draw.one([1, 1, -1]) * sizeMs, ...times(5 * DAY_MS) });
    }
    if (draw.chance(0.3)) own.push({ kind: "switched-off", ...times(plan.intervalMs) });
    return own;
  });
}

/** An incident begins while power flows. It is as often a few intervals long as it is of any length. */
function timesOf(plan: StreetPlan, draw: Draw, longestMs: number, around?: Incident) {
  const endMs = plan.days * DAY_MS;
  const fromMs = draw.integer(
    Math.min(around?.fromMs ?? FIRST_INCIDENT * plan.intervalMs, endMs),
    Math.min(around?.toMs ?? endMs, endMs),
  );
  const mostMs = Math.min(longestMs, draw.chance(0.5) ? 6 * plan.intervalMs : 1.2 * endMs);
  return { fromMs, toMs: fromMs + draw.integer(MINUTE_MS / 2, mostMs) };
}
