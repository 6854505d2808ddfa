/** `edso tariff dated` and `edso tariff import`, against a street of real agents. */
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { energyCharts } from "../../../agent/adapters/prices/energyCharts.ts";
import { priceQueueFile } from "../../../agent/adapters/prices/queueFile.ts";
import type { TariffRequest } from "../../../agent/config/policy/tariffRequest.ts";
import { freePorts } from "../../support/base/freePorts.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { until } from "../../support/base/until.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { edso } from "../../support/commands/cliWorld.ts";
import { keys, type Office, withOffice } from "../../support/commands/office.ts";
import { signPolicy } from "../../support/ledger/testPolicy.ts";
import { euroPolicy } from "../../support/ledger/testTariff.ts";
import { smardWeek, withSmard } from "../../support/network/smardServer.ts";
import type { StreetOptions } from "../../support/streets/memoryStreet.ts";
import { SPRING_DAY } from "../../vectors/smardPrices.ts";

const test = suite("dated prices on the command line");
const SIGNERS = ["--admin-keys", keys("grid-admin"), "--keys", keys("regulator"), "--yes"];
const SELLS = ["--supplier-sells", "market * 1.2 + 0.15"];

function street(request: TariffRequest = {}): Partial<StreetOptions> {
  const policy = (earliest: Parameters<NonNullable<StreetOptions["policiesFrom"]>>[0]) =>
    signPolicy(euroPolicy(request, { microgridId: "test-street", earliest }));
  return { mode: "grid-tied", intervalMs: 900_000, policiesFrom: (first) => [policy(first)] };
}

function tariff({ file }: Office, args: readonly string[], answers = "") {
  return edso(["tariff", ...args, "--data", file(".")], {
    agentClient: () => agentClient(file("socket")),
    answers,
  });
}

async function dated(office: Office, ...args: readonly string[]): Promise<string> {
  const { out, error } = await tariff(office, ["dated", ...args, ...SIGNERS]);
  assert.is(error, "");
  await office.street.pass(2, {});
  return out;
}

/** The street's clock starts on 1 January 2026. */
async function priceFile({ file }: Office, rows: readonly string[], day = "01.01.2026"): Promise<string> {
  await writeFile(file("prices.csv"), ["Zeit;Preis €/MWh", ...rows.map((row) => `${day} ${row}`)].join("\n"));
  return file("prices.csv");
}

async function upcoming(office: Office): Promise<string> {
  await office.street.pass(2, {});
  return (await tariff(office, ["show", "--upcoming"])).out;
}

test("imported prices are shown first, and then apply within the cap, with the tariff in a gap", () =>
  withOffice(street(), async (office) => {
    const terms = await dated(office, ...SELLS, "--cap", "0.60");
    assert.match(terms, /trade: market × 0\.60 \+ 0\.115.*supplier sells: market × 1\.20 \+ 0\.15/s);
    const path = await priceFile(office, [
      "01:00;1",
      "06:00;100,00",
      "07:00;-150,00",
      "08:00;-",
      "09:00;500,00",
    ]);
    const declined = await tariff(office, ["import", path], "n");
    assert.match(
      declined.out,
      /unit +EUR\/MWh.*2026-01-01 +-0\.1500\.\.0\.5000 +0\.0250\.\.0\.4150 +-0\.0300\.\.0\.6000/s,
    );
    assert.match(declined.out, "too late to publish the prices before 2026-01-01 06:00");
    assert.match(declined.out, "no price from 2026-01-01 08:00 to 2026-01-01 09:00");
    assert.match(declined.out, "the cap 0.60 applies for 1 of 3 prices, first at 2026-01-01 09:00");
    assert.match(declined.out, /neighbours costs more .* first at 2026-01-01 07:00.*neighbours earns less/s);
    assert.match(declined.error, "SIGNING_UNCONFIRMED");
    assert.is(
      (await tariff(office, ["import", path, "--json"], "y")).errorJson().code,
      "SIGNING_UNCONFIRMED",
    );
    assert.not.match(await upcoming(office), "06:00");

    const { prices, shown } = (await tariff(office, ["import", path, "--all", "--yes", "--json"])).json();
    assert.is(prices, 3);
    assert.match(String(shown), /2026-01-01 07:00 +-0\.150000 +0\.025000 +-0\.030000/);
    const steps = await upcoming(office);
    assert.match(
      steps,
      /06:00 +0\.175 +0\.27 .*07:00 +0\.025 +-0\.03 .*08:00 +0\.20 +0\.32 .*09:00 +0\.415 +0\.60 /s,
    );
    assert.not.match(steps, "CC BY");
    assert.match((await office.read("status")).out, "Dated prices are missing for 2026-01-01");
    await dated(office, "--off");
    assert.not.match(await upcoming(office), "0.415");
  }));

