/** The roster in the form that the transport needs, with every peer id and address parsed once. */
import type { PeerId } from "@libp2p/interface";
import { peerIdFromString } from "@libp2p/peer-id";
import { type Multiaddr, multiaddr } from "@multiformats/multiaddr";
import type { RosterEntry } from "../../ports/transport.ts";
import { hostOf } from "./hosts.ts";
import type { RosterPeer } from "./links/linkKeeper.ts";
import { TransportError } from "./transportError.ts";

/**
 * Parses the entries of the other gateways. A given address may end in `/p2p/<peer id>`, and every returned
 * address does.
 *
 * @throws TransportError `TRANSPORT_PEER_ID`, `TRANSPORT_ADDRESS`
 */
export function parseRoster(selfPeerId: string, roster: readonly RosterEntry[]): readonly RosterPeer[] {
  const seen = new Set([selfPeerId]);
  return roster.map((entry) => {
    if (seen.has(entry.peerId) || !isPeerId(entry.peerId)) {
      throw new TransportError("TRANSPORT_PEER_ID", { peerId: entry.peerId });
    }
    seen.add(entry.peerId);
    return {
      peerId: entry.peerId,
      addresses: entry.addresses.map((text) => peerAddress(text, entry.peerId)),
    };
  });
}

/**
 * Like {@link parseRoster}, but skips invalid entries and addresses. Other gateways enrolled them, and one
 * bad entry must not cut this gateway off from the rest.
 */
export function usableRoster(selfPeerId: string, roster: readonly RosterEntry[]): readonly RosterPeer[] {
  const seen = new Set([selfPeerId]);
  return roster.flatMap(({ peerId, addresses: texts }) => {
    if (seen.has(peerId) || !isPeerId(peerId)) return [];
    seen.add(peerId);
    const unusable = texts.filter((text) => !isDialable(text, peerId));
    const addresses = texts
      .filter((text) => !unusable.includes(text))
      .map((text) => peerAddress(text, peerId));
    return { peerId, addresses, ...(unusable.length > 0 && { unusable }) };
  });
}

/**
 * Parses a multiaddress.
 *
 * @throws TransportError `TRANSPORT_ADDRESS`
 */
export function parseAddress(text: string): Multiaddr {
  try {
    return multiaddr(text);
  } catch (cause) {
    throw new TransportError("TRANSPORT_ADDRESS", { address: text }, cause);
  }
}

/**
 * The current set of other gateways. `peerIds` and `hosts` are updated in place, so a reference to them sees
 * every change.
 */
export type RosterMembers = {
  readonly peerIds: ReadonlyMap<string, PeerId>;
  /** The IP addresses that occur in their multiaddresses. */
  readonly hosts: ReadonlySet<string>;
  readonly list: () => readonly RosterPeer[];
  readonly nameOf: (peerId: string) => string | undefined;
  readonly set: (roster: readonly RosterPeer[], entries?: readonly RosterEntry[]) => void;
};

/** Returns an empty set of members. */
export function rosterMembers(): RosterMembers {
  const peerIds = new Map<string, PeerId>();
  const hosts = new Set<string>();
  let peers: readonly RosterPeer[] = [];
  let named: readonly RosterEntry[] = [];
  return {
    peerIds,
    hosts,
    list: () => peers,
    nameOf: (peerId) => named.find((entry) => entry.peerId === peerId)?.name,
    set: (roster, entries = []) => {
      peers = roster;
      named = entries;
      peerIds.clear();
      hosts.clear();
      for (const { peerId } of roster) peerIds.set(peerId, peerIdFromString(peerId));
      for (const host of hostsOf(roster)) hosts.add(host);
    },
  };
}

/** Returns every IP address that occurs in the gateways' multiaddresses. */
export function hostsOf(roster: readonly RosterPeer[]): ReadonlySet<string> {
  const hosts = roster.flatMap((peer) => peer.addresses.map(hostOf));
  return new Set(hosts.filter((host) => host !== undefined));
}

function peerAddress(text: string, peerId: string): Multiaddr {
  const address = parseAddress(text);
  const named = address.getComponents().findLast((component) => component.name === "p2p")?.value;
  if (named === undefined) return address.encapsulate(`/p2p/${peerId}`);
  if (named !== peerId) throw new TransportError("TRANSPORT_ADDRESS", { address: text, peerId });
  return address;
}

function isDialable(text: string, peerId: string): boolean {
  try {
    return peerAddress(text, peerId)
      .getComponents()
      .some(({ name }) => name === "tcp");
  } catch {
    return false;
  }
}

function isPeerId(text: string): boolean {
  try {
    return peerIdFromString(text).toString() === text;
  } catch {
    return false;
  }
}
