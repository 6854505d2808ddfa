/**
 * Gossip and requests between the gateways of one street. The transport handles only bytes, which core/wire
 * interprets.
 */
import type { Verdict } from "../core/verdict.ts";
import type { WireChannel } from "../core/wire/envelope.ts";

/**
 * The kind of a message, or `newer` for one that not every release can read. Each channel has its own topic
 * and size limit.
 */
export type Channel = WireChannel | "newer";

/** A received message. `peerId` is the neighbour that delivered it, which need not be its author. */
export type Received = {
  readonly channel: Channel;
  readonly bytes: Uint8Array;
  readonly peerId: string;
  /** True if the message came in a response. Such a message is not forwarded. */
  readonly isFetched?: boolean;
};

/**
 * Validates a received message. `accept` forwards it, `ignore` drops it, and `reject` also penalises the
 * neighbour. An exception is a bug, which the transport reports through `onFault` and never silently ignores.
 */
export type GossipValidator = (message: Received) => Verdict<unknown>;

/** How an open connection with another gateway was established. */
export type PeerLink = {
  /** `outbound` means that this gateway dialled. */
  readonly direction: "inbound" | "outbound";
  /**
   * True if the connection is direct and uses a private address, as within one house or one provider's
   * network.
   */
  readonly isOnLan: boolean;
  readonly isRelayed: boolean;
  /** True for an automatic connection. It does not show that either side has an open port. */
  readonly isPunched?: boolean;
};

/**
 * Why an automatic connection has failed.
 *
 * - `no-dht`: no node of the DHT responds.
 * - `not-found`: the other gateway is switched off, or does not use automatic connections.
 * - `both-symmetric`: both routers are symmetric, so another attempt cannot succeed.
 * - `refused`: the routers let the connection through, but libp2p's handshake failed.
 * - `failed`: the other gateway was found, but the routers did not let the connection through.
 */
export type MeetingFailure = "no-dht" | "not-found" | "both-symmetric" | "refused" | "failed";

/** The state of the automatic connections. */
export type AutoConnectStatus = {
  /** `unused` means that nothing needs the DHT at present, and `no-nodes` that there are no bootstrap nodes. */
  readonly dht: "unused" | "starting" | "reachable" | "unreachable" | "no-nodes";
  /** Whether this home's router uses another public port for each destination. Null if that is not known. */
  readonly isSymmetric: boolean | null;
  readonly isFindable: boolean;
  /** Present if no connection can work, because the computer has only IPv6 or the DHT has too few nodes. */
  readonly obstacle?: "no-ipv4" | "few-nodes";
  /** The last failure with each neighbour that has no direct link. */
  readonly failures: readonly {
    readonly peerId: string;
    readonly reason: MeetingFailure;
    /** The number of consecutive dials that have failed for this reason. */
    readonly attempts: number;
  }[];
};

/** The result of announcing a random key in the DHT and searching for it. */
export type AutoConnectTest = Pick<AutoConnectStatus, "isSymmetric" | "isFindable" | "obstacle"> & {
  /** `not-started` means that the system cannot load the library. */
  readonly dht: "reachable" | "unreachable" | "no-nodes" | "not-started";
};

/** The transport's view of one gateway on the roster. */
export type PeerStatus = {
  readonly peerId: string;
  readonly connected: boolean;
  readonly addresses: readonly string[];
  /** The addresses in the roster that cannot be used. */
  readonly unusable?: readonly string[];
  /** Null if there is no connection. Absent if the transport cannot determine it. */
  readonly link?: PeerLink | null;
};

/** The message counts since the start, by channel and verdict. */
export type GossipCounters = Readonly<
  Record<Channel, Readonly<Record<"accept" | "ignore" | "reject", number>>>
>;

/** Another gateway's peer id and addresses, from its enrolment. */
export type RosterEntry = {
  readonly peerId: string;
  readonly addresses: readonly string[];
  /** The member's name, for the log. */
  readonly name?: string;
};

