/**
 * Finds counters that count too much, too little or in the wrong direction. Start here to read the counters' balance.
 *
 * The problem: bills follow a meter's counters, and a counter with a wrong scale, or one that stands still for a while,
 * still gives plausible readings. The only other evidence is the meter's own power. That is sampled now and then, so it
 * misses short loads, and the counters advance in coarse steps and late. One comparison therefore proves little.
 *
 * The method: add up both sides for as long as they disagree, together with the uncertainty of the sum, and report the
 * difference once that uncertainty cannot explain it. Each sample passes through these steps:
 *
 * 1. This file leaves out what is no measurement, such as a repeated response, a long pause or a new baseline.
 * 2. `counterSpan.ts` adds the sample to a span, which runs from one change of a counter to a later one.
 * 3. `spanComparison.ts` compares the counter's advance in a complete span with the energy that the power implies.
 * 4. `balance.ts` adds up the comparisons, until they agree again or prove a difference.
 * 5. `differenceCause.ts` decides whether the difference is reported, and names its likely cause.
 *
 * A meter has one balance for each counter that is settled, and one for its direction. No balance clears another, so
 * a wrong export counter stays wrong through a night of correct import.
 *
 * `services/metering/counterChecks.ts` supplies the samples and stores the results, which never change a signed
 * reading. The registers at an interval's boundary are judged in `counterWatch.ts`, which takes only
 * {@link sampledPower} from here.
 *
 * @source docs/reference/meter-faults.md, "Counters and power"
 */
import { HOUR_MS } from "../units.ts";
import {
  type Balance,
  type BalanceStep,
  type Difference,
  excessWh,
  isDifference,
  NO_BALANCE,
  withSpan,
} from "./balance.ts";
import type { EnergyFlows } from "./counterMismatch.ts";
import {
  COUNTERS,
  type CounterName,
  flowsOf,
  NO_PROGRESS,
  type PowerSample,
  type Span,
  spanBetween,
  totalWh,
  withStep,
} from "./counterSpan.ts";
import { counterCause, directionCause, PERIODS_PER_DAY } from "./differenceCause.ts";
import type { SampledPower } from "./intervalContent.ts";
import {
  type BalanceTerms,
  compareCounter,
  compareDirection,
  isCrossed,
  STANDBY_W,
} from "./spanComparison.ts";

/** What a balance is about. */
export type Subject = CounterName | "direction";

/** Everything that the check knows about one meter. */
export type CounterEvidence = Readonly<Record<Subject, Balance>> & {
  /** The last sample, with the last counters that the readings can include. */
  readonly last: PowerSample | null;
  /** True if the readings have started a new baseline since that sample. */
  readonly isNewBase: boolean;
  /** True if the counters have taken each other's values since their direction was last right. */
  readonly isExchanged: boolean;
  /** The energy that the counters or the power have shown lately. Older energy fades out within a few intervals. */
  readonly recentWh: number;
};

/** The new evidence, and the differences that the sample has ended. */
export type EvidenceStep = {
  readonly evidence: CounterEvidence;
  readonly ended: readonly (Difference | null)[];
};

export const SUBJECTS = ["direction", ...COUNTERS] as const;
export const NO_EVIDENCE: CounterEvidence = {
  direction: NO_BALANCE,
  importWh: NO_BALANCE,
  exportWh: NO_BALANCE,
  last: null,
  isNewBase: false,
  isExchanged: false,
  recentWh: 0,
};

/** Meters whose power, in one of their modes, leaves out loads that their counters include. */
export const KINDS_THAT_OMIT_LOADS: readonly string[] = ["deye-1p-meter"];

/** A yield's night is part of its balance, and its battery may supply the same power for hours. */
const YIELD_GAP_PERIODS = 16;
/** A span has at least this many steps of its counter, so that its direction is beyond doubt. */
const LEAST_STEPS = 4;
/** The readings include any smaller advance between two samples. If they accept a larger fall, the meter is another. */
const SETTLED_MOVE_WH = { rise: 1_000, fall: 30_000 } as const;

/**
 * Adds a sample of a meter to its evidence.
 *
 * @param isSettled returns true if the readings will include the counters of this sample
 */
