/**
 * Turns the meters' responses at a boundary into the values that the gateway reports. A doubted or stale counter
 * counts as a failed meter. A generator that is switched off is reported at its last register (a stand-in),
 * so that the rest of the home is settled on time.
 *
 * @source docs/reference/protocol/late-energy.md, "Unread generators"
 */
import { least } from "../integers.ts";
import { type IntervalIndex, intervalIndex, wh } from "../units.ts";
import { type Counter, checkCounter } from "./counterWatch.ts";
import type { Coverage } from "./coverage.ts";
import { hasFallen, NOT_READ, type Registers, unmeteredExport } from "./energy.ts";
import { isNeverRead, NEVER_READ } from "./generatorBase.ts";
import { boundaryToleranceMs, intervalStartMs } from "./interval.ts";
import type { BoundaryMeter, BoundarySample, SampledMeter } from "./intervalContent.ts";
import type { WatchTerms } from "./observations.ts";
import type { CountedBoundary } from "./periodicCounters.ts";
import type { Reading } from "./reading.ts";

/** What is known about each meter, in enrolment order. */
export type Counters = readonly (Counter | null)[];

/** The rules and limits for reporting a boundary. */
export type BoundaryTerms = WatchTerms & {
  /**
   * True if the street's rules settle an unread generator's energy as late energy, which allows a stand-in.
   */
  readonly mayStandIn: boolean;
  /**
   * True from protocol version 5 on, where a grid meter alone decides the position and a generator has its
   * own baseline.
   */
  readonly followsGrid: boolean;
  /** The indices of the generation meters whose advance is never reported. */
  readonly withheld: readonly number[];
};

/** A boundary as the gateway reports it. */
export type StatedBoundary = {
  readonly sample: BoundarySample;
  readonly counters: Counters;
  /** True if a new baseline starts, so that no reading can be joined across the interval that ends here. */
  readonly isNewBase: boolean;
};

/** One meter at a boundary. */
type StatedMeter = {
  readonly meter: BoundaryMeter;
  readonly counter: Counter | null;
  readonly isNewBase: boolean;
};

/**
 * Returns the values to report for a boundary, and the updated counters.
 *
 * @param known the counters before this boundary
 * @param read the sample as read from the meters
 */
export function statedBoundary(known: Counters, read: BoundarySample, terms: BoundaryTerms): StatedBoundary {
  const each = read.map((meter, place) =>
    terms.withheld.includes(place)
      ? withheldMeter(known[place] ?? null, meter, terms)
      : statedMeter(known[place] ?? null, meter, read, terms),
  );
  const sample = each.map(({ meter }) => meter);
  const counters = each.map(({ counter }) => counter);
  const isNewBase = each.some((one) => one.isNewBase);
  const stated = { sample, counters, isNewBase };
  return isNewBase ? stated : withUnmeteredExport(known, stated, terms);
}

/** Returns true for a generator that was not read at this boundary. */
export function isStandIn(meter: BoundaryMeter): meter is SampledMeter {
  return meter.kind === "sampled" && meter.resolutionMilliWh === NOT_READ;
}

/**
 * Restores each meter's last reported registers from the ledger, the pending readings and the counters that wait for a
 * catch-up reading. The result is empty after a reset.
 *
 * @param nextInterval the oldest interval that is not closed
 * @param pending this gateway's readings that are not yet in a block, oldest first
 * @param counted the newest counters that wait for a catch-up reading
 */
