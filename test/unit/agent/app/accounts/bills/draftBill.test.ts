/** The figures, prices and details of a site's bill, as the daily summaries give them. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { draftBill } from "../../../../../../agent/app/accounts/bills/draftBill.ts";
import { centsOf, figuresOf } from "../../../../../../agent/app/accounts/bills/figures.ts";
import { priceLinesOf } from "../../../../../../agent/app/accounts/bills/priceLines.ts";
import { usageOf } from "../../../../../../agent/app/accounts/site/usage.ts";
import {
  at,
  days,
  HOUR_MS,
  lateEnergy,
  move,
  posting,
  siteOf,
  sum,
} from "../../../../../support/accounts/billedSite.ts";
import { line, settingsOf } from "../../../../../support/accounts/inventedBooks.ts";

const SETTINGS = settingsOf({ taxPercent: { usual: 10 } });
const FIXED = { ...SETTINGS, basis: "registers", price: "0.30" };
const SALE = { isSale: true };
const inMs = ({ from, to }) => ({ fromMs: from * HOUR_MS, toMs: to * HOUR_MS });
const flatOn = (day, used) => ({ ...days(day), used: { "flat-1": used } });

function draft(site, period, account = "0001", settings = SETTINGS) {
  const usageIn = (one) => usageOf(site, one);
  const texts = { points: { "flat-1": "Ground floor", "flat-2": "Attic" }, bookings: {} };
  const sources = { settings, tenants: { "0001": { name: "Ada" } }, bankDetails: {}, texts, nowMs: 0 };
  return draftBill(usageIn(period), account, { ...sources, usageIn });
}

test("halves of a cent are rounded away from zero", () => {
  const rounded = (digits, ...amounts) => amounts.map((amount) => centsOf(amount, { digits }));
  assert.equal(rounded(2, 4_999n, 5_000n, -4_999n, -5_000n), [0, 1, 0, -1]);
  assert.equal(rounded(6, 1n, 0n, -1n), [1, 0, -1]);
});

test("the total follows from the rounded balances, and the rounding is its difference from the lines", () => {
  const used = { metered: sum(3_000), gap: sum(10), local: sum(1_000, 20.4), supplier: sum(2_010, 60.4) };
  const events = [
    posting("payment", "cash", "0001", 50, at(2, 5)),
    posting("refund", "0001", "cash", 10, at(2)),
    posting("payment", "cash", "0001", 1, at(1, 23)),
    posting("payment", "cash", "0001", 7, at(3)),
  ];
  const site = siteOf([flatOn(1, used), flatOn(2, used), days(3)], { events });
  const { figures, paymentsSince, letter, labels, ledger, salt } = draft(site, days(2));
  const { openingCents, totalCents, roundingCents, dueCents, dueMicroCoins, meteredWh, gapWh } = figures;
  assert.equal([openingCents, totalCents, roundingCents, dueCents], [80, 81, 1, 121]);
  assert.equal([dueMicroCoins, meteredWh, gapWh], ["1206000", 3_000, 10]);
  assert.equal(figures.taxes, [{ percent: 10, netCents: 73, taxCents: 7 }]);
  const actual = [figures.payments, paymentsSince].map((all) => all.map(({ cents }) => cents));
  assert.equal(actual, [[10, -50], [-7]]);
  assert.equal(figuresOf(usageOf(site, days(2)), "0001", SETTINGS).payments, figures.payments);
  assert.equal(figures.stays, [{ point: "flat-1", ...inMs(days(2)) }]);
  assert.equal(
    [letter.name, labels, ledger.height, salt.length],
    ["Ada", { "flat-1": "Ground floor" }, 10, 32],
  );
});

test("the house's statement has no sales, tax or terms, and takes what the tenants' rounding leaves over", () => {
  const runs = [{ ...days(1), start: [5n], end: [9n] }];
  const flat = { supplier: sum(100, 10.4) };
  const roof = { sold: sum(-500, -30), gap: sum(4), runs };
  const site = siteOf([{ ...days(1), used: { "flat-1": flat, "flat-2": flat, roof, main: { runs } } }]);
  const { figures, terms, taxDetails, prices } = draft(site, days(1), "house", FIXED);
  const { lines, taxes, gapWh, totalCents, roundingCents, balanceRoundingCents, dueCents } = figures;
  assert.equal(lines, [line("sold", -500, -30, 10)]);
  assert.equal([taxes, gapWh, terms, taxDetails], [[], 4, undefined, undefined]);
  assert.is(figures.dueMicroCoins, "-300000");
  assert.equal([totalCents, roundingCents, balanceRoundingCents, dueCents], [-29, 1, -1, -30]);
  assert.equal(figures.meters, [
    { point: "roof", serial: "ROOF", isOut: true, ...inMs(days(1)), startWh: 5, endWh: 9 },
  ]);
  const actual = prices.map(({ kind, isSale }) => [kind, isSale]);
  assert.equal(actual, [["sold", undefined]]);
});

test("the chart has the energy that was bought in each month, by source", () => {
  const used = { local: sum(1, 1), supplier: sum(20, 1) };
  const summaries = [flatOn(30, used), flatOn(31, used), flatOn(32, {}), flatOn(60, { sold: sum(-5, -1) })];
  assert.equal(draft(siteOf(summaries, { events: [lateEnergy(32, 300, 1)] }), days(30, 60)).figures.months, [
    { date: "2027-01", localWh: 2, supplierWh: 40, lateWh: 0 },
    { date: "2027-02", localWh: 0, supplierWh: 0, lateWh: 300 },
  ]);
});

test("a charge without energy and energy without a charge each get a line", () => {
  const site = siteOf([flatOn(1, { local: sum(1, 0), other: sum(0, 0.0001), late: sum(0, 2) })]);
  const { lines, taxes } = draft(site, days(1), "0001", { ...SETTINGS, taxPercent: { usual: 0 } }).figures;
  const texts = lines.map(({ kind, wh, microCoins }) => `${kind} ${wh} ${microCoins}`);
  assert.equal([texts, taxes], [["local 1 0", "late 0 20000", "other 0 1"], []]);
});

test("at a fixed price, energy is one line for each direction, and other charges keep their lines", () => {
  const billOf = (used) => draft(siteOf([flatOn(1, used)]), days(1), "0001", FIXED);
  const traded = { metered: sum(1_000), local: sum(3_000, 90), sold: sum(-2_000, -60) };
  const both = billOf({ ...traded, other: sum(0, 5) });
  assert.equal(both.figures.lines, [
    line("energy", 3_000, 90, 10),
    line("energy", -2_000, -60, 0, SALE),
    line("other", 0, 5, 10),
  ]);
  assert.equal(both.prices, [
    { kind: "energy", priceMicroCoins: 300_000, wh: 3_000, microCoins: "900000" },
    { kind: "energy", priceMicroCoins: 300_000, wh: -2_000, microCoins: "-600000", ...SALE },
  ]);
  const seller = billOf({ metered: sum(-1_000), sold: sum(-1_000, -31) });
  assert.equal([seller.figures.lines, seller.prices.length], [[line("energy", -1_000, -31, 0, SALE)], 1]);
  assert.equal(billOf({ local: sum(0, 2) }).figures.lines, [line("energy", 0, 2, 10)]);
});

test("each price has a line with its days, and so have the amounts on top and what has no known price", () => {
  const local = (prices, all) => ({ local: all, prices: { local: prices } });
  const site = siteOf([
    flatOn(2, { ...local({ 200000: sum(1_000, 20), fee: sum(0, 2) }, sum(1_100, 25)), late: sum(1, 1) }),
    flatOn(1, { ...local({ 250000: sum(1_000, 25) }, sum(1_000, 25)), sold: sum(-50, -4) }),
    flatOn(3, local({ 200000: sum(500, 10) }, sum(500, 10))),
  ]);
  const dates = (...list) => ({ dates: list.map((day) => `2027-01-0${day}`) });
  assert.equal(draft(site, days(1, 3)).prices, [
    { kind: "local", priceMicroCoins: 250_000, wh: 1_000, microCoins: "250000", ...dates(1, 1) },
    { kind: "local", priceMicroCoins: 200_000, wh: 1_500, microCoins: "300000", ...dates(2, 3) },
    { kind: "local", priceMicroCoins: null, wh: 100, microCoins: "30000", ...dates(2, 2) },
    { kind: "sold", priceMicroCoins: null, wh: -50, microCoins: "-40000", ...SALE, ...dates(1, 1) },
    { kind: "local", part: "fee", priceMicroCoins: null, wh: 0, microCoins: "20000", ...dates(2, 2) },
  ]);
});

test("more than twelve prices of one kind become one line with the average", () => {
  const linesOf = (length) =>
    priceLinesOf(Array.from({ length }, (_, price) => ({ kind: "local", price: BigInt(price), ...sum(1) })));
  assert.equal(linesOf(12).length, 12);
  assert.equal(linesOf(13), [{ kind: "local", priceMicroCoins: null, wh: 13, microCoins: "0" }]);
});

test("last year's consumption is stated for whole days, if the tenant had the same flats throughout", () => {
  // The days from 11 to 13 January 2026 had 100, 200 and 300 Wh.
  const earlier = [1, 2, 3].map((place) => flatOn(place - 355, { metered: sum(100 * place) }));
  const lastYear = (period, events = [], account = "0001") =>
    draft(siteOf([...earlier, ...[10, 11, 12, 13].map((day) => days(day))], { events }), period, account)
      .lastYearWh;
  assert.equal([lastYear(days(11)), lastYear(days(12)), lastYear(days(11, 12))], [100, 200, 300]);
  assert.is(lastYear(days(12), [move("flat-2", "0003", at(1))]), 200);
  for (const found of [
    lastYear(days(10, 11)),
    lastYear(days(12, 13)),
    lastYear({ from: at(11, 1), to: at(13) }),
    lastYear(days(12), [], "house"),
    lastYear(days(12), [move("flat-2", "0001", at(1))]),
    lastYear(days(12), [move("flat-1", "0003", at(12, 6))]),
  ])
    assert.is(found, undefined);
});

test("a period that begins on 29 February is compared with one that begins on 1 March", () => {
  const earlier = [flatOn(59, { metered: sum(1) }), flatOn(60, { metered: sum(20) }), days(61)];
  const site = siteOf([...earlier, days(425, 426)]);
  assert.is(draft(site, days(425, 426)).lastYearWh, 20);
});

test.run();
