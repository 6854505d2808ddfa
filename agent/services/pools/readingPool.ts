/**
 * Holds the accepted readings that are not yet in a block, with their arrival times. It covers open intervals
 * and late readings for closed ones, and its size is bounded.
 */
import type { HeldReading } from "../../core/ledger/blocks/completeness.ts";
import { byMemberAndTime } from "../../core/ledger/settlement/lateSection.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { Reading, SignedReading } from "../../core/metering/reading.ts";
import { isCatchUp } from "../../core/metering/validate.ts";
import { type IntervalIndex, intervalIndex } from "../../core/units.ts";
import { accept, ignore, type Verdict } from "../../core/verdict.ts";
import type { LateHeld } from "../../core/wire/lateHeld.ts";
import type { ReadingsHeld } from "../../core/wire/syncRequest.ts";
import { type LatePool, latePool } from "./latePool.ts";
import { type Pooled, type PoolRefusal, validatePooled } from "./pooled.ts";

/** The readings that are waiting for a block. */
export type ReadingPool = {
  /** Adds a validated reading. A second, different reading for the same member and interval voids both. */
  readonly add: (signed: SignedReading) => Verdict<SignedReading, PoolRefusal>;
  /**
   * Returns the readings that may be proposed for an open interval, in member order. Only contradictions seen
   * by `voidedByMs` void a reading; by default, all do.
   */
  readonly of: (interval: IntervalIndex, voidedByMs?: number) => readonly SignedReading[];
  /** Returns the readings of an interval that are not voided, with their arrival times. */
  readonly since: (interval: IntervalIndex) => readonly HeldReading[];
  /**
   * Returns a member's reading for an interval, even a voided one. If a block must include a reading, either
   * of the two will do.
   */
  readonly either: (interval: IntervalIndex, member: MemberId) => SignedReading | undefined;
  /** Returns every reading for an interval, including both of a contradicting pair. */
  readonly all: (interval: IntervalIndex) => readonly SignedReading[];
  /** Returns the late readings that may be proposed, sorted by member and then by time. */
  readonly late: () => readonly SignedReading[];
  /**
   * Returns true for a late reading that is not offered because its member signed a different one for the
   * same interval.
   */
  readonly isVoided: (signed: SignedReading) => boolean;
  /** Lists which members have a reading, voided or not, for each open interval, oldest first. */
  readonly held: () => readonly ReadingsHeld[];
  /** Lists the late readings by member, including voided ones. */
  readonly heldLate: () => readonly LateHeld[];
  /** Drops readings that this gateway has signed, and does not send now. */
  readonly withdraw: (readings: readonly Reading[]) => void;
  /** Drops the readings of intervals after `interval`. */
  readonly forgetAfter: (interval: IntervalIndex) => void;
  /**
   * Records that a block has closed the intervals before `interval`. Their readings stay only if they can
   * still be settled late.
   */
  readonly closeBefore: (interval: IntervalIndex, isOpen: (signed: SignedReading) => boolean) => void;
};

/** The readings of each open interval. */
type Intervals = Map<IntervalIndex, Map<MemberId, Pooled>>;

/** The number of open intervals kept: as many as fit into one block, plus those being measured. */
const MAX_INTERVALS = 98;

/**
 * Creates an empty pool that treats every interval as open.
 *
 * @param onContradiction called when a member has signed two different readings for one interval
 */
export function readingPool(
  monotonicMs: () => number,
  onContradiction: (first: SignedReading, second: SignedReading) => void = () => {},
): ReadingPool {
  const intervals: Intervals = new Map();
  const late = latePool(monotonicMs, onContradiction);
  let oldestOpen = 0;
  const inOrder = (interval: IntervalIndex) => sorted([...(intervals.get(interval)?.values() ?? [])]);

  return {
    add: (signed) => {
      const { interval, member } = signed.reading;
      if (interval < oldestOpen || isCatchUp(signed)) return late.add(signed);

      const readings = intervals.get(interval) ?? new Map<MemberId, Pooled>();
      const held = readings.get(member);
      const verdict = validatePooled(held, signed, monotonicMs());
      if (verdict.kind !== "accept") return verdict;
      if (!makeRoom(intervals, interval)) return ignore("READING_TOO_FAR");
      intervals.set(interval, readings.set(member, verdict.value));

      // The pool keeps both readings of a contradiction, because together they are the evidence.
      if (held !== undefined) onContradiction(held.signed, signed);
      return accept(signed);
    },
    of: (interval, voidedByMs = Number.POSITIVE_INFINITY) =>
      inOrder(interval)
        .filter(({ other }) => other === null || other.sinceMs > voidedByMs)
        .map(({ signed }) => signed),
    since: (interval) => inOrder(interval).filter((entry) => entry.other === null),
    either: (interval, member) => intervals.get(interval)?.get(member)?.signed,
    all: (interval) =>
      inOrder(interval).flatMap(({ signed, other }) => (other === null ? [signed] : [signed, other.signed])),
    late: () => late.offered(),
    isVoided: late.isVoided,
    held: () => heldIn(intervals),
    heldLate: () => late.held(),
    withdraw: (readings) => withdraw(intervals, late, readings),
    forgetAfter: (interval) => {
      for (const known of intervals.keys()) if (known > interval) intervals.delete(known);
    },
    closeBefore: (interval, isOpen) => {
      oldestOpen = interval;
      for (const [known, readings] of intervals) {
        if (known >= interval) continue;
        intervals.delete(known);
        // A reading that the block left out is not lost. It now waits to be settled late.
        for (const pooled of readings.values()) late.keep(pooled);
      }
      late.retain(isOpen);
    },
  };
}

/**
 * Returns false if an interval is too new to be kept. A full pool gives up its newest interval for an older one,
 * because the next block closes the oldest. The dropped readings are still in their authors' outboxes.
 */
function makeRoom(intervals: Map<IntervalIndex, unknown>, interval: IntervalIndex): boolean {
  if (intervals.has(interval) || intervals.size < MAX_INTERVALS) return true;

  const newest = intervalIndex(Math.max(...intervals.keys()));
  if (interval > newest) return false;

  intervals.delete(newest);
  return true;
}

function withdraw(intervals: Intervals, late: LatePool, readings: readonly Reading[]): void {
  if (readings.length === 0) return;
  const members = new Map(readings.map(({ sequence, member }) => [sequence, member]));
  late.retain(({ reading }) => members.get(reading.sequence) !== reading.member);
  for (const { interval, member } of readings) intervals.get(interval)?.delete(member);
}

function heldIn(intervals: Intervals): readonly ReadingsHeld[] {
  return [...intervals]
    .map(([interval, entries]) => ({ interval, members: new Set(entries.keys()) }))
    .sort((left, right) => left.interval - right.interval);
}

function sorted(pooled: readonly Pooled[]): readonly Pooled[] {
  return [...pooled].sort((left, right) => byMemberAndTime(left.signed, right.signed));
}
