/**
 * Recomputes the operator's rule from the readings in its own file, and compares purchases with sales.
 *
 * @source docs/reference/schemes.md, "The allocation"
 */

import type { AllocationFinding, ReconciliationView } from "../../../api/printed/reconciliation.ts";
import { mapPausably, type Pausable } from "../../../base/pausable.ts";
import type { PointSeries } from "../operatorFile.ts";
import { allocatorOf, type FixedShare } from "../schemes/allocator.ts";
import { total } from "../schemes/proportional.ts";
import type { Scheme } from "../schemes/schemes.ts";
import { type PriceAt, totalAmount, wholeWh, worthAt } from "./stake.ts";
import { type Day, longestIntervalMs, stepsOf, sumsIn, type TimeSpan } from "./steps.ts";

/** Files give kWh with three decimals or more, or with two. A value may be rounded by its last digit. */
const ROUNDING_MILLI_WH = { fine: 1_000, coarse: 10_000 } as const;
/** In a sum of many rounded values, purchases and sales may differ by this share. */
export const BALANCE_TOLERANCE = 0.001;
const MAX_POINTS_LISTED = 5;
/** The pauses for items that each have hundreds of values, such as a series or an interval of all points. */
const FEW = { every: 16 };

export type AllocationInput = {
  readonly series: readonly PointSeries[];
  readonly scheme: Scheme;
  /** The registered fixed shares, by metering point. */
  readonly shares?: readonly FixedShare[];
  readonly priceAt: PriceAt;
};

/** One interval. The lists have a value for each series, which is 0 where the file has none. */
type Interval = {
  readonly atMs: number;
  readonly official: readonly number[];
  readonly expected: readonly number[] | null;
  readonly hasGap: boolean;
  readonly isEmpty: boolean;
};

type Difference = Pick<AllocationFinding, "isUnbalanced" | "purchasesDiffer"> & { readonly milliWh: number };

/** Returns the finding of each day that differs. `memberOf` names the member that has a metering point. */
export function* checkAllocation(
  input: AllocationInput,
  days: readonly Day[],
  memberOf: (point: string) => string | null,
): Pausable<
  Pick<ReconciliationView, "rule" | "uncheckedIntervals"> & {
    readonly findings: readonly AllocationFinding[];
    /** The dates that have an unchecked interval. */
    readonly uncheckedDates: ReadonlySet<string>;
  }
> {
  // The rule cannot be recomputed from longer intervals than its own, so only the totals of each day are compared.
  const longest = yield* mapPausably(input.series, longestIntervalMs, FEW);
  const isDaily = longest.some((ms) => ms > input.scheme.intervalMs);
  const rule = isDaily ? "no-readings" : ruleOf(input);
  const intervalsOf = yield* intervalReader(input, rule === "proportional" || rule === "fixed", isDaily);
  const differenceOf = differenceFinder(input, isDaily);
  let uncheckedIntervals = 0;
  const uncheckedDates = new Set<string>();
  const findings: AllocationFinding[] = [];
  for (const [at, day] of days.entries()) {
    const all = yield* mapPausably(
      yield* intervalsOf(day),
      (interval) => ({ ...interval, ...differenceOf(interval) }),
      FEW,
    );
    // The operator may have used the values that the file lacks.
    const unchecked = all.filter(({ isEmpty, hasGap, milliWh }) => isEmpty || (hasGap && milliWh > 0));
    uncheckedIntervals += unchecked.length;
    if (unchecked.length > 0) uncheckedDates.add(day.date);
    const differing = all.filter(({ hasGap, milliWh }) => !hasGap && milliWh > 0);
    if (differing.length > 0) findings.push(findingOf(input, day, differing, memberOf));
    yield [at + 1, days.length];
  }
  return { rule, uncheckedIntervals, uncheckedDates, findings };
}

function ruleOf({ series, scheme, shares = [] }: AllocationInput): ReconciliationView["rule"] {
  if (series.every(({ metered }) => metered === null)) return "no-readings";
  if (shares.length > 0 && scheme.fixed !== null) return "fixed";
  return scheme.rule === "fixed" ? "no-shares" : "proportional";
}

function* intervalReader(
  input: AllocationInput,
  isRecomputed: boolean,
  isDaily: boolean,
): Pausable<(day: Day) => Pausable<readonly Interval[]>> {
  const { series, scheme } = input;
  const recompute = recomputer(input);
  const memberships = yield* mapPausably(series, membershipOf, FEW);
  return function* (day) {
    const steps = isDaily
      ? { ...day, stepMs: day.toMs - day.fromMs, count: 1 }
      : stepsOf(day, scheme.intervalMs);
    const shared = yield* mapPausably(series, (one) => sumsIn(steps, one.edgesMs, one.shared));
    const readings = yield* mapPausably(series, (one) =>
      sumsIn(steps, one.edgesMs, one.eligible ?? one.metered),
    );
    const intervalAt = (_: unknown, step: number): Interval => {
      const atMs = steps.fromMs + step * steps.stepMs;
      const column = (rows: readonly number[][]) => rows.map((row) => row[step] ?? Number.NaN);
      const official = column(shared);
      const read = column(readings);
      const lacks = (values: readonly number[]) =>
        memberships.some(({ fromMs, toMs }, at) => fromMs <= atMs && atMs < toMs && Number.isNaN(values[at]));
      const known = (values: readonly number[]) => values.map((value) => value || 0);
      return {
        atMs,
        official: known(official),
        // Purchases must equal sales even where a reading is missing.
        expected: isRecomputed && !lacks(read) ? recompute(known(read)) : null,
        hasGap: lacks(official),
        isEmpty: official.every(Number.isNaN) || (isRecomputed && lacks(read)),
      };
    };
    return yield* mapPausably(Array.from({ length: steps.count }), intervalAt, FEW);
  };
}

