import { suite } from "uvu";
import * as assert from "uvu/assert";
import { noteChange, onChangeTick, onTick } from "../../../../agent/base/ticks.ts";
import { FakeClock } from "../../../support/fakes/fakeClock.ts";
import { withIdleProcess } from "../../../support/fakes/idleProcess.ts";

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

test("an idle process checks twice a minute, and at the full rate for half a minute after a change", () =>
  withIdleProcess(async (clock) => {
    const seconds: number[] = [];
    const check = () => {
      seconds.push(clock.monotonicMs() / 1000);
      onChangeTick(clock, 10_000, check);
    };
    onChangeTick(clock, 10_000, check);
    await clock.advance(64_500);
    noteChange();
    await clock.advance(90_000);
    assert.equal(seconds, [60, 90, 96, 106, 116, 126, 150, 180]);
  }));

test("a change does not revive a postponed check that was cancelled", () =>
  withIdleProcess(async (clock) => {
    onChangeTick(clock, 1_000, () => {})();
    noteChange();
    assert.is(clock.pendingCount(), 0);
  }));

test.run();
