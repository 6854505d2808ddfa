/** The clock of the playable street. Only the gateways in the demo's own process receive it. */

import { after, monotonicMs } from "../../base/timers.ts";
import { unixMs } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";

/** Shorter timers keep their real duration, so that a skip makes no request or consensus round time out. */
const LONG_MS = 120_000;

export type SkippingClock = Clock & {
  /** Advances the wall clock and the monotonic clock together. A time that has passed is ignored. */
  skipTo(toMs: number): void;
};

/** Returns a clock that runs at real speed from `startMs`. */
export function skippingClock(startMs: number): SkippingClock {
  const originMs = startMs - monotonicMs();
  const longTimers = new Set<() => void>();
  let skippedMs = 0;
  const elapsedMs = () => monotonicMs() + skippedMs;
  return {
    nowMs: () => unixMs(Math.floor(originMs + elapsedMs())),
    monotonicMs: elapsedMs,
    trust: () => "synchronised",
    after: (delayMs, callback) => {
      if (delayMs <= LONG_MS) return after(delayMs, callback);
      const dueMs = elapsedMs() + delayMs;
      const fire = () => longTimers.delete(restart) && callback();
      let cancel = after(delayMs, fire);
      const restart = () => {
        cancel();
        cancel = after(Math.max(0, dueMs - elapsedMs()), fire);
      };
      longTimers.add(restart);
      return () => {
        longTimers.delete(restart);
        cancel();
      };
    },
    skipTo: (toMs) => {
      skippedMs += Math.max(0, Math.ceil(toMs - originMs - elapsedMs()));
      for (const restart of longTimers) restart();
    },
  };
}