export function recalledCounters(
  coverage: Coverage,
  nextInterval: IntervalIndex,
  pending: readonly Reading[],
  counted?: CountedBoundary,
): Counters {
  const open = coverage.gaps.find(({ to }) => to === nextInterval - 1);
  const edge = open === undefined ? coverage.edge : open.before;
  let registers = edge?.registers ?? [];
  let until = open?.from ?? nextInterval;
  const at = edge?.unreadSince ?? until;
  for (const { content, interval } of pending) {
    if (interval < until) continue;
    if (content.kind === "measured") [registers, until] = [content.meters.map(({ end }) => end), interval];
    if (content.kind === "missing" && content.reason === "register-reset") registers = [];
  }

  // A reset leaves no registers until a reading states new ones, and that reading is later than the old counters.
  if (counted !== undefined && counted.boundary > until && registers.length > 0)
    [registers, until] = [counted.registers, counted.boundary];

  const swaps = [...(open?.swaps ?? []), ...coverage.swaps].filter(({ interval }) => interval >= until);
  return registers.map((last, place) => ({
    registers: swaps.findLast(({ meter }) => meter === place)?.newStart ?? last,
    at,
  }));
}

/** Returns the boundary at which the last reading with energy ends. The arguments are as for {@link recalledCounters}. */
export function lastStated(
  coverage: Coverage,
  nextInterval: IntervalIndex,
  pending: readonly Reading[],
): CountedBoundary {
  const settledUntil = coverage.gaps.find(({ to }) => to === nextInterval - 1)?.from ?? nextInterval;
  const ends = pending.flatMap(({ content, interval }) => (content.kind === "measured" ? interval + 1 : []));
  return {
    boundary: intervalIndex(Math.max(settledUntil, ...ends)),
    registers: recalledCounters(coverage, nextInterval, pending).map((one) => one?.registers ?? []),
  };
}

function statedMeter(
  known: Counter | null,
  shown: BoundaryMeter,
  read: BoundarySample,
  terms: BoundaryTerms,
): StatedMeter {
  const isFirst = terms.followsGrid && isNeverRead(known?.registers);
  const seen = shown.kind === "sampled" ? checkCounter(isFirst ? null : known, shown, terms) : null;
  const meter: BoundaryMeter =
    seen?.verdict === "stale" ? { kind: "failed", role: shown.role, reason: "counter-stuck" } : shown;
  const isDoubted = seen?.verdict === "doubted";
  const isNewBase = seen?.verdict === "new-base";

  // A generator that cannot be read repeats its last registers, so that the rest of the home is settled on time.
  if (
    standsIn(
      meter,
      isDoubted,
      read.filter((one) => one !== shown),
      terms,
    )
  ) {
    // A stand-in cannot start a baseline. The next sample that is on time starts it.
    const waits = terms.followsGrid && (isFirst || isNewBase);
    // A meter that lacks the register will never report generation. Only a grid meter can compensate for
    // that.
    const isUnfit = meter.kind === "failed" && meter.reason === "register-absent" && !hasGrid(read);
    const neverRead = terms.followsGrid && !isUnfit ? { registers: NEVER_READ, at: terms.boundary } : null;
    const counter = (waits ? null : seen?.counter) ?? known ?? neverRead;
    if (counter !== null)
      return { meter: standIn(counter.registers, terms), counter, isNewBase: isNewBase && !waits };
  }

  // A doubted value is reported as a failure. It leaves a gap, which a catch-up reading can still settle.
  const counter = seen?.counter ?? known;
  if (meter.kind === "failed") return { meter, counter, isNewBase };
  if (isDoubted)
    return { meter: { kind: "failed", role: meter.role, reason: "meter-error" }, counter, isNewBase };

  const sampled = {
    ...meter,
    registers: counter?.registers ?? meter.registers,
    resolutionMilliWh: Math.max(meter.resolutionMilliWh, NOT_READ + 1),
  };

  // From protocol version 5 on, a generator has a baseline of its own, so that its reset need not cost the other
  // meters their interval. Without a grid meter, only a reset keeps a catch-up reading from paying for a new direction.
  const needsReset = meter.hasNewDirection && !hasGrid(read);
  if (!terms.followsGrid || meter.role !== "generation" || known === null || needsReset)
    return { meter: sampled, counter, isNewBase };
  const base = isFirst || isNewBase ? newBase(known, sampled, read) : baseAfterExport(known, sampled);
  return { meter: { ...sampled, ...base }, counter, isNewBase: false };
}

