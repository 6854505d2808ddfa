/**
 * Adds up, from one boundary to the next, the energy that has flowed since each of a meter's registers last advanced.
 * These sums judge the registers and describe a fault. They are never settled.
 *
 * @source docs/reference/meter-faults.md, "Counters that stand still"
 */
import type { IntervalIndex, Wh } from "../units.ts";
import { EXPORT, type Registers } from "./energy.ts";
import type { SampledMeter } from "./intervalContent.ts";

/** The limits against which a sample is checked. */
export type WatchTerms = {
  readonly boundary: IntervalIndex;
  readonly intervalMs: number;
  /** Metered seconds per real second. It is 1 for real meters. */
  readonly timeLapse: number;
  /** What the connection's rating allows in one interval. */
  readonly ratedWh: Wh;
  /** The most that a register can plausibly advance in one interval. */
  readonly believedWh: Wh;
};

/** What has flowed in a register's direction since its accepted value last changed. */
export type Uncounted = {
  /** The first interval with such energy. */
  readonly since: number | null;
  /** A cautious sum of the energy, and the hours in which it flowed. They decide whether the register stands still. */
  readonly leastWh: number;
  readonly hours: number;
  /** The estimate for the times in which the meter showed a flow, and the usual energy of all other times. */
  readonly seenWh: number;
  readonly assumedWh: number;
  /** The number of intervals about whose flow the meter has shown nothing. */
  readonly unknown: number;
};

/** What the gateway has observed of one register. */
export type ObservedRegister = {
  readonly acceptedWh: number;
  readonly shownWh: number;
  readonly uncounted: Uncounted;
  /** The mean power in each hour of the day, or null for an hour without a sample. */
  readonly usualW: readonly (number | null)[];
};

/** What the gateway has observed of one meter, up to its sample at the boundary `at`. */
export type Observations = {
  readonly at: number;
  readonly powerW: number | null;
  readonly stepWh: number;
  /** The number of samples in a row that were no new measurement. */
  readonly stale: number;
  /** Set while the meter repeats its registers and its power, with what it usually counted in a day before. */
  readonly repeated: { readonly since: number; readonly dailyWh: number } | null;
  readonly registers: readonly ObservedRegister[];
};

/** One register between two samples. */
type Change = {
  readonly from: number;
  readonly intervals: number;
  readonly hours: number;
  readonly shownWh: number;
  /** The plausible advance of the register itself, and that of the meter's other register. */
  readonly ownWh: number;
  readonly otherWh: number;
  /** The power in the register's direction at both samples. Empty if either has none. */
  readonly endsW: readonly number[];
  readonly meanW: number;
  /** True if the samples are too far apart for their power to say anything about the time between them. */
  readonly isPause: boolean;
  /** True if the register has advanced, or the power is known and is not merely repeated. */
  readonly isSeen: boolean;
};

/** A register that falls by no more than this keeps its value, and is not doubted. */
export const TINY_FALL_WH = 100;

const NOTHING: Uncounted = { since: null, leastWh: 0, hours: 0, seenWh: 0, assumedWh: 0, unknown: 0 };
const MS_PER_HOUR = 3_600_000;
const HOURS_PER_DAY = 24;
const NO_USUAL_POWER = Array.from({ length: HOURS_PER_DAY }, () => null);
/** Many meters show a power below their starting current, but do not count it. */
const STARTING_W = 20;
const LONGEST_PAUSE_HOURS = 1;
/** The weight of a new value in the usual power of its hour. */
const USUAL_WEIGHT = 1 / 8;
/** A register stands still once it has missed this many Wh, and this many of its steps. */
const MISSED = 10;
/** A sound counter may be this late. */
const LATE_HOURS = 1 / 4;

/** Adds a sample to a meter's observations. */
export function observe(
  before: Observations | undefined,
  sample: SampledMeter,
  terms: WatchTerms,
): Observations {
  const shown = sample.registers.map(Number);
  const { activePowerW } = sample;
  const isPlausible = Math.abs(activePowerW ?? 0) * intervalHours(terms) <= terms.believedWh;
  const now = {
    at: terms.boundary,
    powerW: isPlausible ? activePowerW : null,
    stepWh: Math.max(1, sample.resolutionMilliWh / 1_000),
    stale: before?.stale ?? 0,
  };
  const isRepeated =
    before?.powerW === now.powerW && before.registers.every(({ shownWh }, at) => shownWh === shown[at]);
  const repeated = isRepeated ? (before.repeated ?? { since: before.at, dailyWh: dailyWh(before) }) : null;
  const registers = shown.map((shownWh, place): ObservedRegister => {
    const register = before?.registers[place];
    if (!before || !register)
      return { acceptedWh: shownWh, shownWh, uncounted: NOTHING, usualW: NO_USUAL_POWER };
    if (terms.boundary <= before.at || (sample.lacksExport && place === EXPORT)) return register;
    const change = changeOf(before, { ...sample, activePowerW: now.powerW, isRepeated }, place, terms);
    return {
      ...register,
      shownWh,
      uncounted: uncountedAfter(register, change, terms),
      usualW: usualAfter(register, change, terms),
    };
  });
  return { ...now, repeated, registers };
}

