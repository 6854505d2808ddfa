/** A swap that is reported after the gateway has taken the new meter for a reset. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { placeSwap } from "../../../../../agent/core/metering/lateSwap.ts";
import { intervalIndex, wh } from "../../../../../agent/core/units.ts";

const test = suite("core/metering/lateSwap");
const FROM = intervalIndex(2_000_000);
const NOW = intervalIndex(FROM + 10);
/** The old meter showed 5,000 Wh when the gap began. A meter can have counted 1,000 Wh since then. */
const BEFORE = { registers: [[wh(5_000n)]], carry: wh(0n) };
const GAP = { from: FROM, to: intervalIndex(FROM + 3), before: BEFORE, after: null, swaps: [] };

/** Returns the old meter's final register in the swap that the gateway signs, if it signs one. */
function signedEnd(newStartWh: bigint, shownWh: bigint): bigint | undefined {
  const reported = { meter: 0, oldEnd: [wh(5_200n)], newStart: [wh(newStartWh)] };
  const counters = [{ registers: [wh(shownWh)], at: NOW }];
  const known = {
    counters,
    newBase: null,
    boundary: NOW,
    intervalMs: 900_000,
    timeLapse: 1,
    ratedWh: wh(2_750n),
    believedWh: wh(100n),
  };
  return placeSwap(reported, { edge: null, gaps: [GAP], swaps: [] }, NOW, known)?.swap.oldEnd[0];
}

test("a swap belongs to the gap only if the new meter can have counted what it shows", () => {
  assert.is(signedEnd(0n, 1_000n), 1_000n);
  assert.is(signedEnd(0n, 1_001n), undefined);
});

test("a swap belongs to the gap only if the old meter cannot have counted what is shown", () => {
  assert.is(signedEnd(5_900n, 6_001n), 6_001n);
  assert.is(signedEnd(5_900n, 6_000n), 5_200n);
});

test.run();
