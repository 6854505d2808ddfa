/**
 * Handles a meter swap that is reported after the new meter has started counting.
 *
 * Until the report, a new meter whose serial number cannot be read looks like a reset. The reset ends a gap without
 * final registers, so nothing can settle that gap. The report is therefore placed in that gap instead of the current
 * interval. Once it is on the ledger, a catch-up reading settles the gap up to the registers of the new baseline.
 * If the gateway could not sign the reset, the gap ends at the new meter's registers, and the same applies.
 *
 * @source docs/reference/protocol/late-energy.md, "Swaps that are reported late"
 */
import type { RosterMember } from "../membership/roster.ts";
import { type IntervalIndex, type Wh, wh } from "../units.ts";
import type { Counter } from "./counterWatch.ts";
import type { Coverage, Gap } from "./coverage.ts";
import { hasFallen, type Registers } from "./energy.ts";
import { isNeverRead } from "./generatorBase.ts";
import { HOURS_PER_DAY, intervalHours, type WatchTerms } from "./observations.ts";
import { type CatchUpToSign, catchUpOf } from "./pendingCatchUps.ts";
import type { CountedBoundary } from "./periodicCounters.ts";
import type { BoundaryTerms } from "./statedBoundary.ts";
import type { MeterSwap } from "./swap.ts";
import type { GeneratorBaseline } from "./uncountedEnergy.ts";

/** What a running gateway knows about its counters. */
export type CounterHistory = {
  readonly counters: readonly (Counter | null)[];
  /** The boundaries at which new baselines started, with every meter's registers there. */
  readonly resets: readonly CountedBoundary[];
  /** For each meter, the newest baseline that it has started by itself. */
  readonly baselines?: readonly (GeneratorBaseline | undefined)[] | undefined;
};

/** A swap as the installer reports it. */
export type ReportedSwap = Omit<MeterSwap, "interval">;

/** What the gateway signs for a reported swap. */
export type PlacedSwap = {
  readonly swap: ReportedSwap;
  /** The closed interval to which the swap belongs, or null if it belongs to the current one. */
  readonly doneIn: IntervalIndex | null;
  /** The energy that the two meters have counted in intervals that are already stated without it. */
  readonly lostWh?: number;
};

/**
 * Decides where a reported swap belongs, and returns what to sign. Returns null if the old meter's final
 * registers do not continue any known register.
 *
 * @param nextInterval the oldest interval that is not closed
 * @param known the counters and limits at the next boundary
 */
export function placeSwap(
  reported: ReportedSwap,
  coverage: Coverage,
  nextInterval: IntervalIndex,
  known: CounterHistory & WatchTerms,
  member: RosterMember,
): PlacedSwap | null {
  const { meter, oldEnd, newStart } = reported;

  // Any other gap gets a catch-up reading without the swap, which may be signed already.
  const beforeResets = gapsBeforeResets(coverage, nextInterval);
  const needsSwap = (one: Gap) =>
    one.after === null ? beforeResets.includes(one) : catchUpOf(one, member, known).length === 0;
  const gap = coverage.gaps.findLast((one) => needsSwap(one) && wasDoneIn(one, reported, known));
  if (gap !== undefined) return { swap: reported, doneIn: gap.to };

  // Leave these cases to the ledger. It rejects a wrong number of registers, and it knows a meter that this
  // process has not read.
  const counter = known.counters[meter];
  if (!counter || [oldEnd, newStart].some(({ length }) => length !== counter.registers.length))
    return { swap: reported, doneIn: null };
  if (isNeverRead(counter.registers))
    return { swap: { ...reported, oldEnd: counter.registers }, doneIn: null };

  // Otherwise the swap is still to come, and a mistyped final reading must not be settled as energy.
  const mostWh = known.believedWh * BigInt(Math.max(1, known.boundary - counter.at));
  const lostWh = continues(counter.registers, oldEnd, wh(mostWh)) ? null : lostAtBaseline(reported, known);
  const isCounted = lostWh !== null || (coverage.gaps.length === 0 && wasUnnoticed(reported, counter, known));
  if (!isCounted)
    return risesBeyond(counter.registers, oldEnd, mostWh) ? null : { swap: reported, doneIn: null };

  // The ledger already counts the new meter, so the swap may change only the serial number.
  const swap = { meter, oldEnd: counter.registers, newStart: counter.registers };
  return { swap, doneIn: null, ...(lostWh !== null && { lostWh }) };
}

