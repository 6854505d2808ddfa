/**
 * Computes the sums of one street and day from its intervals.
 *
 * @source docs/reference/region/reports.md, "The Regulator's figures"
 */
import { UNDECLARED } from "../../../core/market/provenance.ts";
import { mixTargetAt } from "../../../core/market/tariffSteps.ts";
import type { Policy } from "../../../core/membership/policy.ts";
import { FOSSIL_FUELS } from "../../../core/membership/validatePolicy.ts";
import { energyIn, overlapsOf, QUARTER_HOUR_MS } from "../../../core/region/quarterHours.ts";
import type { TimeRange } from "../days.ts";
import type { StoredInterval, StoredTotals } from "../storedIntervals.ts";
import { ADDED_TOTALS, FUEL_COLUMNS, include, type Sums } from "./daySums.ts";
import { addAt, LOAD, LOAD_WIDTH, packed } from "./packedLoad.ts";

const PERMILLE = 1_000;
/** For each sum of hidden time, a figure of its group. */
const HIDDEN_TIMES = [
  ["generation_hidden_ms", "generated"],
  ["trade_hidden_ms", "traded"],
  ["curtailment_hidden_ms", "curtailed"],
] as const;
const COLUMNS_OF = new Map(FUEL_COLUMNS.map((columns) => [columns.fuel, columns]));

/** What the sums depend on besides the intervals. `currency` is the region's. */
export type DayTerms = TimeRange & { readonly intervalMs: number; readonly currency: string };

export type StreetDay = {
  readonly sums: Sums;
  /** The time of the day for which intervals are stored, with or without totals. */
  readonly storedMs: number;
  /** True if an interval names a policy that the street has not uploaded. */
  readonly lacksPolicy: boolean;
  readonly quarterHours: Uint8Array;
};

/**
 * Sums a day. An interval counts in the day in which it starts, but in every quarter hour that it overlaps.
 *
 * @param intervals all that overlap the day, as `summedIntervals` returns them
 */
export function streetDay(intervals: readonly StoredInterval[], terms: DayTerms): StreetDay {
  const own = intervals.filter(({ startMs }) => startMs >= terms.fromMs);
  const sums: Sums = {};
  for (const interval of own) addInterval(sums, interval, terms);
  if (sums.covered_ms !== undefined) sums.streets = 1n;
  if (sums.withheld_ms !== undefined) sums.withheld_streets = 1n;
  const lacksPolicy = own.some(
    ({ totals, policy }) => policy === null && (totals?.policy_version ?? null) !== null,
  );
  return { sums, lacksPolicy, ...loadOf(intervals, terms) };
}

/** Adds the CO₂ of an interval's fuels. It uses the factors with which the street charges for carbon. */
export function addEmissions(sums: Sums, { fuels, policy }: Pick<StoredInterval, "fuels" | "policy">): void {
  for (const [fuel, energy] of fuels) {
    const isFree = fuel !== UNDECLARED && !FOSSIL_FUELS.includes(fuel);
    const gramsPerKwh = isFree ? 0 : policy?.carbon.grams.find(([name]) => name === fuel)?.[1];
    if (gramsPerKwh === undefined) include(sums, "unrated_wh", energy);
    else include(sums, "co2_mg", energy * BigInt(gramsPerKwh));
  }
}

function addInterval(sums: Sums, interval: StoredInterval, { intervalMs, currency }: DayTerms): void {
  const { totals, fuels, policy } = interval;
  if (totals === null) {
    include(sums, "withheld_ms", BigInt(intervalMs));
    return;
  }
  const coveredMs = BigInt(Math.round(intervalMs * measuredShare(totals)));
  if (totals.measured > 0) include(sums, "covered_ms", coveredMs);
  for (const [column, figure] of HIDDEN_TIMES) if (totals[figure] === null) include(sums, column, coveredMs);
  const bounds = lowerBounds(totals);
  for (const column of ADDED_TOTALS) include(sums, column, BigInt(bounds[column] ?? 0));
  for (const [fuel, energy] of fuels)
    include(sums, COLUMNS_OF.get(fuel)?.energy ?? "fuel_undeclared", energy);
  addEmissions(sums, interval);
  if (policy === null) return;
  addTargets(sums, interval, policy, intervalMs);
  if ((policy.tariff?.currency ?? currency) === currency) addPrices(sums, totals, policy);
}

