/**
 * Periodic checks run on ticks, the whole seconds of the monotonic clock. All checks of a process then share one wake-up
 * a second, however many there are.
 *
 * Most checks can only find something after a change, such as a message or a new file. A process that reports its
 * changes may therefore be idle, and then runs those checks twice a minute. It never leaves one out, so a change that
 * nobody has reported is only found later.
 *
 * @source docs/contributing/resource-use.md, "Wake-ups"
 */

const TICK_MS = 1_000;
/**
 * A tick that is closer than this is skipped, so that two runs of a check never follow each other
 * immediately.
 */
const MIN_DELAY_MS = 250;
/** The period of the checks in an idle process. */
export const IDLE_PERIOD_MS = 30_000;
/** A process is idle this long after its last change. The time covers the waits that a lost link or meter starts. */
const IDLE_AFTER_MS = 30_000;

/** The part of a clock that ticks need. */
export type TickClock = {
  monotonicMs(): number;
  after(delayMs: number, callback: () => void): () => void;
};

/** The clock of the process while it may be idle, and null otherwise. */
let idleClock: TickClock | null = null;
let changedAtMs = 0;
/** Each function moves a check that waits for the idle period to the next tick. */
const postponed = new Set<() => void>();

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

/**
 * Works like {@link onTick} unless the process is idle. It then calls back on the tick after the next change, or
 * together with all such checks at the end of the idle period.
 */
export function onChangeTick(clock: TickClock, periodMs: number, callback: () => void): () => void {
  if (!isIdle()) return onTick(clock, periodMs, callback);

  const resume = () => {
    cancel();
    cancel = onTick(clock, TICK_MS, callback);
  };
  let cancel = clock.after(IDLE_PERIOD_MS - (clock.monotonicMs() % IDLE_PERIOD_MS), () => {
    postponed.delete(resume);
    callback();
  });
  postponed.add(resume);

  return () => {
    postponed.delete(resume);
    cancel();
  };
}

/** Reports that something has happened that a check may have to act on. */
export function noteChange(): void {
  changedAtMs = idleClock?.monotonicMs() ?? 0;
  for (const resume of postponed) resume();
  postponed.clear();
}

/**
 * Reports that the result of a check will change with time alone. Every check runs within the idle period before that
 * deadline, so the process is not idle when it passes.
 */
export function noteDeadline(inMs: number): void {
  if (inMs >= 0 && inMs <= IDLE_PERIOD_MS) noteChange();
}

/** Reports a change after a delay, unless the returned function is called first. */
export function noteChangeIn(delayMs: number): () => void {
  return idleClock?.after(delayMs, noteChange) ?? (() => {});
}

/** Returns true if the process may be idle and nothing has changed for a while. */
export function isIdle(): boolean {
  return idleClock !== null && idleClock.monotonicMs() - changedAtMs >= IDLE_AFTER_MS;
}

/** Lets the process be idle until the returned function is called. The caller must report changes from outside. */
export function allowIdle(clock: TickClock): () => void {
  idleClock = clock;
  noteChange();
  return () => {
    idleClock = null;
    noteChange();
  };
}
