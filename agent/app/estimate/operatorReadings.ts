/** Selects the readings of an operator's series that an estimate can use, and names the provisional days. */
import { DAY_MS, HOUR_MS } from "../../core/units.ts";
import { dateAt } from "../../input/calendar.ts";
import type { LocalTime } from "../../input/localTime.ts";
import { type PointSeries, QUALITIES } from "../operator/operatorFile.ts";
import { dateRanges, dateRangeText } from "../operator/reconcile/steps.ts";
import { listed } from "./meterData/readTable.ts";

/** The length of the day on which the clocks go forward. */
const SHORTEST_DAY_MS = DAY_MS - HOUR_MS;

type Slot = {
  readonly startMs: number;
  readonly lengthMs: number;
  readonly milliWh: number;
  readonly isProvisional: boolean;
};

/** Returns the intervals that have a reading. The totals of a day or a month say nothing about sharing. */
export function slotsOf({
  edgesMs,
  metered,
  quality,
  meteredQuality = quality,
}: PointSeries): readonly Slot[] {
  return [...(metered ?? [])].flatMap((value, at) => {
    const startMs = edgesMs[at] ?? 0;
    const endMs = edgesMs[at + 1] ?? 0;
    const lengthMs = endMs - startMs;
    const isProvisional = QUALITIES[meteredQuality[at] ?? 0] === "provisional";
    const slot = { startMs, lengthMs, milliWh: Math.round(value), isProvisional };
    return value >= 0 && lengthMs <= HOUR_MS ? [slot] : [];
  });
}

/** Removes the placeholders from each series, and collects the days of all provisional readings for its notes. */
export function provisionalReadings(time: LocalTime) {
  const placeholderDays = new Set<string>();
  const otherDays = new Set<string>();
  const daysText = (dates: ReadonlySet<string>) => listed(dateRanges([...dates].sort()).map(dateRangeText));
  return {
    withoutPlaceholders(slots: readonly Slot[]): readonly Slot[] {
      const placeholders = placeholdersAmong(slots);
      for (const slot of slots.filter(({ isProvisional }) => isProvisional))
        (placeholders.has(slot) ? placeholderDays : otherDays).add(dateAt(time, slot.startMs));
      return slots.filter((slot) => !placeholders.has(slot));
    },
    notes: (): readonly string[] =>
      [
        placeholderDays.size > 0 &&
          `Provisional zeros for a whole day count as missing readings: ${daysText(placeholderDays)}.`,
        otherDays.size > 0 && `The operator marks readings as provisional: ${daysText(otherDays)}.`,
      ].filter((note) => note !== false),
  };
}

/** Returns the provisional zeros that last a day or longer. An operator sends them for days without readings. */
function placeholdersAmong(slots: readonly Slot[]): ReadonlySet<Slot> {
  const runs: Slot[][] = [[]];
  for (const slot of slots) {
    if (slot.isProvisional && slot.milliWh === 0) runs.at(-1)?.push(slot);
    else if (runs.at(-1)?.length !== 0) runs.push([]);
  }
  const lengthOf = (run: readonly Slot[]) => run.reduce((sum, { lengthMs }) => sum + lengthMs, 0);
  return new Set(runs.filter((run) => lengthOf(run) >= SHORTEST_DAY_MS).flat());
}