/** A configured address for the member with this name. */
export type NamedAddress = { readonly name: string; readonly address: string };

/** Two gateways that run with the same key. */
export type Clone = {
  /**
   * The neighbour that exists twice or, if this gateway's own key is affected, the neighbour that reported
   * it.
   */
  readonly peerId: string;
  readonly isOwn: boolean;
  /** The IP addresses at which the two were seen. */
  readonly hosts: readonly string[];
};

/** A request from a gateway on the roster. */
export type PeerRequest = { readonly peerId: string; readonly bytes: Uint8Array };

/**
 * Handles a request. Returning null refuses it without a response. An exception is a bug: the transport
 * reports it through `onFault` and refuses the request.
 */
export type RequestHandler = (request: PeerRequest) => Promise<Uint8Array | null>;

/** The limits for one request. */
export type RequestLimits = {
  /** Time limit from sending the request until the response is complete. */
  readonly timeoutMs: number;
  /** Maximum size of the response. */
  readonly maxAnswerBytes: number;
};

/** The address of a connected gateway, as this gateway observes it. */
export type SeenGateway = {
  readonly host: string;
  /** The port that this gateway dialled, or 0 if the other gateway dialled. */
  readonly dialledPort: number;
};

/** A request protocol beside synchronisation. A release that does not know it refuses its requests. */
export interface RequestChannel {
  /**
   * Sends a request.
   *
   * @throws TransportError in the same cases as {@link Transport.request}
   */
  ask(peerId: string, bytes: Uint8Array, limits: RequestLimits): Promise<Uint8Array>;
  /** Sets the request handler. */
  serve(handler: RequestHandler): void;
}

/**
 * The protocol by which gateways learn each other's public addresses.
 */
export interface PublicPeerChannel extends RequestChannel {
  /** The port on which this gateway accepts connections from outside, or null if it accepts none. */
  readonly port: number | null;
  /**
   * Returns the observed address of a gateway, or null if it is not connected or is connected through a
   * relay.
   */
  seen(peerId: string): SeenGateway | null;
  /** Returns this gateway's IP addresses as the relays observe them. */
  outsideHosts(): readonly string[];
  /**
   * Opens an additional connection to a gateway at another address, and closes it again. Returns true if that
   * gateway responded there.
   */
  tryDial(peerId: string, address: string): Promise<boolean>;
}

/** Validates a note of the surplus signal, with the same effects as a {@link GossipValidator}. */
export type NoteValidator = (bytes: Uint8Array) => Promise<Verdict<unknown>>;

/** The gossip topic of the surplus signal. */
export interface SurplusTopic {
  /** Sets the validator. Without one, notes are ignored. */
  serve(validate: NoteValidator | null): void;
  /** Returns true if a connected gateway subscribes to the topic. */
  isSubscribed(peerId: string): boolean;
  /** Publishes a note, and returns the number of peers that it was sent to. */
  publish(bytes: Uint8Array): Promise<number>;
}

/** The status of a configured relay. */
export type RelayStatus = {
  readonly address: string;
  /** True if this gateway has a reservation, so that others can reach it through the relay. */
  readonly hasPlace: boolean;
  /** True if no link leads through the relay and the last dials through it failed. */
  readonly isSilent: boolean;
};

