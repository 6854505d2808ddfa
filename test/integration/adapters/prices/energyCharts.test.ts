/** The client for Energy-Charts, against a server on loopback. The responses follow the API's documented form. */
import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { energyCharts, readEnergyCharts } from "../../../../agent/adapters/prices/energyCharts.ts";
import { priceServiceUrl } from "../../../../agent/config/settings/priceServiceSchema.ts";
import type { PriceAnswer } from "../../../../agent/ports/prices.ts";

const test = suite("Energy-Charts");
const QUERY = { zone: "AT", first: "2027-01-01", last: "2027-01-02" };
const MIDNIGHT_S = Date.UTC(2026, 11, 31, 23) / 1_000;
const times = (count: number, stepS = 900) =>
  Array.from({ length: count }, (_, at) => MIDNIGHT_S + at * stepS);
const body = (changes: object = {}) =>
  JSON.stringify({
    license_info: "CC BY 4.0 (creativecommons.org/licenses/by/4.0) from Bundesnetzagentur | SMARD.de",
    unix_seconds: times(4),
    price: [106.45, -0.01, null, 8.03],
    unit: "EUR / MWh",
    deprecated: false,
    ...changes,
  });
const codeOf = (answer: PriceAnswer) => (answer.kind === "failed" ? answer.code : answer.kind);

