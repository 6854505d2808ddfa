/**
 * Tracks which members have recently sent a signed message, directly or through other gateways. Behind NAT
 * routers, most gateways receive each other's messages without ever being connected.
 */
import { noteDeadline } from "../../base/ticks.ts";
import { graceMs } from "../../core/consensus/timing.ts";
import type { UnixMs } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import { monotonicAt } from "../consensus/blockValidator.ts";

/** Records when each member last signed a message. */
export type HeardMembers = {
  /**
   * Records a message with a valid signature.
   *
   * @param saidAtMs when the message was created; an old reading that is fetched now does not show that the
   *   member is online
   */
  readonly note: (member: string, saidAtMs: UnixMs) => void;
  /**
   * Returns true if the member has sent a message within the last interval.
   *
   * @param afterMs a time on the monotonic clock; older messages do not count
   */
  readonly isHeard: (member: string, afterMs?: number) => boolean;
};

/** The time that a block may take after the grace period, including a second round. */
const BLOCK_MS = 10_000;

/**
 * Creates an empty tracker. Its size is bounded by the number of members that may sign.
 *
 * @param intervalMs the street's interval length, > 0
 */
export function heardMembers(clock: Pick<Clock, "nowMs" | "monotonicMs">, intervalMs: number): HeardMembers {
  const lastMs = new Map<string, number>();
  const withinMs = intervalMs + graceMs(intervalMs) + BLOCK_MS;
  return {
    note: (member, saidAtMs) => {
      const atMs = monotonicAt(clock, saidAtMs);
      lastMs.set(member, Math.max(atMs, lastMs.get(member) ?? atMs));
    },
    isHeard: (member, afterMs = Number.NEGATIVE_INFINITY) => {
      const saidAtMs = lastMs.get(member);
      if (saidAtMs === undefined || saidAtMs <= afterMs) return false;

      const leftMs = saidAtMs + withinMs - clock.monotonicMs();
      noteDeadline(leftMs);
      return leftMs >= 0;
    },
  };
}
