/** How a period is divided into bills, and which settings each gets. An interval is an hour since 2027 began. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { issuedSeries } from "../../../../../../agent/app/accounts/bills/issuedSeries.ts";
import {
  alignedPeriod,
  dividedAtBills,
  firstDayOf,
  isFollowed,
  issuedPart,
  partsOf,
  periodSettings,
  without,
} from "../../../../../../agent/app/accounts/bills/runParts.ts";
import { LocalTime } from "../../../../../../agent/input/localTime.ts";
import { line, monthlyBill, settingsOf } from "../../../../../support/accounts/inventedBooks.ts";

const HOUR_MS = 3_600_000;
const START = Date.UTC(2027, 0) / HOUR_MS;
const span = (from, to) => ({ from: START + from, to: START + to });
const textOf = (periods) => periods.map(({ from, to }) => `${from - START}-${to - START}`).join(" ");
const prices = (from, currency, timeZone = "UTC", hasBegun = true) => ({
  from: START + from,
  currency,
  timeZone,
  hasBegun,
});

/** Each bill is its first hour, its end, and the time zone of its file, if it still has one. */
function calendarOf({ bills = [], currencies = [], ...settings } = {}) {
  const entries = bills.map(([from, to], at) => ({
    number: at + 1,
    account: "0001",
    corrects: null,
    ...span(from, to),
  }));
  const load = async ({ number }) =>
    bills[number - 1][2] ? { style: { timeZone: bills[number - 1][2] } } : null;
  const issued = { ...issuedSeries("", entries, HOUR_MS), load };
  return {
    genesis: { intervalMs: HOUR_MS },
    time: new LocalTime("UTC"),
    settings: settingsOf(settings),
    issued,
    currencies,
  };
}

const parts = (calendar, from, to) => partsOf(calendarOf(calendar), "0001", span(from, to));
const codeOf = (result) =>
  result.then(
    () => null,
    ({ code }) => code,
  );

test("a period consists of the issued bills in it and the times between them", async () => {
  const bills = [
    [0, 24],
    [48, 72],
    [72, 96],
    [120, 144],
  ];
  const found = await parts({ bills }, 24, 120);
  assert.equal(
    [textOf(found), found.map(({ issued }) => issued?.number)],
    ["24-48 48-72 72-96 96-120", [undefined, 2, 3, undefined]],
  );
  assert.is(textOf(await parts({ bills }, 48, 72)), "48-72");
  for (const [from, to] of [
    [49, 72],
    [48, 71],
  ])
    assert.is(await codeOf(parts({ bills }, from, to)), "BILL_OVERLAPS");
  const calendar = calendarOf({ bills });
  assert.equal(
    [120, 121].map((to) => isFollowed({ account: "0001", ...span(0, to) }, calendar)),
    [true, false],
  );
  assert.equal(
    [span(24, 96), span(30, 30)].map((one) => textOf(dividedAtBills(calendar.issued, one))),
    ["24-48 48-72 72-96", ""],
  );
});

test("what remains of a period leaves out every other one", () => {
  assert.is(
    textOf(without(span(0, 10), [span(2, 3), span(-5, 0), span(8, 20), span(3, 4), span(30, 40)])),
    "0-2 4-8",
  );
  assert.equal(without(span(5, 5), []), []);
});

test("a dated change begins a part, and a lost bill gets the settings of its first day", async () => {
  const changes = [1, 2, 3, 4].map((day) => ({ from: `2027-01-0${day}`, memberFee: day }));
  const found = await parts({ changes, bills: [[48, 72]] }, 0, 72);
  assert.equal(
    [textOf(found), found.map(({ settings }) => settings.memberFee)],
    ["0-24 24-48 48-72", ["1", "2", "3"]],
  );
  assert.is(textOf(await parts({ changes }, 24, 48)), "24-48");
});

test("a currency ends where its prices do, and a part has the currency of its prices", async () => {
  const changes = [{ from: "2027-01-03", formerCurrency: "CZK", exchangeRate: 25 }];
  const since = (hour) => [prices(-100, "CZK"), prices(40, "CZK"), prices(hour, "EUR")];
  const found = await parts({ changes, currencies: since(50) }, 0, 96);
  assert.equal(
    [textOf(found), found.map(({ settings }) => settings.currency)],
    ["0-50 50-96", ["CZK", "EUR"]],
  );
  assert.is(await codeOf(parts({ changes, currencies: since(72) }, 0, 96)), "BILL_CURRENCY");
  assert.is(await codeOf(parts({ currencies: since(50) }, 0, 51)), "BILL_CURRENCY");
  assert.is(
    textOf(
      await parts(
        { changes: [{ from: "2027-01-03", memberFee: 1 }], currencies: [prices(50, "EUR")] },
        0,
        96,
      ),
    ),
    "0-48 48-96",
  );
  const settingsWith = async (currencies) => (await parts({ currencies }, 0, 24))[0].settings;
  const yen = await settingsWith([prices(23, "JPY")]);
  const later = await settingsWith([prices(24, "JPY")]);
  assert.equal([yen.currency, yen.digits, later.currency], ["JPY", 0, "EUR"]);
});

