/**
 * Keeps a home's samples while the clock is not trusted, and dates them once it is.
 *
 * Nobody knows yet where the interval boundaries are. The meters are therefore read so often that every moment has a
 * sample within the tolerance of a boundary, and nothing needs to be interpolated. A meter that sends its counters at
 * fixed times gives only those, and they belong to the nearest such time. The monotonic clock dates the
 * samples, so each boot has its own.
 *
 * @source docs/reference/clock.md, "Metering without a trusted clock"
 */
import { EXPORT, registerCount } from "../../core/metering/energy.ts";
import { boundaryToleranceMs } from "../../core/metering/interval.ts";
import type { SampledMeter } from "../../core/metering/intervalContent.ts";
import { MAX_PENDING_READINGS } from "../../core/metering/outboxLimits.ts";
import type { MissingReason } from "../../core/metering/reading.ts";
import { type IntervalIndex, intervalIndex, unixMs, wh } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { LoadedSamples, StoredSeries } from "../../ports/undatedSampleStore.ts";
import type { ReadMeter } from "./frameKeeper.ts";
import { type MeteredMeter, maySleep } from "./meterReader.ts";

/** An interval has at most 100 samples of a meter, so these fill the outbox. They take 16 MB for each meter. */
const MAX_SAMPLES = 100 * MAX_PENDING_READINGS;
/** The numbers of a sample: its monotonic time, its resolution, its power and two registers. NaN stands for none. */
const FIELDS = 5;
const POWER = 2;
/**
 * Counters that are sent at fixed times belong to such a time if they arrive this close to it. They may be 75 s late,
 * and a monotonic clock that is off by 50 ppm drifts by 150 s in the 35 days for which energy is traded.
 */
const COUNTERS_WITHIN_MS = 300_000;

/** What the meters showed at a boundary, and the time of that boundary on the monotonic clock. */
export type BoundaryAnswers = {
  readonly boundary: IntervalIndex;
  readonly monotonicMs: number;
  readonly answers: readonly ReadMeter[];
};

/** The samples of one meter, oldest first. */
type Series = {
  readonly metered: MeteredMeter;
  readonly numbers: Float64Array;
  count: number;
  /** How many of the samples are stored. */
  stored: number;
  last?: ReadMeter;
  /** Set if the meter sends its counters only at the multiples of this time. */
  periodMs?: number | undefined;
  /** The reason of the meter's last failure, which is given for all boundaries without a sample. */
  reason: MissingReason;
  isReading: boolean;
};

/** The samples that one boot took in a period without a trusted clock. */
export class UndatedSamples {
  /** How often {@link take} must be called. */
  readonly everyMs: number;
  readonly #series: readonly Series[];
  readonly #intervalMs: number;
  readonly #clock: Clock;