/** Returns the function from the reading of each series to its shared energy. */
function recomputer({ series, scheme, shares = [] }: AllocationInput) {
  const points = [...new Set(series.map(({ point }) => point))];
  const places = series.map(({ point, direction }) => ({
    at: points.indexOf(point),
    isBuyer: direction === "consumption",
  }));
  const allocate = allocatorOf(scheme, points, { shares });
  return (readings: readonly number[]): readonly number[] => {
    const imports = points.map(() => 0);
    const exports = points.map(() => 0);
    for (const [one, { at, isBuyer }] of places.entries())
      (isBuyer ? imports : exports)[at] = Math.max(0, readings[one] ?? 0);
    const { bought, sold } = allocate({ imports, exports });
    return places.map(({ at, isBuyer }) => (isBuyer ? bought : sold)[at] ?? 0);
  };
}

/** A point takes part from its first value to its last. */
function membershipOf({ edgesMs, shared, metered }: PointSeries): TimeSpan {
  const hasValue = (value: number, at: number) =>
    !Number.isNaN(value) || !Number.isNaN(metered?.[at] ?? Number.NaN);
  const first = shared.findIndex(hasValue);
  const last = shared.findLastIndex(hasValue);
  return { fromMs: edgesMs[first] ?? Infinity, toMs: edgesMs[last + 1] ?? 0 };
}

/** Returns the function that gives the energy by which an interval differs, or 0 if rounding explains it. */
function differenceFinder({ series, scheme }: AllocationInput, isDaily: boolean) {
  const { fine, coarse } = ROUNDING_MILLI_WH;
  const isCoarse = series.every(({ shared }) => shared.every((value) => !(Math.round(value) % coarse)));
  // A rule that rounds to the file's last digit leaves nothing more to round.
  const rounding = isCoarse && scheme.fixed?.stepMilliWh !== coarse ? coarse : fine;
  return ({ official, expected }: Interval): Difference => {
    const [bought, sold] = sidesOf(series, official);
    const rounded = official.filter((value, at) => value !== 0 || expected?.[at] !== 0).length;
    const isUnbalanced =
      Math.abs(bought - sold) >
      (rounded * rounding) / 2 + (isDaily ? BALANCE_TOLERANCE * Math.max(bought, sold) : 0);
    const offRule = (expected ?? []).map((value, at) => Math.abs(value - (official[at] ?? 0)));
    const differs = isUnbalanced || offRule.some((difference) => difference > rounding);
    return {
      isUnbalanced,
      purchasesDiffer: offRule.some((one, at) => one > rounding && series[at]?.direction === "consumption"),
      milliWh: differs ? Math.max(Math.abs(bought - sold), ...sidesOf(series, offRule)) : 0,
    };
  };
}

function sidesOf(
  series: readonly PointSeries[],
  values: readonly number[],
): readonly [bought: number, sold: number] {
  const bought = total(values.filter((_, at) => series[at]?.direction === "consumption"));
  return [bought, total(values) - bought];
}

function findingOf(
  { series, priceAt }: AllocationInput,
  { date }: Day,
  intervals: readonly (Interval & Difference)[],
  memberOf: (point: string) => string | null,
): AllocationFinding {
  const sums = (key: "official" | "expected") =>
    series.map((_, at) => total(intervals.map((interval) => interval[key]?.[at] ?? 0)));
  const official = sums("official");
  const expected = sums("expected");
  const [bought, sold] = sidesOf(series, official);
  const isRecomputed = intervals.every((interval) => interval.expected !== null);
  const points = series.map(({ point, direction }, at) => ({
    point,
    direction,
    member: memberOf(point),
    officialWh: wholeWh(official[at] ?? 0),
    expectedWh: wholeWh(expected[at] ?? 0),
  }));
  const distance = ({ officialWh, expectedWh }: (typeof points)[number]) => Math.abs(officialWh - expectedWh);
  return {
    kind: "allocation",
    date,
    energyWh: wholeWh(total(intervals.map(({ milliWh }) => milliWh))),
    amount: totalAmount(intervals.map(({ atMs, milliWh }) => worthAt(priceAt, atMs, milliWh))),
    intervals: intervals.length,
    boughtWh: wholeWh(bought),
    soldWh: wholeWh(sold),
    expectedWh: isRecomputed ? wholeWh(sidesOf(series, expected)[0]) : null,
    isUnbalanced: intervals.some(({ isUnbalanced }) => isUnbalanced),
    purchasesDiffer: intervals.some(({ purchasesDiffer }) => purchasesDiffer),
    points: points
      .filter((point) => isRecomputed && distance(point) > 0)
      .sort((one, other) => distance(other) - distance(one))
      .slice(0, MAX_POINTS_LISTED),
  };
}
