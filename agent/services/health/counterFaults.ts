/** Turns the mismatches between a meter's counters and its power into faults. */
import { MAIN_NAME } from "../../core/membership/meteringPoints.ts";
import type { CounterMismatch } from "../../core/metering/counterMismatch.ts";
import { RECENT_LOSS_MS } from "../../core/metering/uncountedEnergy.ts";
import type { UnchangedMeter } from "../metering/meterRecords.ts";
import { type FoundFault, fault, sentence } from "./fault.ts";

/** Returns one fault for each mismatch that has not ended, and for each recent loss of energy. */
export function counterFaults(mismatches: readonly CounterMismatch[], nowMs: number): readonly FoundFault[] {
  return mismatches
    .filter(
      ({ untilMs, cause }) =>
        untilMs === null || (cause.kind === "uncounted" && nowMs - untilMs < RECENT_LOSS_MS),
    )
    .map((one) => counterFault(one, nowMs));
}

/** Returns a note and no warning, because an empty flat or snow on the panels looks the same. */
export function unchangedNote(meter: UnchangedMeter, nowMs: number): FoundFault {
  const { point, role, serial, sinceMs, dailyWh } = meter;
  return fault("METER_UNCHANGED", "info", {
    subject: `${point ?? role}, meter ${serial}`,
    lastedMs: nowMs - sinceMs,
    says: sentence(`${nameOf(meter)} has shown the same values for more than a day`),
    energy: `It counted about ${(dailyWh / 1_000).toFixed(1)} kWh a day before.`,
  });
}

function counterFault(mismatch: CounterMismatch, nowMs: number): FoundFault {
  const { point, role, serial, cause, sinceMs, untilMs } = mismatch;
  const name = nameOf(mismatch);
  const about = (says: string) => ({
    subject: `${point ?? role}, meter ${serial}`,
    lastedMs: nowMs - sinceMs,
    says: sentence(says),
    energy: energyOf(mismatch),
  });
  switch (cause.kind) {
    case "scale": {
      const says = `${name} counts about ${cause.factor} times the energy that its power implies, so the scale of its counters is probably wrong`;
      return fault("METER_COUNTER_SCALE", "error", about(says));
    }
    case "direction": {
      const says = `${name} counts in the opposite direction to its power or its role`;
      return fault("METER_COUNTER_DIRECTION", "error", about(says));
    }
    case "exchanged": {
      const says = `the import and export counters of ${name} have changed places`;
      return fault("METER_COUNTERS_EXCHANGED", "error", about(says));
    }
    case "uncounted":
      return untilMs === null
        ? fault("METER_NOT_COUNTING", "error", about(`${name} shows power, but its counter does not advance`))
        : fault(
            "METER_ENERGY_LOST",
            "warning",
            about(`a counter of ${name} stood still, fell or jumped, so energy was not settled`),
          );
    default:
      return cause satisfies never;
  }
}

function energyOf({ counted, implied }: CounterMismatch): string {
  const energies = (["import", "export"] as const).flatMap((direction) => {
    const kWh = (Math.abs(implied[`${direction}Wh`] - counted[`${direction}Wh`]) / 1_000).toFixed(1);
    return kWh === "0.0" ? [] : `${kWh} kWh of ${direction}`;
  });
  const energy = energies.length === 0 ? "less than 0.1 kWh" : `about ${energies.join(" and ")}`;
  return `This affects ${energy}.`;
}

function nameOf({ point, role, serial }: Pick<CounterMismatch, "point" | "role" | "serial">): string {
  if (point === null) return `the ${role} meter ${serial}`;
  return point === MAIN_NAME ? `the main meter ${serial}` : `the meter ${serial} of ${point}`;
}