  constructor(meters: readonly MeteredMeter[], intervalMs: number, clock: Clock) {
    this.everyMs = boundaryToleranceMs(intervalMs);
    this.#intervalMs = intervalMs;
    this.#clock = clock;
    this.#series = meters.map((metered) => ({
      metered,
      numbers: new Float64Array(MAX_SAMPLES * FIELDS),
      count: 0,
      stored: 0,
      reason: "sample-off-boundary",
      isReading: false,
    }));
  }

  /** Adds a batch of an earlier run with the same meters. Call this for each batch in order, before {@link take}. */
  restore({ series: stored, shiftMs }: LoadedSamples): void {
    for (const [place, series] of this.#series.entries()) {
      const { numbers = [], periodMs } = stored[place] ?? {};
      series.numbers.set(numbers, series.count * FIELDS);
      series.count += numbers.length / FIELDS;
      series.periodMs = periodMs;
      for (; series.stored < series.count; series.stored++)
        series.numbers[series.stored * FIELDS] = timeOf(series, series.stored) + shiftMs;
    }
  }

  /** Returns each meter's samples that are not stored yet, and counts them as stored. */
  nextBatch(): readonly StoredSeries[] {
    return this.#series.map((series) => {
      const numbers = series.numbers.slice(series.stored * FIELDS, series.count * FIELDS);
      series.stored = series.count;
      return { numbers, periodMs: series.periodMs };
    });
  }

  /** Counts no sample as stored, so that the next batch has them all. */
  forgetStored(): void {
    for (const series of this.#series) series.stored = 0;
  }

  /** Reads each meter whose previous read has ended, so that a sleeping inverter delays no other meter. */
  async take(
    read: (metered: MeteredMeter, place: number, before?: ReadMeter) => Promise<ReadMeter>,
  ): Promise<void> {
    const reads = this.#series.map(async (series, place) => {
      if (series.isReading) return;
      series.isReading = true;
      series.last = await read(series.metered, place, series.last);
      series.isReading = false;

      if (series.last.kind === "failed") series.reason = series.last.reason;
      else this.#keep(series, series.last);
    });
    await Promise.all(reads);
  }

  /** Returns true if a meter has yet to send the counters of a boundary that is too close for an ordinary read. */
  areCountersDue(): boolean {
    const nowMs = this.#clock.nowMs();
    const offsetMs = nowMs - this.#clock.monotonicMs();
    return this.#series.some((series) => {
      if (series.periodMs === undefined) return false;
      const dueMs = Math.floor((nowMs + this.everyMs) / series.periodMs) * series.periodMs;
      return nowMs - dueMs < COUNTERS_WITHIN_MS && dateOf(series, series.count - 1, offsetMs) < dueMs;
    });
  }

  /** Returns the boundaries that have passed since the first sample, according to the clock as it is now. */
  boundaries(): readonly BoundaryAnswers[] {
    const offsetMs = this.#clock.nowMs() - this.#clock.monotonicMs();
    const sampled = this.#series.filter(({ count }) => count > 0);
    const firstMs = Math.min(...sampled.map((series) => dateOf(series, 0, offsetMs)));
    const lastMs = Math.max(...sampled.map((series) => dateOf(series, series.count - 1, offsetMs)));
    const untilMs = Math.min(this.#clock.nowMs(), lastMs + this.everyMs);

    const found: BoundaryAnswers[] = [];
    const first = Math.ceil(firstMs / this.#intervalMs);
    for (let boundary = first; boundary * this.#intervalMs <= untilMs; boundary++) {
      const monotonicMs = boundary * this.#intervalMs - offsetMs;
      const answers = this.#series.map((series) => this.#sampleAt(series, monotonicMs, offsetMs));
      found.push({ boundary: intervalIndex(boundary), monotonicMs, answers });
    }
    return found;
  }

  #keep(series: Series, sample: SampledMeter): void {
    // If the clock was set while the meter was being read, the sample's own time does not show its age.
    const ageMs = this.#clock.nowMs() - sample.takenAtMs;
    if (Math.abs(ageMs) > this.everyMs || series.count === MAX_SAMPLES) return;

    const [first, second] = sample.registers;
    const registers = [first, sample.lacksExport ? undefined : second].map(Number);
    const atMs = this.#clock.monotonicMs() - ageMs;
    const numbers = [atMs, sample.resolutionMilliWh, sample.activePowerW ?? Number.NaN, ...registers];
    series.numbers.set(numbers, series.count * FIELDS);
    series.count += 1;
    series.periodMs = sample.counterPeriodMs;
  }

  #sampleAt(series: Series, boundaryMs: number, offsetMs: number): ReadMeter {
    const { metered, numbers, count, periodMs } = series;
    const { role } = metered;
    const sample = nearest(series, boundaryMs);
    const start = sample * FIELDS;
    const takenAtMs = dateOf(series, sample, offsetMs);
    const [, resolutionMilliWh = 0, powerW = 0, ...counted] = numbers.subarray(start, start + FIELDS);
    if (count === 0 || Math.abs(takenAtMs - offsetMs - boundaryMs) > this.everyMs)
      return {
        kind: "failed",
        role,
        reason: periodMs === undefined ? series.reason : "register-absent",
        raw: [],
      };

    // A meter may net a power that swings around zero, so one value of it is no evidence against a counter that rests.
    const powers = powersOf(series, nearest(series, boundaryMs - this.#intervalMs), sample);
    const hasSwung = powers.some((one) => one < 0) && powers.some((one) => one > 0);

    return {
      kind: "sampled",
      role,
      takenAtMs: unixMs(Math.round(takenAtMs)),
      registers: counted.slice(0, registerCount(role)).map((value) => wh(BigInt(value || 0))),
      ...(role === "grid" && Number.isNaN(counted[EXPORT]) && { lacksExport: true }),
      activePowerW: Number.isNaN(powerW) || hasSwung ? null : powerW,
      resolutionMilliWh,
      ...(periodMs !== undefined && { counterPeriodMs: periodMs }),
      isYield: maySleep(metered),
      frames: [],
      raw: [],
    };
  }
}

function timeOf({ numbers }: Series, sample: number): number {
  return numbers[sample * FIELDS] ?? 0;
}

/** Returns the wall clock time at which the meter took a sample's registers. */
function dateOf(series: Series, sample: number, offsetMs: number): number {
  const arrivedMs = timeOf(series, sample) + offsetMs;
  if (series.periodMs === undefined) return arrivedMs;
  const dueMs = Math.round(arrivedMs / series.periodMs) * series.periodMs;
  return Math.abs(arrivedMs - dueMs) <= COUNTERS_WITHIN_MS ? dueMs : arrivedMs;
}

function powersOf({ numbers }: Series, first: number, last: number): Float64Array {
  return numbers.subarray(first * FIELDS, (last + 1) * FIELDS).filter((_, at) => at % FIELDS === POWER);
}

/** Finds the sample that is closest to a moment, by bisection. */
function nearest(series: Series, atMs: number): number {
  let low = 0;
  let high = series.count - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (atMs - timeOf(series, middle) > timeOf(series, middle + 1) - atMs) low = middle + 1;
    else high = middle;
  }
  return low;
}
