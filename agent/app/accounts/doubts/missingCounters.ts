/**
 * Finds the energy that a late reading lacks because one counter does not continue across its gap: its meter has died
 * or was removed, the gateway had lost its last value, or it was reported to have stood still. Any other counter is
 * believed, however little it has advanced, so an empty home causes no doubt.
 *
 * @source docs/reference/doubts.md, "Causes"
 */

import type { MeterRole } from "../../../core/membership/meterRoles.ts";
import type { MismatchPeriod } from "../../../core/metering/mismatchPeriods.ts";
import { HOUR_MS } from "../../../core/units.ts";
import { overlapsOf, type Span } from "./findings.ts";
import type { LedgerSearch } from "./ledgerSearch.ts";
import { causeOf, directionOf } from "./miscountedEnergy.ts";
import type { UnreadGeneration } from "./ownUse.ts";
import { proposeEnergy } from "./proposedEnergy.ts";
import type { SettledRuns } from "./unsettledGaps.ts";
import {
  advanceOf,
  type Counter,
  countersOf,
  type Gap,
  runsAtSameHours,
  usualAdvance,
} from "./usualEnergy.ts";

/** A late reading. `since` is the interval from which a generator was unread, which can lie before the gap. */
export type CatchUp = Gap & { readonly since?: number | undefined };

/** Returns the roles of the meters that an owner had before an interval. */
type RolesBefore = (interval: number) => Promise<readonly MeterRole[]>;

/** What a late reading states for a counter that the owner had before it. */
type Advance = { readonly wh: bigint; readonly continues: boolean };

/** Returns the generation that it has found to be missing. */
export async function findMissingCounters(
  search: LedgerSearch,
  settled: SettledRuns,
  lates: readonly CatchUp[],
  rolesBefore: RolesBefore,
): Promise<readonly UnreadGeneration[]> {
  const ends = new Map<number, Gap["end"]>();
  const starts = new Map<number, Gap["start"]>();
  for (const { from, to, start, end } of settled.runs) {
    if (end.length > 0) ends.set(to, end);
    if (start.length > 0) starts.set(from, start);
  }

  // A generator can stay unread through several gaps, and each of its times must be proposed once.
  const judgedUntil = new Map<number, number>();
  const lost: UnreadGeneration[] = [];
  for (const late of lates.toSorted((one, other) => one.to - other.to)) {
    const advances = advancesOf(late, ends.get(late.from), starts.get(late.to));
    const standstills = standstillsOf(search, settled, late);
    if (standstills.length === 0 && advances.every(({ continues }) => continues)) continue;

    const { since = late.from } = late;
    const known = [await rolesBefore(since), settled.roles];
    const roles = known.find((one) => countersOf(one).length === advances.length) ?? [];
    for (const [at, counter] of countersOf(roles).entries()) {
      const { wh = 0n, continues } = advances[at] ?? {};
      if (counter.sign === 0n || (continues && !standstills.some((one) => concerns(one, counter)))) continue;

      const from = Math.max(counter.role === "generation" ? since : late.from, judgedUntil.get(at) ?? 0);
      judgedUntil.set(at, late.to);
      const gap = { from, to: late.to };
      const restWh = await proposeRest(search, { ...settled, roles }, at, gap, wh);
      if (counter.role === "generation" && restWh > 0n) lost.push({ ...gap, wh: restWh });
    }
  }
  return lost;
}

function advancesOf(late: CatchUp, before = late.start, after = late.end): readonly Advance[] {
  const { start, end } = late;

  // The meters can have another order, so a counter is recognised by its value. A new one takes a lost one's place.
  return before.map((register, at) => {
    const place = start.indexOf(register);
    if (place !== -1)
      return { wh: advanceOf(late, place), continues: after.includes(end[place] ?? register) };
    return { wh: before.includes(start[at] ?? register) ? 0n : advanceOf(late, at), continues: false };
  });
}

/** The report of a standstill ends with its gap. Other reports, as of a dead phase, say nothing about a gap. */
function standstillsOf(search: LedgerSearch, { owner }: SettledRuns, late: Span): readonly MismatchPeriod[] {
  const slack = HOUR_MS / search.source.genesis.intervalMs;
  return (search.reported.get(owner.keys) ?? []).filter(
    (one) => causeOf(one) === "uncounted" && Math.abs((one.to ?? Infinity) - late.to) <= slack,
  );
}

function concerns(period: MismatchPeriod, { meter, sign }: Counter): boolean {
  return period.meter === meter && directionOf(period) !== sign > 0n;
}

/** Proposes what a counter usually counts in a gap, less what it has counted, and returns that energy. */
async function proposeRest(
  search: LedgerSearch,
  { owner, roles, runs }: SettledRuns,
  at: number,
  gap: Span,
  countedWh: bigint,
): Promise<bigint> {
  // Without the readings of the week before, the other times have to serve.
  const week = await runsAtSameHours(search, owner, gap);
  const others = runs.filter((run) => overlapsOf([run], [gap]).length === 0);
  const usual =
    usualAdvance({ roles, runs: week }, at, gap) ?? usualAdvance({ roles, runs: others }, at, gap);

  // A replaced meter adds what its successor has counted before the report, so the advance is rarely 0.
  if (usual === null || 2n * countedWh >= usual) return 0n;
  const isSale = countersOf(roles)[at]?.sign === -1n;
  const wh = isSale ? countedWh - usual : usual - countedWh;
  await proposeEnergy(search, owner, "missing-counter", { ...gap, wh }, isSale);
  return usual - countedWh;
}
