/** The clock changes that a tariff lists. The expected dates follow Directive 2000/84/EC and the tz database. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { utcOffsets } from "../../../../../agent/config/policy/utcOffsets.ts";
import { MAX_UTC_OFFSETS } from "../../../../../agent/core/membership/tariff.ts";
import { intervalIndex } from "../../../../../agent/core/units.ts";
import { LocalTime } from "../../../../../agent/input/localTime.ts";

function listed(zone: string, from: string, to: string, intervalMs = 900_000): readonly string[] {
  const at = (time: string) => intervalIndex(Date.parse(`${time}Z`) / intervalMs);
  return utcOffsets(new LocalTime(zone), { from: at(from), to: at(to) }, intervalMs).map(
    ({ from, minutes }) => `${new Date(from * intervalMs).toJSON().slice(0, 16)} ${minutes}`,
  );
}

test("lists each clock change at its first interval, for any length of interval", () => {
  for (const intervalMs of [2_000, 900_000, 3_600_000])
    assert.equal(listed("Europe/Vienna", "2027-01-01T00:00", "2028-01-01T00:00", intervalMs), [
      "2027-01-01T00:00 60",
      "2027-03-28T01:00 120",
      "2027-10-31T01:00 60",
    ]);
});

test("handles zones west of Greenwich, half hours, and zones without clock changes", () => {
  const year = ["2027-01-01T00:00", "2028-01-01T00:00"] as const;
  assert.equal(listed("America/New_York", ...year).slice(1), [
    "2027-03-14T07:00 -240",
    "2027-11-07T06:00 -300",
  ]);
  assert.equal(listed("Australia/Lord_Howe", ...year).slice(1), [
    "2027-04-03T15:00 630",
    "2027-10-02T15:30 660",
  ]);
  assert.equal(listed("Asia/Kathmandu", ...year), ["2027-01-01T00:00 345"]);
});

test("includes a change in the last interval, but not one at the end", () => {
  assert.is(listed("Europe/Vienna", "2027-03-01T00:00", "2027-03-28T01:15").length, 2);
  assert.is(listed("Europe/Vienna", "2027-03-01T00:00", "2027-03-28T01:00").length, 1);
  assert.equal(listed("Europe/Vienna", "2027-03-28T01:00", "2027-03-28T01:15"), ["2027-03-28T01:00 120"]);
});

test("stops at the number of offsets that a tariff can hold", () => {
  assert.is(listed("Europe/Vienna", "2027-01-01T00:00", "2077-01-01T00:00").length, MAX_UTC_OFFSETS);
});

test.run();
