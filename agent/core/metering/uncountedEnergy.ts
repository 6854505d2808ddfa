/**
 * Estimates the energy that a meter's defect keeps from being settled, so that a fault can name it.
 *
 * @source docs/reference/meter-faults.md, "Faults"
 */
import type { MeterRole } from "../membership/enrolment.ts";
import { DAY_MS } from "../units.ts";
import { type CounterMismatch, type EnergyFlows, isAmount } from "./counterMismatch.ts";
import { addFlows } from "./counterSpan.ts";
import type { Registers } from "./energy.ts";
import type { BoundarySample } from "./intervalContent.ts";
import {
  hasMissed,
  isNotCounting,
  type Observations,
  type ObservedRegister,
  standsStill,
  type WatchTerms,
} from "./observations.ts";
import { observe } from "./observe.ts";
import type { Counters, StatedBoundary } from "./statedBoundary.ts";

/** Energy that is missing from the readings, from the interval `since` on. */
export type MissedEnergy = { readonly since: number; readonly energy: EnergyFlows };

/** A new baseline that a generator has started by itself, between the boundaries `since` and `until`. */
export type GeneratorBaseline = {
  readonly since: number;
  readonly until: number;
  /** The last register that a reading states before the baseline. */
  readonly oldWh: number;
  readonly newWh: number;
};

/** What a boundary has shown about one meter. */
export type MeterFinding = {
  readonly observed: Observations | undefined;
  /** True if it was read at this boundary, and all of its registers were accepted. */
  readonly isAccepted: boolean;
  readonly isSwapped: boolean;
  /** True if its registers do not continue their earlier values. */
  readonly isNewBase: boolean;
  /** What its flow is judged by. */
  readonly limits: Pick<WatchTerms, "ratedWh"> & { readonly isSolar: boolean };
  /** Set if the meter starts a new baseline. */
  readonly reset: MissedEnergy | null;
  readonly baseline?: GeneratorBaseline | undefined;
  /** Its last reported registers, if the consumption meters are read again after a gap. */
  readonly beforeGap?: Registers | undefined;
};

/** A loss is a fault for this long, and a further loss of the same meter in that time is added to it. */
export const RECENT_LOSS_MS = 7 * DAY_MS;
export const NO_FLOWS: EnergyFlows = { importWh: 0, exportWh: 0 };

/** A register has lost energy if it adds less than a share of what it missed. More samples allow a higher share. */
const LOSS_PROOFS = [
  { hours: 0.5, share: 0.5 },
  { hours: 4, share: 0.75 },
] as const;

/** Returns the energy that a meter has missed so far, or null unless one of its registers stands still. */
export function standstillOf(observed: Observations, role: MeterRole): MissedEnergy | null {
  const { registers } = observed;
  const standing = registers.map((one) => isNotCounting(one, observed));
  return missedBy(registers, standing, role);
}

/**
 * Returns the energy that is lost because registers count again without having caught up, or null.
 *
 * @param hours the duration of an interval
 */
export function lossAfterStandstill(
  before: Observations,
  after: Observations,
  role: MeterRole,
  hours: number,
): MissedEnergy | null {
  const advances = before.registers.map(
    ({ acceptedWh }, place) => (after.registers[place]?.acceptedWh ?? 0) - acceptedWh,
  );
  const intervalWh = Math.abs(after.powerW ?? 0) * hours;

  // An accepted advance includes up to two intervals of ordinary counting.
  const isOnlyLatest =
    advances.reduce((sum, advanceWh) => sum + advanceWh, 0) <= 3 * intervalWh + after.stepWh;

  const lost = before.registers.map((register, place) => {
    const { leastWh, seenWh, hours: stood } = register.uncounted;
    const advanceWh = advances[place] ?? 0;
    // A power that the meter only repeated may have been too high.
    const provenWh = isOnlyLatest ? leastWh : Math.min(leastWh, seenWh);
    const isShort = LOSS_PROOFS.some((proof) => stood >= proof.hours && advanceWh < proof.share * provenWh);
    return advanceWh > 0 && isShort && hasMissed(register, before);
  });

  // If the registers have caught up in part, only the rest is lost.
  if (isOnlyLatest) return missedBy(before.registers, lost, role);
  const remaining = before.registers.map(({ uncounted }, place) => {
    const caughtUpWh = Math.max(0, (advances[place] ?? 0) - intervalWh * (after.at - before.at));
    return { uncounted: { ...uncounted, seenWh: uncounted.seenWh - caughtUpWh, assumedWh: 0 } };
  });
  return missedBy(remaining, lost, role);
}

/** A boundary at which a meter starts a new baseline. */
type Reset = {
  readonly known: Counters;
  /** The counters up to which the energy is settled or signed. */
  readonly reported: Counters;
  readonly read: BoundarySample;
  readonly stated: StatedBoundary;
};

