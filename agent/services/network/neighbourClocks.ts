/**
 * Tracks the offsets of the neighbours' clocks from the local clock, based on their latest sync responses.
 */
import { agreedOffset } from "../../core/metering/peerTime.ts";
import type { Clock, PeerClock } from "../../ports/clock.ts";
import { FRESH_MS, MAX_CLOCK_ROUND_TRIP_MS } from "../metering/peerTime.ts";

/** Two clocks that an installer has confirmed differ by less than this. */
export const APART_MS = 20_000;
/** An idle gateway asks one neighbour a minute, so a large street needs this long for all of them. */
const COMPARED_MS = 3_600_000;

/** How far a peer's clock is ahead of the local one, or `unset` if the peer does not trust it. */
export type NeighbourClock = number | "unset";

/** `atMs` is monotonic. `originMs` changes when the local clock is set. */
type Heard = { readonly shownMs: number | null; readonly atMs: number; readonly originMs: number };

/** Keeps the latest time reported by each gateway on the roster. */
export type NeighbourClocks = {
  readonly hear: (heard: PeerClock) => void;
  /**
   * Returns how far a peer's clock is ahead of the local one, or null if it has not reported a trusted time
   * recently.
   */
  readonly aheadMs: (peerId: string) => number | null;
  /** Returns the result of the last hour's latest comparison. It is for people, and sets no clock. */
  readonly compared: (peerId: string) => NeighbourClock | null;
  /**
   * Returns how far the local clock is ahead of the neighbours' median, or null if no neighbour's time is
   * known. It uses the last hour, because wrong clocks are compared more often and would be the majority of a
   * shorter period. It sets no clock.
   */
  readonly ownAheadMs: () => number | null;
  /** Returns true if the clocks of at least two neighbours agree with that median. */
  readonly isMedianAgreed: () => boolean;
};

/** Creates a tracker without any reports. */
export function neighbourClocks(clock: Pick<Clock, "nowMs" | "monotonicMs">): NeighbourClocks {
  const heardOf = new Map<string, Heard>();
  const originMs = () => clock.nowMs() - clock.monotonicMs();

  const within = (maxAgeMs: number, peerId: string): NeighbourClock | null => {
    const heard = heardOf.get(peerId);
    if (heard === undefined) return null;
    const ageMs = clock.monotonicMs() - heard.atMs;
    if (ageMs > maxAgeMs) return null;
    return heard.shownMs === null ? "unset" : Math.round(heard.shownMs - clock.nowMs() + ageMs);
  };
  const aheadMs = (peerId: string) => {
    const fresh = within(FRESH_MS, peerId);
    return fresh === "unset" ? null : fresh;
  };

  // A time server that has set this clock may have set the others too, so their earlier times expire sooner.
  const compared = (peerId: string) => {
    const steppedMs = Math.abs(originMs() - (heardOf.get(peerId)?.originMs ?? 0));
    return within(steppedMs < APART_MS ? COMPARED_MS : FRESH_MS, peerId);
  };
  const offsets = () => [...heardOf.keys()].map(compared).filter((ms) => typeof ms === "number");

  return {
    hear: ({ peerId, nowMs, tookMs }) => {
      if (nowMs === null || tookMs <= MAX_CLOCK_ROUND_TRIP_MS)
        heardOf.set(peerId, { shownMs: nowMs, atMs: clock.monotonicMs() - tookMs / 2, originMs: originMs() });
    },
    aheadMs,
    compared,
    ownAheadMs: () => aheadOfMedian(offsets()),
    isMedianAgreed: () => {
      const known = offsets();
      const ownMs = aheadOfMedian(known) ?? 0;
      return known.filter((ms) => Math.abs(ms + ownMs) < APART_MS).length >= 2;
    },
  };
}

/**
 * Of the two middle values, the nearer one is used, so that a single neighbour with a wrong clock does not make this
 * one look wrong.
 */
function aheadOfMedian(offsets: readonly number[]): number | null {
  const lower = agreedOffset(offsets, 1);
  const upper = agreedOffset(
    offsets.map((ms) => 0 - ms),
    1,
  );
  if (lower === null || upper === null) return null;
  return Math.abs(lower) < Math.abs(upper) ? 0 - lower : upper;
}
