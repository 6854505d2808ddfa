/**
 * Chooses the next peer to sync with. In order of priority, that is a peer that claims to be ahead, one whose
 * reading is missing, one that has just reconnected, and one that has not reported its head. Otherwise the
 * peers take turns, so that every clock is compared. A peer that has just responded badly is skipped, and a slow
 * response is followed by a request to a different peer.
 */
import type { Height } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Random } from "../../ports/random.ts";

/** The sync state of the other gateways. */
export type SyncPeers = {
  /**
   * Records the head that a peer claims and, from a response, the lowest block that it can serve. These are
   * only hints for choosing a peer, and are ignored while the peer is avoided.
   */
  readonly claim: (peerId: string, head: Height, lowest?: Height) => void;
  /** Returns true if the peer does not have the block after `head`, so that only its snapshot can help. */
  readonly lacksNext: (peerId: string, head: Height) => boolean;
  /** Returns true if the peer's last response said that it has all blocks from `first` to `last`. */
  readonly holds: (peerId: string, first: Height, last: Height) => boolean;
  /** Returns a connected peer that has not reported its head and is not being avoided. */
  readonly unheard: (connected: readonly string[]) => string | null;
  /** Records that a peer served no snapshot, so that it is not asked for one for a while. */
  readonly noteNoSnapshot: (peerId: string, forMs: number) => void;
  readonly hasNoSnapshot: (peerId: string) => boolean;
  /** Returns the number of peers that claim a head above `height`. */
  readonly claimsAbove: (height: number) => number;
  /** Returns the head that a peer last claimed, or null if it has claimed none or is being avoided. */
  readonly claimed: (peerId: string) => Height | null;
  /** Stops asking a peer for a while, and forgets its claims. */
  readonly avoid: (peerId: string, forMs: number) => void;
  /** Returns how many blocks the highest claimed head is above `head`. */
  readonly aheadBy: (head: Height) => number;
  /** Records how long the last chosen peer took to respond. */
  readonly noteTurn: (tookMs: number) => void;
  /**
   * Returns the connected peer to ask next, or null if there is none.
   *
   * @param head this gateway's head
   * @param awaited the peers whose readings are missing
   * @param hasWrongClock returns true for a peer that is asked more often, so that a correction shows soon
   */
  readonly choose: (
    connected: readonly string[],
    head: Height,
    awaited: ReadonlySet<string>,
    hasWrongClock?: (peerId: string) => boolean,
  ) => string | null;
};

/**
 * After a slower response, a different peer is chosen. A peer therefore cannot monopolise the sync by
 * claiming a high head or by reconnecting.
 */
const SLOW_TURN_MS = 1_000;
/** Once a peer with a wrong clock has waited for this long, its wait counts this many times. */
const WRONG_CLOCK = { afterMs: 120_000, times: 8 } as const;

/**
 * Creates an empty peer state. The roster bounds its size.
 *
 * @param random chooses among peers of equal priority
 */
export function syncPeers(clock: Pick<Clock, "monotonicMs">, random: Random): SyncPeers {
  const claims = new Map<string, Height>();
  const ranges = new Map<string, { readonly lowest: Height; readonly head: Height }>();
  const avoidedUntilMs = new Map<string, number>();
  const snapshotlessUntilMs = new Map<string, number>();
  const turns = turnTaking(clock);
  const isAvoided = (peerId: string) => (avoidedUntilMs.get(peerId) ?? 0) > clock.monotonicMs();
  const lacksNext = (peerId: string, head: Height) => (ranges.get(peerId)?.lowest ?? 0) > head + 1;

  return {
    claim: (peerId, head, lowest) => {
      if (isAvoided(peerId)) return;
      claims.set(peerId, head);
      if (lowest !== undefined) ranges.set(peerId, { lowest, head });
    },
    lacksNext,
    holds: (peerId, first, last) => {
      const range = ranges.get(peerId);
      return range !== undefined && range.lowest <= first && range.head >= last;
    },
    unheard: (connected) => connected.find((peerId) => !claims.has(peerId) && !isAvoided(peerId)) ?? null,
    noteNoSnapshot: (peerId, forMs) => void snapshotlessUntilMs.set(peerId, clock.monotonicMs() + forMs),
    hasNoSnapshot: (peerId) => (snapshotlessUntilMs.get(peerId) ?? 0) > clock.monotonicMs(),
    claimsAbove: (height) => [...claims.values()].filter((claimed) => claimed > height).length,
    claimed: (peerId) => claims.get(peerId) ?? null,
    avoid: (peerId, forMs) => {
      claims.delete(peerId);
      ranges.delete(peerId);
      avoidedUntilMs.set(peerId, clock.monotonicMs() + forMs);
    },
    aheadBy: (head) => Math.max(0, ...[...claims.values()].map((claimed) => claimed - head)),
    noteTurn: turns.noteTurn,
    choose: (connected, head, awaited, hasWrongClock) => {
      const open = connected.filter((peerId) => !isAvoided(peerId));
      const ahead = open.filter((peerId) => (claims.get(peerId) ?? 0) > head);
      const late = open.filter((peerId) => awaited.has(peerId));
      const giving = ahead.filter((peerId) => !lacksNext(peerId, head));
      const unheard = open.filter((peerId) => !claims.has(peerId));

      // The first group that is not empty wins. The choice within it is random, so that the gateways do not all ask
      // the same peer.
      const { others, back, due } = turns.among(open, hasWrongClock);
      const best =
        [others, giving, ahead, late, back, unheard, due].find((peerIds) => peerIds.length > 0) ?? [];
      return turns.take(best[Math.floor(random() * best.length)] ?? null, connected);
    },
  };
}

/** Remembers which peers were asked and when, and which were connected at the last turn. */
function turnTaking(clock: Pick<Clock, "monotonicMs">) {
  const askedAtMs = new Map<string | null, number>();
  let lastConnected: ReadonlySet<string> = new Set();
  let last: string | null = null;
  let wasSlow = false;
  return {
    noteTurn: (tookMs: number) => {
      wasSlow = tookMs > SLOW_TURN_MS;
    },
    take: (peerId: string | null, connected: readonly string[]) => {
      lastConnected = new Set(connected);
      last = peerId;
      askedAtMs.set(peerId, clock.monotonicMs());
      return peerId;
    },
    among: (open: readonly string[], hasWrongClock?: (peerId: string) => boolean) => {
      const nowMs = clock.monotonicMs();
      // At most every second turn favours a wrong clock, so that the correct ones are still compared within an hour.
      const isFavoured = last !== null && hasWrongClock?.(last) ? undefined : hasWrongClock;
      const waits = open.map((peerId) => {
        const waitMs = nowMs - (askedAtMs.get(peerId) ?? Number.NEGATIVE_INFINITY);
        return waitMs >= WRONG_CLOCK.afterMs && isFavoured?.(peerId) ? waitMs * WRONG_CLOCK.times : waitMs;
      });
      const longest = Math.max(...waits);
      return {
        others: wasSlow ? open.filter((peerId) => peerId !== last) : [],
        back: open.filter((peerId) => !lastConnected.has(peerId)),
        due: open.filter((_, at) => waits[at] === longest),
      };
    },
  };
}
