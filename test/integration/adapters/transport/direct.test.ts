/**
 * Tests which gateway sends which message on one network, as seen by members that run plain gossipsub like the older
 * releases.
 */
import type { RPC } from "@chainsafe/libp2p-gossipsub/message";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { messageIdOf } from "../../../../agent/adapters/transport/gossip/gossipOptions.ts";
import { routerOf } from "../../../../agent/adapters/transport/gossip/gossipRouter.ts";
import { recipientsNotes } from "../../../../agent/adapters/transport/gossip/recipientsNote.ts";
import { accept } from "../../../../agent/core/verdict.ts";
import { MAX_DISPLAY_NAME_RECORDS_BYTES } from "../../../../agent/core/wire/displayNameRecords.ts";
import type { PeerRequest } from "../../../../agent/ports/transport.ts";
import { until } from "../../../support/base/until.ts";
import { type RawGateway, startRawGateway, TEST_TOPICS } from "../../../support/network/rawGateway.ts";
import { type Party, partyIn } from "../../../support/network/transportParty.ts";
import { openLibp2pStreet } from "../../../support/network/transportStreet.ts";

type Link = readonly [string, string];
type Scene = Party & {
  readonly plain: RawGateway;
  /** Returns the gateways that have sent this text to the plain gateway. */
  readonly sendersOf: (text: string) => readonly string[];
  /** Makes the plain gateway send to `a` only, while it claims to have sent to all. */
  readonly lie: (...texts: readonly string[]) => void;
};

const NAMES = ["a", "b", "plain"];
const ALL_LINKS: readonly Link[] = [
  ["a", "plain"],
  ["b", "plain"],
  ["a", "b"],
];
const TOPIC = TEST_TOPICS.readings;

const test = suite("direct delivery");

async function inScene(links: readonly Link[], check: (scene: Scene) => Promise<void>): Promise<void> {
  const street = await openLibp2pStreet({ gateways: NAMES, links });
  const party = partyIn(street);
  // It grafts no peer. It also forwards nothing, because it waits for verdicts that never come.
  const idle = { D: 0, Dlo: 0, Dout: 0, asyncValidation: true };
  const plain = await startRawGateway(street.gateway("plain"), { ...idle, msgIdFn: messageIdOf });
  const router = routerOf(plain.node.services.gossip);
  const peerIds = NAMES.map((name) => street.gateway(name).peerId);
  const copies: { readonly from: string; readonly text: string }[] = [];
  const { handleReceivedRpc } = router;
  router.handleReceivedRpc = (from, rpc) => {
    for (const { data } of rpc.messages)
      copies.push({ from: NAMES[peerIds.indexOf(from.toString())]!, text: new TextDecoder().decode(data) });
    if (rpc.control !== undefined) rpc.control.ihave = [];
    return handleReceivedRpc.call(router, from, rpc);
  };
  const lie = (...texts: readonly string[]) => {
    const rpc: RPC = {
      subscriptions: [{ subscribe: false, topic: recipientsNotes(peerIds).write(new Set(peerIds)) }],
      messages: texts.map((text) => ({ topic: TOPIC, data: Buffer.from(text) })),
    };
    router.sendRpcInBatch(new Set([street.gateway("a").peerId]), rpc);
  };
  try {
    await party.start("a", "b");
    await party.connected(["a", "b"]);
    const { mesh } = router as unknown as { mesh: Map<string, Set<string>> };
    await until("its neighbours pass on to the plain one", () => mesh.get(TOPIC)?.size === links.length - 1);
    const sendersOf = (text: string) => copies.flatMap((copy) => (copy.text === text ? copy.from : []));
    await check({ ...party, plain, sendersOf, lie });
  } finally {
    await Promise.all([plain.node.stop(), street.close()]);
  }
}

test("a message arrives once, from its author, and plain gossipsub accepts it", () =>
  inScene(ALL_LINKS, async ({ publish, heard, sendersOf, plain }) => {
    assert.is(await publish("a", "first"), 2);
    await heard("b", "first");
    await publish("b", "second");
    await until("both are taken", () => plain.received.length === 2);
    assert.equal(sendersOf("first"), ["a"]);
  }));

