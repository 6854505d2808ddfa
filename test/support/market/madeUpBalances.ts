/** Makes up the balance of a street of eight homes, of which six have solar panels, with the simulator's curves. */
import { householdLoad, MINUTES_PER_DAY, solarGeneration } from "../../../drivers/simulator/curve.ts";

const HOMES = 8;
const ROOFS = 6;
const ROOF_W = 4_000;

/** Returns generation minus consumption in Wh for each period of `minutes`, from a midnight on. */
export function madeUpBalancesWh(days: number, minutes: number): readonly number[] {
  // The roofs of one street share their weather.
  const curves = [
    solarGeneration({ seed: 1, peakW: ROOFS * ROOF_W }),
    ...Array.from({ length: HOMES }, (_, seed) => householdLoad({ seed })),
  ];
  return Array.from({ length: (days * MINUTES_PER_DAY) / minutes }, (_, period) => {
    let wattMinutes = 0;
    for (let minute = period * minutes; minute < (period + 1) * minutes; minute++)
      for (const curve of curves) wattMinutes -= curve.wattsInMinute(minute);
    return Math.round(wattMinutes / 60);
  });
}
