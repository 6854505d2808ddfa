/**
 * Decides from successive comparisons whether a meter's counters disagree with its power. A wrong scale or
 * direction gives the same factor in every comparison, whereas a battery, a late counter or a missed pulse does not.
 *
 * @source docs/reference/meter-faults.md, "Counters and power"
 */
import type { MeterRole } from "../membership/enrolment.ts";
import type { CounterMismatch, EnergyFlows, MismatchCause } from "./counterMismatch.ts";
import {
  addFlows,
  type Comparison,
  compareSpan,
  interrupted,
  NO_PROGRESS,
  type PowerSample,
  type Span,
  type SpanProgress,
  withSample,
} from "./counterSpan.ts";

/** What is known about a meter and its street. */
export type EvidenceTerms = {
  /** A quarter of an hour on the clock, or the street's interval if that is shorter. All times are multiples of it. */
  readonly periodMs: number;
  readonly timeLapse: number;
  /** The longest time between two samples that is not a gap. */
  readonly longestGapMs: number;
  /** The role, or `grid` for any meter through which energy may flow in either direction for days. */
  readonly role: MeterRole;
  /** True for an inverter's yield, which may be counted on the other side of a battery than its power. */
  readonly isYield: boolean;
  /** True if the meter chooses the moments of its samples, so that a load can pulse in step with them. */
  readonly isSelfTimed: boolean;
  /** True if the power may leave out loads that the counters include. */
  readonly omitsLoads: boolean;
};

/** Comparisons that disagreed by the same factor. */
export type Disagreement = {
  readonly sinceMs: number;
  readonly untilMs: number;
  readonly comparisons: number;
  readonly counted: EnergyFlows;
  readonly implied: EnergyFlows;
  /** The sampled time, and the sums whose quotient is the factor. They leave out a partly wrong comparison. */
  readonly hours: number;
  readonly countedWh: number;
  readonly impliedWh: number;
  /** The factors that fit every comparison. */
  readonly lowest: number;
  readonly highest: number;
  /** True if the counters agree with the power, but both show the direction that the role excludes. */
  readonly isAgainstRole: boolean;
  readonly isExchanged: boolean;
};

/** Everything that the check knows about one meter. */
export type CounterEvidence = {
  readonly progress: SpanProgress;
  /** The last values of a meter that has both counters. */
  readonly registers: EnergyFlows | null;
  /** True if the counters have taken each other's values since they last agreed with the power. */
  readonly isExchanged: boolean;
  /** A disagreement that has not lasted long enough to be a fault. */
  readonly suspected: Disagreement | null;
  readonly confirmed: Disagreement | null;
  /** The number of comparisons in a row that have agreed since the confirmed disagreement. */
  readonly agreements: number;
};

/** The new evidence, and the mismatch that the sample has ended, if any. */
export type EvidenceStep = { readonly evidence: CounterEvidence; readonly ended: Disagreement | null };

export const NO_EVIDENCE: CounterEvidence = {
  progress: NO_PROGRESS,
  registers: null,
  isExchanged: false,
  suspected: null,
  confirmed: null,
  agreements: 0,
};

/** Meters whose power, in one of their modes, leaves out loads that their counters include. */
export const KINDS_THAT_OMIT_LOADS: readonly string[] = ["deye-1p-meter"];

const MS_PER_HOUR = 3_600_000;
const PERIODS_PER_HOUR = 4;
const PERIODS_PER_DAY = 96;
const LAG_PERIODS = 1 / 3;
/** An undecided span is given up after a day, or after two weeks if its counters have made only a few steps. */
const LONGEST_SPAN_DAYS = 14;
const FEW_STEPS = 30;
/** With telegrams, it is given up after four hours, so that a pause of a pulsing load gets a comparison of its own. */
const SELF_TIMED_SPAN_PERIODS = 16;
const COMPARISONS_TO_BEGIN = 3;
const COMPARISONS_TO_END = 2;
/** A load does not pulse in step with a meter's telegrams for this long without a pause. */
const SELF_TIMED_DAYS = 3;
/** Factors count as the same if they differ by less than this share. */
const SAME_FACTOR = 0.15;
/** An inverter's own consumption, which its panels supply. */
const INVERTER_LOSS_W = 100;
/** More than a home's battery stores. */
export const BATTERY_WH = 30_000;
/** More than an idle plant draws. */
const STANDBY_W = 100;
/** A meter counts against its role if less than this share of its energy has the right direction. */
const RIGHT_SHARE = 0.02;
/** Random samples do not miss this factor at the first mean power for hours, nor any factor at the second. */
const GROSS = { factor: 5, offW: 300, anyFactorOffW: 4_000 } as const;

