/**
 * Tests a meter's counters at commissioning, within the minute or two that an installer waits.
 *
 * @source docs/reference/meter-faults.md, "Counters"
 */

import type { MeterRole } from "../membership/meterRoles.ts";
import { HOUR_MS } from "../units.ts";
import {
  COUNTERS,
  NO_PROGRESS,
  NOISE_W,
  type PowerSample,
  type Span,
  samplingErrorWh,
  spanBetween,
  withStep,
} from "./counterSpan.ts";
import { MIN_POWER_W, type SignSample } from "./signCheck.ts";

/** One sample of a meter under test. */
export type TestSample = SignSample & {
  readonly atMs: number;
  /** The resolution of the counters. */
  readonly stepWh: number;
  /** True if the meter sends its counters only at fixed times, such as once an hour. */
  readonly hasRareCounters?: boolean;
  /** True if the meter has no value in a counter that its definition requires. */
  readonly hasFailedCounter?: boolean;
};

/** The result of comparing the counters with the power. The energies are whole Wh in the direction of the power. */
export type CounterFinding =
  | {
      /** `unsure` is a difference that a changing load or a battery can explain. */
      readonly kind: "agrees" | "scale" | "unsure";
      readonly countedWh: number;
      readonly impliedWh: number;
    }
  | { readonly kind: "too-little" | "no-power" | "rare" };

/** A counter may show a change of the load this much later than the power does. */
const LAG_HOURS = 5 / 3_600;
const DEVIATIONS = 2;
/** Counters disagree if they are off by this share of the larger energy, beyond all uncertainty. */
const DISAGREES = 0.3;
/** Counters agree if they are off by less than this share, and the uncertainty is less than the second one. */
const AGREES = { share: 0.2, uncertainty: 0.35 } as const;
/** A load is steady if its power stays within this share of its highest value. */
const STEADY = 0.2;
/** Fewer or slower samples do not show that a load is steady. */
const LEAST_SAMPLES = 5;
const SLOWEST_SAMPLES_MS = 5_000;
/** No comparison is possible with fewer steps of a counter. */
const LEAST_STEPS = 5;

/** Returns the counter without which a meter cannot be settled in a role, or null if it has what it needs. */
export function lackedCounter(
  {
    importWh,
    exportWh,
    hasRareCounters,
    hasFailedCounter,
  }: Omit<TestSample, "activePowerW" | "atMs" | "stepWh">,
  role: MeterRole | null,
): "import" | "export" | "any" | null {
  if (hasRareCounters) return null;
  if (importWh === null && exportWh === null) return "any";
  if (importWh === null && (hasFailedCounter || role === "consumption" || role === "grid")) return "import";
  return exportWh === null && (hasFailedCounter || role === "generation") ? "export" : null;
}

/**
 * Compares the counters with the power. The direction is left to `checkSign`.
 *
 * @param samples the meter's samples, oldest first
 * @param omitsLoads true if the power may leave out loads that the counters include
 */
export function testCounters(samples: readonly TestSample[], omitsLoads = false): CounterFinding {
  if (samples.some(({ hasRareCounters }) => hasRareCounters)) return { kind: "rare" };
  const powered = samples.flatMap(({ activePowerW: powerW, ...rest }): PowerSample[] =>
    powerW === null ? [] : [{ ...rest, powerW }],
  );
  const last = powered.at(-1);
  if (last === undefined) return { kind: "no-power" };
  const span = spanOf(powered);
  if (span === null) return { kind: "too-little" };

  // The net energy is the same whether or not a meter counts each phase separately. A single counter that rightly
  // ignores a flow in the opposite direction has no span.
  const countedWh = span.counted.importWh - span.counted.exportWh;
  const impliedWh = span.implied.importWh - span.implied.exportWh;
  const terms = { stepWh: last.stepWh, lagHours: LAG_HOURS, deviations: DEVIATIONS };
  const flowing = COUNTERS.filter((counter) => span.counted[counter] + span.implied[counter] > 0);
  const errorWh = flowing.reduce((sum, one) => sum + samplingErrorWh(span, one, terms), NOISE_W * span.hours);

  const sizeWh = Math.max(Math.abs(countedWh), Math.abs(impliedWh));
  const offWh = Math.abs(countedWh - impliedWh);
  const sign = Math.sign(impliedWh);
  const energies = { countedWh: sign * countedWh || 0, impliedWh: Math.max(1, Math.round(sign * impliedWh)) };
  if (offWh <= AGREES.share * sizeWh && errorWh < AGREES.uncertainty * sizeWh)
    return { kind: "agrees", ...energies };

  // A factor needs a power that is clearly not zero.
  if (offWh - errorWh <= DISAGREES * sizeWh || Math.abs(impliedWh) <= 2 * (errorWh - span.runs * last.stepWh))
    return { kind: "too-little" };

  // An inverter has no import counter, and may count its yield on the other side of a battery.
  const isCertain =
    last.importWh !== null &&
    energies.countedWh > 0 &&
    !(omitsLoads && countedWh > impliedWh) &&
    isSteady(powered);
  return { kind: isCertain ? "scale" : "unsure", ...energies };
}

/** Returns true if the current power moves the counters far enough for a comparison within `watchMs`. */
export function canCompare({ activePowerW, stepWh }: TestSample, watchMs: number): boolean {
  const powerW = Math.abs(activePowerW ?? 0);
  return powerW >= MIN_POWER_W && (powerW * watchMs) / HOUR_MS >= LEAST_STEPS * stepWh;
}

/** Returns the span from the first change of a counter to the last. A counter that falls or vanishes interrupts it. */
function spanOf(samples: readonly PowerSample[]): Span | null {
  let progress = NO_PROGRESS;
  for (const [at, sample] of samples.entries()) {
    const step = spanBetween(samples[at - 1] ?? sample, sample);
    const hasFallen = COUNTERS.some((counter) => step.counted[counter] < 0);
    progress = hasFallen ? { ...NO_PROGRESS, span: progress.span } : withStep(progress, step, COUNTERS);
  }
  return progress.span;
}

function isSteady(samples: readonly PowerSample[]): boolean {
  const powers = samples.map(({ powerW }) => powerW);
  const lowestW = Math.min(...powers);
  const highestW = Math.max(...powers);
  const lastedMs = (samples.at(-1)?.atMs ?? 0) - (samples[0]?.atMs ?? 0);
  return (
    samples.length >= LEAST_SAMPLES &&
    lastedMs <= SLOWEST_SAMPLES_MS * samples.length &&
    highestW - lowestW <= STEADY * Math.max(highestW, -lowestW)
  );
}
