/** Converts signed register readings into rows that a tenant can compare with the meter's display. */

import type { Period } from "../../../core/ledger/reports/statement.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { resolveAliases } from "../../../core/membership/aliases.ts";
import { type ListedMeteringPoint, meteringPointIdOf } from "../../../core/membership/meteringPoints.ts";
import { registerCount } from "../../../core/metering/energy.ts";
import type { SiteEvent } from "../site/dailySummary.ts";
import { eventsOf, pointName, type SiteAccounts } from "../site/siteAccounts.ts";
import type { PointRun } from "../site/usage.ts";

/** The opening and closing readings of one register of one meter. */
export type MeterRow = Period & {
  readonly point: MemberId;
  readonly serial: string;
  /** True for a register that counts exported or generated energy. */
  readonly isOut: boolean;
  readonly start: bigint;
  readonly end: bigint;
};

/** The listings and meter swaps, and the name under which each metering point is listed. */
type MeterEvents = { readonly events: readonly SiteEvent[]; readonly names: ReadonlyMap<MemberId, string> };

/** Every account needs the same ones, and a point's id costs a hash. */
const meterEvents = new WeakMap<readonly SiteEvent[], MeterEvents>();

/**
 * Returns one row for each meter and direction. A new row starts after a meter swap, after a register reset,
 * and wherever the register advanced outside the given runs.
 */
export function meterRows(siteAccounts: SiteAccounts, runs: readonly PointRun[]): readonly MeterRow[] {
  const { events, names } = meterEventsOf(siteAccounts);
  const rows: MeterRow[] = [];
  for (const run of runs.toSorted((one, other) => one.from - other.from)) {
    for (const row of rowsOf(events, run, names.get(run.point))) {
      const index = rows.findLastIndex(({ serial, isOut }) => serial === row.serial && isOut === row.isOut);
      const before = rows[index];
      if (before?.end === row.start) rows[index] = { ...before, to: row.to, end: row.end };
      else rows.push(row);
    }
  }
  const nameOf = ({ point }: MeterRow) => pointName(siteAccounts, point);
  return rows
    .sort((one, other) => nameOf(one).localeCompare(nameOf(other), "en", { numeric: true }))
    .map((row) => ({ ...row, serial: resolveAliases(siteAccounts.genesis, row.serial) }));
}

function meterEventsOf({ events: all }: SiteAccounts): MeterEvents {
  const known = meterEvents.get(all);
  if (known !== undefined) return known;
  const events = all.filter(({ kind }) => kind === "listing" || kind === "meter-swap");
  const listed = eventsOf({ events }, "listing").flatMap(({ points }) => points);
  const found = { events, names: new Map(listed.map(({ name }) => [meteringPointIdOf(name), name])) };
  meterEvents.set(all, found);
  return found;
}

function rowsOf(events: readonly SiteEvent[], run: PointRun, name: string | undefined): readonly MeterRow[] {
  const { point, from, to, since } = run;

  // The newest listing names the meters, so only the swaps after it can change them.
  const isOwn = (listed: ListedMeteringPoint) => listed.name === name;
  const listing = eventsOf({ events }, "listing").findLast(
    ({ at, points }) => at <= from && points.some(isOwn),
  );
  const swaps = eventsOf({ events }, "meter-swap").filter(
    (one) => one.point === point && one.height > (listing?.height ?? 0) && one.swap.interval < to,
  );

  // The run's registers are one flat list, in the order of the meters and their counters.
  const registers = (listing?.points.find(isOwn)?.meters ?? []).flatMap(({ serial, role }, meter) =>
    Array.from({ length: registerCount(role) }, (_, place) => ({
      serial,
      meter,
      place,
      isOut: role === "generation" || place === 1,
    })),
  );

  return registers.flatMap(({ serial, meter, place, isOut }, index) => {
    const start = run.start[index];
    const end = run.end[index];
    if (start === undefined || end === undefined) return [];

    // The run's values continue the old meter's count. A swap ends that meter's row, and shifts the rest to what the
    // new meter's display shows.
    const closed: MeterRow[] = [];
    let row: MeterRow = { point, serial, isOut, from, to, start, end };
    for (const { swap, newSerial } of swaps.filter((one) => one.swap.meter === meter)) {
      const oldEnd = swap.oldEnd[place] ?? 0n;
      const newStart = swap.newStart[place] ?? 0n;
      if (swap.interval >= from) {
        closed.push({ ...row, to: swap.interval, end: oldEnd });
        row = { ...row, from: swap.interval, start: oldEnd };
      }
      const step = swap.interval >= since ? newStart - oldEnd : 0n;
      row = { ...row, serial: newSerial, start: row.start + step, end: row.end + step };
    }

    return [...closed, row];
  });
}
