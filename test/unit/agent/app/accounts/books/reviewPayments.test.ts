/** The review's findings about payments and orders. A bill without `rates` is one of release 0.2.0. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { paymentCommand } from "../../../../../../agent/app/accounts/books/reviewAdvice.ts";
import { reviewPayments } from "../../../../../../agent/app/accounts/books/reviewPayments.ts";
import {
  historyOf,
  ITEM_TERMS,
  monthlyBill,
  movement,
  order,
  rowOf,
} from "../../../../../support/accounts/inventedBooks.ts";

const released = (month, cents, more = {}) => monthlyBill(month, cents, { rates: undefined, ...more });
const DEBIT = movement("payment", -1_000, "2027-02-16");
const PAYOUT = movement("refund", 1_000, "2027-02-16");
const DEBITS = "edso sepa debits 0001 --out bank";
const PAYOUTS = "edso sepa payouts 0001 --out bank";

function findings(bills, movements, orders, facts = {}, more = {}) {
  const usual = {
    kind: "community",
    recipient: { iban: "I", mandateId: "M" },
    hasLeft: false,
    rows: new Map(),
  };
  const all = { ...ITEM_TERMS, ...usual, upgradedOn: "2027-04-01", lastFileMs: 0, ...facts };
  return reviewPayments(historyOf(bills, movements, { orders, ...more }), all);
}

/** Returns the kind, the bill, the cents and the commands of each finding. */
const review = (...input) =>
  findings(...input).map(({ kind, bill, cents, commands }) => [`${kind} ${bill} ${cents}`, ...commands]);
const textOf = (...input) => findings(...input)[0].what;

test("a bill that an earlier release left out of its files is a shortfall once it is due or was passed over", () => {
  const bills = [released(1, 1_000), released(2, 700, { openingCents: 1_000, payments: [DEBIT] })];
  const found = (facts, more = []) => review(bills, [DEBIT], [order(1, 1_000), ...more], facts);
  const shortfall = (cents) => [[`shortfall 2 ${cents}`, DEBITS]];
  assert.equal([found({ today: "2027-03-17" }), found({ today: "2027-03-16" })], [shortfall(700), []]);
  assert.equal(found({ today: "2027-03-16", lastFileMs: bills[1].issuedMs }), shortfall(700));
  assert.equal(found({ today: "2027-03-17" }, [order(2, 200)]), shortfall(500));
  assert.equal(found({ today: "2027-03-17" }, [order(2, 700)]), []);
  assert.equal([found({ recipient: { iban: "I" } }), found({ upgradedOn: "2027-02-03" })], [[], []]);
  const later = monthlyBill(3, 50, { openingCents: 700 });
  assert.equal(review([...bills, later], [DEBIT], [order(1, 1_000)]), [["shortfall 3 700", DEBITS]]);
});

test("a credit that was left out needs an IBAN, and an earlier payout", () => {
  const bills = [released(1, -1_000), released(2, -700, { openingCents: -1_000, payments: [PAYOUT] })];
  const found = (recipient, orders = [order(1, -1_000)]) => review(bills, [PAYOUT], orders, { recipient });
  assert.equal(found({ iban: "I" }), [["shortfall 2 700", PAYOUTS]]);
  assert.equal(
    [found({ mandateId: "M" }), found({ iban: "I" }, [order(1, 5, { isCancelled: true })])],
    [[], []],
  );
});

test("a debit that came back after the last bill is a shortfall only if no further bill will carry it", () => {
  const movements = [DEBIT, movement("bounced", 1_000, "2027-02-20")];
  const found = (hasLeft) => review([released(1, 1_000)], movements, [order(1, 1_000)], { hasLeft });
  assert.equal(
    [found(false), found(true)],
    [[], [["shortfall 1 1000", "edso sepa debits 0001 --retry --out bank"]]],
  );
});

