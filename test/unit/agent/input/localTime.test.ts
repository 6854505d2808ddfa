import { test } from "uvu";
import * as assert from "uvu/assert";
import { LocalTime } from "../../../../agent/input/localTime.ts";

const QUARTER_MS = 900_000;

test("the quarter hours of a month without a clock change take at most one look-up for each day", () => {
  const { prototype } = Temporal.Instant;
  const { toZonedDateTimeISO } = prototype;
  let lookUps = 0;
  prototype.toZonedDateTimeISO = function (zone) {
    lookUps += 1;
    return toZonedDateTimeISO.call(this, zone);
  };
  try {
    const time = new LocalTime("Europe/Vienna");
    for (let quarter = 0; quarter < 30 * 96; quarter += 1)
      assert.is(time.offsetMinutesAt(Date.parse("2026-06-01") + quarter * QUARTER_MS), 120);
  } finally {
    prototype.toZonedDateTimeISO = toZonedDateTimeISO;
  }
  assert.ok(lookUps > 0 && lookUps <= 31, `${lookUps}`);
});

/** @source the IANA time zone database */
const CHANGES = [
  ["Europe/Vienna", "2026-03-29T01:00Z", 60, 120],
  ["Australia/Lord_Howe", "2026-10-03T15:30Z", 630, 660],
  ["Pacific/Apia", "2011-12-30T10:00Z", -600, 840],
  ["Atlantic/Azores", "2026-03-29T01:00Z", -60, 0],
  ["Asia/Jerusalem", "2026-03-27T00:00Z", 120, 180],
] as const;

for (const [zone, at, before, after] of CHANGES)
  test(`the offset of ${zone} changes exactly at ${at}`, () => {
    const time = new LocalTime(zone);
    const offsets = [-1, 0].map((ms) => time.offsetMinutesAt(Date.parse(at) + ms));
    assert.equal(offsets, [before, after]);
  });

test("a repeated time has two instants, and a skipped one takes the offset before the change", () => {
  const time = new LocalTime("Europe/Vienna");
  const instantsOf = (wall: string) => time.instantsOf(Date.parse(`${wall}Z`));
  assert.equal(instantsOf("2026-10-25T02:30"), {
    first: Date.parse("2026-10-25T00:30Z"),
    second: Date.parse("2026-10-25T01:30Z"),
  });
  assert.equal(instantsOf("2026-03-29T02:30"), { first: Date.parse("2026-03-29T01:30Z"), isSkipped: true });
  assert.equal(instantsOf("2026-03-29T03:00"), { first: Date.parse("2026-03-29T01:00Z") });
});

test("a clock change counts although UTC already has the next day, or still has the day before", () => {
  for (const [zone, wall, first, second] of [
    ["America/Santiago", "2026-04-04T23:30Z", "2026-04-05T02:30Z", "2026-04-05T03:30Z"],
    ["Pacific/Auckland", "2026-04-05T02:30Z", "2026-04-04T13:30Z", "2026-04-04T14:30Z"],
  ])
    assert.equal(new LocalTime(zone).instantsOf(Date.parse(wall)), {
      first: Date.parse(first),
      second: Date.parse(second),
    });
});

test("an alias that the settings accept is converted, although it is no IANA name", () => {
  assert.is(new LocalTime("IST").offsetMinutesAt(Date.parse("2026-06-01")), 330);
});

test.run();
