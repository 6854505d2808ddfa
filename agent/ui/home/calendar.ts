/**
 * Converts between the user's local days and months and the street's intervals. It never reads the browser's
 * clock.
 */
import type { NowView } from "../../api/household/now.ts";
import { FIRST_HOUR } from "../../input/timeLapse.ts";

const HOUR_MS = 3_600_000;

export type Street = NonNullable<NowView["street"]>;
export type Unit = "day" | "week" | "month" | "year";

/** Returns the start of an interval in milliseconds. In a time-lapse demo, this is the simulated time. */
export function startOf({ firstInterval, intervalMs, timeLapse }: Street, interval: number): number {
  const firstMs = firstInterval * intervalMs;
  const originMs = timeLapse === 1 ? firstMs : new Date(firstMs).setHours(FIRST_HOUR, 0, 0, 0);
  return originMs + (interval - firstInterval) * intervalMs * timeLapse;
}

/** Returns the first interval that starts at or after `ms`. */
export function intervalFrom(street: Street, ms: number): number {
  const { firstInterval, intervalMs, timeLapse } = street;
  return Math.max(
    0,
    firstInterval + Math.ceil((ms - startOf(street, firstInterval)) / (intervalMs * timeLapse)),
  );
}

/**
 * Returns the start of each hour of a day, or of each day of a longer period, followed by the period's end.
 *
 * @param back how many whole periods to go back from the one that contains `nowMs`
 */
export function boundariesOf(unit: Unit, nowMs: number, back: number): readonly number[] {
  const boundaries = [] as number[];
  const endMs = beginOf(unit, nowMs, back - 1);
  for (
    let ms = beginOf(unit, nowMs, back);
    ms < endMs;
    ms = unit === "day" ? ms + HOUR_MS : beginOf("day", ms, -1)
  )
    boundaries.push(ms);
  return [...boundaries, endMs];
}

/**
 * Returns the start of the period that contains `ms`, or of the one `back` periods earlier. Weeks start on
 * Monday.
 *
 * @source ISO 8601
 */
export function beginOf(unit: Unit, ms: number, back = 0): number {
  const date = new Date(ms);
  const year = date.getFullYear();
  const month = date.getMonth();
  const day = date.getDate();
  if (unit === "year") return new Date(year - back, 0).getTime();
  if (unit === "month") return new Date(year, month - back).getTime();
  return new Date(
    year,
    month,
    day - (unit === "day" ? back : 7 * back + ((date.getDay() + 6) % 7)),
  ).getTime();
}