/**
 * Records the registers that the gateway reports. The sums of one that has changed begin again.
 *
 * @param unread the boundaries that the gateway has just missed; a reader that returns may first serve an old value
 */
export function withAccepted(
  observed: Observations,
  accepted: Registers,
  isNewBase: boolean,
  unread: number,
): Observations {
  const isStill = observed.registers.every(({ acceptedWh }, place) => acceptedWh === Number(accepted[place]));
  const isSuspect =
    isStill && observed.registers.some(({ uncounted }) => uncounted.leastWh > 0 && uncounted.unknown > 0);
  const registers = observed.registers.map((register, place) => {
    const acceptedWh = Number(accepted[place] ?? 0n);
    if (isNewBase || acceptedWh !== register.acceptedWh)
      return { ...register, acceptedWh, uncounted: { ...NOTHING, unknown: isNewBase ? 0 : unread } };
    const { uncounted, shownWh } = register;
    // Nothing contradicts such a register, so it shows that the assumed energy did not flow.
    const isResting = shownWh === acceptedWh && uncounted.leastWh === 0 && !isSuspect;
    return isResting ? { ...register, uncounted: { ...NOTHING, unknown: uncounted.unknown } } : register;
  });
  return { ...observed, registers };
}

/** Continues stored observations from the registers that were last reported, which are newer after a power cut. */
export function resumed(stored: Observations, reported: Registers, at: IntervalIndex): Observations {
  const unknown = Math.max(0, at - stored.at);
  const registers = reported.map(Number).map((acceptedWh, place) => {
    const register = stored.registers[place];
    const kept =
      register?.acceptedWh === acceptedWh
        ? register
        : { acceptedWh, shownWh: acceptedWh, uncounted: NOTHING, usualW: register?.usualW ?? NO_USUAL_POWER };
    return { ...kept, uncounted: { ...kept.uncounted, unknown: kept.uncounted.unknown + unknown } };
  });
  return { ...stored, ...(unknown > 0 && { at, powerW: null, stale: 0 }), registers };
}

/**
 * Returns true if a register should have advanced by now.
 *
 * @param storedWh what a battery between the counter and the power may have supplied
 */
export function standsStill({ leastWh, hours }: Uncounted, stepWh: number, storedWh: number): boolean {
  return hours >= LATE_HOURS && leastWh >= MISSED * stepWh + storedWh;
}

/** Returns the most that a register may add when it catches up, given the intervals since its last sample. */
export function mostOwedWh({ seenWh, unknown }: Uncounted, intervals: number, terms: WatchTerms): number {
  return 2 * seenWh + (unknown + intervals) * Number(terms.ratedWh);
}

/** Returns the power in the direction that a register counts. It is negative for the opposite direction. */
export function powerInto({ role }: Pick<SampledMeter, "role">, place: number, powerW: number): number {
  return role === "generation" || place === EXPORT ? -powerW : powerW;
}

/** Returns the metered duration of an interval. */
export function intervalHours({
  intervalMs,
  timeLapse,
}: Pick<WatchTerms, "intervalMs" | "timeLapse">): number {
  return (intervalMs * timeLapse) / MS_PER_HOUR;
}

