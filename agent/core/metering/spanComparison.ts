/**
 * Compares one counter with the energy that the power implies for a span, and says how uncertain the result is.
 *
 * @source docs/reference/meter-faults.md, "Counters and power"
 */
import type { MeterRole } from "../membership/enrolment.ts";
import type { EnergyFlows } from "./counterMismatch.ts";
import { type CounterName, flowsOf, NOISE_W, type Span, samplingErrorWh, totalWh } from "./counterSpan.ts";

/** What is known about a meter and its street. */
export type BalanceTerms = {
  readonly intervalMs: number;
  /** A quarter of an hour on the clock, or the street's interval if that is shorter. All times are multiples of it. */
  readonly periodMs: number;
  /** The metered duration of a period. */
  readonly periodHours: number;
  /** The longest time between two samples that is not a gap. */
  readonly longestGapMs: number;
  readonly role: MeterRole;
  /** True if energy may flow in either direction for days. */
  readonly mayReverse: boolean;
  /** The counters that the meter has, and their resolution. */
  readonly counters: readonly CounterName[];
  readonly stepWh: number;
  /** True for an inverter's yield, which may be counted on the other side of a battery than its power. */
  readonly isYield: boolean;
  /** True if the meter chooses the moments of its samples, so that a load can pulse in step with them. */
  readonly isSelfTimed: boolean;
  /** True if the meter sends its counters only at fixed times, such as once an hour. */
  readonly hasRareCounters: boolean;
  /** True if the power may leave out loads that the counters include. */
  readonly omitsLoads: boolean;
  /** True if the meter's other counter counts too much, so that it cannot show what both have netted. */
  readonly hasOtherExcess?: boolean;
};

/** The result of a comparison. */
export type Comparison = {
  /** What was counted, and what should have been. */
  readonly counted: EnergyFlows;
  readonly implied: EnergyFlows;
  /** Positive if too much was counted. */
  readonly differenceWh: number;
  /** The further difference that is left out, because a sound meter can have it in both counters. */
  readonly sharedWh: number;
  /** The difference that a sound meter may keep up for any length of time. */
  readonly toleranceWh: number;
  /** The further difference that the sampling can cause. */
  readonly errorWh: number;
};

/** The share by which a sound counter may differ from its power, and the power that it may count without showing it. */
const SOUND = { share: 0.1, hiddenW: NOISE_W } as const;
/** An inverter loses energy in its converters and its battery, and its panels supply its own consumption. */
const YIELD = { share: 0.3, hiddenW: 100 } as const;
/** The two counters of a sound meter differ in their errors by less than this share. */
const SHARED_ERROR = 0.02;
/** A meter is compared about 3,000 times a month, and chance must not raise a fault. */
const DEVIATIONS = 4;
const LAG_PERIODS = 1 / 3;
/** More than an idle plant draws. */
export const STANDBY_W = 100;
/** A meter counts against its role if less than this share of its energy has the right direction. */
const RIGHT_SHARE = 0.02;

/** Compares one counter with the power in its direction. */
export function compareCounter(span: Span, counter: CounterName, terms: BalanceTerms): Comparison {
  const countedWh = span.counted[counter];
  const apartWh = countedWh - span.implied[counter];
  const [leastWh, mostWh] = sharedRange(span, counter, terms);
  const ownWh = apartWh - Math.min(mostWh, Math.max(leastWh, apartWh));

  // A load that the power leaves out raises the import and lowers the export.
  const isOmitted = terms.omitsLoads && ownWh > 0 === (counter === "importWh");
  const differenceWh = isOmitted ? 0 : ownWh;

  // The shared part is generous, so the estimate leaves it out only if it is large.
  const sharedWh = Math.abs(apartWh - differenceWh);
  const estimateWh = 2 * sharedWh < Math.abs(differenceWh) ? apartWh : differenceWh;

  // A counter that fell has counted nothing, and has missed that much more.
  const shownWh = Math.max(0, countedWh);
  return {
    counted: flowsOf((one) => (one === counter ? shownWh : 0)),
    implied: flowsOf((one) => (one === counter ? shownWh - estimateWh : 0)),
    differenceWh,
    sharedWh,
    toleranceWh: toleranceOf(span, span.implied[counter], terms),
    errorWh: errorOf(span, counter, terms),
  };
}

/** Compares the direction of the counters with that of the power, and with the role. */
export function compareDirection(span: Span, terms: BalanceTerms): Comparison {
  const { counted } = span;
  const isAgainstRole = !terms.mayReverse && countsAgainstRole(span, terms.role);
  const isWrong = isAgainstRole || isCrossed(span, terms);

  return {
    counted,
    implied: isWrong ? exchanged(counted) : counted,
    differenceWh: isWrong ? -totalWh(counted) : 0,
    sharedWh: 0,
    toleranceWh: toleranceOf(span, totalWh(span.implied), terms),
    errorWh: totalWh(flowsOf((counter) => errorOf(span, counter, terms))),
  };
}

/** Returns true if the counters clearly differ from the power, and fit much better in the opposite direction. */
export function isCrossed(span: Span, terms: BalanceTerms): boolean {
  const apartFrom = (implied: EnergyFlows) =>
    terms.counters.reduce((sum, one) => sum + Math.abs(span.counted[one] - implied[one]), 0);
  const errorWh = totalWh(flowsOf((counter) => errorOf(span, counter, terms)));
  const isOmitted = terms.omitsLoads && span.counted.importWh > span.implied.importWh;

  return !isOmitted && apartFrom(span.implied) > 3 * apartFrom(exchanged(span.implied)) + errorWh;
}

/**
 * Returns the lowest and the highest difference that a sound meter may have in both counters alike. A meter that
 * nets quick swings counts less in both, and one that counts each phase separately counts more in both.
 */
function sharedRange(span: Span, counter: CounterName, terms: BalanceTerms): readonly [number, number] {
  const other = counter === "importWh" ? "exportWh" : "importWh";

  // What a battery takes from the grid, it can later supply without any yield.
  if (terms.isYield) return [-span.implied[other], 0];
  if (!terms.counters.includes(other)) return [-span.swingWh, 0];

  const otherWh = span.counted[other] - span.implied[other];
  const unsureWh = errorOf(span, other, terms) + SHARED_ERROR * span.implied[other];
  const nettedWh = Math.min(span.swingWh, terms.hasOtherExcess ? Infinity : Math.max(0, unsureWh - otherWh));
  return [-nettedWh, Math.max(0, Math.min(span.counted[other] + terms.stepWh, otherWh + unsureWh))];
}

function toleranceOf({ hours, faintWh }: Span, impliedWh: number, { isYield }: BalanceTerms): number {
  const { share, hiddenW } = isYield ? YIELD : SOUND;
  return share * impliedWh + hiddenW * hours + faintWh;
}

function errorOf(span: Span, counter: CounterName, { stepWh, periodHours }: BalanceTerms): number {
  return samplingErrorWh(span, counter, {
    stepWh,
    lagHours: LAG_PERIODS * periodHours,
    deviations: DEVIATIONS,
  });
}

function countsAgainstRole({ counted, hours }: Span, role: MeterRole): boolean {
  const { importWh: rightWh, exportWh: wrongWh } = role === "generation" ? exchanged(counted) : counted;
  return wrongWh > STANDBY_W * hours && rightWh < RIGHT_SHARE * wrongWh;
}

function exchanged({ importWh, exportWh }: EnergyFlows): EnergyFlows {
  return { importWh: exportWh, exportWh: importWh };
}
