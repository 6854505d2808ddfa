import { suite } from "uvu";
import * as assert from "uvu/assert";
import { openLogger } from "../../../../agent/adapters/log/pinoLogger.ts";
import { rosterGater } from "../../../../agent/adapters/transport/gate/connectionGater.ts";
import { routerOf } from "../../../../agent/adapters/transport/gossip/gossipRouter.ts";
import { createNode } from "../../../../agent/adapters/transport/libp2pNode.ts";
import { limitsOf } from "../../../../agent/adapters/transport/limits.ts";
import { transportKey } from "../../../../agent/adapters/transport/peerId.ts";
import { refusalCounter, refusalRegister } from "../../../../agent/adapters/transport/refusals.ts";
import { rosterMembers } from "../../../../agent/adapters/transport/roster.ts";
import { FakeClock } from "../../../support/fakes/fakeClock.ts";
import { withIdleProcess } from "../../../support/fakes/idleProcess.ts";

function loneNode(clock: FakeClock) {
  const { peerIds: roster, hosts } = rosterMembers();
  return createNode({
    privateKey: transportKey(new Uint8Array(32).fill(1)),
    listen: [],
    relays: 0,
    topics: ["votes"],
    limits: limitsOf(4),
    gater: rosterGater({ roster, hosts, relays: new Set(), clock, connectionsWith: () => 0 }),
    register: refusalRegister(refusalCounter(openLogger({ level: "error" })), () => {}),
    clock,
  });
}

/** Node sets this on a timer that was cleared. */
const isCleared = (timer: unknown) => (timer as { readonly _destroyed: boolean })._destroyed;

const test = suite("the gossip heartbeat");

test("runs with the decay of scores once a second on the node's clock alone, until the node stops", async () => {
  const clock = new FakeClock();
  const node = await loneNode(clock);
  const { score } = routerOf(node.services.gossip);
  const { background } = score;
  const counts = { beats: 0, decays: 0 };
  node.services.gossip.addEventListener("gossipsub:heartbeat", () => {
    counts.beats += 1;
  });
  score.background = () => {
    counts.decays += 1;
    background.call(score);
  };
  await node.start();
  try {
    const { status } = routerOf(node.services.gossip);
    assert.equal([status.heartbeatTimeout, score._backgroundInterval].map(isCleared), [true, true]);
    await clock.advance(5_000);
    assert.equal(counts, { beats: 5, decays: 5 });
  } finally {
    await node.stop();
  }
  assert.is(clock.pendingCount(), 0);
});

test("pauses in an idle process, and resumes with a frame and for a back-off", () =>
  withIdleProcess(async (clock) => {
    const node = await loneNode(clock);
    const router = routerOf(node.services.gossip);
    let beats = 0;
    node.services.gossip.addEventListener("gossipsub:heartbeat", () => {
      beats += 1;
    });
    const beatsIn = async (durationMs: number) => {
      beats = 0;
      await clock.advance(durationMs);
      return beats;
    };
    const frame = { subscriptions: [], messages: [] };

    await node.start();
    try {
      for (const change of [
        () => router.handleReceivedRpc(node.peerId, frame),
        () => router.sendRpcInBatch(new Set(), frame),
      ]) {
        await beatsIn(40_000);
        assert.is(await beatsIn(60_000), 2);
        await change();
        assert.is(await beatsIn(5_000), 5);
      }
      (router.backoff as Map<string, unknown>).set("votes", new Map([["peer", Number.POSITIVE_INFINITY]]));
      assert.is(await beatsIn(120_000), 120);
    } finally {
      await node.stop();
    }
  }));

test.run();