test("a midnight moves to where the issued bills began that day, or else the prices", async () => {
  const aligned = async (calendar, from, to) =>
    textOf([await alignedPeriod(calendarOf(calendar), span(from, to))]);
  const berlin = { bills: [[23, 47, "Europe/Berlin"]] };
  assert.is(await aligned(berlin, 24, 48), "23-47");
  assert.is(await aligned(berlin, 25, 72), "25-72");
  assert.is(await aligned(berlin, 23, 24), "23-24");
  assert.is(
    await aligned(
      {
        bills: [
          [23, 47],
          [47, 48, "Europe/Berlin"],
        ],
      },
      24,
      48,
    ),
    "24-48",
  );
  assert.is(await aligned({ bills: [[23, 47, "UTC"]] }, 24, 48), "24-48");
  const moved = (hour, hasBegun) => ({
    currencies: [prices(-100, "EUR", "Europe/Berlin"), prices(hour, "EUR", "UTC", hasBegun)],
  });
  assert.is(await aligned(moved(59, true), 24, 48), "23-48");
  assert.is(await aligned(moved(60, true), 24, 48), "23-47");
  assert.is(await aligned(moved(60, false), 24, 48), "24-48");
});

test("an issued bill keeps its settings, unless a dated change covers its first day", () => {
  const rates = { taxPercent: { usual: 7 }, memberFee: "2", sellerPrice: "0.1" };
  const bill = monthlyBill(1, 5, {
    rates,
    style: { language: "de", currency: "CHF", digits: 2, timeZone: "Europe/Zurich" },
  });
  const today = {
    ...settingsOf({ taxPercent: { usual: 20 }, memberFee: 9 }),
    buyerPrice: "0.3",
    sellerPrice: "0.2",
  };
  const { taxPercent, memberFee, buyerPrice, sellerPrice, currency, language, timeZone, basis } =
    periodSettings(today, bill);
  assert.equal(
    [taxPercent, memberFee, buyerPrice, sellerPrice, currency, language, timeZone, basis],
    [{ usual: 7 }, "2", "0.3", "0.1", "CHF", "en", "Europe/Zurich", "intervals"],
  );
  const feeWith = (from) => periodSettings(settingsOf({ changes: [{ from, memberFee: 5 }] }), bill).memberFee;
  assert.equal([feeWith("2027-01-01"), feeWith("2027-01-02")], ["5", "2"]);
  assert.is(periodSettings(today, { ...bill, style: { ...bill.style, currency: null } }).currency, "EUR");
  const dayOf = (from, to) =>
    firstDayOf(
      monthlyBill(1, 5, { figures: { fromMs: (START + from) * HOUR_MS, toMs: (START + to) * HOUR_MS } }),
    );
  assert.equal([dayOf(-2, 100), dayOf(20, 24), dayOf(11, 100)], Array(3).fill("2027-01-01"));
});

test("the part of an issued bill has the prices that the bill records", async () => {
  const kept = monthlyBill(1, 5, { rates: { taxPercent: {}, buyerPrice: "0.2" } });
  const calendar = { ...calendarOf({ taxPercent: { usual: 20 } }), issued: { load: async () => kept } };
  const { settings } = await issuedPart(calendar, span(0, 24));
  assert.equal([settings.buyerPrice, settings.taxPercent], ["0.2", { usual: 0 }]);
});

test("the settings of a bill of release 0.2.0 are read from its lines", () => {
  const today = {
    ...settingsOf({ taxPercent: { usual: 20, standing: 20 } }),
    basis: "registers",
    price: "0.5",
  };
  const read = (lines, prices) => periodSettings(today, monthlyBill(1, lines, { rates: undefined, prices }));
  const lines = [
    line("sold", -1, -1, 0),
    line("fed-in", -1, -1, 7),
    line("standing", 0, 1, 7),
    line("local", 1, 1, 7),
    line("late", 1, 1, 5),
  ];
  assert.equal(read(lines).taxPercent, { usual: 7, standing: 7, sold: 0, late: 5 });
  const ownRates = [line("standing", 0, 1, 3), line("fed-in", -1, -1, 5), line("local", 1, 1, 7)];
  assert.equal(read(ownRates).taxPercent, { usual: 7, standing: 3, "fed-in": 5 });
  const energy = (wh) => [line("standing", 0, 1), line("energy", wh, 60)];
  const stated = [
    { kind: "standing", priceMicroCoins: 1 },
    { kind: "energy", priceMicroCoins: 310_000 },
  ];
  assert.equal(
    [read(energy(2_000)), read(energy(2_000), stated), read(energy(0)), read([]), read(lines)].map(
      ({ price }) => price && Number(price),
    ),
    [0.3, 0.31, 0.5, 0.5, undefined],
  );
});

test.run();
