/**
 * Decides whether days can be billed. A run of bills, the preview of an import and the overview all use these checks.
 *
 * @source docs/reference/community.md, "Checks"
 */

import type { OperatorImportPreview } from "../../api/printed/community.ts";
import { mapPausably, type Pausable } from "../../base/pausable.ts";
import { settingsOn } from "../../config/policy/datedSettings.ts";
import { microCoinsOf } from "../../core/market/coins.ts";
import { accountsOf, type Community } from "./community.ts";
import {
  type DaySpan,
  dateOfDay,
  dayAt,
  dayNumber,
  daysIn,
  dividedAt,
  monthStartOf,
  overlapOf,
  spanText,
} from "./days.ts";
import { type AllEnergy, allEnergy, energyReader, type MemberEnergy } from "./memberEnergy.ts";
import type { OperatorValues } from "./operatorValues.ts";
import { missingPrices, pricedSupplies } from "./tariffs.ts";

export type Verdict = Pick<OperatorImportPreview, "faults" | "doubts">;

export type EnergyChecks = {
  /** Adds up the values of all metering points, once for each span. */
  all(days: DaySpan): AllEnergy;
  member(account: string, days: DaySpan): MemberEnergy;
};

export function energyChecks(community: Community, values: OperatorValues): EnergyChecks {
  const totals = new Map<string, AllEnergy>();
  const all = (days: DaySpan) => {
    const key = `${days.from} ${days.to}`;
    const { memberFee = "0" } = settingsOn(community.settings, dateOfDay(days.from));
    const found = totals.get(key) ?? allEnergy(community, values, days, microCoinsOf(memberFee) > 0n);
    totals.set(key, found);
    return found;
  };
  return { all, member: energyReader(community, values) };
}

/** Says what runs of bills for these periods would refuse, and what the treasurer would have to accept. */
export function* verdictOn(
  community: Community,
  values: OperatorValues,
  periods: readonly DaySpan[],
): Pausable<Verdict> {
  const { settings, time, firstDay } = community;
  const checks = energyChecks(community, values);
  const billable = { from: firstDay, to: dayAt(time, community.nowMs()) };
  const changeDays = settings.changes.map(({ from }) => dayNumber(from));
  const parts = periods.flatMap((period) => dividedAt(overlapOf(period, billable), changeDays));
  const faults: (readonly string[])[] = [];
  for (const days of parts) {
    const prices = settingsOn(settings, dateOfDay(days.from));
    const faultsOf = (account: string) => {
      const { points, faults: own } = checks.member(account, days);
      return [...own, ...missingPrices(pricedSupplies(points, prices, "private"), days)];
    };
    faults.push(checks.all(days).faults, (yield* mapPausably(accountsOf(community), faultsOf)).flat());
  }
  const doubts = parts.flatMap((days) =>
    checks.all(days).doubts.map(([kind, text]) => ({
      kind,
      text: parts.length === 1 ? text : `${text} ${spanText(days)}`,
    })),
  );
  return { faults: [...new Set(faults.flat())], doubts };
}

/** Divides days at the start of each month, unless a total of several days spans it. */
export function byMonth(span: DaySpan, values: OperatorValues): readonly DaySpan[] {
  const { series } = values;
  const isSpanned = (day: number) =>
    series.some((one) => values.distinct(one, { from: day, to: day + 1 }).some(({ from }) => from < day));
  return dividedAt(
    span,
    daysIn(span).filter((day) => day === monthStartOf(day) && !isSpanned(day)),
  );
}
