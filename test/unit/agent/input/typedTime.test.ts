/** The parser of typed months, days and times. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { LocalTime } from "../../../../agent/input/localTime.ts";
import { readTime, timeIn } from "../../../../agent/input/typedTime.ts";

// It is already 1 July in Vienna.
const vienna = { time: new LocalTime("Europe/Vienna"), nowMs: Date.parse("2027-06-30T23:00Z") };

test("reads every form in the time zone, unless the text has an offset", () => {
  for (const [form, date, instant, ...texts] of [
    ["month", "2027-07", "2027-06-30T22:00Z", "2027-07"],
    ["day", "2027-07-01", "2027-06-30T22:00Z", "2027-07-01", "1.7.2027", " 1 July 2027 ", "today"],
    ["local", "2027-06-30", "2027-06-30T04:15Z", "2027-06-30T06:15:00", "30/06/2027 6:15", "yesterday 6:15"],
    ["local", "2027-10-31", "2027-10-31T00:30Z", "2027-10-31 02:30"],
    ["offset", "2027-07-01", "2027-07-01T11:00:00.5Z", "2027-07-01 06:00:00.500000-05:00"],
  ] as const)
    for (const text of texts)
      assert.equal(readTime(text, vienna), { value: { form, date, atMs: Date.parse(instant) } }, text);
  assert.is(timeIn(["day"], "today", { nowMs: vienna.nowMs })?.date, "2027-06-30");
});

test("refuses what does not exist, is ambiguous or has another form", () => {
  const times = ["24:00", "6:60", "06:00+25:00", "06", "6:00 pm"].map((clock) => `2027-07-01 ${clock}`);
  for (const text of ["", "2027-02-29", "2027-13", "01/02/2027", "27-01-31", "06:00", ...times])
    assert.ok("message" in readTime(text, vienna), text);
  assert.is(timeIn(["day"], "today"), null);
  assert.is(timeIn(["offset"], "2027-07-01 06:00", vienna), null);
});

test.run();
