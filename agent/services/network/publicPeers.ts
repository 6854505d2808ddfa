/**
 * Lets the gateways of a street find each other while their addresses change. The service tells neighbours
 * where each member can be reached and learns from them which public address this gateway has. It asks them
 * to dial that address, and signs it if they succeed.
 *
 * @source docs/reference/protocol/network.md, "Publicly reachable gateways"
 */

import { noteChange, onChangeTick } from "../../base/ticks.ts";
import { isAgentError } from "../../core/errors.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { addressAt, isPublicAddress, isPublicHost } from "../../core/membership/publicAddress.ts";
import type { SignedPublicPeerRecord } from "../../core/membership/publicPeerRecord.ts";
import type { Roster } from "../../core/membership/roster.ts";
import {
  encodePublicPeerUpdate,
  MAX_PUBLIC_PEER_UPDATE_BYTES,
  MAX_RECORDS,
  type PublicPeerUpdate,
  readPublicPeerUpdate,
} from "../../core/wire/publicPeerUpdate.ts";
import type { Cancel } from "../../ports/clock.ts";
import type { PeerRequest, PublicPeerChannel, Transport } from "../../ports/transport.ts";
import type { Refusals } from "../base/refusals.ts";
import type { HeardMembers } from "./heardMembers.ts";
import type { OpenPort } from "./openPort.ts";
import { OwnPublicAddress, type OwnPublicAddressModules } from "./ownPublicAddress.ts";
import type { PeerPresence } from "./peerPresence.ts";

/** The dependencies of {@link PublicPeerService}. */
export type PublicPeerModules = OwnPublicAddressModules & {
  readonly transport: Pick<Transport, "peers" | "publicPeerChannel">;
  readonly presence: HeardMembers;
  readonly peerPresence: Pick<PeerPresence, "listsDue" | "ownList" | "noteLists">;
  /** The port that the router has opened. */
  readonly openPort: Pick<OpenPort, "opened">;
  readonly refusals: Refusals;
  readonly onFault: (error: unknown) => void;
};

/** How often the list of connected peers is checked. */
const CHECK_MS = 2_000;
/** The time between two round trips with a neighbour while nothing has changed. */
const PERIOD_MS = 600_000;
const LIMITS = { timeoutMs: 10_000, maxAnswerBytes: MAX_PUBLIC_PEER_UPDATE_BYTES };
/**
 * How many times per period one member may ask to be dialled back. That covers IPv4 and IPv6, each before and
 * after the router opens the port and once more for a new address.
 */
const MAX_DIAL_BACKS = 6;
/** How often lost links are looked for, and how many neighbours are told about them at the same time. */
const LINKS_MS = 1_000;
const MAX_TOLD_AT_ONCE = 8;
/** The time until a neighbour that has not responded is told again. */
const RETRY_MS = 15_000;
const LONG_AGO = Number.NEGATIVE_INFINITY;

/** The state kept for a neighbour while it is connected. */
type Neighbour = {
  askedAtMs: number;
  /** False while the last request is waiting for its response, and if it got none. */
  hasAnswered: boolean;
  /** The counters of the records that the neighbour has, or null until it has reported them. */
  known: ReadonlyMap<MemberId, number> | null;
  /** The links and the records that the neighbour last reported, as a text that can be compared. */
  reported?: string;
};

/** Exchanges address records with neighbours, and tests whether this gateway is publicly reachable. */
export class PublicPeerService {
  readonly #modules: PublicPeerModules;
  readonly #neighbours = new Map<string, Neighbour>();
  readonly #own: OwnPublicAddress;
  /** When each member was dialled back at its request. This is kept across disconnections. */
  readonly #dialledAtMs = new Map<string, readonly number[]>();
  /** The public addresses that the router and the relays reported at the last check. */
  #outside = "";
  #isStopped = true;
  #cancel: Cancel = () => {};
  #cancelWatch: Cancel = () => {};
  #telling = 0;

  constructor(modules: PublicPeerModules) {
    this.#modules = modules;
    this.#own = new OwnPublicAddress(modules);
  }

  /** True if a neighbour has recently connected to this gateway from the internet. */
  get isPublicPeer(): boolean {
    return this.#own.isProven;
  }

