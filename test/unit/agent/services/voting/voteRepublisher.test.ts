/** When own votes go out again. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Message } from "../../../../../agent/core/consensus/message.ts";
import { VoteRepublisher } from "../../../../../agent/services/voting/voteRepublisher.ts";
import { FakeClock } from "../../../../support/fakeClock.ts";

const test = suite("publishing own votes again");

/** A watch over neighbours that the test connects and cuts. */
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

test("comes once after neighbours came within reach and no more are coming", async () => {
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

test("comes again for a neighbour that was away, not for one that goes", async () => {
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

test("rests while there is no own vote, and with the next one sees who has come meanwhile", async () => {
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

test("comes for a neighbour that went during the rest, and is back just after the vote", async () => {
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