/** Adds a sample of a meter to its evidence. */
export function noteSample(before: CounterEvidence, sample: PowerSample, terms: EvidenceTerms): EvidenceStep {
  const evidence = withProgress(before, sample, terms);
  const { span, last, rest } = evidence.progress;
  const dayMs = PERIODS_PER_DAY * terms.periodMs;
  const leastMs = terms.isYield ? dayMs : PERIODS_PER_HOUR * terms.periodMs;
  if (span === null || last === null || rest !== "empty" || span.toMs - span.fromMs < leastMs)
    return { evidence, ended: null };
  const lagHours = (LAG_PERIODS * terms.periodMs * terms.timeLapse) / MS_PER_HOUR;
  const compared = compareSpan(span, last, { lagHours, lossW: terms.isYield ? INVERTER_LOSS_W : 0 });
  const next = { ...evidence, progress: { ...evidence.progress, span: null } };
  if (compared.kind === "undecided") {
    const isCoarse = span.counted.importWh + span.counted.exportWh < FEW_STEPS * last.stepWh;
    const usualMs = terms.isSelfTimed ? SELF_TIMED_SPAN_PERIODS * terms.periodMs : dayMs;
    const longestMs = isCoarse || terms.isYield ? LONGEST_SPAN_DAYS * dayMs : usualMs;
    const suspected = isRefuted(evidence.suspected, compared) ? null : evidence.suspected;
    return {
      evidence: { ...(span.toMs - span.fromMs > longestMs ? next : evidence), suspected },
      ended: null,
    };
  }
  const isAgainstRole = compared.kind === "agrees" && countsAgainstRole(span, terms.role);
  if (compared.kind === "agrees" && !isAgainstRole) return afterAgreement(next, span.fromMs);
  if (terms.omitsLoads && compared.countedWh > compared.impliedWh) return { evidence: next, ended: null };
  const found = disagreementOf(span, compared, isAgainstRole, evidence.isExchanged);
  return afterDisagreement(next, found, terms, last.importWh !== null && last.exportWh !== null);
}

/** Describes a disagreement as the period, the cause and the energies of a mismatch. */
export function mismatchOf(
  disagreement: Disagreement,
  isOpen: boolean,
): Pick<CounterMismatch, "cause" | "sinceMs" | "untilMs" | "counted" | "implied"> {
  const whole = ({ importWh, exportWh }: EnergyFlows) => ({
    importWh: Math.round(importWh),
    exportWh: Math.round(exportWh),
  });
  return {
    cause: causeOf(factorOf(disagreement), disagreement.isExchanged),
    sinceMs: Math.round(disagreement.sinceMs),
    untilMs: isOpen ? null : Math.round(disagreement.untilMs),
    counted: whole(disagreement.counted),
    implied: whole(disagreement.implied),
  };
}

function causeOf(factor: number, isExchanged: boolean): MismatchCause {
  if (factor >= 0) return { kind: "scale", factor: Number(factor.toPrecision(2)) };
  return { kind: isExchanged ? "exchanged" : "direction" };
}