test("display names have their own protocol, and an older release that refuses it stays connected", () =>
  inScene(ALL_LINKS, async ({ street, publish, sendersOf }) => {
    const a = street.gateway("a");
    const b = street.gateway("b");
    const plain = street.gateway("plain");
    const digest = new Uint8Array(32).fill(7);
    const records = new Uint8Array(MAX_DISPLAY_NAME_RECORDS_BYTES).fill(9);
    const limits = { timeoutMs: 120_000, maxAnswerBytes: records.length };
    const ask = async (peerId: string) => a.transport.displayNameChannel?.ask(peerId, digest, limits);
    const asked: PeerRequest[] = [];
    b.transport.displayNameChannel?.serve(async (request) => {
      asked.push(request);
      return records;
    });
    assert.ok(Buffer.from(records).equals((await ask(b.peerId)) ?? new Uint8Array()));
    assert.equal(
      asked.map(({ peerId, bytes }) => [peerId, [...bytes]]),
      [[a.peerId, [...digest]]],
    );
    b.transport.streetNameChannel?.serve(async () => Uint8Array.of(1));
    assert.is((await a.transport.streetNameChannel?.ask(b.peerId, digest, limits))?.join(), "1");
    for (let attempt = 0; attempt < 3; attempt += 1)
      assert.is(await ask(plain.peerId).catch(({ code }) => code), "TRANSPORT_UNANSWERED");
    assert.is(await publish("a", "afterwards"), 2);
    await until("the plain one has the message", () => sendersOf("afterwards").length > 0);
    assert.equal([a.faults, b.faults], [[], []]);
  }));

test("a surplus note reaches a gateway of this release, and is not sent to an older one", () =>
  inScene(ALL_LINKS, async ({ street, publish, sendersOf }) => {
    const topic = street.gateway("a").transport.surplusTopic!;
    const b = street.gateway("b");
    const notes: string[] = [];
    b.transport.surplusTopic?.serve(async (bytes) => {
      notes.push(new TextDecoder().decode(bytes));
      return accept(null);
    });
    await until("b has subscribed", () => topic.isSubscribed(b.peerId));
    await topic.publish(Buffer.from("note"));
    await publish("a", "afterwards");
    await until("both have arrived", () => notes.includes("note") && sendersOf("afterwards").length > 0);
    assert.equal([topic.isSubscribed(street.gateway("plain").peerId), sendersOf("note")], [false, []]);
  }));

test("a gateway without a link to the author gets the message from a neighbour without asking", () =>
  inScene(ALL_LINKS.slice(1), async ({ publish, sendersOf, plain }) => {
    assert.is(await publish("a", "first"), 1);
    await until("it is taken", () => plain.received.length === 1);
    assert.equal(sendersOf("first"), ["b"]);
  }));

test("a large message still reaches a gateway without a link to the author", () =>
  inScene(ALL_LINKS.slice(1), async ({ publish, sendersOf, plain }) => {
    const large = "x".repeat(20_000);
    await publish("a", large);
    await until("it is taken", () => plain.received.length === 1);
    assert.equal(sendersOf(large), ["b"]);
  }));

test("a gateway that a faulty author claims to have reached is offered the message, if it was accepted", () =>
  inScene(ALL_LINKS, async ({ lie, heard, arrived, street }) => {
    lie("reject this", "ignore this", "x".repeat(64 * 1024 + 1), "for a alone", "for a alone");
    await heard("b", "for a alone");
    assert.is(arrived("b").length, 1);
    assert.equal(street.gateway("a").transport.counters().readings, { accept: 1, ignore: 1, reject: 2 });
  }));

test("a gateway that keeps forging messages receives nothing more", () =>
  inScene(ALL_LINKS, async ({ lie, heard, publish }) => {
    for (let round = 0; (await publish("a", `round ${round}`)) === 2; round += 1) {
      assert.ok(round < 200, "it is still told");
      lie(...Array.from({ length: 20 }, (_, index) => `reject ${round} ${index}`));
      await heard("b", `round ${round}`);
    }
  }));

test("short messages are not answered by a larger window, and more than a window of them arrives", () =>
  inScene(ALL_LINKS, async ({ lie, heard, publish, sendersOf, plain, street }) => {
    const { streams } = plain.node
      .getConnections()
      .find(({ remotePeer }) => remotePeer.equals(street.gateway("a").peerId))!;
    const stream = streams.find(
      ({ direction, protocol }) => direction === "outbound" && protocol.startsWith("/meshsub/"),
    );
    const capacity = () => (stream as unknown as { sendWindowCapacity: number }).sendWindowCapacity;
    lie("short");
    const left = capacity();
    await heard("a", "short");
    await publish("a", "after it");
    await until("all that a has sent since is here", () => sendersOf("after it").length > 0);
    assert.ok(capacity() <= left);
    for (let index = 0; index < 150; index += 1) lie(`ignore ${index} `.padEnd(10_000, "x"));
    lie("the last");
    await heard("a", "the last");
  }));

test.run();
