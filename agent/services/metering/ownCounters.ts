/** Tracks this gateway's meter counters from one boundary to the next, and logs implausible values. */

import { beginBlock, type LedgerContext } from "../../core/ledger/state/context.ts";
import { NEW_MEMBER } from "../../core/ledger/state/memberState.ts";
import { policyInForce } from "../../core/ledger/state/policyInForce.ts";
import { isInForce } from "../../core/ledger/state/protocolVersion.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { connectionBounds } from "../../core/market/policy.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { type ArrangedMeter, withheldGenerators } from "../../core/membership/meterArrangement.ts";
import { MAX_METERS } from "../../core/membership/meterRoles.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import { type Counter, checkCounter } from "../../core/metering/counterWatch.ts";
import { gapAround } from "../../core/metering/coverage.ts";
import { EXPORT } from "../../core/metering/energy.ts";
import { type AfterStep, mustJoinGap } from "../../core/metering/gapAfterStep.ts";
import { isNeverRead } from "../../core/metering/generatorBase.ts";
import type { BoundaryMeter, SampledMeter } from "../../core/metering/intervalContent.ts";
import { type Observations, resumed } from "../../core/metering/observations.ts";
import type { CatchUpTerms } from "../../core/metering/pendingCatchUps.ts";
import type { CountedBoundary } from "../../core/metering/periodicCounters.ts";
import type { SignedReading } from "../../core/metering/reading.ts";
import {
  type BoundaryTerms,
  type Counters,
  isStandIn,
  lastStated,
  recalledCounters,
  statedBoundary,
} from "../../core/metering/statedBoundary.ts";
import type { MeterSwap } from "../../core/metering/swap.ts";
import { generatorBaseline, lossAtReset, type MeterFinding } from "../../core/metering/uncountedEnergy.ts";
import { expectedRegisters } from "../../core/metering/validate.ts";
import { type IntervalIndex, intervalIndex, wh } from "../../core/units.ts";
import type { Logger } from "../../ports/logger.ts";
import type { ReadMeter } from "./frameKeeper.ts";
import { withoutMisdated } from "./misdated.ts";

/** The information from the ledger, queried again at each boundary. */
export type CounterFacts = {
  readonly terms: (boundary: IntervalIndex) => BoundaryTerms;
  /** The enrolment indices of the meters of solar plants. */
  readonly solar?: readonly number[];
  /** Returns the counters that earlier runs reported, or that they stored in `counted` if those are newer. */
  readonly recalled: (counted?: CountedBoundary) => Counters;
  /** Returns true for an interval that is closed and lies in no gap. */
  readonly isSettled: (interval: IntervalIndex) => boolean;
  /** Returns true while a reading that reports a reset is waiting for a block. */
  readonly isResetWaiting: () => boolean;
  /** Returns true if the gap since the last reading needs this interval too, after the clock has stepped back. */
  readonly mustJoinGap: (measured: AfterStep) => boolean;
};

/** The values to report for a boundary. */
export type StatedCounters = {
  readonly sample: readonly ReadMeter[];
  readonly isNewBase: boolean;
  readonly followsGrid: boolean;
  /** The enrolment indices of the meters whose registers do not continue their earlier values. */
  readonly resets: readonly number[];
  /** For each meter, its observations, and the energy that a reset at this boundary leaves unsettled. */
  readonly findings: readonly MeterFinding[];
};

type BegunSwap = Omit<MeterSwap, "oldEnd">;

/** The counters of one running gateway. */
export class OwnCounters {
  readonly #facts: CounterFacts;
  readonly #logger: Logger;
  readonly #stored: readonly (Observations | undefined)[];
  readonly #counted: CountedBoundary | undefined;
  #known: Counters = [];
  /**
   * Until this run has read all meters at one boundary, a ledger that is catching up may have newer values.
   */
  #isRecalling = true;
  /** The counters at the last boundary at which this run started a new baseline. */
  #newBase: Counters = [];
  /** The counters of the generators whose advance is never reported. They serve only to check what is shown. */
  readonly #withheld = new Map<number, Counter>();

