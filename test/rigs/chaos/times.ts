/** Measures how long events take in a running street, for the report. */
import type { ChaosRun } from "./chaosRun.ts";
import type { Check } from "./report.ts";

/** Maps each awaited event to its time in ms, or to null if it timed out. */
export type Times = Record<string, number | null>;

/** The default time limit for a measurement. */
export const LIMIT_MS = 90_000;
/** The polling interval. */
const LOOK_EVERY_MS = 100;

/**
 * Polls `holds` until it is true or `limitMs` has passed, and records the time in `times` under `what`.
 *
 * @param sinceMs the start of the measurement on the monotonic clock
 */
export async function measure(
  run: ChaosRun,
  times: Times,
  what: string,
  sinceMs: number,
  holds: () => boolean | Promise<boolean>,
  limitMs = LIMIT_MS,
): Promise<void> {
  const ms = await elapsed(run, sinceMs, holds, limitMs);
  times[what] = ms;
  run.note(`${what}: ${ms === null ? "not in time" : `${(ms / 1000).toFixed(1)} s`}`);
}

/** Returns the elapsed ms once the condition holds, or null if it does not hold within the limit. */
export async function elapsed(
  run: ChaosRun,
  sinceMs: number,
  holds: () => boolean | Promise<boolean>,
  limitMs = LIMIT_MS,
): Promise<number | null> {
  const deadlineMs = performance.now() + limitMs;
  while (!(await holds())) {
    if (performance.now() > deadlineMs) return null;
    await run.pause(LOOK_EVERY_MS);
    run.signal.throwIfAborted();
  }
  return Math.round(performance.now() - sinceMs);
}

/** Returns a check for each measurement, which passes if the event came. */
export function checksOf(times: Times): readonly Check[] {
  return Object.entries(times).map(([name, ms]) => ({
    name,
    passed: ms !== null,
    detail: ms === null ? "not in time" : `${(ms / 1000).toFixed(1)} s`,
  }));
}
