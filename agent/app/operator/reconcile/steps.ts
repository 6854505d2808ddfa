/** Divides an operator's series into local days, and adds up their values in equal steps. */
import type { DateRange } from "../../../api/printed/reconciliation.ts";
import { dateAt, laterDate } from "../../../input/calendar.ts";
import type { LocalTime } from "../../../input/localTime.ts";
import { msg } from "../../../input/message.ts";
import type { PointSeries } from "../operatorFile.ts";

/** The time `[fromMs, toMs)`. */
export type TimeSpan = { readonly fromMs: number; readonly toMs: number };
export type Day = TimeSpan & { readonly date: string };

/** `count` steps of equal length. */
export type Steps = { readonly fromMs: number; readonly stepMs: number; readonly count: number };

/** Returns the time from the first interval of any series to the end of the last, or null if there is none. */
export function spanOf(series: readonly PointSeries[]): TimeSpan | null {
  const ends = series.flatMap(({ edgesMs }) =>
    edgesMs.length < 2 ? [] : [edgesMs[0] ?? 0, edgesMs.at(-1) ?? 0],
  );
  return ends.length === 0 ? null : { fromMs: Math.min(...ends), toMs: Math.max(...ends) };
}

/** Returns the length of the longest interval that has a value. */
export function longestIntervalMs({ edgesMs, shared }: PointSeries): number {
  const lengthOf = (at: number) => (edgesMs[at + 1] ?? 0) - (edgesMs[at] ?? 0);
  return shared.reduce((most, value, at) => (Number.isNaN(value) ? most : Math.max(most, lengthOf(at))), 0);
}

/** Returns the local days of a span. The first and the last are clipped to it. */
export function daysOf(span: TimeSpan, time: LocalTime): readonly Day[] {
  const days: Day[] = [];
  for (let { fromMs } = span; fromMs < span.toMs;) {
    const date = dateAt(time, fromMs);
    const toMs = Math.min(span.toMs, time.instantOf(laterDate(date, 1)));
    days.push({ date, fromMs, toMs });
    fromMs = toMs;
  }
  return days;
}

/** Combines dates, which are in the order of time, into ranges of consecutive days. */
export function dateRanges(dates: readonly string[]): DateRange[] {
  const ranges: DateRange[] = [];
  for (const date of dates) {
    const range = ranges.at(-1);
    if (range !== undefined && laterDate(range.last, 1) === date) range.last = date;
    else ranges.push({ first: date, last: date });
  }
  return ranges;
}

/** Writes a range such as `2027-01-01 to 2027-01-05`. */
export function dateRangeText({ first, last }: DateRange): string {
  return first === last ? first : msg`${first} to ${last}`;
}

/** Returns the steps that begin within a span. */
export function stepsOf({ fromMs, toMs }: TimeSpan, stepMs: number): Steps {
  const first = Math.ceil(fromMs / stepMs);
  return { fromMs: first * stepMs, stepMs, count: Math.ceil(toMs / stepMs) - first };
}

/** Adds up a series' values in each step. A step is NaN unless whole intervals with values cover it. */
export function sumsIn(steps: Steps, edgesMs: Float64Array, values: ArrayLike<number> | null): number[] {
  let at = firstEdgeFrom(edgesMs, steps.fromMs);
  return Array.from({ length: steps.count }, (_, step) => {
    const fromMs = steps.fromMs + step * steps.stepMs;
    const toMs = fromMs + steps.stepMs;
    while ((edgesMs[at] ?? Infinity) < fromMs) at += 1;
    let sum = edgesMs[at] === fromMs ? 0 : Number.NaN;
    for (; (edgesMs[at + 1] ?? Infinity) <= toMs; at += 1) sum += values?.[at] ?? Number.NaN;
    return edgesMs[at] === toMs ? Math.round(sum) : Number.NaN;
  });
}

function firstEdgeFrom(edgesMs: Float64Array, fromMs: number): number {
  let low = 0;
  let high = edgesMs.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((edgesMs[middle] ?? 0) < fromMs) low = middle + 1;
    else high = middle;
  }
  return low;
}
