/** Builds the part of the status that describes the other gateways and the progress of the street. */

import type { RoutesView, StatusView } from "../../api/status.ts";
import { quorum } from "../../core/consensus/quorum.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import { type Height, type Round, type UnixMs, unixMs } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Transport } from "../../ports/transport.ts";
import type { Standstill } from "../consensus/standstill.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { AddressBook } from "../network/addressBook.ts";
import type { CatchUpReport } from "../network/catchUpReport.ts";
import type { NeighbourSearch } from "../network/neighbourSearch.ts";
import type { PeerPresence, PresentPeer } from "../network/peerPresence.ts";
import type { VotingRight } from "../voting/votingRight.ts";
import { isThroughOpenPort, type Reachability, reachView } from "./reachView.ts";
import { routesView } from "./routesView.ts";
import { settlementView } from "./settlementView.ts";
import { soleCarrier } from "./soleCarrier.ts";

/** The inputs of {@link streetStatus}. */
export type StreetFacts = {
  readonly context: LedgerContext;
  readonly enrolled: RosterMember;
  readonly ledger: Pick<LedgerService, "state" | "next">;
  readonly clock: Clock;
  readonly transport: Transport;
  readonly peerPresence: Pick<PeerPresence, "peers" | "listOf">;
  readonly addressBook: Pick<AddressBook, "all" | "addressesOf">;
  readonly catchUp: Pick<CatchUpReport, "progress">;
  readonly votingRight: Pick<VotingRight, "blockers">;
  readonly agreement: {
    readonly progress: () => {
      readonly height: Height;
      readonly round: Round;
      readonly sinceMs: UnixMs;
      readonly heightSinceMs: UnixMs;
    };
    readonly standstill: Pick<Standstill, "wait" | "waitedUntilMs">;
    /** Returns the number of votes cast since the agent started. */
    readonly votesCast: () => number;
    readonly supporters: () => readonly string[];
    readonly search: Pick<
      NeighbourSearch,
      "seemsAlone" | "hasOnlyWitnesses" | "lacksKnownBlocks" | "continueAlone"
    >;
    readonly reachability: () => Reachability;
  };
};

/** The street's part of the status, and the other gateways from which it was built. */
export type StreetStatus = Pick<StatusView, "voters" | "reach" | "settlement" | "sync"> & {
  readonly peers: readonly PresentPeer[];
};

/** Returns the state of the street as this gateway sees it now. */
export function streetStatus(facts: StreetFacts): StreetStatus {
  const { context, ledger, enrolled, clock, agreement } = facts;
  const peers = facts.peerPresence.peers();
  const total = ledger.next.voters.voters.length;
  const others = peers.filter(({ member, state }) => member.isVoter && state !== "away").length;
  const connected = others + Number(ledger.next.roster.byId.get(enrolled.id)?.isVoter === true);
  const { behindBy, source, sinceMs } = facts.catchUp.progress();

  // A street that waits for readings has its quorum back, so that time is no sign of a lost one.
  const { standstill } = agreement;
  const waitedAgoMs = clock.monotonicMs() - (standstill.waitedUntilMs ?? Number.NEGATIVE_INFINITY);
  const heightSinceMs = unixMs(
    Math.max(agreement.progress().heightSinceMs, Math.round(clock.nowMs() - waitedAgoMs)),
  );

  return {
    peers,
    voters: { total, quorum: quorum(total), connected },
    reach: reachOf(facts, peers, connected - quorum(total)),
    settlement: settlementView({
      context,
      state: ledger.state,
      heightSinceMs,
      behindBy,
      wait: standstill.wait(),
      nowMs: clock.nowMs(),
    }),
    sync: { behindBy, source, since: new Date(sinceMs).toISOString() },
  };
}

/** Returns the street's routes. It is not part of {@link streetStatus}, which the health check calls often. */
export function streetRoutes(facts: StreetFacts): RoutesView {
  const { enrolled, ledger, transport, peerPresence, addressBook } = facts;
  const links = new Map(transport.peers().map((peer) => [peer.peerId, peer.link]));
  const announced = new Set(addressBook.all().map(({ record }) => record.member));
  const present = peerPresence.peers();

  const others = present.map(({ member: { id, name, peerId }, state }) => ({
    name,
    isOnline: state !== "away",
    isPublic: announced.has(id),
    link: state === "connected" ? links.get(peerId) : null,
    links: peerPresence.listOf(peerId).flatMap((listed) => ledger.next.roster.byId.get(listed)?.name ?? []),
  }));
  const isCalled = others.some(({ link }) => link?.direction === "inbound" && isThroughOpenPort(link));
  const name = ledger.next.roster.byId.get(enrolled.id)?.name ?? enrolled.name;
  return routesView({
    self: { name, isPublic: isCalled || announced.has(enrolled.id) },
    others,
    expectsFarPeers: (transport.relays?.() ?? []).length > 0 || Boolean(transport.autoConnect?.()),
  });
}

/** Returns true if a gateway was online in this run or has a reading on the ledger, so that a route to it exists. */
export function hasTakenPart({ members }: LedgerState, { member, wasOnline }: PresentPeer): boolean {
  return wasOnline || (members.get(member.id)?.sequence ?? 0) > 0;
}

function reachOf(
  { transport, addressBook, agreement, ledger, enrolled, peerPresence }: StreetFacts,
  present: readonly PresentPeer[],
  spareVoters: number,
) {
  const { roster } = ledger.next;
  const nameOf = (peerId: string) => roster.members.find((one) => one.peerId === peerId)?.name ?? peerId;
  const away = new Map(present.flatMap((one) => (one.state === "away" ? [[one.member.peerId, one]] : [])));
  const peers = transport
    .peers()
    .map((peer) => (away.has(peer.peerId) ? { ...peer, connected: false } : peer));
  const direct = new Set(peers.flatMap(({ peerId, link }) => (link?.isRelayed === false ? [peerId] : [])));
  const others = addressBook
    .all()
    .filter(({ record }) => direct.has(roster.byId.get(record.member)?.peerId ?? ""));
  return reachView({
    peers,
    nameOf,
    reachability: agreement.reachability(),
    otherPublicPeers: others.filter(({ record }) => record.addresses.length > 0).length,
    relays: transport.relays?.() ?? [],
    announced: addressBook.addressesOf(enrolled.id),
    autoConnect: transport.autoConnect?.() ?? null,
    carrier: soleCarrier({ peers: present, listOf: (peerId) => peerPresence.listOf(peerId), spareVoters }),
    offline: [...away.keys()],
    isOutage: away.size > 0 && [...away.values()].every((one) => hasTakenPart(ledger.state, one)),
  });
}
