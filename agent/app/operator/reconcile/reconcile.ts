/**
 * Checks a grid operator's figures against its own rule and against the members' gateways. It changes no bill.
 *
 * @source docs/reference/schemes.md
 */

import type { ReconciliationView } from "../../../api/printed/reconciliation.ts";
import type { Pausable } from "../../../base/pausable.ts";
import { laterDate } from "../../../input/calendar.ts";
import { LocalTime } from "../../../input/localTime.ts";
import { total } from "../schemes/proportional.ts";
import { type AllocationInput, checkAllocation } from "./checkAllocation.ts";
import { compareReadings, type ReadingsInput } from "./compareReadings.ts";
import { totalAmount } from "./stake.ts";
import { type Day, dateRanges, daysOf, spanOf } from "./steps.ts";

/** `series` has each point and direction once, and its intervals define the period. */
export type ReconcileInput = AllocationInput &
  ReadingsInput & { readonly timeZone: string; readonly currency: string | null };

/** Returns the findings in the order of their days. */
export function* reconcile(input: ReconcileInput): Pausable<ReconciliationView> {
  const span = spanOf(input.series);
  const time = new LocalTime(input.timeZone);
  const days = span === null ? [] : daysOf(span, time);
  const holders = new Map(input.members.flatMap(({ name, points }) => points.map((point) => [point, name])));
  const allocation = yield* checkAllocation(input, days, (point) => holders.get(point) ?? null);
  const readings = yield* compareReadings(input, days);
  const findings = [...allocation.findings, ...readings.findings].sort((one, other) =>
    one.date.localeCompare(other.date),
  );
  const energyOf = (some: typeof findings) => total(some.map(({ energyWh }) => energyWh));
  const amountOf = (some: typeof findings) => totalAmount(some.map(({ amount }) => amount));
  const isChecked = ({ date, fromMs, toMs }: Day) =>
    !allocation.uncheckedDates.has(date) &&
    fromMs === time.instantOf(date) &&
    toMs === time.instantOf(laterDate(date, 1));
  return {
    timeZone: input.timeZone,
    currency: input.currency,
    energyWh: energyOf(findings),
    amount: amountOf(findings),
    rule: allocation.rule,
    uncheckedIntervals: allocation.uncheckedIntervals,
    checkedDays: dateRanges(days.filter(isChecked).map(({ date }) => date)),
    uncheckedDays: dateRanges(days.filter((day) => !isChecked(day)).map(({ date }) => date)),
    days: days.map(({ date }) => {
      const ofDay = findings.filter((finding) => finding.date === date);
      const allocationWh = energyOf(ofDay.filter(({ kind }) => kind === "allocation"));
      return { date, allocationWh, readingWh: energyOf(ofDay) - allocationWh, amount: amountOf(ofDay) };
    }),
    findings,
    members: readings.members,
  };
}
