/** Computes a household's power from its meters, all of which report import as positive. */
import type { PowerView } from "../../api/household/now.ts";
import type { MeterView } from "../../api/status.ts";

/**
 * Returns generation, consumption and surplus, or null if any meter has not reported its power. Generation
 * meters may be missing, because inverters go into standby at night.
 */
export function powerOf(all: readonly MeterView[]): Omit<PowerView, "isCurrent"> | null {
  const hasPower = ({ activePowerW }: MeterView) => activePowerW !== null;
  const meters = all.every(hasPower) ? all : all.filter(({ role }) => role !== "generation");
  if (meters.length === 0 || !meters.every(hasPower)) return null;
  const imported = (wanted: string) => {
    const found = meters.filter(({ role }) => role === wanted);
    return found.length === 0 ? null : found.reduce((sum, { activePowerW }) => sum + (activePowerW ?? 0), 0);
  };
  const generation = imported("generation");
  const consumption = imported("consumption");
  const grid = imported("grid");
  const ageSeconds = Math.max(0, ...meters.map(({ sampleAgeSeconds }) => sampleAgeSeconds ?? 0));
  if (meters !== all && grid === null)
    return { generatedW: null, consumedW: consumption, spareW: null, ageSeconds };
  const spareW = 0 - (grid ?? (generation ?? 0) + (consumption ?? 0));
  if (generation === null) return { generatedW: null, consumedW: consumption, spareW, ageSeconds };
  // An inverter draws a little power at night, which counts as the home's consumption.
  const generatedW = Math.max(0, -generation);
  const consumedW = (grid ?? consumption) === null ? null : Math.max(0, generatedW - spareW);
  return { generatedW, consumedW, spareW, ageSeconds };
}
