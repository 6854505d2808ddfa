/**
 * Finds the members of a street by multicast DNS. A gateway sends one SRV question for each member that it is
 * missing, and only that member answers. When all gateways are connected, nothing is sent.
 *
 * @source RFC 6762 §5.2, §6
 */

import { createHash } from "node:crypto";
import { networkInterfaces } from "node:os";
import { Bonjour } from "bonjour-service";
import { backOff } from "../../base/backOff.ts";
import { onChangeTick } from "../../base/ticks.ts";
import { addressAt } from "../../core/membership/publicAddress.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Lan, LanSearch } from "../../ports/lan.ts";
import { type MdnsAnswer, portOf } from "./waitingGateways.ts";

/** Time between two checks for missing members. Their enrolled addresses have been tried by then. */
const CHECK_MS = 4_000;
/**
 * Maximum time between two queries, which is reached for members on other networks. A member that starts on
 * this network sends its own query.
 */
const MAX_PAUSE_MS = 900_000;
/** The number of questions that fit into one Ethernet frame. */
const QUESTIONS_A_PACKET = 24;
const ANSWER_GAP_MS = 1_000;
const TTL_SECONDS = 120;
/** @source RFC 1918 §3 */
const PRIVATE_HOST = /^(10|172\.(1[6-9]|2\d|3[01])|192\.168)\./;
const LOOPBACK_HOST = /^127\./;
/** @source RFC 6762 §3 */
const MDNS_GROUP = "224.0.0.251";

type Question = { readonly name: string; readonly type: string };
type Packet = MdnsAnswer & { readonly questions?: readonly Question[] };

/** The part of the library's socket that is used here. The library's types do not declare it. */
export type SearchSocket = {
  on(event: string, listener: (packet: Packet, from: { readonly address: string }) => void): void;
  query(packet: Packet): void;
  respond(packet: Packet): void;
  destroy(): void;
};

/** The address that a gateway listens on. The host is an IPv4 address, or 0.0.0.0 for all of them. */
export type Listening = { readonly host: string; readonly port: number };

/** A search, together with the local addresses that it runs on. */
export type PlacedSearch = LanSearch & Listening & { readonly ownHosts: () => readonly string[] };

/**
 * Returns the LAN of this gateway's listening address. For 0.0.0.0, that is the network of the default route.
 * For a loopback address, no packet leaves the machine.
 *
 * @param onFault receives network errors
 */
export function mdnsLan(listening: Listening, clock: Clock, onFault: (error: unknown) => void): Lan {
  // These options are passed to the underlying library.
  const options: object = listening.host === "0.0.0.0" ? {} : { interface: listening.host, bind: MDNS_GROUP };
  return (search) => {
    const { mdns } = (new Bonjour(options, onFault) as unknown as { server: { mdns: SearchSocket } }).server;
    mdns.on("error", onFault);
    const members = new MemberSearch({ ...search, ...listening, ownHosts }, mdns, clock);
    members.start();
    return () => members.stop();
  };
}

/** Queries for missing members and answers queries for this gateway. It owns the socket. */
export class MemberSearch {
  readonly #search: PlacedSearch;
  readonly #socket: SearchSocket;
  readonly #clock: Clock;
  /** The peer ids of unanswered questions, by DNS name. Only one response is accepted for each question. */
  #open = new Map<unknown, string>();
  #wanted: ReadonlySet<string> = new Set();
  #ownHosts: readonly string[] = [];
  #retries = 0;
  #askAtMs = 0;
  #answerAtMs = 0;
  #cancel: Cancel = () => {};

  constructor(search: PlacedSearch, socket: SearchSocket, clock: Clock) {
    this.#search = search;
    this.#socket = socket;
    this.#clock = clock;
  }

  start(): void {
    const name = memberServiceName(this.#search.selfPeerId);
    const lanHost = LOOPBACK_HOST.test(this.#search.host) ? LOOPBACK_HOST : PRIVATE_HOST;
    this.#ownHosts = this.#search.ownHosts();
    this.#socket.on("query", ({ questions = [] }, { address }) => {
      if (lanHost.test(address) && questions.some((question) => question.name === name)) this.#answer(name);
    });
    this.#socket.on("response", (packet, { address }) => {
      if (lanHost.test(address)) this.#onResponse(packet, address);
    });
    this.#cancel = this.#clock.after(CHECK_MS, () => this.#check());
  }

  stop(): void {
    this.#cancel();
    this.#socket.destroy();
  }

  #check(): void {
    this.#cancel = onChangeTick(this.#clock, CHECK_MS, () => this.#check());
    this.#noteMove();
    const wanted = this.#search.wanted();
    const hasLostOne = wanted.some((peerId) => !this.#wanted.has(peerId));
    this.#wanted = new Set(wanted);
    if (!hasLostOne && this.#clock.monotonicMs() < this.#askAtMs) return;
    this.#retries = hasLostOne ? 0 : this.#retries + 1;
    this.#askAtMs = this.#clock.monotonicMs() + backOff(this.#retries, CHECK_MS, MAX_PAUSE_MS);
    this.#open = new Map(wanted.map((peerId) => [memberServiceName(peerId), peerId]));
    const questions = wanted.map((peerId) => ({ name: memberServiceName(peerId), type: "SRV" }));
    while (questions.length > 0) this.#socket.query({ questions: questions.splice(0, QUESTIONS_A_PACKET) });
  }

  /**
   * Restarts the search when the local addresses change, however far it had backed off on the previous
   * network.
   */
  #noteMove(): void {
    const before = this.#ownHosts;
    const now = this.#search.ownHosts();
    if (before.join() === now.join()) return;
    this.#ownHosts = now;
    this.#wanted = new Set();
    this.#search.onMoved(before.filter((host) => !now.includes(host)));
  }

  #answer(name: string): void {
    if (this.#clock.monotonicMs() < this.#answerAtMs) return;
    this.#answerAtMs = this.#clock.monotonicMs() + ANSWER_GAP_MS;
    const data = { port: this.#search.port, target: name };
    this.#socket.respond({ answers: [{ name, type: "SRV", ttl: TTL_SECONDS, data }] });
  }

  /**
   * Handles a response. Only the sender's own address is dialled, so a response cannot make this gateway dial
   * a third party.
   */
  #onResponse({ answers = [] }: Packet, host: string): void {
    for (const { name, data } of answers) {
      const peerId = this.#open.get(name);
      const port = portOf(data);
      if (peerId === undefined || port === null) continue;
      this.#open.delete(name);
      this.#search.onFound(peerId, addressAt(host, port));
    }
  }
}

function ownHosts(): readonly string[] {
  const all = Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);
  return all.flatMap(({ family, address }) => (family === "IPv4" ? address : []));
}

function memberServiceName(peerId: string): string {
  return `${createHash("sha256").update(peerId).digest("hex").slice(0, 16)}._edso-member._tcp.local`;
}
