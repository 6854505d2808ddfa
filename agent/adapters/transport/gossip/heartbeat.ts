/**
 * Runs gossipsub's heartbeat and score decay on the ticks of this process. Both still run once a second, but
 * without the two separate timers that the library starts.
 */

import { onTick, type TickClock } from "../../../base/ticks.ts";
import type { Cancel } from "../../../ports/clock.ts";
import type { GossipUpkeep } from "./gossipRouter.ts";

/** The library's default period for both, which its caches, back-offs and decay factors assume. */
const HEARTBEAT_MS = 1_000;

/** Takes over the heartbeat of a started router. Returns a function that stops it. */
export function runHeartbeat(router: GossipUpkeep, clock: TickClock): Cancel {
  clearTimeout(router.status.heartbeatTimeout);
  clearInterval(router.score._backgroundInterval);
  const beat = () => {
    cancel = onTick(clock, HEARTBEAT_MS, beat);
    router.score.background();
    // The library also ignores a failed heartbeat, because the next one repeats its work.
    router.heartbeat().catch(() => {});
  };
  let cancel = onTick(clock, HEARTBEAT_MS, beat);
  return () => cancel();
}
