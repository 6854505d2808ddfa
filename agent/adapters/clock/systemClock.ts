/** The clocks of the operating system. */

import { after, monotonicMs } from "../../base/timers.ts";
import { unixMs } from "../../core/units.ts";
import type { Clock, ClockTrust } from "../../ports/clock.ts";

/** How to decide whether the wall clock can be trusted. */
export type SystemClockOptions = {
  /**
   * Reports whether the clock has been set. `assume` always trusts it, which is meant for simulations and for
   * systems where another service keeps the time.
   */
  readonly trust: "assume" | (() => ClockTrust);
};

/** Returns the clock of this process. */
export function systemClock({ trust }: SystemClockOptions): Clock {
  return {
    nowMs: () => unixMs(Date.now()),
    monotonicMs,
    trust: trust === "assume" ? () => "synchronised" : trust,
    after,
  };
}
