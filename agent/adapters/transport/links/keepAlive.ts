/**
 * Detects dead connections. A cable, a router or its address can fail silently, and TCP then keeps retrying
 * for about 15 minutes. This uses Yamux pings, which cost 30 bytes, whereas a stream of libp2p's ping
 * protocol costs a kilobyte.
 */

import type { Connection } from "@libp2p/interface";
import { noteChange } from "../../../base/ticks.ts";
import { answerTimeoutMs } from "../../../core/consensus/timing.ts";
import type { Cancel, Clock } from "../../../ports/clock.ts";

/**
 * The longest idle time before a ping. On an idle connection only the side that dialled pings, because its ping also shows
 * the other side that it is there.
 */
const PING_AFTER_MS = { outbound: 20_000, inbound: 21_000 } as const;
/**
 * A wait ends early, at a multiple of this time on the wall clock. The whole street then pings at the same moments, and a
 * gateway handles the pings of many links in one wake-up.
 */
const SHARED_MS = { outbound: 10_000, inbound: 500 } as const;
/** A ping is overdue after this fraction of its timeout, which is 4 s except in the largest streets. */
const OVERDUE_SHARE = 0.4;
/** Lets this process read a response that arrived while it was busy. */
const READ_MS = 100;

/** The part of a stream muxer that is used here. */
export type Pinged = { ping(options: { readonly signal: AbortSignal }): Promise<number> };
/** The connection that is aborted when a ping is not answered. */
type Watched = Pick<Connection, "abort" | "direction" | "addEventListener">;

/**
 * Pings an open connection whenever it is idle, until it closes. The connection is aborted if a ping is not
 * answered. Returns a function that is false while a ping is overdue.
 *
 * @param silentMs returns the time since the other end last showed any activity; by default, only ping
 *   responses count
 * @param links returns this gateway's number of connections; in a large street, a response may be queued
 *   behind a message from each of them
 */
export function keepAlive(
  clock: Pick<Clock, "after" | "nowMs">,
  muxer: Pinged,
  connection: Watched,
  silentMs = () => Number.POSITIVE_INFINITY,
  links = () => 1,
): () => boolean {
  const closed = new AbortController();
  let cancel: Cancel = () => {};
  let isOverdue = false;
  const pingAfterMs: number = PING_AFTER_MS[connection.direction];
  const sharedMs: number = SHARED_MS[connection.direction];
  /** Returns the time until the last shared moment before the silence is too long. */
  const untilDueMs = (leftMs: number) => leftMs - ((clock.nowMs() + leftMs) % sharedMs);
  const ping = (): void => {
    const leftMs = pingAfterMs - silentMs();
    if (leftMs >= sharedMs) {
      wait(leftMs);
      return;
    }
    const silence = new AbortController();
    const timeoutMs = answerTimeoutMs(links());
    const overdueMs = Math.round(timeoutMs * OVERDUE_SHARE);
    const giveUp = () => silence.abort(new Error("no response to ping"));
    cancel = clock.after(overdueMs - READ_MS, () => {
      cancel = clock.after(READ_MS, () => {
        isOverdue = true;
        noteChange();
        cancel = clock.after(timeoutMs - overdueMs, giveUp);
      });
    });
    muxer
      .ping({ signal: silence.signal })
      .then(() => wait())
      .catch((error: Error) => {
        if (!closed.signal.aborted) connection.abort(error);
      });
  };
  const wait = (leftMs = pingAfterMs) => {
    cancel();
    if (isOverdue) noteChange();
    isOverdue = false;
    if (!closed.signal.aborted) cancel = clock.after(untilDueMs(leftMs), ping);
  };
  const end = () => {
    closed.abort();
    cancel();
  };
  connection.addEventListener("close", end, { once: true });
  wait();
  return () => !isOverdue || silentMs() < pingAfterMs - sharedMs;
}
