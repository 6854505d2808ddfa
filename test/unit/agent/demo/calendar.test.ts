import { test } from "uvu";
import * as assert from "uvu/assert";
import { calendarAt, INTERVAL_MS } from "../../../../agent/demo/play/calendar.ts";
import { LocalTime } from "../../../../agent/input/localTime.ts";

test("the playable street has billed days and a whole month behind it at any time", () => {
  for (const [zone, now, first, month, live] of [
    ["UTC", "2027-01-03 10:44", "2026-10-28", "2026-11-01", "2026-12-03"],
    ["Asia/Kathmandu", "2027-03-03 10:45", "2027-01-26", "2027-02-01", "2027-03-03"],
    ["Europe/Berlin", "2027-04-30 23:59", "2027-02-26", "2027-03-01", "2027-04-03"],
  ] as const) {
    const time = new LocalTime(zone);
    const found = calendarAt(time, time.instantOf(now));
    assert.equal(
      [found.billed.from, found.billed.to, found.live].map((interval) => interval * INTERVAL_MS),
      [first, month, `${live} 10:45`].map((text) => time.instantOf(text)),
    );
  }
});

test.run();
