/**
 * A clock that follows the other gateways while no time server has set the local one. It needs a quorum of
 * voters whose clocks are trusted and agree, and it never adopts a time before the end of the last closed
 * interval.
 *
 * @source docs/reference/protocol/sync.md, "Time"
 */
import { quorum } from "../../core/consensus/quorum.ts";
import { agreedOffset } from "../../core/metering/peerTime.ts";
import { unixMs } from "../../core/units.ts";
import type { Clock, StreetTime } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";

/** A slower response does not show precisely enough when its time was read. */
export const MAX_CLOCK_ROUND_TRIP_MS = 1_000;
/** Older reports are ignored. A crystal drifts by about 30 ms in this time. */
export const FRESH_MS = 600_000;
/** Smaller corrections are skipped, because every correction moves the interval boundaries. */
const LEAST_STEP_MS = 200;

/** Wraps the system clock so that it can adopt the peers' time. The first adoption is logged. */
export function peerTime(own: Clock, logger: Logger): Clock {
  const heardOf = new Map<string, { readonly offsetMs: number; readonly atMs: number }>();
  /**
   * The offset from the monotonic clock. Once agreed, it stays valid until the next boot, like a time set by
   * NTP.
   */
  let offsetMs: number | null = null;
  const isByPeers = () => offsetMs !== null && own.trust() === "unsynchronised";

  const settle = ({ voters, notBeforeMs }: StreetTime) => {
    const nowMs = own.monotonicMs();
    const fresh = voters
      .flatMap((peerId) => heardOf.get(peerId) ?? [])
      .filter(({ atMs }) => nowMs - atMs <= FRESH_MS);

    // One neighbour must not be able to set the time, so a quorum of the voters has to agree. The time also never
    // goes back before what the ledger proves.
    const agreed = agreedOffset(
      fresh.map((heard) => heard.offsetMs),
      quorum(voters.length),
    );
    if (agreed === null || nowMs + agreed < notBeforeMs) return;

    // The offset only changes by a real step, so that the network's delays do not make the clock jitter.
    if (offsetMs !== null && Math.abs(agreed - offsetMs) < LEAST_STEP_MS) return;
    const isFirst = offsetMs === null;
    offsetMs = agreed;
    if (isFirst)
      logger.info("clock.by-peers", {
        aheadMs: Math.round(nowMs + agreed - own.nowMs()),
        gateways: fresh.length,
      });
  };

  return {
    nowMs: () => (isByPeers() ? unixMs(Math.round(own.monotonicMs() + (offsetMs ?? 0))) : own.nowMs()),
    monotonicMs: () => own.monotonicMs(),
    trust: () => (isByPeers() ? "peers" : own.trust()),
    after: (delayMs, callback) => own.after(delayMs, callback),
    notePeerClock: ({ peerId, nowMs, tookMs }, street) => {
      if (own.trust() !== "unsynchronised" || !street.voters.includes(peerId)) return;
      if (nowMs === null) heardOf.delete(peerId);
      else if (tookMs <= MAX_CLOCK_ROUND_TRIP_MS) {
        // The peer read its clock at about the middle of the round trip.
        const atMs = own.monotonicMs();
        heardOf.set(peerId, { offsetMs: nowMs - (atMs - tookMs / 2), atMs });
      }
      for (const known of heardOf.keys()) if (!street.voters.includes(known)) heardOf.delete(known);
      settle(street);
    },
  };
}
