/** The clock of one life of a simulated gateway. */
import type { Clock } from "../../../agent/ports/clock.ts";
import type { GatewayWorld } from "./gatewayWorld.ts";

/** @param world with the true time @param nowMs its wall clock @param isAlive false once that life is over: then no callback comes */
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
