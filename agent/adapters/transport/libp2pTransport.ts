/**
 * Gossip between the gateways of one street over libp2p. A message is sent unchanged. Its id is the hash of
 * its topic and bytes, and is remembered for two minutes.
 */
import type { Connection } from "@libp2p/interface";
import { peerIdFromString } from "@libp2p/peer-id";
import type { Multiaddr } from "@multiformats/multiaddr";
import type { Clock } from "../../ports/clock.ts";
import type { Lan } from "../../ports/lan.ts";
import type { Logger } from "../../ports/logger.ts";
import type {
  AutoConnectStatus,
  Channel,
  GossipCounters,
  GossipValidator,
  PeerStatus,
  RelayStatus,
  RequestHandler,
  RequestLimits,
  RosterEntry,
  Transport,
} from "../../ports/transport.ts";
import { rosterGater } from "./gate/connectionGater.ts";
import { DirectDelivery } from "./gossip/directDelivery.ts";
import { zeroCounters } from "./gossip/gossipCounters.ts";
import { routerOf } from "./gossip/gossipRouter.ts";
import { GossipSurplusTopic } from "./gossip/surplusTopic.ts";
import { topicValidator } from "./gossip/topicValidator.ts";
import { createNode, type GossipNode, type NodeSetup } from "./libp2pNode.ts";
import { type Limits, limitsOf } from "./limits.ts";
import { CloneWatch } from "./links/cloneWatch.ts";
import { Libp2pPublicPeerChannel } from "./links/libp2pPublicPeerChannel.ts";
import { isResponding } from "./links/maintainConnections.ts";
import { type PeerLinks, peerLinks } from "./links/peerLinks.ts";
import { type PeerTable, peerTable } from "./links/peerTable.ts";
import type { ConfiguredRelay } from "./links/relayKeeper.ts";
import { parseRelays } from "./links/relayLayer.ts";
import { Routes } from "./links/routes.ts";
import type { AutoConnectSetup } from "./meeting/meetingKeeper.ts";
import { namingLogger } from "./namingLogger.ts";
import { peerIdOf, transportKey } from "./peerId.ts";
import { type RefusalCounter, type RefusalCounts, refusalCounter, refusalRegister } from "./refusals.ts";
import { Libp2pRequestChannel } from "./requests/libp2pRequestChannel.ts";
import { MAX_REQUEST_BYTES, RequestStreams } from "./requests/requestStreams.ts";
import { serveStreams } from "./requests/serveStreams.ts";
import { SHARING_PROTOCOLS } from "./requests/sharingProtocols.ts";
import { parseAddress, rosterMembers, usableRoster } from "./roster.ts";
import { TransportError } from "./transportError.ts";

/** A neighbour counts as connected once it subscribes to these channels. */
const FIRST_CHANNELS: readonly Channel[] = ["readings", "transactions", "votes"];
const CHANNELS: readonly Channel[] = [...FIRST_CHANNELS, "newer"];

/** Options of {@link createTransport}. */
export type TransportOptions = Pick<NodeSetup, "visitorAccess"> & {
  /** The 32-byte Ed25519 seed of the transport key. */
  readonly secretKey: Uint8Array;
  /** The multiaddresses to listen on. If the list is empty, the gateway only dials. */
  readonly listen: readonly string[];
  /** The other gateways. */
  readonly roster: readonly RosterEntry[];
  /** The multiaddresses of relays, including their peer ids. The default is none. */
  readonly relays?: readonly string[];
  /**
   * The LAN on which to search for members, in addition to their known addresses. By default, there is no
   * search.
   */
  readonly lan?: Lan;
  /** Connects to the members that TCP does not reach. The transport stops the connector. By default, there is none. */
  readonly autoConnect?: AutoConnectSetup | undefined;
  /** The prefix of all topics, which consists of the product, the version and the chain. */
  readonly topicPrefix: string;
  readonly logger: Logger;
  readonly clock: Clock;
  /** Called when the validator throws, which is a bug. */
  readonly onFault: (error: unknown) => void;
};

