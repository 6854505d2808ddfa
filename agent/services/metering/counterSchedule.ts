/**
 * Follows the meters that send their counters only at fixed times, such as once an hour.
 *
 * @source docs/reference/utility-meters.md, "Meters that send their counters once an hour"
 */
import { intervalStartMs } from "../../core/metering/interval.ts";
import { skipsBoundaries } from "../../core/metering/periodicCounters.ts";
import type { IntervalIndex } from "../../core/units.ts";
import type { MeterSample } from "../../ports/meter.ts";

/** One lost list is ordinary, and the next counters make up for it. This many in a row are a fault. */
const MAX_MISSED = 2;

type Schedule = { readonly periodMs: number; readonly missed: number; readonly counted: MeterSample | null };

/** Remembers when each meter of a home sends its counters, and what it last sent. */
export class CounterSchedule {
  readonly #meters = new Map<number, Schedule>();

  /** Notes the sample that a meter gave at a boundary. */
  note(place: number, sample: MeterSample, at: { boundary: IntervalIndex; intervalMs: number }): void {
    const { counterPeriodMs: periodMs, activeEnergyImport } = sample;
    const { missed = 0, counted = null } = this.#meters.get(place) ?? {};
    if (periodMs === undefined) this.#meters.delete(place);
    else if (activeEnergyImport !== null) this.#meters.set(place, { periodMs, missed: 0, counted: sample });
    else {
      const wasDue = intervalStartMs(at.boundary, at.intervalMs) % periodMs === 0;
      this.#meters.set(place, { periodMs, missed: wasDue ? missed + 1 : missed, counted });
    }
  }

  /** Returns true if it is no fault that a meter's last sample had no counters. */
  isAwaited(place: number): boolean {
    return (this.#meters.get(place)?.missed ?? MAX_MISSED) < MAX_MISSED;
  }

  /** Returns true if a meter has no counters for some of the boundaries. */
  skipsBoundaries(intervalMs: number): boolean {
    return [...this.#meters.values()].some(({ periodMs }) => skipsBoundaries(periodMs, intervalMs));
  }

  /** Returns the last sample with counters, or null for a meter that sends them in every sample. */
  lastCounted(place: number): MeterSample | null {
    return this.#meters.get(place)?.counted ?? null;
  }
}
