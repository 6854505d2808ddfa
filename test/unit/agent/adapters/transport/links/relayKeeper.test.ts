/** Which neighbours a gateway links with through a relay, and what it does when the relay is offline. */
import { multiaddr } from "@multiformats/multiaddr";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  RelayKeeper,
  type RelayLayer,
} from "../../../../../../agent/adapters/transport/links/relayKeeper.ts";
import type { PeerLink } from "../../../../../../agent/ports/transport.ts";
import { eventLog } from "../../../../../support/fakes/eventLog.ts";
import { FakeClock } from "../../../../../support/fakes/fakeClock.ts";

const test = suite("RelayKeeper");
const RELAY = { peerId: "relay", address: multiaddr("/ip4/192.0.2.1/tcp/4001") };
const DIRECT: PeerLink = { direction: "outbound", isOnLan: false, isRelayed: false };

function scene(roster: readonly string[], direct: readonly string[] = [], relays = [RELAY]) {
  const clock = new FakeClock();
  const links = new Map<string, PeerLink>(direct.map((peerId) => [peerId, DIRECT]));
  const calls: string[] = [];
  const away = new Set<string>();
  const through = new Map<string, string>();
  let hasPlace = false;
  const layer: RelayLayer = {
    hasPlace: () => hasPlace,
    reserve: async () => {
      calls.push("place");
      if (away.has("relay")) throw new Error("away");
      hasPlace = true;
    },
    dialThrough: async (relay, peerId) => {
      calls.push(peerId);
      if (away.has(peerId) || away.has(relay.peerId)) throw new Error("no reservation");
      through.set(peerId, relay.peerId);
      links.set(peerId, { ...DIRECT, isRelayed: true });
    },
    leadsTo: (relay, peerId) => links.has(peerId) && through.get(peerId) === relay.peerId,
    linkWith: (peerId) => links.get(peerId) ?? null,
  };
  const keeper = new RelayKeeper({ relays, roster: () => roster, layer, clock, logger: eventLog() });
  const restart = () => {
    hasPlace = false;
    links.clear();
  };
  return { clock, calls, away, keeper, restart, links, through };
}

test("links with the same two neighbours as everybody, not with all", async () => {
  const { clock, calls, keeper } = scene(["d", "b", "c", "a"]);
  keeper.start();
  await clock.advance(50_000);
  assert.equal(calls, ["place", "a", "b"]);
  keeper.stop();
});

test("uses the next neighbour in place of one that is offline", async () => {
  const { clock, calls, away, keeper, links } = scene(["a", "b", "c"]);
  away.add("a");
  keeper.start();
  await clock.advance(50_000);
  assert.equal([...links.keys()], ["b", "c"]);
  assert.ok(calls.includes("a"));
  keeper.stop();
});

test("needs one link with one publicly reachable gateway, and none with two", async () => {
  const one = scene(["a", "b", "c"], ["c"]);
  one.keeper.start();
  await one.clock.advance(50_000);
  assert.equal(one.calls, ["place", "a"]);
  one.keeper.stop();
  const two = scene(["a", "b", "c"], ["a", "b"]);
  two.keeper.start();
  await two.clock.advance(50_000);
  assert.equal(two.calls, ["place"]);
  two.keeper.stop();
});

test("finds a relay that starts last or restarts", async () => {
  const { clock, calls, away, keeper, restart, links } = scene(["a", "b"]);
  away.add("relay");
  keeper.start();
  await clock.advance(600_000);
  assert.ok(calls.length > 15 && calls.length < 40, `${calls.length} tries`);
  away.clear();
  await clock.advance(35_000);
  assert.is(links.size, 2);
  restart();
  await clock.advance(5_000);
  assert.is(links.size, 2);
  keeper.stop();
});

test("adds a link each time that the existing ones do not deliver its readings", async () => {
  const { clock, keeper, links } = scene(["a", "b", "c", "d"]);
  keeper.start();
  await clock.advance(10_000);
  keeper.widen();
  await clock.advance(10_000);
  assert.equal([...links.keys()], ["a", "b", "c"]);
  keeper.stop();
});

test("also links with a required neighbour, and does not blame the relay while that one is offline", async () => {
  const { clock, keeper, away, links } = scene(["a", "b", "c", "d"], ["a", "b"]);
  away.add("d");
  keeper.start();
  keeper.keepLinksWith(["d"]);
  await clock.advance(120_000);
  assert.is(keeper.statuses()[0]?.isSilent, false);

  away.clear();
  await clock.advance(35_000);
  assert.equal([...links.keys()], ["a", "b", "d"]);
  keeper.stop();
});

test("stops reporting a relay when the neighbour that it could not reach returns directly", async () => {
  const { clock, keeper, away, links } = scene(["a"]);
  away.add("a");
  keeper.start();
  await clock.advance(20_000);
  assert.is(keeper.statuses()[0]?.isSilent, true);
  links.set("a", DIRECT);
  await clock.advance(2_000);
  assert.is(keeper.statuses()[0]?.isSilent, false);
  keeper.stop();
});

test("skips and reports a relay that forwards nothing, and uses it once it does", async () => {
  const { clock, keeper, away, through } = scene(["a", "b", "c"], [], [{ ...RELAY, peerId: "mute" }, RELAY]);
  const silent = () => keeper.statuses().map(({ isSilent }) => isSilent);
  away.add("mute");
  keeper.start();
  await clock.advance(20_000);
  assert.equal(
    [[...through.values()], silent()],
    [
      ["relay", "relay"],
      [true, false],
    ],
  );
  away.clear();
  await clock.advance(35_000);
  assert.equal(
    [[...through.values()], silent()],
    [
      ["relay", "relay", "mute"],
      [false, false],
    ],
  );
  keeper.stop();
});

test.run();
