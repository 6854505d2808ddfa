/**
 * Finds the imported days before a community's first bills. No balance would show their energy.
 *
 * @source docs/reference/community.md, "Checks"
 */

import { accountsOf, type Community, INTERVAL_MS } from "./community.ts";
import { type DaySpan, dayAt } from "./days.ts";
import { energyReader } from "./memberEnergy.ts";
import { readValues } from "./operatorValues.ts";
import { byMonth } from "./verdict.ts";

/** Returns the days from the members' first value up to the first bill or to `day`, or null if there are none. */
export async function daysBeforeBills(
  community: Community,
  day: number,
): Promise<(DaySpan & { readonly months: readonly DaySpan[] }) | null> {
  const { issued, imports, time, firstDay } = community;
  const [first] = issued.boundaries;
  const to = first === undefined ? day : Math.min(day, dayAt(time, first * INTERVAL_MS));
  const imported = imports.reduce((least, { from }) => Math.min(least, from), to);
  const span = { from: Math.max(imported, firstDay), to };
  if (span.from >= to) return null;
  const values = await readValues(community, span);
  const energyOf = energyReader(community, values);
  const earliest = accountsOf(community)
    .flatMap((account) => energyOf(account, span).points)
    .reduce((least, point) => Math.min(least, point.values[0]?.from ?? to), to);
  const from = Math.max(earliest, firstDay);
  return from === to ? null : { from, to, months: byMonth({ from, to }, values) };
}
