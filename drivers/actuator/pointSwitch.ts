/** An actuator as the switch of a point: what was there before is always "on". */

import { unixMs } from "../../agent/core/units.ts";
import type { Actuator, HoldKeeper, PointSwitch } from "../../agent/ports/actuator.ts";
import type { ActuatorDefinition } from "../definition/actuatorDefinition.ts";
import { MAX_HOLD_S } from "./actuator.ts";
import { UNLIMITED_PERMILLE } from "./control.ts";
import { NO_LIMIT } from "./sunspecLimit.ts";

/**
 * @param config the point, and what it draws at most in W
 * @param definition of the device
 * @param open makes the actuator on its line
 * @returns the switch
 */
export function pointSwitch(
  { point, ratedW }: { readonly point: string; readonly ratedW?: number | undefined },
  definition: ActuatorDefinition,
  open: (holds: HoldKeeper) => Actuator,
): PointSwitch {
  const isRelay = definition.kind === "relay-coil";
  const before = isRelay ? [definition.runsWhen === "on" ? 1 : 0] : NO_LIMIT;
  const holds = { held: () => ({ before, endsAtMs: unixMs(0), liftsItself: false }), keep: async () => {} };
  return {
    point,
    supply: async () => void (await open(holds).restore()),
    cut: async (floorW, holdS) => {
      const floor = Math.min(
        UNLIMITED_PERMILLE,
        Math.ceil((floorW * UNLIMITED_PERMILLE) / (ratedW ?? floorW)),
      );
      await open(holds).limit({ limitPermille: isRelay ? 0 : floor, holdS: Math.min(holdS, MAX_HOLD_S) });
    },
  };
}
