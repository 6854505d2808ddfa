/** The product's timers on simulated slow boards. A street of 100 is `npm run bench -- --only recalls`. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { sharedWorkPlugin } from "../../rigs/sim/sharedWorkPlugin.ts";
import type { runSlowStreet, SlowPlan } from "../../rigs/sim/slow/slowStreet.ts";
import { withPlantedBug } from "../../support/sources/plantedBug.ts";

const test = suite("a street on boards that are ten times slower");

const simulate = await withPlantedBug(
  "test/rigs/sim/slow/slowStreet.ts",
  [],
  (simulator: { readonly runSlowStreet: typeof runSlowStreet }) => simulator.runSlowStreet,
  [sharedWorkPlugin()],
);

const blocksOf = (changes: Partial<SlowPlan>) =>
  simulate({ members: 22, blocks: 1, slowdown: 10, slow: "all", ...changes }).blocks;

test("commits its first block in round 0, whereas voters with the timer of b4f8edfa leave that round", () => {
  const [today] = blocksOf({});
  assert.equal([today?.round, today?.roundChanges, today?.commits], [0, 0, 22]);
  assert.ok(blocksOf({ releasedShare: 1 })[0]!.roundChanges > 7);
});

test("stays in round 0 when fewer than a third of the voters have the timer of b4f8edfa", () => {
  const [block] = blocksOf({ slow: "voters", releasedShare: 0.32 });
  assert.is(block?.round, 0);
  assert.ok(block!.roundChanges > 0 && block!.roundChanges <= 7, "only those seven leave it");
});

test("needs no recall for the many intervals and the late readings after a halt", () => {
  const [, long, late] = blocksOf({ members: 12, blocks: 3, haltedIntervals: 56, slow: "voters" });
  assert.ok(long!.intervals > 5 && late!.lateReadings > 100);
  assert.equal([long?.roundChanges, late?.roundChanges], [0, 0]);
});

test("notices a dead DSO after three seconds, and its successor commits", () => {
  const [block] = blocksOf({ dsoDiesAt: 1 });
  assert.equal([block?.suspectedAfterMs, block?.round], [3_000, 1]);
});

test("settles every reading in time even when the readings take longer than the grace period", () => {
  const [, second] = blocksOf({ members: 20, blocks: 2, slow: "voters", intervalMs: 8_000 });
  assert.equal([second?.round, second?.lateReadings], [0, 0]);
});

test.run();