  /**
   * @param stored each meter's observations from earlier runs
   * @param counted the newest counters that an earlier run stored for a catch-up reading
   */
  constructor(
    facts: CounterFacts,
    logger: Logger,
    stored: readonly (Observations | undefined)[],
    counted?: CountedBoundary,
  ) {
    this.#stored = stored;
    this.#counted = counted;
    this.#facts = facts;
    this.#logger = logger;
  }

  /** Returns true while the registers of the meter at an enrolment index are considered implausible. */
  isDoubted(place: number): boolean {
    return this.#known[place]?.doubt !== undefined;
  }

  /**
   * Returns true if the next boundary would accept a sample as the continuation of its meter's counter.
   *
   * @param swaps the swaps begun since the last boundary
   */
  believes(place: number, sample: SampledMeter, terms: BoundaryTerms, swaps: readonly BegunSwap[]): boolean {
    const known = this.#comparedWith(place, this.#knownAfter(swaps, place + 1), terms, swaps);
    const { verdict, counter } = checkCounter(known, sample, terms);
    return verdict !== "new-base" && counter.doubt === undefined;
  }

  /**
   * Returns the known counter of each meter.
   *
   * @param swaps the swaps begun since the last boundary
   */
  known(swaps: readonly BegunSwap[]): Counters {
    return this.#knownAfter(swaps, MAX_METERS);
  }

