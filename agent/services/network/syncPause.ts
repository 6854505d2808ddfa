/**
 * Decides how long a gateway that lacks nothing waits before its next sync request. An idle street should
 * cause almost no traffic on mobile connections.
 */
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Random } from "../../ports/random.ts";
import type { Transport } from "../../ports/transport.ts";
import { cutOffMs } from "../consensus/buildProposal.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { SyncPeers } from "./syncPeers.ts";

/** The period while an interval is waiting to be settled. */
const PERIOD_MS = 3_000;
/** The period while there is nothing to agree on. */
const IDLE_PERIOD_MS = 60_000;

/** The dependencies of {@link pauseMs}. */
export type PauseModules = {
  readonly context: LedgerContext;
  readonly ledger: Pick<LedgerService, "state">;
  readonly clock: Pick<Clock, "nowMs" | "trust">;
  readonly transport: Pick<Transport, "peers">;
  readonly peers: Pick<SyncPeers, "unheard">;
  readonly random: Random;
};

/**
 * Returns the time until the next request. It is long only if the clock is trusted, every connected peer has
 * reported its head, and the next interval cannot be settled yet.
 */
export function pauseMs({ context, ledger, clock, transport, peers, random }: PauseModules): number {
  const connected = transport.peers().flatMap((peer) => (peer.connected ? [peer.peerId] : []));
  const untilDueMs = cutOffMs(context, ledger.state) - clock.nowMs();
  const isIdle = untilDueMs > 0 && clock.trust() !== "unsynchronised" && peers.unheard(connected) === null;
  if (!isIdle) return jitteredMs(PERIOD_MS, random);
  return Math.min(jitteredMs(IDLE_PERIOD_MS, random), untilDueMs + Math.round(PERIOD_MS * random()));
}

/**
 * Returns a random delay between 0.5 and 1.5 times `delayMs`, so that the gateways do not all act at once.
 */
export function jitteredMs(delayMs: number, random: Random): number {
  return Math.round(delayMs * (0.5 + random()));
}
