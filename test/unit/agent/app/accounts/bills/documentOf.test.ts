/** How a stored bill is presented: as a document, as CSV, and in the tables and the chart of the web UI. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { asCorrection } from "../../../../../../agent/app/accounts/bills/billChanges.ts";
import { billsCsv, itemsCsv } from "../../../../../../agent/app/accounts/bills/billCsv.ts";
import { billHash } from "../../../../../../agent/app/accounts/bills/billFiles.ts";
import { billMessages } from "../../../../../../agent/app/accounts/bills/billMessages.ts";
import {
  billTable,
  meterTable,
  paymentList,
  sourceChart,
  sourceStacks,
  tableOf,
} from "../../../../../../agent/app/accounts/bills/billParts.ts";
import { documentOf } from "../../../../../../agent/app/accounts/bills/documentOf.ts";
import { markupText } from "../../../../../../agent/base/markup.ts";
import { meteringPointIdOf } from "../../../../../../agent/core/membership/meteringPoints.ts";
import { at, days, siteOf, sum } from "../../../../../support/accounts/billedSite.ts";
import { line, monthlyBill, movement } from "../../../../../support/accounts/inventedBooks.ts";

const SALE = { isSale: true };
const PLAIN = monthlyBill(1, 900);
const W = billMessages(PLAIN.style);
const stay = (point, length) => ({ point, fromMs: Date.UTC(2027, 0), toMs: Date.UTC(2027, 0, 1 + length) });
const shown = (charged, more) => documentOf(monthlyBill(1, charged, more));
const price = (kind, wh, cents, priceMicroCoins, more) =>
  line(kind, wh, cents, 0, { priceMicroCoins, ...more });
const amountsOf = ({ lines }) =>
  lines.map(({ quantity, price, cents }) => [quantity, price?.microCoins, price?.isAverage, cents]);

test("a charge without known prices shows its average price for each kWh or each day in a flat", () => {
  const lines = [line("local", 2_000, 50), line("standing", 0, 120), line("other", 0, 7)];
  assert.equal(amountsOf(shown(lines, { figures: { stays: [stay("a", 10), stay("b", 2)] } })), [
    [{ wh: 2_000 }, 250_000, true, 50],
    [{ days: 12 }, 100_000, true, 120],
    [null, undefined, undefined, 7],
  ]);
});

test("each price of a charge has its own line, and the rounding takes what the lines leave", () => {
  const lines = [line("energy", 3_000, 81), line("energy", -1_000, -9, 0, SALE)];
  const prices = [
    price("energy", 1_000, 20.4, 204_000),
    price("energy", 2_000, 60.4, 302_000),
    price("energy", -1_000, -8, 80_000, SALE),
    price("local", 1, 1, 1),
  ];
  const document = shown(lines, { prices });
  assert.equal(amountsOf(document), [
    [{ wh: 1_000 }, 204_000, false, 20],
    [{ wh: 2_000 }, 302_000, false, 60],
    [{ wh: -1_000 }, 80_000, false, -9],
  ]);
  assert.equal([document.roundingCents, document.balanceRoundingCents, document.billedWh], [1, 0, 2_000]);
});

test("prices state their days only if these differ, and only a charge's first line explains it", () => {
  const on = (day, more) =>
    price("local", 1, 1, 1, { dates: day && [`2027-01-0${day}`, "2027-01-09"], ...more });
  const textsOf = (...prices) => shown(3, { prices }).lines.map(({ label, note }) => `${label}: ${note}`);
  const [first, second, undated] = textsOf(on(1), on(2), on());
  assert.is(first, `On-site generation: 1 Jan 2027 – 9 Jan 2027. ${W.why.local}`);
  assert.equal([second, undated], ["On-site generation: 2 Jan 2027 – 9 Jan 2027", "On-site generation: "]);
  assert.is(textsOf(on(1), on(), on(2, { part: "fee" }))[2], "Network fee: ");
});

test("added lines name their text, days and bill, and are left out if they have neither energy nor an amount", () => {
  const adjustment = { number: 1, text: "Key", days: { from: "2027-01-03", to: "2027-01-05" } };
  const { lines, billedWh } = shown([
    line("adjustment", 0, 1, 0, { adjustment, forBill: 3 }),
    line("late", 1, 0, 0, { forBill: 3 }),
    line("late", -5, -1, 0, { forBill: 3, ...SALE }),
    line("sold", -5, -1, 0, { forBill: 3, ...SALE }),
    line("member-fee", 0, 0),
    line("member-fee", 0, 2),
  ]);
  const actual = lines.map(({ label }) => label);
  assert.equal(actual, ["Adjustment", W.kinds.late, W.lateSale, "Sold on site", "Membership fee"]);
  assert.equal(lines[0].note, "Key · 3 Jan 2027 – 4 Jan 2027 · For the period of bill 3");
  assert.equal(lines[4].note, "");
  assert.equal(billedWh, 0);
  assert.equal([lines[0].quantity, lines[0].price], [null, null]);
});

test("a document has a number and a checksum once it is issued, and names the bills that it follows and replaces", () => {
  const fieldsOf = (bill) => {
    const { number, follows, isInternal, isCarriedForward, marks } = documentOf(bill);
    return [number, follows, isInternal, isCarriedForward, marks.map(([label]) => label)];
  };
  assert.equal(fieldsOf(PLAIN), ["1", null, false, false, ["Ledger ID", "Block 10", "Bill checksum"]]);
  const draft = { ...PLAIN, number: null, follows: 4, account: "house", isCarriedForward: true };
  assert.equal(fieldsOf({ ...draft, ledger: undefined }), [null, "4", true, true, []]);
  assert.equal([documentOf(PLAIN).marks[2][1], documentOf(PLAIN).replaces], [billHash(PLAIN), null]);
  const taxDetails = { status: "exempt" };
  const { number, document } = documentOf(asCorrection(monthlyBill(2, 5), { ...PLAIN, taxDetails })).replaces;
  assert.equal([number, document.totalCents, document.taxDetails], ["1", 900, taxDetails]);
  assert.equal(documentOf({ ...PLAIN, corrects: 7 }).replaces, { number: "7", document: null });
});

test("a street and a community have their own texts, and only a bill with meters explains how to read them", () => {
  const operator = { points: [], files: [{ hash: "ab" }], doubts: [] };
  const actual = [{}, { isStreet: true }, { operator }].map((more) => shown(5, more).lines[0].label);
  assert.equal(actual, ["On-site generation", "Bought from neighbours", "Bought from the community"]);
  assert.equal(shown(5, { operator, ledger: undefined }).marks[0], ["Operator’s file", "ab"]);
  assert.equal(shown(5).checkText, W.keep);
  assert.equal(shown(5, { figures: { meters: [{}] } }).checkText, `${W.checkHow} ${W.keep}`);
});

test("flats have their listed names, a fixed price has no chart, and net generation is not compared with last year", () => {
  const figures = { stays: ["a", "b", "constructor"].map((point) => stay(point, 1)), months: [{}] };
  const { places, months } = shown(5, { figures, labels: { a: "Attic", b: "" } });
  assert.equal([places.map(({ name }) => name), months], [["Attic", "b", "constructor"], [{}]]);
  assert.equal(shown([line("energy", 1, 1)], { figures }).months, []);
  const compared = ([meteredWh, lastYearWh]) => shown(5, { figures: { meteredWh }, lastYearWh }).comparison;
  assert.equal([[0, 7], [-1, 7], [7, -1], [7]].map(compared), [{ wh: 0, lastYearWh: 7 }, null, null, null]);
});

/** Returns the cells from `total` on. */
function csvOf(lines, { figures = {}, ...more } = {}) {
  const bill = monthlyBill(1, lines, { figures: { meteredWh: 30, gapWh: 4, ...figures }, ...more });
  return billsCsv([bill], {}, ",").split("\r\n")[1].split(",").slice(7).join();
}