/** Returns what a new baseline of the meter at `place` leaves unsettled, which can include other meters' energy. */
export function lossAtReset(place: number, reset: Reset, terms: WatchTerms): MissedEnergy | null {
  const { known, reported, read, stated } = reset;
  const before = known[place];
  const sample = read[place];
  if (!before || sample?.kind !== "sampled") return null;

  // The register that was reset loses what has flowed since its last accepted value.
  const { registers, stepWh } = observe(before.observed, sample, terms);
  const own = missedBy(registers, [true, true], sample.role)?.energy ?? countedSinceZero(place, reset, terms);
  const standing = registers.filter(({ uncounted }) => standsStill(uncounted, { stepWh, isYield: false }));

  // A reset that ends the whole reading's baseline also drops what the meters had counted since their last reported
  // values.
  const unsettled = read.flatMap(({ role }, at) => {
    if (at !== place && !(endsAll(stated) && decidesPosition(role, read))) return [];
    const starts = (reported[at] ?? known[at])?.registers ?? [];
    const ends = (at === place ? before : stated.counters[at])?.registers ?? [];
    const mostWh = terms.believedWh * BigInt(terms.boundary - (reported[at] ?? before).at);
    const advances = ends.map((end, index) => end - (starts[index] ?? end));
    return flowsOf(
      role,
      advances.map((advance) => (advance > 0n && advance <= mostWh ? Number(advance) : 0)),
    );
  });

  return {
    since: Math.min(before.at, ...standing.flatMap(({ uncounted }) => uncounted.since ?? [])),
    energy: unsettled.reduce(addFlows, own),
  };
}

/** Returns the baseline that the meter at `place` starts, if it is a generator and the other meters keep theirs. */
export function generatorBaseline(
  place: number,
  { known, reported, read, stated }: Reset,
): GeneratorBaseline | undefined {
  const before = reported[place] ?? known[place];
  const after = stated.counters[place];
  if (!before || !after || read[place]?.role !== "generation" || endsAll(stated)) return undefined;

  const since = Math.min(before.at, known[place]?.at ?? before.at);
  return { since, until: after.at, oldWh: Number(before.registers[0]), newWh: Number(after.registers[0]) };
}

/** A catch-up reading states no energy for a generator that has started a baseline within its gap. */
export function lossSinceBaseline(
  baseline: GeneratorBaseline | undefined,
  { observed, beforeGap }: MeterFinding,
): MissedEnergy | null {
  if (baseline === undefined || baseline.oldWh !== Number(beforeGap?.[0])) return null;
  const exportWh = (observed?.registers[0]?.acceptedWh ?? 0) - baseline.newWh;
  return exportWh > 0 ? { since: baseline.until, energy: { importWh: 0, exportWh } } : null;
}

function endsAll({ isNewBase, sample }: StatedBoundary): boolean {
  return isNewBase || sample.some((one) => one.kind === "sampled" && one.hasJumped);
}

/** A generator that reports no power shows its loss only by what it has counted since it started again from zero. */
function countedSinceZero(place: number, reset: Reset, { ratedWh }: WatchTerms): EnergyFlows {
  const sample = reset.read[place];
  const baseline = generatorBaseline(place, reset);
  if (baseline === undefined || sample?.kind !== "sampled" || sample.activePowerW !== null) return NO_FLOWS;

  const { since, until, oldWh, newWh } = baseline;
  return newWh < oldWh && newWh <= Number(ratedWh) * (until - since)
    ? flowsOf("generation", [newWh])
    : NO_FLOWS;
}

/** Behind a grid meter, a generation meter decides only the fuel of the export. */
export function decidesPosition(role: MeterRole, meters: readonly { readonly role: MeterRole }[]): boolean {
  return role !== "generation" || meters.every((one) => one.role !== "grid");
}

/**
 * Adds up each meter's losses that follow each other closely, such as those of a reset at every midnight. Excesses are
 * added up only if no time lies between them, because a bill divides all energy of such a period by its factor.
 */
export function joinedLosses(losses: readonly CounterMismatch[]): readonly CounterMismatch[] {
  const joined: CounterMismatch[] = [];
  for (const loss of losses) {
    const at = joined.findLastIndex(
      ({ point, meter, serial, cause }) =>
        point === loss.point &&
        meter === loss.meter &&
        serial === loss.serial &&
        cause.kind === loss.cause.kind,
    );
    const earlier = isAmount(loss.cause) ? joined[at] : undefined;
    const pauseMs = loss.sinceMs - (earlier?.untilMs ?? 0);
    const isClose = loss.cause.kind === "overcounted" ? pauseMs <= 0 : pauseMs < RECENT_LOSS_MS;

    if (earlier !== undefined && isClose) joined[at] = sumOfMismatches(earlier, loss);
    else joined.push(loss);
  }
  return joined;
}

/** Adds a mismatch to an earlier one of the same meter and cause. */
export function sumOfMismatches(earlier: CounterMismatch, later: CounterMismatch): CounterMismatch {
  return {
    ...earlier,
    untilMs: later.untilMs && Math.max(earlier.untilMs ?? 0, later.untilMs),
    counted: addFlows(earlier.counted, later.counted),
    implied: addFlows(earlier.implied, later.implied),
  };
}

/** While a meter repeats one response, its other register misses its usual energy too. */
function missedBy(
  registers: readonly Pick<ObservedRegister, "uncounted">[],
  chosen: readonly boolean[],
  role: MeterRole,
): MissedEnergy | null {
  const times = registers.flatMap(({ uncounted }, place) => (chosen[place] ? (uncounted.since ?? []) : []));
  if (times.length === 0) return null;
  const energies = registers.map(({ uncounted }, place) =>
    Math.round((chosen[place] ? uncounted.seenWh : 0) + uncounted.assumedWh),
  );
  return { since: Math.min(...times), energy: flowsOf(role, energies) };
}

/** Returns the energies of a meter's registers by their direction. */
export function flowsOf(role: MeterRole, [first = 0, second = 0]: readonly number[]): EnergyFlows {
  return role === "generation" ? { importWh: 0, exportWh: first } : { importWh: first, exportWh: second };
}
