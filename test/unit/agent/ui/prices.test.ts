/** What the price forms compute in the browser: suggestions, requests, and the lines of a weekly price. */
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { isCurrency } from "../../../../agent/input/writtenAmount.ts";
import { CURRENCIES, suggestedCurrency } from "../../../../agent/ui/prices/currencies.ts";
import {
  fieldText,
  initialTexts,
  lacksAnswer,
  type PriceInput,
  type PriceTexts,
  requestOf,
} from "../../../../agent/ui/prices/priceInput.ts";
import { weekLines } from "../../../../agent/ui/prices/weekLines.ts";
import { summaryOf } from "../../../../agent/web/prices/planPrices.ts";
import type { PriceSummary } from "../../../../agent/web/prices/priceViews.ts";
import { euroPolicy } from "../../../support/ledger/testTariff.ts";

const VIENNA = { timeZone: "Europe/Vienna", language: "de-AT", locale: "de-AT" };
const NIGHTS = [
  { from: "06:00", supplierSells: "0.32" },
  { from: "22:00", supplierSells: "0.24" },
];

const test = suite("the price forms");

test("the time zone suggests the currency, and the language does if no country has that zone", () => {
  const cases = [
    ["Europe/Vienna", "en-US", "EUR"],
    ["Europe/Zurich", "de", "CHF"],
    ["Africa/Johannesburg", "en-GB", "ZAR"],
    ["Africa/Dakar", "fr", "XOF"],
    ["UTC", "en-GB", "GBP"],
    ["UTC", "es-419", ""],
  ] as const;
  for (const [zone, language, currency] of cases)
    assert.is(suggestedCurrency(zone, language), currency, zone);
  assert.equal(
    CURRENCIES.filter((code) => !isCurrency(code)),
    [],
  );
});

test("the first price between neighbours follows the supplier's prices until it is edited", () => {
  const typed = { supplierSells: "32 ct", supplierBuys: "0.075" };
  assert.is(fieldText(inputOf(null, typed), "trade"), "0,1975");
  assert.is(fieldText(inputOf(null, { ...typed, supplierSells: "32" }), "trade"), "");
  assert.is(requestOf(inputOf(null, { ...typed, trade: "0,15" })).trade, "0,15");
});

test("a new street's question about sharing has no default, and an off-grid street is not asked", () => {
  assert.ok(lacksAnswer(inputOf(null, {})));
  assert.is(requestOf(inputOf(null, {})).sharing, undefined);
  assert.not(lacksAnswer(inputOf(null, { sharing: "unregistered" })));
  assert.not(lacksAnswer({ ...inputOf(null, {}), mode: "islanded" }));
});

test("an off-grid street sends nothing about a supplier, even if it was typed before the mode changed", () => {
  const input = inputOf(null, { supplierSells: "0.32", trade: "0.25" });
  const request = { currency: "EUR", timeZone: "Europe/Vienna", trade: "0.25" };
  assert.equal(requestOf({ ...input, mode: "islanded" }), request);
});

test("a form that is sent untouched changes no price, whether it is by time of day or unusually high", () => {
  const policy = euroPolicy({ periods: NIGHTS, trade: "2.5/kWh", fee: "0.015", creditLimit: "1234.5" });
  const request = requestOf(inputOf(summary(policy), {}));
  assert.is(request.supplierSells, undefined);
  const again = euroPolicy({ supplierSells: undefined, ...request }, { deployed: [policy] });
  assert.equal({ ...again, version: 1 }, policy);
});

test("the windows that the form shows give the same week again, whichever price is edited", async () => {
  const window = fc.record({
    days: fc.uniqueArray(fc.integer({ min: 0, max: 6 }), { minLength: 1 }),
    from: fc.constantFrom("00:00", "06:15", "22:00"),
    to: fc.constantFrom("00:00", "06:00", "23:00"),
    price: fc.constantFrom("0.24", "0.32", "2.5/kWh"),
  });
  const windows = fc.array(window, { maxLength: 3 });
  await fc.assert(
    fc.property(fc.record({ supplierSells: windows, trade: windows }), (given) => {
      const policy = euroPolicy({ trade: "0.2", windows: given });
      const opened = inputOf(summary(policy), {});
      const request = requestOf({ ...opened, typed: { windows: opened.initial.windows } });
      assert.equal(euroPolicy(request).tariff?.week, policy.tariff?.week);
    }),
    { numRuns: 40 },
  );
});

test("a new price for the other times keeps the windows, and a removed window ends", () => {
  const policy = euroPolicy({ periods: NIGHTS, trade: "0.2" });
  const changed = (typed: PriceTexts) => {
    const request = requestOf(inputOf(summary(policy), typed));
    const { week } = summary(euroPolicy({ supplierSells: undefined, ...request }, { deployed: [policy] }));
    return weekLines(week, "supplierSells").map(({ hours, micro }) => `${hours} ${micro}`);
  };
  assert.equal(changed({ supplierSells: "0,35" }), [
    "00:00–06:00 240000",
    "06:00–22:00 350000",
    "22:00–24:00 240000",
  ]);
  assert.equal(changed({ windows: { supplierSells: [] } }), ["null 320000"]);
});

test("prices that the form filled in are checked again if they get a currency or another one", () => {
  const forints = euroPolicy({ currency: "HUF", supplierSells: "70", supplierBuys: "5" });
  const inCents = { ...summary(forints), currency: null };
  for (const input of [inputOf(inCents, {}), inputOf(summary(forints), { currency: "EUR" })])
    assert.throws(() => euroPolicy(requestOf(input), { deployed: [forints] }), /far above any usual price/);
});

test("days with the same prices share their lines", () => {
  const { week } = summary(
    euroPolicy({ periods: NIGHTS, weekendPeriods: [{ from: "00:00", supplierSells: "0.24" }] }),
  );
  assert.equal(weekLines(week, "supplierBuys"), [{ days: null, hours: null, micro: "80000" }]);
  assert.equal(weekLines(week, "supplierSells"), [
    { days: [0, 4], hours: "00:00–06:00", micro: "240000" },
    { days: [0, 4], hours: "06:00–22:00", micro: "320000" },
    { days: [0, 4], hours: "22:00–24:00", micro: "240000" },
    { days: [5, 6], hours: null, micro: "240000" },
  ]);
});

test.run();

function summary(policy: ReturnType<typeof euroPolicy>): PriceSummary {
  return summaryOf(policy, policy.tariff.week, policy.tariff.timeZone, 900_000);
}

function inputOf(before: PriceSummary | null, typed: PriceTexts): PriceInput {
  return {
    mode: "grid-tied",
    isSite: false,
    before,
    typed,
    initial: initialTexts(before, VIENNA),
    locale: "de-AT",
  };
}