export function noteSample(
  before: CounterEvidence,
  shown: PowerSample,
  terms: BalanceTerms,
  isSettled: () => boolean,
): EvidenceStep {
  const { last } = before;
  if (last === null) return { evidence: { ...before, last: shown, isNewBase: false }, ended: [] };
  const sample = before.isNewBase ? shown : withoutDoubted(shown, last, isSettled);
  const isNewBase =
    before.isNewBase || COUNTERS.some((one) => (last[one] ?? 0) - (sample[one] ?? 0) > SETTLED_MOVE_WH.fall);

  // A reader may repeat its last response for hours. That is no measurement, and becomes a gap if it lasts.
  const isRepeated = sample.powerW === last.powerW && COUNTERS.every((one) => sample[one] === last[one]);
  if (isRepeated && !isNewBase && !terms.hasRareCounters) return { evidence: before, ended: [] };

  const step = spanBetween(last, sample, (terms.periodHours * HOUR_MS) / terms.periodMs);
  if (isNewBase || step.hours < 0 || isGap(step, terms)) {
    const isExchanged = before.isExchanged !== haveChangedPlaces(last, sample, step.counted);
    const recentWh = isNewBase ? before.recentWh : Math.max(0, totalWh(step.counted));
    return {
      evidence: { ...interrupted(before, isNewBase), last: sample, isExchanged, recentWh },
      ended: [],
    };
  }

  // Counters that run against the power would each report that again, as too much or too little.
  const direction = balanceAfter(before, "direction", step, terms);
  const latest = direction.balance.progress.span ?? before.direction.progress.span;
  const counterAfter = (counter: CounterName): BalanceStep =>
    latest !== null && isCrossed(latest, terms)
      ? { balance: { ...before[counter], progress: NO_PROGRESS, suspected: null }, ended: null }
      : balanceAfter(before, counter, step, terms);
  const imported = counterAfter("importWh");
  const exported = counterAfter("exportWh");

  const shownWh = Math.max(totalWh(step.counted), totalWh(step.implied));
  const evidence = {
    direction: direction.balance,
    importWh: imported.balance,
    exportWh: exported.balance,
    last: sample,
    isNewBase,
    isExchanged: before.isExchanged && direction.balance.agreements === before.direction.agreements,
    recentWh: before.recentWh * Math.exp((step.fromMs - step.toMs) / (2 * terms.intervalMs)) + shownWh,
  };
  return { evidence, ended: [direction.ended, imported.ended, exported.ended] };
}

/** Returns what the samples between two interval boundaries say about the sample at the second one. */
export function sampledPower(evidence: CounterEvidence, nowMs: number, terms: BalanceTerms): SampledPower {
  const swungWh = flowsOf((counter) => {
    const { rest } = evidence[counter].progress;
    if (rest === null || rest.swingWh === 0) return 0;
    return isDifference(compareCounter(rest, counter, termsOf(evidence, counter, terms)), terms)
      ? 0
      : rest.implied[counter];
  });

  // While the meter nets swings, a flow that only a boundary's sample shows is a pulse that the others have missed.
  const nettedWh = flowsOf((counter) => {
    const isMissed = evidence[counter].progress.rest?.implied[counter] === 0 && totalWh(swungWh) > 0;
    return isMissed ? terms.stepWh : swungWh[counter];
  });

  // A doubt can drop real energy, so only a power that has proved to be right may raise one.
  const isProven =
    COUNTERS.some((counter) => evidence[counter].agreements > 0) &&
    SUBJECTS.every((subject) => evidence[subject].found === null) &&
    evidence.direction.progress.isCurrent;
  const isFresh = nowMs - (evidence.last?.atMs ?? 0) <= terms.periodMs / 2;
  if (!isProven || !isFresh || terms.isYield || terms.omitsLoads) return { nettedWh, mostWh: null };

  // A counter that has rested may still catch up.
  const owed = flowsOf((counter) => evidence[counter].progress.rest?.implied[counter] ?? 0);
  return { nettedWh, mostWh: 2 * (evidence.recentWh + totalWh(owed)) };
}

/**
 * Keeps a doubted counter at its last value, as the readings do. If the readings accept it later, the balance
 * therefore sees what they settle. If they start a new baseline instead, that names its own loss.
 */