test("the row of a bill separates purchases from sales, and its amounts add up to the total", () => {
  const dates = "2027-02-02,2027-01-01,2027-01-31";
  const sale = line("sold", -1, -220, 10, SALE);
  const paid = { openingCents: 500, payments: [{ cents: -300 }], taxDetails: {} };
  const figures = { totalCents: 981, balanceRoundingCents: -1 };
  const both = csvOf([line("local", 1, 1_200, 20), sale], { ...paid, figures });
  assert.is(both, `9.81,2,5,3,11.8,${dates},10.01,20,11.8,-2,-0.2,10`);
  const sold = csvOf([sale], { taxDetails: {}, figures: { totalCents: -221, dueCents: -221 } });
  assert.is(sold, `-2.21,0,0,0,-2.21,${dates},0,0,-2.21,-2.01,-0.2,10`);
  const bought = csvOf([line("local", 1, 110, 10), line("late", 1, 120, 20)]);
  assert.is(bought, `2.3,0.3,0,0,2.3,${dates},2,10 20,2.3,,,`);
});

test("the items of a bill are listed by day, with counted and priced energy in separate columns", () => {
  const point = meteringPointIdOf("flat-1");
  const item = (kind, total, more) => ({ kind, at: at(1), point, first: 1, last: 2, ...total, ...more });
  const energy = [item("metered", sum(30)), item("gap", sum(4)), item("local", sum(34, 7))];
  const items = [item("payment", sum(0, -100), { at: at(2), point: null }), ...energy];
  const rows = itemsCsv(siteOf([days(1)]), items, ",").split("\r\n");
  assert.equal(rows.slice(1, 3), ["2027-01-01,flat-1,metered,30,,,1,2", "2027-01-01,flat-1,gap,4,,,1,2"]);
  assert.is(rows[3], "2027-01-01,flat-1,local,,34,0.070000,1,2");
  assert.is(rows[4], "2027-01-02,,payment,,0,-1.000000,1,2");
});

