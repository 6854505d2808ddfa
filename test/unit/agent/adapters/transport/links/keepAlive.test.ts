/** Detection of a connection whose peer has disappeared silently. */
import { Duplex } from "node:stream";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { keepAlive } from "../../../../../../agent/adapters/transport/links/keepAlive.ts";
import { silenceOf } from "../../../../../../agent/adapters/transport/links/maintainConnections.ts";
import { isIdle } from "../../../../../../agent/base/ticks.ts";
import { FakeClock } from "../../../../../support/fakes/fakeClock.ts";
import { withIdleProcess } from "../../../../../support/fakes/idleProcess.ts";

const test = suite("keep-alive");

function scene(direction: "inbound" | "outbound", socket?: Duplex, links = 3, clock = new FakeClock()) {
  const pings: number[] = [];
  let isThere = true;
  let close = () => {};
  const aborted: string[] = [];
  const muxer = {
    ping: ({ signal }: { readonly signal: AbortSignal }) => {
      pings.push(clock.monotonicMs());
      if (isThere) return Promise.resolve(1);
      return new Promise<number>((_, fail) => signal.addEventListener("abort", () => fail(signal.reason)));
    },
  };
  const connection = {
    direction,
    abort: (error: Error) => void aborted.push(error.message),
    addEventListener: (_: string, listener: unknown) => {
      close = listener as () => void;
    },
  };
  const isResponding = keepAlive(
    clock,
    muxer,
    connection as unknown as Parameters<typeof keepAlive>[2],
    socket && silenceOf(socket, clock),
    () => links,
  );
  const leave = () => {
    isThere = false;
  };
  return { clock, pings, aborted, leave, isResponding, close: () => close() };
}

test("the dialling side pings three times a minute, and the other side never while those pings arrive", async () => {
  const socket = new Duplex({ read: () => {}, write: () => {} });
  const dialling = scene("outbound");
  const dialled = scene("inbound", socket);
  await dialling.clock.advance(121_000);
  for (let ping = 0; ping < 6; ping += 1) {
    await dialled.clock.advance(20_200);
    socket.emit("data", Uint8Array.of(ping));
  }
  assert.equal([dialling.pings.length, dialled.pings.length], [6, 0]);
});

test("both sides know of a silent peer within 25 seconds, before the connection is closed", async () => {
  for (const direction of ["outbound", "inbound"] as const) {
    const { clock, aborted, leave, isResponding } = scene(direction);
    leave();
    await clock.advance(23_900);
    assert.ok(isResponding());
    await clock.advance(1_100);
    assert.equal([isResponding(), aborted], [false, []]);
  }
});

test("waits fifteen seconds for the answer when there are a hundred links", async () => {
  const { clock, aborted, leave } = scene("outbound", undefined, 100);
  leave();
  await clock.advance(20_000 + 14_999);
  assert.equal(aborted, []);
  await clock.advance(1);
  assert.equal(aborted, ["no response to ping"]);
});

test("ends the connection ten seconds after a ping that nobody answers", async () => {
  const { clock, aborted, leave } = scene("outbound");
  await clock.advance(21_000);
  leave();
  await clock.advance(28_000);
  assert.equal(aborted, []);
  await clock.advance(2_000);
  assert.equal(aborted, ["no response to ping"]);
});

test("an active peer is pinged only after its last message, unless it stops reading", async () => {
  for (const [waitingBytes, firstPingAtMs] of [
    [0, 50_000],
    [100_000, 20_000],
  ] as const) {
    const socket = new Duplex({ read: () => {}, write: () => {} });
    socket.write(new Uint8Array(waitingBytes));
    const { clock, pings } = scene("outbound", socket);
    for (let word = 0; word < 4; word += 1) {
      await clock.advance(9_000);
      socket.emit("data", Uint8Array.of(word));
    }
    await clock.advance(30_000);
    assert.is(pings[0], firstPingAtMs);
  }
});

test("links that were opened at different times ping at the same moments, and none waits longer than 20 s", async () => {
  const clock = new FakeClock();
  const links = [];
  for (const pauseMs of [1_234, 3_000, 4_321]) {
    await clock.advance(pauseMs);
    links.push(scene("outbound", undefined, 3, clock));
  }
  await clock.advance(40_000);
  for (const { pings } of links) assert.equal(pings, [20_000, 40_000]);
});

test("an answered ping leaves the process idle, and an overdue one does not", () =>
  withIdleProcess(async (clock) => {
    const { leave } = scene("outbound", undefined, 3, clock);
    await clock.advance(25_000);
    assert.ok(isIdle());
    leave();
    await clock.advance(18_000);
    assert.not.ok(isIdle());
  }));

test("leaves a closed connection alone", async () => {
  const { clock, pings, aborted, close } = scene("outbound");
  close();
  await clock.advance(100_000);
  assert.equal([pings, aborted], [[], []]);
});

test.run();
