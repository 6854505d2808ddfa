/** A swap that is reported after the gateway has taken the new meter for a reset. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { catchUpAcrossReset, placeSwap } from "../../../../../agent/core/metering/lateSwap.ts";
import { intervalIndex, wh } from "../../../../../agent/core/units.ts";

const test = suite("core/metering/lateSwap");
const FROM = intervalIndex(2_000_000);
const NOW = intervalIndex(FROM + 10);
/** The old meter showed 5,000 Wh when the gap began. A meter can have counted 1,000 Wh since then. */
const BEFORE = { registers: [[wh(5_000n)]], carry: wh(0n) };
const GAP = { from: FROM, to: intervalIndex(FROM + 3), before: BEFORE, after: null, swaps: [] };

/** Returns the closed interval in which the gateway places a swap, null for the current one, or undefined if it refuses. */
function doneIn(newStartWh: bigint, shownWh: bigint) {
  const reported = { meter: 0, oldEnd: [wh(5_200n)], newStart: [wh(newStartWh)] };
  const counters = [{ registers: [wh(shownWh)], at: NOW }];
  const known = {
    counters,
    resets: [],
    boundary: NOW,
    intervalMs: 900_000,
    timeLapse: 1,
    ratedWh: wh(2_750n),
    believedWh: wh(100n),
  };
  return placeSwap(reported, { edge: null, gaps: [GAP], swaps: [] }, NOW, known, {
    meters: [{ role: "consumption" }],
  })?.doneIn;
}

test("a swap belongs to the gap only if the new meter can have counted what it shows", () => {
  assert.is(doneIn(0n, 1_000n), GAP.to);
  assert.is(doneIn(0n, 1_001n), undefined);
});

test("a swap belongs to the gap only if the old meter cannot have counted what is shown", () => {
  assert.is(doneIn(5_900n, 6_001n), GAP.to);
  assert.is(doneIn(5_900n, 6_000n), null);
});

test("no catch-up reading crosses a reset while another meter's jump is unexplained", () => {
  const swaps = [{ interval: GAP.to, meter: 0, oldEnd: [5_200n], newStart: [0n] }];
  const gap = { ...GAP, before: { ...BEFORE, registers: [[5_000n], [7_000n]] }, swaps };
  const member = { meters: [{ role: "consumption" }, { role: "consumption" }] };
  const endsWith = (otherWh: bigint) =>
    catchUpAcrossReset(gap, [{ boundary: GAP.to + 2, registers: [[100n], [otherWh]] }], member, {
      believedWh: 100n,
      followsGrid: true,
    }).map(({ content }) => content.meters.map(({ end }) => end[0]));
  assert.equal(endsWith(7_500n), [[5_300n, 7_500n]]);
  assert.equal(endsWith(7_501n), []);
});

test.run();
