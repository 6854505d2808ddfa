/** Checks a meter's direction from how its power changes when the installer turns on a kettle. */
import type { MeterRole } from "../../core/membership/meterRoles.ts";
import { MIN_POWER_W } from "../../core/metering/signCheck.ts";

/**
 * The smallest rise that counts as the kettle. A kettle draws 1 to 3 kW, well above a load such as a fridge.
 */
const KETTLE_W = 700;

/** The power observed since the check started, after any reversal. Positive values are import. */
export type PowerObservation = {
  readonly nowW: number;
  readonly lowestW: number;
  /** The largest rise so far. */
  readonly roseW: number;
};

export type DirectionCheck =
  | { readonly kind: "rose"; readonly byW: number }
  | { readonly kind: "kettle" }
  | { readonly kind: "generates" }
  | { readonly kind: "dark" }
  | { readonly kind: "reversed" };

/**
 * Adds a power sample to the observations.
 *
 * @param before null for the first sample
 */
export function watched(before: PowerObservation | null, nowW: number): PowerObservation {
  const lowestW = Math.min(before?.lowestW ?? nowW, nowW);
  return { nowW, lowestW, roseW: Math.max(before?.roseW ?? 0, nowW - lowestW) };
}

/** Returns the result of the direction check for a meter in the given role. */
export function checkDirection(role: MeterRole, { nowW, roseW }: PowerObservation): DirectionCheck {
  switch (role) {
    case "generation":
      if (Math.abs(nowW) < MIN_POWER_W) return { kind: "dark" };
      return { kind: nowW < 0 ? "generates" : "reversed" };
    case "consumption":
      if (nowW <= -MIN_POWER_W) return { kind: "reversed" };
      return roseW >= KETTLE_W ? { kind: "rose", byW: roseW } : { kind: "kettle" };
    case "grid":
      return roseW >= KETTLE_W ? { kind: "rose", byW: roseW } : { kind: "kettle" };
    default:
      return role satisfies never;
  }
}
