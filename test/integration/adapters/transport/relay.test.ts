/** Tests which peers may use a relay, on loopback. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  createTransport,
  type Libp2pTransport,
} from "../../../../agent/adapters/transport/libp2pTransport.ts";
import { peerIdOf } from "../../../../agent/adapters/transport/peerId.ts";
import { startRelay } from "../../../../agent/adapters/transport/relay/relayServer.ts";
import { accept } from "../../../../agent/core/verdict.ts";
import type { Relay } from "../../../../agent/ports/relay.ts";
import { liveClock } from "../../../support/base/liveClock.ts";
import { until } from "../../../support/base/until.ts";
import { eventLog } from "../../../support/fakes/eventLog.ts";
import { seedOf } from "../../../support/network/transportStreet.ts";
import { withoutPasses } from "../../../support/network/withoutPasses.ts";

const test = suite("relay");
const LOOPBACK = "/ip4/127.0.0.1";
const MEGABYTE = 1_000_000;
const [ANNA, BERT, STRANGER] = [1, 2, 3].map((index) => peerIdOf(seedOf(index))) as [string, string, string];

async function withRelay(
  {
    members,
    bytesADay = 100 * MEGABYTE,
    host = LOOPBACK,
  }: { members: readonly string[]; host?: string; bytesADay?: number },
  use: (relay: Relay, gateway: (index: number, roster: readonly string[]) => Scene) => Promise<void>,
): Promise<void> {
  const relay = await startRelay({
    secretKey: seedOf(0),
    listen: ["/ip4/127.0.0.1/tcp/0"],
    ...withoutPasses([{ name: "our-street", members }]),
    bytesADay,
    clock: liveClock,
    logger: eventLog(),
  });
  const transports: Libp2pTransport[] = [];
  const gateway = (index: number, roster: readonly string[]) => {
    const log = eventLog();
    const transport = createTransport({
      secretKey: seedOf(index),
      listen: [],
      relays: relay.addresses().map((address) => address.replace(LOOPBACK, host)),
      roster: roster.map((peerId) => ({ peerId, addresses: [] })),
      topicPrefix: "edso/1/test",
      logger: log,
      clock: liveClock,
      onFault: (error) => assert.unreachable(String(error)),
    });
    transports.push(transport);
    return { transport, log };
  };
  try {
    await use(relay, gateway);
  } finally {
    await Promise.all(transports.map((transport) => transport.stop()));
    await relay.stop();
  }
}

type Scene = { readonly transport: Libp2pTransport; readonly log: ReturnType<typeof eventLog> };

test("two members that are not publicly reachable gossip through it", async () => {
  await withRelay({ members: [ANNA, BERT] }, async (relay, gateway) => {
    const anna = gateway(1, [BERT]);
    const bert = gateway(2, [ANNA]);
    const heard: string[] = [];
    await anna.transport.start(() => accept(null));
    await bert.transport.start(({ bytes }) => accept(heard.push(new TextDecoder().decode(bytes))));
    await until("they are connected", () => anna.transport.peers()[0]?.connected === true);
    assert.is(anna.transport.peers()[0]?.link?.isRelayed, true);
    await until("both gossip", () => bert.transport.peers()[0]?.connected === true);
    await anna.transport.publish("readings", new TextEncoder().encode("hello"));
    await until("the message arrives", () => heard.includes("hello"));
    assert.equal(relay.use()[0]?.connected, 2);
    assert.ok((relay.use()[0]?.bytesToday ?? 0) > 0);
  });
});

test("they also connect if they know the relay by a host name", () =>
  withRelay({ members: [ANNA, BERT], host: "/dns4/localhost" }, async (_relay, gateway) => {
    const both = [gateway(1, [BERT]), gateway(2, [ANNA])].map(({ transport }) => transport);
    for (const one of both) await one.start(() => accept(null));
    await until("they gossip", () => both.every((one) => one.peers()[0]?.connected));
  }));

test("a PeerId that belongs to no street gets no reservation", async () => {
  await withRelay({ members: [ANNA, BERT] }, async (_relay, gateway) => {
    const stranger = gateway(3, [BERT]);
    await stranger.transport.start(() => accept(null));
    await until("it was refused", () =>
      stranger.log.events.some(({ event }) => event === "relay.place-failed"),
    );
    assert.not(stranger.log.events.some(({ event }) => event === "relay.place"));
    assert.is(STRANGER, peerIdOf(seedOf(3)));
  });
});

test("a street that has used its daily byte quota waits for the next day", async () => {
  await withRelay({ members: [ANNA, BERT], bytesADay: 1_000 }, async (relay, gateway) => {
    const anna = gateway(1, [BERT]);
    await anna.transport.start(() => accept(null));
    await until("its bytes are spent", () => (relay.use()[0]?.bytesToday ?? 0) >= 1_000);
    await until("it is cut off", () => relay.use()[0]?.connected === 0);
  });
});

test("a reservation that was renewed twice outlasts the two hours of its first renewal", async () => {
  const { timeout } = AbortSignal;
  const terms: AbortController[] = [];
  AbortSignal.timeout = (ms) => {
    if (ms !== 7_200_000) return timeout(ms);
    const term = new AbortController();
    terms.push(term);
    return term.signal;
  };
  await withRelay({ members: [ANNA, BERT] }, async (_relay, gateway) => {
    const anna = gateway(1, []);
    const bert = gateway(2, [ANNA]);
    for (let taken = 0; taken < 3; taken += 1) {
      await anna.transport.stop();
      await anna.transport.start(() => accept(null));
      await until("it has its place", () => anna.transport.relays?.()[0]?.hasPlace === true);
    }
    assert.ok(terms.length > 0);
    for (const term of terms.slice(0, 2)) term.abort();
    await bert.transport.start(() => accept(null));
    const call = () => bert.log.events.find(({ event }) => event === "relay.link-failed");
    await until("the call is refused by either", () => call() !== undefined);
    assert.not.match(JSON.stringify(call()), "NO_RESERVATION");
  }).finally(() => Object.assign(AbortSignal, { timeout }));
});

test.run();
