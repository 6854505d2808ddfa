/** The client for SMARD, against a server on loopback that has recorded prices. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { SMARD_FILTERS } from "../../../../agent/adapters/prices/smard.ts";
import { secondPriceServiceUrl } from "../../../../agent/config/settings/priceServiceSchema.ts";
import { OPEN_ZONES } from "../../../../agent/core/market/biddingZones.ts";
import { smardWeek, withSmard } from "../../../support/network/smardServer.ts";
import { AUTUMN_DAY, SPRING_DAY } from "../../../vectors/smardPrices.ts";

const test = suite("SMARD");
const WEEK_MS = 7 * 86_400_000;
const fileOf = ({ firstMs, stepMs, prices }: typeof AUTUMN_DAY) => smardWeek(firstMs, stepMs, prices);
const AUTUMN = { zone: "DE-LU", first: "2026-10-25", last: "2026-10-26" };
const MONDAY_MS = Date.parse("2026-10-26T00:00+01:00");

/** Returns the prices, and a function that finds the one at a time. */
async function pricesFrom(weeks: Parameters<typeof withSmard>[0], query = AUTUMN) {
  const answer = await withSmard(weeks, (source) => source.dayAhead(query));
  const prices = answer.kind === "prices" ? answer.prices : assert.unreachable(answer.why)!;
  const at = (time: string) =>
    prices.find(({ startMs, endMs }) => startMs <= Date.parse(time) && Date.parse(time) < endMs)?.price;
  return { prices, at };
}

test("the day on which the clocks go back has both of its hours after 2:00", async () => {
  const { prices, at } = await pricesFrom({ [AUTUMN_DAY.weekMs]: fileOf(AUTUMN_DAY) });
  assert.equal(
    [prices.length, prices.at(-1)?.startMs, prices.at(-1)?.endMs],
    [100, AUTUMN_DAY.lastMs, MONDAY_MS],
  );

  // Home Assistant's integration EPEX Spot showed these prices at these local times, as recorded beside the vector.
  const times = ["01:00+02:00", "02:00+02:00", "02:00+01:00", "04:00+01:00", "17:15+01:00", "23:45+01:00"];
  assert.equal(
    times.map((time) => at(`2026-10-25T${time}`)),
    [7_350n, 30n, 10n, -10n, 68_560n, 10_060n],
  );
});

test("the day on which the clocks go forward has no gap", async () => {
  const query = { zone: "DE-LU", first: "2026-03-28", last: "2026-03-29" };
  const { prices, at } = await pricesFrom({ [SPRING_DAY.weekMs]: fileOf(SPRING_DAY) }, query);
  assert.equal([prices.length, prices.at(-1)?.startMs], [23, SPRING_DAY.lastMs]);
  const times = ["00:00+01:00", "01:59+01:00", "03:00+02:00", "15:00+02:00", "23:59+02:00"];
  assert.equal(
    times.map((time) => at(`2026-03-29T${time}`)),
    [114_560n, 107_700n, 101_170n, -2_100n, 25_630n],
  );
});

test("Sunday and Monday come from two files, and no other week is requested", async () => {
  const weeks = {
    [AUTUMN_DAY.weekMs - WEEK_MS]: "older",
    [AUTUMN_DAY.weekMs]: fileOf(AUTUMN_DAY),
    [MONDAY_MS]: smardWeek(MONDAY_MS, 900_000, [25.7, 29.25, ...Array(670).fill(null)]),
    [MONDAY_MS + WEEK_MS]: "newer",
  };
  const { prices, at } = await pricesFrom(weeks);
  assert.equal([prices.length, at("2026-10-26T00:15+01:00")], [102, 29_250n]);
});

test("a day of nulls, a missing file and a missing zone are missing prices, and no failure", async () => {
  const sunday = { [AUTUMN_DAY.weekMs]: fileOf(AUTUMN_DAY) };
  for (const monday of [null, smardWeek(MONDAY_MS, 900_000, Array(672).fill(null))])
    assert.is((await pricesFrom({ ...sunday, [MONDAY_MS]: monday })).prices.length, 100);
  assert.equal((await pricesFrom(sunday, { ...AUTUMN, zone: "AT" })).prices, []);
});

test("refuses nonsense", async () => {
  const week = (...prices: unknown[]) => smardWeek(MONDAY_MS, 900_000, prices);
  for (const file of [
    "<html>",
    '{"series":[1]}',
    week(1, "2"),
    week(1, 99_999),
    smardWeek(MONDAY_MS, 7, [1, 2]),
  ]) {
    const answer = await withSmard({ [MONDAY_MS]: file }, (source) => source.dayAhead(AUTUMN));
    assert.is(answer.kind === "failed" && answer.code, "PRICES_SERVICE_INVALID", file);
  }
});

test("refuses a day that repeats each hour's price four times, unless only hours are needed", async () => {
  const hours = AUTUMN_DAY.prices.filter((_, at) => at % 4 === 0);
  const repeated = { ...AUTUMN_DAY, prices: hours.flatMap((price) => Array(4).fill(price)) };
  const weeks = { [AUTUMN_DAY.weekMs]: fileOf(repeated) };
  assert.equal(await withSmard(weeks, (source) => source.dayAhead(AUTUMN)), {
    kind: "failed",
    code: "PRICES_SERVICE_INVALID",
    why: "sent hourly prices in place of those of the quarter hours",
  });
  assert.is((await pricesFrom(weeks, { ...AUTUMN, isHourly: true })).prices.length, 100);
});

test("has every zone, and is not contacted by a test gateway or past a proxy", () => {
  assert.equal([...SMARD_FILTERS.keys()], [...OPEN_ZONES.keys()]);
  const real = { clock: { trust: "ntp" } };
  const url = "http://127.0.0.1:1";
  assert.is(secondPriceServiceUrl(real, 900_000), "https://www.smard.de/app");
  assert.is(secondPriceServiceUrl({ clock: { trust: "assume" } }, 900_000), null);
  assert.is(secondPriceServiceUrl({ ...real, priceService: { url } }, 900_000), null);
  assert.is(
    secondPriceServiceUrl({ ...real, priceService: { url, secondUrl: `${url}/a` } }, 900_000),
    `${url}/a`,
  );
});

test.run();
