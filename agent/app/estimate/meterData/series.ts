/** Holds energy by settlement interval, and converts readings of any length to those intervals. */
import { DAY_MS } from "../../../core/units.ts";
import { EstimateError } from "../estimateError.ts";

/** Utilities keep up to three years of readings. A longer span usually comes from a mistyped year. */
export const MAX_DAYS = 1_830;

/** `used` is consumption or import from the grid, and `made` is generation or export to the grid. */
export const FLOWS = ["used", "made"] as const;
export type Flow = (typeof FLOWS)[number];

/** The intervals `[from, to)`, by their index. */
export type Span = { readonly from: number; readonly to: number };

/** The energy of each interval of a span, in whole mWh. NaN marks an interval without data. */
export type Series = Span & { readonly milliWh: Float64Array };

/** The time that one reading covers. */
export type Slot = { readonly startMs: number; readonly lengthMs: number };

/**
 * Converts readings to intervals. A longer reading is divided evenly, and shorter readings are added up. An
 * interval that the readings do not cover completely has no data.
 *
 * @param slots in ascending order, without overlaps
 * @param milliWhAt returns the energy of the slot with that index, or NaN
 * @param spare an array that is no longer needed; the series overwrites it if it has the right length
 * @throws EstimateError `ESTIMATE_TOO_LARGE`
 */
export function resample(
  slots: readonly Slot[],
  milliWhAt: (index: number) => number,
  intervalMs: number,
  spare?: Float64Array,
): Series {
  const first = slots[0];
  const last = slots.at(-1);
  if (first === undefined || last === undefined) return { from: 0, to: 0, milliWh: new Float64Array() };
  const from = Math.floor(first.startMs / intervalMs);
  const to = Math.ceil((last.startMs + last.lengthMs) / intervalMs);
  const milliWh = emptyValues({ from, to }, intervalMs, spare).fill(Number.NaN);
  const open = { interval: from, milliWh: 0, coveredMs: 0 };
  slots.forEach(({ startMs, lengthMs }, index) => {
    const total = milliWhAt(index);
    for (let doneMs = 0, given = 0; doneMs < lengthMs;) {
      const interval = Math.floor((startMs + doneMs) / intervalMs);
      const untilMs = Math.min(lengthMs, (interval + 1) * intervalMs - startMs);
      const due = Math.round(total * (untilMs / lengthMs));
      const isSame = interval === open.interval;
      open.interval = interval;
      open.milliWh = (isSame ? open.milliWh : 0) + due - given;
      open.coveredMs = (isSame ? open.coveredMs : 0) + untilMs - doneMs;
      if (open.coveredMs >= intervalMs) milliWh[interval - from] = open.milliWh;
      doneMs = untilMs;
      given = due;
    }
  });
  return trimmed({ from, to, milliWh });
}

/** Returns the mWh of an interval, or NaN. */
export function valueAt({ from, milliWh }: Series, interval: number): number {
  return milliWh[interval - from] ?? Number.NaN;
}

/** Returns the smallest span that contains all the spans. */
export function hull(spans: readonly Span[]): Span {
  return { from: Math.min(...spans.map(({ from }) => from)), to: Math.max(...spans.map(({ to }) => to)) };
}

/** Returns the span that all the spans contain. It is empty if `to` is not after `from`. */
export function overlap(spans: readonly Span[]): Span {
  return { from: Math.max(...spans.map(({ from }) => from)), to: Math.min(...spans.map(({ to }) => to)) };
}

export function contains({ from, to }: Span, interval: number): boolean {
  return from <= interval && interval < to;
}

/**
 * Builds a series from a function of the interval.
 *
 * @throws EstimateError `ESTIMATE_TOO_LARGE`
 */
export function seriesOver(span: Span, intervalMs: number, milliWhAt: (interval: number) => number): Series {
  const milliWh = emptyValues(span, intervalMs).map((_, at) => milliWhAt(span.from + at));
  return { from: span.from, to: span.to, milliWh };
}

/** Returns the mWh of all intervals that have data. */
export function totalOf({ milliWh }: Series): number {
  return milliWh.reduce((sum, value) => sum + (value || 0), 0);
}

/** Removes the intervals without data from both ends. */
function trimmed({ from, milliWh }: Series): Series {
  const hasData = (value: number) => !Number.isNaN(value);
  const first = Math.max(0, milliWh.findIndex(hasData));
  const end = milliWh.findLastIndex(hasData) + 1;
  return { from: from + first, to: from + end, milliWh: milliWh.subarray(first, end) };
}

function emptyValues({ from, to }: Span, intervalMs: number, spare?: Float64Array): Float64Array {
  const length = to - from;
  if (length * intervalMs <= MAX_DAYS * DAY_MS)
    return spare !== undefined && spare.length === length ? spare : new Float64Array(length);
  const [first, last] = [from, to].map((interval) =>
    new Date(interval * intervalMs).toISOString().slice(0, 10),
  );
  throw new EstimateError("ESTIMATE_TOO_LARGE", {
    why: `the readings run from ${first} to ${last}, which is more than ${MAX_DAYS} days`,
    fix: "check the years in the data, or download a shorter period",
  });
}
