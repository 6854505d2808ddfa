/**
 * Holds late readings until a block includes them. Gateways that return from an outage bring many at once,
 * and one with a long backlog must not crowd out the others. When the pool is full, it evicts the newest
 * reading of the member that has the most.
 */
import { byMemberAndTime } from "../../core/ledger/settlement/lateSection.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { SignedReading } from "../../core/metering/reading.ts";
import { isCatchUp } from "../../core/metering/validate.ts";
import type { IntervalIndex } from "../../core/units.ts";
import { accept, ignore, type Verdict } from "../../core/verdict.ts";
import { type LateHeld, MAX_LATE_REPORTED } from "../../core/wire/lateHeld.ts";
import { type Pooled, type PoolRefusal, validatePooled } from "./pooled.ts";

/** The part of the reading pool that holds late readings. */
export type LatePool = {
  readonly add: (signed: SignedReading) => Verdict<SignedReading, PoolRefusal>;
  /** Takes over a reading that was pooled while its interval was still open. */
  readonly keep: (pooled: Pooled) => void;
  /** Returns the readings that may be proposed, sorted by member and then by time. */
  readonly offered: () => readonly SignedReading[];
  /**
   * Returns true if the pool has two contradicting readings for the same member, kind and interval as
   * `signed`.
   */
  readonly isVoided: (signed: SignedReading) => boolean;
  /** Lists the pooled readings by member, including contradicted ones. */
  readonly held: () => readonly LateHeld[];
  /** Drops the readings for which `isOpen` is false. */
  readonly retain: (isOpen: (signed: SignedReading) => boolean) => void;
};

/** One member's late readings, keyed by kind and last interval. */
type MemberReadings = Map<string, Pooled>;

/**
 * Creates an empty pool.
 *
 * @param onContradiction called when a member has signed two different readings for one interval
 */
export function latePool(
  monotonicMs: () => number,
  onContradiction: (first: SignedReading, second: SignedReading) => void,
): LatePool {
  const byMember = new Map<MemberId, MemberReadings>();

  const place = (pooled: Pooled): boolean => {
    const { member } = pooled.signed.reading;
    const ofMember = byMember.get(member) ?? new Map<string, Pooled>();
    const isNew = !ofMember.has(keyOf(pooled.signed));
    if (isNew && sizeOf(byMember) >= MAX_LATE_REPORTED && !evictFor(byMember, ofMember, pooled)) return false;
    byMember.set(member, ofMember.set(keyOf(pooled.signed), pooled));
    return true;
  };

  return {
    add: (signed) => {
      const held = byMember.get(signed.reading.member)?.get(keyOf(signed));
      const verdict = validatePooled(held, signed, monotonicMs());
      if (verdict.kind !== "accept") return verdict;
      if (!place(verdict.value)) return ignore("READING_TOO_MANY_LATE", signed.reading.member);
      if (held !== undefined) onContradiction(held.signed, signed);
      return accept(signed);
    },
    keep: (pooled) => void place(pooled),
    offered: () =>
      [...byMember.values()]
        .flatMap((ofMember) => [...ofMember.values()])
        .flatMap(({ signed, other }) => (other === null ? [signed] : []))
        .sort(byMemberAndTime),
    isVoided: (signed) => {
      const held = byMember.get(signed.reading.member)?.get(keyOf(signed));
      return held !== undefined && held.other !== null;
    },
    held: () => [...byMember].map(([member, ofMember]) => heldOf(member, [...ofMember.values()])),
    retain: (isOpen) => {
      for (const [member, ofMember] of byMember) {
        for (const [key, { signed }] of ofMember) if (!isOpen(signed)) ofMember.delete(key);
        if (ofMember.size === 0) byMember.delete(member);
      }
    },
  };
}

/**
 * Evicts the newest reading of the member that has the most, which may be the sender itself. Returns false if
 * the new reading should be refused instead.
 */
function evictFor(
  byMember: ReadonlyMap<MemberId, MemberReadings>,
  own: MemberReadings,
  { signed }: Pooled,
): boolean {
  const fullest = [...byMember.values()].reduce(
    (most, ofMember) => (ofMember.size > most.size ? ofMember : most),
    own,
  );

  const [newest] = [...fullest].sort(([, left], [, right]) => timeOf(right) - timeOf(left));
  if (newest === undefined) return false;

  // Evicting helps only if it makes the members' shares more even, or keeps an older reading, which closes
  // its gap first.
  const isWorthIt = fullest.size > own.size + 1 || timeOf(newest[1]) > signed.reading.interval;
  if (isWorthIt) fullest.delete(newest[0]);
  return isWorthIt;
}

function heldOf(member: MemberId, pooled: readonly Pooled[]): LateHeld {
  const intervalsOf = (isWanted: boolean): ReadonlySet<IntervalIndex> =>
    new Set(
      pooled.flatMap(({ signed }) => (isCatchUp(signed) === isWanted ? [signed.reading.interval] : [])),
    );
  return { member, readings: intervalsOf(false), spans: intervalsOf(true) };
}

function keyOf(signed: SignedReading): string {
  return `${isCatchUp(signed) ? "span" : "reading"} ${signed.reading.interval}`;
}

function timeOf({ signed }: Pooled): number {
  return signed.reading.interval;
}

function sizeOf(byMember: ReadonlyMap<MemberId, MemberReadings>): number {
  return [...byMember.values()].reduce((sum, ofMember) => sum + ofMember.size, 0);
}
