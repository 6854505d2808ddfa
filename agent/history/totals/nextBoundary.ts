/**
 * The time boundaries of the daily totals. An interval belongs to the quarter hour, hour or UTC day in which
 * it starts.
 */

export const QUARTER_HOUR_MS = 900_000;

/**
 * Returns the first interval that starts in a later quarter hour, hour or day than the given interval.
 *
 * @param everyMs the length of that unit of time
 */
export function nextBoundary(interval: number, intervalMs: number, everyMs: number): number {
  return Math.ceil(((Math.floor((interval * intervalMs) / everyMs) + 1) * everyMs) / intervalMs);
}
