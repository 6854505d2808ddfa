/** How this gateway and its neighbours reach each other, in the words that terminal, page and doctor all use. */
import type { ReachView } from "../../api/status.ts";
import { isPublicHost } from "../../core/membership/publicAddress.ts";
import type { OpenedPort } from "../../ports/router.ts";
import type { PeerStatus, RelayStatus } from "../../ports/transport.ts";

/** What it is told from. */
export type ReachFacts = {
  readonly peers: readonly PeerStatus[];
  /** @returns the neighbour's name, for people */
  readonly nameOf: (peerId: string) => string;
  readonly door: {
    /** A neighbour has called this gateway from outside. */
    readonly isProven: boolean;
    readonly opened: OpenedPort | null;
  };
  readonly relays: readonly RelayStatus[];
  /** Other members that say where they can be called. */
  readonly otherDoors: number;
};

/** From here on a street can fall apart without its only door. */
const FEWEST_WITH_DOOR = 3;
const HOW = "docs/routers.md says how";

/** @param facts of one moment @returns the most important first; nothing in a street of one */
export function reachView(facts: ReachFacts): readonly ReachView[] {
  return facts.peers.length === 0 ? [] : [...linkView(facts), ...relayView(facts)];
}

function linkView({ peers, nameOf, door, otherDoors }: ReachFacts): readonly ReachView[] {
  const connected = peers.filter((peer) => peer.connected);
  if (connected.length === 0) return [NOBODY];
  const far = connected.filter(({ link }) => link !== undefined && link !== null && !link.isNear);
  const isCalled = far.some(({ link }) => link?.direction === "inbound" && !link.isRelayed);
  if (door.isProven || isCalled) return [OPEN, ...(otherDoors === 0 && peers.length > 1 ? [ONLY_DOOR] : [])];
  if (connected.length === peers.length && !far.some(({ link }) => link?.isRelayed))
    return [says("REACH_ALL", "This gateway is connected with every neighbour.")];
  const others = far.length === 0 ? [NEAR_ONLY] : throughOthers(far, peers.length + 1, nameOf);
  if (door.opened === null) return others;
  const { externalHost } = door.opened;
  return [...others, externalHost === null || isPublicHost(externalHost) ? PORT_SILENT : SHARED_ADDRESS];
}

/** A relay that is there and passes nothing on is worse than none, and looks like one that works. */
function relayView({ peers, relays }: ReachFacts): readonly ReachView[] {
  const isNobodyReached = !peers.some(({ connected }) => connected);
  return relays.flatMap(({ address, hasPlace }): readonly ReachView[] => {
    if (hasPlace && !isNobodyReached) return [];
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

function throughOthers(
  far: readonly PeerStatus[],
  gateways: number,
  nameOf: ReachFacts["nameOf"],
): readonly ReachView[] {
  const doors = far.filter(({ link }) => link?.isRelayed === false).map(({ peerId }) => nameOf(peerId));
  const ways = [...doors, ...(doors.length < far.length ? ["the relay"] : [])];
  const through = says(
    "REACH_THROUGH",
    `Nobody outside can reach this gateway; it talks through ${listed(ways)}.`,
  );
  const [only] = ways;
  if (ways.length > 1 || gateways < FEWEST_WITH_DOOR || only === undefined) return [through];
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
