/**
 * Decides which of a gateway's late readings it may send now.
 *
 * A reading that leaves intervals open before it splits its gap, and the ledger keeps only a limited number of gaps,
 * each for a limited time after its end. Sending a whole outbox at once would therefore make the ledger drop energy.
 * The gateway works through each gap in the order of time instead. It lets a reading split a gap only while the ledger
 * is sure to keep the earlier part. Otherwise it first signs the catch-up reading for that part.
 *
 * @source docs/reference/protocol/late-energy.md, "The order of late readings"
 */
import type { RosterMember } from "../membership/roster.ts";
import { type IntervalIndex, intervalIndex, wh } from "../units.ts";
import { type Coverage, type Gap, MAX_GAPS, oldestOpen } from "./coverage.ts";
import { type CatchUpTerms, type CatchUpToSign, catchUpOf } from "./pendingCatchUps.ts";
import type { Reading } from "./reading.ts";

/** The most gaps that late readings may bring about. The others are left for new gaps, which can arise meanwhile. */
const SAFE_GAPS = MAX_GAPS - 4;

/** What decides whether a gap may be split. */
export type OrderTerms = {
  /** The first interval whose reading may split a gap. */
  readonly splitsFrom: number;
  /** The gaps in which a reported swap is not on the ledger yet. No catch-up reading can be computed for them. */
  readonly awaitingSwap: readonly Gap[];
  readonly catchUp: CatchUpTerms;
};

/** The readings that must wait for a later block, and the catch-up readings that must be settled before them. */
export type LateOrder = {
  readonly withheld: readonly Reading[];
  readonly catchUps: readonly CatchUpToSign[];
};

/**
 * Returns the first interval whose reading may split a gap. The earlier part then has half of its lifetime left, in
 * case the gateway goes offline again before it has sent the catch-up reading.
 */
export function firstToSplit(running: IntervalIndex, intervalMs: number): number {
  return (running + oldestOpen(running, intervalMs)) / 2;
}

/**
 * Orders a member's late readings.
 *
 * @param waiting the gateway's own readings that can still be settled
 */
export function lateOrder(
  member: RosterMember,
  { gaps }: Coverage,
  waiting: readonly Reading[],
  terms: OrderTerms,
): LateOrder {
  const withheld: Reading[] = [];
  const catchUps: CatchUpToSign[] = [];
  let room = SAFE_GAPS - gaps.length;

  for (const gap of gaps) {
    const inside = waiting
      .filter(({ interval }) => gap.from <= interval && interval <= gap.to)
      .sort((one, other) => firstOf(one) - firstOf(other));

    let next: number = gap.from;
    const sent = new Set<Reading>();
    for (const reading of inside) {
      // A catch-up reading that is sent already covers this interval.
      if (firstOf(reading) < next) continue;

      const isSplit = firstOf(reading) > next;
      if (isSplit && (room <= 0 || reading.interval < terms.splitsFrom)) {
        // A catch-up reading must start where the gap starts, so the readings before it are settled first.
        if (next > gap.from || terms.awaitingSwap.includes(gap)) break;

        // If no catch-up reading can settle the earlier part, waiting would save nothing.
        const [catchUp] = catchUpOf(partBefore(gap, inside), member, terms.catchUp);
        if (catchUp !== undefined) {
          catchUps.push(catchUp);
          break;
        }
      }

      if (isSplit) room -= 1;
      sent.add(reading);
      next = reading.interval + 1;
    }
    withheld.push(...inside.filter((reading) => !sent.has(reading)));
  }

  return { withheld, catchUps };
}

/**
 * Returns the part of a gap before its first reading. A catch-up reading that ends inside a gap leaves no carry, so
 * the part includes the readings that begin with one.
 */
function partBefore(gap: Gap, inside: readonly Reading[]): Gap {
  const first = inside.find(({ content }) => content.kind !== "measured" || content.carryIn === 0n);
  if (first === undefined) return gap;

  const { content, interval } = first;
  const registers = content.kind === "measured" ? content.meters.map(({ start }) => start) : null;
  return {
    ...gap,
    to: intervalIndex(interval - 1),
    after: registers && { registers, carry: wh(0n) },
    swaps: gap.swaps.filter((swap) => swap.interval < interval),
  };
}

function firstOf({ content, interval }: Reading): IntervalIndex {
  return content.kind === "spanning" ? content.from : interval;
}
