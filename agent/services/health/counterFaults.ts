/** Turns the mismatches between a meter's counters and its power, and the dropped gaps, into faults. */
import { MAIN_NAME } from "../../core/membership/meteringPoints.ts";
import { type CounterMismatch, isAmount } from "../../core/metering/counterMismatch.ts";
import { RECENT_LOSS_MS, sumOfMismatches } from "../../core/metering/uncountedEnergy.ts";
import type { UnchangedMeter } from "../metering/meterRecords.ts";
import type { DroppedGap } from "../metering/storedMeterRecords.ts";
import { type FoundFault, fault, sentence } from "./fault.ts";

/** Returns one fault for each meter and cause, of the mismatches that last and of the recent amounts of energy. */
export function counterFaults(mismatches: readonly CounterMismatch[], nowMs: number): readonly FoundFault[] {
  const sums = new Map<string, CounterMismatch>();
  for (const mismatch of mismatches) {
    const { point, meter, serial, cause, untilMs } = mismatch;
    if (untilMs !== null && !(isAmount(cause) && nowMs - untilMs < RECENT_LOSS_MS)) continue;

    const key = JSON.stringify([point, meter, serial, cause.kind, untilMs === null]);
    const earlier = sums.get(key);
    sums.set(key, earlier ? sumOfMismatches(earlier, mismatch) : mismatch);
  }
  return [...sums.values()].map((one) => counterFault(one, nowMs));
}

/** Returns one fault for the home and for each metering point of which the ledger has recently dropped gaps. */
export function droppedGapFaults(
  dropped: readonly DroppedGap[],
  intervalMs: number,
  nowMs: number,
): readonly FoundFault[] {
  const recent = dropped.filter(({ noticedAtMs }) => nowMs - noticedAtMs < RECENT_LOSS_MS);
  const utc = (interval: number) =>
    `${new Date(interval * intervalMs).toISOString().slice(0, 16).replace("T", " ")} UTC`;

  return [...new Set(recent.map(({ point }) => point))].map((point) => {
    const own = recent.filter((gap) => gap.point === point);
    const from = utc(Math.min(...own.map((gap) => gap.from)));
    const until = utc(Math.max(...own.map((gap) => gap.to)) + 1);
    const gaps = own.length === 1 ? "a gap" : `${own.length} gaps`;
    const says = `The ledger has dropped ${gaps} in the readings of ${point ?? "this home"} between ${from} and ${until}, so that energy was not settled.`;
    return fault("METER_GAP_DROPPED", "warning", { subject: point, says });
  });
}

/** Returns a note and no warning, because an empty flat or snow on the panels looks the same. */
export function unchangedNote(meter: UnchangedMeter, nowMs: number): FoundFault {
  const { point, role, serial, sinceMs, dailyWh } = meter;
  return fault("METER_UNCHANGED", "info", {
    subject: `${point ?? role}, meter ${serial}`,
    lastedMs: nowMs - sinceMs,
    says: sentence(`${mismatchedMeterText(meter)} has shown the same values for more than a day`),
    energy: `It counted about ${(dailyWh / 1_000).toFixed(1)} kWh a day before.`,
  });
}

/** Returns the fault of a meter whose place shows the counters of another of this gateway's meters. */
export function misplacedFault(meter: Pick<CounterMismatch, "point" | "role" | "serial">): FoundFault {
  return fault("METER_MISPLACED", "error", {
    subject: `${meter.point ?? meter.role}, meter ${meter.serial}`,
    says: sentence(`${mismatchedMeterText(meter)} has changed places with another meter of this gateway`),
  });
}

function counterFault(mismatch: CounterMismatch, nowMs: number): FoundFault {
  const { point, role, serial, cause, sinceMs, untilMs } = mismatch;
  const name = mismatchedMeterText(mismatch);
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
            about(
              `a counter of ${name} stood still, fell, jumped or counted too little, so energy was not settled`,
            ),
          );
    case "overcounted": {
      const says = `a counter of ${name} has counted energy that its power does not show, so too much was settled`;
      return fault("METER_ENERGY_EXCESS", "warning", about(says));
    }
    default:
      return cause satisfies never;
  }
}

/** Names each counter's difference. The sentence of a loss or of a wrong direction already gives its sign. */
function energyOf({ cause, counted, implied }: CounterMismatch): string {
  const hasSign = cause.kind === "scale" || cause.kind === "overcounted";
  const energies = (["import", "export"] as const).flatMap((direction) => {
    const excessWh = counted[`${direction}Wh`] - implied[`${direction}Wh`];
    const kWh = (Math.abs(excessWh) / 1_000).toFixed(1);
    const sign = excessWh > 0 ? "too much" : "too little";
    return kWh === "0.0" ? [] : `${kWh} kWh ${hasSign ? sign : "of"} ${direction}`;
  });

  if (energies.length === 0) return "This affects less than 0.1 kWh.";
  return `${hasSign ? "It has counted" : "This affects"} about ${energies.join(" and ")}.`;
}

function mismatchedMeterText({
  point,
  role,
  serial,
}: Pick<CounterMismatch, "point" | "role" | "serial">): string {
  if (point === null) return `the ${role} meter ${serial}`;
  return point === MAIN_NAME ? `the main meter ${serial}` : `the meter ${serial} of ${point}`;
}