test("a table has headings and notes only where they are given, and a short row's first cell fills the columns", () => {
  assert.is(markupText(tableOf("a", [])), '<table class="a"><tbody></tbody></table>');
  assert.match(markupText(tableOf("a", ["Item"])), '<thead><tr><th scope="col">Item</th></tr></thead>');
  const rows = [{ cells: [["Fee", "Monthly"], ["1", ""], "2"] }, { cells: ["Total", "3"], isSum: true }];
  const html = (headings, note) => markupText(billTable({ kind: "costs", headings, rows, note }));
  for (const part of [
    '<tr><td></td><th scope="col">Price</th>',
    '<tr><th scope="row" colspan="1">Fee<small>Monthly</small></th><td>1</td><td>2</td></tr>',
    '<tr class="sum"><th scope="row" colspan="2">Total</th>',
    "</table><small>With tax</small>",
  ])
    assert.match(html(["", "Price", "Amount"], "With tax"), part);
  assert.match(html([], ""), /colspan="1">Total.*<\/table>$/);
});

test("the web UI adds up the billed energy, and lists payments only if there are any", () => {
  const figures = { ...PLAIN.figures, gapWh: 0, lines: [line("local", 1_000, 1), line("late", 500, 1)] };
  assert.match(markupText(meterTable(figures, W)), /Electricity billed<\/th><td>1\.500\skWh/);
  assert.is(paymentList(figures, W), false);
  const actual = markupText(paymentList({ payments: [movement("payment", -300, "2027-01-05")] }, W));
  assert.match(actual, /Your payments.*€3\.00/);
});

test("the chart stacks the sources, scales them to the highest bar, and leaves out negative energy", () => {
  const part = (date, localWh, supplierWh, lateWh) => ({ date, localWh, supplierWh, lateWh });
  const months = [part("2027-01", 1_000, 3_000, -5), part("2027-02", 0, 2_000, 0)];
  const [january, february] = sourceStacks(months).bars;
  assert.equal(january, { date: "2027-01", wh: 4_000, shares: [0, 0.25, 1, 1] });
  assert.equal(february.shares, [0, 0, 0.5, 0.5]);
  assert.equal(sourceStacks(months).shown, ["local", "supplier"]);
  const actual = [0, 1].map((wh) => sourceStacks([part("2027-01", 0, 0, wh)]).bars[0].shares[3]);
  assert.equal(actual, [0, 1]);
  assert.equal(sourceStacks([part("2027-01", 0, 0, 1)]).shown, ["late"]);
  const printed = markupText(sourceChart(months, W));
  assert.match(printed, /<div><svg.*"local" width="1" y="0.75" height="0.25".*y="0" height="0.75"/);
  assert.match(printed, "<b>Jan</b><small>4</small>");
  const linked = markupText(sourceChart([part("2027-01-09", 900_000, 0, 0)], W, (date) => `#${date}`));
  assert.match(linked, /<a href="#2027-01-09">.*<b>9<\/b><small>900<\/small>/);
});

test.run();
