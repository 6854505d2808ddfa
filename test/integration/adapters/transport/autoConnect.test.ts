/** Tests automatic connections between real libp2p nodes, with a private DHT on loopback. */
import { randomBytes } from "node:crypto";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { AutoConnector } from "../../../../agent/adapters/transport/meeting/autoConnector.ts";
import { startRelay } from "../../../../agent/adapters/transport/relay/relayServer.ts";
import { freePorts } from "../../../support/base/freePorts.ts";
import { liveClock } from "../../../support/base/liveClock.ts";
import { until } from "../../../support/base/until.ts";
import { eventLog } from "../../../support/fakes/eventLog.ts";
import {
  type MeetingHome,
  memoryStore,
  peerIdAt,
  withMeetingStreet,
} from "../../../support/network/meetingStreet.ts";
import { privateDht } from "../../../support/network/privateDht.ts";
import { seedOf } from "../../../support/network/transportStreet.ts";
import { withoutPasses } from "../../../support/network/withoutPasses.ts";

const test = suite("automatic connections");
const TCP_FIRST_MS = 8_000;

async function punched(anna: MeetingHome, bert: MeetingHome): Promise<void> {
  for (const home of [anna, bert]) home.skip(TCP_FIRST_MS);
  await until(
    "both have a punched link",
    () => !!anna.linkWith(2)?.isPunched && !!bert.linkWith(1)?.isPunched,
  );
}

test("homes without addresses connect, stop being findable, and keep their link without the DHT", () =>
  withMeetingStreet(async ({ dht, home }) => {
    const anna = await home(1, [2]);
    const bert = await home(2, [1]);
    await punched(anna, bert);
    assert.is(anna.linkWith(2)?.isOnLan, false);
    await until("neither is findable", () => [anna, bert].every(({ status }) => !status()?.isFindable));
    assert.equal(anna.status(), { dht: "reachable", isSymmetric: false, isFindable: false, failures: [] });

    await dht.stop();
    const messages = Array.from({ length: 10 }, () => Uint8Array.from(randomBytes(150_000)));
    for (const message of messages) {
      const before = bert.heard.length;
      assert.is(await anna.transport.publish("votes", message), 1);
      await until("the message arrives", () => bert.heard.length > before);
    }
    assert.is(Buffer.compare(Buffer.concat(bert.heard), Buffer.concat(messages)), 0);
  }));

test("linked homes leave the DHT, and return to it when their link ends", () =>
  withMeetingStreet(async ({ home }) => {
    const anna = await home(1, [2]);
    const bert = await home(2, [1]);
    await punched(anna, bert);
    await until("Anna has left the DHT", () => {
      anna.skip(100);
      return anna.status()?.dht === "unused";
    });
    await anna.transport.publish("votes", Uint8Array.of(1));
    await until("the link still works", () => bert.heard.length > 0);

    await bert.transport.stop();
    await until("Anna is findable again", () => anna.status()?.isFindable === true);
    await punched(anna, await home(2, [1]));
  }));

test("a home that restarts is found through its stored nodes, when the bootstrap node is gone", () =>
  withMeetingStreet(async ({ dht, home }) => {
    const anna = await home(1, [2]);
    const bert = await home(2, [1]);
    await punched(anna, bert);
    await bert.transport.stop();
    await until("the link has ended", () => !anna.linkWith(2));
    await dht.stopBootstrap();

    await punched(anna, await home(2, [1], { store: bert.store }));

    const newcomer = await home(3, [1]);
    newcomer.skip(2 * TCP_FIRST_MS);
    await until(
      "a home without stored nodes says why",
      () => newcomer.status()?.failures[0]?.reason === "no-dht",
    );
    await until("it reports the DHT", () => newcomer.status()?.dht === "unreachable");
  }));

test("a home that lacks the street's secret is reached", () =>
  withMeetingStreet(async ({ home }) =>
    punched(await home(1, [2]), await home(2, [1], { streetSecret: () => null })),
  ));

