/**
 * Simulates a battery as a SunSpec chain with model 124, and provides the power that its meter would measure.
 * The battery is idle unless its power window forces it to run, and it has no losses. Like a simulated
 * limiter, it changes its power only at whole virtual minutes.
 */

import type { UnixMs } from "../../agent/core/units.ts";
import type { PlannedBattery } from "../../agent/ports/simulatedLine.ts";
import { signedWord } from "../actuator/sunspecModel.ts";
import { sunspecStorage } from "../definitions/sunspecStorage.ts";
import type { PowerCurve } from "./curve.ts";
import { bareChain, MODEL } from "./limiter.ts";
import type { VirtualTime } from "./simulatedMeter.ts";
import { WritableSpace } from "./writableSpace.ts";

const { points, modeBits } = sunspecStorage;
/** The scale factor -2, because percentages are stored in hundredths. */
const SCALE_MINUS_TWO = 0xfffe;
const WHOLE = 10_000;
const MS_PER_MINUTE = 60_000;
const MINUTES_PER_HOUR = 60;

/** Returns a simulated battery's registers and its power curve, which is positive while charging. */
export function simulatedBattery(
  plan: PlannedBattery,
  time: VirtualTime,
): { readonly space: WritableSpace; readonly curve: PowerCurve } {
  const { capacityWh, ratedW } = plan;
  const minutes: number[] = [];
  let storedWh = (capacityWh * plan.chargePercent) / 100;
  let command = { watts: 0, reserveWh: 0, untilMs: 0 };
  const wattsInMinute = (minute: number): number => {
    while (minutes.length <= minute - time.startMinute) {
      const atMs = time.startedAtMs + (minutes.length * MS_PER_MINUTE) / time.timeLapse;
      const leastW = Math.min(0, command.reserveWh - storedWh) * MINUTES_PER_HOUR;
      const mostW = (capacityWh - storedWh) * MINUTES_PER_HOUR;
      const watts = atMs < command.untilMs ? Math.trunc(Math.max(leastW, Math.min(mostW, command.watts))) : 0;
      storedWh += watts / MINUTES_PER_HOUR;
      minutes.push(watts);
    }
    return minutes[minute - time.startMinute] ?? 0;
  };
  const space: WritableSpace = new WritableSpace({
    registers: chain(ratedW),
    revert: { revertTime: MODEL + points.revertTime, enable: MODEL + points.mode },
    live: (nowMs) => {
      wattsInMinute(
        time.startMinute + Math.floor(((nowMs - time.startedAtMs) * time.timeLapse) / MS_PER_MINUTE),
      );
      return new Map([[MODEL + points.charge, Math.round((WHOLE * storedWh) / capacityWh)]]);
    },
    onWrite: (nowMs) => {
      command = commandIn(space, plan, nowMs);
    },
  });
  return { space, curve: { wattsInMinute } };
}

function commandIn(space: WritableSpace, { capacityWh, ratedW }: PlannedBattery, nowMs: UnixMs) {
  const answer = space.read({ table: "holding", address: MODEL, count: sunspecStorage.length }, nowMs);
  const at = (offset: number) => (answer?.kind === "registers" ? (answer.words[offset] ?? 0) : 0);
  const forced = (rate: keyof typeof modeBits) =>
    (at(points.mode) & modeBits[rate]) === 0 ? 0 : Math.max(0, -signedWord(at(points[rate])));
  return {
    watts: (ratedW * (forced("outRate") * at(points.fromGrid) - forced("inRate"))) / WHOLE,
    reserveWh: (capacityWh * at(points.reserve)) / WHOLE,
    untilMs: at(points.revertTime) === 0 ? Infinity : nowMs + at(points.revertTime) * 1_000,
  };
}

function chain(ratedW: number): ReadonlyMap<number, number> {
  const registers = bareChain(sunspecStorage);
  const set = (word: number, ...offsets: readonly number[]) => {
    for (const offset of offsets) registers.set(MODEL + offset, word);
  };
  set(ratedW, points.mostPower);
  set(WHOLE, points.inRate, points.outRate);
  set(0, points.mode, points.reserve, points.revertTime, points.fromGrid, points.mostPowerScale);
  set(SCALE_MINUS_TWO, points.reserveScale, points.chargeScale, points.rateScale);
  return registers;
}
