/** Recognises columns that hold a meter's counter, and converts their readings to the energy between them. */
import { HOUR_MS } from "../../../core/units.ts";
import { wordsOf } from "../../../input/series/labels.ts";
import type { Timeline } from "../../../input/series/timeline.ts";
import { isPower, milliWhOf } from "./energyValues.ts";
import type { Column } from "./tableRows.ts";

/** No home keeps rising above this power, so such values are a counter after a few rows. */
const LEAST_W = 50_000;
/** The rises that show a counter: with high values, with high values that hardly differ, and with any values. */
const LEAST_RISES = { high: 7, close: 2, any: 48 } as const;
/** A counter falls only when it is reset or misread, but energy falls as often as it rises. */
const RISES_PER_FALL = 10;
const COUNTER_HEADING = /(za?e?hler|meter) ?stand|\b(stand|counter|index|cumulative|kumuliert)\b/i;

type Slots = Timeline["slots"];

/**
 * Returns the columns that are counters. If one evidently is, so is every other that does not fall, such as the
 * counter of a tariff that was not in force.
 *
 * @param isPlain true for a plain file, which is defined to hold energy, so that only high values count
 */
export function countersAmong(columns: readonly Column[], slots: Slots, isPlain: boolean): readonly Column[] {
  const lengthMs = slots[0]?.lengthMs ?? HOUR_MS;

  // A counter hardly ever falls. That is necessary but not enough, because a short series of energies can
  // rise too.
  const rising = columns.flatMap((column) => {
    const { first, last, steps, rises, falls } = trendOf(column, slots);
    if (isPower(column.unit) || falls * RISES_PER_FALL > rises) return [];

    const isHigh = wattsOf(milliWhOf(last, column.unit, lengthMs), lengthMs) >= LEAST_W;
    const isLikely = COUNTER_HEADING.test(wordsOf(column.heading)) || rises >= LEAST_RISES.any;
    const isEvident = (isHigh && rises > 0 && steps >= LEAST_RISES.high) || (isLikely && !isPlain);
    return { column, rises, isEvident, isClose: isHigh && last < first * 1.1 && !isPlain };
  });

  // A wrong guess would turn energies into their differences, so at least one column must give further
  // evidence.
  const areCounters =
    rising.some(({ isEvident }) => isEvident) ||
    (rising.some(({ isClose }) => isClose) && rising.some(({ rises }) => rises >= LEAST_RISES.close));
  return areCounters ? rising.map(({ column }) => column) : [];
}

/**
 * Returns a column with each counter reading replaced by the energy of its slot. That energy is unknown if the
 * reading at either end is missing, and around a reading that falls.
 *
 * @param isReadAtEnd true if a row's reading was taken at the end of its slot
 */
export function differencesOf(column: Column, slots: Slots, isReadAtEnd: boolean): Column {
  const readingAt = (index: number) => column.values[slots[index]?.row ?? -1] ?? Number.NaN;
  const stepAfter = (index: number) => readingAt(index + 1) - readingAt(index);
  const values = column.values.map(() => Number.NaN);
  for (const [index, { row, lengthMs }] of slots.entries()) {
    const from = isReadAtEnd ? index - 1 : index;
    const earlier = slots[from];
    const later = slots[from + 1];
    const step = stepAfter(from);
    if (earlier === undefined || earlier.startMs + earlier.lengthMs !== later?.startMs) continue;
    // Some portals write 0 for a reading that they lack.
    const isFromNothing =
      readingAt(from) === 0 && wattsOf(milliWhOf(step, column.unit, lengthMs), lengthMs) >= LEAST_W;
    if (!isFromNothing && ![stepAfter(from - 1), step, stepAfter(from + 1)].some((one) => one < 0))
      values[row] = step;
  }
  return { ...column, values };
}

/** Counts the steps between a column's positive values. */
function trendOf({ values }: Column, slots: Slots) {
  const trend = { first: 0, last: 0, steps: 0, rises: 0, falls: 0 };
  for (const { row } of slots) {
    const value = values[row] || 0;
    if (value <= 0) continue;
    if (trend.first === 0) trend.first = value;
    else {
      trend.steps += 1;
      trend.rises += Number(value > trend.last);
      trend.falls += Number(value < trend.last);
    }
    trend.last = value;
  }
  return trend;
}

function wattsOf(milliWh: number, lengthMs: number): number {
  return milliWh / 1_000 / (lengthMs / HOUR_MS);
}