function changeOf(
  before: Observations,
  sample: SampledMeter & { readonly isRepeated: boolean },
  place: number,
  terms: WatchTerms,
): Change {
  const intervals = terms.boundary - before.at;
  const hours = intervals * intervalHours(terms);
  const shown = sample.registers.map(Number);
  const advances = before.registers.map(({ shownWh, uncounted }, at) => {
    const moveWh = (shown[at] ?? 0) - shownWh;
    const mostWh = Math.max(Number(terms.believedWh) * intervals, mostOwedWh(uncounted, intervals, terms));
    return moveWh > 0 && moveWh <= mostWh ? moveWh : 0;
  });
  const ends =
    before.powerW === null || sample.activePowerW === null ? [] : [before.powerW, sample.activePowerW];
  const endsW = ends.map((powerW) => (Math.abs(powerW) < STARTING_W ? 0 : powerInto(sample, place, powerW)));
  const isPause = intervals > 1 && hours > LONGEST_PAUSE_HOURS;
  const ownWh = advances[place] ?? 0;
  return {
    from: before.at,
    intervals,
    hours,
    shownWh: shown[place] ?? 0,
    ownWh,
    otherWh: advances[1 - place] ?? 0,
    endsW,
    meanW: endsW.reduce((sum, powerW) => sum + Math.max(0, powerW) / 2, 0),
    isPause,
    isSeen: ownWh > 0 || (!isPause && !sample.isRepeated && endsW.length > 0),
  };
}

function uncountedAfter(register: ObservedRegister, change: Change, terms: WatchTerms): Uncounted {
  const { from, intervals, hours, ownWh, meanW, isSeen } = change;
  const { uncounted: before, acceptedWh } = register;
  // The first advance beyond the accepted value includes what was only estimated so far.
  if (ownWh > 0 && register.shownWh <= acceptedWh && change.shownWh > acceptedWh) {
    const seenWh = Math.max(before.seenWh, change.shownWh - acceptedWh);
    const expectedWh = before.seenWh + before.assumedWh;
    return { ...before, since: before.since ?? from, seenWh, assumedWh: Math.max(0, expectedWh - seenWh) };
  }
  const energyWh = isSeen ? ownWh || meanW * hours : usualWh(register, change, terms);
  const leastWh = leastOf(register, change);
  return {
    since: before.since ?? (energyWh > 0 || leastWh > 0 ? from : null),
    leastWh: Math.max(0, before.leastWh + leastWh),
    hours: before.hours + (leastWh > 0 ? hours : 0),
    seenWh: before.seenWh + (isSeen ? energyWh : 0),
    assumedWh: before.assumedWh + (isSeen ? 0 : energyWh),
    unknown: before.unknown + (isSeen ? 0 : intervals),
  };
}

/** Returns the energy that the register has surely missed. A negative result takes earlier evidence back. */
function leastOf({ acceptedWh, shownWh: wasWh }: ObservedRegister, change: Change): number {
  const { shownWh, ownWh, otherWh, endsW, hours, isPause } = change;
  if (shownWh > acceptedWh || (shownWh !== wasWh && acceptedWh - shownWh <= TINY_FALL_WH)) return 0;
  if (ownWh > 0 || isPause || endsW.length === 0) return ownWh;
  // If the other register advanced, the flow reversed between the samples, or the power has the wrong sign.
  const leastW = Math.min(...endsW);
  return leastW > 0 ? leastW * hours - 2 * otherWh : 0;
}

function usualWh(
  { usualW }: ObservedRegister,
  { from, intervals, hours, meanW }: Change,
  terms: WatchTerms,
): number {
  const count = Math.min(intervals, Math.ceil(HOURS_PER_DAY / intervalHours(terms)));
  let sumW = 0;
  for (let passed = 0; passed < count; passed++) sumW += usualW[hourOf(from + passed, terms)] ?? meanW;
  return (sumW / count) * hours;
}

/** The power is preferred to the register, which may stand still or catch up. */
function usualAfter(
  { usualW, acceptedWh }: ObservedRegister,
  change: Change,
  terms: WatchTerms,
): ObservedRegister["usualW"] {
  const { from, hours, shownWh, ownWh, endsW, meanW, isSeen, isPause } = change;
  const isKnown =
    endsW.length > 0 ? isSeen || meanW === 0 : shownWh >= acceptedWh && ownWh <= terms.believedWh;
  if (isPause || !isKnown) return usualW;
  const powerW = endsW.length > 0 ? meanW : ownWh / hours;
  const hour = hourOf(from, terms);
  const wasW = usualW[hour] ?? powerW;
  return usualW.map((otherW, at) =>
    at === hour ? Math.floor(wasW + USUAL_WEIGHT * (powerW - wasW)) : otherW,
  );
}

function dailyWh({ registers }: Observations): number {
  return registers.flatMap(({ usualW }) => usualW).reduce<number>((sum, powerW) => sum + (powerW ?? 0), 0);
}

function hourOf(interval: number, terms: WatchTerms): number {
  return Math.floor(interval * intervalHours(terms)) % HOURS_PER_DAY;
}
