/** Carries messages between the gateways of a run, including Byzantine changes, link faults and gossip forwarding. */

import type { Message } from "../../../agent/core/consensus/message.ts";
import type { Hash } from "../../../agent/core/hash.ts";
import type { Adversary } from "./adversary.ts";
import type { Checkers } from "./checkers.ts";
import type { Counts } from "./counts.ts";
import type { Draw } from "./draw.ts";
import type { Gateway } from "./gateway.ts";
import type { Said } from "./gatewayWorld.ts";
import type { SimNetwork } from "./network.ts";
import type { Outgoing } from "./outgoing.ts";
import { offendsOldestRelease } from "./rules/expectedRelease.ts";
import { NEWEST } from "./rules/rulesPlan.ts";
import { type Posted, posted } from "./rules/simReleases.ts";
import type { Scenario } from "./scenario.ts";
import { areLinked } from "./simLinks.ts";
import type { Timeline, TimelineEvent } from "./timeline.ts";

/** The dependencies of message delivery. */
export type TrafficModules = {
  readonly scenario: Scenario;
  readonly gateways: () => readonly Gateway[];
  /** Returns a gateway's member. A twin has the same member as its original. */
  readonly memberOf: (gateway: Gateway) => number;
  /** Distinguishes two gateways with one key. Returns null if the key runs only once. */
  readonly twinOf: (gateway: Gateway) => "original" | "twin" | null;
  readonly adversaries: ReadonlyMap<number, Adversary>;
  readonly network: SimNetwork;
  /** Returns true while the whole network is down. */
  readonly isSevered: () => boolean;
  /** The random stream that decides which messages leak between the twins' halves of the street. */
  readonly draw: Draw;
  readonly timeline: Timeline;
  readonly checkers: Checkers;
  readonly counts: Counts;
  readonly nowMs: () => number;
  readonly after: (delayMs: number, run: () => void) => void;
};

/** The share of a twin's messages that reach the other half of the street. */
const TWIN_LEAK_SHARE = 0.1;

/** Delivers the messages of one run. */
export class Traffic {
  readonly #modules: TrafficModules;
  /** As in gossipsub, each gateway forwards a message only once. It could otherwise circulate for ever. */
  readonly #forwarders = new WeakMap<Posted, Set<Gateway>>();

  constructor(modules: TrafficModules) {
    this.#modules = modules;
  }

  /** Publishes the message `said` from a gateway's honest code. `wire` is its encoding. */
  publish(from: Gateway, said: Said, wire: Uint8Array): void {
    const { checkers, counts } = this.#modules;
    checkers.sawSaid(from, said);
    checkers.sawPublished(from, said);
    if (said.channel === "readings") this.#note(from, { kind: "reading", signed: said.signed });
    else if (
      said.channel === "votes" &&
      said.message.kind === "proposal" &&
      said.message.justification?.prepared
    )
      counts.proposedAgain += 1;
    const outgoing = this.#adversaryAt(from)?.publish(from, said, wire);
    this.#send(from, outgoing ?? [{ said, wire, to: () => true }]);
  }

  /** Lets a Byzantine member answer a received message with its own votes. */
  heard(at: Gateway, message: Message): void {
    const adversary = this.#adversaryAt(at);
    if (adversary !== undefined) this.#send(at, adversary.heard(at, message));
  }

  /** Sends a message over the network, which may lose, duplicate or delay it. */
  carry(from: Gateway, to: Gateway, said: Said, wire: Uint8Array): void {
    this.#carry(from, to, said, this.#posted(from, said, wire));
  }

