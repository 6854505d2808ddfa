/**
 * Handles a meter swap that is reported after the new meter has started counting. Replacing a meter that has
 * no serial number looks like a reset, so the registers in such a report belong to that reset and not to the
 * current interval.
 *
 * @source docs/reference/protocol/late-energy.md, "Meter swaps"
 */
import { type IntervalIndex, wh } from "../units.ts";
import type { Counter } from "./counterWatch.ts";
import type { Coverage, Gap } from "./coverage.ts";
import { hasFallen, NOT_READ, type Registers } from "./energy.ts";
import { isNeverRead } from "./generatorBase.ts";
import type { WatchTerms } from "./observations.ts";
import type { CatchUpToSign } from "./pendingCatchUps.ts";
import type { MeterSwap } from "./swap.ts";

/** A boundary at which a new baseline started, with every meter's registers there. */
export type NewBase = { readonly boundary: IntervalIndex; readonly counters: readonly (Counter | null)[] };

/** What a running gateway knows about its counters. */
export type CounterHistory = {
  readonly counters: readonly (Counter | null)[];
  readonly newBase: NewBase | null;
};

/** A swap as the installer reports it. */
export type ReportedSwap = Omit<MeterSwap, "interval">;

/** What the gateway signs for a reported swap. */
export type PlacedSwap = {
  readonly swap: ReportedSwap;
  /** The catch-up reading for the gap before the reset, if that can still be settled. */
  readonly catchUp: CatchUpToSign | null;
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
): PlacedSwap | null {
  const { meter, oldEnd, newStart } = reported;
  const counter = known.counters[meter];

  // Leave these cases to the ledger. It rejects a wrong number of registers, and it knows a meter that this
  // process has not read.
  if (!counter || [oldEnd, newStart].some(({ length }) => length !== counter.registers.length))
    return { swap: reported, catchUp: null };
  if (isNeverRead(counter.registers))
    return { swap: { ...reported, oldEnd: counter.registers }, catchUp: null };

  // A swap is often reported after the new meter has begun to count. The gateway has then seen a reset, and the swap
  // supplies the energy of that gap.
  const gap = gapsBeforeResets(coverage, nextInterval).findLast((one) =>
    wasDoneIn(one, reported, counter, known),
  );
  if (gap !== undefined) {
    // The new meter is already being counted, so only the serial number changes now.
    const swap = { meter, oldEnd: counter.registers, newStart: counter.registers };
    return { swap, catchUp: catchUpAcross(gap, reported, known.newBase) };
  }

  // Otherwise the swap is still to come, and a mistyped final reading must not be settled as energy.
  const mostWh = known.believedWh * BigInt(Math.max(1, known.boundary - counter.at));
  return risesBeyond(counter.registers, oldEnd, mostWh) ? null : { swap: reported, catchUp: null };
}

/**
 * Returns the gaps that end at a reset and therefore have no final registers.
 *
 * @param nextInterval the oldest interval that is not closed
 */
export function gapsBeforeResets({ gaps }: Coverage, nextInterval: IntervalIndex): readonly Gap[] {
  return gaps.filter((gap) => gap.before !== null && gap.after === null && gap.to < nextInterval - 1);
}

/**
 * Returns true if the swap happened in this gap: the old meter continues from the start of the gap, and the
 * current counter continues from the new meter's start.
 */
function wasDoneIn(
  gap: Gap,
  { meter, oldEnd, newStart }: ReportedSwap,
  now: Counter,
  terms: WatchTerms,
): boolean {
  const continues = (start: Registers, end: Registers, intervals: number) =>
    !hasFallen({ start, end }) && !risesBeyond(start, end, terms.believedWh * BigInt(intervals));
  const before = gap.before?.registers[meter] ?? [];
  return (
    gap.swaps.length === 0 &&
    continues(before, oldEnd, gap.to - gap.from + 2) &&
    continues(newStart, now.registers, terms.boundary - gap.from) &&
    !continues(before, now.registers, terms.boundary - gap.from)
  );
}

/**
 * Builds the catch-up reading for the gap. It includes the energy of the reset's interval, whose own reading
 * states none.
 */
function catchUpAcross(gap: Gap, swap: ReportedSwap, base: NewBase | null): CatchUpToSign | null {
  if (gap.before === null || base?.boundary !== gap.to + 2) return null;
  const meters = gap.before.registers.map((start, meter) => {
    const shown = base.counters[meter]?.registers ?? [];
    const counted = (place: number) => (swap.oldEnd[place] ?? 0n) - (swap.newStart[place] ?? 0n);
    const end = meter === swap.meter ? shown.map((value, place) => wh(value + counted(place))) : shown;
    return { meter, start, end, resolutionMilliWh: NOT_READ };
  });
  const isKnown = meters.every(({ start, end }) => end.length === start.length && !hasFallen({ start, end }));
  return isKnown ? { interval: gap.to, content: { kind: "spanning", from: gap.from, meters } } : null;
}

function risesBeyond(start: Registers, end: Registers, mostWh: bigint): boolean {
  return end.some((value, place) => value - (start[place] ?? 0n) > mostWh);
}
