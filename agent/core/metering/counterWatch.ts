/**
 * Decides whether a meter's sample at an interval boundary is a new measurement. A counter that has fallen or jumped
 * is doubted until it returns to its previous value or keeps counting from its new one. A temporary dip
 * therefore adds no energy, and a reset starts a new baseline. Counters that stand still while power flows are stale.
 *
 * @source docs/reference/meter-faults.md
 */
import type { IntervalIndex, Wh } from "../units.ts";
import { STARTING_W } from "./counterSpan.ts";
import { EXPORT, type Registers } from "./energy.ts";
import type { SampledMeter } from "./intervalContent.ts";
import {
  intervalHours,
  isNotCounting,
  isRuledOut,
  mostOwedWh,
  type Observations,
  powerInto,
  standsStill,
  TINY_FALL_WH,
  type WatchTerms,
  withAccepted,
  withJumps,
} from "./observations.ts";
import { observe } from "./observe.ts";

/** What the gateway knows about one meter. */
export type Counter = {
  /** The registers as last reported in a reading. */
  readonly registers: Registers;
  /** The last boundary at which the counter was accepted. */
  readonly at: IntervalIndex;
  /** Set until the counter first changes after its very first sample, which may itself have been a dip. */
  readonly untried?: true;
  /** True while a grid meter reports no export register. */
  readonly lacksExport?: boolean;
  /** For a generator that cannot be read: the export that has been reported without it since then. */
  readonly exportedWh?: Wh;
  /** The doubtful registers that the meter last showed, and the number of boundaries at which it was doubted. */
  readonly doubt?: { readonly registers: Registers; readonly boundaries: number };
  readonly observed?: Observations | undefined;
};

/** The result of checking a sample. A sample that is doubted or stale leaves a gap. */
export type CounterCheck = {
  readonly verdict: "believed" | "doubted" | "stale" | "new-base";
  readonly counter: Counter;
};

/** A sample, and everything with which it is compared. */
type Case = {
  readonly known: Counter;
  readonly sample: SampledMeter;
  readonly terms: WatchTerms;
  /** The counter if the sample is accepted, and how far each of its registers has then moved. */
  readonly next: Counter;
  readonly moves: readonly number[];
  /** The observations, including the sample. */
  readonly observed: Observations;
};

/** A counter that has not returned to its previous value within a day is not expected to return. */
const LONGEST_DOUBT_MS = 86_400_000;
/** One doubtful register delays the other for this long. */
const LONGEST_DELAY_HOURS = 1;
/** A register may catch up on what the connection's rating allows in this time. */
const LONGEST_BACKLOG_HOURS = 24;
/** Above this share of the rating, a longer gap makes hardly any room for more energy. */
const FULL_LOAD_SHARE = 0.95;

/**
 * Checks a meter's sample at a boundary, and returns the verdict and the updated counter.
 *
 * @param known the previous counter, or null for the first sample
 */
export function checkCounter(known: Counter | null, sample: SampledMeter, terms: WatchTerms): CounterCheck {
  const registers = withoutTinyFalls(sample, known);
  const moves = registers.map((value, place) => Number(value - (known?.registers[place] ?? value)));
  const isUntried = (known === null || known.untried) && moves.every((move) => move === 0);
  const next: Counter = {
    registers,
    at: terms.boundary,
    ...(sample.lacksExport && { lacksExport: true }),
    ...(isUntried && { untried: true }),
  };

  // What was observed in the earlier direction concerns other counters.
  const isFirstOfDirection = sample.hasNewDirection && !known?.doubt;
  const observed = observe(isFirstOfDirection ? undefined : known?.observed, sample, terms);
  if (known === null)
    return { verdict: sample.hasNewDirection ? "new-base" : "believed", counter: { ...next, observed } };

  const facts = { known, sample, terms, next, moves, observed };
  const jumped = [...moves.keys()].filter((place) => hasJumped(facts, place));
  const { verdict, counter } = judge(facts, jumped);

  const unread = Math.max(0, terms.boundary - (known.observed?.at ?? known.at) - 1);
  const kept = withAccepted(observed, counter.registers, verdict === "new-base", unread);
  const stale = verdict === "stale" ? observed.stale + 1 : verdict === "doubted" ? observed.stale : 0;
  const jumps = withJumps(kept, counter.doubt ? jumped : null);
  return { verdict, counter: { ...counter, observed: { ...jumps, stale } } };
}

