/**
 * Finds the imported days before a community's first bills. No balance would show their energy.
 *
 * @source docs/reference/community.md, "Checks"
 */

import { laterDate } from "../../input/calendar.ts";
import { accountsOf, type Community, INTERVAL_MS } from "./community.ts";
import { type DaySpan, dateOfDay, dayAt, dayNumber } from "./days.ts";
import { energyReader } from "./memberEnergy.ts";
import { readValues } from "./operatorValues.ts";

/** Returns the days from the members' first value up to the first bill or to `day`, or null if there are none. */
export async function daysBeforeBills(community: Community, day: number): Promise<DaySpan | null> {
  const { issued, imports, time } = community;
  const [first] = issued.boundaries;
  const to = first === undefined ? day : Math.min(day, dayAt(time, first * INTERVAL_MS));
  const span = { from: imports.reduce((least, { from }) => Math.min(least, from), to), to };
  if (span.from === to) return null;
  const energyOf = energyReader(community, await readValues(community, span));
  const from = accountsOf(community)
    .flatMap((account) => energyOf(account, span).points)
    .reduce((least, { values }) => Math.min(least, values[0]?.from ?? to), to);
  return from === to ? null : { from, to };
}

/** Divides days at the start of each month. */
export function byMonth({ from, to }: DaySpan): readonly DaySpan[] {
  const next = Math.min(to, dayNumber(laterDate(dateOfDay(from).slice(0, "2027-01".length), 1)));
  return from < to ? [{ from, to: next }, ...byMonth({ from: next, to })] : [];
}
