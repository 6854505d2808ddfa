/**
 * Finds the time that a grid meter was read with another `invert` than it has now. Its power and its counters agree in
 * either direction, so only the correction shows that import and export were exchanged.
 *
 * @source docs/reference/meter-faults.md, "A corrected direction"
 */
import type { CounterMismatch } from "../../core/metering/counterMismatch.ts";
import { areOfOneDevice } from "../../core/metering/sameSerial.ts";
import { NO_FLOWS } from "../../core/metering/uncountedEnergy.ts";

/** A grid meter's `invert`, and the first boundary at which the device was read with it. */
export type MeterDirection = Pick<CounterMismatch, "point" | "meter" | "role" | "serial"> & {
  readonly invert: boolean;
  readonly since: number;
  /** True if the meter had no recorded direction before, so that this one may have begun earlier. */
  readonly isFirst?: boolean;
};

/** Returns true if the same device is still read in the same direction. */
export function isSameDirection(before: MeterDirection, now: MeterDirection): boolean {
  return before.invert === now.invert && areOfOneDevice(before.serial, now.serial);
}

/**
 * Returns the time of the earlier direction as a mismatch, or null if it was another device's.
 *
 * @param others the gateway's other mismatches
 */
export function exchangedTime(
  before: MeterDirection,
  now: MeterDirection,
  others: readonly CounterMismatch[],
  intervalMs: number,
): CounterMismatch | null {
  const { point, meter, role, serial } = before;
  if (!areOfOneDevice(serial, now.serial)) return null;

  // A report identifies a meter's period by its first interval, so one that began there too would replace this one.
  const own = others.filter((one) => one.point === point && one.meter === meter);
  const taken = new Set(own.map(({ sinceMs }) => Math.floor(sinceMs / intervalMs)));
  let from = before.since;
  while (taken.has(from)) from++;
  if (from >= now.since) return null;

  // The bill takes the energy from the ledger.
  const times = { sinceMs: from * intervalMs, untilMs: now.since * intervalMs };
  const energies = { counted: NO_FLOWS, implied: NO_FLOWS };
  return { point, meter, role, serial, cause: { kind: "exchanged" }, ...times, ...energies };
}
