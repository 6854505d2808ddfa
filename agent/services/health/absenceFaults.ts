/**
 * Says what the absence of other homes means for a street that still settles. These faults have the severity `info`,
 * because `PEER_OFFLINE` already warns and notifies about each absent home.
 *
 * @source docs/reference/health.md, "Before a street stops"
 */
import type { StatusView } from "../../api/status.ts";
import { spanText } from "../../core/spanText.ts";
import { DAY_MS } from "../../core/units.ts";
import type { PresentPeer } from "../network/peerPresence.ts";
import { type FoundFault, fault, someOf } from "./fault.ts";

/** The inputs of {@link absenceFaults}. */
export type AbsenceFacts = Pick<StatusView, "voters" | "settlement" | "sync"> & {
  readonly peers: readonly PresentPeer[];
  /** Returns for how long the ledger has had no reading from a home. */
  readonly unreadMs: (peer: PresentPeer) => number;
  /** Returns the name of a gateway as people know it. */
  readonly shown: (name: string) => string;
};

/** This is longer than most holidays, and leaves time to act before the ledger drops old prices after 35 days. */
const LONG_ABSENCE_MS = 21 * DAY_MS;

export function absenceFaults(facts: AbsenceFacts): readonly FoundFault[] {
  const { voters, settlement, sync, peers } = facts;

  // A street that has stopped cannot move a home out, and an outdated ledger lacks everybody's readings.
  const isStopped =
    voters.connected < voters.quorum || settlement.since !== null || settlement.waitsFor !== undefined;
  if (isStopped || sync.behindBy > 0) return [];

  const offline = peers.filter(({ offlineMs }) => offlineMs !== null);
  return [...reserveFaults(facts, offline), ...offline.flatMap((peer) => longAbsenceFaults(facts, peer))];
}

/** A street of one or two never has a voter to spare and cannot change that, so only an absence raises this fault. */
function reserveFaults(
  { voters, shown }: AbsenceFacts,
  offline: readonly PresentPeer[],
): readonly FoundFault[] {
  const names = offline.filter(({ member }) => member.isVoter).map(({ member }) => shown(member.name));
  if (names.length === 0 || voters.total - names.length > voters.quorum) return [];

  return [
    fault("PEERS_NO_RESERVE", "info", {
      says: `If one more gateway goes offline, nothing can be settled: ${voters.connected} of ${voters.total} are online, and ${voters.quorum} are needed.`,
      next: `bring ${someOf(names)} back online, and leave the other gateways switched on`,
    }),
  ];
}

function longAbsenceFaults({ unreadMs, shown }: AbsenceFacts, peer: PresentPeer): readonly FoundFault[] {
  const { member, wasOnline } = peer;
  const offlineMs = peer.offlineMs ?? 0;

  // The ledger remembers an absence across this gateway's restarts, but only for a home that has meters. Its readings
  // also stop if a meter breaks, so the absence cannot have begun before this agent last saw the gateway online.
  const isByReadings = member.meters.length > 0 && (!wasOnline || unreadMs(peer) < offlineMs);
  const lastedMs = isByReadings ? unreadMs(peer) : offlineMs;
  if (lastedMs < LONG_ABSENCE_MS) return [];

  const says = `${shown(member.name)} has ${isByReadings ? "sent no readings" : "been offline"} for ${spanText(lastedMs)}.`;
  return [fault("PEER_LONG_ABSENT", "info", { subject: member.name, says, lastedMs })];
}
