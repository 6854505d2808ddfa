/** When a gateway publishes its votes again. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Message } from "../../../../../agent/core/consensus/message.ts";
import { VoteRepublisher } from "../../../../../agent/services/voting/voteRepublisher.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";

const test = suite("publishing own votes again");

/** Returns a watcher of neighbours that the test connects and disconnects. */
function watching() {
  const clock = new FakeClock();
  const connected = new Set<string>();
  const heard: number[] = [];
  const open = [{ message: {} as Message }];
  const peers = () =>
    ["a", "b", "c"].map((peerId) => ({ peerId, connected: connected.has(peerId), addresses: [] }));
  const watch = new VoteRepublisher({
    clock,
    transport: { peers },
    open: () => open,
    publisher: { vote: () => heard.push(clock.monotonicMs()) },
  });
  return { clock, connected, heard, open, watch };
}

test("happens once after neighbours have connected and no more are arriving", async () => {
  const { clock, connected, heard, watch } = watching();
  watch.watch();
  await clock.advance(2_000);
  assert.equal(heard, []);
  for (const peerId of ["a", "b", "c"]) {
    connected.add(peerId);
    await clock.advance(300);
  }
  assert.equal(heard, []);
  await clock.advance(60_000);
  assert.is(heard.length, 1);
  watch.stop();
});

test("happens again for a neighbour that reconnects, but not for one that disconnects", async () => {
  const { clock, connected, heard, watch } = watching();
  connected.add("a").add("b");
  watch.watch();
  await clock.advance(2_000);
  connected.delete("b");
  await clock.advance(2_000);
  assert.is(heard.length, 1);
  connected.add("b");
  await clock.advance(2_000);
  assert.is(heard.length, 2);
  watch.stop();
  assert.is(clock.pendingCount(), 0);
});

test("pauses while there is no own vote, and with the next vote notices who has connected meanwhile", async () => {
  const { clock, connected, heard, open, watch } = watching();
  const votes = open.splice(0);
  watch.watch();
  await clock.advance(300);
  assert.is(clock.pendingCount(), 0);
  connected.add("a");
  open.push(...votes);
  watch.watch();
  watch.watch();
  assert.is(clock.pendingCount(), 1);
  await clock.advance(2_000);
  assert.equal(heard, [900]);
  watch.stop();
  watch.watch();
  assert.is(clock.pendingCount(), 0);
});

test("happens for a neighbour that disconnected during the pause, and is back just after the vote", async () => {
  const { clock, connected, heard, open, watch } = watching();
  const votes = open.splice(0);
  connected.add("a");
  watch.watch();
  await clock.advance(300);
  connected.delete("a");
  open.push(...votes);
  watch.watch();
  connected.add("a");
  await clock.advance(2_000);
  assert.equal(heard, [900]);
  watch.stop();
});

test.run();