/** The transport over libp2p. */
export interface Libp2pTransport extends Transport {
  /** Returns how many inputs have been refused before validation since the start, by code. */
  refusals(): RefusalCounts;
  autoConnect(): AutoConnectStatus | null;
  /**
   * Returns the listening addresses, including the peer id. The list is empty unless the transport is
   * started.
   */
  listenAddresses(): readonly string[];
}

/**
 * Creates a transport that is not started yet.
 *
 * @throws TransportError `TRANSPORT_KEY`, or `TRANSPORT_ADDRESS` for a listening address or a relay's address
 */
export function createTransport(options: TransportOptions): Libp2pTransport {
  return new GossipTransport(options);
}

class GossipTransport implements Libp2pTransport {
  readonly #options: TransportOptions;
  readonly #selfPeerId: string;
  /** Shared with the gater, and therefore updated in place. */
  readonly #members = rosterMembers();
  readonly #links: PeerLinks = peerLinks(() => this.#node, this.#members.peerIds);
  readonly #table: PeerTable;
  readonly #directDelivery: DirectDelivery;
  /**
   * The limits never shrink, because messages that were created under larger ones may still be in transit.
   */
  #limits: Limits;
  readonly #refusals: RefusalCounter;
  readonly #counters = zeroCounters();
  readonly #requests: RequestStreams;
  readonly #clones: CloneWatch;
  readonly clones = () => this.#clones.found();
  readonly publicPeerChannel: Libp2pPublicPeerChannel;
  readonly displayNameChannel: Libp2pRequestChannel;
  readonly streetNameChannel: Libp2pRequestChannel;
  readonly mismatchChannel: Libp2pRequestChannel;
  readonly gatewayReportChannel: Libp2pRequestChannel;
  readonly uploadNoticeChannel: Libp2pRequestChannel;
  readonly recoveryChannel: Libp2pRequestChannel;
  readonly surplusTopic: GossipSurplusTopic;
  readonly relays = (): readonly RelayStatus[] => this.#routes?.relayed.statuses() ?? [];
  readonly isResponding = (peerId: string): boolean => this.#links.connections(peerId).some(isResponding);
  readonly addRoute = (): void => this.#routes?.relayed.widen();
  readonly keepLinksWith = (peerIds: readonly string[]): void => this.#routes?.relayed.keepLinksWith(peerIds);
  #isStarted = false;
  #validator: GossipValidator | null = null;
  #node: GossipNode | null = null;
  readonly #relays: readonly ConfiguredRelay[];
  #routes: Routes | null = null;