/** Replaces a hidden generation and consumption by what the other figures prove, so that a sum shows nothing new. */
function lowerBounds(totals: StoredTotals): StoredTotals {
  const traded = totals.traded ?? 0;
  return {
    ...totals,
    generated: totals.generated ?? traded + totals.fed_in + (totals.unsold ?? 0),
    consumed: totals.consumed ?? traded + totals.base_load + (totals.uncovered ?? 0),
  };
}

function addTargets(
  sums: Sums,
  { startMs, fuels }: StoredInterval,
  policy: Policy,
  intervalMs: number,
): void {
  if (policy.mixTarget.length === 0 && (policy.tariff?.mix ?? []).length === 0) return;
  const all = fuels.reduce((sum, [, energy]) => sum + energy, 0n);
  include(sums, "targeted_wh", all);
  for (const [fuel, permille] of mixTargetAt(policy, startMs / intervalMs, intervalMs)) {
    const column = COLUMNS_OF.get(fuel)?.target;
    if (column) include(sums, column, BigInt(permille) * all);
  }
}

function addPrices(sums: Sums, totals: StoredTotals, { floor, cap }: Policy): void {
  if (totals.price === null || totals.traded === null || totals.traded === 0) return;
  const price = BigInt(totals.price);
  const traded = BigInt(totals.traded);
  include(sums, "priced_wh", traded);
  include(sums, "price_by_wh", price * traded);
  include(sums, "floor_by_wh", floor * traded);
  include(sums, "cap_by_wh", cap * traded);
  include(sums, "lowest_price", price);
  include(sums, "highest_price", price);
  if (price === cap) include(sums, "at_cap_wh", traded);
  if (price > cap) include(sums, "above_cap_wh", traded);
  if (price < floor) include(sums, "below_floor_wh", traded);
}

function loadOf(
  intervals: readonly StoredInterval[],
  { fromMs, untilMs, intervalMs }: DayTerms,
): Pick<StreetDay, "storedMs" | "quarterHours"> {
  const load = new Float64Array(((untilMs - fromMs) / QUARTER_HOUR_MS) * LOAD_WIDTH.street);
  let storedMs = 0;
  for (const { startMs, totals } of intervals)
    for (const overlap of overlapsOf(startMs, intervalMs)) {
      const at = (overlap.quarterHour - fromMs / QUARTER_HOUR_MS) * LOAD_WIDTH.street;
      if (at < 0 || at >= load.length) continue;
      storedMs += overlap.toMs - overlap.fromMs;
      const permille = (PERMILLE * (overlap.toMs - overlap.fromMs)) / QUARTER_HOUR_MS;
      if (totals === null) addAt(load, at + LOAD.withheld, permille);
      else {
        addAt(load, at + LOAD.covered, permille * measuredShare(totals));
        addAt(load, at + LOAD.baseLoad, Number(energyIn(overlap, intervalMs, BigInt(totals.base_load))));
        addAt(load, at + LOAD.fedIn, Number(energyIn(overlap, intervalMs, BigInt(totals.fed_in))));
      }
    }
  // A share that is too small to count must still show that the street is in the sum.
  return {
    storedMs,
    quarterHours: packed(load.map((value) => (value > 0 ? Math.max(1, Math.round(value)) : 0))),
  };
}

/** Returns the share of a street's households whose readings are in its totals. */
function measuredShare({ measured, missing }: StoredTotals): number {
  return measured === 0 ? 0 : measured / (measured + missing);
}
