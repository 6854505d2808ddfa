/**
 * Compares what a meter's counters advanced by with the energy that its sampled power implies. A span begins and
 * ends at a sample in which a counter has changed, because a coarse or late counter is current only then.
 *
 * @source docs/reference/meter-faults.md, "Counters and power"
 */
import type { EnergyFlows } from "./counterMismatch.ts";

/** One sample of a meter that reports its power. A counter that the sample lacks is null. */
export type PowerSample = {
  readonly atMs: number;
  /** Positive for import. */
  readonly powerW: number;
  readonly importWh: number | null;
  readonly exportWh: number | null;
  /** The resolution of the counters. */
  readonly stepWh: number;
};

/** The sums over the samples of a span. */
export type Span = {
  readonly fromMs: number;
  readonly toMs: number;
  /** The sampled time, which leaves out gaps. */
  readonly hours: number;
  readonly samples: number;
  /** The number of uninterrupted runs of samples. Each adds the uncertainty of its two ends. */
  readonly runs: number;
  readonly counted: EnergyFlows;
  readonly implied: EnergyFlows;
  readonly lowestW: number;
  readonly highestW: number;
  /** The variance of the implied energy in Wh², estimated from how the power changed between samples. */
  readonly variance: number;
};

/** A span in progress. */
export type SpanProgress = {
  /** The last sample, with the last counters that were seen. Null after an interruption. */
  readonly last: PowerSample | null;
  /** The samples up to the latest change of a counter. */
  readonly span: Span | null;
  /** The samples since that change. It is `waiting` until a counter has changed in this run. */
  readonly rest: Span | "waiting" | "empty";
  /** True if the span already contains samples of this run. */
  readonly isJoined: boolean;
};

/** What a healthy meter may do. */
export type Allowances = {
  /** How long the counters may lag behind the power, apart from being updated only now and then. */
  readonly lagHours: number;
  /** The power that the meter may count in the direction of a single counter without showing it. */
  readonly lossW: number;
};

/**
 * The result of a comparison. The energies are net import. `lowest` and `highest` are the factors between the
 * counters and the power that the uncertainty permits.
 */
export type Comparison = {
  readonly kind: "agrees" | "disagrees" | "undecided";
  readonly countedWh: number;
  readonly impliedWh: number;
  readonly lowest: number;
  readonly highest: number;
};

export const NO_PROGRESS: SpanProgress = { last: null, span: null, rest: "waiting", isJoined: false };

const MS_PER_HOUR = 3_600_000;
/** Counters disagree if they are off by this share of the larger energy, beyond all uncertainty. */
const DISAGREES = 0.3;
/** Counters agree if they are off by less than this share, and the uncertainty is less than the second one. */
const AGREES = 0.2;
const AGREES_UNCERTAINTY = 0.35;
/** Meters round their power, and many show or count nothing below their starting current. */
const NOISE_W = 6;
const STANDARD_DEVIATIONS = 2;
/** A flow is negligible beside one that is this many times as large. */
const NEGLIGIBLE = 10;

/**
 * Adds a sample. A counter that falls interrupts the run.
 *
 * @param timeLapse how many times as fast as the clock the meter runs
 */
export function withSample(progress: SpanProgress, sample: PowerSample, timeLapse = 1): SpanProgress {
  const { last: before, span, rest, isJoined } = progress;
  if (before === null) return { ...interrupted(progress), last: sample };
  const importWh = sample.importWh ?? before.importWh;
  const exportWh = sample.exportWh ?? before.exportWh;
  const last = { ...sample, importWh, exportWh };
  const step = spanBetween(before, last, timeLapse);
  if (step.counted.importWh < 0 || step.counted.exportWh < 0) return { ...interrupted(progress), last };
  const hasChanged = step.counted.importWh + step.counted.exportWh > 0;
  if (rest === "waiting") return { last, span, rest: hasChanged ? "empty" : rest, isJoined };
  const since = rest === "empty" ? step : joined(rest, step);
  if (!hasChanged) return { last, span, rest: since, isJoined };
  const added = { ...since, runs: isJoined && span !== null ? 0 : 1 };
  return { last, span: span === null ? added : joined(span, added), rest: "empty", isJoined: true };
}

/** Ends a run. The energy until the counters next change is left out on both sides. */
export function interrupted({ span }: SpanProgress): SpanProgress {
  return { ...NO_PROGRESS, span };
}

/**
 * Compares the net energies, which are the same whether or not a meter counts each phase separately.
 *
 * @param last the latest sample, which shows the counters that the meter has
 */