/**
 * Returns true if both meters showed nearly the same, and the counter has since passed the old one's final registers.
 * The limit of a day at the connection's rating keeps two readings of 0 from passing for such a swap.
 */
function wasUnnoticed(
  { oldEnd, newStart }: ReportedSwap,
  { registers }: Counter,
  terms: WatchTerms,
): boolean {
  const dayWh = terms.ratedWh * BigInt(Math.ceil(HOURS_PER_DAY / intervalHours(terms)));
  return (
    !risesBeyond(oldEnd, newStart, terms.ratedWh) &&
    !risesBeyond(newStart, oldEnd, terms.ratedWh) &&
    risesBeyond(oldEnd, registers, 0n) &&
    continues(newStart, registers, wh(dayWh))
  );
}

/** Returns what both meters counted around a generator's newest baseline, or null unless the swap explains it. */
function lostAtBaseline(
  { meter, oldEnd, newStart }: ReportedSwap,
  { baselines, believedWh }: CounterHistory & WatchTerms,
): number | null {
  const baseline = baselines?.[meter];
  if (baseline === undefined) return null;

  const mostWh = Number(believedWh) * Math.max(1, baseline.until - baseline.since);
  const oldMeterWh = Number(oldEnd[0]) - baseline.oldWh;
  const newMeterWh = baseline.newWh - Number(newStart[0]);
  return [oldMeterWh, newMeterWh].every((one) => one >= 0 && one <= mostWh) ? oldMeterWh + newMeterWh : null;
}

/**
 * Returns the gaps that end at a reset and therefore have no final registers.
 *
 * @param nextInterval the oldest interval that is not closed
 */
export function gapsBeforeResets({ gaps }: Coverage, nextInterval: IntervalIndex): readonly Gap[] {
  return gaps.filter((gap) => gap.before !== null && gap.after === null && gap.to < nextInterval - 1);
}

/** Returns the new baseline that follows a gap. The interval of the reset lies between them. */
export function resetAfter(gap: Gap, resets: readonly CountedBoundary[]): CountedBoundary | undefined {
  return resets.find(({ boundary }) => boundary === gap.to + 2);
}

/**
 * Returns the catch-up reading for a gap before a reset, once the swaps in it explain that reset. It includes the
 * energy of the reset's interval, whose own reading states none.
 */
export function catchUpAcrossReset(
  gap: Gap,
  resets: readonly CountedBoundary[],
  member: RosterMember,
  { believedWh, followsGrid }: Pick<BoundaryTerms, "believedWh" | "followsGrid">,
): readonly CatchUpToSign[] {
  const reset = resetAfter(gap, resets);
  if (reset === undefined || gap.swaps.length === 0) return [];

  // A second meter may have been replaced too, and its jump is no energy.
  const after = { registers: reset.registers, carry: wh(0n) };
  const mostWh = believedWh * BigInt(reset.boundary - gap.from);
  return catchUpOf({ ...gap, after }, member, followsGrid ? { believedWh } : null).filter(({ content }) =>
    content.meters.every(({ start, end }) => !risesBeyond(start, end, mostWh)),
  );
}

/**
 * Returns true if the swap happened in this gap: the old meter continues from the start of the gap, and the
 * registers after the reset continue only from the new meter's start.
 */
function wasDoneIn(
  gap: Gap,
  { meter, oldEnd, newStart }: ReportedSwap,
  { counters, resets, boundary, believedWh }: CounterHistory & WatchTerms,
): boolean {
  // Without the registers of the reset, the current ones must do, although any jump becomes plausible with time.
  const reset = gap.after === null ? resetAfter(gap, resets) : { ...gap.after, boundary: gap.to + 1 };
  const shown = (reset === undefined ? counters[meter]?.registers : reset.registers[meter]) ?? [];
  const mostWh = (until: number) => wh(believedWh * BigInt(until - gap.from));

  const before = gap.before?.registers[meter] ?? [];
  return (
    gap.swaps.every((swap) => swap.meter !== meter) &&
    continues(before, oldEnd, mostWh(gap.to + 2)) &&
    continues(newStart, shown, mostWh(reset?.boundary ?? boundary)) &&
    !continues(before, shown, mostWh(reset?.boundary ?? boundary))
  );
}

function continues(start: Registers, end: Registers, mostWh: Wh): boolean {
  return start.length === end.length && !hasFallen({ start, end }) && !risesBeyond(start, end, mostWh);
}

function risesBeyond(start: Registers, end: Registers, mostWh: bigint): boolean {
  return end.some((value, place) => value - (start[place] ?? 0n) > mostWh);
}
