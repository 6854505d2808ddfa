/** Two gateways on loopback choose the best available route to each other. */
import type { ConnectionGater } from "@libp2p/interface";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { isThroughRelay } from "../../../../agent/adapters/transport/hosts.ts";
import {
  createTransport,
  type Libp2pTransport,
} from "../../../../agent/adapters/transport/libp2pTransport.ts";
import { peerIdOf } from "../../../../agent/adapters/transport/peerId.ts";
import { startRelay } from "../../../../agent/adapters/transport/relay/relayServer.ts";
import { accept } from "../../../../agent/core/verdict.ts";
import { liveClock } from "../../../support/base/liveClock.ts";
import { until } from "../../../support/base/until.ts";
import { eventLog } from "../../../support/fakes/eventLog.ts";
import { seedOf } from "../../../support/network/transportStreet.ts";
import { withoutPasses } from "../../../support/network/withoutPasses.ts";

const test = suite("routes");
const ANNA = peerIdOf(seedOf(1));
const BERT = peerIdOf(seedOf(2));
const WORKING = [{ name: "ours", members: [ANNA, BERT] }];
/** This relay gives both gateways a reservation, but treats them as members of different streets. */
const MUTE = [ANNA, BERT].map((peerId) => ({ name: peerId, members: [peerId] }));

async function withRelays(
  kinds: readonly (typeof WORKING)[],
  use: (anna: Libp2pTransport, bert: Libp2pTransport) => Promise<void>,
  annaGater: ConnectionGater = {},
): Promise<void> {
  const common = { listen: ["/ip4/127.0.0.1/tcp/0"], clock: liveClock, logger: eventLog() };
  const relays = await Promise.all(
    kinds.map((streets, index) =>
      startRelay({ ...common, secretKey: seedOf(9 + index), ...withoutPasses(streets), bytesADay: 1e8 }),
    ),
  );
  const gateway = (index: number, peerId: string, overrides: ConnectionGater = {}) =>
    createTransport({
      ...common,
      secretKey: seedOf(index),
      roster: [{ peerId, addresses: [] }],
      topicPrefix: "edso/1/ways",
      relays: relays.flatMap((relay) => relay.addresses()),
      visitorAccess: { around: (gater, create) => create({ ...gater, ...overrides }) },
      onFault: (error) => assert.unreachable(String(error)),
    });
  const both = [gateway(1, BERT, annaGater), gateway(2, ANNA)] as const;
  try {
    for (const one of both) await one.start(() => accept(null));
    await use(...both);
  } finally {
    for (const one of [...both, ...relays]) await one.stop();
  }
}

function areGossiping(gateways: readonly Libp2pTransport[], way: "direct" | "relayed"): boolean {
  const peers = gateways.flatMap((gateway) => gateway.peers());
  return peers.every(({ connected, link }) => connected && link?.isRelayed === (way === "relayed"));
}

function giveDirectAddress(anna: Libp2pTransport, bert: Libp2pTransport): void {
  anna.setRoster([
    { peerId: BERT, addresses: bert.listenAddresses().filter((at) => !at.includes("circuit")) },
  ]);
}

test("a relay that accepts connections but forwards nothing is reported", () =>
  withRelays([MUTE], async (anna) => {
    await until("it is named", () => anna.relays?.()[0]?.isSilent === true);
    assert.is(anna.relays?.()[0]?.hasPlace, true);
  }));

test("a mute relay is replaced by the next relay, and that by a reachable gateway once there is one", () =>
  withRelays([MUTE, WORKING], async (anna, bert) => {
    await until("they gossip through the relay", () => areGossiping([anna, bert], "relayed"));
    giveDirectAddress(anna, bert);
    await until("they gossip directly", () => areGossiping([anna, bert], "direct"));
  }));

test("a relayed connection that crosses a direct dial is replaced by a direct one", () => {
  let admit = () => {};
  const admitted = new Promise<boolean>((resolve) => {
    admit = () => resolve(false);
  });
  // Bert opens the relayed connection first and Anna the direct one, so Anna's dial finds no relayed link to close.
  const annaGater: ConnectionGater = {
    denyDialMultiaddr: isThroughRelay,
    denyInboundUpgradedConnection: () => admitted,
  };
  const cross = async (anna: Libp2pTransport, bert: Libp2pTransport) => {
    await until("Bert has a relayed connection", () => bert.peers()[0]?.link?.isRelayed === true);
    giveDirectAddress(anna, bert);
    await until("Anna has a direct connection", () => anna.peers()[0]?.link?.isRelayed === false);
    admit();
    await until("they gossip directly", () => areGossiping([anna, bert], "direct"));
  };
  return withRelays([WORKING], cross, annaGater);
});

test("an invalid address or PeerId is skipped without affecting the others", () =>
  withRelays([], async (anna, bert) => {
    const unusable = ["127.0.0.1:4001", "/ip4/127.0.0.1", `/ip4/127.0.0.1/tcp/1/p2p/${ANNA}`];
    anna.setRoster([
      { peerId: "none", addresses: [] },
      { peerId: BERT, addresses: [...unusable, ...bert.listenAddresses()] },
    ]);
    await until("they gossip", () => anna.peers()[0]?.connected === true);
    assert.equal(
      anna.peers().map((peer) => peer.unusable),
      [unusable],
    );
  }));

test.run();