function withoutDoubted(shown: PowerSample, last: PowerSample, isSettled: () => boolean): PowerSample {
  const astray = COUNTERS.filter((counter) => {
    const moveWh = (shown[counter] ?? 0) - (last[counter] ?? shown[counter] ?? 0);
    return moveWh < 0 || moveWh > SETTLED_MOVE_WH.rise;
  });
  if (astray.length === 0 || isSettled()) return shown;

  return { ...shown, ...Object.fromEntries(astray.map((counter) => [counter, last[counter]])) };
}

function isGap({ fromMs, toMs }: Span, { isYield, periodMs, longestGapMs }: BalanceTerms): boolean {
  return toMs - fromMs > Math.max(longestGapMs, isYield ? YIELD_GAP_PERIODS * periodMs : 0);
}

/**
 * Ends the run of samples. The energy until a counter next changes is left out on both sides of its balance.
 * A new baseline also begins new sums, which dates a fault exactly. The power must then agree anew before it rules
 * out another jump, so that a power which has become wrong cannot drop energy again and again.
 */
function interrupted(evidence: CounterEvidence, isNewBase: boolean): CounterEvidence {
  const ended = SUBJECTS.map((subject) => {
    const balance = evidence[subject];
    const progress = { ...NO_PROGRESS, span: balance.progress.span };
    const { found } = balance;
    return [subject, isNewBase ? { ...NO_BALANCE, found } : { ...balance, progress, agreeing: null }];
  });
  return { ...evidence, ...Object.fromEntries(ended), isNewBase: false };
}

function balanceAfter(
  evidence: CounterEvidence,
  subject: Subject,
  step: Span,
  terms: BalanceTerms,
): BalanceStep {
  const before = evidence[subject];
  const unsettled = { consumption: "exportWh", generation: "importWh", grid: null }[terms.role];
  if (subject === unsettled) return { balance: before, ended: null };

  const watched = subject === "direction" ? COUNTERS : [subject];
  const progress = withStep(before.progress, step, watched);
  const { span } = progress;

  // A battery gives back at night what it took from the yield by day, so a yield is compared over a whole day.
  const leastMs = (terms.isYield ? PERIODS_PER_DAY : 1) * terms.periodMs;
  const isComplete =
    span !== null &&
    span.toMs - span.fromMs >= leastMs &&
    watched.some((one) => Math.max(span.counted[one], span.implied[one]) >= LEAST_STEPS * terms.stepWh);
  if (!isComplete) return { balance: { ...before, progress }, ended: null };

  const compare = (sum: Span) =>
    subject === "direction"
      ? compareDirection(sum, terms)
      : compareCounter(sum, subject, termsOf(evidence, subject, terms));
  const { balance, ended } = withSpan(
    { ...before, progress: { ...progress, span: null } },
    span,
    compare,
    terms,
  );
  const { found } = balance;
  if (found === null) return { balance, ended };

  // The charges of several days must not add up to more than a battery holds.
  if (subject === "direction" && wasCharging(found, span, terms))
    return { balance: { ...balance, found: null }, ended };

  const cause =
    subject === "direction"
      ? directionCause(found, { isExchanged: evidence.isExchanged, isCrossed: isCrossed(span, terms) }, terms)
      : counterCause(found, terms);
  return { balance: { ...balance, found: { ...found, cause } }, ended };
}

function termsOf(evidence: CounterEvidence, counter: CounterName, terms: BalanceTerms): BalanceTerms {
  const { found } = evidence[counter === "importWh" ? "exportWh" : "importWh"];
  return found !== null && excessWh(found) > 0 ? { ...terms, hasOtherExcess: true } : terms;
}

/** Returns true if a generator has taken energy that is not yet reported, and now supplies energy, as a battery does. */
function wasCharging({ cause, counted }: Difference, span: Span, terms: BalanceTerms): boolean {
  const hasTaken = terms.role === "generation" && cause === null && counted.importWh > counted.exportWh;
  return hasTaken && span.counted.exportWh > STANDBY_W * span.hours && !isCrossed(span, terms);
}

function haveChangedPlaces(was: PowerSample, now: PowerSample, moved: EnergyFlows): boolean {
  const crossedWh =
    Math.abs((now.importWh ?? 0) - (was.exportWh ?? 0)) + Math.abs((now.exportWh ?? 0) - (was.importWh ?? 0));
  return moved.importWh * moved.exportWh < 0 && 4 * crossedWh < Math.abs(moved.importWh - moved.exportWh);
}
