/**
 * Infers from a home's meters whether the device behind a closed relay draws power. The device has no meter of
 * its own, and its thermostat can switch it off at any time.
 *
 * @source docs/reference/surplus-outputs.md, "A device that does not draw power"
 */
import { MINUTE_MS } from "../units.ts";

/**
 * How fast the base load may rise while the relay is open, in W per minute. A kettle then hardly raises it,
 * whereas an oven raises it within half an hour.
 */
const BASE_RISE_W_PER_MINUTE = 100;

/** One sample of the home's power, which includes the device. */
export type LoadSample = {
  readonly atMs: number;
  readonly loadW: number;
  /** True if `loadW` is the power at the grid connection, because the home's generation is not measured. */
  readonly isNet: boolean;
  /** True if the grid connection is at zero, where a home battery would hide any change of the load. */
  readonly isBalanced?: boolean;
};

/** What is known about the device after a sample. */
export type DeviceDraw = LoadSample & {
  /** The home's estimated power without the device. */
  readonly baseW: number;
  readonly isDrawing: boolean;
};

/**
 * Returns the estimate after a new sample. The device counts as drawing while the relay is closed and the
 * home's power is at least half of `ratedW` above its base load. It also counts as drawing while a battery may
 * hide it, because the surplus signal detects the battery from exactly that.
 *
 * @param last the previous estimate, or null before the first sample
 */
export function nextDeviceDraw(
  last: DeviceDraw | null,
  sample: LoadSample,
  { isClosed, ratedW }: { readonly isClosed: boolean; readonly ratedW: number },
): DeviceDraw {
  if (last === null) return { ...sample, baseW: sample.loadW, isDrawing: false };
  const baseW = Math.min(sample.loadW, last.baseW + baseChangeW(last, sample, isClosed, ratedW));
  const isAbove = 2 * (sample.loadW - baseW) >= ratedW;
  return { ...sample, baseW, isDrawing: isClosed && (isAbove || sample.isBalanced === true) };
}

function baseChangeW(last: DeviceDraw, sample: LoadSample, isClosed: boolean, ratedW: number): number {
  const changeW = sample.loadW - last.loadW;
  if (sample.isNet !== last.isNet || (!isClosed && sample.isNet)) return changeW;
  if (!isClosed) return Math.ceil((BASE_RISE_W_PER_MINUTE * (sample.atMs - last.atMs)) / MINUTE_MS);
  // The sun moves a net value in small steps, and a thermostat moves it in one large step.
  return sample.isNet && last.isDrawing && 2 * Math.abs(changeW) < ratedW ? changeW : 0;
}
