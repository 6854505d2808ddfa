/**
 * The energy that a defect may cost without a fault that names it.
 *
 * @source docs/reference/meter-faults.md, "What a gateway cannot notice"
 */
import { MINUTES_PER_DAY } from "../../../drivers/simulator/curve.ts";
import { DEFECTS } from "./defects.ts";
import type { Plan, PlannedDefect, PlannedMeter } from "./plan.ts";

const BATTERY_WH = 30_000;

/** Returns the error of a sound meter: two steps, and the delay of its counters at both ends of the run. */
export function roundingWh(meter: PlannedMeter, first: number, now: number): number {
  const lateWh = (minute: number) => flowWh(meter, minute - meter.updateMinutes + 1, minute);
  return 2 * meter.stepWh + lateWh(first) + lateWh(now) + 25;
}

/** A reader that repeats a dip for a day makes it a new baseline. */
export function mayLoseEnergy({ defects }: PlannedMeter): boolean {
  const names = defects.map(({ name }) => name);
  const isDipRepeated = names.includes("dip to zero") && names.includes("stale responses");
  return isDipRepeated || names.some((name) => !["nothing", "time"].includes(DEFECTS[name].costs));
}

/** If the power has the wrong sign and the counters fail too, nothing shows which counter should advance. */
export function hidesDirection({ defects }: PlannedMeter): boolean {
  return defects.length > 1 && defects.some(({ name }) => name === "wrong sign of the power");
}

/** Returns true if a counter stands still for so long that a fault is due, whatever the ledger shows in the end. */
export function mustBeNamed(plan: Plan, meter: PlannedMeter): boolean {
  const [defect, other] = meter.defects;
  // The check of a yield allows for a battery, so it cannot check a battery's own inverter.
  const isBatteryInverter = isYieldOf(meter) && meter.truePowerW.some((watts) => watts > 0);
  if (!defect?.name.startsWith("standing") || other !== undefined || isBatteryInverter) return false;
  const values = meter.trueWh[defect.counter]!;
  return (
    values[defect.to]! - values[defect.from]! >
    unnamedLimitWh(plan, meter, { ...defect, name: "standing counter" })
  );
}

export function unnamedLimitWh(plan: Plan, meter: PlannedMeter, defect: PlannedDefect): number {
  const { from, to, name } = defect;
  const isYield = isYieldOf(meter);
  const thresholdWh = (isYield ? BATTERY_WH : 0) + 10 * meter.stepWh + 200;
  switch (DEFECTS[name].costs) {
    case "nothing":
      return name === "tiny step back" ? 20 : 0;
    case "time":
      // A daily counter can be reset and pass its old value before the gateway sees it again.
      if (
        /^(outage|standing|stale)/.test(name) &&
        meter.defects.some((one) => one.name === "resets at midnight")
      )
        return flowWh(meter, from, to);
      // A counter cannot catch up across a new baseline.
      return /^(standing|stale)/.test(name) && mayLoseEnergy(meter) ? unseenWh(plan, meter, defect) : 0;
    case "a fall":
      return 3_000;
    case "a baseline":
      return (100 + meter.stepWh) * (1 + (to - from) / MINUTES_PER_DAY);
    case "a standstill":
      return 1.5 * thresholdWh + peakWh(meter, defect) + unseenWh(plan, meter, defect);
    case "a factor": {
      const days = isYield || meter.connection === "telegrams" ? 6 : 2;
      const earlyWh = flowWh(meter, from, Math.min(to, from + days * MINUTES_PER_DAY));
      const wrongShare = name === "scale of ten" ? 9 : name === "scale of a tenth" ? 0.9 : 2;
      // A comparison needs many steps of the counter, and a tenth of the energy gives few.
      return (
        wrongShare * (earlyWh + unseenWh(plan, meter, defect)) +
        100 * meter.stepWh +
        (isYield ? BATTERY_WH : 0)
      );
    }
  }
}

/** Returns the energy that flowed during a defect while the gateway saw no true power of at least 20 W. */
function unseenWh({ stops }: Plan, { shown, truePowerW }: PlannedMeter, { from, to }: PlannedDefect): number {
  let sumWh = 0;
  for (let minute = from; minute < to; minute++) {
    const trueW = truePowerW[minute]!;
    const isOff = stops.some((stop) => stop.from <= minute && minute <= stop.to + 30);
    const isSeen = !isOff && shown.failing[minute]! < 1 && shown.powerW[minute] === trueW;
    if (!isSeen || Math.abs(trueW) < 20) sumWh += Math.abs(trueW) / 60;
  }
  return sumWh;
}

function isYieldOf({ connection, role }: PlannedMeter): boolean {
  return connection === "inverter" && role === "generation";
}

/** Returns the most energy that flowed in 90 minutes of a defect. */
function peakWh(meter: PlannedMeter, { from, to }: PlannedDefect): number {
  let mostWh = 0;
  for (let minute = from; minute < to; minute += 15)
    mostWh = Math.max(mostWh, flowWh(meter, minute, minute + 90));
  return mostWh;
}

function flowWh({ trueWh }: PlannedMeter, from: number, to: number): number {
  return trueWh.reduce((sum, values) => sum + values[to]! - values[from]!, 0);
}
