/**
 * Derives the energy of a time without readings: from the counters at its ends, or from what they usually count.
 *
 * @source docs/reference/doubts.md, "Estimates"
 */

import { totalOf } from "../../../base/totalOf.ts";
import type { Block } from "../../../core/ledger/blocks/block.ts";
import { intervalsInDay } from "../../../core/ledger/final/lateEnergy.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import type { MeterRole } from "../../../core/membership/meterRoles.ts";
import { NOT_READ } from "../../../core/metering/energy.ts";
import { latePeriodOf } from "../../../core/site/tenancy.ts";
import { lateEntriesIn } from "../lateEntries.ts";
import type { Run } from "../site/tally.ts";
import { isWithin, overlapsOf, type Span } from "./findings.ts";
import { blocksIn, type LedgerSearch, type Owner } from "./ledgerSearch.ts";

/** Settled times, with the registers of meters that have these roles. */
export type MeterRuns = { readonly roles: readonly MeterRole[]; readonly runs: readonly Run[] };

/** `start` and `end` are empty if the registers are not known. */
export type Gap = Span & Pick<Run, "start" | "end">;

/** The sign is 1 for import, -1 for export, and 0 if the counter is not billed. */
export type Counter = { readonly meter: number; readonly role: MeterRole; readonly sign: bigint };

/** A counter that has advanced by more than this multiple of its mean is taken to have jumped. */
const JUMP_FACTOR = 10n;
/** A week has each weekday once, and the season of the time after it. */
const USUAL_DAYS = 7;
const NO_ENERGY = { consumed: 0n, generated: 0n, amount: 0n };

/** Lists the counters of some meters in the order of a run. */
export function countersOf(roles: readonly MeterRole[]): readonly Counter[] {
  // A grid meter already shows the effect of the home's other meters.
  const other = roles.includes("grid") ? 0n : 1n;
  return roles.flatMap((role, meter) =>
    (role === "grid" ? [1n, -1n] : [role === "consumption" ? other : -other]).map((sign) => ({
      meter,
      role,
      sign,
    })),
  );
}

/** Lists the times that a block settles, with their registers. */
export function runsIn(block: Block): readonly { readonly member: MemberId; readonly run: Run }[] {
  const late = lateEntriesIn(block).map(({ correction, outage }) => ({
    member: correction.member,
    run: outage,
  }));
  const timely = block.body.intervals.flatMap(({ readings }) =>
    readings.map(({ reading }) => ({ member: reading.member, run: latePeriodOf(reading, NO_ENERGY) })),
  );
  return [...late, ...timely].filter(({ run }) => run.start.length > 0);
}

/** Reads an owner's runs of the week before a time, at the same hours of the day. */
export async function runsAtSameHours(
  search: LedgerSearch,
  { keys }: Pick<Owner, "keys">,
  span: Span,
): Promise<readonly Run[]> {
  const runs: Run[] = [];
  for await (const { block, time } of blocksAtSameHours(search, [span]))
    for (const { member, run } of runsIn(block))
      if (keys.has(member) && run.from < time.to && time.from < run.to) runs.push(run);
  return runs;
}

/** Returns the mean generation at an interval's time of day, in the week before `from`, or null if it was never read. */
export type UsualGeneration = (interval: number, from: number) => bigint | null;

/** Reads an owner's generation in the weeks before some spans. A block that several of them need is read once. */
export async function usualGeneration(
  search: LedgerSearch,
  { keys }: Owner,
  spans: readonly Span[],
): Promise<UsualGeneration> {
  const day = intervalsInDay(search.source.genesis.intervalMs);
  const generated = new Map<number, bigint>();

  for await (const { block, time } of blocksAtSameHours(search, spans)) {
    const { late, intervals } = block.body;
    const signed = [...late.map((one) => one.signed), ...intervals.flatMap(({ readings }) => readings)];
    for (const { member, interval, content } of signed.map(({ reading }) => reading)) {
      if (!keys.has(member) || !isWithin(time, interval) || content.kind !== "measured") continue;
      // The energy of an unread generator belongs to other intervals.
      if (content.meters.some(({ resolutionMilliWh }) => resolutionMilliWh === NOT_READ)) continue;
      generated.set(interval, content.generated);
    }
  }

  return (interval, from) => {
    const known = weekBefore(from + ((interval - from) % day), day).flatMap((at) => generated.get(at) ?? []);
    return known.length === 0 ? null : totalOf(known, (wh) => wh) / BigInt(known.length);
  };
}