  /**
   * Returns the values to report for a boundary, given what was read from the meters, and updates the
   * counters.
   *
   * @param swaps the swaps completed since the last boundary
   */
  stated(boundary: IntervalIndex, read: readonly ReadMeter[], swaps: readonly BegunSwap[]): StatedCounters {
    const known = this.#knownAfter(swaps, read.length);
    const terms = this.#facts.terms(boundary);
    const stated = statedBoundary(known, read, terms);
    const { sample, counters, isNewBase } = stated;
    for (const [place, counter] of counters.entries()) this.#logDoubt(place, counter);

    // Each meter is checked again by itself, because the result for the boundary does not say whose reset it was.
    const newBases = read.flatMap((meter, place) => {
      if (meter.kind !== "sampled") return [];
      const before = this.#comparedWith(place, known, terms, swaps);
      const { verdict, counter } = checkCounter(before, meter, terms);
      if (terms.withheld.includes(place)) this.#withheld.set(place, counter);
      const isAdopted = verdict === "new-base" && counters[place]?.at === boundary;
      return isAdopted ? [{ place, isReset: !hasOnlyGainedExport(before, meter, terms) }] : [];
    });
    const resets = newBases.flatMap(({ place, isReset }) => (isReset ? place : []));

    const beforeGap = endsGap(known, sample, boundary) ? this.#reported() : [];
    const reset = { known, reported: resets.length > 0 ? this.#reported() : [], read, stated };
    const findings = counters.map((counter, place) => ({
      observed: counter?.observed,
      isAccepted: read[place]?.kind === "sampled" && counter?.at === boundary && !counter.doubt,
      isSwapped: swaps.some(({ meter }) => meter === place),
      isNewBase: newBases.some((one) => one.place === place),
      limits: { ratedWh: terms.ratedWh, isSolar: this.#facts.solar?.includes(place) === true },
      reset: resets.includes(place) ? lossAtReset(place, reset, terms) : null,
      baseline: resets.includes(place) ? generatorBaseline(place, reset) : undefined,
      beforeGap: beforeGap[place]?.registers,
    }));

    // The counters change last, because the findings compare the old ones with the new.
    this.#known = counters;
    if (isNewBase) this.#newBase = counters;
    if (isNewBase || sample.every(({ kind }) => kind === "sampled")) this.#isRecalling = false;

    // A stand-in repeats old registers, so no frame of this boundary is evidence for it.
    const rawOf = (meter: BoundaryMeter, place: number) => (isStandIn(meter) ? [] : (read[place]?.raw ?? []));
    const withRaw = sample.map((meter, place) => ({ ...meter, raw: rawOf(meter, place) }));
    return { sample: withRaw, isNewBase, followsGrid: terms.followsGrid, resets, findings };
  }

  /** Returns the counters up to which energy is settled or signed. */
  #reported(): Counters {
    const recalled = this.#facts.recalled();
    return recalled.length > 0 ? recalled : this.#newBase;
  }

  /** Returns the counter with which a meter's sample is compared, or null if the meter was never read. */
  #comparedWith(place: number, known: Counters, terms: BoundaryTerms, swaps: readonly BegunSwap[]) {
    const isWithheld = terms.withheld.includes(place) && !swaps.some(({ meter }) => meter === place);
    const counter = (isWithheld ? this.#withheld.get(place) : known[place]) ?? null;
    return isNeverRead(counter?.registers) ? null : counter;
  }

  #knownAfter(swaps: readonly BegunSwap[], length: number): Counters {
    const recalled = this.#isRecalling ? this.#facts.recalled(this.#counted) : [];
    // Stored counters that follow a swap are already the new meter's, even if the swap still waits for a block.
    const since = this.#isRecalling ? (this.#counted?.boundary ?? 0) : 0;

    return Array.from({ length }, (_, place): Counter | null => {
      const own = this.#known[place] ?? null;
      const earlier = recalled[place];

      // A new meter may have been counting ever since the old one was last read, long before the swap was reported.
      const swap = swaps.findLast(({ meter, interval }) => meter === place && interval >= since);
      const lastRead = (own ?? earlier)?.at ?? Number.POSITIVE_INFINITY;
      if (swap !== undefined)
        return { registers: swap.newStart, at: intervalIndex(Math.min(swap.interval, lastRead)) };

      if (!earlier) return own ?? standingCounter(this.#stored[place]);
      if (own !== null && !own.doubt && own.at >= earlier.at) return own;
      const observed = own?.observed ?? this.#stored[place];
      // A doubt does not outlast the registers against which it arose.
      const kept = own?.registers.join() === earlier.registers.join() ? own : {};
      return { ...kept, ...earlier, observed: observed && resumed(observed, earlier.registers, earlier.at) };
    });
  }

  #logDoubt(place: number, counter: Counter | null): void {
    if (counter?.doubt === undefined || this.isDoubted(place)) return;
    const statedWh = counter.registers.join("/");
    const shownWh = counter.doubt.registers.join("/");
    this.#logger.warn("meter.doubted", { place, statedWh, shownWh });
  }
}

/**
 * Returns the state from which a member recalls its counters. A new key starts metering before its first block, but
 * inherits its registers only at the beginning of that block.
 *
 * @param head the state after the head
 */
export function stateWithRegisters(
  context: LedgerContext,
  head: LedgerState,
  { id }: RosterMember,
): LedgerState {
  return head.members.has(id) ? head : beginBlock(context, head).state;
}

/**
 * Derives a member's {@link CounterFacts} from the ledger and its pending readings.
 *
 * @param state returns the state after the head
 * @param meters the member's meters with their configured arrangement
 */
