/** How this gateway and its neighbours reach each other, in the words that terminal, page and doctor all use. */
import type { ReachView } from "../../api/status.ts";
import { isPublicHost } from "../../core/membership/publicAddress.ts";
import type { OpenedPort } from "../../ports/router.ts";
import type { PeerStatus, RelayStatus } from "../../ports/transport.ts";

/** What a gateway knows of its own ways. */
export type DoorState = {
  /** A neighbour has called this gateway from outside. */
  readonly isProven: boolean;
  /** What the router says it has opened; null for nothing. */
  readonly opened: OpenedPort | null;
  readonly isRouterAsked?: boolean;
  readonly areReadingsLate?: boolean;
};

/** What it is told from. */
export type ReachFacts = {
  readonly peers: readonly PeerStatus[];
  /** @returns the neighbour's name, for people */
  readonly nameOf: (peerId: string) => string;
  readonly door: DoorState;
  readonly relays: readonly RelayStatus[];
  /** Other members that are connected and say where they can be called. */
  readonly otherDoors: number;
};

/** From here on a street can fall apart without its only door. */
const FEWEST_WITH_DOOR = 3;
const HOW = "docs/routers.md says how";

/** @param facts of one moment @returns the most important first; nothing in a street of one */
export function reachView(facts: ReachFacts): readonly ReachView[] {
  if (facts.peers.length === 0) return [];
  const late = facts.door.areReadingsLate ? [READINGS_LATE] : [];
  return [...linkView(facts), ...routerView(facts), ...relayView(facts), ...late];
}

function linkView(facts: ReachFacts): readonly ReachView[] {
  const { peers, otherDoors } = facts;
  const connected = peers.filter((peer) => peer.connected);
  if (connected.length === 0) return [NOBODY];
  const isOnly = otherDoors + workingRelays(facts) === 0 && peers.length > 1;
  if (isDoor(facts)) return isOnly ? [OPEN, ONLY_DOOR] : [OPEN];
  const far = connected.filter(({ link }) => link?.isNear === false);
  if (connected.length === peers.length && !far.some(({ link }) => link?.isRelayed))
    return [says("REACH_ALL", "This gateway is connected with every neighbour.")];
  return far.length === 0 ? [NEAR_ONLY] : throughOthers(far, facts);
}

function isDoor({ peers, door }: ReachFacts): boolean {
  const isCaller = ({ connected, link }: PeerStatus) =>
    connected && link?.direction === "inbound" && !link.isNear && !link.isRelayed;
  return door.isProven || peers.some(isCaller);
}

function workingRelays({ relays }: ReachFacts): number {
  return relays.filter(({ hasPlace, isSilent }) => hasPlace && !isSilent).length;
}

/** Why the owner's yes has made no door; a street on one network needs none. */
function routerView(facts: ReachFacts): readonly ReachView[] {
  const { opened, isRouterAsked } = facts.door;
  if (isDoor(facts) || facts.peers.every(({ link }) => link?.isNear)) return [];
  if (opened === null) return isRouterAsked ? [PORT_REFUSED] : [];
  const { externalHost, ipv6Host } = opened;
  const isShared = externalHost !== null && !isPublicHost(externalHost) && ipv6Host === undefined;
  return [isShared ? SHARED_ADDRESS : PORT_SILENT];
}

/** A relay that is there and passes nothing on is worse than none, and looks like one that works. */
function relayView({ relays }: ReachFacts): readonly ReachView[] {
  return relays.flatMap(({ address, hasPlace, isSilent }): readonly ReachView[] => {
    if (hasPlace && !isSilent) return [];
    const next = `ask whoever runs it, or name another relay: ${HOW}`;
    return hasPlace
      ? [{ code: "REACH_RELAY_SILENT", says: `The relay ${address} answers, but passes nothing on.`, next }]
      : [{ code: "REACH_RELAY_AWAY", says: `The relay ${address} does not let this gateway in.`, next }];
  });
}

const NOBODY: ReachView = {
  code: "REACH_NOBODY",
  says: "This gateway reaches no neighbour.",
  next: `check its internet connection; where no home of the street can be called from outside, one has to allow a port, or the street needs a relay: ${HOW}`,
};

const OPEN: ReachView = {
  code: "REACH_OPEN",
  says: "Neighbours can reach this gateway from outside.",
  next: null,
};

const ONLY_DOOR: ReachView = {
  code: "REACH_ONE_DOOR",
  says: "Without this gateway the street waits: nothing else in it can be reached from outside.",
  next: `one more home should allow a port: ${HOW}`,
};

const PORT_SILENT: ReachView = {
  code: "REACH_PORT_SILENT",
  says: "The router says the port is open, but no neighbour came through.",
  next: `look into the router whether port and firewall are open: ${HOW}`,
};

const PORT_REFUSED: ReachView = {
  code: "REACH_PORT_REFUSED",
  says: "The router was asked to open a port, and has not.",
  next: `allow it in the router for this device; behind a second router another home has to be the door: ${HOW}`,
};

const READINGS_LATE: ReachView = {
  code: "REACH_READINGS_LATE",
  says: "The last blocks lack this gateway's readings: they reach the street late or never.",
  next: `check its clock; else the street needs another door or relay: ${HOW}`,
};

const SHARED_ADDRESS: ReachView = {
  code: "REACH_SHARED_ADDRESS",
  says: "The router opens its port, but has no address of its own outside: another router stands before it.",
  next: `nothing here helps; another home has to be the door: ${HOW}`,
};

const NEAR_ONLY: ReachView = {
  code: "REACH_NEAR",
  says: "This gateway reaches neighbours on its own network only.",
  next: `one home of the street has to allow a port, or the street needs a relay: ${HOW}`,
};

function throughOthers(far: readonly PeerStatus[], facts: ReachFacts): readonly ReachView[] {
  const { peers, nameOf } = facts;
  const doors = far.filter(({ link }) => link?.isRelayed === false).map(({ peerId }) => nameOf(peerId));
  const ways = [...doors, ...(doors.length < far.length ? ["the relay"] : [])];
  const through = says(
    "REACH_THROUGH",
    `Nobody outside can reach this gateway; it talks through ${listed(ways)}.`,
  );
  const [only] = ways;
  if (
    ways.length > 1 ||
    doors.length + workingRelays(facts) > 1 ||
    peers.length + 1 < FEWEST_WITH_DOOR ||
    only === undefined
  )
    return [through];
  const text = `Without ${only} the street waits: nothing else in it can be reached from outside.`;
  return [through, { code: "REACH_ONE_DOOR", says: text, next: `one more home should allow a port: ${HOW}` }];
}

function says(code: string, text: string): ReachView {
  return { code, says: text, next: null };
}

function listed(names: readonly string[]): string {
  const last = names.at(-1) ?? "";
  return names.length < 2 ? last : `${names.slice(0, -1).join(", ")} and ${last}`;
}
