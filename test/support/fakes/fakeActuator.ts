/** An actuator in memory. It records its commands with their times, and fails when a test asks it to. */

import { unixMs } from "../../../agent/core/units.ts";
import type { Actuator, ActuatorHold } from "../../../agent/ports/actuator.ts";
import { DriverError, type DriverErrorCode } from "../../../drivers/driverError.ts";
import type { FakeClock } from "./fakeClock.ts";

/** One command that the actuator received. */
export type Told = { readonly atMs: number; readonly what: "limit" | "restore"; readonly permille?: number };

/** An actuator that a test can inspect. */
export type FakeActuator = Actuator & {
  readonly told: Told[];
  /** The limit in force, in thousandths. 1000 means no limit. */
  limitPermille: number;
  /** The longest hold of any command. */
  longestHoldS: number;
  isSilent: boolean;
  /** The code with which every limit command fails. Reads still succeed. */
  refusal: DriverErrorCode | null;
};

/** Returns the actuator. `held` is its hold before a restart. */
export function fakeActuator(clock: FakeClock, held: ActuatorHold | null = null): FakeActuator {
  let hold = held;
  const answer = async () => {
    if (actuator.isSilent) throw new DriverError("DRIVER_TIMEOUT", { unitId: 3 });
    return { limitPermille: actuator.limitPermille, liftAtMs: hold?.endsAtMs ?? null };
  };
  const restore = async () => {
    await answer();
    actuator.told.push({ atMs: clock.nowMs(), what: "restore" });
    actuator.limitPermille = 1000;
    hold = null;
    return answer();
  };
  const actuator: FakeActuator = {
    told: [],
    limitPermille: held === null ? 1000 : 0,
    longestHoldS: 0,
    isSilent: false,
    refusal: null,
    stepPermille: 1,
    hold: () => hold,
    read: answer,
    limit: async ({ limitPermille, holdS }) => {
      await answer();
      if (actuator.refusal !== null) throw new DriverError(actuator.refusal, { unitId: 3 });
      actuator.told.push({ atMs: clock.nowMs(), what: "limit", permille: limitPermille });
      actuator.limitPermille = limitPermille;
      actuator.longestHoldS = Math.max(actuator.longestHoldS, holdS);
      hold = { before: [1000], endsAtMs: unixMs(clock.nowMs() + holdS * 1000), liftsItself: false };
      return answer();
    },
    restore,
    liftWhenDue: async (nowMs) => {
      if (hold !== null && nowMs >= hold.endsAtMs) await restore();
    },
  };
  return actuator;
}