test("with hourlyPrices, fetched and imported prices are the mean of their hour, and another zone is refused", () => {
  // The hour from 12:00 UTC has 10, 20, 30 and 60 EUR/MWh.
  const prices = [10_000n, 20_000n, 30_000n, 60_000n].map((price, at) => {
    const startMs = Date.UTC(2026, 0, 1, 12, 15 * at);
    return { startMs, endMs: startMs + 900_000, price };
  });
  const modules = { hourlyPrices: true, priceSource: { dayAhead: async () => ({ kind: "prices", prices }) } };
  return withOffice({ ...street(), moreModules: () => modules }, async (office) => {
    await dated(office, "--zone", "AT", "--trade", "market");
    const path = await priceFile(office, ["09:00;40", "09:15;50", "09:30;60", "09:45;130", "10:00;7"]);
    assert.match((await tariff(office, ["import", path, "--yes"])).out, "Each hour gets the mean");
    const steps = await upcoming(office);
    assert.match(steps, /09:00 +0\.07 [^\n]*\n[^\n]*10:00 +0\.20 /);
    assert.match(steps, /13:00 +0\.03 [^\n]*\n[^\n]*14:00 +0\.20 /);

    await writeFile(path, "Zeit;Frankreich [€/MWh]\n01.01.2026 18:00;50\n01.01.2026 19:00;60\n");
    assert.match((await tariff(office, ["import", path, "--yes"])).error, /zone\s+FR,/);
  });
});

test("the queue survives a power cut, and the API refuses overlapping series", () =>
  withTemporaryDirectory((directory) =>
    withOffice(
      { ...street(), moreModules: () => ({ priceQueue: priceQueueFile(`${directory}/queue`) }) },
      async (office) => {
        await dated(office, ...SELLS);
        const client = agentClient(office.file("socket"));
        const series = { from: (await client.tariff()).nextInterval + 385, step: 1, prices: ["7"] };
        const refused = await client
          .queuePrices({ series: [series, series] })
          .catch(({ detail }) => detail.apiCode);
        assert.is(refused, "API_BAD_PRICES");
        await client.queuePrices({ series: [series] });
        const signed = () =>
          office.street.gateway("dep1").log.events.filter(({ event }) => event === "prices.signed");
        assert.is(signed().length, 0);
        office.street.cutPower("dep1");
        await office.street.clock.advance(60_000);
        await office.street.restart("dep1");
        await office.street.pass(5, {});
        assert.equal(
          signed().map(({ fields }) => fields.from),
          [series.from],
        );
      },
    ),
  ));

test("the publisher fetches a zone's prices, and another gateway applies them", async () => {
  const times = Array.from({ length: 24 }, (_, hour) => Date.UTC(2025, 11, 31, 23 + hour) / 1_000);
  const answer = {
    license_info: "CC BY 4.0",
    unit: "EUR / MWh",
    unix_seconds: times,
    price: times.map((_, hour) => hour),
  };
  const service = createServer((_, response) => response.end(JSON.stringify(answer)));
  await once(service.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(service.address() as AddressInfo).port}`;
  const modules = { priceSource: energyCharts({ url, stopped: new AbortController().signal }) };
  const moreModules = (name: string) => (name === "dep2" ? modules : {});
  await withOffice({ ...street(), gateways: 2, moreModules }, async (office) => {
    await dated(office, "--zone", "AT", "--publisher", "dep2", "--trade", "market");
    const { log } = office.street.gateway("dep2");
    await until("the prices are signed", () => log.events.some(({ event }) => event === "prices.signed"));
    assert.match(await upcoming(office), /2026-01-01 23:00 +0\.023 /);
  }).finally(() => service.close());
});

test("with Energy-Charts down, the street trades at SMARD's prices", async () => {
  // The recorded prices are moved to the street's first day. Its hour from 2:00 UTC has the fourth, 105.23 EUR/MWh.
  const week = smardWeek(Date.UTC(2025, 11, 31, 23), SPRING_DAY.stepMs, SPRING_DAY.prices);
  const [closed] = await freePorts(1);
  const priceSource = energyCharts({
    url: `http://127.0.0.1:${closed}`,
    stopped: new AbortController().signal,
  });

  await withSmard({ [Date.UTC(2025, 11, 28, 23)]: week }, (secondPriceSource) => {
    const moreModules = (name: string) => (name === "dep2" ? { priceSource, secondPriceSource } : {});
    return withOffice({ ...street(), gateways: 2, moreModules }, async (office) => {
      await dated(office, "--zone", "DE-LU", "--publisher", "dep2", "--trade", "market");
      const { log } = office.street.gateway("dep2");
      await until("the prices are signed", () => log.events.some(({ event }) => event === "prices.signed"));
      while (office.street.clock.nowMs() < Date.UTC(2026, 0, 1, 2, 45))
        await office.street.pass(1, { dep1: [1_000, 0], dep2: [0, 1_000] });

      const view = office.street.gateway("dep1").agent!;
      const last = (await view.intervals((await view.status()).ledger.height as never))?.at(-1);
      assert.equal([last?.settlement?.price, last?.trades.map(({ wh }) => wh)], ["105230", [1_000]]);
    });
  });
});

