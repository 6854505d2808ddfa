import { suite } from "uvu";
import * as assert from "uvu/assert";
import { peerTable } from "../../../../../../agent/adapters/transport/links/peerTable.ts";
import { FakeClock } from "../../../../../support/fakes/fakeClock.ts";

const test = suite("peerTable");

test("is cached until a change or for five seconds, and not at all while a link is being set up", async () => {
  const clock = new FakeClock();
  const gossiping = new Set<string>();
  const link = { direction: "inbound", isOnLan: true, isRelayed: false } as const;
  const table = peerTable({
    clock,
    links: { gossiping: () => gossiping, linkWith: () => link },
    roster: () => [{ peerId: "a", addresses: [] }],
    listens: () => true,
  });
  const isConnected = () => table.peers()[0]?.connected;
  for (const outdate of [table.forget, () => clock.advance(5_000)]) {
    gossiping.add("a");
    assert.is(isConnected(), true);
    gossiping.clear();
    assert.is(isConnected(), true);
    await outdate();
    assert.is(isConnected(), false);
  }
});

test.run();