/** Gossip with all gateways on the roster, and requests to individual ones. */
export interface Transport {
  /** The protocol for public addresses. Absent on transports that have no addresses. */
  readonly publicPeerChannel?: PublicPeerChannel;
  /** The protocol for display names. Absent on transports that do not carry them. */
  readonly displayNameChannel?: RequestChannel;
  /** The protocol for the street's display name. Absent on transports that do not carry it. */
  readonly streetNameChannel?: RequestChannel;
  /** The protocol for reports of meters that counted wrongly. Absent on transports that do not carry them. */
  readonly mismatchChannel?: RequestChannel;
  /** The protocol for each gateway's release and voting blocker. Absent on transports that do not carry them. */
  readonly gatewayReportChannel?: RequestChannel;
  /** The protocol for notices of uploads to a region. Absent on transports that do not carry them. */
  readonly uploadNoticeChannel?: RequestChannel;
  /** The protocol for the documents of a recovery. Absent on transports that do not carry them. */
  readonly recoveryChannel?: RequestChannel;
  /** Absent on transports that do not carry notes. */
  readonly surplusTopic?: SurplusTopic;
  /** Returns the configured relays. Absent on transports that do not support relays. */
  relays?(): readonly RelayStatus[];
  /** Returns null if automatic connections are off. Absent on transports that do not support them. */
  autoConnect?(): AutoConnectStatus | null;
  /** Returns the clones detected in the last few minutes. Absent on transports that cannot detect them. */
  clones?(): readonly Clone[];
  /**
   * Returns false while a connected gateway has not answered a ping for several seconds. Absent on transports
   * whose connections cannot fail silently.
   */
  isResponding?(peerId: string): boolean;
  /** Links with one more neighbour through a relay. All publicly reachable gateways are in use already. */
  addRoute?(): void;
  /** Keeps a link with each of these gateways, through a relay if there is no other. It replaces the earlier list. */
  keepLinksWith?(peerIds: readonly string[]): void;
  /** Maximum size of the responses that this gateway sends. It grows with the roster. */
  readonly maxAnswerBytes: number;
  /**
   * Starts listening, dials the gateways on the roster, and keeps redialling offline ones with back-off.
   *
   * @throws TransportError
   */
  start(validator: GossipValidator): Promise<void>;
  /** Closes all connections and ports. Nothing is delivered afterwards. */
  stop(): Promise<void>;
  /**
   * Publishes a message. It is not delivered back to the sender.
   *
   * @returns the number of peers that it was sent to, which is 0 if none is connected
   * @throws TransportError `TRANSPORT_TOO_LONG`
   */
  publish(channel: Channel, bytes: Uint8Array): Promise<number>;
  /**
   * Sends one request to a gateway on the roster, and returns its response.
   *
   * @param bytes the request, at most 16 KiB
   * @throws TransportError `TRANSPORT_NOT_CONNECTED`, `TRANSPORT_TOO_LONG`, `TRANSPORT_TIMEOUT`,
   *   `TRANSPORT_UNANSWERED`
   */
  request(peerId: string, bytes: Uint8Array, limits: RequestLimits): Promise<Uint8Array>;
  /**
   * Admits and dials exactly these gateways from now on, and closes the connections with any others. Size
   * limits grow with the roster, but do not shrink while the transport exists.
   *
   * @param roster the other gateways; an invalid address or peer id affects only its own entry
   */
  setRoster(roster: readonly RosterEntry[]): void;
  /** Sets the request handler. Requests are refused before this call and after `stop`. */
  serve(handler: RequestHandler): void;
  /** Returns the status of every other gateway on the roster. */
  peers(): readonly PeerStatus[];
  /** Returns the message counts since the start. */
  counters(): GossipCounters;
  /** Returns how many inputs have been refused before validation since the start, by stable code. */
  refusals(): Readonly<Record<string, number>>;
}

/** A peer that has connected although it is not on the roster. */
export type UnknownCaller = {
  readonly peerId: string;
  /** Sends a sync request, and throws as {@link Transport.request} does. */
  request(bytes: Uint8Array, limits: RequestLimits): Promise<Uint8Array>;
};

/** Unknown peers can connect only while `isWanted` returns true, and only until `meet` has ended. */
export type UnknownCallerHandler = { isWanted(): boolean; meet(caller: UnknownCaller): Promise<void> };

export type UnknownCallers = { serveUnknown(handler: UnknownCallerHandler | null): void };