/** Counters that change places or fall to a fraction begin a new span, which dates a fault exactly. */
function withProgress(evidence: CounterEvidence, sample: PowerSample, terms: EvidenceTerms): CounterEvidence {
  const { progress, registers: was } = evidence;
  const { importWh, exportWh } = sample;
  // Some devices show 0 for both counters while they start.
  const registers =
    importWh === null || exportWh === null || importWh + exportWh === 0 ? was : { importWh, exportWh };
  const hasExchanged = was !== null && registers !== null && haveChangedPlaces(was, registers);
  const gapMs = sample.atMs - (progress.last?.atMs ?? sample.atMs);
  const isNew =
    hasExchanged ||
    hasShrunk(was?.importWh ?? progress.last?.importWh, importWh) ||
    hasShrunk(was?.exportWh ?? progress.last?.exportWh, exportWh) ||
    sample.atMs < (progress.span?.toMs ?? 0);
  const kept = isNew
    ? NO_PROGRESS
    : gapMs < 0 || gapMs > terms.longestGapMs
      ? interrupted(progress)
      : progress;
  return {
    ...evidence,
    progress: withSample(kept, sample, terms.timeLapse),
    registers,
    isExchanged: evidence.isExchanged !== hasExchanged,
  };
}

function hasShrunk(was: number | null | undefined, now: number | null): boolean {
  return now !== null && now > 0 && now < (was ?? 0) / 2;
}

function haveChangedPlaces(was: EnergyFlows, now: EnergyFlows): boolean {
  const straightWh = Math.abs(now.importWh - was.importWh) + Math.abs(now.exportWh - was.exportWh);
  const crossedWh = Math.abs(now.importWh - was.exportWh) + Math.abs(now.exportWh - was.importWh);
  return (now.importWh < was.importWh || now.exportWh < was.exportWh) && 4 * crossedWh < straightWh;
}

function countsAgainstRole({ counted: { importWh, exportWh }, hours }: Span, role: MeterRole): boolean {
  const [rightWh, wrongWh] = role === "generation" ? [exportWh, importWh] : [importWh, exportWh];
  return role !== "grid" && wrongWh > STANDBY_W * hours && rightWh < RIGHT_SHARE * wrongWh;
}

function disagreementOf(
  { fromMs, toMs, hours, counted, implied }: Span,
  { countedWh, impliedWh, lowest, highest }: Comparison,
  isAgainstRole: boolean,
  isExchanged: boolean,
): Disagreement {
  const [least, most] = isAgainstRole ? [-highest, -lowest] : [lowest, highest];
  return {
    sinceMs: fromMs,
    untilMs: toMs,
    comparisons: 1,
    counted,
    implied: isAgainstRole ? { importWh: implied.exportWh, exportWh: implied.importWh } : implied,
    hours,
    countedWh: countedWh * Math.sign(isAgainstRole ? -impliedWh : impliedWh),
    impliedWh: Math.abs(impliedWh),
    lowest: least - SAME_FACTOR * Math.abs(least),
    highest: most + SAME_FACTOR * Math.abs(most),
    isAgainstRole,
    isExchanged,
  };
}

/** Returns true if a span that is too small to agree already rules out the suspected factor, but not the factor 1. */
function isRefuted(suspected: Disagreement | null, { lowest, highest }: Comparison): boolean {
  if (suspected === null || suspected.isAgainstRole) return false;
  return lowest <= 1 && highest >= 1 && (lowest > factorOf(suspected) || highest < factorOf(suspected));
}

/** A disagreement lasts until the counters are seen to agree, so it includes an outage before that. */
function afterAgreement(evidence: CounterEvidence, fromMs: number): EvidenceStep {
  const { confirmed: open, agreements } = evidence;
  const confirmed = open && agreements === 0 ? { ...open, untilMs: Math.max(open.untilMs, fromMs) } : open;
  const agreed = { ...evidence, confirmed, suspected: null, isExchanged: false, agreements: agreements + 1 };
  if (confirmed !== null && agreed.agreements < COMPARISONS_TO_END) return { evidence: agreed, ended: null };
  return { evidence: { ...agreed, confirmed: null, agreements: 0 }, ended: confirmed };
}

