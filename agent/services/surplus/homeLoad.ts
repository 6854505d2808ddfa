/** Finds the power that a home consumes in the newest samples of its meters. */
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { MAIN_NAME } from "../../core/membership/meteringPoints.ts";
import type { LoadSample } from "../../core/surplus/deviceDraw.ts";
import { surplusTiming } from "../../core/surplus/timing.ts";
import type { LastSample, MeteredMeter } from "../metering/meterReader.ts";
import { type SamplePower, samplePower } from "./derivedPower.ts";

/** A home battery keeps the grid meter within this distance of zero. */
const BALANCED_W = 100;

/** A meter with its newest result. */
export type SampledMeter = {
  readonly meter: Pick<MeteredMeter, "role" | "point" | "generationBehind">;
  readonly live: LastSample;
};

/** Returns a function that gives the {@link homeLoad} of the newest samples. */
export function homeLoadReader(
  sampled: () => readonly SampledMeter[],
  genesis: Pick<GenesisBody, "intervalMs" | "timeLapse">,
): () => LoadSample | null {
  const powerOf = samplePower(surplusTiming(genesis));
  return () => homeLoad(sampled(), powerOf);
}

/**
 * Returns the home's consumption, or its net power if its generation is unknown. On a site, the home is the whole
 * building. Returns null while the meter that measures the load is not read.
 */
function homeLoad(all: readonly SampledMeter[], powerOf: SamplePower): LoadSample | null {
  const meters = all.filter(
    ({ meter: { point, role } }) => (point ?? MAIN_NAME) === MAIN_NAME || role === "generation",
  );
  const inRole = (role: string) => meters.filter(({ meter }) => meter.role === role);
  const measuring = inRole("grid").length > 0 ? inRole("grid") : inRole("consumption");
  const load = totalOf(measuring, powerOf);
  if (load === null) return null;
  if (measuring.every(({ meter }) => meter.role === "consumption" && meter.generationBehind !== true))
    return { ...load, isNet: false };
  const generation = totalOf(inRole("generation"), powerOf);
  const isBalanced = Math.abs(load.loadW) <= BALANCED_W;
  // Every meter counts import as positive, so generation is negative.
  return { ...load, loadW: load.loadW - (generation?.loadW ?? 0), isNet: generation === null, isBalanced };
}

function totalOf(meters: readonly SampledMeter[], powerOf: SamplePower): Omit<LoadSample, "isNet"> | null {
  let atMs = 0;
  let loadW = 0;
  for (const { meter, live } of meters) {
    if (live.kind !== "measured") return null;
    const powerW = powerOf(meter, live.sample);
    if (powerW === null) return null;
    atMs = Math.max(atMs, live.sample.takenAtMs);
    loadW += Math.round(powerW);
  }
  return meters.length === 0 ? null : { atMs, loadW };
}
