/**
 * The demo building: flats, a stairwell, rooftop solar, and a main meter that also measures the wiring
 * losses.
 */

import {
  constantCurve,
  householdLoad,
  MINUTES_PER_DAY,
  type PowerCurve,
  solarGeneration,
} from "../../../drivers/simulator/curve.ts";
import { MAIN_NAME, type MeteringPointKind } from "../../core/membership/meteringPoints.ts";
import type { MeterRole } from "../../core/membership/meterRoles.ts";
import { DAY_MS } from "../../core/units.ts";

/** A metering point with one meter and its power curve. */
export type HousePoint = {
  readonly name: string;
  readonly kind: MeteringPointKind;
  readonly role: MeterRole;
  readonly curve: PowerCurve;
};

const YEAR_DAYS = 365.25;
/** The number of days from 1 January to the northern summer solstice. */
const MIDSUMMER_DAY = 171;
const ROOF_W_PER_FLAT = 1_300;
const STAIRWELL_W = 140;
const LOSS = 0.018;

/**
 * Returns the building's metering points, with the main meter first.
 *
 * @param beginMs the midnight that corresponds to minute 0 of the curves
 */
export function demoHouse(flats: number, beginMs: number): readonly HousePoint[] {
  const summer = (minute: number) =>
    Math.cos(
      (2 * Math.PI * (beginMs / DAY_MS + Math.floor(minute / MINUTES_PER_DAY) - MIDSUMMER_DAY)) / YEAR_DAYS,
    );
  const seasonal = (curve: PowerCurve, mean: number, swing: number): PowerCurve => ({
    wattsInMinute: (minute) => Math.round(curve.wattsInMinute(minute) * (mean + swing * summer(minute))),
  });
  const behind: readonly HousePoint[] = [
    {
      name: "roof",
      kind: "plant",
      role: "generation",
      curve: seasonal(solarGeneration({ seed: 1, peakW: flats * ROOF_W_PER_FLAT }), 0.6, 0.4),
    },
    { name: "stairwell", kind: "common", role: "consumption", curve: constantCurve(STAIRWELL_W) },
    ...Array.from(
      { length: flats },
      (_, index): HousePoint => ({
        name: flatName(index),
        kind: "flat",
        role: "consumption",
        curve: seasonal(householdLoad({ seed: index + 1 }), 0.28, -0.05),
      }),
    ),
  ];
  const wattsInMinute = (minute: number) =>
    Math.round(
      behind.reduce(
        (sum, { role, curve }) => sum + curve.wattsInMinute(minute) * (role === "consumption" ? 1 + LOSS : 1),
        0,
      ),
    );
  return [{ name: MAIN_NAME, kind: "main", role: "grid", curve: { wattsInMinute } }, ...behind];
}

/** Returns the name of a flat from its zero-based index. */
export function flatName(index: number): string {
  return `flat-${index + 1}`;
}
