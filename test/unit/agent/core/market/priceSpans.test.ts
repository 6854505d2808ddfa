import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MAX_SERIES_PRICES, seriesEnd } from "../../../../../agent/core/market/priceSeries.ts";
import {
  isKnownPrice,
  MAX_SERIES_MS,
  overlaid,
  type PriceSpan,
  seriesOfSpans,
  spansOfSeries,
  spansOfTimes,
  spansWithin,
} from "../../../../../agent/core/market/priceSpans.ts";
import { pricePerKwh } from "../../../../../agent/core/units.ts";
import { seededRandom } from "../../../../../drivers/simulator/seededRandom.ts";

const test = suite("price spans");
const MINUTE_MS = 60_000;

function converted(stepMinutes: number, prices: readonly (number | null)[], intervalMinutes: number) {
  const timed = prices.flatMap((price, at) => {
    const [startMs = 0, endMs = 0] = [at, at + 1].map((index) => index * stepMinutes * MINUTE_MS);
    return price === null ? [] : { startMs, endMs, price: pricePerKwh(BigInt(price)) };
  });
  return spansOfTimes(timed, intervalMinutes * MINUTE_MS).map(
    ({ from, to, price }) => `${from}-${to}: ${price}`,
  );
}

function drawnSpans(random: () => number): readonly PriceSpan[] {
  let to = 0;
  const unit = random() < 0.5 ? 1 : 4;
  return Array.from({ length: 150 }, () => {
    const from = to + (random() < 0.01 ? 3 : 0);
    to = from + unit * (random() < 0.01 ? 130 : 1);
    return { from, to, price: pricePerKwh(BigInt(Math.floor(random() * 3) - 1)) };
  });
}

const byInterval = (spans: readonly PriceSpan[]) =>
  new Map(
    spans.flatMap(({ from, to, price }) =>
      Array.from({ length: to - from }, (_, at) => [from + at, price] as const),
    ),
  );

test("an hourly price applies to each of its quarter hours", () => {
  assert.equal(converted(60, [7, null, -3], 15), ["0-4: 7", "8-12: -3"]);
});

test("a longer interval gets the mean, rounded down, and no price if a part is missing", () => {
  assert.equal(converted(15, [1, 2, 3, 5, -1, -2, -3, -5, 1, null, 1, 1, 9], 60), ["0-1: 2", "1-2: -3"]);
});

test("an interval across two prices weights them by time", () => {
  assert.equal(converted(15, [100, 200], 10), ["0-1: 100", "1-2: 150", "2-3: 200"]);
  assert.equal(converted(15, [100, 200], 20), ["0-1: 125"]);
});

test("packing, clipping and overlaying keep the price of every interval", () => {
  for (let seed = 1; seed <= 20; seed += 1) {
    const random = seededRandom(seed);
    const older = drawnSpans(random);
    const newer = spansWithin(drawnSpans(random), { from: 41, to: 303 });
    const expected = new Map([...byInterval(older), ...byInterval(newer)]);
    const series = [older, newer].flatMap((spans) => seriesOfSpans(spans, 15 * MINUTE_MS));
    assert.equal([newer[0]!.from >= 41, newer.at(-1)!.to <= 303], [true, true], `seed ${seed}`);
    assert.equal(byInterval(spansOfSeries(series)), expected, `seed ${seed}`);
    assert.equal(byInterval(overlaid(older, newer)), expected, `seed ${seed}`);
    assert.ok(series.every(({ prices }) => prices.length <= MAX_SERIES_PRICES));
    assert.ok(series.every((one) => (seriesEnd(one) - one.from) * 15 * MINUTE_MS <= MAX_SERIES_MS));
  }
});

test("a series holds at most 120 prices, and the rest of an hour does not need one of its own", () => {
  const spans = (lengths: readonly number[]) =>
    lengths.map((length, at) => {
      const from = lengths.slice(0, at).reduce((sum, one) => sum + one, 0);
      return { from, to: from + length, price: pricePerKwh(BigInt(at)) };
    });
  const shapes = (lengths: readonly number[], intervalMs: number) =>
    seriesOfSpans(spans(lengths), intervalMs).map(({ step, prices }) => `${prices.length} × ${step}`);
  assert.equal(shapes(Array(121).fill(1), 5 * MINUTE_MS), ["120 × 1", "1 × 1"]);
  assert.equal(shapes([2, ...Array(24).fill(4)], 15 * MINUTE_MS), ["49 × 2"]);
  assert.equal(shapes(Array(31).fill(4), 15 * MINUTE_MS), ["30 × 4", "1 × 4"]);
});

test("a price is known only if all of its intervals have it", () => {
  const span = (from: number, to: number, price = 1n) => ({ from, to, price: pricePerKwh(price) });
  const known = [span(0, 3), span(3, 4), span(5, 6), span(6, 8, 2n)];
  const asked = [span(1, 4), span(3, 6), span(5, 7)];
  assert.equal(
    asked.map((one) => isKnownPrice(one, known)),
    [true, false, false],
  );
});

test.run();
