import { suite } from "uvu";
import * as assert from "uvu/assert";
import { onTick } from "../../../../agent/base/ticks.ts";
import { FakeClock } from "../../../support/fakes/fakeClock.ts";

/** Returns the times at which a check runs that starts at `fromMs` and repeats for six seconds. */
async function runsOf(periodMs: number, fromMs: number): Promise<readonly number[]> {
  const clock = new FakeClock();
  const runs: number[] = [];
  const check = () => {
    runs.push(clock.monotonicMs());
    onTick(clock, periodMs, check);
  };
  await clock.advance(fromMs);
  onTick(clock, periodMs, check);
  await clock.advance(6_000 - fromMs);
  return runs;
}

const test = suite("onTick");

test("checks that start at different times run on the same whole seconds, each within its period", async () => {
  assert.equal(await runsOf(1_000, 137), [1_000, 2_000, 3_000, 4_000, 5_000, 6_000]);
  assert.equal(await runsOf(2_000, 1_900), [3_000, 5_000]);
  assert.equal(await runsOf(4_000, 0), [4_000]);
});

test("a check that starts just before a tick waits for the next one", async () => {
  assert.equal(await runsOf(1_000, 3_750), [4_000, 5_000, 6_000]);
  assert.equal(await runsOf(1_000, 3_751), [5_000, 6_000]);
});

test.run();
