/** The review's findings about the bills of release 0.2.0, which have no `rates`. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { reviewBills } from "../../../../../../agent/app/accounts/legacy/reviewBills.ts";
import {
  historyOf,
  ITEM_TERMS,
  line,
  monthlyBill,
  movement,
  settingsOf,
} from "../../../../../support/accounts/inventedBooks.ts";

const DAY_MS = 86_400_000;
const CORRECT = "edso bill 0001 --from 2027-01-01 --to 2027-02-01 --correct --out bills";
const PRUNED = { heldFromMs: Date.UTC(2027, 0) + 1 };
const released = (month, charged, more = {}) => monthlyBill(month, charged, { rates: undefined, ...more });
const adjust = (words, bill) => `edso books adjust 0001 --${words} --bill ${bill} --text Correction`;

/** A correction replaces the bill before it in `issued`. */
function review(issued, facts = {}, movements = [], more = {}) {
  const series = issued.filter(({ number }) => issued.every(({ corrects }) => corrects !== number));
  const usual = { settings: settingsOf(), adjustments: [], currencies: [], intervalMs: DAY_MS };
  const originals = issued.filter(({ corrects }) => corrects === null);
  const all = { ...ITEM_TERMS, ...usual, originals, heldFromMs: Date.UTC(2027, 0), ...facts };
  return reviewBills(historyOf(series, movements, { issued, ...more }), all);
}

const short = (...input) =>
  review(...input).map(({ kind, bill, cents, changes = [], commands }) => [
    `${kind} ${bill} ${cents}`,
    ...changes,
    ...commands,
  ]);
const corrected = (first, second, more = {}) => [
  released(1, first),
  released(1, second, { number: 9, corrects: 1, ...more }),
];

test("a correction at another rate than its period's needs that rate with dates, or two adjustments", () => {
  const others = [line("member-fee", 0, 50, 20), line("local", 1, 50, 20, { forBill: 7 })];
  const bills = corrected([line("local", 1_000, 1_320, 10)], [line("local", 1_000, 1_320, 20), ...others]);
  const settings = settingsOf({ taxPercent: { usual: 20 } });
  const rate = (day, percent) => `{ from: 2027-${day}, taxPercent: { usual: ${percent} } }`;
  assert.equal(short(bills, { settings }), [
    ["wrong-rate 9 100", rate("01-01", 10), rate("02-01", 20), CORRECT],
  ]);
  assert.match(
    review(bills, { settings })[0].what,
    "at 20 % VAT, but its period had 10 %. It states 1.00 too much",
  );
  const later = [
    [2, 10],
    [3, 15],
  ].map(([month, percent]) => released(month, [line("local", 1, 1, percent)]));
  assert.equal(short(bills, { settings, originals: [bills[0], ...later] })[0].slice(1, 3), [
    rate("01-01", 10),
    rate("03-01", 15),
  ]);
  assert.equal(short(bills, { settings, ...PRUNED }), [
    ["wrong-rate 9 100", adjust("charge 13.20", 1), adjust("credit 13.20", 9)],
  ]);
  const count = (adjustment, facts = PRUNED) =>
    review(bills, { settings, adjustments: [adjustment], ...facts }).length;
  const made = { forBill: 9, isSale: false };
  assert.equal(
    [count(made), count({ ...made, forBill: 1 }), count({ ...made, isSale: true }), count(made, {})],
    [0, 1, 1, 1],
  );
});

test("a dated rate says what is right, and a correction by a later release is trusted", () => {
  const lines = [10, 20].map((percent) => [line("local", 1_000, 1_320, percent)]);
  const dated = (from, change) => ({ settings: settingsOf({ changes: [{ from, ...change }] }) });
  const bills = corrected(...lines);
  assert.equal(short(bills, dated("2027-01-01", { taxPercent: { usual: 20 } })), []);
  assert.equal(short(bills, dated("2027-01-01", { taxPercent: { usual: 32 } })), [
    ["wrong-rate 9 -100", CORRECT],
  ]);
  for (const facts of [
    dated("2027-01-02", { taxPercent: { usual: 20 } }),
    dated("2027-01-01", { memberFee: 1 }),
  ])
    assert.is(short(bills, facts)[0].length, 4);
  assert.equal(short(corrected(...lines, { rates: { taxPercent: { usual: 20 } } })), []);
  assert.equal(short([released(1, lines[1])], dated("2027-01-01", { taxPercent: { usual: 32 } })), []);
});

test("a correction at another price needs that price with dates, or one adjustment", () => {
  const bills = (cents) =>
    corrected([line("energy", 10_000, 300)], [line("energy", 20_000, cents), line("standing", 0, 70)]);
  assert.equal(short(bills(600)), []);
  assert.equal(short(bills(700)), [
    [
      "wrong-price 9 100",
      "{ from: 2027-01-01, basis: registers, price: 0.30 }",
      "{ from: 2027-02-01, basis: intervals }",
      CORRECT,
    ],
  ]);
  assert.equal(short(bills(500), PRUNED), [["wrong-price 9 -100", adjust("charge 1.00", 9)]]);
  assert.match(review(bills(500))[0].what, "than the 0.30 of its period. It charges 1.00 too little");
  assert.equal(short(bills(500), { ...PRUNED, adjustments: [{ forBill: 9, isSale: false }] }), []);
});