export function compareSpan(span: Span, last: PowerSample, allowed: Allowances): Comparison {
  const { counted, implied, hours, runs, lowestW, highestW } = span;
  const countedWh = counted.importWh - counted.exportWh;
  const impliedWh = impliedFor(span, last);
  const flowing = [counted.importWh + implied.importWh, counted.exportWh + implied.exportWh];
  const stepsWh = runs * last.stepWh * flowing.filter((energyWh) => energyWh > 0).length;
  const endsWh =
    allowed.lagHours * (highestW - lowestW) + (hours / span.samples) * Math.max(highestW, -lowestW);
  const powerWh = runs * endsWh + STANDARD_DEVIATIONS * Math.sqrt(span.variance) + NOISE_W * hours;
  const sizeWh = Math.max(Math.abs(countedWh), Math.abs(impliedWh));
  const offWh = Math.abs(countedWh - impliedWh);
  const lossWh = countedWh < impliedWh ? allowed.lossW * hours : 0;
  // A factor needs a power that is clearly not zero.
  const disagrees =
    offWh - stepsWh - powerWh - lossWh > DISAGREES * sizeWh && Math.abs(impliedWh) > 2 * powerWh;
  const agrees = offWh <= AGREES * sizeWh && stepsWh + powerWh < AGREES_UNCERTAINTY * sizeWh;
  const kind = disagrees ? "disagrees" : agrees ? "agrees" : "undecided";
  if (Math.abs(impliedWh) <= powerWh)
    return { kind, countedWh, impliedWh, lowest: -Infinity, highest: Infinity };
  const factors = [countedWh - stepsWh, countedWh + stepsWh].flatMap((energyWh) => [
    energyWh / (impliedWh - powerWh),
    energyWh / (impliedWh + powerWh),
  ]);
  return { kind, countedWh, impliedWh, lowest: Math.min(...factors), highest: Math.max(...factors) };
}

/** Adds two pairs of energies. */
export function addFlows(one: EnergyFlows, other: EnergyFlows): EnergyFlows {
  return { importWh: one.importWh + other.importWh, exportWh: one.exportWh + other.exportWh };
}

/**
 * Returns the net import that the counters should show. A single counter may ignore the opposite flow or, on the
 * DC side of a battery, subtract it. The nearest value between the two is therefore taken.
 */
function impliedFor({ counted, implied }: Span, { importWh, exportWh }: PowerSample): number {
  const netWh = implied.importWh - implied.exportWh;
  if (importWh !== null && exportWh !== null) return netWh;
  const [sign, countedWh, ownWh, oppositeWh] =
    importWh === null
      ? [-1, counted.exportWh, implied.exportWh, implied.importWh]
      : [1, counted.importWh, implied.importWh, implied.exportWh];
  const isOpposite = NEGLIGIBLE * ownWh < oppositeWh && NEGLIGIBLE * countedWh > oppositeWh;
  return isOpposite ? netWh : sign * Math.min(ownWh, Math.max(ownWh - oppositeWh, countedWh));
}

function spanBetween(from: PowerSample, to: PowerSample, timeLapse: number): Span {
  const hours = ((to.atMs - from.atMs) * timeLapse) / MS_PER_HOUR;
  const changeWh = (to.powerW - from.powerW) * hours;
  return {
    fromMs: from.atMs,
    toMs: to.atMs,
    hours,
    samples: 1,
    runs: 0,
    counted: { importWh: advance(from.importWh, to.importWh), exportWh: advance(from.exportWh, to.exportWh) },
    implied: {
      importWh: meanFlowW(from.powerW, to.powerW) * hours,
      exportWh: meanFlowW(-from.powerW, -to.powerW) * hours,
    },
    lowestW: Math.min(from.powerW, to.powerW),
    highestW: Math.max(from.powerW, to.powerW),
    variance: (changeWh * changeWh) / 2,
  };
}

function advance(was: number | null, now: number | null): number {
  return was === null || now === null ? 0 : now - was;
}

function meanFlowW(firstW: number, lastW: number): number {
  return (Math.max(0, firstW) + Math.max(0, lastW)) / 2;
}

function joined(first: Span, second: Span): Span {
  return {
    fromMs: first.fromMs,
    toMs: second.toMs,
    hours: first.hours + second.hours,
    samples: first.samples + second.samples,
    runs: first.runs + second.runs,
    counted: addFlows(first.counted, second.counted),
    implied: addFlows(first.implied, second.implied),
    lowestW: Math.min(first.lowestW, second.lowestW),
    highestW: Math.max(first.highestW, second.highestW),
    variance: first.variance + second.variance,
  };
}
