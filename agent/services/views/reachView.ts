/**
 * Describes how this gateway and its neighbours reach each other. The terminal, the web UI and `edso doctor`
 * all show these messages.
 */
import type { ReachView } from "../../api/status.ts";
import { CODES, type Code } from "../../codes/codes.ts";
import { OBSTACLE_CODES } from "../../codes/health.ts";
import { addressAt, isPublicHost } from "../../core/membership/publicAddress.ts";
import type { OpenedPort } from "../../ports/router.ts";
import type { AutoConnectStatus, PeerLink, PeerStatus, RelayStatus } from "../../ports/transport.ts";

/** What a gateway knows about its own reachability. */
export type Reachability = {
  /** True if a neighbour has connected to this gateway from the internet. */
  readonly isProven: boolean;
  /** The port that the router reports as open, or null. */
  readonly opened: OpenedPort | null;
  readonly isRouterAsked?: boolean;
  /** The port on which this gateway listens. */
  readonly port?: number | null;
  readonly areReadingsLate?: boolean;
};

/** The inputs of the reachability messages. */
export type ReachFacts = {
  readonly peers: readonly PeerStatus[];
  /** Returns a neighbour's display name. */
  readonly nameOf: (peerId: string) => string;
  readonly reachability: Reachability;
  readonly relays: readonly RelayStatus[];
  /** The number of other members that are directly connected and have announced a public address. */
  readonly otherPublicPeers: number;
  /** The public addresses that this gateway last announced. */
  readonly announced?: readonly string[];
  /** Null or absent if automatic connections are off. */
  readonly autoConnect?: AutoConnectStatus | null;
  /** The peer id of the neighbour through which alone this gateway reaches a quorum. */
  readonly carrier?: string | null;
  /** The peer ids of the gateways that are offline. */
  readonly offline?: readonly string[];
  /** True if gateways are offline, and all of them have taken part before. The street's set-up is then not at fault. */
  readonly isOutage?: boolean;
};

/** A street of at least this size can split if its only publicly reachable gateway fails. */
const MIN_GATEWAYS_FOR_WARNING = 3;
/** A single attempt at an automatic connection often fails between routers that do allow one. */
const MIN_FAILED_ATTEMPTS = 3;

/** Returns the reachability messages, most important first. A street with a single gateway has none. */
export function reachView(facts: ReachFacts): readonly ReachView[] {
  if (facts.peers.length === 0) return [];
  const late = facts.reachability.areReadingsLate ? [withAdvice("REACH_READINGS_LATE")] : [];
  const causes = [...strandedView(facts), ...autoConnectView(facts)];

  // General advice on routers would hide a cause that is known, and does not help a neighbour that is switched off.
  const routes = [...linkView(facts), ...routerView(facts)];
  const isAdvised = !facts.isOutage && causes.length === 0;
  const advised = isAdvised ? routes : routes.slice(0, 1).map((one) => ({ ...one, next: null }));
  return [...causes, ...advised, ...carrierView(facts), ...relayView(facts), ...late];
}

/** Returns true if the side that accepted a link has an open port. */
export function isThroughOpenPort({ isOnLan, isRelayed, isPunched }: PeerLink): boolean {
  return !isOnLan && !isRelayed && !isPunched;
}

function linkView(facts: ReachFacts): readonly ReachView[] {
  const { peers, otherPublicPeers } = facts;
  const connected = peers.filter((peer) => peer.connected);
  if (connected.length === 0) return [withAdvice("REACH_NOBODY")];
  const isOnly = otherPublicPeers + workingRelays(facts) === 0 && peers.length > 1 && !facts.autoConnect;
  if (isPublicPeer(facts))
    return isOnly ? [says("REACH_OPEN"), singleRouteWarning("this gateway")] : [says("REACH_OPEN")];
  const far = connected.filter(({ link }) => link?.isOnLan === false);
  if (connected.length === peers.length && !far.some(({ link }) => link?.isRelayed))
    return [says("REACH_ALL")];
  return far.length === 0 ? [withAdvice("REACH_NEAR")] : throughOthers(far, facts);
}

function isPublicPeer({ peers, reachability }: ReachFacts): boolean {
  const isCaller = ({ connected, link }: PeerStatus) =>
    connected && link?.direction === "inbound" && isThroughOpenPort(link);
  return reachability.isProven || peers.some(isCaller);
}

function workingRelays({ relays }: ReachFacts): number {
  return relays.filter(({ hasPlace, isSilent }) => hasPlace && !isSilent).length;
}

/**
 * Explains why opening a port has not made this gateway publicly reachable. A street on one LAN does not need
 * that.
 */
function routerView(facts: ReachFacts): readonly ReachView[] {
  if (isPublicPeer(facts) || facts.peers.every(({ link }) => link?.isOnLan)) return [];
  const { opened, isRouterAsked } = facts.reachability;
  if (opened === null) return isRouterAsked ? [withAdvice("REACH_PORT_REFUSED")] : [];
  return [withAdvice(isShared(opened) ? "REACH_SHARED_ADDRESS" : "REACH_PORT_SILENT")];
}

