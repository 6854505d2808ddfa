/**
 * Settles a home whose meter sends its counters less often than once an interval. No interval of such a home
 * has registers at both ends, so catch-up readings settle its energy from one counter to the next. Nothing is
 * interpolated.
 *
 * @source docs/reference/utility-meters.md, "Meters that send their counters once an hour"
 */
import { HOUR_MS, type IntervalIndex, intervalIndex, wh } from "../units.ts";
import { type Gap, oldestOpen } from "./coverage.ts";
import { NOT_READ, type Registers } from "./energy.ts";
import { boundaryToleranceMs, intervalStartMs } from "./interval.ts";
import type { BoundaryMeter, SampledMeter } from "./intervalContent.ts";

/** The registers of all meters of a home at one boundary, in enrolment order. */
export type CountedBoundary = { readonly boundary: IntervalIndex; readonly registers: readonly Registers[] };

/** Returns true if some boundaries have no counters of a meter that sends them every `counterPeriodMs`. */
export function skipsBoundaries(counterPeriodMs: number | undefined, intervalMs: number): boolean {
  return counterPeriodMs !== undefined && intervalMs % counterPeriodMs !== 0;
}

/** Returns the registers at a boundary, or null unless every meter has registers from that moment. */
export function countedBoundary(
  boundary: IntervalIndex,
  sample: readonly BoundaryMeter[],
  intervalMs: number,
): CountedBoundary | null {
  const isOnTime = (meter: BoundaryMeter): meter is SampledMeter =>
    meter.kind === "sampled" &&
    Math.abs(meter.takenAtMs - intervalStartMs(boundary, intervalMs)) <= boundaryToleranceMs(intervalMs);
  return sample.every(isOnTime) ? { boundary, registers: sample.map(({ registers }) => registers) } : null;
}

/** Returns the registers at a boundary like {@link countedBoundary}, but only if a meter skips other boundaries. */
export function periodicBoundary(
  boundary: IntervalIndex,
  sample: readonly BoundaryMeter[],
  intervalMs: number,
): CountedBoundary | null {
  const isPeriodic = sample.some(
    (one) => one.kind === "sampled" && skipsBoundaries(one.counterPeriodMs, intervalMs),
  );
  return isPeriodic ? countedBoundary(boundary, sample, intervalMs) : null;
}

/**
 * Returns the start sample for a home's opening reading, which gives the ledger the first registers from which
 * a catch-up reading can start. It repeats the end sample and is marked as not read, so it states no energy.
 */
export function openingSample<Meter extends BoundaryMeter>(
  end: readonly Meter[],
  interval: IntervalIndex,
  intervalMs: number,
): readonly Meter[] {
  const takenAtMs = intervalStartMs(interval, intervalMs);
  const unread = { takenAtMs, activePowerW: null, resolutionMilliWh: NOT_READ, frames: [] };
  return end.map((meter) => ({ ...meter, ...unread }));
}

/**
 * Returns true if the counters at `boundary` are worth keeping at the boundary `now`. After a day, only those of full
 * hours are kept. That limits their number, and a catch-up reading of one hour is still traded.
 */
export function isWorthKeeping(boundary: IntervalIndex, now: IntervalIndex, intervalMs: number): boolean {
  const isRecent = (now - boundary) * intervalMs <= 24 * HOUR_MS;
  const isFullHour = intervalStartMs(boundary, intervalMs) % HOUR_MS === 0;
  return boundary > oldestOpen(now, intervalMs) && (isRecent || isFullHour);
}

/** Returns the part of a gap that ends at a counted boundary in it. */
export function gapUpTo(gap: Gap, { boundary, registers }: CountedBoundary): Gap {
  return {
    ...gap,
    to: intervalIndex(boundary - 1),
    after: { registers, carry: wh(0n) },
    swaps: gap.swaps.filter(({ interval }) => interval < boundary),
  };
}