function afterDisagreement(
  evidence: CounterEvidence,
  found: Disagreement,
  terms: EvidenceTerms,
  hasBothCounters: boolean,
): EvidenceStep {
  const { confirmed, suspected: earlier } = evidence;
  if (confirmed !== null && fits(found, factorOf(confirmed))) {
    const withEarlier =
      earlier !== null && isPartOf(earlier, confirmed) ? withEnergies(confirmed, earlier) : confirmed;
    const longer = { ...extended(withEarlier, found), lowest: confirmed.lowest, highest: confirmed.highest };
    return { evidence: { ...evidence, confirmed: longer, suspected: null, agreements: 0 }, ended: null };
  }
  // The comparison in which a fault ends is only partly wrong.
  if (confirmed !== null && earlier === null && evidence.agreements === 0 && isPartOf(found, confirmed))
    return {
      evidence: { ...evidence, confirmed: withEnergies(confirmed, found), agreements: 1 },
      ended: null,
    };
  const suspected = earlier === null ? found : followedBy(earlier, found);
  if (!isConfirmed(suspected, terms, hasBothCounters))
    return { evidence: { ...evidence, suspected }, ended: null };
  return {
    evidence: { ...evidence, suspected: null, confirmed: suspected, agreements: 0 },
    ended: confirmed,
  };
}

function followedBy(earlier: Disagreement, found: Disagreement): Disagreement {
  if (found.lowest <= earlier.highest && found.highest >= earlier.lowest) return extended(earlier, found);
  // The comparison in which a fault begins is only partly wrong.
  return earlier.comparisons === 1 && isPartOf(earlier, found) ? withEnergies(found, earlier) : found;
}

function isConfirmed(suspected: Disagreement, terms: EvidenceTerms, hasBothCounters: boolean): boolean {
  const { comparisons, countedWh, impliedWh, hours, isAgainstRole } = suspected;
  if (comparisons < COMPARISONS_TO_BEGIN) return false;
  const factor = factorOf(suspected);
  const offWh = Math.abs(countedWh - impliedWh);
  const mayBeStored = terms.isYield || (isAgainstRole && terms.role === "generation");
  if (mayBeStored) return (factor < 0 ? impliedWh : offWh) > BATTERY_WH;
  const days = terms.isSelfTimed ? SELF_TIMED_DAYS : 1;
  if (hours * MS_PER_HOUR >= days * PERIODS_PER_DAY * terms.periodMs * terms.timeLapse) return true;
  // A single counter that counts each phase separately can exceed the net power for as long as the sun shines.
  if (terms.isSelfTimed || isAgainstRole || (!hasBothCounters && (factor > 1 || factor < 0))) return false;
  const isGross = factor > GROSS.factor || factor < 1 / GROSS.factor;
  return offWh / hours > (isGross ? GROSS.offW : GROSS.anyFactorOffW);
}

function factorOf({ countedWh, impliedWh }: Disagreement): number {
  return countedWh / impliedWh;
}

function fits({ lowest, highest }: Disagreement, factor: number): boolean {
  return lowest <= factor && factor <= highest;
}

/** Returns true if the factor of `part` lies between 1 and that of `whole`. */
function isPartOf(part: Disagreement, whole: Disagreement): boolean {
  return (factorOf(part) - 1) * (factorOf(part) - factorOf(whole)) <= 0;
}

function withEnergies(disagreement: Disagreement, other: Disagreement): Disagreement {
  return {
    ...disagreement,
    sinceMs: Math.min(disagreement.sinceMs, other.sinceMs),
    untilMs: Math.max(disagreement.untilMs, other.untilMs),
    counted: addFlows(disagreement.counted, other.counted),
    implied: addFlows(disagreement.implied, other.implied),
  };
}

function extended(earlier: Disagreement, found: Disagreement): Disagreement {
  return {
    ...withEnergies(earlier, found),
    comparisons: earlier.comparisons + 1,
    hours: earlier.hours + found.hours,
    countedWh: earlier.countedWh + found.countedWh,
    impliedWh: earlier.impliedWh + found.impliedWh,
    lowest: Math.max(earlier.lowest, found.lowest),
    highest: Math.min(earlier.highest, found.highest),
    isAgainstRole: earlier.isAgainstRole || found.isAgainstRole,
    isExchanged: earlier.isExchanged || found.isExchanged,
  };
}