  start(): void {
    const { publicPeerChannel: channel } = this.#modules.transport;
    if (channel === undefined) return;
    this.#isStopped = false;
    channel.serve((request) => this.#answer(channel, request));
    this.#wake(channel);
    this.#watchLinks(channel);
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancel();
    this.#cancelWatch();
  }

  #watchLinks(channel: PublicPeerChannel): void {
    this.#cancelWatch = onChangeTick(this.#modules.clock, LINKS_MS, () => {
      this.#watchLinks(channel);
      this.#tellLinks(channel);
    });
  }

  /** Tells the neighbours about changed links. A neighbour that is itself dead must not delay the others. */
  #tellLinks(channel: PublicPeerChannel): void {
    if (this.#isStopped) return;

    for (const peerId of this.#modules.peerPresence.listsDue()) {
      const { hasAnswered, askedAtMs } = this.#neighbour(peerId);
      if (this.#telling >= MAX_TOLD_AT_ONCE || (!hasAnswered && this.#nowMs() - askedAtMs < RETRY_MS))
        continue;
      this.#telling += 1;
      void this.#sendAddresses(channel, peerId, "")
        .catch((error: unknown) => this.#isStopped || this.#modules.onFault(error))
        .then(() => {
          this.#telling -= 1;
          if (this.#telling === MAX_TOLD_AT_ONCE - 1) this.#tellLinks(channel);
        });
    }
  }

  #wake(channel: PublicPeerChannel): void {
    if (this.#isStopped) return;
    this.#cancel = onChangeTick(this.#modules.clock, CHECK_MS, () => {
      this.#check(channel)
        .catch((error: unknown) => {
          if (!this.#isStopped) this.#modules.onFault(error);
        })
        .finally(() => this.#wake(channel));
    });
  }

  async #check(channel: PublicPeerChannel): Promise<void> {
    const outside = [this.#modules.openPort.opened?.by, ...this.#candidates(channel)].join();
    if (outside !== this.#outside) {
      this.#outside = outside;
      this.#own.forgetTries();
      this.#neighbours.clear();
    }
    const connected = this.#connected();
    for (const peerId of this.#neighbours.keys())
      if (!connected.includes(peerId)) this.#neighbours.delete(peerId);
    for (const peerId of connected)
      if (!this.#isStopped && this.#isDue(peerId)) await this.#sendAddresses(channel, peerId, "");
  }

  #connected(): readonly string[] {
    return this.#modules.transport.peers().flatMap((peer) => (peer.connected ? [peer.peerId] : []));
  }

  #isDue(peerId: string): boolean {
    const neighbour = this.#neighbours.get(peerId);
    if (neighbour === undefined) return true;
    if (this.#nowMs() - neighbour.askedAtMs >= PERIOD_MS) return true;
    return neighbour.known !== null && this.#newsFor(neighbour.known).length > 0;
  }

  async #sendAddresses(channel: PublicPeerChannel, peerId: string, callMeAt: string): Promise<void> {
    const neighbour = this.#neighbour(peerId);
    neighbour.askedAtMs = this.#nowMs();
    neighbour.hasAnswered = false;
    const news = this.#news(channel, peerId, callMeAt);
    const answer = await this.#ask(channel, peerId, news);
    if (answer === null || this.#isStopped) return;
    neighbour.hasAnswered = true;
    this.#modules.peerPresence.noteLists(peerId, news.connected, answer.connected);
    await this.#take(peerId, answer);
    // Mark the records as sent, so that a neighbour that rejects one does not get it repeatedly.
    neighbour.known = countersOf(news.records, neighbour.known ?? new Map());
    if (callMeAt !== "") return answer.dialBackAddress === callMeAt ? this.#own.prove(callMeAt) : undefined;
    for (const address of this.#candidates(channel, answer.seenHost))
      if (this.#own.takeTry(address, peerId)) await this.#sendAddresses(channel, peerId, address);
  }

  async #ask(
    channel: PublicPeerChannel,
    peerId: string,
    news: PublicPeerUpdate,
  ): Promise<PublicPeerUpdate | null> {
    try {
      const received = await channel.ask(peerId, encodePublicPeerUpdate(news, this.#roster), LIMITS);
      return this.#read(received, peerId);
    } catch (error) {
      // The peer has gone, or is busy.
      if (isAgentError(error)) return null;
      throw error;
    }
  }

  async #answer(channel: PublicPeerChannel, { peerId, bytes }: PeerRequest): Promise<Uint8Array | null> {
    const asked = this.#read(bytes, peerId);
    if (asked === null || this.#isStopped) return null;
    await this.#take(peerId, asked);
    const isCalled =
      asked.dialBackAddress !== "" && (await this.#dialBack(channel, peerId, asked.dialBackAddress));
    const news = this.#news(channel, peerId, isCalled ? asked.dialBackAddress : "");
    this.#modules.peerPresence.noteLists(peerId, news.connected, asked.connected);
    return encodePublicPeerUpdate(news, this.#roster);
  }

  #read(bytes: Uint8Array, peerId: string): PublicPeerUpdate | null {
    const read = readPublicPeerUpdate(bytes, this.#roster);
    if (read.kind === "accept") return read.value;
    this.#modules.refusals.note(read.code, "doors", this.#nameOf(peerId));
    return null;
  }

  /**
   * Dials a peer at the address that it asked for. Only public addresses are allowed, which the peer could
   * also announce in a record.
   */
  async #dialBack(channel: PublicPeerChannel, peerId: string, address: string): Promise<boolean> {
    if (!isPublicAddress(address)) {
      this.#modules.refusals.note("DOOR_ADDRESS_PRIVATE", "doors", this.#nameOf(peerId));
      return false;
    }
    const dials = (this.#dialledAtMs.get(peerId) ?? []).filter((atMs) => this.#nowMs() - atMs < PERIOD_MS);
    if (dials.length >= MAX_DIAL_BACKS) return false;
    this.#dialledAtMs.set(peerId, [...dials, this.#nowMs()]);
    return channel.tryDial(peerId, address);
  }

  #news(channel: PublicPeerChannel, peerId: string, callMeAt: string): PublicPeerUpdate {
    const records = this.#modules.addressBook.all();
    const seen = channel.seen(peerId);
    return {
      records: this.#newsFor(this.#neighbours.get(peerId)?.known ?? new Map()),
      known: countersOf(records),
      connected: this.#modules.peerPresence.ownList(),
      seenHost: seen?.host ?? "",
      dialledPort: seen?.dialledPort ?? 0,
      dialBackAddress: callMeAt,
    };
  }

  #newsFor(known: ReadonlyMap<MemberId, number>) {
    return this.#modules.addressBook
      .all()
      .filter(({ record }) => record.counter > (known.get(record.member) ?? -1))
      .slice(0, MAX_RECORDS);
  }

  async #take(peerId: string, news: PublicPeerUpdate): Promise<void> {
    const { addressBook, presence, clock, refusals, logger } = this.#modules;
    for (const signed of news.records) {
      const taken = addressBook.take(signed);
      const member = this.#nameOfMember(signed.record.member);
      if (taken.kind === "accept") logger.info("doors.moved", { member });
      else if (taken.code !== "DOOR_RECORD_OLD")
        refusals.note(taken.code, "doors", `${member}, from ${this.#nameOf(peerId)}`);
    }

    const neighbour = this.#neighbour(peerId);
    neighbour.known = countersOf(news.records, news.known);
    // Most round trips repeat the last one, and a large street has several a minute.
    const reported = [news.connected, ...neighbour.known].join();
    if (reported !== neighbour.reported) noteChange();
    neighbour.reported = reported;

    for (const member of news.connected)
      if (this.#roster.byId.has(member)) presence.note(member, clock.nowMs());

    // Only a direct call from outside proves that this gateway's port is open. A relayed or punched link says nothing
    // about it.
    const link = this.#modules.transport.peers().find((peer) => peer.peerId === peerId)?.link;
    const hasCalled =
      news.dialledPort !== 0 && link?.direction === "inbound" && !link.isRelayed && !link.isPunched;
    if (hasCalled && isPublicHost(news.seenHost))
      await this.#own.prove(addressAt(news.seenHost, news.dialledPort));
  }

  /**
   * Returns this gateway's public addresses according to the router, the relays and one neighbour
   * (`seenHost`).
   */
  #candidates(channel: PublicPeerChannel, seenHost = ""): readonly string[] {
    const { port } = channel;
    if (port === null) return [];
    const { opened } = this.#modules.openPort;
    return [opened?.ipv6Host ?? "", seenHost, ...channel.outsideHosts(), opened?.externalHost ?? ""]
      .filter(isPublicHost)
      .map((host) => addressAt(host, host.includes(":") ? port : (opened?.externalPort ?? port)));
  }

  #neighbour(peerId: string): Neighbour {
    const known = this.#neighbours.get(peerId);
    if (known !== undefined) return known;
    const neighbour: Neighbour = { askedAtMs: LONG_AGO, hasAnswered: false, known: null };
    this.#neighbours.set(peerId, neighbour);
    return neighbour;
  }

  get #roster(): Roster {
    return this.#modules.ledger.next.roster;
  }

  #nameOf(peerId: string): string {
    return this.#roster.members.find((member) => member.peerId === peerId)?.name ?? peerId;
  }

  #nameOfMember(member: MemberId): string {
    return this.#roster.byId.get(member)?.name ?? member;
  }

  #nowMs(): number {
    return this.#modules.clock.monotonicMs();
  }
}

function countersOf(
  records: readonly SignedPublicPeerRecord[],
  others: ReadonlyMap<MemberId, number> = new Map(),
): ReadonlyMap<MemberId, number> {
  const counters = new Map(others);
  for (const { record } of records)
    counters.set(record.member, Math.max(record.counter, counters.get(record.member) ?? 0));
  return counters;
}
