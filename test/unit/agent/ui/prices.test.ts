/** What the price forms compute in the browser: suggestions, requests, and the lines of a weekly price. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { isCurrency } from "../../../../agent/input/writtenAmount.ts";
import { CURRENCIES, suggestedCurrency } from "../../../../agent/ui/prices/currencies.ts";
import {
  fieldText,
  initialTexts,
  type PriceInput,
  type PriceTexts,
  requestOf,
} from "../../../../agent/ui/prices/priceInput.ts";
import { weekLines } from "../../../../agent/ui/prices/weekLines.ts";
import { dePrices } from "../../../../agent/ui/texts/dePrices.ts";
import { enPrices } from "../../../../agent/ui/texts/enPrices.ts";
import { summaryOf } from "../../../../agent/web/prices/planPrices.ts";
import type { PriceSummary } from "../../../../agent/web/prices/priceViews.ts";
import { euroPolicy } from "../../../support/testTariff.ts";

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

test("both languages know the same faults and warnings", () => {
  for (const table of ["faults", "warnings"] as const)
    assert.equal(Object.keys(dePrices.prices[table]), Object.keys(enPrices.prices[table]));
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
