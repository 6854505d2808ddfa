/**
 * Judges a register's advance over a time in which the meter's power was not seen, such as a restart or an inverter's
 * night. No balance covers that time, so the advance is compared with the most that can have flowed. An advance beyond
 * that is still settled, because refusing it would drop the real energy too, and is reported as an excess.
 *
 * @source docs/reference/meter-faults.md, "Advances across a gap"
 */
import type { MeterRole } from "../membership/enrolment.ts";
import type { EnergyFlows } from "./counterMismatch.ts";
import {
  HOURS_PER_DAY,
  intervalHours,
  type Observations,
  powerInto,
  type WatchTerms,
} from "./observations.ts";
import { hourOf } from "./observe.ts";
import { flowsOf } from "./uncountedEnergy.ts";

/** What a register's earlier advances have shown. */
export type RegisterHistory = {
  /** The boundaries of its last change and of the one before. A late counter can show energy from between them. */
  readonly changedAt: number;
  readonly earlierAt: number;
  /** True if the power was unknown at some time since the last change. */
  readonly hasGap: boolean;
  /** The highest power in each hour of the day. */
  readonly peakW: readonly number[];
  /** The number of days on which it has advanced. */
  readonly days: number;
};

/** What limits a meter's flow. */
export type FlowTerms = Pick<WatchTerms, "intervalMs" | "timeLapse" | "ratedWh"> & {
  readonly isSolar: boolean;
};

/** A meter's observations at two boundaries, between which its registers continue their values. */
export type ObservedStep = {
  readonly role: MeterRole;
  readonly before: Observations;
  readonly after: Observations;
  /** True if the gateway has started between them. */
  readonly isRestart: boolean;
};

/** An advance that cannot have flowed since the interval `since`, and the meter's usual energy for that time. */
export type Excess = { readonly since: number; readonly counted: EnergyFlows; readonly implied: EnergyFlows };

/** A plant's first days may all be dull, so it may exceed its highest power by a larger factor until then. */
const SOLAR = { learningDays: 14, earlyFactor: 20, factor: 4 } as const;
/** The hours of sunshine shift during a gap that is longer than this. */
const SAME_SEASON_HOURS = 7 * HOURS_PER_DAY;
/** A smaller excess is not reported. */
const MARGIN_WH = 1_000;

/** Returns the history of a meter whose registers begin anew. What is known of its power is kept. */
export function newHistory(
  { at, registers }: Observations,
  earlier: readonly RegisterHistory[] = [],
): readonly RegisterHistory[] {
  const unknown = { peakW: Array<number>(HOURS_PER_DAY).fill(0), days: 0 };
  return registers.map((_, place) => ({
    ...(earlier[place] ?? unknown),
    changedAt: at,
    earlierAt: at,
    hasGap: false,
  }));
}

/** Adds a step to the histories of a meter's registers, and returns the excess of each that has one. */
export function judgeAdvances(
  histories: readonly RegisterHistory[],
  step: ObservedStep,
  terms: FlowTerms,
): { readonly histories: readonly RegisterHistory[]; readonly excesses: readonly Excess[] } {
  const judged = histories.map((history, place) => judgeRegister(history, place, step, terms));
  return {
    histories: judged.map(({ history }) => history),
    excesses: judged.flatMap(({ excess }) => excess ?? []),
  };
}

function judgeRegister(
  known: RegisterHistory,
  place: number,
  step: ObservedStep,
  terms: FlowTerms,
): { readonly history: RegisterHistory; readonly excess?: Excess } {
  const { before, after, isRestart } = step;
  const { at, powerW, repeated, stepWh } = after;
  const hasGap = known.hasGap || isRestart || at - before.at > 1 || powerW === null || repeated !== null;

  // A repeated response can carry the power of noon into the night.
  const flowW = repeated === null ? powerInto(step, place, powerW ?? 0) : 0;
  const history = { ...known, hasGap, peakW: withPeak(known.peakW, hourOf(at, terms), flowW) };
  const advanceWh = (after.registers[place]?.acceptedWh ?? 0) - (before.registers[place]?.acceptedWh ?? 0);
  if (advanceWh <= 0) return { history };

  const dayOf = (boundary: number) => Math.floor((boundary * intervalHours(terms)) / HOURS_PER_DAY);
  const days = known.days + Number(known.days === 0 || dayOf(at) > dayOf(known.changedAt));
  const changed = { ...history, changedAt: at, earlierAt: known.changedAt, hasGap: false, days };
  const mostWh = energyOf(limitsOf(history, at, terms), known.earlierAt, at, terms) + 2 * stepWh + MARGIN_WH;

  // Without a gap, the meter's balance judges the advance more exactly.
  if (!hasGap || advanceWh <= mostWh) {
    const meanW = advanceWh <= mostWh ? advanceWh / ((at - known.changedAt) * intervalHours(terms)) : 0;
    return { history: { ...changed, peakW: withPeak(changed.peakW, hourOf(at - 1, terms), meanW) } };
  }

  const usualW = (before.registers[place]?.usualW ?? []).map(
    (one) => one ?? (terms.isSolar ? 0 : Math.max(0, flowW)),
  );
  const usualWh = Math.min(mostWh, energyOf(usualW, known.changedAt, at, terms));
  const flows = (energyWh: number) => flowsOf(step.role, [0, 0].with(place, Math.round(energyWh)));
  return {
    history: changed,
    excess: { since: known.changedAt, counted: flows(advanceWh), implied: flows(usualWh) },
  };
}

/** Returns the most power that can have flowed in each hour of the day. */
function limitsOf(
  { peakW, days, earlierAt }: RegisterHistory,
  at: number,
  terms: FlowTerms,
): readonly number[] {
  const hours = intervalHours(terms);
  const highestW = Math.max(...peakW);

  // A rating that is too low must not make a power that the meter has shown impossible.
  const ratedW = Math.max(Number(terms.ratedWh) / hours, highestW);
  if (!terms.isSolar || days < 2) return peakW.map(() => ratedW);

  const factor = days < SOLAR.learningDays ? SOLAR.earlyFactor : SOLAR.factor;
  const isLong = (at - earlierAt) * hours > SAME_SEASON_HOURS;
  const around = (hour: number) => [-1, 0, 1].map((by) => peakW.at((hour + by) % HOURS_PER_DAY) ?? 0);
  return peakW.map((_, hour) => Math.min(ratedW, factor * (isLong ? highestW : Math.max(...around(hour)))));
}

/** Adds up a power for each hour of the day between two boundaries. */
function energyOf(hourlyW: readonly number[], from: number, to: number, terms: FlowTerms): number {
  let sumW = 0;
  for (let interval = from; interval < to; interval++) sumW += hourlyW[hourOf(interval, terms)] ?? 0;
  return sumW * intervalHours(terms);
}

function withPeak(peakW: readonly number[], hour: number, powerW: number): readonly number[] {
  return powerW > (peakW[hour] ?? 0) ? peakW.with(hour, Math.ceil(powerW)) : peakW;
}