/** Says what has become of this gateway's open port, while neighbours are offline and no link leaves its network. */
function strandedView(facts: ReachFacts): readonly ReachView[] {
  const { peers, announced = [], offline = [], isOutage } = facts;
  const { opened, isRouterAsked, port } = facts.reachability;
  const links = peers.flatMap(({ connected, link }) => (connected ? [link] : []));
  if (!isRouterAsked || offline.length === 0 || links.some((link) => link?.isOnLan === false)) return [];

  // A street on one LAN needs no port, and a street that has never worked gets the general advice.
  if (announced.length === 0 && (links.length > 0 || !isOutage)) return [];
  if (opened === null) return [withAdvice(announced.length > 0 ? "REACH_PORT_CLOSED" : "REACH_PORT_REFUSED")];
  if (isShared(opened)) return [withAdvice("REACH_SHARED_ADDRESS")];

  const { externalHost, externalPort, ipv6Host } = opened;
  const hasIpv4 = externalHost !== null && isPublicHost(externalHost);
  const host = hasIpv4 ? externalHost : ipv6Host;
  const outsidePort = hasIpv4 ? externalPort : (port ?? externalPort);
  if (host === undefined || announced.includes(addressAt(host, outsidePort))) return [];

  const subject = `${hasIpv4 ? host : `[${host}]`}:${outsidePort}`;
  const text = `This home's public address is now ${subject}, and the neighbours do not know it.`;
  return [{ ...withAdvice("REACH_NEW_ADDRESS", text), subject }];
}

function isShared({ externalHost, ipv6Host }: OpenedPort): boolean {
  return externalHost !== null && !isPublicHost(externalHost) && ipv6Host === undefined;
}

/** Says why automatic connections do not reach the gateways that are offline. */
function autoConnectView({ autoConnect, offline = [], nameOf }: ReachFacts): readonly ReachView[] {
  if (!autoConnect || offline.length === 0) return [];
  if (autoConnect.obstacle) return [withAdvice(OBSTACLE_CODES[autoConnect.obstacle])];
  if (autoConnect.dht === "unreachable" || autoConnect.dht === "no-nodes")
    return [withAdvice("REACH_DHT_AWAY")];

  // Such a gateway is running, because it was found, and no third home forwards its messages.
  const blocked = autoConnect.failures.filter(
    ({ peerId, reason, attempts }) =>
      offline.includes(peerId) &&
      (reason === "both-symmetric" || (reason === "failed" && attempts >= MIN_FAILED_ATTEMPTS)),
  );
  if (blocked.length === 0) return [];
  const names = listed(blocked.map(({ peerId }) => nameOf(peerId)));
  return [withAdvice("REACH_RELAY_NEEDED", `The routers allow no automatic connection with ${names}.`)];
}

/** Without automatic connections, `REACH_ONE_DOOR` says this. A relay can replace a home that fails. */
function carrierView(facts: ReachFacts): readonly ReachView[] {
  const { autoConnect, carrier, nameOf } = facts;
  if (!autoConnect || !carrier || workingRelays(facts) > 0) return [];
  const subject = nameOf(carrier);
  const text = `All traffic depends on ${subject}: this gateway reaches enough voters only through that home.`;
  return [{ ...withAdvice("REACH_ONE_HOME", text), subject }];
}

/**
 * Reports failing relays. One that responds but forwards nothing looks as if it works, and is worse than
 * none.
 */
function relayView({ relays }: ReachFacts): readonly ReachView[] {
  return relays.flatMap(({ address, hasPlace, isSilent }): readonly ReachView[] => {
    if (hasPlace && !isSilent) return [];
    return hasPlace
      ? [withAdvice("REACH_RELAY_SILENT", `The relay ${address} responds, but is not forwarding traffic.`)]
      : [withAdvice("REACH_RELAY_AWAY", `The relay ${address} is not accepting this gateway.`)];
  });
}

function throughOthers(far: readonly PeerStatus[], facts: ReachFacts): readonly ReachView[] {
  const { peers, nameOf } = facts;
  const publicPeers = far.filter(({ link }) => link?.isRelayed === false).map(({ peerId }) => nameOf(peerId));
  const routes = [...publicPeers, ...(publicPeers.length < far.length ? ["the relay"] : [])];
  const through = says(
    "REACH_THROUGH",
    `This gateway ${facts.autoConnect ? "has no open port" : "cannot be reached from the internet"}, so it communicates through ${listed(routes)}.`,
  );
  const [only] = routes;
  if (
    facts.autoConnect ||
    routes.length > 1 ||
    publicPeers.length + workingRelays(facts) > 1 ||
    peers.length + 1 < MIN_GATEWAYS_FOR_WARNING ||
    only === undefined
  )
    return [through];
  return [through, singleRouteWarning(only)];
}

function singleRouteWarning(only: string): ReachView {
  return withAdvice(
    "REACH_ONE_DOOR",
    `All traffic depends on ${only}: nothing else in the street can be reached from the internet.`,
  );
}

function withAdvice(code: Code, text = CODES[code].what): ReachView {
  return { code, says: text, next: CODES[code].next };
}

function says(code: Code, text = CODES[code].what): ReachView {
  return { code, says: text, next: null };
}

function listed(names: readonly string[]): string {
  const last = names.at(-1) ?? "";
  return names.length < 2 ? last : `${names.slice(0, -1).join(", ")} and ${last}`;
}
