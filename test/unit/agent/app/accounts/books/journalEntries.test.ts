/** The postings of each kind of document and payment. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { journalEntries } from "../../../../../../agent/app/accounts/books/journalEntries.ts";
import { journalOf as journalText } from "../../../../../../agent/app/accounts/books/journalOf.ts";
import { withoutPauses } from "../../../../../../agent/base/pausable.ts";
import { withAccounting } from "../../../../../support/accounts/inventedAccounting.ts";
import {
  historyOf,
  ITEM_TERMS,
  line,
  monthlyBill,
  movement,
  order,
  rowOf,
  settingsOf,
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

const textOf = async (given) =>
  (await withAccounting(given, journalText)).replace(/ {2,}/g, "  ").split("\n\n");

test("the journal declares its currency and accounts, and ends with each recipient's balance", async () => {
  const given = {
    bills: [monthlyBill(1, 123_450)],
    movements: [movement("payment", -5, "2027-07-01", { account: "0002", text: "a;b|c" })],
    bankRows: [{ date: "2027-03-01", cents: 100, feeCents: 0, account: null, order: null }],
  };
  assert.equal(await textOf(given), [
    "commodity 1000.00 EUR",
    ["Assets:Bank", "Assets:Receivable:0001", "Assets:Receivable:0002", "Assets:Suspense", "Revenue:Sales:0%"]
      .map((name) => `account ${name}`)
      .join("\n"),
    "2027-02-02 Bill 1, 0001 Ada  ; bill:1, first-day:2027-01-01, last-day:2027-01-31\n" +
      "  Assets:Receivable:0001  1234.50 EUR\n  Revenue:Sales:0%  -1234.50 EUR",
    "2027-03-01 Unassigned bank row\n  Assets:Bank  1.00 EUR\n  Assets:Suspense  -1.00 EUR",
    "2027-07-01 Payment, 0002, a,b/c  ; item:payment-07-01\n  Assets:Receivable:0002  -0.05 EUR\n  Assets:Bank  0.05 EUR",
    "2027-07-01 Balances of the open items\n" +
      "  Assets:Receivable:0001  0.00 EUR == 1234.50 EUR\n  Assets:Receivable:0002  0.00 EUR == -0.05 EUR\n",
  ]);
});

test("the journal writes a currency without decimal places, and keeps those of a bill that had more", async () => {
  const settings = { ...settingsOf(), currency: null, digits: 0 };
  const sections = await textOf({ settings, bills: [monthlyBill(1, 1_230)], recipients: ["0001"] });
  assert.is(sections[0], "commodity 1000. units");
  assert.match(sections[2], "0001  12.3 units");
  assert.is(
    sections[3],
    "2027-06-20 Balances of the open items\n  Assets:Receivable:0001  0 units == 12 units\n",
  );
});

test("a bill with one rate posts its tax, and is reversed on its own day if its correction is lost", () => {
  const issued = [monthlyBill(1, [line("local", 1, 120, 20)])];
  assert.equal(entriesOf(historyOf([], [], { issued, series: [null] })), [
    "02-02 Bill 1: 0001 120, Sales:20% -100, Output VAT:20% -20",
    "02-02 Reversal of bill 1: 0001 -120, Sales:20% 100, Output VAT:20% 20",
  ]);
});

test("only the payment of an order names it, and a return that names an order has only its stated fee", () => {
  const back = movement("bounced", 800, "2027-02-20");
  const movements = [movement("payment", -5, "2027-02-10"), movement("payment", -900, "2027-02-16"), back];
  const bankRows = [rowOf(back, { order: "RF1-D1-1", cents: -1_200, feeCents: 300 })];
  const account = historyOf([], movements, { bankRows, orders: [order(1, 900)] });
  assert.equal(
    journalOf(account)
      .entries.slice(0, 2)
      .map(({ tags }) => tags.order),
    [undefined, "RF1-D1-1"],
  );
  assert.match(entriesOf(account)[2], "0001 800, Bank fees 300,");
});

const inCrowns = (month, cents, more = {}) =>
  monthlyBill(month, cents, { style: { digits: 2, currency: "CZK", timeZone: "UTC" }, ...more });

/** Returns the recipient's entry for a change to the euro on 1 April, at 25 crowns. */
function conversionOf(series, movements = []) {
  const settings = { changes: [{ from: "2027-04-01", formerCurrency: "CZK", exchangeRate: "25" }] };
  const account = historyOf(series.filter(Boolean), movements, { series });
  return entriesOf(account, { terms: { ...ITEM_TERMS, settings } }).find((one) =>
    one.includes("currency: 0001"),
  );
}

test("a change of currency converts the closing balance of the last bill that is kept", () => {
  const converted = "0001 -3750, Conversion 3750, 0001 150,";
  const january = inCrowns(1, 2_500);
  const march = inCrowns(3, 1_250, { openingCents: 2_500 });
  assert.match(conversionOf([january, march]), converted);
  assert.match(conversionOf([january, null, march], [movement("payment", -500, "2027-02-10")]), converted);
  assert.match(conversionOf([inCrowns(1, 3_750), null, monthlyBill(4, 0)]), converted);
});

test("a change of currency rounds each amount if a later bill lists it, and otherwise their sum", () => {
  const crowns = inCrowns(1, 2_510);
  const refund = movement("refund", 10, "2027-02-20");
  assert.match(conversionOf([crowns], [refund]), "0001 101,");
  assert.match(conversionOf([crowns, monthlyBill(4, 0)], [refund]), "0001 100,");
});

test.run();
