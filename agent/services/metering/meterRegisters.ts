/** Selects the registers of a meter that are used for settlement. */
import type { MeterRole } from "../../core/membership/enrolment.ts";
import type { SampledMeter } from "../../core/metering/intervalContent.ts";
import { type Wh, wh } from "../../core/units.ts";
import type { MeterSample } from "../../ports/meter.ts";

/** Returns a sample in the form that the rules take, or null if it lacks the registers of its role. */
export function sampledMeter(role: MeterRole, sample: MeterSample): SampledMeter | null {
  const registers = registersOf(role, sample);
  if (registers === null) return null;
  return {
    kind: "sampled",
    role,
    takenAtMs: sample.takenAtMs,
    registers,
    ...(role === "grid" && sample.activeEnergyExport === null ? { lacksExport: true } : {}),
    activePowerW: sample.activePower === null ? null : Math.trunc(sample.activePower),
    resolutionMilliWh: sample.resolutionMilliWh,
    ...(sample.counterPeriodMs !== undefined && { counterPeriodMs: sample.counterPeriodMs }),
    frames: sample.frames.map((frame) => frame.response),
  };
}

/** Returns the registers that are settled for a meter's role, or null if the sample lacks them. */
export function registersOf(role: MeterRole, sample: MeterSample): readonly Wh[] | null {
  const { activeEnergyImport, activeEnergyExport } = sample;
  switch (role) {
    case "generation":
      return activeEnergyExport === null ? null : [activeEnergyExport];
    case "consumption":
      return activeEnergyImport === null ? null : [activeEnergyImport];
    case "grid":
      // A connection that only draws, such as a heat pump's, often has a meter without an export register.
      return activeEnergyImport === null ? null : [activeEnergyImport, activeEnergyExport ?? wh(0n)];
    default:
      return role satisfies never;
  }
}
