/** When the web UI accepts a phone's time. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { setTime } from "../../../../agent/web/gateway/setTime.ts";
import { codeOf } from "../../../../agent/web/pageError.ts";

const test = suite("the time from a phone");

test("a clock is confirmed only if it could be set or is already close", async () => {
  for (const [offsetMs, answer, expected] of [
    [1_000, "unavailable", "confirmed"],
    [9_000, "unavailable", "confirmed"],
    [-11_000, "unavailable", "PAGE_CLOCK_UNSETTABLE"],
    [11_000, "synchronised", "PAGE_CLOCK_SYNCHRONISED"],
    [86_400_000, "set", "confirmed"],
  ] as const) {
    const results: string[] = [];
    const confirm = async () => void results.push("confirmed");
    const clock = { nowMs: () => 1e12, isSet: async () => false, step: async () => answer, confirm };
    await setTime(clock, 1e12 + offsetMs).catch((error: unknown) => results.push(codeOf(error)));
    assert.equal(results, [expected]);
  }
});

test.run();