test("VAT on sales is wrong for a private seller, and for anybody if it is set off against purchases", () => {
  const taxable = { recipient: { taxStatus: "taxable", taxFrom: "" } };
  const bill = (...lines) => [released(1, lines)];
  const sale = line("sold", -1_000, -120, 20);
  const found = [["seller-tax 1 -20", CORRECT]];
  assert.equal([short(bill(sale)), short(bill(sale), taxable)], [found, []]);
  assert.equal(short(bill(sale, line("local", 1, 240, 20)), taxable), found);
  assert.equal(short(bill(sale, line("local", 1, 240, 10)), taxable), []);
  assert.match(review(bill(sale))[0].what, "although the seller is not taxable");
  assert.equal(short(bill(line("late", -1_000, -120, 20), line("fed-in", -1, -50, 0)), PRUNED), [
    ["seller-tax 1 -20", adjust("charge 1.20", 1), `${adjust("credit 1.20", 1)} --sale`],
  ]);
  for (const other of [line("late", 0, -120, 20), line("local", -1_000, -120, 20)])
    assert.equal(short(bill(other)), []);
  assert.equal(short(bill(sale), { ...PRUNED, adjustments: [{ forBill: 1, isSale: true }] }), []);
  assert.equal(short(corrected([sale], [sale], { rates: { taxPercent: {} } })), []);
  assert.equal(short([monthlyBill(1, [sale])]), []);
});

test("a bill must name the currency that the prices had at the end of its period", () => {
  const since = (...starts) => ({
    currencies: starts.map(([day, currency]) => ({ from: Date.parse(day) / DAY_MS, currency })),
  });
  const bills = [released(1, 900)];
  assert.equal(short(bills, since(["2026-01-01", "CZK"], ["2027-01-31", "EUR"])), []);
  const crowns = since(["2025-01-01", "USD"], ["2026-01-01", "CZK"], ["2027-02-01", "EUR"]);
  assert.equal(short(bills, crowns), [
    ["wrong-currency 1 900", "{ from: 2027-02-01, formerCurrency: CZK, exchangeRate: RATE }", CORRECT],
  ]);
  const settings = settingsOf({ changes: [{ from: "2027-02-01", formerCurrency: "CZK", exchangeRate: 25 }] });
  for (const facts of [{ settings }, { settings, ...crowns }])
    assert.equal(short(bills, facts), [["wrong-currency 1 900", CORRECT]]);
  assert.equal(short([{ ...bills[0], style: { ...bills[0].style, currency: null } }], crowns), []);
});

test("an opening balance that neither the previous bill nor a payment explains is an amount on no bill", () => {
  const bills = (openingCents, more = {}) => [
    released(1, 900, { openingCents: 5 }),
    released(3, 100, { openingCents, ...more }),
  ];
  const paid = [movement("payment", -200, "2027-02-10")];
  assert.equal([short(bills(905)), short(bills(705), {}, paid)], [[], []]);
  assert.equal(short(bills(805), {}, paid), [["unbilled-amount 3 100", CORRECT.replace("02-01", "04-01")]]);
  assert.match(review(bills(805))[0].what, "opens with 1.00 less than bill 1 closed with");
  assert.equal([short(bills(805, { follows: 1 })), short(bills(805), PRUNED)], [[], []]);
});

test("only a correction by the earlier release is compared, and only with the first bill of its own period", () => {
  const cheap = [line("energy", 10_000, 300, 10)];
  const dear = [line("energy", 10_000, 400, 20)];
  assert.equal(short([released(1, cheap), released(2, dear, { openingCents: 300 })]), []);
  assert.equal(short(corrected(cheap, dear, { rates: { taxPercent: { usual: 20 } } })), []);
  assert.equal(short([released(2, cheap)], {}, [], { series: [null, released(2, cheap)] }), []);
  assert.equal(short([monthlyBill(1, 900)], { currencies: [{ from: 0, currency: "CZK" }] }), []);
});

test("sales and lines for earlier bills make neither a rate nor a price wrong", () => {
  const energy = line("energy", 10_000, 300, 10);
  const others = [line("sold", -1_000, -50, 0), line("energy", 0, 90, 10, { forBill: 7 })];
  assert.equal(short(corrected([energy], [energy, ...others])), []);
});

test("a kind of line with its own rate gets its own dated rate, which ends with the next bill that differs", () => {
  const lines = (percent) => [line("local", 1, 120, 20), line("standing", 0, 110, percent)];
  const bills = [released(2, lines(10)), released(2, lines(20), { number: 9, corrects: 2 })];
  const originals = [released(1, lines(5)), bills[0], released(3, lines(15))];
  assert.equal(review(bills, { originals })[0].changes, [
    "{ from: 2027-02-01, taxPercent: { standing: 10 } }",
    "{ from: 2027-03-01, taxPercent: { standing: 15 } }",
  ]);
});

test("a finding says in which direction the bill is wrong, even by one cent", () => {
  const rated = (...percents) => corrected(...percents.map((percent) => [line("local", 1, 101, percent)]));
  const priced = (cents) => corrected([line("energy", 10_000, 300)], [line("energy", 10_000, cents)]);
  for (const [bills, text] of [
    [rated(0, 1), "0.01 too much VAT"],
    [rated(1, 0), "0.01 too little VAT"],
    [priced(301), "0.01 too much."],
    [[released(1, 900), released(2, 0, { openingCents: 901 })], "0.01 more than bill 1"],
    [[released(1, [line("sold", -1, -101, 1), line("local", 1, 202, 1)])], "0.01 on sales, and deducts it"],
  ])
    assert.match(review(bills)[0].what, text);
  assert.equal(review(priced(299), PRUNED)[0].commands, [adjust("charge 0.01", 9)]);
});

test.run();
