/** Lets tests wait for a condition instead of a fixed time. */
import { setTimeout as sleep } from "node:timers/promises";

const POLL_MS = 10;
/**
 * After this time the condition is printed, so that a file that is killed at its time limit shows what it waited for.
 */
const TOLD_AFTER_MS = 10_000;

/**
 * Waits for a condition as long as the test file may run, so that the machine's speed does not affect the result.
 * @param what A description of the condition.
 * @param holds This is called every 10 ms.
 * @param limitMs A limit for programs that run without the test runner.
 * @throws Error if the condition does not hold within `limitMs`.
 */
export async function until(
  what: string,
  holds: () => boolean,
  limitMs = Number.POSITIVE_INFINITY,
): Promise<void> {
  const startedMs = performance.now();
  let isTold = false;
  while (!holds()) {
    const waitedMs = performance.now() - startedMs;
    if (waitedMs > limitMs) throw new Error(`after ${limitMs} ms still not so: ${what}`);
    if (waitedMs > TOLD_AFTER_MS && !isTold) {
      console.error(`waiting until ${what}`);
      isTold = true;
    }
    await sleep(POLL_MS);
  }
}

/** Waits for a condition that another process answers. A failed request counts as false. */
export async function eventually(
  what: string,
  holds: () => Promise<boolean>,
  { limitMs = 300_000, everyMs = 250 } = {},
): Promise<void> {
  let cause: unknown;
  for (const endMs = performance.now() + limitMs; performance.now() < endMs; await sleep(everyMs))
    try {
      if (await holds()) return;
    } catch (error) {
      cause = error;
    }
  throw new Error(`timed out waiting for: ${what}; last error: ${cause ?? "none"}`);
}
