/** The connections of a node by gateway: which are open, which gossip, and which way each was made. */
import type { Connection, MessageStreamDirection, PeerId } from "@libp2p/interface";
import { isPublicHost } from "../../../core/membership/publicAddress.ts";
import type { PeerLink } from "../../../ports/transport.ts";
import { hostOf, isThroughRelay } from "../hosts.ts";
import type { GossipNode } from "../libp2pNode.ts";

/** @source libp2p/specs, pubsub/gossipsub: protocol ids */
const GOSSIP_PROTOCOL = "/meshsub/";
const BOTH_WAYS: readonly MessageStreamDirection[] = ["inbound", "outbound"];

/** What is known of the links of a gateway. */
export type PeerLinks = {
  /** @returns open connections with that gateway */
  readonly connections: (peerId: string) => readonly Connection[];
  /** @returns how many of them lead through a relay, or how many do not */
  readonly count: (peerId: string, isRelayed: boolean) => number;
  readonly hasStreams: (peerId: string, ways?: readonly MessageStreamDirection[]) => boolean;
  /** @returns the gateways that gossipsub knows */
  readonly neighbours: () => ReadonlySet<string>;
  /** @returns those with which messages pass both ways */
  readonly gossiping: () => ReadonlySet<string>;
  /** @returns true while a connection with that gateway leads through no relay */
  readonly isDirect: (peerId: string) => boolean;
  /** @returns how the link with that gateway came about; null without one */
  readonly linkWith: (peerId: string) => PeerLink | null;
};

/** @param node at this moment, or null @param peerIds of the roster, parsed @returns its links; looked up anew each time */
export function peerLinks(node: () => GossipNode | null, peerIds: ReadonlyMap<string, PeerId>): PeerLinks {
  const connections = (peerId: string) => {
    const id = peerIds.get(peerId);
    const all = id === undefined ? [] : (node()?.getConnections(id) ?? []);
    return all.filter((connection) => connection.status === "open");
  };
  const hasStreams = (peerId: string, ways = BOTH_WAYS) => {
    const streams = connections(peerId)
      .flatMap((connection) => connection.streams)
      .filter((stream) => stream.protocol.startsWith(GOSSIP_PROTOCOL) && stream.status === "open");
    return ways.every((way) => streams.some((stream) => stream.direction === way));
  };
  const neighbours = () =>
    new Set(
      node()
        ?.services.gossip.getPeers()
        .map((peer) => peer.toString()),
    );
  return {
    connections,
    count: (peerId, isRelayed) =>
      connections(peerId).filter(({ remoteAddr }) => isThroughRelay(remoteAddr) === isRelayed).length,
    hasStreams,
    neighbours,
    gossiping: () => new Set([...neighbours()].filter((peerId) => hasStreams(peerId))),
    isDirect: (peerId) => connections(peerId).some((connection) => !linkOf(connection).isRelayed),
    linkWith: (peerId) => {
      const [connection] = connections(peerId);
      return connection === undefined ? null : linkOf(connection);
    },
  };
}

function linkOf({ remoteAddr, direction }: Connection): PeerLink {
  const isRelayed = isThroughRelay(remoteAddr);
  const host = hostOf(remoteAddr);
  return { direction, isRelayed, isNear: !isRelayed && host !== undefined && !isPublicHost(host) };
}
