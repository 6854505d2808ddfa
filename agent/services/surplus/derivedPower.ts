/**
 * Derives power from the energy registers of a meter that reports none, such as a Linky.
 *
 * @source docs/reference/protocol/surplus.md, "The home's power"
 */

import { POWER_STEP_W } from "../../core/surplus/coarsePower.ts";
import type { SurplusTiming } from "../../core/surplus/timing.ts";
import { HOUR_MS } from "../../core/units.ts";
import type { MeterSample } from "../../ports/meter.ts";

/** The longest metered time over which power is derived from energy registers. It suits steps of 10 Wh. */
const MAX_DERIVED_SPAN_MS = 90_000;

/** Returns the power of a meter's newest sample, or null if it is unknown. `meter` only identifies the meter. */
export type SamplePower = (meter: object, sample: MeterSample) => number | null;

/**
 * Creates a {@link SamplePower}. It derives a missing power over a time in which one step of the registers
 * means at most 500 W, and remembers one sample of each meter for that.
 */
export function samplePower(timing: Pick<SurplusTiming, "timeLapse" | "meterStaleMs">): SamplePower {
  const derived = new WeakMap<object, { readonly from: MeterSample; readonly powerW: number | null }>();
  return (meter, sample) => {
    if (sample.activePower !== null) return sample.activePower;
    const neededMs = (sample.resolutionMilliWh * HOUR_MS) / 1_000 / POWER_STEP_W;
    if (neededMs > MAX_DERIVED_SPAN_MS) return null;
    const known = derived.get(meter);
    const spanMs = sample.takenAtMs - (known?.from.takenAtMs ?? Number.NEGATIVE_INFINITY);
    const meteredMs = spanMs * timing.timeLapse;
    if (known !== undefined && meteredMs >= 0 && meteredMs < Math.max(1, neededMs)) return known.powerW;
    const isUsable = known !== undefined && spanMs > 0 && spanMs <= MAX_DERIVED_SPAN_MS + timing.meterStaleMs;
    const netWh = isUsable ? netWhBetween(known.from, sample) : null;
    if (known !== undefined && netWh === 0 && meteredMs < MAX_DERIVED_SPAN_MS) {
      // A small load does not move a register with every sample. A value of 0 W would look like a home battery.
      const lastW = known.powerW ?? 0;
      const mostW = (POWER_STEP_W * neededMs) / meteredMs;
      return Math.max(-mostW, Math.min(mostW, lastW));
    }
    const powerW = netWh === null ? null : (netWh * HOUR_MS) / meteredMs;
    derived.set(meter, { from: sample, powerW });
    return powerW;
  };
}

/** Returns import less export between two samples, or null if a register has fallen. */
function netWhBetween(from: MeterSample, to: MeterSample): number | null {
  const importedWh = Number((to.activeEnergyImport ?? 0n) - (from.activeEnergyImport ?? 0n));
  const exportedWh = Number((to.activeEnergyExport ?? 0n) - (from.activeEnergyExport ?? 0n));
  return importedWh < 0 || exportedWh < 0 ? null : importedWh - exportedWh;
}
