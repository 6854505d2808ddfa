/**
 * Tracks the offsets of the neighbours' clocks from the local clock, based on their latest sync responses.
 */
import { agreedOffset } from "../../core/metering/peerTime.ts";
import type { Clock, PeerClock } from "../../ports/clock.ts";
import { FRESH_MS, MAX_CLOCK_ROUND_TRIP_MS } from "../metering/peerTime.ts";

/** Keeps the latest time reported by each gateway on the roster. */
export type NeighbourClocks = {
  readonly hear: (heard: PeerClock) => void;
  /**
   * Returns how far a peer's clock is ahead of the local one, or null if it has not reported a trusted time
   * recently.
   */
  readonly aheadMs: (peerId: string) => number | null;
  /**
   * Returns how far the local clock is ahead of the neighbours' median, or null if no neighbour's time is
   * known.
   */
  readonly ownAheadMs: () => number | null;
};

/** Creates a tracker without any reports. */
export function neighbourClocks(clock: Pick<Clock, "nowMs" | "monotonicMs">): NeighbourClocks {
  const heardOf = new Map<string, { readonly shownMs: number; readonly atMs: number }>();
  const aheadMs = (peerId: string) => {
    const heard = heardOf.get(peerId);
    if (heard === undefined) return null;
    const ageMs = clock.monotonicMs() - heard.atMs;
    return ageMs > FRESH_MS ? null : Math.round(heard.shownMs - clock.nowMs() + ageMs);
  };
  return {
    hear: ({ peerId, nowMs, tookMs }) => {
      if (nowMs === null) heardOf.delete(peerId);
      else if (tookMs <= MAX_CLOCK_ROUND_TRIP_MS)
        heardOf.set(peerId, { shownMs: nowMs, atMs: clock.monotonicMs() - tookMs / 2 });
    },
    aheadMs,
    ownAheadMs: () => {
      const known = [...heardOf.keys()].flatMap((peerId) => aheadMs(peerId) ?? []);
      // Of the two middle values, use the nearer one, so that a single neighbour with a wrong clock does not
      // make this one look wrong.
      const lower = agreedOffset(known, 1);
      const upper = agreedOffset(
        known.map((ms) => 0 - ms),
        1,
      );
      if (lower === null || upper === null) return null;
      return Math.abs(lower) < Math.abs(upper) ? 0 - lower : upper;
    },
  };
}
