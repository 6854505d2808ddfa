/** Tests the forecast from a street's balances, against values that are worked out in the tests. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { forecastOf } from "../../../../agent/app/statements/streetForecast.ts";
import { forecastDayAhead, measureForecastError } from "../../../../agent/core/forecast/dayAhead.ts";
import { meanPowers } from "../../../../agent/core/forecast/meanPower.ts";
import { streetBalanceWh } from "../../../../agent/core/ledger/reports/streetBalance.ts";
import { intervalIndex } from "../../../../agent/core/units.ts";

const HOUR_MS = 3_600_000;
const QUARTER_MS = 900_000;
const TIMING = { intervalMs: QUARTER_MS, timeLapse: 1, firstInterval: intervalIndex(0) };

const test = suite("the forecast");

/** Returns days of 24 hours, each with one constant value. */
const days = (...values: readonly (number | null)[]) => values.flatMap((value) => Array(24).fill(value));

/** Returns the balances of a street that has 4 kW to spare from 10:00 to 14:00 UTC, and otherwise lacks 1 kW. */
function sunnyUntil(end: string, quarters: number) {
  const from = Date.parse(end) / QUARTER_MS - quarters;
  const isSunny = (at: number) => (from + at) % 96 >= 40 && (from + at) % 96 < 56;
  return { from, wh: Array.from({ length: quarters }, (_, at) => (isSunny(at) ? 1_000 : -250)) };
}

test("a day ahead is 0.7 of the median of seven days and 0.3 of yesterday, whatever came before", () => {
  assert.is(forecastDayAhead(days(99_000, 100, 700, 300, 400, 500, 600, 200), 24)[23], 0.7 * 400 + 0.3 * 200);
});

test("the latest deviation decays by 0.7 an hour, also in quarter hours and across unknown hours", () => {
  const cloudy = days(1_000, 1_000, 1_000).with(-1, 0);
  assert.equal(forecastDayAhead(cloudy, 24).slice(0, 3), [300, 510, 657]);
  assert.is(forecastDayAhead([...cloudy, null, null], 24)[0], 657);
  assert.is(forecastDayAhead([...Array(191).fill(1_000), 0], 96)[3], 300);
});

test("a bright last hour promises no more than the same hour had on any of the seven days", () => {
  assert.is(forecastDayAhead(days(-500, -500, -500).with(-1, 9_000), 24)[0], -500);
});

test("a young street has a forecast only for the hours of the day that it has seen", () => {
  assert.equal(forecastDayAhead([], 24), days(null));
  assert.equal(forecastDayAhead([5, 6, 7], 24), [...Array(21).fill(null), 5, 6, 7]);
  assert.equal(
    [days(5), days(5, 5).slice(13)].map((past) => measureForecastError(past, 24)),
    [null, null],
  );
});

test("unknown days are left out instead of counting as zero, and after a week of them there is no forecast", () => {
  assert.equal(forecastDayAhead(days(800, null, null, null, 800, null), 24), days(800));
  assert.equal(forecastDayAhead(days(800, ...Array(7).fill(null)), 24), days(null));
});

test("the error is that of forecasts which did not know the day that they predict", () => {
  // Six days are exact. The seventh is expected to be 100, by the forecast and by yesterday, and is 800.
  assert.equal(measureForecastError(days(...Array(14).fill(100), 800), 24), {
    steps: 168,
    meanAbsolute: 100,
    meanAbsoluteOfYesterday: 100,
  });
});

test("a mean power needs half of its step, and intervals may be longer than steps or straddle them", () => {
  const mean = (wh: readonly (number | null)[], minutes: number) =>
    meanPowers(wh, { startMs: 0, lengthMs: minutes * 60_000 }, { startMs: 0, lengthMs: HOUR_MS }, 2);
  assert.equal(mean([100, null, 300, null, 100, null, null, null], 15), [800, null]);
  assert.equal(mean([1_000], 120), [500, 500]);
  assert.equal(mean([400, 200, -100], 40), [500, 0]);
});

for (const [change, end] of [
  ["forward", "2027-03-27T20:00Z"],
  ["back", "2027-10-30T20:00Z"],
] as const)
  test(`the surplus stays with the sun when the clocks go ${change}, and the forecast has 24 hours`, () => {
    const { hours, error } = forecastOf(sunnyUntil(end, 96 * 16), TIMING, Date.parse(end) + 600_000);
    const sunny = hours.filter(({ spareW }) => spareW === 4_000).map(({ fromMs }) => new Date(fromMs));
    const clock = new Intl.DateTimeFormat("en-GB", { timeZone: "Europe/Vienna", hour: "numeric" });
    assert.equal(
      sunny.map((date) => date.getUTCHours()),
      [10, 11, 12, 13],
    );
    assert.is(clock.format(sunny[0]), change === "forward" ? "12" : "11");
    assert.equal([hours[0]?.fromMs, hours[23]?.toMs], [Date.parse(end), Date.parse(end) + 24 * HOUR_MS]);
    assert.equal(error, { hours: 168, meanW: 0, sameAsYesterdayW: 0 });
  });

test("it begins with the current hour if the ledger is behind, and with the ledger's end if the clock is", () => {
  const end = Date.parse("2027-05-01T06:00Z");
  const balances = sunnyUntil("2027-05-01T06:00Z", 200);
  const [ahead, behind] = [end + 4.5 * HOUR_MS, 0].map((nowMs) => forecastOf(balances, TIMING, nowMs));
  assert.equal(ahead?.hours[0], { fromMs: end + 4 * HOUR_MS, toMs: end + 5 * HOUR_MS, spareW: 4_000 });
  assert.equal(
    [behind?.hours[0]?.fromMs, behind?.last],
    [end, { interval: end / QUARTER_MS - 1, spareW: -1_000 }],
  );
});

test("in a time-lapse, hours and powers are those of the simulated day", () => {
  const timing = { intervalMs: 5_000, timeLapse: 180, firstInterval: intervalIndex(1_001) };
  const { hours, last } = forecastOf({ from: 1_001, wh: [100, 100, 100, 100, 50] }, timing, 1_006 * 5_000);
  assert.equal([hours[0], last?.spareW], [{ fromMs: 1_005 * 5_000, toMs: 1_009 * 5_000, spareW: null }, 200]);
  assert.is(hours[23]?.spareW, 400);
});

test("a balance needs more than half of the members, or a site's main meter", () => {
  const balance = (positions: readonly bigint[], missing: number, main?: object) =>
    streetBalanceWh({
      outcome: { positions: positions.map((position) => ({ position })), missing: Array(missing) },
      main,
    } as never);
  assert.equal(
    [balance([700n, -200n], 1), balance([700n, -200n], 2), balance([], 0), balance([-90n], 20, {})],
    [500, null, null, -90],
  );
});

test.run();