/** Lists the intervals at the same time of day in the week before one. A day has `day` intervals. */
function weekBefore(interval: number, day: number): readonly number[] {
  return Array.from({ length: USUAL_DAYS }, (_, at) => interval - (at + 1) * day);
}

/** Yields the blocks of the same hours in the week before each span, as far as this gateway has them. */
async function* blocksAtSameHours(search: LedgerSearch, spans: readonly Span[]) {
  const { base, head } = search.ledger;
  const day = intervalsInDay(search.source.genesis.intervalMs);
  const hours = spans.flatMap(({ from, to }) =>
    weekBefore(from, day).map((start) => ({ from: start, to: start + Math.min(to - from, day) })),
  );

  // The block after a time can have its late readings.
  for (const time of overlapsOf(hours, [{ from: base.nextInterval, to: head.nextInterval }]))
    for await (const block of blocksIn(search, { ...time, to: time.to + 1 })) yield { block, time };
}

/** Returns a counter's mean advance in a time of this length, or null if no run shows it. */
export function usualAdvance({ roles, runs }: MeterRuns, at: number, time: Span): bigint | null {
  const known = runs.filter((run) => hasRisen(roles, run));
  const length = totalOf(known, ({ from, to }) => BigInt(to - from));
  if (length === 0n) return null;
  return (totalOf(known, (run) => advanceOf(run, at)) * BigInt(time.to - time.from)) / length;
}

/** Returns an owner's usual import less its usual export in a time. Without the week before, its other runs serve. */
export async function estimatedImport(
  search: LedgerSearch,
  owner: Pick<Owner, "keys">,
  settled: MeterRuns,
  time: Span,
): Promise<bigint | null> {
  const runs = await runsAtSameHours(search, owner, time);
  return usualImport({ ...settled, runs }, time) ?? usualImport(settled, time);
}

/** Returns the mean import less the mean export in a time of this length, or null if no run shows them. */
export function usualImport(settled: MeterRuns, time: Span): bigint | null {
  if (usualAdvance(settled, 0, time) === null) return null;
  return netImport(settled.roles, (at) => usualAdvance(settled, at, time) ?? 0n);
}

/** Returns a gap's import less its export by its counters, or null if one has fallen or jumped, as at a reset. */
export function countedImport(settled: MeterRuns, gap: Gap): bigint | null {
  const hasJumped = countersOf(settled.roles).some(({ sign }, at) => {
    const usual = usualAdvance(settled, at, gap);
    return sign !== 0n && usual !== null && advanceOf(gap, at) > JUMP_FACTOR * usual;
  });
  return hasRisen(settled.roles, gap) && !hasJumped ? importOf(settled.roles, gap) : null;
}

/** Returns a run's import less its export. */
export function importOf(roles: readonly MeterRole[], run: Gap): bigint {
  return netImport(roles, (at) => advanceOf(run, at));
}

export function advanceOf({ start, end }: Gap, at: number): bigint {
  return (end[at] ?? 0n) - (start[at] ?? 0n);
}

function netImport(roles: readonly MeterRole[], advanceAt: (at: number) => bigint): bigint {
  return totalOf([...countersOf(roles).entries()], ([at, { sign }]) => sign * advanceAt(at));
}

function hasRisen(roles: readonly MeterRole[], run: Gap): boolean {
  const counters = countersOf(roles);
  return (
    [run.start, run.end].every(({ length }) => length > 0 && length === counters.length) &&
    counters.every(({ sign }, at) => sign === 0n || advanceOf(run, at) >= 0n)
  );
}
