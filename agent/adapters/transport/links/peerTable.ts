/** Who is connected. Services ask several times a second, and the answer stays the same for days. */
import type { Clock } from "../../../ports/clock.ts";
import type { PeerStatus } from "../../../ports/transport.ts";
import type { RosterPeer } from "./linkKeeper.ts";
import type { PeerLinks } from "./peerLinks.ts";

/** Nobody tells of a stream that ends while its connection stays; so long that may go unseen. */
const KEPT_MS = 5_000;

/** Where it is looked up. */
export type PeerSources = {
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly links: Pick<PeerLinks, "gossiping" | "linkWith">;
  readonly roster: () => readonly RosterPeer[];
  /** @returns true when that gateway listens to every topic that all releases have */
  readonly listens: (peerId: string) => boolean;
};

/** The other gateways, as last looked up. */
export type PeerTable = {
  readonly peers: () => readonly PeerStatus[];
  /** A connection, a topic, an address or the roster has changed. */
  readonly forget: () => void;
};

/** @returns a table that is kept only while no link is half made */
export function peerTable(sources: PeerSources): PeerTable {
  let kept: { readonly peers: readonly PeerStatus[]; readonly untilMs: number } | null = null;
  return {
    peers: () => {
      const nowMs = sources.clock.monotonicMs();
      if (kept !== null && nowMs < kept.untilMs) return kept.peers;
      const peers = lookUp(sources);
      const isAtRest = peers.every(({ connected, link }) => connected || link === null);
      kept = isAtRest ? { peers, untilMs: nowMs + KEPT_MS } : null;
      return peers;
    },
    forget: () => {
      kept = null;
    },
  };
}

function lookUp({ links, roster, listens }: PeerSources): readonly PeerStatus[] {
  const gossiping = links.gossiping();
  return roster().map(({ peerId, addresses, unusable }) => ({
    peerId,
    connected: gossiping.has(peerId) && listens(peerId),
    addresses: addresses.map((address) => address.toString()),
    ...(unusable && { unusable }),
    link: links.linkWith(peerId),
  }));
}