function judge(facts: Case, jumped: readonly number[]): CounterCheck {
  if (facts.sample.hasNewDirection) return judgeNewDirection(facts);

  const { known, next, moves } = facts;
  const places = [...moves.keys()];
  // An export register that newly appears shows everything that it has ever counted.
  const hasGainedExport = known.lacksExport && (next.registers[EXPORT] ?? 0n) > 0n;
  if (hasGainedExport || (known.untried && jumped.length > 0)) return { verdict: "new-base", counter: next };
  const astray = places.filter((place) => jumped.includes(place) || (moves[place] ?? 0) < 0);
  if (astray.length > 0) return judgeAstray(facts, astray);
  const { doubt: _ended, ...unchanged } = known;
  const isStale =
    isStanding(facts) ||
    places.some((place) => mayStillCatchUp(facts, place) || needsLongerGap(facts, place));
  return isStale ? { verdict: "stale", counter: unchanged } : { verdict: "believed", counter: next };
}

/** The other direction reads other counters, so it starts a new baseline however close their values are. */
function judgeNewDirection({ known, sample, next }: Case): CounterCheck {
  // The first sample after a start ends no interval in which a reset could be signed. A generator behind a grid meter
  // signs no reset, so a reading must first end the gap at its old register.
  const boundaries = (known.doubt?.boundaries ?? 0) + 1;
  if (boundaries > (sample.role === "generation" ? 2 : 1)) return { verdict: "new-base", counter: next };

  return { verdict: "doubted", counter: { ...known, doubt: { registers: next.registers, boundaries } } };
}

/** Judges a sample in which the registers at `places` have fallen or jumped. */
function judgeAstray(facts: Case, places: readonly number[]): CounterCheck {
  const { known, sample, terms, next, observed } = facts;
  const doubt = { registers: next.registers, boundaries: (known.doubt?.boundaries ?? 0) + 1 };
  const stepWh = terms.believedWh + BigInt(Math.ceil(observed.stepWh));
  // An export register that is no longer reported keeps counting, and is settled when it is reported again.
  const isNew =
    (doubt.boundaries * terms.intervalMs > LONGEST_DOUBT_MS && !sample.lacksExport) ||
    places.some((place) => countsFromNewBase(known, next.registers, place, stepWh));
  if (isNew) return { verdict: "new-base", counter: next };
  const { untried: _tried, ...kept } = known;
  if (doubt.boundaries * intervalHours(terms) <= LONGEST_DELAY_HOURS || !onlyOtherCounts(facts, places))
    return { verdict: "doubted", counter: { ...kept, doubt } };
  const registers = known.registers.map((was, place) =>
    places.includes(place) ? was : (next.registers[place] ?? was),
  );
  return { verdict: "believed", counter: { registers, at: next.at, doubt } };
}

/** Returns true if a doubted register rests, while the meter's other register measures all that flows. */
function onlyOtherCounts(facts: Case, [place = 0, second]: readonly number[]): boolean {
  const { known, sample, next, moves, observed } = facts;
  const isResting =
    next.registers[place] === known.doubt?.registers[place] &&
    powerInto(sample, place, observed.powerW ?? 0) <= 0;
  const other = 1 - place;
  const isCounting = second === undefined && (moves[other] ?? 0) > 0 && !needsLongerGap(facts, other);
  return isResting && isCounting && !sample.lacksExport;
}

/** Time in which the gateway saw a register stand, or saw it too high, does not make a jump plausible. */
function hasJumped(facts: Case, place: number): boolean {
  const { known, sample, terms, moves, observed } = facts;
  if (known.observed !== undefined && isRuledOut(known.observed, sample, place, terms)) return true;

  const moveWh = moves[place] ?? 0;
  const { shownWh = 0, acceptedWh = 0, jumpWh = shownWh } = known.observed?.registers[place] ?? {};
  if (observed.jumped.includes(place) && jumpWh > acceptedWh && moveWh >= jumpWh - acceptedWh) return true;

  const intervals = Math.max(1, terms.boundary - known.at - observed.stale);
  return (
    moveWh > (Number(terms.believedWh) + Math.ceil(observed.stepWh)) * intervals && !isBacklog(facts, place)
  );
}

/** Returns true if no register has moved, although one should have. While no power flows, only a fault prolongs the gap. */
function isStanding({ sample, moves, observed }: Case): boolean {
  const { registers, powerW, stale } = observed;
  return (
    moves.every((move) => move === 0) &&
    registers.some((register, place) =>
      powerInto(sample, place, powerW ?? 0) >= STARTING_W
        ? standsStill(register.uncounted, observed)
        : stale > 0 && isNotCounting(register, observed),
    )
  );
}

