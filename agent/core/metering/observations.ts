/**
 * What a gateway knows about the energy that has flowed since each of a meter's registers last advanced.
 * These sums judge the registers and describe a fault. They are never settled.
 *
 * @source docs/reference/meter-faults.md, "Counters that stand still"
 */
import { HOUR_MS, type IntervalIndex, type Wh } from "../units.ts";
import { BATTERY_WH } from "./differenceCause.ts";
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
  /** The import of one register in one interval that the ledger charges in full. */
  readonly chargedWh: Wh;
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
  /** The number of intervals in which energy may have flowed although the meter showed none. */
  readonly unknown: number;
};

/** What the gateway has observed of one register. */
export type ObservedRegister = {
  readonly acceptedWh: number;
  readonly shownWh: number;
  /** The lowest value that was implausibly high, while the register is listed in `jumped`. */
  readonly jumpWh?: number;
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
  /** The indices of the registers that have shown an implausibly high value, and are still doubted. */
  readonly jumped: readonly number[];
  readonly isYield: boolean;
  /** Set while the meter repeats its registers and its power, with what it usually counted in a day before. */
  readonly repeated: { readonly since: number; readonly dailyWh: number } | null;
  readonly registers: readonly ObservedRegister[];
};

/** A register that falls by no more than this keeps its value, and is not doubted. */
export const TINY_FALL_WH = 100;
/** Some sound devices update their counters only once an hour. */
const FAULT_AFTER_HOURS = 1;
/** A battery can make the power swing by this much around a counter that nets it. */
const LEAST_MISSED_WH = 200;

export const NOTHING: Uncounted = { since: null, leastWh: 0, hours: 0, seenWh: 0, assumedWh: 0, unknown: 0 };
export const HOURS_PER_DAY = 24;
export const NO_USUAL_POWER = Array.from({ length: HOURS_PER_DAY }, () => null);
/** A register stands still once it has missed this many Wh, and this many of its steps. */
const MISSED = 10;
/** A sound counter may be this late. */
const LATE_HOURS = 1 / 4;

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
  const isUnmoved = observed.registers.every(
    ({ acceptedWh }, place) => acceptedWh === Number(accepted[place]),
  );

  // A repeated response puts both registers in doubt, until the gateway accepts an advance.
  const isSuspect = observed.registers.some(({ uncounted }) =>
    observed.repeated === null
      ? isUnmoved && uncounted.unknown > 0 && standsStill(uncounted, observed)
      : uncounted.leastWh > 0,
  );

  const registers = observed.registers.map((register, place) => {
    const acceptedWh = Number(accepted[place] ?? 0n);
    if (isNewBase || acceptedWh !== register.acceptedWh)
      return { ...register, acceptedWh, uncounted: { ...NOTHING, unknown: isNewBase ? 0 : unread } };

    const { uncounted, shownWh } = register;
    if (shownWh !== acceptedWh || isSuspect || standsStill(uncounted, observed)) return register;
    // Nothing contradicts this register, so it shows that the assumed energy did not flow.
    const kept = uncounted.leastWh > 0 ? uncounted : NOTHING;
    return { ...register, uncounted: { ...kept, assumedWh: 0, unknown: uncounted.unknown } };
  });

  return { ...observed, registers };
}

/**
 * Remembers each jump until its register is accepted again. Other wrong values in between must not make it plausible.
 *
 * @param now the registers that have jumped in this sample, or null if the meter is not doubted
 */
export function withJumps(observed: Observations, now: readonly number[] | null): Observations {
  const registers = observed.registers.map(({ jumpWh, ...register }, place): ObservedRegister => {
    if (now === null || register.shownWh === register.acceptedWh) return register;
    if (now.includes(place)) return { ...register, jumpWh: Math.min(jumpWh ?? Infinity, register.shownWh) };
    return jumpWh === undefined ? register : { ...register, jumpWh };
  });
  const jumped = [...registers.keys()].filter((place) => registers[place]?.jumpWh !== undefined);
  return { ...observed, registers, jumped };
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

/** Returns true if a register should have advanced by now. */
export function standsStill(
  { leastWh, hours }: Uncounted,
  { stepWh, isYield }: Pick<Observations, "stepWh" | "isYield">,
): boolean {
  return hours >= LATE_HOURS && leastWh >= MISSED * stepWh + (isYield ? BATTERY_WH : 0);
}

/** Returns true if a register has missed enough energy for a fault. No battery explains one that has fallen. */
export function hasMissed(
  { uncounted, shownWh, acceptedWh }: ObservedRegister,
  { stepWh, isYield }: Observations,
): boolean {
  const hasFallen = acceptedWh - shownWh > Math.max(TINY_FALL_WH, stepWh);
  return (
    uncounted.leastWh >= LEAST_MISSED_WH && standsStill(uncounted, { stepWh, isYield: isYield && !hasFallen })
  );
}

/** Returns true if a register's standstill is a fault. */
export function isNotCounting(register: ObservedRegister, observed: Observations): boolean {
  return register.uncounted.hours > FAULT_AFTER_HOURS && hasMissed(register, observed);
}

/** Returns the most that a register may add when it catches up, given the intervals since its last sample. */
export function mostOwedWh({ seenWh, unknown }: Uncounted, intervals: number, terms: WatchTerms): number {
  return 2 * seenWh + (unknown + intervals) * Number(terms.ratedWh);
}

/**
 * Returns true if the sampled power rules out a register's advance since the previous boundary. The limit includes a
 * full interval at the connection's rating, so that a load which the power misses is never doubted.
 */
export function isRuledOut(
  before: Observations,
  sample: SampledMeter,
  place: number,
  terms: WatchTerms,
): boolean {
  const register = before.registers[place];
  const mostWh = sample.sampledPower?.mostWh ?? null;
  if (register === undefined || mostWh === null || terms.boundary - before.at !== 1) return false;

  const advanceWh = Number(sample.registers[place]) - Math.max(register.acceptedWh, register.shownWh);
  return advanceWh > mostWh + before.stepWh + mostOwedWh(register.uncounted, 1, terms);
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
  return (intervalMs * timeLapse) / HOUR_MS;
}
