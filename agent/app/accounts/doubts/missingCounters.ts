/**
 * Finds the energy that a catch-up reading lacks because one counter does not continue across its gap: its meter has
 * died or was removed, or the gateway had lost its last value. A counter that continues is believed, however little it
 * has advanced, so an empty home causes no doubt.
 *
 * @source docs/reference/doubts.md, "Causes"
 */

import { DAY_MS } from "../../../core/units.ts";
import { addFinding, overlapsOf, type Span } from "./findings.ts";
import { type LedgerSearch, meterNames, supplierCharge, unstatedTimes } from "./ledgerSearch.ts";
import {
  countersOf,
  type Gap,
  isPaidToOwnSupplier,
  type SettledRuns,
  usualAdvance,
} from "./unsettledGaps.ts";

/** A late reading. `since` is the interval from which a generator was unread, which can lie before the gap. */
export type CatchUp = Gap & { readonly since?: number | undefined };

/** Returns an owner's meters and settled runs in an earlier time. */
export type SettledIn = (time: Span) => Promise<Pick<SettledRuns, "roles" | "runs">>;

const CAUSE = "missing-counter";

/** For less than a day, it is usual that a counter stands still, as a solar meter does at night. */
export function lastsForADay({ from, since = from, to }: CatchUp, intervalMs: number): boolean {
  return (to - since) * intervalMs >= DAY_MS;
}

export async function findMissingCounters(
  search: LedgerSearch,
  settled: SettledRuns,
  late: CatchUp,
  settledIn: SettledIn,
): Promise<void> {
  const { intervalMs } = search.source.genesis;
  const advances = brokenAdvances(settled, late);
  if (advances.every((one) => one === null) || isPaidToOwnSupplier(search, late)) return;

  // The week before has the meters and the season of that time. Without its readings, the other times have to serve.
  const { since = late.from } = late;
  const week = await settledIn({ from: since - Math.ceil((7 * DAY_MS) / intervalMs), to: since });
  const others = settled.runs.filter((run) => overlapsOf([run], [{ from: since, to: late.to }]).length === 0);
  const roles = [week, settled].find((one) => countersOf(one.roles).length === advances.length)?.roles ?? [];

  for (const [at, { role, sign }] of countersOf(roles).entries()) {
    const gap = { from: role === "generation" ? since : late.from, to: late.to };
    const usual =
      usualAdvance({ roles, runs: week.runs }, at, gap) ?? usualAdvance({ roles, runs: others }, at, gap);
    const counted = advances[at] ?? null;

    // A replaced meter adds what its successor has counted before the report, so the advance is rarely 0.
    if (counted === null || usual === null || 2n * counted >= usual) continue;
    if (sign !== 0n && lastsForADay({ ...late, since: gap.from }, intervalMs))
      await addMissing(search, settled, gap, usual - counted, sign < 0n);
  }
}

/** Returns what a late reading states for each counter that the owner had before it, or null if the counter continues. */
function brokenAdvances(
  { runs }: SettledRuns,
  { from, to, start, end }: CatchUp,
): readonly (bigint | null)[] {
  const before = runs.find((run) => run.to === from && run.end.length > 0)?.end ?? start;
  const after = runs.find((run) => run.from === to && run.start.length > 0)?.start ?? end;

  // The meters can have another order, so a counter is recognised by its value. A new one takes a lost one's place.
  const advanceAt = (at: number) => (end[at] ?? 0n) - (start[at] ?? 0n);
  return before.map((register, at) => {
    const place = start.indexOf(register);
    if (place === -1) return before.includes(start[at] ?? register) ? 0n : advanceAt(at);
    return after.includes(end[place] ?? register) ? null : advanceAt(place);
  });
}

async function addMissing(
  search: LedgerSearch,
  { owner }: SettledRuns,
  gap: Span,
  totalWh: bigint,
  isSale: boolean,
): Promise<void> {
  for (const { part, ...time } of await unstatedTimes(search, owner, CAUSE, gap, meterNames(owner), isSale)) {
    const wh = (totalWh * BigInt(time.to - time.from)) / BigInt(gap.to - gap.from);
    const stake = supplierCharge(search, time, wh, isSale, part);
    addFinding(search.findings, part, {
      ...time,
      cause: CAUSE,
      isSale,
      wh,
      stake,
      proposed: stake,
      times: [time],
    });
  }
}
