/**
 * Who may connect: gateways of the roster, proven by Noise, and nobody else.
 * libp2p allows whatever a hook is missing for, so every hook is set.
 */
import type { ConnectionGater, MultiaddrConnection } from "@libp2p/interface";
import type { Clock } from "../../../ports/clock.ts";
import { hostOf, isThroughRelay } from "../hosts.ts";
import { CONNECTIONS_PER_GATEWAY, STRANGER_CONNECTIONS_PER_SECOND } from "../limits.ts";
import { waitingRoom } from "./waitingRoom.ts";

/** Hosts whose attempts are counted at once; beyond them every unknown host is refused until the second is over. */
const MAX_COUNTED_HOSTS = 1024;
const SECOND_MS = 1000;

/** What the gater decides by. */
export type GaterOptions = {
  /** PeerIds of the other gateways. */
  readonly roster: { has(peerId: string): boolean };
  /** IP addresses in roster addresses: a whole street may come from one of them. */
  readonly hosts: ReadonlySet<string>;
  /** PeerIds of the configured relays: they are called, for relaying alone, and never let in. */
  readonly relays?: ReadonlySet<string>;
  readonly clock: Clock;
  /** @returns how many connections with that gateway are open, through relays or directly */
  readonly connectionsWith: (peerId: string, isRelayed: boolean) => number;
};

/**
 * Makes the gater of one gateway.
 *
 * @param options the roster and what it depends on
 * @returns all hooks of libp2p's gater; `true` denies, except in `filterMultiaddrForPeer`, where it allows
 */
export function rosterGater(options: GaterOptions): Required<ConnectionGater> {
  const isStranger = (peer: { toString(): string }) => !options.roster.has(peer.toString());
  const isRelay = (peer: { toString(): string }) => options.relays?.has(peer.toString()) === true;
  const isUnwanted = (peer: { toString(): string }) => isStranger(peer) && !isRelay(peer);
  // Each way by itself: two calls that crossed at a relay must not keep the direct one out.
  const isCrowded = (peer: { toString(): string }, { remoteAddr }: MultiaddrConnection) =>
    options.connectionsWith(peer.toString(), isThroughRelay(remoteAddr)) >= CONNECTIONS_PER_GATEWAY;
  const refusesHost = strangerLimiter(options);
  const waiting = waitingRoom();
  return {
    denyDialPeer: isUnwanted,
    denyDialMultiaddr: (address) => {
      const peerId = address.getComponents().findLast((component) => component.name === "p2p")?.value;
      return peerId === undefined || isUnwanted(peerId);
    },
    denyInboundConnection: (caller) => {
      // A configured relay has named such a caller, and it was found in the roster.
      if (!isThroughRelay(caller.remoteAddr) && refusesHost(caller)) return true;
      waiting.enter(caller);
      return false;
    },
    denyOutboundConnection: isUnwanted,
    denyInboundEncryptedConnection: (peer, caller) => {
      waiting.leave(caller);
      return isStranger(peer) || isCrowded(peer, caller);
    },
    denyOutboundEncryptedConnection: isUnwanted,
    denyInboundUpgradedConnection: isStranger,
    denyOutboundUpgradedConnection: isUnwanted,
    denyInboundRelayReservation: () => true,
    denyOutboundRelayedConnection: () => true,
    denyInboundRelayedConnection: (relay, peer) => !isRelay(relay) || isStranger(peer),
    filterMultiaddrForPeer: (peer) => !isUnwanted(peer),
  };
}

function strangerLimiter(options: GaterOptions): (connection: MultiaddrConnection) => boolean {
  const attempts = new Map<string, number>();
  let windowStartMs = options.clock.monotonicMs();
  return (connection) => {
    const host = hostOf(connection.remoteAddr);
    if (host === undefined) return true;
    if (isLoopback(host) || options.hosts.has(host)) return false;
    const nowMs = options.clock.monotonicMs();
    if (nowMs - windowStartMs >= SECOND_MS) {
      attempts.clear();
      windowStartMs = nowMs;
    }
    const count = (attempts.get(host) ?? 0) + 1;
    if (count === 1 && attempts.size >= MAX_COUNTED_HOSTS) return true;
    attempts.set(host, count);
    return count > STRANGER_CONNECTIONS_PER_SECOND;
  };
}

function isLoopback(host: string): boolean {
  return host === "::1" || host.startsWith("127.");
}