  constructor(options: TransportOptions) {
    this.#options = { ...options, logger: namingLogger(options.logger, (id) => this.#members.nameOf(id)) };
    this.#selfPeerId = peerIdOf(options.secretKey);
    this.surplusTopic = new GossipSurplusTopic(options);
    const selfPeerId = this.#selfPeerId;
    const lossyTopic = this.surplusTopic.name;
    this.#directDelivery = new DirectDelivery({ selfPeerId, lossyTopic, isOnLan: this.#links.isOnLan });
    const firstTopics = FIRST_CHANNELS.map((channel) => this.#topic(channel));
    this.#table = peerTable({
      clock: options.clock,
      links: this.#links,
      roster: () => this.#routes?.peersToDial() ?? this.#members.list(),
      listens: (peerId) => firstTopics.every((topic) => this.#links.listensTo(topic, peerId)),
    });
    this.#setMembers(options.roster);
    this.#relays = parseRelays(options.relays ?? []);
    this.#limits = limitsOf(options.roster.length + 1);
    this.#refusals = refusalCounter(this.#options.logger);
    const { clock, onFault } = options;
    const maxAnswerBytes = () => this.maxAnswerBytes;
    const serving = { clock, refusals: this.#refusals, maxAnswerBytes, onFault };
    this.#requests = new RequestStreams(serving);
    const channelFor = (protocol: string) => new Libp2pRequestChannel({ ...serving, protocol }, this.#links);
    this.displayNameChannel = channelFor(SHARING_PROTOCOLS.displayNames);
    this.streetNameChannel = channelFor(SHARING_PROTOCOLS.streetName);
    this.mismatchChannel = channelFor(SHARING_PROTOCOLS.mismatches);
    this.gatewayReportChannel = channelFor(SHARING_PROTOCOLS.gatewayReports);
    this.uploadNoticeChannel = channelFor(SHARING_PROTOCOLS.uploadNotices);
    this.recoveryChannel = channelFor(SHARING_PROTOCOLS.recovery);
    this.#clones = new CloneWatch({ clock, refusals: this.#refusals, onFault, links: this.#links });
    const listen = options.listen.map(parseAddress);
    this.publicPeerChannel = new Libp2pPublicPeerChannel({
      clock,
      refusals: this.#refusals,
      onFault,
      listen,
      links: this.#links,
      outsideHosts: () => this.#routes?.outsideHosts() ?? [],
      dial: (address, signal) => this.#dialNewConnection(address, signal),
    });
  }

  get maxAnswerBytes(): number {
    return this.#limits.frameBytes;
  }

  async start(validator: GossipValidator): Promise<void> {
    if (this.#isStarted) throw new TransportError("TRANSPORT_STARTED");
    this.#isStarted = true;
    const node = await this.#createNode();
    this.#validator = validator;
    this.#node = node;
    this.#directDelivery.steer(routerOf(node.services.gossip));
    const validation = {
      limits: () => this.#limits,
      counters: this.#counters,
      validator: () => this.#validator,
    };
    const verdict = topicValidator({ ...validation, onFault: this.#options.onFault });
    for (const channel of CHANNELS)
      node.services.gossip.topicValidators.set(this.#topic(channel), (peer, message) =>
        verdict({ channel, bytes: message.data, peerId: peer.toString() }),
      );
    try {
      const channels = [...this.#requestChannels(), this.#clones];
      await serveStreams(node, [this.#requests, ...channels.map(({ streams }) => streams)]);
      await node.start();
    } catch (cause) {
      await this.stop();
      throw new TransportError("TRANSPORT_LISTEN", { addresses: this.#options.listen.join(" ") }, cause);
    }
    if (this.#node === node) this.#begin(node);
  }

  async stop(): Promise<void> {
    const node = this.#node;
    this.#validator = null;
    this.#node = null;
    this.#requests.serve(null);
    for (const channel of this.#requestChannels()) channel.serve(null);
    this.#clones.stop();
    this.#routes?.stop();
    this.#routes = null;
    this.#table.forget();
    await node?.stop();
    await this.#options.autoConnect?.connector.stop();
    this.#isStarted = false;
  }

  async publish(channel: Channel, bytes: Uint8Array): Promise<number> {
    const limitBytes = this.#limits.messageBytes[channel];
    if (bytes.length > limitBytes) {
      throw new TransportError("TRANSPORT_TOO_LONG", { channel, bytes: bytes.length, limitBytes });
    }
    const gossip = this.#node?.services.gossip;
    const topic = this.#topic(channel);
    // A message that is published to nobody would still count as seen, and could not be published again for
    // two minutes.
    const isHeard = gossip?.getSubscribers(topic).some((peer) => this.#links.hasStreams(peer.toString()));
    if (gossip === undefined || isHeard !== true) return 0;
    return (await gossip.publish(topic, bytes)).recipients.length;
  }

  async request(peerId: string, bytes: Uint8Array, limits: RequestLimits): Promise<Uint8Array> {
    if (bytes.length > MAX_REQUEST_BYTES)
      throw new TransportError("TRANSPORT_TOO_LONG", { bytes: bytes.length, limitBytes: MAX_REQUEST_BYTES });
    const [connection] = this.#links.connections(peerId);
    if (connection === undefined) throw new TransportError("TRANSPORT_NOT_CONNECTED", { peerId });
    return this.#requests.request(connection, bytes, limits);
  }

  setRoster(roster: readonly RosterEntry[]): void {
    const before = this.#members.list();
    this.#setMembers(roster);
    const limits = limitsOf(roster.length + 1);
    if (limits.frameBytes >= this.#limits.frameBytes) this.#limits = limits;
    this.#routes?.follow();
    for (const { peerId } of before) {
      if (this.#members.peerIds.has(peerId)) continue;
      for (const connection of this.#node?.getConnections(peerIdFromString(peerId)) ?? [])
        connection.abort(new Error("no longer in the roster"));
    }
  }

  serve(handler: RequestHandler): void {
    this.#requests.serve(handler);
  }

  peers(): readonly PeerStatus[] {
    return this.#table.peers();
  }

  autoConnect(): AutoConnectStatus | null {
    const status = this.#options.autoConnect?.connector.status();
    return status === undefined ? null : { ...status, failures: this.#routes?.punched?.failures() ?? [] };
  }

  counters(): GossipCounters {
    return structuredClone(this.#counters);
  }

  refusals(): RefusalCounts {
    return this.#refusals.counts();
  }

  listenAddresses(): readonly string[] {
    return this.#node?.getMultiaddrs().map((address) => address.toString()) ?? [];
  }

  #setMembers(roster: readonly RosterEntry[]): void {
    this.#members.set(usableRoster(this.#selfPeerId, roster), roster);
    this.#directDelivery.setRoster(this.#members.list());
    this.#table.forget();
  }

  #createNode(): Promise<GossipNode> {
    return createNode({
      privateKey: transportKey(this.#options.secretKey),
      listen: this.#options.listen,
      visitorAccess: this.#options.visitorAccess,
      relays: this.#relays.length,
      topics: [...CHANNELS.map((channel) => this.#topic(channel)), this.surplusTopic.name],
      limits: this.#limits,
      clock: this.#options.clock,
      gater: rosterGater({
        roster: this.#members.peerIds,
        hosts: this.#members.hosts,
        relays: new Set(this.#relays.map(({ peerId }) => peerId)),
        clock: this.#options.clock,
        connectionsWith: this.#links.count,
      }),
      register: refusalRegister(this.#refusals, () => queueMicrotask(() => this.#onStreamError())),
    });
  }

  async #dialNewConnection(address: Multiaddr, signal: AbortSignal): Promise<Connection> {
    if (this.#node === null) throw new TransportError("TRANSPORT_NOT_CONNECTED");
    return this.#node.dial(address, { force: true, signal });
  }

  #begin(node: GossipNode): void {
    const { clock, logger, lan, autoConnect, secretKey } = this.#options;
    for (const channel of CHANNELS) node.services.gossip.subscribe(this.#topic(channel));
    this.surplusTopic.join(node.services.gossip);
    logger.info("transport_started", {
      peerId: this.#selfPeerId,
      addresses: this.listenAddresses().join(" "),
    });
    node.addEventListener("connection:open", ({ detail }) =>
      this.#clones.scheduleCheck(detail.remotePeer.toString()),
    );
    const parts = { node, members: this.#members, links: this.#links, relays: this.#relays };
    this.#routes = new Routes({ ...parts, table: this.#table, lan, autoConnect, secretKey, clock, logger });
    this.#routes.start();
  }

  /**
   * Closes connections whose gossip stream has failed. gossipsub drops a neighbour whose frame it cannot
   * read, but keeps the connection, which is useless from then on.
   */
  #onStreamError(): void {
    const known = this.#links.neighbours();
    for (const { peerId } of this.#members.list()) {
      if (known.has(peerId) || !this.#links.hasStreams(peerId, ["inbound"])) continue;
      this.#refusals.count("TRANSPORT_FRAME_BROKEN", peerId);
      for (const connection of this.#links.connections(peerId)) connection.abort(new Error("broken frame"));
    }
  }

  #requestChannels(): readonly Pick<Libp2pRequestChannel, "streams" | "serve">[] {
    const names = [this.displayNameChannel, this.streetNameChannel];
    const reports = [this.mismatchChannel, this.gatewayReportChannel, this.uploadNoticeChannel];
    return [this.publicPeerChannel, this.recoveryChannel, ...names, ...reports];
  }

  #topic(channel: Channel): string {
    return `${this.#options.topicPrefix}/${channel}`;
  }
}
