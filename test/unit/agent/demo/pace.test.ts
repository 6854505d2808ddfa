import { setTimeout as sleep } from "node:timers/promises";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { Pace } from "../../../../agent/demo/play/pace.ts";
import { SkippingClock } from "../../../../agent/demo/play/skippingClock.ts";

test("the demo advances only while it is watched and not paused, and a returning visitor gets a whole wait", () => {
  const pace = new Pace();
  assert.is(pace.leftMs(60_000), null);

  for (let nowMs = 60_000; nowMs <= 71_000; nowMs += 1_000) pace.watch(nowMs);
  assert.equal([pace.leftMs(71_000), pace.leftMs(72_000), pace.leftMs(75_000)], [1_000, 0, null]);

  pace.watch(90_000);
  assert.is(pace.leftMs(90_000), 12_000);
  pace.isPaused = true;
  assert.is(pace.leftMs(90_000), null);
});

test("neither real time nor a skip makes a round time out while the clock stands still", async () => {
  const clock = new SkippingClock(0);
  clock.runUntil(0);
  const fromMs = clock.nowMs();
  const fired: string[] = [];
  const timer = (name: string, delayMs: number) =>
    new Promise<void>((resolve) => clock.after(delayMs, () => resolve(void fired.push(name))));
  const round = timer("round", 1);
  const sync = timer("sync", 60_000);

  clock.skipTo(fromMs + 60_000);
  await sync;
  await sleep(20);
  assert.equal([fired, clock.nowMs() - fromMs], [["sync"], 60_000]);

  clock.pass(1);
  await round;
  assert.is(clock.nowMs() - fromMs, 60_001);
});

test.run();