test("an order's amount that moved again within two months was made twice", () => {
  const bill = "edso bill 0001 --from 2027-02-01 --to 2027-06-20 --out bills";
  const first = movement("payment", -1_000, "2027-02-16", { id: "first" });
  const bankRows = [rowOf(first, { order: "RF1-D1-1" })];
  const found = (again, facts = {}) =>
    reviewPayments(
      historyOf([monthlyBill(1, 1_000)], [first, again], { orders: [order(1, 1_000)], bankRows }),
      {
        ...ITEM_TERMS,
        rows: new Map(),
        upgradedOn: "2027-06-01",
        lastFileMs: 0,
        ...facts,
      },
    ).map(({ kind, bill: number, cents, commands }) => [`${kind} ${number} ${cents}`, ...commands]);
  const on = (date, cents = -1_000, kind = "payment") => movement(kind, cents, date);
  const twice = [["repeated-order 1 1000", bill, PAYOUTS]];
  for (const date of ["2027-02-03", "2027-04-19"]) assert.equal(found(on(date)), twice, date);
  for (const other of [
    on("2027-02-02"),
    on("2027-04-20"),
    on("2027-03-01", -999),
    on("2027-03-01", -1_000, "credit"),
  ])
    assert.equal(found(other), []);
  const again = on("2027-03-01");
  const since = { upgradedOn: again.date };
  assert.equal(found(again, since), []);
  assert.equal(found(again, { ...since, rows: new Map([[again, { order: "RF1-D1-1" }]]) }), twice);
  assert.match(found(again, { today: again.date })[0][1], "--to 2027-03-02");
});

test("a payout that came back as a payment is paid out again, after a bill unless one already shows it", () => {
  const back = movement("payment", -1_000, "2027-02-20");
  const first = monthlyBill(1, -1_000);
  const next = monthlyBill(2, 300, { openingCents: -1_000, payments: [PAYOUT, back] });
  const orders = [order(1, -1_000)];
  assert.equal(review([first], [PAYOUT, back], orders), [
    ["returned-payout 1 1000", "edso bill 0001 --from 2027-02-01 --to 2027-06-20 --out bills", PAYOUTS],
  ]);
  assert.equal(review([first, next], [PAYOUT, back], orders), [["returned-payout 1 700", PAYOUTS]]);
  assert.equal(
    review([first, next], [PAYOUT, back], [...orders, order(2, -700)], { today: "2027-03-20" }),
    [],
  );
  assert.equal(review([first, next, monthlyBill(3, 0, { openingCents: -700 })], [PAYOUT, back], orders), []);
  assert.equal(review([first], [PAYOUT, { ...back, kind: "refund" }], orders), []);
});

test("a return that reversed another amount than its debit needs a correction, until one is recorded", () => {
  const back = movement("bounced", 800, "2027-02-20");
  const rows = new Map([
    [DEBIT, {}],
    [back, { order: "RF1-D1-1" }],
  ]);
  const found = (more = [], facts = {}) =>
    review([monthlyBill(1, 1_000)], [DEBIT, back, ...more], [order(1, 1_000)], { rows, ...facts });
  const wrong = [["wrong-return 1 200", "edso community payment 0001 --paid-out 2.00"]];
  const correction = movement("refund", 200, back.date);
  assert.equal([found(), found([correction]), found([], { upgradedOn: back.date })], [wrong, [], []]);
  for (const other of [movement("refund", 200, "2027-02-19"), movement("refund", 201, back.date)])
    assert.equal(found([other]), wrong);
  assert.equal(found([correction], { rows: new Map([...rows, [correction, {}]]) }), wrong);
  const right = movement("bounced", 1_000, back.date);
  const named = new Map([DEBIT, right].map((one) => [one, { order: "RF1-D1-1" }]));
  assert.equal(review([monthlyBill(1, 1_000)], [DEBIT, right], [order(1, 1_000)], { rows: named }), []);
});

test("a payment whose only row stands for another account's was recorded twice", () => {
  const found = (twin, more = [], facts = {}) =>
    review([], [DEBIT, ...more], [], {
      rows: new Map([[{ ...DEBIT, account: "0002", ...twin }, {}]]),
      ...facts,
    });
  assert.equal(found({}), [["repeated-payment null 1000", "edso community payment 0001 --paid-out 10.00"]]);
  assert.equal(
    [found({ date: "2027-02-17" }), found({ amount: -1n }), found({}, [], { upgradedOn: DEBIT.date })],
    [[], [], []],
  );
  assert.equal(found({}, [movement("refund", 1_000, "2027-05-01")]), []);
  assert.equal(review([], [{ ...DEBIT, kind: "credit" }], [], { rows: new Map([[DEBIT, {}]]) }), []);
});

test("an order that no statement has after 62 days is reported", () => {
  const found = (today) => review([monthlyBill(1, 1_000)], [], [order(1, 1_000)], { today });
  assert.equal(
    [found("2027-04-19"), found("2027-04-20")],
    [[], [["waiting-order 1 1000", "edso sepa cancel 1 0001"]]],
  );
});

