/**
 * Intervals are aligned to the clock. A run shifts all its clocks forward equally, so that it need not wait a
 * quarter-hour for one.
 */

/**
 * Shifts the clock of this process, and of every Node process that it starts, so that an interval begins in `inMs`. The
 * clocks run at normal speed. `inMs` must be less than `intervalMs`.
 */
export function shiftClocks(intervalMs: number, inMs: number): void {
  const { now } = Date;
  const byMs = intervalMs - ((now() + inMs) % intervalMs);
  Date.now = () => now() + byMs;
  const same = encodeURIComponent(`const { now } = Date; Date.now = () => now() + ${byMs};`);
  const { NODE_OPTIONS = "" } = process.env;
  Object.assign(process.env, { NODE_OPTIONS: `${NODE_OPTIONS} --import=data:text/javascript,${same}` });
}
