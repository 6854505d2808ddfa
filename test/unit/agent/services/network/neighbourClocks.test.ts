/** How a gateway compares its clock with those of its neighbours. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { height, unixMs } from "../../../../../agent/core/units.ts";
import { neighbourClocks } from "../../../../../agent/services/network/neighbourClocks.ts";
import { syncPeers } from "../../../../../agent/services/network/syncPeers.ts";

const START_MS = Date.parse("2027-01-10T00:00Z");

function compared() {
  const time = { passedMs: 0, ownErrorMs: 0 };
  const clock = {
    monotonicMs: () => time.passedMs,
    nowMs: () => unixMs(START_MS + time.passedMs + time.ownErrorMs),
  };
  const clocks = neighbourClocks(clock);
  const hear = (peerId: string, errorMs: number) =>
    clocks.hear({ peerId, nowMs: unixMs(START_MS + time.passedMs + errorMs), tookMs: 0 });
  return { time, clock, clocks, hear };
}

for (const [homes, wrong] of [
  [10, 3],
  [20, 9],
  [50, 16],
] as const)
  test(`${wrong} wrong clocks in ${homes} homes do not become the median, although they are compared more often`, () => {
    const { time, clock, clocks, hear } = compared();
    const peers = syncPeers(clock, () => 0);
    const ids = Array.from({ length: homes - 1 }, (_, at) => String(at + 1));
    const isWrong = (peerId: string) => Number(peerId) >= homes - wrong;
    for (let minute = 0; minute < 240; minute += 1) {
      time.passedMs = minute * 60_000;
      const asked = peers.choose(ids, height(1), new Set(), isWrong) ?? "";
      peers.claim(asked, height(1));
      hear(asked, isWrong(asked) ? -60_000 : 0);
      assert.is(clocks.ownAheadMs(), 0, `minute ${minute}`);
    }
  });

test("a correction of the own clock shows at once, and an old comparison cannot set a clock", () => {
  const { time, clocks, hear } = compared();
  time.ownErrorMs = 60_000;
  hear("a", 0);
  time.passedMs = 660_000;
  assert.equal([clocks.ownAheadMs(), clocks.aheadMs("a")], [60_000, null]);
  time.ownErrorMs = 0;
  assert.is(clocks.ownAheadMs(), null);
});

test("after all clocks were set at once, the times from before do not outweigh a new one", () => {
  const { time, clocks, hear } = compared();
  time.ownErrorMs = 120_000;
  for (const peerId of ["a", "b", "c", "d"]) hear(peerId, 120_000);
  time.passedMs = 660_000;
  time.ownErrorMs = 0;
  hear("a", 0);
  assert.is(clocks.ownAheadMs(), 0);
  assert.equal([clocks.compared("a"), clocks.compared("b")], [0, null]);
});

test("the median is agreed only if two neighbours have that time", () => {
  const { clocks, hear } = compared();
  const agreed = Object.entries({ a: 60_000, b: 120_000, c: 65_000 }).map(([peerId, errorMs]) => {
    hear(peerId, errorMs);
    return clocks.isMedianAgreed();
  });
  assert.equal(agreed, [false, false, true]);
});

test.run();