async function answered(serve: RequestListener, options: { timeoutMs?: number; stopped?: AbortSignal } = {}) {
  const paths: (string | undefined)[] = [];
  const server = createServer(serve).on("request", ({ url }) => paths.push(url));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/proxy/`;
  const answer = await energyCharts({ url, stopped: new AbortController().signal, ...options }).dayAhead(
    QUERY,
  );
  server.close().closeAllConnections();
  return { answer, paths };
}

test("requests two days of one zone, and converts EUR/MWh exactly", async () => {
  const { answer, paths } = await answered((_, response) => response.end(body()));
  assert.equal(paths, ["/proxy/price?bzn=AT&start=2027-01-01&end=2027-01-02"]);
  const prices = answer.kind === "prices" ? answer.prices : [];
  assert.equal(
    prices.map(({ startMs, endMs, price }) => [startMs / 1_000 - MIDNIGHT_S, endMs - startMs, price]),
    [
      [0, 900_000, 106_450n],
      [900, 900_000, -10n],
      [2_700, 900_000, 8_030n],
    ],
  );
});

test("reports an error status with its Retry-After, and follows no redirect", async () => {
  const limited = await answered((_, response) => response.writeHead(429, { "retry-after": "90" }).end());
  assert.equal(limited.answer, {
    kind: "failed",
    code: "PRICES_SERVICE_DOWN",
    why: "answered with HTTP status 429",
    retryAfterMs: 90_000,
  });
  const moved = await answered((_, response) => response.writeHead(302, { location: "/other" }).end());
  assert.equal([codeOf(moved.answer), moved.paths.length], ["PRICES_SERVICE_DOWN", 1]);
});

test("ends a response that stalls, breaks off or never ends, and a request when the agent stops", async () => {
  const stalled = await answered((_, response) => response.write("{"), { timeoutMs: 100 });
  assert.equal(stalled.answer, {
    kind: "failed",
    code: "PRICES_SERVICE_DOWN",
    why: "did not answer in time",
  });
  assert.is(codeOf((await answered(({ socket }) => socket.destroy())).answer), "PRICES_SERVICE_DOWN");
  const endless = await answered((_, response) => response.write(" ".repeat(70_000)));
  assert.is(codeOf(endless.answer), "PRICES_SERVICE_INVALID");
  const stopping = new AbortController();
  const stopped = await answered(() => stopping.abort(), { stopped: stopping.signal, timeoutMs: 1e9 });
  assert.is(codeOf(stopped.answer), "PRICES_SERVICE_DOWN");
});

test("status 404 means that the days are missing", async () => {
  const { answer } = await answered((_, response) => response.writeHead(404).end());
  assert.equal(answer, { kind: "prices", prices: [] });
});

test("one day may be hourly and the other quarter-hourly, but a single long distance is a gap", () => {
  const minutesOf = (unix_seconds: readonly number[]) => {
    const answer = readEnergyCharts(body({ unix_seconds, price: unix_seconds.map((_, at) => at) }), QUERY);
    return answer.kind === "prices"
      ? answer.prices.map(({ startMs, endMs }) => (endMs - startMs) / 60_000)
      : answer;
  };
  const nextDay = (time: number) => time + 86_400;
  const hours = Array(24).fill(60);
  const quarters = Array(96).fill(15);
  assert.equal(minutesOf([...times(24, 3_600), ...times(96).map(nextDay)]), [...hours, ...quarters]);
  assert.equal(minutesOf([...times(96), ...times(24, 3_600).map(nextDay)]), [...quarters, ...hours]);
  assert.equal(minutesOf(times(12).toSpliced(5, 3)), Array(9).fill(15));
});

test("only Switzerland's quarter hours may repeat the price of their hour", () => {
  const repeated = body({ unix_seconds: times(96), price: times(96).map((_, at) => Math.floor(at / 4)) });
  assert.equal(
    ["AT", "CH"].map((zone) => codeOf(readEnergyCharts(repeated, { ...QUERY, zone }))),
    ["PRICES_SERVICE_INVALID", "prices"],
  );
});

test("the prices of a deprecated interface still count, and are marked", () => {
  assert.equal(readEnergyCharts(body({ deprecated: true }), QUERY), {
    ...readEnergyCharts(body(), QUERY),
    isDeprecated: true,
  });
  assert.not(readEnergyCharts(body(), QUERY).isDeprecated);
});

test("refuses prices that are not offered under CC BY 4.0", () => {
  for (const license_info of [
    undefined,
    "for private and internal use only",
    "CC BY-NC 4.0",
    "CC BY 4.0, private use",
  ])
    assert.is(codeOf(readEnergyCharts(body({ license_info }), QUERY)), "PRICES_NOT_LICENSED");
});

test("refuses nonsense, and says what it is", () => {
  const cases: readonly (readonly [string, string])[] = [
    ["<html>Log in to the Wi-Fi</html>", "other than a list"],
    ["null", "other than a list"],
    [body({ price: [1, 2] }), "other than a list"],
    [body({ unit: "ct/kWh" }), "unit"],
    [body({ price: [1, 2, "3", 4] }), "not between"],
    [body({ price: [1, 2, 99_999, 4] }), "not between"],
    [body({ price: [1, 2, -9_999, 4] }), "not between"],
    [body({ unix_seconds: times(4).toReversed() }), "not ascending"],
    [body({ unix_seconds: times(4, 0) }), "not ascending"],
    [body({ unix_seconds: times(4).map((time) => time + 7) }), "not ascending"],
    [body({ unix_seconds: times(4).map((time) => time - 86_400) }), "other days"],
    [body({ unix_seconds: times(4).map((time) => time + 3 * 86_400) }), "other days"],
    [body({ unix_seconds: times(96), price: Array(96).fill(0) }), "the same price"],
    [body({ unix_seconds: times(24), price: times(24).map((_, at) => (at % 2 ? null : at)) }), "11 gaps"],
  ];
  for (const [text, why] of cases) {
    const answer = readEnergyCharts(text, QUERY);
    assert.is(codeOf(answer), "PRICES_SERVICE_INVALID", text);
    assert.match(answer.kind === "failed" ? answer.why : "", why);
  }
  assert.is(codeOf(readEnergyCharts(body({ unix_seconds: times(4, 3_600) }), QUERY)), "prices");
});

test("a demo or a test gateway has no price service unless its settings name one", () => {
  assert.is(priceServiceUrl({ clock: { trust: "assume" } }, 900_000), null);
  assert.is(priceServiceUrl({ clock: { trust: "ntp" } }, 60_000), null);
  assert.match(priceServiceUrl({ clock: { trust: "ntp" } }, 900_000) ?? "", /^https:/);
  const priceService = { url: "http://127.0.0.1:1" };
  assert.is(priceServiceUrl({ priceService, clock: { trust: "assume" } }, 1_000), priceService.url);
});

test.run();
