/**
 * Manages the routes from a running node to its neighbours. In order of preference, these are the LAN, the
 * neighbours' public addresses, an automatic connection and a relay.
 */

import { type Multiaddr, multiaddr } from "@multiformats/multiaddr";
import { noteChange } from "../../../base/ticks.ts";
import type { Clock } from "../../../ports/clock.ts";
import type { Lan } from "../../../ports/lan.ts";
import type { Logger } from "../../../ports/logger.ts";
import type { PeerStatus } from "../../../ports/transport.ts";
import { routerOf } from "../gossip/gossipRouter.ts";
import { meshCapacity } from "../gossip/meshCapacity.ts";
import { hostOf } from "../hosts.ts";
import type { GossipNode } from "../libp2pNode.ts";
import { type AutoConnectSetup, MeetingKeeper } from "../meeting/meetingKeeper.ts";
import type { RosterMembers } from "../roster.ts";
import { LinkKeeper, type RosterPeer } from "./linkKeeper.ts";
import { closeConnectionsFrom } from "./maintainConnections.ts";
import type { PeerLinks } from "./peerLinks.ts";
import type { PeerTable } from "./peerTable.ts";
import { type ConfiguredRelay, RelayKeeper } from "./relayKeeper.ts";
import { relayLayer } from "./relayLayer.ts";

/** Options of {@link Routes}. */
export type RoutesOptions = {
  readonly node: GossipNode;
  readonly members: RosterMembers;
  readonly links: PeerLinks;
  readonly table: PeerTable;
  readonly relays: readonly ConfiguredRelay[];
  readonly lan?: Lan | undefined;
  readonly autoConnect?: AutoConnectSetup | undefined;
  /** The Ed25519 seed of the transport key. */
  readonly secretKey: Uint8Array;
  readonly clock: Clock;
  readonly logger: Logger;
};

/**
 * Returns the peer ids of the links that work properly. Simultaneous dials can leave a link whose
 * subscriptions were never received, or one that stays on the relay although a direct connection exists.
 * Neither recovers automatically, so both are left out. They then count as silent and are eventually closed.
 */
export function workingLinks(
  peers: readonly PeerStatus[],
  { isDirect }: Pick<PeerLinks, "isDirect">,
): ReadonlySet<string> {
  const working = peers.filter(
    ({ peerId, connected, link }) => connected && !(link?.isRelayed && isDirect(peerId)),
  );
  return new Set(working.map(({ peerId }) => peerId));
}

/** Owns everything that dials. */
export class Routes {
  readonly relayed: RelayKeeper;
  readonly punched: MeetingKeeper | undefined;
  readonly #options: RoutesOptions;
  readonly #direct: LinkKeeper;
  readonly #lanAddress = new Map<string, Multiaddr>();
  readonly #seenByRelay = new Map<string, string>();
  #stopSearch: () => void = () => {};

  constructor(options: RoutesOptions) {
    const { node, members, links } = options;
    this.#options = options;
    this.#direct = new LinkKeeper({
      ...options,
      selfPeerId: node.peerId.toString(),
      roster: members.list(),
      links: {
        ...links,
        gossiping: () => workingLinks(options.table.peers(), links),
        dial: (peer, signal) => this.#dial(peer, signal),
      },
    });
    const roster = () => [...members.peerIds.keys()];
    this.relayed = new RelayKeeper({ ...options, roster, layer: relayLayer(node, links) });
    this.punched = options.autoConnect && new MeetingKeeper({ ...options, ...options.autoConnect });
  }

  start(): void {
    const { node, relays, members, links, table } = this.#options;
    const { gossip } = node.services;
    const onChange = () => {
      noteChange();
      table.forget();
      this.#direct.checkSoon();
    };
    node.addEventListener("connection:close", onChange);
    gossip.addEventListener("subscription-change", onChange);
    node.addEventListener("connection:open", () => {
      onChange();
      Object.assign(routerOf(gossip).opts, meshCapacity([...members.peerIds.keys()].map(links.linkWith)));
    });
    node.addEventListener("peer:identify", ({ detail: { peerId, observedAddr } }) => {
      const host = observedAddr === undefined ? undefined : hostOf(observedAddr);
      if (host !== undefined && relays.some((relay) => relay.peerId === peerId.toString()))
        this.#seenByRelay.set(peerId.toString(), host);
    });
    table.forget();
    this.#direct.start();
    this.relayed.start();
    this.punched?.start();
    this.#search();
  }

  stop(): void {
    this.#stopSearch();
    this.punched?.stop();
    this.relayed.stop();
    this.#direct.stop();
  }

  /** Returns this gateway's IP addresses as the relays observe them. */
  outsideHosts(): readonly string[] {
    return [...this.#seenByRelay.values()];
  }

  /** Call this when the members or their addresses have changed. */
  follow(): void {
    this.#options.table.forget();
    this.#direct.setRoster(this.peersToDial());
  }

  /** Returns the members with their addresses. An address that was found on the LAN comes first. */
  peersToDial(): readonly RosterPeer[] {
    return this.#options.members.list().map((peer) => {
      const lanAddress = this.#lanAddress.get(peer.peerId);
      if (lanAddress === undefined) return peer;
      return {
        ...peer,
        addresses: [lanAddress, ...peer.addresses.filter((address) => !address.equals(lanAddress))],
      };
    });
  }

  #search(): void {
    const { lan, node, members, links, logger } = this.#options;
    if (lan === undefined) return;
    this.#stopSearch = lan({
      selfPeerId: node.peerId.toString(),
      onMoved: (gone) => {
        logger.info("lan.moved", { gone: gone.join(" ") });
        closeConnectionsFrom(node, gone);
      },
      wanted: () => [...members.peerIds.keys()].filter((peerId) => !links.isDirect(peerId)),
      onFound: (peerId, address) => {
        this.#lanAddress.set(peerId, multiaddr(`${address}/p2p/${peerId}`));
        this.follow();
      },
    });
  }

  /**
   * Dials the addresses one at a time. Given all of them, libp2p would reorder them, and two dead ones would
   * use up the time for the rest.
   */
  async #dial({ peerId, addresses }: RosterPeer, signal: AbortSignal): Promise<void> {
    let failure: unknown;
    for (const address of addresses) {
      if (signal.aborted || this.#options.links.isDirect(peerId)) return;
      try {
        return await this.#dialAddress(peerId, address, signal);
      } catch (error) {
        failure = error;
      }
    }
    throw failure;
  }

  async #dialAddress(peerId: string, address: Multiaddr, signal: AbortSignal): Promise<void> {
    const { node, links } = this.#options;
    await node.dial(address, { signal, force: links.linkWith(peerId)?.isRelayed === true });
    if (!links.isDirect(peerId) || links.linkWith(peerId)?.isRelayed !== true) return;
    // gossipsub stays on its first connection with a neighbour, and switches only after all connections have
    // closed.
    for (const connection of links.connections(peerId))
      connection.abort(new Error("a direct route is available"));
  }
}
