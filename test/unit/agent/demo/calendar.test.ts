import { test } from "uvu";
import * as assert from "uvu/assert";
import { calendarAt, INTERVAL_MS } from "../../../../agent/demo/play/calendar.ts";
import { LocalTime } from "../../../../agent/input/localTime.ts";

test("the playable street starts between June and September, with billed days and a whole month behind it", () => {
  for (const [zone, now, first, month, live] of [
    ["UTC", "2027-01-03 11:44", "2026-07-28", "2026-08-01", "2026-09-03"],
    ["Asia/Kathmandu", "2027-06-03 11:45", "2027-04-27", "2027-05-01", "2027-06-03"],
    ["Europe/Berlin", "2027-08-03 11:44", "2027-05-27", "2027-06-01", "2027-07-03"],
  ] as const) {
    const time = new LocalTime(zone);
    const found = calendarAt(time, time.instantOf(now));
    assert.equal(
      [found.billed.from, found.billed.to, found.live].map((interval) => interval * INTERVAL_MS),
      [first, month, `${live} 11:45`].map((text) => time.instantOf(text)),
    );
  }
});

test.run();
