/** The connections of a node by gateway: which are open, which gossip, and which way each was made. */
import type { Connection, MessageStreamDirection, PeerId } from "@libp2p/interface";
import { isPublicHost } from "../../../core/membership/publicAddress.ts";
import type { PeerLink } from "../../../ports/transport.ts";
import { routerOf } from "../gossip/gossipRouter.ts";
import { hostOf, isThroughRelay } from "../hosts.ts";
import type { GossipNode } from "../libp2pNode.ts";

/** @source libp2p/specs, pubsub/gossipsub: protocol ids */
const GOSSIP_PROTOCOL = "/meshsub/";
const BOTH_WAYS: readonly MessageStreamDirection[] = ["inbound", "outbound"];
/** Asked for with every message, and the same as long as the connection lasts. */
const KNOWN_LINKS = new WeakMap<Connection, PeerLink>();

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
  /** @returns true while there are connections with that gateway, and all stay within the own network */
  readonly isNear: (peerId: string) => boolean;
  readonly listensTo: (topic: string, peerId: string) => boolean;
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
  const hasStreams = (peerId: string, ways = BOTH_WAYS) =>
    ways.every((way) => connections(peerId).some((connection) => gossips(connection, way)));
  const router = () => {
    const gossip = node()?.services.gossip;
    return gossip && routerOf(gossip);
  };
  const neighbours = () => new Set(router()?.peers.keys());
  return {
    connections,
    count: (peerId, isRelayed) =>
      connections(peerId).filter(({ remoteAddr }) => isThroughRelay(remoteAddr) === isRelayed).length,
    hasStreams,
    neighbours,
    gossiping: () => new Set([...neighbours()].filter((peerId) => hasStreams(peerId))),
    isDirect: (peerId) => connections(peerId).some((connection) => !linkOf(connection).isRelayed),
    isNear: (peerId) => {
      const open = connections(peerId);
      return open.length > 0 && open.every((connection) => linkOf(connection).isNear);
    },
    listensTo: (topic, peerId) => router()?.topics.get(topic)?.has(peerId) === true,
    linkWith: (peerId) => {
      const [connection] = connections(peerId);
      return connection === undefined ? null : linkOf(connection);
    },
  };
}

function gossips({ streams }: Connection, way: MessageStreamDirection): boolean {
  return streams.some(
    ({ direction, status, protocol }) =>
      direction === way && status === "open" && protocol.startsWith(GOSSIP_PROTOCOL),
  );
}

function linkOf(connection: Connection): PeerLink {
  const known = KNOWN_LINKS.get(connection);
  if (known !== undefined) return known;
  const { remoteAddr, direction } = connection;
  const isRelayed = isThroughRelay(remoteAddr);
  const host = hostOf(remoteAddr);
  const link = { direction, isRelayed, isNear: !isRelayed && host !== undefined && !isPublicHost(host) };
  KNOWN_LINKS.set(connection, link);
  return link;
}
