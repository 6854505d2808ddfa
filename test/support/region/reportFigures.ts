/**
 * Calculates the reports' figures from the blocks of simulated streets, by the manual's definitions. It shares no
 * code with the service, and takes local time from `Intl` alone.
 */
import type { Group } from "../../../agent/core/ledger/settlement/exposure.ts";
import type { Policy } from "../../../agent/core/membership/policy.ts";
import type { Figures } from "../../../agent/region/reports/reportsApi.ts";
import type { SimulatedStreet } from "../../../agent/region/simulation/simulatedStreet.ts";
import { QUARTER_MS } from "../base/quarterMs.ts";
import { TEST_SETTINGS } from "./testRegion.ts";

const FUELS = ["solar", "wind", "hydro", "biogas", "diesel", "battery", "grid-mix", "undeclared"] as const;
const LOCAL = new Intl.DateTimeFormat("sv-SE", {
  timeZone: TEST_SETTINGS.timeZone,
  dateStyle: "short",
  timeStyle: "short",
});

type Interval = ReturnType<typeof intervalsOf>[number];

/** Returns the Regulator's figures of the intervals that start on the days `[from, to)`. */
export function calculatedFigures(
  streets: readonly SimulatedStreet[],
  from: string,
  to: string,
): Figures | null {
  const all = streets.flatMap(intervalsOf).filter(({ day }) => from <= day && day < to);
  if (all.length === 0) return null;
  const sum = (of: (one: Interval) => bigint | number) =>
    all.reduce((total, one) => total + Number(of(one)), 0);
  const whOf = ({ fuels }: Interval, fuel: string) => Number(fuels.find(([name]) => name === fuel)?.[1] ?? 0);
  const mixed = (one: Interval) => FUELS.reduce((total, fuel) => total + whOf(one, fuel), 0);
  const mix = FUELS.flatMap((fuel) => {
    const wh = sum((one) => whOf(one, fuel));
    const weighted = sum((one) => (one.target.get(fuel) ?? 0) * mixed(one));
    const targetPermille = all.some(({ target }) => target.has(fuel))
      ? Math.floor(weighted / sum(mixed))
      : null;
    const permille = Math.floor((1_000 * wh) / sum(mixed));
    return wh === 0 && targetPermille === null ? [] : [{ fuel, wh, permille, targetPermille }];
  });
  const mg = sum((one) =>
    one.policy.carbon.grams.reduce((total, [fuel, grams]) => total + grams * whOf(one, fuel), 0),
  );
  const hidden = (group: Group) =>
    Math.ceil(
      (1_000 * sum((one) => (one.hidden.includes(group) ? one.intervalMs : 0))) /
        sum((one) => one.intervalMs),
    );
  return {
    generatedWh: sum((one) => one.generated),
    consumedWh: sum((one) => one.consumed),
    tradedWh: sum((one) => one.traded),
    baseLoadWh: sum((one) => one.baseLoad),
    fedInWh: sum((one) => one.fedIn),
    uncoveredWh: sum((one) => one.uncovered),
    unsoldWh: sum((one) => one.unsold),
    curtailedWh: sum((one) => one.curtailed),
    orders: sum((one) => one.orders),
    complied: sum((one) => one.complied),
    exceeded: sum((one) => one.exceeded),
    hidden: {
      generationPermille: hidden("generation"),
      tradePermille: hidden("trade"),
      curtailmentPermille: hidden("orders"),
    },
    mix,
    prices: pricesOf(all.filter(({ traded }) => traded > 0n)),
    co2: { grams: Math.floor(mg / 1_000), gramsPerKwh: Math.floor(mg / sum(mixed)), unratedWh: 0 },
  };
}

/** Returns the base load and the feed-in of each quarter hour, by its start in ISO 8601. */
export function calculatedLoad(streets: readonly SimulatedStreet[]): ReadonlyMap<string, readonly number[]> {
  const load = new Map<string, readonly number[]>();
  for (const { startMs, intervalMs, baseLoad, fedIn } of streets.flatMap(intervalsOf)) {
    const until = (wh: bigint, atMs: number) =>
      Math.floor((Number(wh) * Math.min(intervalMs, Math.max(0, atMs - startMs))) / intervalMs);
    for (let at = startMs - (startMs % QUARTER_MS); at < startMs + intervalMs; at += QUARTER_MS) {
      const key = new Date(at).toISOString();
      const parts = [baseLoad, fedIn].map((wh) => until(wh, at + QUARTER_MS) - until(wh, at));
      load.set(
        key,
        parts.map((part, place) => part + (load.get(key)?.[place] ?? 0)),
      );
    }
  }
  return load;
}

function intervalsOf({ blocks, plan: { intervalMs }, state }: SimulatedStreet) {
  return blocks.map(({ header, proof }) => {
    const { totals, terms } = proof!.intervals[0]!;
    const startMs = header.from * intervalMs;
    const [day = "", time = ""] = LOCAL.format(startMs).split(" ");
    const minute = Number(time.slice(0, 2)) * 60 + Number(time.slice(3));
    const policy: Policy = state.policies.find((one) => one.policy.version === totals.policyVersion)!.policy;
    const byTime = policy.tariff?.mix.filter((entry) => entry.minute <= minute).at(-1);
    const target = new Map<string, number>(byTime?.target ?? policy.mixTarget);
    return { ...totals, hidden: terms!.hidden, startMs, intervalMs, day, policy, target };
  });
}

function pricesOf(all: readonly Interval[]): Figures["prices"] {
  if (all.length === 0) return null;
  const whOf = (some: readonly Interval[]) => some.reduce((sum, { traded }) => sum + Number(traded), 0);
  const mean = (of: (one: Interval) => bigint) =>
    String(all.reduce((sum, one) => sum + of(one) * one.traded, 0n) / BigInt(whOf(all)));
  const prices = all.map(({ price }) => Number(price));
  return {
    pricedWh: whOf(all),
    lowestMicroPerKwh: String(Math.min(...prices)),
    meanMicroPerKwh: mean(({ price }) => price!),
    highestMicroPerKwh: String(Math.max(...prices)),
    floorMicroPerKwh: mean(({ policy }) => policy.floor),
    capMicroPerKwh: mean(({ policy }) => policy.cap),
    atCapWh: whOf(all.filter(({ price, policy }) => price === policy.cap)),
    aboveCapWh: whOf(all.filter(({ price, policy }) => price! > policy.cap)),
    belowFloorWh: whOf(all.filter(({ price, policy }) => price! < policy.floor)),
  };
}
