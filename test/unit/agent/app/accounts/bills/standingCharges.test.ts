/** A standing charge costs the same on each local day. An interval is an hour, and the clocks go forward on 28 March. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  standingBookings,
  standingPriceLines,
} from "../../../../../../agent/app/accounts/bills/standingCharges.ts";
import { LocalTime } from "../../../../../../agent/input/localTime.ts";

const HOUR_MS = 3_600_000;
const TIME = new LocalTime("Europe/Berlin");
const startOf = (day) => TIME.instantOf(`2027-03-${day}`) / HOUR_MS;
const usageOf = (...items) => ({
  siteAccounts: { time: TIME, genesis: { intervalMs: HOUR_MS } },
  of: () => ({ items }),
});
const charged = (day, intervals, daily, point = "flat") => ({
  kind: "standing",
  point,
  at: startOf(day),
  intervals,
  amount: -BigInt(Math.floor((daily * intervals) / 24)),
});
const linesOf = (...items) =>
  standingPriceLines(usageOf(...items), "0001").map(({ priceMicroCoins, days, microCoins, dates }) => [
    priceMicroCoins,
    days,
    microCoins,
    ...dates.map((date) => date.slice(8)),
  ]);

test("the daily charge is recovered from a part of a day, at the coarsest precision that fits", () => {
  for (const daily of [250_000, 251_000, 251_300, 251_330])
    assert.is(linesOf(charged(10, 5, daily))[0][0], daily);
  assert.is(linesOf(charged(10, 24, 251_337))[0][0], 251_337);
  assert.is(linesOf(charged(10, 12, 250_002))[0][0], 250_002);
});

test("only a whole short day is made up for, once, and never for the house", () => {
  const short = charged(28, 23, 240_000);
  const posted = { kind: "standing", point: null, at: startOf(28), amount: -10_000n };
  const bookings = (...items) =>
    standingBookings(usageOf(...items), "0001").map(({ from, amount, at }) => [from, amount, at]);
  assert.equal(bookings(charged(27, 24, 240_000), short, { ...short, kind: "local" }), [
    ["0001", 10_000n, startOf(28)],
  ]);
  assert.equal([bookings(short, posted), bookings(charged(28, 22, 240_000))], [[], []]);
  assert.equal(linesOf(charged(27, 12, 240_000), short, posted), [[240_000, 1.5, "360000", "27", "28"]]);
  assert.is(linesOf(short)[0][2], "230000");
  assert.equal(
    [standingBookings(usageOf(short), "house"), standingPriceLines(usageOf(short), "house")],
    [[], []],
  );
});

test("more than twelve prices become one average", () => {
  const days = (length) => Array.from({ length }, (_, at) => charged(10 + at, 24, 1_000 * (at + 1)));
  assert.equal([linesOf(...days(12)).length, linesOf(...days(13))], [12, [[null, 13, "91000", "10", "22"]]]);
});

test.run();
