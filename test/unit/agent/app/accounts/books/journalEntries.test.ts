/** The postings of each kind of document and payment. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { journalEntries } from "../../../../../../agent/app/accounts/books/journalEntries.ts";
import { withoutPauses } from "../../../../../../agent/base/pausable.ts";
import {
  historyOf,
  ITEM_TERMS,
  line,
  monthlyBill,
  movement,
  order,
  rowOf,
} from "../../../../../support/accounts/inventedBooks.ts";

const journalOf = (account, more = {}) =>
  withoutPauses(
    journalEntries(
      { accounts: [account], bankRows: account.bankRows, statements: [], terms: ITEM_TERMS, ...more },
      { currency: "EUR", digits: 2 },
    ),
  );

/** Describes each entry with its day, its title, and the last part of each account's name with its cents. */
const entriesOf = (...input) =>
  journalOf(...input).entries.map(({ date, title, postings }) => {
    const amounts = postings.map(
      ({ account, amount }) => `${account.replace(/^\w+:(Receivable:)?/, "")} ${amount / 10_000n}`,
    );
    return `${date.slice(5)} ${title}: ${amounts.join(", ")}`;
  });

test("a bill posts its net amounts and its tax by direction, and names its period", () => {
  const lines = [line("local", 1, 120, 20), line("sold", -1, -330, 10, { isSale: true })];
  const taxed = historyOf([monthlyBill(1, lines, { figures: { balanceRoundingCents: 1 } })]);
  assert.equal(entriesOf(taxed), [
    "02-02 Credit note 1: 0001 -209, Sales:20% -100, Output VAT:20% -20, Purchases:10% 300, Input VAT:10% 30, Rounding -1",
  ]);
  assert.equal(journalOf(taxed).entries[0].tags, {
    bill: 1,
    replaces: null,
    "first-day": "2027-01-01",
    "last-day": "2027-01-31",
  });
  assert.equal(entriesOf(historyOf([monthlyBill(1, [line("local", 1, 50), line("sold", -1, -50)])])), [
    "02-02 Bill 1: Sales:0% -50, Purchases:0% 50",
  ]);
});

test("a correction reverses the replaced bill on its own day", () => {
  const correction = monthlyBill(1, 700, { number: 5, corrects: 1, issuedMs: Date.UTC(2027, 2, 9) });
  assert.equal(entriesOf(historyOf([correction], [], { issued: [monthlyBill(1, 900), correction] })), [
    "02-02 Bill 1: 0001 900, Sales:0% -900",
    "03-09 Reversal of bill 1: 0001 -900, Sales:0% 900",
    "03-09 Bill 5: 0001 700, Sales:0% -700",
  ]);
});

test("a balance that no bill explains is an opening balance at first, and later unbilled revenue", () => {
  const entries = entriesOf(
    historyOf([monthlyBill(1, 0, { openingCents: 40 }), monthlyBill(2, 0, { openingCents: 45 })]),
  );
  assert.equal(
    [entries[0], entries[1]],
    [
      "01-01 Balance brought forward: 0001 40, Opening balances -40",
      "02-01 Amount on no bill: 0001 5, Unbilled -5",
    ],
  );
});

test("a return names its debit and its order, and its fee is an expense", () => {
  const debit = movement("payment", -900, "2027-02-16");
  const back = movement("bounced", 900, "2027-02-20", { text: "2027-02-20, AM04" });
  const bankRows = [
    rowOf(debit, { order: "RF1-D1-1" }),
    rowOf(back, { order: "RF1-D1-1", cents: -1_200, feeCents: 300 }),
  ];
  const account = historyOf([], [debit, back], { bankRows, orders: [order(1, 900)] });
  assert.equal(entriesOf(account), [
    "02-16 Payment: 0001 -900, Bank 900",
    "02-20 Returned payment: 0001 900, Bank fees 300, Bank -1200",
  ]);
  const { tags, note } = journalOf(account).entries[1];
  assert.equal(
    [tags, note],
    [{ item: "bounced-02-20", bill: "1", order: "RF1-D1-1", returns: "payment-02-16" }, "AM04"],
  );
  assert.equal(entriesOf(historyOf([], [back], { bankRows: [rowOf(back, { cents: -1_000 })] })), [
    "02-20 Returned payment: 0001 900, Bank fees 100, Bank -1000",
  ]);
});

test("only money that the bank has moved reaches its account, on the bank's day", () => {
  const typed = movement("payment", -50, "2027-02-09");
  const movements = [
    movement("payment", -70, "2027-02-01"),
    movement("bounced", 70, "2027-02-01", { text: "entry reversed" }),
    movement("refund", -20, "2027-02-03"),
    movement("transfer", 5, "2027-02-04"),
    movement("credit", -6, "2027-02-05"),
    typed,
  ];
  const bankRows = [
    rowOf(typed, { date: "2027-02-07" }),
    { date: "2027-02-08", cents: -30, feeCents: 4, account: null, order: null },
  ];
  assert.equal(entriesOf(historyOf([], movements, { bankRows })), [
    "02-01 Payment: 0001 -70, Suspense 70",
    "02-01 Reversal: 0001 70, Suspense -70",
    "02-03 Returned payout: 0001 -20, Bank 20",
    "02-04 Transfer: 0001 5, Transfers -5",
    "02-05 Credit: 0001 -6, Credits 6",
    "02-07 Payment: 0001 -50, Bank 50",
    "02-08 Unassigned bank row: Bank -30, Bank fees 4, Suspense 26",
  ]);
});

test("the bank's account opens with its first statement, and follows the balances across a missing one", () => {
  const statement = (iban, first, last, openingCents, closingCents) => ({
    iban,
    first: `2027-02-${first}`,
    last: `2027-02-${last}`,
    openingCents,
    closingCents,
  });
  const statements = [
    statement("A", 10, 11, 105, 112),
    statement("A", 20, 21, 150, 153),
    statement("B", 25, 25, 40, 41),
    statement("C", 26, 26, 0, 0),
  ];
  const bankRows = [
    ["01", 5],
    [11, 7],
    [21, 3],
    [25, 1],
  ].map(([day, cents]) => ({ date: `2027-02-${day}`, cents, feeCents: 0, account: null, order: null }));
  assert.equal(
    entriesOf(historyOf([], [], { bankRows }), { statements }).filter((one) => !one.includes("Unassigned")),
    [
      "02-10 Opening balance of the bank: Bank 100, Opening balances -100",
      "02-20 Missing statement: Bank 38, Suspense -38",
      "02-25 Opening balance of the bank: Bank 40, Opening balances -40",
    ],
  );
});

test("a change of currency converts what is owed and what is at the bank, from its day on", () => {
  const crowns = monthlyBill(1, 2_500, { style: { digits: 2, currency: "CZK", timeZone: "UTC" } });
  const account = historyOf(
    [crowns],
    [movement("payment", -500, "2027-02-28"), movement("payment", -7, "2027-03-01")],
  );
  const settings = { changes: [{ from: "2027-03-01", formerCurrency: "CZK", exchangeRate: "25" }] };
  const conversions = (today) =>
    entriesOf(account, { terms: { ...ITEM_TERMS, settings, today } }).filter((one) =>
      one.includes("currency"),
    );
  assert.equal(conversions("2027-03-01"), [
    "03-01 Change of currency: Bank -500, Conversion 500, Bank 20, Conversion -20",
    "03-01 Change of currency: 0001 -2000, Conversion 2000, 0001 80, Conversion -80",
  ]);
  assert.equal(conversions("2027-02-28"), []);
});

test.run();
