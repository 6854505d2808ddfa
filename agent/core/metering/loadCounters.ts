/**
 * Compares a meter's counters with its power while a known load is on.
 *
 * @source docs/reference/meter-faults.md, "Testing with a known load"
 */
import { HOUR_MS } from "../units.ts";
import type { TestSample } from "./counterTest.ts";

/**
 * A load's nameplate is accurate to 10 %, and the mains voltage adds another 20 %. A wrong ratio gives half
 * the value or less.
 */
export const LOAD_TOLERANCE = 0.35;
/** The counter may be off by one step at each end of the measurement. */
const UNCERTAIN_STEPS = 2;
/** A sound counter may be this old, as in the running agent's check. */
const LATE_HOURS = 5 / 60;

/** The energies are net import. */
export type LoadComparison = {
  /** `late` is a difference that a late update of the counters can explain. */
  readonly kind: "agrees" | "disagrees" | "late" | "too-little";
  readonly countedWh: number;
  readonly impliedWh: number;
  /** True if the comparison runs from one change of the counters to another. */
  readonly isCurrent: boolean;
};

/**
 * Compares from the counters' first change to their last, because a late counter is current only then. With fewer than
 * two changes, it compares all samples, and allows for a late counter.
 *
 * @param samples oldest first, each with a power and a counter
 * @param earlierW the power before the load, whose energy a late counter may still add
 */
export function compareUnderLoad(samples: readonly TestSample[], earlierW = 0): LoadComparison {
  const hasChanged = (sample: TestSample, at: number) => netWh(sample) !== netWh(samples[at - 1] ?? sample);
  const firstChange = samples.findIndex(hasChanged);
  const lastChange = samples.findLastIndex(hasChanged);
  const isCurrent = firstChange < lastChange;
  const sums = sumsOf(isCurrent ? samples.slice(firstChange, lastChange + 1) : samples);
  const { countedWh, impliedWh, stepWh, highestW } = sums;
  const found = { countedWh, impliedWh: Math.round(impliedWh), isCurrent };
  const offWh = Math.abs(countedWh - impliedWh);
  const slackWh = LOAD_TOLERANCE * Math.abs(impliedWh) + UNCERTAIN_STEPS * stepWh;
  if (offWh <= slackWh) return { ...found, kind: slackWh < Math.abs(impliedWh) ? "agrees" : "too-little" };
  const mayBeLate = !isCurrent && offWh <= slackWh + LATE_HOURS * (highestW + Math.abs(earlierW));
  return { ...found, kind: mayBeLate ? "late" : "disagrees" };
}

/** Returns a sample's import less its export. */
export function netWh({ importWh, exportWh }: TestSample): number {
  return (importWh ?? 0) - (exportWh ?? 0);
}

function sumsOf(
  samples: readonly TestSample[],
): Record<"countedWh" | "impliedWh" | "stepWh" | "highestW", number> {
  const sums = { countedWh: 0, impliedWh: 0, stepWh: 0, highestW: 0 };
  for (const [at, sample] of samples.entries()) {
    const before = samples[at - 1] ?? sample;
    const meanW = ((before.activePowerW ?? 0) + (sample.activePowerW ?? 0)) / 2;
    sums.countedWh += netWh(sample) - netWh(before);
    sums.impliedWh += (meanW * (sample.atMs - before.atMs)) / HOUR_MS;
    sums.stepWh = sample.stepWh;
    sums.highestW = Math.max(sums.highestW, Math.abs(meanW));
  }
  return sums;
}
