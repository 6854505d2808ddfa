/**
 * Estimates what has flowed between two samples of a meter, and adds it to the meter's observations.
 *
 * @source docs/reference/meter-faults.md, "Counters that stand still"
 */
import { STARTING_W } from "./counterSpan.ts";
import { EXPORT } from "./energy.ts";
import type { SampledMeter } from "./intervalContent.ts";
import {
  HOURS_PER_DAY,
  intervalHours,
  isRuledOut,
  mostOwedWh,
  NO_USUAL_POWER,
  NOTHING,
  type Observations,
  type ObservedRegister,
  powerInto,
  standsStill,
  TINY_FALL_WH,
  type Uncounted,
  type WatchTerms,
} from "./observations.ts";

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
  /** The energy that the meter has netted since the register last changed, according to the random samples. */
  readonly nettedWh: number;
  /** True if the samples are too far apart for their power to say anything about the time between them. */
  readonly isPause: boolean;
  /** True if the register has advanced, or the power is known and is not merely repeated. */
  readonly isSeen: boolean;
  /** False if the meter is known to rest at this time of day, as a solar plant does at night. */
  readonly mayHaveFlowed: boolean;
  readonly isYield: boolean;
  readonly stepWh: number;
};

const LONGEST_PAUSE_HOURS = 1;
/** The weight of a new value in the usual power of its hour. */
const USUAL_WEIGHT = 1 / 8;

/** Adds a sample to a meter's observations. */
export function observe(
  before: Observations | undefined,
  sample: SampledMeter,
  terms: WatchTerms,
): Observations {
  const shown = sample.registers.map(Number);

  // An implausible power counts as unknown, so that it cannot become evidence against a counter.
  const { activePowerW } = sample;
  const isPlausible = Math.abs(activePowerW ?? 0) * intervalHours(terms) <= terms.believedWh;
  const now = {
    at: terms.boundary,
    powerW: isPlausible ? activePowerW : null,
    stepWh: Math.max(1, sample.resolutionMilliWh / 1_000),
    stale: before?.stale ?? 0,
    jumped: before?.jumped ?? [],
    isYield: sample.isYield === true,
  };

  // A reader that has lost its meter can keep serving its last response, whose power says nothing about the present.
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
    return moveWh > 0 && moveWh <= mostWh && !isRuledOut(before, sample, at, terms) ? moveWh : 0;
  });
  const ends =
    before.powerW === null || sample.activePowerW === null ? [] : [before.powerW, sample.activePowerW];

  // The power at two boundaries proves nothing if it swings around zero between them.
  const nettedWh =
    sample.sampledPower?.nettedWh[powerInto(sample, place, 1) > 0 ? "importWh" : "exportWh"] ?? 0;
  const endsW = ends.map((powerW) =>
    Math.abs(powerW) < STARTING_W || nettedWh > 0 ? 0 : powerInto(sample, place, powerW),
  );

  const isPause = intervals > 1 && hours > LONGEST_PAUSE_HOURS;
  const ownWh = advances[place] ?? 0;
  const usualW = before.registers.map((one) => one.usualW[hourOf(before.at, terms)] ?? null);
  const isBusy = sample.isRepeated
    ? usualW.some((powerW) => powerW !== 0) ||
      endsW.some((powerW) => powerW > 0 || (powerW < 0 && sample.role === "grid"))
    : (usualW[place] ?? 0) > 0;
  return {
    from: before.at,
    intervals,
    hours,
    shownWh: shown[place] ?? 0,
    ownWh,
    otherWh: advances[1 - place] ?? 0,
    endsW,
    meanW: endsW.reduce((sum, powerW) => sum + Math.max(0, powerW) / 2, 0),
    nettedWh,
    isPause,
    mayHaveFlowed: isPause || isBusy,
    isYield: before.isYield,
    stepWh: before.stepWh,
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

  // If a doubted register turns out to be on a new baseline, it has shown that nothing flowed during this pause.
  const isStillDoubted = change.shownWh === register.shownWh && change.shownWh !== acceptedWh;
  const hasRested = change.isPause && isStillDoubted && !standsStill(before, change);
  const energyWh = isSeen ? ownWh || meanW * hours : hasRested ? 0 : usualWh(register, change, terms);
  const leastWh = leastOf(register, change);

  return {
    since: before.since ?? (energyWh > 0 || leastWh > 0 ? from : null),
    leastWh: Math.max(0, before.leastWh + leastWh),
    hours: before.hours + (leastWh > 0 ? hours : 0),
    seenWh: before.seenWh + (isSeen ? energyWh : 0),
    assumedWh: before.assumedWh + (isSeen ? 0 : energyWh),
    unknown: before.unknown + (!isSeen && change.mayHaveFlowed ? intervals : 0),
  };
}

/** Returns the energy that the register has surely missed. A negative result takes earlier evidence back. */
function leastOf({ acceptedWh, shownWh: wasWh }: ObservedRegister, change: Change): number {
  const { shownWh, ownWh, otherWh, endsW, hours, isPause } = change;
  if (shownWh > acceptedWh || (shownWh !== wasWh && acceptedWh - shownWh <= TINY_FALL_WH)) return 0;
  if (ownWh > 0 || isPause || endsW.length === 0) return ownWh;
  if (change.nettedWh > 0) return -change.nettedWh;

  // What a battery takes from the grid, it can later supply without any yield.
  if (change.isYield && Math.min(...endsW) < 0) return Math.min(...endsW) * hours;

  // If the other register advanced, the flow reversed between the samples, or the power has the wrong sign.
  const leastW = Math.min(...endsW);
  return leastW > 0 ? leastW * hours - 2 * otherWh : 0;
}

function usualWh(
  { usualW }: ObservedRegister,
  { from, intervals, hours, meanW, isPause, isYield }: Change,
  terms: WatchTerms,
): number {
  const count = Math.min(intervals, Math.ceil(HOURS_PER_DAY / intervalHours(terms)));
  // An inverter that has never responded in an hour sleeps then.
  const otherwiseW = isYield && isPause ? 0 : meanW;
  let sumW = 0;
  for (let passed = 0; passed < count; passed++) sumW += usualW[hourOf(from + passed, terms)] ?? otherwiseW;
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
  // An hour counts as one of rest only when it has ended.
  if (usualW[hour] === null && !isSeen && hourOf(terms.boundary, terms) === hour) return usualW;
  const wasW = usualW[hour] ?? powerW;
  return usualW.map((otherW, at) =>
    at === hour ? Math.floor(wasW + USUAL_WEIGHT * (powerW - wasW)) : otherW,
  );
}

function dailyWh({ registers }: Observations): number {
  return registers.flatMap(({ usualW }) => usualW).reduce<number>((sum, powerW) => sum + (powerW ?? 0), 0);
}

/** Returns the hour of the day in which an interval begins. */
export function hourOf(interval: number, terms: Pick<WatchTerms, "intervalMs" | "timeLapse">): number {
  return Math.floor(interval * intervalHours(terms)) % HOURS_PER_DAY;
}
