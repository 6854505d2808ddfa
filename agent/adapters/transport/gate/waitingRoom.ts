/**
 * Callers that have not shown yet who they are. A port that is open to the internet gets many that never will: each
 * costs a socket, and when the room is full the one that has waited longest makes place for the next. A member shows
 * itself within a few round trips, so it is never the one that goes.
 */
import type { MultiaddrConnection } from "@libp2p/interface";

/** Callers at once: what one host may open within the ten seconds that libp2p gives each, and some more. */
export const WAITING_CALLERS = 64;

/** What of a caller's connection is used. */
export type Caller = Pick<MultiaddrConnection, "abort" | "addEventListener">;

/** Who waits at the door. */
export type WaitingRoom = {
  readonly enter: (caller: Caller) => void;
  /** The caller has shown a key; whether it is a member's is another matter. */
  readonly leave: (caller: Caller) => void;
};

/** @returns a room in which nobody waits */
export function waitingRoom(): WaitingRoom {
  const waiting = new Set<Caller>();
  const leave = (caller: Caller) => void waiting.delete(caller);
  return {
    enter: (caller) => {
      waiting.add(caller);
      caller.addEventListener("close", () => leave(caller), { once: true });
      const [longest] = waiting;
      if (waiting.size <= WAITING_CALLERS || longest === undefined) return;
      leave(longest);
      longest.abort(new Error("others wait"));
    },
    leave,
  };
}
