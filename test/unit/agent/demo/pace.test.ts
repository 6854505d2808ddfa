import { test } from "uvu";
import * as assert from "uvu/assert";
import { Pace } from "../../../../agent/demo/play/pace.ts";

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

test.run();