  #posted(from: Gateway, said: Said, wire: Uint8Array): Posted {
    const { scenario, checkers } = this.#modules;
    const plain = { channel: said.channel, bytes: wire };
    if (scenario.rules === null) return plain;
    if (said.channel === "votes" && said.message.kind === "proposal") checkers.releases.sawSaid(from, said);
    const adversary = this.#adversaryAt(from);
    // The production code encodes a vote anew, and no longer knows the voters of an old one that is replayed.
    const isOld = said.channel === "votes" && said.message.height < from.life.ledger.state.height;
    return adversary && (adversary.takesWrongTopic() || isOld) ? plain : posted(from, said, wire);
  }

  #carry(from: Gateway, to: Gateway, said: Said, wire: Posted): void {
    const { network, memberOf, nowMs, after } = this.#modules;
    const delays = this.#isLost(said) ? [] : network.delays(memberOf(from), memberOf(to), nowMs());
    if (said.channel === "votes") {
      const kind = delays.length === 0 ? "lost" : "sent";
      this.#note(from, { kind, message: said.message, to: to.options.name });
    }
    const { chainId } = from.context.roster;
    for (const delayMs of delays) after(delayMs, () => this.#deliver(from, to, said, wire, chainId));
  }

  /** Returns the delay of an answer, or undefined if it is lost. */
  delayMs(from: Gateway, to: Gateway): number | undefined {
    const { network, memberOf, nowMs } = this.#modules;
    return this.#talksTo(from, to) ? network.delays(memberOf(from), memberOf(to), nowMs())[0] : undefined;
  }

  /** Returns true while no message from one gateway reaches the other. */
  isCut(from: Gateway, to: Gateway): boolean {
    const { network, memberOf, nowMs } = this.#modules;
    return !this.#areLinked(from, to) || network.isCut(memberOf(from), memberOf(to), nowMs());
  }

  #adversaryAt(gateway: Gateway): Adversary | undefined {
    return this.#modules.adversaries.get(this.#modules.memberOf(gateway));
  }

  #send(from: Gateway, outgoing: readonly Outgoing[]): void {
    const { gateways, after } = this.#modules;
    for (const { said, wire: bytes, to, arrivesInMs } of outgoing) {
      const wire = this.#posted(from, said, bytes);
      for (const gateway of gateways()) {
        if (!to(gateway.options.place) || !this.#talksTo(from, gateway)) continue;
        if (arrivesInMs === undefined) this.#carry(from, gateway, said, wire);
        else after(arrivesInMs, () => this.#deliver(from, gateway, said, wire, from.context.roster.chainId));
      }
    }
  }

  /** Twins are one member. Each talks mostly to one half of the street, and never to the other twin. */
  #talksTo(from: Gateway, to: Gateway): boolean {
    const { memberOf, twinOf, draw } = this.#modules;
    if (memberOf(to) === memberOf(from) || !this.#areLinked(from, to)) return false;
    const twin = twinOf(from);
    if (twin === null) return true;
    return (to.options.place % 2 === 0) === (twin === "original") || draw.chance(TWIN_LEAK_SHARE);
  }

  /** Gateways in different epochs are not connected. */
  #areLinked(from: Gateway, to: Gateway): boolean {
    const { scenario, isSevered } = this.#modules;
    if (isSevered() || from.context.roster.chainId !== to.context.roster.chainId) return false;
    return scenario.roster === null || areLinked(from, to);
  }

  #isLost(said: Said): boolean {
    const { scenario, nowMs } = this.#modules;
    const { straggle, faultsEndMs } = scenario;
    return said.channel === "votes" && said.message.kind === straggle?.lost && nowMs() < faultsEndMs;
  }

  /**
   * Delivers a message. `chainId` identifies the epoch in which it was sent, because topics and message ids belong to
   * an epoch.
   */
  #deliver(from: Gateway, to: Gateway, said: Said, wire: Posted, chainId: Hash): void {
    if (!to.isUp || !this.#areLinked(from, to) || to.context.roster.chainId !== chainId) return;
    const { scenario, counts, checkers } = this.#modules;
    const edition = scenario.rules?.edition ?? NEWEST;
    // The first release does not subscribe to the topic of newer releases, and treats unreadable messages as
    // misbehaviour.
    const isOffence =
      edition < NEWEST && wire.channel !== "newer" && offendsOldestRelease(said, to.context, edition);
    if (isOffence && from.options.isSound)
      checkers.fault(`TOPIC: the oldest release blames ${from.options.name} for its ${said.channel}`);
    if (to.release === 0 && (isOffence || wire.channel === "newer")) return;
    counts.messages += 1;
    const verdict = to.receive(wire.channel, wire.bytes, from.options.name);
    const message = said.channel === "votes" ? said.message : null;
    if (verdict.kind === "accept") {
      if (isOffence || (scenario.mode === "censor" && message === null)) this.#forward(to, said, wire);
      else if (scenario.roster !== null) this.#passOn(from, to, said, wire);
      if (message !== null) this.#note(to, { kind: "taken", message, to: from.options.name });
      return;
    }
    counts.refusals += 1;
    const { code } = verdict;
    if (code === "READING_RANGE") counts["extremes refused"] += 1;
    this.#note(to, { kind: "refused", code, from: from.options.name, message });
    if (verdict.kind === "reject" && from.options.isSound && to.options.isSound)
      checkers.fault(`${to.options.name} blames sound ${from.options.name}: ${code} ${verdict.detail ?? ""}`);
  }

  #note(at: Gateway, event: TimelineEvent): void {
    this.#modules.timeline.note(this.#modules.nowMs(), at.options.name, event);
  }

  /** Gossip also forwards a message to gateways that do not accept its sender, or no longer do. */
  #passOn(from: Gateway, by: Gateway, said: Said, wire: Posted): void {
    const forwarders = this.#forwarders.get(wire) ?? new Set();
    if (forwarders.has(by)) return;
    this.#forwarders.set(wire, forwarders.add(by));
    for (const gateway of this.#modules.gateways())
      if (gateway !== by && gateway !== from && !this.#areLinked(from, gateway) && this.#talksTo(by, gateway))
        this.#carry(by, gateway, said, wire);
  }

  /** Gossip forwards an item when it first arrives. An honest sender has already sent it to every gateway. */
  #forward(from: Gateway, said: Said, wire: Posted): void {
    for (const gateway of this.#modules.gateways())
      if (from.options.isSound && gateway !== from) this.#carry(from, gateway, said, wire);
  }
}