test("a home that has moved out knows the secret, but is not let in", () =>
  withMeetingStreet(async ({ home }) => {
    const anna = await home(1, [2]);
    const former = await home(3, [1]);
    for (const one of [anna, former]) one.skip(2 * TCP_FIRST_MS);

    // Its side of the handshake may end before or after the gater has closed the connection.
    const isTurnedAway = () =>
      former.status()?.failures[0]?.reason === "refused" ||
      former.logger.events.some(({ event }) => event === "peer_punched");
    await until("the former member has reached the gater", isTurnedAway);
    await until("its connection has ended", () => former.transport.peers()[0]?.link === null);

    assert.not(former.logger.events.some(({ event }) => event === "peer_connected"));
  }));

test("a home that has moved out does not find a home that knows of the removal", () =>
  withMeetingStreet(async ({ home }) => {
    const anna = await home(1, [2], { streetSecret: () => null });
    anna.skip(TCP_FIRST_MS);
    await until("the home listens for its missing neighbour", () => anna.status()?.isFindable === true);

    const former = await home(3, [1]);
    former.skip(2 * TCP_FIRST_MS);
    await until("the former member has searched", () => former.status()?.failures.length === 1);
    assert.is(former.status()?.failures[0]?.reason, "not-found");
  }));

test("homes that reach each other over TCP never start the DHT", () =>
  withMeetingStreet(async ({ home }) => {
    const address = `/ip4/127.0.0.1/tcp/${(await freePorts(1))[0]}`;
    const anna = await home(1, [2], { listen: [address] });
    // Anna's clock goes back, so that a slow machine does not use up the head start of TCP.
    anna.skip(-3_600_000);
    const bert = await home(2, [1], { roster: [{ peerId: peerIdAt(1), addresses: [address] }] });
    await until("they are linked", () => !!bert.linkWith(1));

    assert.not(bert.linkWith(1)?.isPunched);
    assert.is(anna.status()?.dht, "unused");
  }));

test("a punched link replaces a relayed one", () =>
  withMeetingStreet(async ({ home }) => {
    const relay = await startRelay({
      secretKey: seedOf(0),
      listen: ["/ip4/127.0.0.1/tcp/0"],
      ...withoutPasses([{ name: "our-street", members: [1, 2].map(peerIdAt) }]),
      bytesADay: 100_000_000,
      clock: liveClock,
      logger: eventLog(),
    });
    try {
      const relays = relay.addresses();
      const anna = await home(1, [2], { relays });
      const bert = await home(2, [1], { relays });
      await until("they are linked", () => !!anna.linkWith(2) && !!bert.linkWith(1));

      await punched(anna, bert);
      await anna.transport.publish("votes", Uint8Array.of(1));
      await until("gossip uses the new link", () => bert.heard.length > 0);
    } finally {
      await relay.stop();
    }
  }));

test("the self-test finds its own key, and stores nothing", () =>
  withMeetingStreet(async ({ dht }) => {
    const store = memoryStore();
    const selfTest = () =>
      new AutoConnector({ ...dht, store, clock: liveClock, logger: eventLog() }).selfTest();

    assert.equal(await selfTest(), { dht: "reachable", isSymmetric: false, isFindable: true });
    assert.is(await store.load(), null);

    await dht.stop();
    assert.equal(await selfTest(), { dht: "unreachable", isSymmetric: null, isFindable: false });
  }));

test("the self-test names a DHT of two nodes, and a computer that has only IPv6", async () => {
  const dht = await privateDht({ hosts: ["127.0.0.1", "127.0.0.1"] });
  const options = {
    ...dht,
    store: memoryStore(),
    clock: liveClock,
    logger: eventLog(),
    hasOnlyIpv6: () => true,
  };

  const small = await new AutoConnector(options).selfTest().finally(dht.stop);
  const unreachable = await new AutoConnector(options).selfTest();
  assert.equal([small.obstacle, unreachable.obstacle], ["few-nodes", "no-ipv4"]);
});

test.run();
