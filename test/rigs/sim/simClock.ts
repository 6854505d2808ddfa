/** The clock of a simulated gateway between a start and the next power cut. */
import type { Clock } from "../../../agent/ports/clock.ts";
import type { GatewayWorld } from "./gatewayWorld.ts";

/** Creates a clock with the wall time `nowMs`. Its callbacks stop once `isAlive` returns false. */
export function simClock(world: GatewayWorld, nowMs: Clock["nowMs"], isAlive: () => boolean): Clock {
  return {
    nowMs,
    monotonicMs: () => world.trueMs(),
    trust: () => "synchronised",
    after: (delayMs, callback) => {
      let isCancelled = false;
      world.after(delayMs, () => {
        if (!isCancelled && isAlive()) callback();
      });
      return () => {
        isCancelled = true;
      };
    },
  };
}