test("each kind of accounts has its own command for a correcting payment", () => {
  assert.equal(
    ["community", "street", "site"].flatMap((kind) =>
      [1, -1].map((cents) => paymentCommand(kind, "7", cents, "5")),
    ),
    [
      "edso community payment 7 --paid-out 5",
      "edso community payment 7 --paid-in 5",
      "edso admin payment --account 7 --paid-out 5",
      "edso admin payment --account 7 --paid-in 5",
      "edso site book 5 --from 7 --to cash --text Correction",
      "edso site book 5 --from cash --to 7 --text Correction",
    ],
  );
});

const AFTER_DEBIT = [released(1, 1_000), released(2, 700, { openingCents: 1_000, payments: [DEBIT] })];

test("a shortfall says whether it is to be collected or paid out, and leaves out a return that the next bill carries", () => {
  assert.match(
    textOf(AFTER_DEBIT, [DEBIT], [order(1, 1_000)]),
    "7.00 is billed, but no SEPA file has collected it.",
  );
  const credits = [released(1, -1_000), released(2, -700, { openingCents: -1_000, payments: [PAYOUT] })];
  assert.match(textOf(credits, [PAYOUT], [order(1, -1_000)]), "no SEPA file has paid it out.");
  const movements = [DEBIT, movement("payment", -200, "2027-03-05"), movement("bounced", 200, "2027-03-06")];
  assert.match(
    textOf(AFTER_DEBIT, movements, [order(1, 1_000), order(2, 100)], { today: "2027-03-17" }),
    /^4\.00 is billed.*since the bank returned an order/,
  );
});

test("a shortfall needs a retry if the last order came back, although a bill has carried the return", () => {
  const payments = [DEBIT, movement("bounced", 1_000, "2027-02-20")];
  const bills = [released(1, 1_000), released(2, 0, { openingCents: 1_000, payments })];
  assert.equal(review(bills, payments, [order(1, 1_000)]), [
    ["shortfall 2 1000", "edso sepa debits 0001 --retry --out bank"],
  ]);
});

test("a shortfall includes a correction of the missed bill and what was brought forward, but no later charge", () => {
  const correction = { ...AFTER_DEBIT[1], number: 5, corrects: 2, rates: {}, issuedMs: Date.UTC(2027, 4) };
  const more = { issued: [...AFTER_DEBIT, correction] };
  assert.equal(review([AFTER_DEBIT[0], correction], [DEBIT], [order(1, 1_000)], {}, more), [
    ["shortfall 5 700", DEBITS],
  ]);
  const total = (date) => {
    const payments = [movement("transfer", 40, date)];
    const bills = [
      released(2, 700, { openingCents: 300 }),
      monthlyBill(3, 0, { openingCents: 1_000, payments }),
    ];
    return findings(bills, payments, [order(1, 5, { isCancelled: true })])[0].cents;
  };
  assert.equal([total("2027-03-02"), total("2027-03-03")], [1_040, 1_000]);
});

test("a payout that was made twice is to be collected, and one that came back is to be paid out", () => {
  const text = (again) => textOf([monthlyBill(1, -1_000)], [again, PAYOUT], [order(1, -1_000)]);
  assert.match(
    text(movement("refund", 1_000, "2027-02-10")),
    "payout of 10.00 in SEPA file 1 was made twice. 10.00 is still to collect",
  );
  assert.match(text(movement("payment", -1_000, "2027-02-20")), /came back.*still to pay out/);
});

test("a credit that a waiting payout covers does not show a payout that came back after it", () => {
  const bills = [
    monthlyBill(1, -1_000),
    monthlyBill(2, -1_000, { openingCents: -1_000, payments: [PAYOUT] }),
  ];
  const movements = [PAYOUT, movement("payment", -1_000, "2027-03-05")];
  const [{ commands }] = findings(bills, movements, [order(1, -1_000), order(2, -1_000)], {
    today: "2027-03-20",
  });
  assert.equal(commands, ["edso bill 0001 --from 2027-03-01 --to 2027-03-20 --out bills", PAYOUTS]);
});

test("nothing repeats a cancelled order, a return repeats no debit, and an account without bills has no repetition", () => {
  assert.equal(review([monthlyBill(1, 0)], [DEBIT], [order(1, 1_000, { isCancelled: true })]), []);
  const back = movement("refund", -1_000, "2027-04-01");
  const rows = new Map([[back, { order: "RF1-D1-1" }]]);
  assert.equal(review([monthlyBill(1, 1_000)], [DEBIT, back], [order(1, 1_000)], { rows }), []);
  assert.equal(review([], [DEBIT, { ...DEBIT }], [order(1, 1_000)]), []);
});

test("a waiting order is stated in euros, whatever today's currency is", () => {
  assert.match(textOf([], [], [order(1, 1_000)], { digits: 0 }), "the debit of 10.00 for 2027-02-16");
});

test.run();
