/** Finds the faults of the network and of the other gateways. */
import type { StatusView } from "../../api/status.ts";
import { CODES } from "../../codes/codes.ts";
import { causeText } from "../../core/notVotingText.ts";
import type { PresentPeer } from "../network/peerPresence.ts";
import { type FoundFault, fault, someOf } from "./fault.ts";

/** The inputs of {@link peerFaults}. */
export type PeerFacts = Pick<StatusView, "voters" | "reach"> & {
  readonly peers: readonly PresentPeer[];
  /** Returns true if a gateway has ever taken part in the street, so that its route is known to work. */
  readonly hasTakenPart: (peer: PresentPeer) => boolean;
  /** Returns the name of a gateway as people know it. */
  readonly shown: (name: string) => string;
  /** False if the computer has no network address. */
  readonly hasNetwork: boolean;
};

/** The inputs of {@link standstillAdvice}. */
export type StandstillFacts = Pick<PeerFacts, "peers" | "shown"> & {
  /** The faults of the other homes. */
  readonly otherHomes: readonly FoundFault[];
  /** True if this gateway cannot vote. */
  readonly isBlocked: boolean;
};

/** A DHCP lease or a Wi-Fi reconnection takes less than this. */
const NETWORK_MS = 12_000;
/** A relay is tried again at least once in this time, and so is an automatic connection. */
const RETRY_MS = 45_000;
/** The findings that are warnings, and how long each must last. The router is asked within seconds of a start. */
const WARNINGS: Readonly<Record<string, number>> = {
  REACH_READINGS_LATE: 0,
  REACH_NEW_ADDRESS: NETWORK_MS,
  REACH_PORT_CLOSED: NETWORK_MS,
  REACH_NO_IPV4: NETWORK_MS,
  REACH_DHT_AWAY: RETRY_MS,
  REACH_DHT_SMALL: RETRY_MS,
  REACH_RELAY_AWAY: RETRY_MS,
  REACH_RELAY_SILENT: RETRY_MS,
  REACH_RELAY_NEEDED: RETRY_MS,
};
/** These notes wait too, because the links of a street that starts come up one after another. */
const NOTES: Readonly<Record<string, number>> = { REACH_ONE_HOME: NETWORK_MS };
/** These findings explain why no neighbour can be reached through another router. */
const OWN_CAUSES = ["REACH_NO_IPV4", "REACH_DHT_AWAY", "REACH_DHT_SMALL"];
const OWN_SIDE =
  "check this gateway's network cable and its router; if they work, ask the neighbours whether their gateways are running, and whether an address has changed (see docs/guides/add-a-home.md#when-an-address-changes)";
const NEVER_REACHED =
  "check that its gateway is running and has joined the street; if it is behind another router, turn on automatic connections in both homes (see docs/guides/add-a-home.md#connect-homes-that-have-their-own-routers)";

/** Returns the faults, with causes before their effects. */
export function peerFaults(facts: PeerFacts): readonly FoundFault[] {
  const { peers, hasNetwork, shown } = facts;
  const isCutOff = peers.every(({ state }) => state === "away");
  const awaited = peers.filter(({ state, offlineMs }) => state === "away" && offlineMs === null);
  // Neighbours on the same computer need no network, so the fault counts only once none is online.
  const afterMs = isCutOff ? NETWORK_MS : Number.POSITIVE_INFINITY;
  const says = `Waiting for ${someOf(awaited.map(({ member }) => shown(member.name)))} to connect.`;
  return [
    ...(hasNetwork ? [] : [fault("NETWORK_DOWN", peers.length === 0 ? "warning" : "error", { afterMs })]),
    ...quorumFaults(facts, isCutOff),
    ...peers.flatMap((peer) => offlineFaults(facts, peer, isCutOff)),
    ...(awaited.length > 0 ? [fault("PEERS_CONNECTING", "info", { says })] : []),
    ...routeFaults(facts, awaited.length > 0),
  ];
}

/** Returns the advice for a standstill. It names each voter that is known not to vote, with its cause. */
export function standstillAdvice({ peers, otherHomes, shown, isBlocked }: StandstillFacts): string {
  const causeOf = ({ member, offlineMs }: PresentPeer): string | null => {
    if (offlineMs !== null) return "offline";
    const found = (wanted: string) =>
      otherHomes.find(({ code, subject }) => code === wanted && subject === member.name);
    if (found("NEIGHBOUR_CLOCK_WRONG")) return "its clock is wrong";
    const notVoting = found("NEIGHBOUR_NOT_VOTING");
    return notVoting ? causeText(notVoting.blocker) : null;
  };
  const others = peers.flatMap((peer) => {
    const cause = peer.member.isVoter ? causeOf(peer) : null;
    return cause === null ? [] : `${shown(peer.member.name)} (${cause})`;
  });

  const names = [...(isBlocked ? ["this gateway"] : []), ...others];
  if (names.length === 0) return CODES.LEDGER_STANDS.next;
  return `settlement needs a quorum, so restore the vote of ${someOf(names)}; the meters are still being read`;
}

function quorumFaults({ peers, voters, shown }: PeerFacts, isCutOff: boolean): readonly FoundFault[] {
  const { total, quorum, connected } = voters;
  const offline = peers.filter(({ member, offlineMs }) => member.isVoter && offlineMs !== null);
  // A voter that may be restarting is not counted as lost yet.
  const awaited =
    peers.filter(({ member, state }) => member.isVoter && state === "away").length - offline.length;
  if (connected + awaited >= quorum) return [];
  const names = someOf(offline.map(({ member }) => shown(member.name)));
  return [
    fault("PEERS_TOO_FEW", "error", {
      says: `Nothing can be settled: ${connected} of ${total} gateways online (${quorum} needed).`,
      next: isCutOff
        ? OWN_SIDE
        : `bring ${names} back online; the meters are still read, and settlement then catches up`,
      lastedMs: offline.length === 0 ? 0 : Math.min(...offline.map(({ offlineMs }) => offlineMs ?? 0)),
    }),
  ];
}

function offlineFaults(facts: PeerFacts, peer: PresentPeer, isCutOff: boolean): readonly FoundFault[] {
  const { member, offlineMs } = peer;
  if (offlineMs === null) return [];
  const isNew = !facts.hasTakenPart(peer) && facts.hasNetwork;
  const ownCause = facts.reach?.find(({ code }) => OWN_CAUSES.includes(code));
  const advice = isNew ? (ownCause?.next ?? NEVER_REACHED) : isCutOff ? OWN_SIDE : null;
  return [
    fault("PEER_OFFLINE", "warning", {
      subject: member.name,
      says: `${facts.shown(member.name)} is offline.`,
      lastedMs: offlineMs,
      ...(advice !== null && { next: advice }),
    }),
  ];
}

/** Returns the advice about routes. Most of it is for a street that works but could be more robust. */
function routeFaults({ reach = [] }: PeerFacts, isConnecting: boolean): readonly FoundFault[] {
  return reach.flatMap(({ code, says, next, subject = null }): readonly FoundFault[] => {
    if (next === null) return [];
    const found = { code, part: "neighbours", subject, says, next } as const;
    const afterMs = WARNINGS[code];
    if (afterMs !== undefined) return [{ ...found, severity: "warning", ...(afterMs > 0 && { afterMs }) }];
    return isConnecting
      ? []
      : [{ ...found, severity: "info", ...(code in NOTES && { afterMs: NOTES[code] }) }];
  });
}
