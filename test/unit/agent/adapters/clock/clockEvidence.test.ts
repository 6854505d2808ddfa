import { suite } from "uvu";
import * as assert from "uvu/assert";
import { isSetByRtc, wasSetInThisBoot } from "../../../../../agent/adapters/clock/clockEvidence.ts";

/** Ends with a newline, as /proc/sys/kernel/random/boot_id does. */
const BOOT = "0f1c7d5e-30a4-4a0e-9a53-3c9a6f0de001\n";
const OTHER_BOOT = "0f1c7d5e-30a4-4a0e-9a53-3c9a6f0de002\n";

const test = suite("clock evidence");

test("stored evidence counts only in the boot that stored it", () => {
  assert.is(wasSetInThisBoot(BOOT, BOOT), true);
  assert.is(wasSetInThisBoot(BOOT.trim(), BOOT), true);
  assert.is(wasSetInThisBoot(OTHER_BOOT, BOOT), false);
});

test("a missing file, a torn line, or a system without a boot id gives no evidence", () => {
  for (const [remembered, bootId] of [
    [null, BOOT],
    ["", BOOT],
    [BOOT.slice(0, 20), BOOT],
    ["\0".repeat(37), BOOT],
    [null, null],
    ["", ""],
    ["unknown", "unknown"],
    [BOOT, null],
  ] as const)
    assert.is(wasSetInThisBoot(remembered, bootId), false, JSON.stringify([remembered, bootId]));
});

test("a real-time clock that was reset or cannot be read gives no evidence", () => {
  assert.not(isSetByRtc("946684830\n", 946_684_830_000));
  for (const shown of [null, "", "soon"]) assert.not(isSetByRtc(shown, 1_800_000_000_000));
});

test.run();