/** After a standstill, an advance that is far too small may be an old value, and waits for the next sample. */
function mayStillCatchUp({ known, terms, moves, observed }: Case, place: number): boolean {
  const moveWh = moves[place] ?? 0;
  const before = known.observed?.registers[place];
  if (before === undefined || moveWh === 0 || before.shownWh !== before.acceptedWh) return false;
  const { seenWh, assumedWh } = before.uncounted;
  return standsStill(before.uncounted, observed) && seenWh + assumedWh > 2 * moveWh + Number(terms.ratedWh);
}

/**
 * For each interval of a gap, the ledger counts export up to the rating, and import up to `chargedWh`. If a
 * register catches up on intervals that are already signed, the gap therefore lasts until the energy fits into it.
 * That never happens while that much or more flows.
 */
function needsLongerGap(facts: Case, place: number): boolean {
  const { known, sample, terms, observed } = facts;
  if (overRatingWh(facts, place) <= 0 || !isBacklog(facts, place)) return false;

  // The present flow fills the room that a further interval would add. A register that has begun to count again shows
  // that flow better than one sample of the power.
  const { shownWh = 0, acceptedWh = 0 } = known.observed?.registers[place] ?? {};
  const flowingWh =
    shownWh > acceptedWh
      ? (Number(sample.registers[place]) - shownWh) / (terms.boundary - (known.observed?.at ?? 0))
      : powerInto(sample, place, observed.powerW ?? 0) * intervalHours(terms);

  const ratedWh = Number(terms.ratedWh);
  const moveWh = facts.moves[place] ?? 0;
  const hasWaitedEnough = moveWh > longestBacklogWh(terms) && flowingWh > FULL_LOAD_SHARE * ratedWh;
  const fits = (limitWh: Wh) => moveWh <= Number(limitWh) * Math.max(1, terms.boundary - known.at);

  // Import within its limit is charged in full, so it need not wait. Other energy waits while it is implausible, or
  // while waiting still makes room for it.
  const isImport = sample.role !== "generation" && place !== EXPORT;
  if (isImport && fits(terms.chargedWh)) return false;
  const countedWh = isImport ? Number(terms.chargedWh) : ratedWh;
  return !fits(terms.believedWh) || (flowingWh <= countedWh + observed.stepWh && !hasWaitedEnough);
}

/** Returns true if the time in which a register did not advance explains its move. */
function isBacklog(facts: Case, place: number): boolean {
  const { known, terms, moves } = facts;
  const uncounted = known.observed?.registers[place]?.uncounted;
  const intervals = Math.max(1, terms.boundary - (known.observed?.at ?? known.at));
  return (
    uncounted !== undefined &&
    (moves[place] ?? 0) <= mostOwedWh(uncounted, intervals, terms) &&
    overRatingWh(facts, place) <= longestBacklogWh(terms)
  );
}

function longestBacklogWh(terms: WatchTerms): number {
  return (Number(terms.ratedWh) * LONGEST_BACKLOG_HOURS) / intervalHours(terms);
}

function overRatingWh({ known, terms, moves }: Case, place: number): number {
  return (moves[place] ?? 0) - Number(terms.ratedWh) * Math.max(1, terms.boundary - known.at);
}

/**
 * A register that falls a little keeps its reported value until the meter passes it. So does one that loses its last
 * digits because the meter switches to a coarser step. A small counter that loses most of its value was reset.
 */
function withoutTinyFalls(
  { registers, resolutionMilliWh, lacksExport }: SampledMeter,
  known: Counter | null,
): Registers {
  const stepWh = BigInt(Math.max(1, Math.floor(resolutionMilliWh / 1_000)));
  return registers.map((value, place) => {
    const was = known?.registers[place] ?? value;
    const isTiny =
      (was - value <= TINY_FALL_WH && value >= was / 2n) || (was - value <= stepWh && value % stepWh === 0n);
    return was > value && isTiny && !(lacksExport && place === EXPORT) ? was : value;
  });
}

/**
 * Returns true if a doubted register is counting on from a new baseline. A register only slightly below its
 * old value does not qualify, because it may still jump back, and that jump would look like energy.
 */
function countsFromNewBase(
  { registers: old, doubt }: Counter,
  registers: Registers,
  place: number,
  stepWh: bigint,
): boolean {
  const was = old[place];
  const last = doubt?.registers[place];
  const now = registers[place];
  if (was === undefined || last === undefined || now === undefined) return false;
  const isFar = now > was || was - now > stepWh || now < was / 2n;
  return isFar && now > last && now - last <= stepWh;
}
