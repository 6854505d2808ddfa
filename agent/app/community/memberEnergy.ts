/**
 * Gives each member the operator's values of its metering points, and finds what prevents a bill.
 *
 * @source docs/reference/community.md, "Checks"
 */

import type { Doubt } from "../../api/printed/community.ts";
import { groupsOf } from "../../base/groupsOf.ts";
import type { CommunityFile, Holding } from "../../config/stored/communityFile.ts";
import { kwhText } from "../../core/units.ts";
import { msg } from "../../input/message.ts";
import { QUALITIES } from "../operator/operatorFile.ts";
import { BALANCE_TOLERANCE } from "../operator/reconcile/checkAllocation.ts";
import { type DaySpan, dateOfDay, dayNumber, overlapOf, overlaps, spanText } from "./days.ts";
import type { OperatorValues, Series, Value } from "./operatorValues.ts";

/** What a member has bought or sold through one series, at one tariff. */
export type PointEnergy = Series & Pick<Holding, "tariff"> & { readonly values: readonly Value[] };

export type MemberEnergy = {
  readonly points: readonly PointEnergy[];
  /** Says which values are missing, or cannot be divided. Each of these prevents a bill. */
  readonly faults: readonly string[];
};

export type AllEnergy = {
  readonly boughtWh: number;
  readonly soldWh: number;
  /** Names the energy of metering points that no member held. It prevents all bills. */
  readonly faults: readonly string[];
  readonly doubts: readonly (readonly [kind: Doubt, text: string])[];
};

export type Holder = Holding & { readonly account: string };

const DIRECTIONS = ["consumption", "generation"] as const;
const ALL_DAYS = { from: Number.NEGATIVE_INFINITY, to: Number.POSITIVE_INFINITY };

export function heldDays({ from, to }: Holding): DaySpan {
  return {
    from: from === null ? Number.NEGATIVE_INFINITY : dayNumber(from),
    to: to === null ? Number.POSITIVE_INFINITY : dayNumber(to),
  };
}

/** Returns a function that lists who held a series on any of some days. */
export function holderFinder(members: CommunityFile["members"]): (series: Series, days: DaySpan) => Holder[] {
  const all = Object.entries(members).flatMap(([account, { holdings }]) =>
    holdings.map((holding) => ({ ...holding, account, days: heldDays(holding) })),
  );
  const byPoint = new Map(groupsOf(all, ({ point }) => point).map((own) => [own[0].point, own]));
  return ({ point, direction }, days) =>
    (byPoint.get(point) ?? []).filter(
      (one) => (one.direction ?? direction) === direction && overlaps(one.days, days),
    );
}

/** Adds up values, and rounds once. */
export function whOf(values: readonly Pick<Value, "milliWh">[]): number {
  return Math.round(values.reduce((sum, { milliWh }) => sum + milliWh, 0) / 1_000);
}

export function whIn(points: readonly PointEnergy[], wanted: Series["direction"]): number {
  return whOf(points.flatMap(({ direction, values }) => (direction === wanted ? values : [])));
}

export function isProvisional({ quality }: Pick<Value, "quality">): boolean {
  return QUALITIES[quality] === "provisional";
}

/** Returns a function that collects a member's values in some days. */
export function energyReader(
  { members }: Pick<CommunityFile, "members">,
  values: OperatorValues,
): (account: string, span: DaySpan) => MemberEnergy {
  const holdersOf = holderFinder(members);
  return (account, span) => {
    const found = [] as PointEnergy[];
    const faults = [] as string[];
    for (const holding of members[account]?.holdings.filter((one) => overlaps(heldDays(one), span)) ?? []) {
      const days = overlapOf(heldDays(holding), span);
      const { point, tariff } = holding;
      const named = msg`metering point ${point} of account ${account}`;
      // A direction that had a value on the day before must continue.
      const known = overlapOf(heldDays(holding), { ...days, from: days.from - 1 });
      const reported = DIRECTIONS.filter((direction) => values.of({ point, direction }, known).some(Boolean));
      const directions = holding.direction === null ? reported : [holding.direction];
      if (directions.length === 0) faults.push(msg`${named} has no values ${spanText(days)}`);
      for (const series of directions.map((direction) => ({ point, direction }))) {
        const missing = values.of(series, days).flatMap((value, at) => (value ? [] : days.from + at));
        const own = values.distinct(series, days);
        const isOfOthers = (value: Value) =>
          holdersOf(series, value).some(
            (one) =>
              one.account !== account ||
              one.tariff !== tariff ||
              !isWithin(overlapOf(heldDays(one), value), span),
          );
        const divided = own.find((value) => value.to - value.from > 1 && isOfOthers(value));
        if (missing.length > 0)
          faults.push(msg`${named} lacks values for ${series.direction} ${daysText(missing)}`);
        if (divided)
          faults.push(
            msg`${named} has only a total ${spanText(divided)}, which cannot be divided between two bills`,
          );
        found.push({ ...series, ...(tariff !== undefined && { tariff }), values: own });
      }
    }
    const points = groupsOf(
      found,
      ({ point, direction, tariff = "" }) => `${point} ${direction} ${tariff}`,
    ).map((same) => ({
      ...same[0],
      values: [...new Set(same.flatMap((one) => one.values))],
    }));
    return { points, faults };
  };
}

