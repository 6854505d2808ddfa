/** The monotonic clock of this process, and its timers. Callbacks that are due in the same millisecond share one timer. */

/**
 * The longest delay that a Node.js timer supports. With a longer one, it fires immediately.
 *
 * @source https://nodejs.org/docs/latest-v20.x/api/timers.html
 */
const MAX_TIMER_MS = 2_147_483_647;
/**
 * Node may fire a timer up to 1 ms early. Waits longer than this are extended by 1 ms, which avoids a second
 * wake-up.
 */
const SHORT_WAIT_MS = 100;

type Group = { readonly calls: Set<() => void>; timer?: NodeJS.Timeout };

/** The pending callbacks, grouped by the millisecond in which they are due. */
const groups = new Map<number, Group>();

/** Returns the time of a clock that never jumps. */
export function monotonicMs(): number {
  return performance.now();
}

/**
 * Calls back once, never early.
 *
 * @returns a function that cancels the call
 * @throws RangeError for a negative delay
 */
export function after(delayMs: number, callback: () => void): () => void {
  if (!(delayMs >= 0)) throw new RangeError(`a delay must be at least 0 ms, but is ${delayMs}`);
  const dueMs = Math.ceil(monotonicMs() + delayMs);
  const group = groups.get(dueMs) ?? openGroup(dueMs);
  // The wrapper lets the same function be scheduled twice.
  const call = () => callback();
  group.calls.add(call);
  return () => {
    group.calls.delete(call);
    if (group.calls.size > 0 || groups.get(dueMs) !== group) return;
    clearTimeout(group.timer);
    groups.delete(dueMs);
  };
}

function openGroup(dueMs: number): Group {
  const group: Group = { calls: new Set() };
  const wait = () => {
    const leftMs = Math.max(0, Math.ceil(dueMs - monotonicMs()));
    group.timer = setTimeout(wake, Math.min(leftMs > SHORT_WAIT_MS ? leftMs + 1 : leftMs, MAX_TIMER_MS));
  };
  const wake = () => {
    if (monotonicMs() < dueMs) return wait();
    groups.delete(dueMs);
    for (const call of group.calls) call();
  };
  groups.set(dueMs, group);
  wait();
  return group;
}
