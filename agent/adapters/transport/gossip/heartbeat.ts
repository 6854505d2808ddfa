/**
 * Runs gossipsub's heartbeat and score decay on the ticks of this process, instead of the two timers that the library
 * starts. A heartbeat only has work after a frame or a change of a connection, so an idle process postpones it.
 */

import { noteChange, onChangeTick, onTick, type TickClock } from "../../../base/ticks.ts";
import type { Cancel } from "../../../ports/clock.ts";
import type { GossipRouter, GossipUpkeep } from "./gossipRouter.ts";

/** The library's default period for both, which its caches, back-offs and decay factors assume. */
const HEARTBEAT_MS = 1_000;

/** Takes over the heartbeat of a started router. Returns a function that stops it. */
export function runHeartbeat(router: GossipRouter & GossipUpkeep, clock: TickClock): Cancel {
  clearTimeout(router.status.heartbeatTimeout);
  clearInterval(router.score._backgroundInterval);
  noteFrames(router);

  const beat = () => {
    // Back-offs and penalties end after a number of heartbeats, so a pause would prolong them.
    const isCounting =
      router.backoff.size > 0 || [...router.peers.keys()].some((peerId) => router.getScore(peerId) < 0);
    cancel = (isCounting ? onTick : onChangeTick)(clock, HEARTBEAT_MS, beat);
    router.score.background();
    // The library also ignores a failed heartbeat, because the next one repeats its work.
    router.heartbeat().catch(() => {});
  };
  let cancel = onTick(clock, HEARTBEAT_MS, beat);
  return () => cancel();
}

/** Reports each received frame and each published message as a change. */
function noteFrames(router: GossipRouter): void {
  const { handleReceivedRpc, sendRpcInBatch } = router;
  router.handleReceivedRpc = (from, rpc) => {
    noteChange();
    return handleReceivedRpc.call(router, from, rpc);
  };
  router.sendRpcInBatch = (peerIds, rpc) => {
    noteChange();
    sendRpcInBatch.call(router, peerIds, rpc);
  };
}