test("an import names the cause if it cannot be published", () =>
  withOffice({ ...street(), gateways: 2 }, async (office) => {
    const refusal = async (rows: readonly string[], day?: string) =>
      (await tariff(office, ["import", await priceFile(office, rows, day), "--yes"])).error;
    const rows = ["20:00;90", "21:00;80"];
    assert.match(await refusal(rows), /edso tariff dated.*PRICES_NOT_PUBLISHER/s);
    await dated(office, ...SELLS, "--publisher", "dep2");
    assert.match(await refusal(rows), /the publisher is dep2.*PRICES_NOT_PUBLISHER/s);
    await dated(office, "--publisher", "dep1", "--from", "2026-01-02");
    assert.match(await refusal(rows), /not the publisher at any time before.*PRICES_NOT_PUBLISHER/s);
    assert.match(await refusal(rows, "31.12.2025"), /ends at 2025-12-31 22:00.*PRICES_PAST/s);
    assert.match(await refusal(rows, "01.01.2062"), /2062-01-01.*PRICES_QUEUE_FULL/s);
    const sparse = Array.from({ length: 140 }, (_, at) => {
      const time = new Date(Date.UTC(2026, 0, 3, at)).toJSON();
      return `${time};${at % 2 === 0 ? at : "-"}`;
    });
    assert.match(await refusal(sparse, ""), /69 gaps.*PRICES_TOO_MANY/s);
  }));

test("a zone is credited, and later changes keep the terms that they leave out", () =>
  withOffice(street(), async (office) => {
    const first = await dated(office, "--zone", "de-lu", "--supplier-sells", "(market + 12,5ct) x 120%");
    assert.match(first, /day-ahead market DE-LU.*supplier sells: market × 1\.20 \+ 0\.15/s);
    await dated(office, "--supplier-buys", "0.9 * market - 1ct");
    const shown = await upcoming(office);
    assert.match(shown, /DE-LU.*trade: market × 1\.05 \+ 0\.07.*supplier buys: market × 0\.90 - 0\.01/s);
    assert.match(shown, /Bundesnetzagentur.*SMARD\.de.*Energy-Charts\.info.*CC\s+BY\s+4\.0/s);
    await dated(office, "--trade", "market + 0.1");
    await dated(office, "--supplier-buys", "weekly", "--zone", "none");
    assert.match(
      await dated(office, "--cap", "1"),
      /\* floor and cap .*\n {4}dated prices +published by .*from files.*trade: market \+ 0\.10/s,
    );
  }));

test("terms that cannot work are refused with their cause", async () => {
  const periods = [
    { from: "00:00", supplierBuys: "0.05" },
    { from: "06:00", supplierBuys: "0.08" },
  ];
  const cases: readonly (readonly [
    Partial<StreetOptions>,
    readonly (readonly [readonly string[], RegExp])[],
  ])[] = [
    [{}, [[SELLS, /edso tariff set/]]],
    [{ ...street(), mode: "islanded" }, [[SELLS, /no supplier/]]],
    [
      street({ currency: "CHF", periods }),
      [
        [[], /no price follows the market/],
        [["--off"], /has no dated prices/],
        [SELLS, /depends on the time of day/],
        [["--trade", "market", "--zone", "CH"], /currency is CHF/],
        [["--trade", "market", "--zone", "ES"], /may be republished.*AT, BE/s],
        [["--trade", "market", "--publisher", "dep9"], /not a gateway.*dep1/s],
        [["--trade", "0.20"], /is not a formula/],
        [["--trade", "market + 15"], /far above/],
        [["--trade", "market + 0.1 * 1.2"], /is not a formula/],
        [["--trade", "market * 120"], /factor 120 is above 10/],
      ],
    ],
  ];
  for (const [options, refusals] of cases)
    await withOffice(options, async (office) => {
      for (const [args, message] of refusals) {
        const { error } = await tariff(office, ["dated", ...args, ...SIGNERS]);
        assert.match(error, message);
        assert.match(error, "TARIFF_REFUSED");
      }
    });
});

test.run();
