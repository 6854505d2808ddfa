/** Stores an actuator's hold in memory, and records every value that it was given. */
import type { ActuatorHold, HoldKeeper } from "../../../agent/ports/actuator.ts";

/** Returns the store and the values that it was asked to keep, oldest first. `held` is the hold before a restart. */
export function memoryHolds(held: ActuatorHold | null = null): {
  held: HoldKeeper["held"];
  keep: HoldKeeper["keep"];
  readonly kept: (ActuatorHold | null)[];
} {
  const kept: (ActuatorHold | null)[] = [];
  return { held: () => held, keep: async (hold) => void kept.push(hold), kept };
}