/** Adds up the values of all metering points in some days, whoever held them. */
export function allEnergy(
  { members }: Pick<CommunityFile, "members">,
  values: OperatorValues,
  span: DaySpan,
  hasFee = false,
): AllEnergy {
  const holdersOf = holderFinder(members);
  const points = values.series.map((series) => ({ ...series, values: values.distinct(series, span) }));
  const faults = points.flatMap(({ values: own, ...series }) => {
    const unheld = own.filter((value) => value.milliWh !== 0 && holdersOf(series, value).length === 0);
    const days = { from: unheld[0]?.from ?? 0, to: unheld.at(-1)?.to ?? 0 };
    if (unheld.length === 0) return [];

    // A point that a member holds on other days belongs to the community, so the list is more likely wrong than the file.
    const kWh = kwhText(whOf(unheld));
    const [holder] = holdersOf(series, ALL_DAYS);
    return holder
      ? msg`metering point ${series.point} shared ${kWh} kWh ${spanText(days)}, but no member held it then (account ${holder.account} has it on other days; give the list of members a row for each time in which the point took part, or import 0 for those days from a plain CSV)`
      : msg`metering point ${series.point} shared ${kWh} kWh ${spanText(days)}, but no member held it then (add it to the list, undo import-${unheld[0]?.source} in the history, or import 0 for those days from a plain CSV)`;
  });
  const boughtWh = whIn(points, "consumption");
  const soldWh = whIn(points, "generation");
  const provisional = provisionalCount(points, holdersOf, hasFee);
  const doubts: (readonly [Doubt, string])[] = [];
  if (provisional > 0)
    doubts.push(["provisional", msg`the values of ${provisional} of the metering points are provisional`]);
  // Operators round each value, and each point's sum is rounded to a Wh.
  if (Math.abs(boughtWh - soldWh) > points.length + BALANCE_TOLERANCE * Math.max(boughtWh, soldWh))
    doubts.push([
      "imbalance",
      msg`the members bought ${kwhText(boughtWh)} kWh, but sold ${kwhText(soldWh)} kWh`,
    ]);
  return { boughtWh, soldWh, faults, doubts };
}

/** A member without energy and without a fee gets no bill, so its provisional values need no acceptance. */
function provisionalCount(
  points: readonly PointEnergy[],
  holdersOf: ReturnType<typeof holderFinder>,
  hasFee: boolean,
): number {
  const accountsWith = (one: PointEnergy, counts: (value: Value) => boolean) =>
    one.values.filter(counts).flatMap((value) => holdersOf(one, value).map(({ account }) => account));
  const provisional = points
    .map((one) => accountsWith(one, isProvisional))
    .filter(({ length }) => length > 0);
  if (hasFee || provisional.length === 0) return provisional.length;
  const billed = new Set(points.flatMap((one) => accountsWith(one, ({ milliWh }) => milliWh !== 0)));
  return provisional.filter((accounts) => accounts.some((account) => billed.has(account))).length;
}

function isWithin(inner: DaySpan, outer: DaySpan): boolean {
  return inner.from >= outer.from && inner.to <= outer.to;
}

function daysText(days: readonly number[]): string {
  const span = { from: days[0] ?? 0, to: (days.at(-1) ?? 0) + 1 };
  return days.length === span.to - span.from
    ? spanText(span)
    : msg`on ${days.length} days, first on ${dateOfDay(span.from)}`;
}
