/** Finds the neighbour through which alone this gateway reaches a quorum. */
import type { MemberId } from "../../core/membership/address.ts";
import type { PresentPeer } from "../network/peerPresence.ts";

/** The inputs of {@link soleCarrier}. */
export type CarrierFacts = {
  readonly peers: readonly PresentPeer[];
  /** Returns the links that a connected neighbour has listed. */
  readonly listOf: (peerId: string) => readonly MemberId[];
  /** The number of online voters that the street can lose. */
  readonly spareVoters: number;
};

/**
 * Returns the peer id of that neighbour, or null if there is none. It reads no list while every neighbour is connected,
 * so the health check can call it often.
 */
export function soleCarrier({ peers, listOf, spareVoters }: CarrierFacts): string | null {
  const indirect = new Map(
    peers.flatMap(({ member, state }) => (state === "heard" ? [[member.id, member]] : [])),
  );
  if (indirect.size === 0) return null;

  const [only, second] = peers.filter(
    ({ member, state }) => state === "connected" && listOf(member.peerId).some((id) => indirect.has(id)),
  );
  if (only === undefined || second !== undefined) return null;

  // If the street needs that neighbour's own vote, another route would not help.
  const spare = spareVoters - Number(only.member.isVoter);
  const behind = [...indirect.values()].filter(({ isVoter }) => isVoter).length;
  return spare >= 0 && behind > spare ? only.member.peerId : null;
}
