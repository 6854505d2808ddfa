/** Intervals begin by the clock. So that a run does not wait a quarter of an hour for one, all its clocks go ahead alike. */

/**
 * Puts the clock of this process ahead, and that of every Node that it starts; they go at their usual pace.
 *
 * @param intervalMs of the street
 * @param inMs from now, when an interval is to begin; less than one lasts
 */
export function shiftClocks(intervalMs: number, inMs: number): void {
  const { now } = Date;
  const byMs = intervalMs - ((now() + inMs) % intervalMs);
  Date.now = () => now() + byMs;
  const same = encodeURIComponent(`const { now } = Date; Date.now = () => now() + ${byMs};`);
  const { NODE_OPTIONS = "" } = process.env;
  Object.assign(process.env, { NODE_OPTIONS: `${NODE_OPTIONS} --import=data:text/javascript,${same}` });
}
