/** Warns when a listed meter does not behave like its kind, such as a solar plant that is listed as a flat. */

import { MIN_POWER_W } from "../../core/metering/signCheck.ts";
import { sampleOf } from "../meters/lines.ts";
import type { ListedMeter, PolledMeter } from "./meteringPointList.ts";

/** Matches the name of a metering point that contains a word for a generator. */
const PLANT_WORD = /(^|-)(pv|solar\w*|photovoltai\w+|inverter|wechselrichter|bhkw|chp)(-|$)/;

/** Returns a warning for each meter that is listed as a consumer, but seems to measure a plant. */
export function kindWarnings(polled: readonly PolledMeter<ListedMeter>[]): readonly string[] {
  return polled.flatMap((one) => {
    const isConsumer = one.meter.role === "consumption" && (one.kind === "flat" || one.kind === "common");
    const sign = isConsumer ? signOfPlant(one) : null;
    if (sign === null) return [];
    return `warning: ${one.name} is listed as ${one.meter.ownSupplier ? "flat" : one.kind}, but ${sign}; if it is a plant, set its kind to plant, and if its meter is wired in reverse, set invert to yes`;
  });
}

function signOfPlant({ name, readOut }: PolledMeter<ListedMeter>): string | null {
  const { activePowerW = null, importWh = null, exportWh = null } = readOut === null ? {} : sampleOf(readOut);
  if (activePowerW !== null && activePowerW <= -MIN_POWER_W)
    return `it exports ${Math.round(-activePowerW)} W`;
  if (importWh !== null && exportWh !== null && exportWh > importWh)
    return "its meter has counted more export than import";
  return PLANT_WORD.test(name) ? "its name suggests a plant" : null;
}