function newBase(known: Counter, { registers }: SampledMeter, read: BoundarySample): Partial<SampledMeter> {
  const hasRisen = !hasFallen({ start: known.registers, end: registers });
  return { countsFrom: registers, hasJumped: hasRisen && !hasGrid(read) };
}

/**
 * Export that was reported while the generator was not read must not appear in the home's totals a second
 * time.
 */
function baseAfterExport({ registers, exportedWh }: Counter, now: SampledMeter): Partial<SampledMeter> {
  if (exportedWh === undefined) return {};
  return {
    countsFrom: now.registers.map((value, place) => wh(least(value, (registers[place] ?? 0n) + exportedWh))),
  };
}

function withheldMeter(known: Counter | null, meter: BoundaryMeter, terms: BoundaryTerms): StatedMeter {
  const registers = known?.registers ?? (meter.kind === "sampled" ? meter.registers : null);
  if (registers === null) return { meter, counter: null, isNewBase: false };
  return { meter: standIn(registers, terms), counter: { registers, at: terms.boundary }, isNewBase: false };
}

function standsIn(
  meter: BoundaryMeter,
  isDoubted: boolean,
  others: BoundarySample,
  terms: BoundaryTerms,
): boolean {
  if (!terms.mayStandIn || meter.role !== "generation") return false;
  // If no meter responds, there is nothing to settle on time, and the fault should be visible.
  if (meter.kind === "failed")
    return meter.reason !== "meter-other" && others.some(({ kind }) => kind === "sampled");
  // While the generator is producing, a catch-up reading is better, because it credits the home's
  // self-consumption.
  if (isDoubted) return (meter.activePowerW ?? 0) >= 0 || hasGrid(others);
  const isOnTime = (one: BoundaryMeter) =>
    one.kind === "sampled" &&
    Math.abs(one.takenAtMs - intervalStartMs(terms.boundary, terms.intervalMs)) <=
      boundaryToleranceMs(terms.intervalMs);
  return !isOnTime(meter) && others.some(isOnTime);
}

function hasGrid(read: BoundarySample): boolean {
  return read.some(({ role }) => role === "grid");
}

function standIn(registers: Registers, { boundary, intervalMs }: BoundaryTerms): SampledMeter {
  const takenAtMs = intervalStartMs(boundary, intervalMs);
  return {
    kind: "sampled",
    role: "generation",
    takenAtMs,
    registers,
    activePowerW: null,
    resolutionMilliWh: NOT_READ,
    frames: [],
  };
}

/**
 * Accounts for export through the grid meter that no generator reported, since that energy must have been
 * generated. Before protocol version 5 it is added to the register of the first unread generator. From
 * version 5 on, the reading states it without a fuel, because a battery may have been the source.
 */
function withUnmeteredExport(known: Counters, stated: StatedBoundary, terms: BoundaryTerms): StatedBoundary {
  const { sample, counters } = stated;
  const periods = sample.flatMap((meter, place) => {
    if (meter.kind === "failed") return [];
    const start = meter.countsFrom ?? known[place]?.registers;
    return start ? [{ role: meter.role, start, end: meter.registers }] : [];
  });
  const place = sample.findIndex(isStandIn);
  const counter = counters[place];
  const leftWh = unmeteredExport(periods);
  if (!counter || periods.length < sample.length || leftWh === 0n) return stated;

  if (terms.followsGrid) {
    const exportedWh = wh((counter.exportedWh ?? 0n) + leftWh);
    return { ...stated, counters: counters.with(place, { ...counter, exportedWh }) };
  }

  const registers = counter.registers.map((value) => wh(value + leftWh));
  return {
    ...stated,
    sample: sample.with(place, standIn(registers, terms)),
    counters: counters.with(place, { ...counter, registers }),
  };
}
