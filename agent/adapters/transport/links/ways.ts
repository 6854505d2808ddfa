/** The ways of a running node to its neighbours, best first: the own network, their doors, a relay. */
import { type Multiaddr, multiaddr } from "@multiformats/multiaddr";
import type { Clock } from "../../../ports/clock.ts";
import type { Lan } from "../../../ports/lan.ts";
import type { Logger } from "../../../ports/logger.ts";
import type { PeerStatus } from "../../../ports/transport.ts";
import { routerOf } from "../gossip/gossipRouter.ts";
import { meshRoom } from "../gossip/meshRoom.ts";
import { hostOf } from "../hosts.ts";
import type { GossipNode } from "../libp2pNode.ts";
import type { RosterMembers } from "../roster.ts";
import { LinkKeeper, type RosterPeer } from "./linkKeeper.ts";
import type { PeerLinks } from "./peerLinks.ts";
import type { PeerTable } from "./peerTable.ts";
import { RelayKeeper, type RelayPlace } from "./relayKeeper.ts";
import { relayLayer } from "./relayLayer.ts";
import { hangUpFrom } from "./tendConnections.ts";

/** What the ways are made of. */
export type WaysOptions = {
  readonly node: GossipNode;
  readonly members: RosterMembers;
  readonly links: PeerLinks;
  readonly table: PeerTable;
  readonly relays: readonly RelayPlace[];
  readonly lan?: Lan | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
};

/**
 * Calls that cross can leave a link whose topics were never heard, or that stays on the relay beside a direct connection.
 * Neither mends itself, so they count as silent, and are hung up in time.
 *
 * @returns PeerIds of the other links that gossip
 */
export function soundLinks(
  peers: readonly PeerStatus[],
  { isDirect }: Pick<PeerLinks, "isDirect">,
): ReadonlySet<string> {
  const sound = peers.filter(
    ({ peerId, connected, link }) => connected && !(link?.isRelayed && isDirect(peerId)),
  );
  return new Set(sound.map(({ peerId }) => peerId));
}

/** Owns whatever dials. */
export class Ways {
  readonly relayed: RelayKeeper;
  readonly #options: WaysOptions;
  readonly #direct: LinkKeeper;
  readonly #near = new Map<string, Multiaddr>();
  readonly #seenByRelay = new Map<string, string>();
  #stopSearch: () => void = () => {};

  constructor(options: WaysOptions) {
    const { node, members, links } = options;
    this.#options = options;
    this.#direct = new LinkKeeper({
      ...options,
      selfPeerId: node.peerId.toString(),
      roster: members.list(),
      links: {
        ...links,
        gossiping: () => soundLinks(options.table.peers(), links),
        dial: (peer, signal) => this.#dial(peer, signal),
      },
    });
    const roster = () => [...members.peerIds.keys()];
    this.relayed = new RelayKeeper({ ...options, roster, layer: relayLayer(node, links) });
  }

  start(): void {
    const { node, relays, members, links, table } = this.#options;
    const { gossip } = node.services;
    const onChange = () => {
      table.forget();
      this.#direct.lookSoon();
    };
    node.addEventListener("connection:close", onChange);
    gossip.addEventListener("subscription-change", onChange);
    node.addEventListener("connection:open", () => {
      onChange();
      Object.assign(routerOf(gossip).opts, meshRoom([...members.peerIds.keys()].map(links.linkWith)));
    });
    node.addEventListener("peer:identify", ({ detail: { peerId, observedAddr } }) => {
      const host = observedAddr === undefined ? undefined : hostOf(observedAddr);
      if (host !== undefined && relays.some((relay) => relay.peerId === peerId.toString()))
        this.#seenByRelay.set(peerId.toString(), host);
    });
    table.forget();
    this.#direct.start();
    this.relayed.start();
    this.#search();
  }

  stop(): void {
    this.#stopSearch();
    this.relayed.stop();
    this.#direct.stop();
  }

  /** @returns the IP addresses under which the relays say that they see this gateway */
  outsideHosts(): readonly string[] {
    return [...this.#seenByRelay.values()];
  }

  /** Members or their addresses have changed. */
  follow(): void {
    this.#options.table.forget();
    this.#direct.setRoster(this.sought());
  }

  /** @returns the members, each with the address first at which the own network has shown it */
  sought(): readonly RosterPeer[] {
    return this.#options.members.list().map((peer) => {
      const near = this.#near.get(peer.peerId);
      if (near === undefined) return peer;
      return { ...peer, addresses: [near, ...peer.addresses.filter((address) => !address.equals(near))] };
    });
  }

  #search(): void {
    const { lan, node, members, links, logger } = this.#options;
    if (lan === undefined) return;
    this.#stopSearch = lan({
      selfPeerId: node.peerId.toString(),
      onMoved: (gone) => {
        logger.info("lan.moved", { gone: gone.join(" ") });
        hangUpFrom(node, gone);
      },
      wanted: () => [...members.peerIds.keys()].filter((peerId) => !links.isDirect(peerId)),
      onFound: (peerId, address) => {
        this.#near.set(peerId, multiaddr(`${address}/p2p/${peerId}`));
        this.follow();
      },
    });
  }

  /** One by one: given all, libp2p sorts them its own way, and two dead ones use up the time of the rest. */
  async #dial({ peerId, addresses }: RosterPeer, signal: AbortSignal): Promise<void> {
    let failure: unknown;
    for (const address of addresses) {
      if (signal.aborted || this.#options.links.isDirect(peerId)) return;
      try {
        return await this.#call(peerId, address, signal);
      } catch (error) {
        failure = error;
      }
    }
    throw failure;
  }

  async #call(peerId: string, address: Multiaddr, signal: AbortSignal): Promise<void> {
    const { node, links } = this.#options;
    await node.dial(address, { signal, force: links.linkWith(peerId)?.isRelayed === true });
    if (!links.isDirect(peerId) || links.linkWith(peerId)?.isRelayed !== true) return;
    // gossipsub stays on the first connection with a neighbour, and begins anew only once there was none.
    for (const connection of links.connections(peerId)) connection.abort(new Error("a direct way is open"));
  }
}
