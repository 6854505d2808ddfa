/** Each other member as this gateway sees it: whether it is in reach, and where it is sought. */
import type { NeighbourView } from "../../api/status.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import type { PeerLink, Transport } from "../../ports/transport.ts";
import type { HeardMembers } from "../exchange/heardMembers.ts";
import type { NeighbourClocks } from "../exchange/neighbourClocks.ts";
import type { LedgerService } from "../ledger/ledger.ts";

/** What they are told from. */
export type NeighbourFacts = {
  readonly enrolled: RosterMember;
  readonly ledger: Pick<LedgerService, "next" | "state">;
  readonly transport: Transport;
  readonly presence: Pick<HeardMembers, "isHeard">;
  readonly clocks: NeighbourClocks;
};

/** An enrolment may hold any text for an address. */
const UNPRINTABLE = /[^ -~]/g;

/** @param facts of this moment @returns the other members, in the order of the roster */
export function neighbourViews(facts: NeighbourFacts): readonly NeighbourView[] {
  const { enrolled, ledger, transport, presence, clocks } = facts;
  const peers = new Map(transport.peers().map((peer) => [peer.peerId, peer]));
  const others = gatewaysOf(ledger.next.roster).filter(({ id }) => id !== enrolled.id);
  return others.map(({ id, name, isVoter, peerId }): NeighbourView => {
    const peer = peers.get(peerId);
    const shown = (address: string) => address.replace(`/p2p/${peerId}`, "").replace(UNPRINTABLE, "?");
    const unlinked = presence.isHeard(id) ? "heard" : "away";
    return {
      name,
      isVoter,
      state: peer?.connected ? "connected" : unlinked,
      way: peer?.link ? wayOf(peer.link) : null,
      addresses: (peer?.addresses ?? []).map(shown),
      unusableAddresses: (peer === undefined ? [peerId] : (peer.unusable ?? [])).map(shown),
      clockAheadMs: clocks.aheadMs(peerId),
    };
  });
}

function wayOf({ isRelayed, isNear }: PeerLink): NeighbourView["way"] {
  if (isRelayed) return "relay";
  return isNear ? "near" : "far";
}