export function counterFacts(
  genesis: GenesisBody,
  state: () => LedgerState,
  member: RosterMember,
  pending: () => readonly SignedReading[],
  meters: readonly ArrangedMeter[] = member.meters,
): CounterFacts {
  // The metering points of a site are behind its main meter, which measures whatever they miss.
  const withheld = member.point === undefined ? withheldGenerators(meters) : [];
  const settled = () => state().members.get(member.id) ?? NEW_MEMBER;
  const waiting = () => withoutMisdated(pending(), settled()).map(({ reading }) => reading);

  return {
    terms: (boundary) => ({ ...termsAt(boundary, genesis, state(), member), withheld }),
    solar: member.meters.flatMap(({ role, fuel }, place) =>
      role === "generation" && fuel === "solar" ? place : [],
    ),
    isSettled: (interval) =>
      interval < state().nextInterval && !gapAround(settled().coverage, interval, interval),
    isResetWaiting: () =>
      pending().some(
        ({ reading: { content } }) => content.kind === "missing" && content.reason === "register-reset",
      ),
    mustJoinGap: (measured) => {
      const stated = lastStated(settled().coverage, state().nextInterval, waiting());
      return mustJoinGap(measured, stated, member, termsAt(measured.interval, genesis, state(), member));
    },
    recalled: (counted) => {
      const counters = recalledCounters(settled().coverage, state().nextInterval, waiting(), counted);
      // Before protocol version 3, a new key inherits the registers of whatever meters the old key had.
      const expected = expectedRegisters(member);
      const lengths = counters.map((one) => one?.registers.length ?? 0);
      const isWhole = (place: number) => lengths[place] === expected[place];
      if (lengths.join() === expected.join()) return counters;
      // From protocol version 5 on, registers follow the serial numbers, and the boundary registers omit new
      // counters.
      const followSerials = isInForce("gapsFollowMeters", genesis, state());
      return followSerials ? counters.map((one, place) => (isWhole(place) ? one : null)) : [];
    },
  };
}

/** Returns the rules and limits for a member's registers at a boundary. */
export function termsAt(
  boundary: IntervalIndex,
  genesis: GenesisBody,
  state: LedgerState,
  member: RosterMember,
): Omit<BoundaryTerms, "withheld"> {
  const { rated, believed } = connectionBounds(genesis, policyInForce(genesis, state, boundary), member);
  const countsEnergy = isInForce("countedEnergy", genesis, state);
  // The ledger applies its limit to the sum of a home's meters.
  const importing = BigInt(Math.max(1, member.meters.filter(({ role }) => role !== "generation").length));
  return {
    boundary,
    intervalMs: genesis.intervalMs,
    timeLapse: genesis.timeLapse,
    ratedWh: rated,
    believedWh: believed,
    chargedWh: countsEnergy ? wh(believed / importing) : rated,
    mayStandIn: countsEnergy,
    followsGrid: isInForce("meterArrangements", genesis, state),
  };
}

/**
 * Returns the limits that apply to a member's catch-up readings, or null under a protocol version that has
 * none.
 */
export function catchUpTerms(genesis: GenesisBody, state: LedgerState, member: RosterMember): CatchUpTerms {
  if (!isInForce("meterArrangements", genesis, state)) return null;
  const policy = policyInForce(genesis, state, state.nextInterval);
  return { believedWh: connectionBounds(genesis, policy, member).believed };
}

/** Returns true if all consumption meters are read at a boundary, and one of them was not at the previous one. */
function endsGap(known: Counters, sample: readonly BoundaryMeter[], boundary: number): boolean {
  const places = [...sample.keys()].filter((place) => sample[place]?.role === "consumption");
  return (
    places.every((place) => sample[place]?.kind === "sampled") &&
    places.some((place) => (known[place]?.at ?? boundary) < boundary - 1)
  );
}

/** No reading has the registers of a meter that has stood still since its first sample, but its observations do. */
function standingCounter(observed: Observations | undefined): Counter | null {
  if (observed === undefined || observed.stale === 0) return null;
  const registers = observed.registers.map(({ acceptedWh }) => wh(BigInt(acceptedWh)));
  return { registers, at: intervalIndex(Math.max(0, observed.at - observed.stale)), untried: true, observed };
}

/** An export register that appears starts a new baseline, but contradicts no value that was shown before. */
function hasOnlyGainedExport(before: Counter | null, now: SampledMeter, terms: BoundaryTerms): boolean {
  if (before?.lacksExport !== true) return false;
  const registers = before.registers.with(EXPORT, now.registers[EXPORT] ?? wh(0n));
  return checkCounter({ registers, at: before.at }, now, terms).verdict === "believed";
}
