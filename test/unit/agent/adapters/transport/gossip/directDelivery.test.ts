import type { RPC } from "@chainsafe/libp2p-gossipsub/message";
import type { PeerId } from "@libp2p/interface";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  DirectDelivery,
  MAX_DIRECT_BYTES,
} from "../../../../../../agent/adapters/transport/gossip/directDelivery.ts";
import type { GossipRouter } from "../../../../../../agent/adapters/transport/gossip/gossipRouter.ts";
import { recipientsNotes } from "../../../../../../agent/adapters/transport/gossip/recipientsNote.ts";
import { until } from "../../../../../support/base/until.ts";

/** Seen from c; x and y are behind routers. */
const OTHERS = [..."abdexy"];
const MESH = [..."abx"];
const NOTES = recipientsNotes([..."abcdexy"]);

/** Returns a fake gossipsub with one message. `sent` records what was sent to each peer. */
function scene(bytes = 100, floodPublish = true) {
  const message: RPC.Message = { topic: "t", data: new Uint8Array(bytes) };
  const sent: string[] = [];
  const note = (what: string, to: Iterable<string>) => void sent.push(`${what} ${[...to].join("")}`);
  const router: GossipRouter = {
    opts: { floodPublish, scoreThresholds: { gossipThreshold: -10 } },
    peers: new Map(),
    topics: new Map([["t", new Set(OTHERS)]]),
    streamsOutbound: new Map(OTHERS.map((peerId) => [peerId, {}])),
    mcache: { get: () => message },
    getScore: () => 0,
    handleReceivedRpc: async () => router.forwardMessage("id", message),
    sendRpcInBatch: (to, rpc) => note(rpc.subscriptions.length > 0 ? "told" : "published", to),
    forwardMessage: (_id, _message, _from, except) =>
      note(
        "passed",
        MESH.filter((peerId) => !except?.has(peerId)),
      ),
    doEmitGossip: (_, to) => note("gossiped", to),
    pushGossip: (to) => note("offered", to),
  };
  const talk = new DirectDelivery({ selfPeerId: "c", isOnLan: (peerId) => peerId < "x" });
  talk.setRoster(OTHERS.map((peerId) => ({ peerId })));
  talk.steer(router);
  return {
    sent,
    publish: () => router.sendRpcInBatch(new Set(MESH), { subscriptions: [], messages: [message] }),
    hear: (from: string, topic: string) =>
      router.handleReceivedRpc(from as unknown as PeerId, {
        subscriptions: [{ topic }],
        messages: [message],
      }),
    beat: () => router.doEmitGossip("t", new Set("dey"), [new Uint8Array(20)]),
  };
}

const test = suite("direct delivery");

test("an own message goes to every direct peer with a recipients note, and to the rest of the mesh without one", () => {
  const { sent, publish } = scene(MAX_DIRECT_BYTES / 4);
  publish();
  assert.equal(sent, ["published x", "told deab"]);
});

test("a message whose copies are too large for one sender uses the mesh", () => {
  const { sent, publish, beat } = scene(MAX_DIRECT_BYTES / 4 + 1);
  publish();
  beat();
  assert.equal(sent, ["published abx", "gossiped dey"]);
});

test("a note skips the direct peers that it lists, unless it is remote, malformed or for another roster", async () => {
  const all = NOTES.write(new Set(OTHERS));
  for (const [from, note, passed] of [
    ["d", all, "x"],
    ["d", NOTES.write(new Set("a")), "bx"],
    ["y", all, "abx"],
    ["d", recipientsNotes([..."abcdexz"]).write(new Set(OTHERS)), "abx"],
    ["d", `${all}A`, "abx"],
    ["d", `${all.slice(0, -2)}\n!`, "abx"],
  ] as const) {
    const { sent, hear } = scene();
    await hear(from, note);
    assert.equal(sent, [`passed ${passed}`], note);
  }
});

test("in a small street, a large message is forwarded later, so that the peers can say that they have it", async () => {
  const large = scene(16_384);
  const others = [scene(16_383), scene(16_384, false)];
  await Promise.all([large, ...others].map(({ hear }) => hear("y", "")));
  assert.equal(
    [large, ...others].map(({ sent }) => sent),
    [[], ["passed abx"], ["passed abx"]],
  );
  await until("the large message is forwarded", () => large.sent.includes("passed abx"));
});

test("a directly sent message is offered once to the next three peers, and gossiped as usual to those that did not get it", async () => {
  const { sent, hear, beat } = scene();
  await hear("d", NOTES.write(new Set(OTHERS)));
  beat();
  beat();
  assert.equal(sent.slice(1), ["gossiped y", "offered d", "offered e", "offered a", "gossiped y"]);
});

test("a note has one bit per gateway, with the lowest PeerId in the lowest bit", () => {
  // The mark: printf 'a b c d e f g h i' | openssl sha256 -binary | head -c 6 | basenc --base64url
  assert.is(recipientsNotes([..."ihgfedcba"]).write(new Set("aci")), "told/RiEM2B1v/BQE");
});

test.run();
