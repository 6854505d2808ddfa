/** Tests the frame size limit in a street that grows while it runs, and with several messages in one frame. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Libp2pTransport } from "../../../../agent/adapters/transport/libp2pTransport.ts";
import { peerIdOf } from "../../../../agent/adapters/transport/peerId.ts";
import { accept } from "../../../../agent/core/verdict.ts";
import { until } from "../../../support/base/until.ts";
import { startRawGateway, TEST_TOPICS } from "../../../support/network/rawGateway.ts";
import { openLibp2pStreet, type StreetGateway, seedOf } from "../../../support/network/transportStreet.ts";

const test = suite("frames");
const KIB = 1024;
const LATER_HOMES = Array.from({ length: 63 }, (_, index) => ({
  peerId: peerIdOf(seedOf(10 + index)),
  addresses: [],
}));

async function withTwo(
  check: (a: StreetGateway<Libp2pTransport>, b: StreetGateway) => Promise<void>,
): Promise<void> {
  const street = await openLibp2pStreet({ gateways: ["a", "b"] });
  await check(street.gateway("a"), street.gateway("b")).finally(street.close);
}

async function start(...all: readonly StreetGateway[]): Promise<void> {
  await Promise.all(all.map(({ transport }) => transport.start(() => accept(null))));
  await until("they gossip", () => all.every(({ transport }) => transport.peers()[0]?.connected));
}

function growTo65({ transport }: StreetGateway): void {
  transport.setRoster([...transport.peers(), ...LATER_HOMES]);
}

test("a street that has grown to 65 carries the votes of a large street", () =>
  withTwo(async (a, b) => {
    await start(a, b);
    for (const one of [a, b]) growTo65(one);
    await a.transport.publish("votes", new Uint8Array(768 * KIB));
    await until("it is heard", () => b.transport.counters().votes.accept === 1);
  }));

test("a newcomer that knows only the small genesis accepts the long answers of the grown street", () =>
  withTwo(async (newcomer, old) => {
    await start(newcomer, old);
    growTo65(old);
    old.transport.serve(async () => new Uint8Array(old.transport.maxAnswerBytes));
    const limits = { timeoutMs: 60_000, maxAnswerBytes: 1024 * KIB };
    assert.is((await newcomer.transport.request(old.peerId, Uint8Array.of(1), limits)).length, 1024 * KIB);
  }));

test("eight proposals in one frame, as gossipsub sends them on request, cause no disconnection", () =>
  withTwo(async (a, b) => {
    const { node } = await startRawGateway(b);
    try {
      await start(a);
      const messages = Array.from({ length: 8 }, (_, index) => ({
        topic: TEST_TOPICS.votes,
        data: new Uint8Array(160 * KIB).fill(index),
      }));
      const gossip = node.services.gossip as unknown as { sendRpc(to: string, frame: unknown): void };
      gossip.sendRpc(a.peerId, { subscriptions: [], messages });
      const isCut = () => a.transport.refusals().TRANSPORT_FRAME_BROKEN > 0;
      await until("the frame has come", () => a.transport.counters().votes.accept === 8 || isCut());
      assert.not(isCut());
    } finally {
      await node.stop();
    }
  }));

test.run();
