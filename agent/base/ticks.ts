/**
 * Periodic checks run on ticks, the whole seconds of the monotonic clock. All checks of a process then share one wake-up
 * a second, however many there are.
 *
 * @source docs/contributing/resource-use.md, "Wake-ups"
 */

const TICK_MS = 1_000;
/**
 * A tick that is closer than this is skipped, so that two runs of a check never follow each other
 * immediately.
 */
const MIN_DELAY_MS = 250;

/** The part of a clock that ticks need. */
export type TickClock = {
  monotonicMs(): number;
  after(delayMs: number, callback: () => void): () => void;
};

/**
 * Calls back once, on the last tick within the period.
 *
 * @param periodMs a whole number of seconds, in ms
 * @returns a function that cancels the call
 */
export function onTick(clock: TickClock, periodMs: number, callback: () => void): () => void {
  const delayMs = periodMs - (clock.monotonicMs() % TICK_MS);
  return clock.after(delayMs < MIN_DELAY_MS ? delayMs + TICK_MS : delayMs, callback);
}
