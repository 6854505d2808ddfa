/** What a gateway reports about the connectivity of its street. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { OpenedPort } from "../../../../../agent/ports/router.ts";
import type {
  AutoConnectStatus,
  MeetingFailure,
  PeerLink,
  PeerStatus,
} from "../../../../../agent/ports/transport.ts";
import { type ReachFacts, reachView } from "../../../../../agent/services/views/reachView.ts";

const test = suite("reach");

const CALLED: PeerLink = { direction: "inbound", isOnLan: false, isRelayed: false };
const CALLS: PeerLink = { direction: "outbound", isOnLan: false, isRelayed: false };
const NEAR: PeerLink = { direction: "inbound", isOnLan: true, isRelayed: false };
const RELAYED: PeerLink = { direction: "inbound", isOnLan: false, isRelayed: true };
const PUNCHED: PeerLink = { ...CALLED, isPunched: true };
const AUTOMATIC = { dht: "reachable", isSymmetric: false, isFindable: true, failures: [] } as const;
const OLD_ADDRESS = "/ip4/44.128.1.2/tcp/4001";

test("names the neighbour through which a home behind NAT communicates, and warns that the street depends on it", () => {
  assert.equal(codesOf([CALLS, null, null]), ["REACH_THROUGH", "REACH_ONE_DOOR"]);
  const [through, only] = viewOf([CALLS, null, null]);
  assert.is(
    through?.says,
    "This gateway cannot be reached from the internet, so it communicates through anna.",
  );
  assert.match(only?.says ?? "", "All traffic depends on anna:");
  assert.match(only?.next ?? "", "turn on automatic connections in every home");
});

test("does not advise automatic connections to a home that has them, while its next neighbour is still joining", () => {
  for (const link of [PUNCHED, CALLS]) {
    const view = viewOf([link, null], undefined, 0, [], { autoConnect: AUTOMATIC, offline: ["bert"] });
    assert.equal(
      view.map(({ code }) => code),
      ["REACH_THROUGH"],
    );
  }
});

test("gives no warning with two routes", () => {
  assert.equal(codesOf([CALLS, CALLS, null]), ["REACH_THROUGH"]);
  assert.match(viewOf([CALLS, CALLS, null])[0]?.says ?? "", "through anna and bert.");
  assert.match(viewOf([CALLS, RELAYED, null])[0]?.says ?? "", "through anna and the relay.");
});

test("counts as publicly reachable only after an inbound connection that is neither relayed nor local", () => {
  assert.equal(codesOf([CALLED, CALLS, null]), ["REACH_OPEN"]);
  assert.equal(codesOf([NEAR, NEAR, null]), ["REACH_NEAR"]);
  assert.equal(codesOf([RELAYED, null, null]), ["REACH_THROUGH", "REACH_ONE_DOOR"]);
});

test("needs no publicly reachable gateway when all are connected", () => {
  assert.equal(codesOf([NEAR, NEAR]), ["REACH_ALL"]);
  assert.equal(codesOf([]), []);
});

test("says what to do when no neighbour is reached", () => {
  assert.equal(codesOf([null, null]), ["REACH_NOBODY"]);
  assert.match(viewOf([null, null])[0]?.next ?? "", "set up a relay");
});

test("says so when the router opened a port and nobody came through, and not once somebody did", () => {
  const codes = (isProven: boolean, externalHost: string) => {
    const opened = { externalPort: 4001, externalHost, by: "upnp" } as const;
    return viewOf([CALLS, CALLS, null], { isProven, opened }).map(({ code }) => code);
  };
  assert.equal(codes(false, "44.128.1.2"), ["REACH_THROUGH", "REACH_PORT_SILENT"]);
  assert.equal(codes(false, "100.64.1.2"), ["REACH_THROUGH", "REACH_SHARED_ADDRESS"]);
  assert.equal(codes(true, "44.128.1.2"), ["REACH_OPEN"]);
});

test("warns the only publicly reachable gateway that the street depends on it", () => {
  const codes = viewOf([CALLED, CALLED], undefined, 0).map(({ code }) => code);
  assert.equal(codes, ["REACH_OPEN", "REACH_ONE_DOOR"]);
});

test("names a relay that is offline, and one that forwards nothing", () => {
  const codes = (links: readonly (PeerLink | null)[], hasPlace: boolean, isSilent = false) =>
    viewOf(links, undefined, 1, [{ address: "/ip4/44.128.9.9/tcp/4001", hasPlace, isSilent }]).map(
      ({ code }) => code,
    );
  assert.equal(codes([null, null], false), ["REACH_NOBODY", "REACH_RELAY_AWAY"]);
  assert.equal(codes([null, null], true, true), ["REACH_NOBODY", "REACH_RELAY_SILENT"]);
  assert.equal(codes([CALLS, null], true, true), ["REACH_THROUGH", "REACH_ONE_DOOR", "REACH_RELAY_SILENT"]);
  assert.equal(codes([CALLS, CALLS, null], false), ["REACH_THROUGH", "REACH_RELAY_AWAY"]);
  assert.equal(codes([RELAYED, CALLS, null], true), ["REACH_THROUGH"]);
});

test("does not warn a publicly reachable gateway that the street depends on it when there is also a relay", () => {
  const relay = { address: "/ip4/44.128.9.9/tcp/4001", hasPlace: true, isSilent: false };
  assert.is(viewOf([CALLED, CALLED], undefined, 0, [relay]).length, 1);
});

test("names a router that opens nothing, also where nobody is reached, and readings that come late", () => {
  const door = { isProven: false, opened: null, isRouterAsked: true, areReadingsLate: true };
  const codes = viewOf([null, null], door).map(({ code }) => code);
  assert.equal(codes, ["REACH_NOBODY", "REACH_PORT_REFUSED", "REACH_READINGS_LATE"]);
});

test("an automatic connection does not count as an open port, and replaces the advice to turn them on", () => {
  assert.equal(codesOf([PUNCHED, PUNCHED]), ["REACH_ALL"]);
  assert.equal(codesOf([PUNCHED, PUNCHED, null]), ["REACH_THROUGH"]);
  const codes = viewOf([CALLED, CALLED], undefined, 0, [], { autoConnect: AUTOMATIC }).map(
    ({ code }) => code,
  );
  assert.equal(codes, ["REACH_OPEN"]);
});

test("during an outage, the reachable home says what has become of its port", () => {
  const adviceOf = (
    opened: OpenedPort | null,
    links = [null, null] as (PeerLink | null)[],
    announced = [OLD_ADDRESS],
  ) => {
    const door = { isProven: true, opened, isRouterAsked: true, port: 4001 };
    const view = viewOf(links, door, 0, [], { announced, offline: ["bert"], isOutage: true });
    return view.flatMap(({ code, next, subject = "" }) => (next === null ? [] : `${code} ${subject}`.trim()));
  };
  const at = (externalHost: string, externalPort = 4001) =>
    ({ externalHost, externalPort, by: "upnp" }) as const;

  assert.equal(adviceOf(at("44.128.1.3")), ["REACH_NEW_ADDRESS 44.128.1.3:4001"]);
  assert.equal(adviceOf(at("44.128.1.2", 4002), [NEAR, null]), ["REACH_NEW_ADDRESS 44.128.1.2:4002"]);
  assert.equal(adviceOf({ ...at("100.64.1.2", 9), ipv6Host: "2a00::1" }), [
    "REACH_NEW_ADDRESS [2a00::1]:4001",
  ]);
  assert.equal(adviceOf(at("100.64.1.2")), ["REACH_SHARED_ADDRESS"]);
  assert.equal(adviceOf(null), ["REACH_PORT_CLOSED"]);
  assert.equal(adviceOf(null, [null, null], []), ["REACH_PORT_REFUSED"]);

  // The port is not the cause if its address is known, if others come through, or if the street is on one LAN.
  assert.equal(adviceOf(at("44.128.1.2")), []);
  assert.equal(adviceOf(null, [CALLED, null]), []);
  assert.equal(adviceOf(null, [NEAR, null], []), []);
});

test("says that only a relay can help if the routers block a neighbour that no other home reaches", () => {
  const firstOf = (autoConnect: Partial<AutoConnectStatus>, offline = ["bert"]) =>
    viewOf([null, null], undefined, 0, [], { offline, autoConnect: { ...AUTOMATIC, ...autoConnect } })[0];
  const failed = (reason: MeetingFailure, attempts: number) => ({
    failures: [{ peerId: "bert", reason, attempts }],
  });

  assert.is(
    firstOf(failed("both-symmetric", 1))?.says,
    "The routers allow no automatic connection with bert.",
  );
  assert.is(firstOf(failed("failed", 3))?.code, "REACH_RELAY_NEEDED");
  assert.is(firstOf({ dht: "unreachable" })?.code, "REACH_DHT_AWAY");
  for (const other of [
    firstOf(failed("failed", 2)),
    firstOf(failed("not-found", 9)),
    firstOf(failed("both-symmetric", 9), ["anna"]),
    firstOf({ dht: "unreachable" }, []),
  ])
    assert.is(other?.code, "REACH_NOBODY");
});

test("names a missing IPv4 address or too small a DHT, in place of the advice on routers", () => {
  const adviceOf = (autoConnect: Partial<AutoConnectStatus>) => {
    const more = { offline: ["anna"], autoConnect: { ...AUTOMATIC, ...autoConnect } };
    return viewOf([null], undefined, 0, [], more).flatMap(({ code, next }) => (next === null ? [] : code));
  };
  assert.equal(adviceOf({ dht: "unreachable", obstacle: "no-ipv4" }), ["REACH_NO_IPV4"]);
  assert.equal(adviceOf({ obstacle: "few-nodes" }), ["REACH_DHT_SMALL"]);
});

test("names the home that carries all automatic connections, unless a relay can replace it", () => {
  const lastOf = (relays: ReachFacts["relays"]) =>
    viewOf([PUNCHED, null, null], undefined, 0, relays, { autoConnect: AUTOMATIC, carrier: "anna" }).at(-1);
  assert.equal([lastOf([])?.code, lastOf([])?.subject], ["REACH_ONE_HOME", "anna"]);
  assert.is(lastOf([{ address: OLD_ADDRESS, hasPlace: true, isSilent: false }])?.code, "REACH_THROUGH");
});

function viewOf(
  links: readonly (PeerLink | null)[],
  door: ReachFacts["reachability"] = { isProven: false, opened: null },
  otherDoors = 1,
  relays: ReachFacts["relays"] = [],
  more: Partial<ReachFacts> = {},
) {
  const names = ["anna", "bert", "cleo"];
  const peers = links.map(
    (link, index): PeerStatus => ({
      peerId: names[index] ?? "",
      connected: link !== null,
      addresses: [],
      link,
    }),
  );
  return reachView({
    peers,
    nameOf: (peerId) => peerId,
    reachability: door,
    otherPublicPeers: otherDoors,
    relays,
    ...more,
  });
}

function codesOf(links: readonly (PeerLink | null)[]): readonly string[] {
  return viewOf(links).map(({ code }) => code);
}

test.run();
