/** What the preview of a run of bills tells the issuer. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { BillingError } from "../../../../../../agent/app/accounts/billingError.ts";
import { billAdvice } from "../../../../../../agent/app/accounts/bills/billAdvice.ts";
import {
  asDrafts,
  ledgerFigures,
  summariseBills,
} from "../../../../../../agent/app/accounts/bills/billsPlan.ts";
import { centsOf } from "../../../../../../agent/app/accounts/bills/figures.ts";
import { HOUR_MS, seriesOf } from "../../../../../support/accounts/billedSite.ts";
import { line, monthlyBill, order, settingsOf } from "../../../../../support/accounts/inventedBooks.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";

const SETTINGS = settingsOf();
const JANUARY = monthlyBill(1, 900);
const BASICS = { kind: "community", settings: SETTINGS, intervalMs: HOUR_MS, round: centsOf, tenants: {} };
const ACCOUNTING = { ...BASICS, recipients: ["0001"], nowMs: () => Date.UTC(2027, 5, 20) };
const LOST = () => Promise.reject(new BillingError("BILL_FILE_LOST", { why: "" }));
const BROKEN = () => Promise.reject(new Error("broken"));

function planned(bill, standing = "new", { keeps = undefined, ...part } = {}) {
  const period = { from: bill.figures.fromMs / HOUR_MS, to: bill.figures.toMs / HOUR_MS };
  return { standing, bill, keeps, part: { ...period, kept: null, settings: SETTINGS, ...part } };
}

/** Today is 20 June 2027. `files` has the stored values by their path in the accounts. */
function advice(bills, { issued = [], files = {}, orders = [], ...more } = {}) {
  return withTemporaryDirectory((dataDirectory) => {
    for (const [name, value] of Object.entries(files)) {
      const path = join(dataDirectory, "accounts", name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, JSON.stringify(value));
    }
    const none = { movements: [], bankRows: [], knownFromMs: 0 };
    const of = (account) => ({ ...none, orders: orders.filter((one) => one.account === account) });
    const accounting = {
      dataDirectory,
      issued: seriesOf(issued),
      records: async () => ({ of }),
      movements: async () => none,
      differences: async () => [],
      overview: async () => ({ accounts: [] }),
    };
    return billAdvice({ ...ACCOUNTING, ...accounting, ...more }, { bills, period: { from: 0, to: 1 } });
  });
}

/** Asserts that the preview has exactly one warning with each text. */
async function assertWarns(bills, more, ...texts) {
  const { warnings } = await advice(bills, more);
  assert.is(warnings.length, texts.length, warnings.join("\n"));
  for (const [index, text] of texts.entries()) assert.match(warnings[index], text);
}

test("the payee is that of the first new bill with an IBAN, compared with the last issued bill", async () => {
  const paying = (month, iban) => monthlyBill(month, 5, { terms: { holder: "Oak", iban } });
  const issued = [paying(1, "FIRST"), paying(2, "SECOND"), paying(3, "LAST")];
  const others = [planned(issued[0], "issued"), planned(paying(4, null))];
  const { payee } = await advice([...others, planned(paying(5, "NEW"))], { issued });
  assert.equal(payee, { name: "Oak", iban: "NEW", former: { name: "Oak", iban: "LAST" } });
  assert.is((await advice(others, { issued })).payee, null);
});

test("a missing statement of the last 100 days is named, and so is an order of a later bill", async () => {
  const bank = { iban: null, currency: null };
  const stated = (last, cents) => ({ ...bank, first: last, last, openingCents: cents, closingCents: cents });
  const gapAfter = (day) => {
    const statements = [stated(day, 1), stated("2027-06-01", 2)];
    return { files: { "bank-balances.json": { statements } } };
  };
  await assertWarns([], gapAfter("2027-03-12"), "a statement is missing");
  await assertWarns([], gapAfter("2027-03-11"));
  const row = { date: "2027-06-01", cents: 1, feeCents: 0, account: null, order: null };
  const rowFor = (bill) => ({
    files: { "bank-rows/2027.json": { rows: [{ ...row, unknownOrder: `RF1-D${bill}-1` }] } },
  });
  await assertWarns([], rowFor(1), "the order RF1-D1-1");
  await assertWarns([], { ...rowFor(3), issued: [1, 2, 3].map((month) => monthlyBill(month, 5)) });
});

test("wrong amounts of an earlier release give a reminder, and accounts that cannot be reviewed give none", async () => {
  const issued = [1, 2].map((month) => monthlyBill(month, 900, { rates: undefined, openingCents: 950 }));
  await assertWarns([], { issued }, "edso books review");
  await assertWarns([], { issued, movements: LOST });
  assert.is(await advice([], { issued, movements: BROKEN }).catch(({ message }) => message), "broken");
});

test("a debit that no statement has is named if a new bill includes its amount", async () => {
  const next = (account) => monthlyBill(2, 5, { account, follows: 1 });
  const cancelled = order(1, 5, { account: "0003", isCancelled: true });
  const orders = [order(1, 900), order(1, -5, { account: "0002" }), cancelled];
  const bills = ["0001", "0001", "0002", "0003"].map((account) => planned(next(account)));
  await assertWarns(bills, { orders }, "direct debit of account 0001; import");
  await assertWarns(bills.slice(2), { orders });
  await assertWarns([planned(next("0001"), "issued"), planned(JANUARY)], { orders, records: BROKEN });
  await assertWarns(bills, { orders, records: LOST });
  assert.is(await advice(bills, { records: BROKEN }).catch(({ message }) => message), "broken");
});

test("a first bill with other rates than an issued bill for the same time is named", async () => {
  const late = monthlyBill(1, 5, { number: 3, account: "0002", rates: { taxPercent: { usual: 7 } } });
  const issued = [JANUARY, monthlyBill(2, 5, { rates: late.rates })];
  await assertWarns([planned(late)], { issued }, "bill 3 has other prices or tax rates than bill 1");
  await assertWarns([planned({ ...late, rates: JANUARY.rates })], { issued });
  await assertWarns([planned({ ...late, corrects: 2 }), planned(late, "issued")], { issued });
  await assertWarns([planned(late)], { issued: [{ ...JANUARY, rates: undefined }], recipients: [] });
});

test("a price that has changed without a day is named once, with the way to date it back", async () => {
  const next = monthlyBill(2, 5, { follows: 1, rates: { taxPercent: { usual: 7 } } });
  await assertWarns(
    [planned(next)],
    { issued: [JANUARY] },
    "if they also apply to issued bills, enter the first day",
  );
  const settings = { ...SETTINGS, changes: [{ from: "2027-02-01", taxPercent: { usual: 7 } }] };
  await assertWarns([planned(next)], { issued: [JANUARY], settings });
});

test("a new bill names what its tax or its QR-bill lacks", async () => {
  const taxed = monthlyBill(1, [line("local", 1, 110, 10)], {
    taxDetails: { issuerNumber: "", exemption: "" },
  });
  const settings = { ...SETTINGS, iban: "CH5800791123000889012" };
  await assertWarns([planned(taxed, "new", { settings })], {}, "issuer's tax number", "a QR-bill must state");
});

test("a correcting run names the bills that keep their details or their rates", async () => {
  const keeping = (month, ...keeps) => planned(monthlyBill(month, 5), "issued", { keeps });
  const bills = [keeping(1, "details"), keeping(2, "details", "rates"), keeping(3)];
  await assertWarns(bills, {}, "bill 1, 2 keeps its issuer", "bill 2 keeps its prices");
});

test("a tax status after an issued bill's first day is named as having no effect", async () => {
  const sale = monthlyBill(1, [line("sold", -1, -1, 0, { isSale: true })]);
  const files = { "bank-details.json": { "0001": { taxStatus: "taxable", taxFrom: "2027-01-15" } } };
  await assertWarns([planned(sale, "issued", { kept: sale })], { files }, "later tax status of account 0001");
});

test("the summary has each bill's energy and open amount, and sets apart what the ledger has not charged in the period", () => {
  const named = (month, charged, name, more) =>
    monthlyBill(month, charged, { letter: { name }, figures: { meteredWh: 30, gapWh: 4 }, ...more });
  const paymentsSince = [{ kind: "payment", cents: -100 }];
  const bills = [
    planned(named(1, 1_000, "", { account: "0002" })),
    planned(named(2, [line("local", 1, 500), line("member-fee", 0, 20)], "Ada", { paymentsSince })),
    planned(named(2, 7, "", { account: "house", number: 5 })),
    planned(named(3, 3_000, "", { account: "0003" }), "issued"),
    planned(named(4, 4_000, "Ada"), "outdated"),
    planned(named(6, 6_000, "Ada")),
  ];
  const run = { bills, period: bills[1].part, doubts: [] };
  const charged = ledgerFigures(run).map(({ lines, totalCents }) => `${lines.length} line: ${totalCents}`);
  assert.equal(charged, ["1 line: 500", "1 line: 7"]);
  const { bills: rows, ...summary } = summariseBills(run, 3);
  assert.equal(summary, { doubts: [], unnamed: ["0002"], otherCents: 20, otherPeriods: [1, 6] });
  assert.equal([rows[1].wh, rows[1].totalCents, rows[1].openCents], [34, 520, 420]);
  assert.is(rows.map(({ standing }) => standing).join(" "), "new new new issued waiting new");
  const actual = asDrafts({ bills, preview: { bills: rows } }).map(({ bill }) => bill.number);
  assert.equal(actual, [null, null, null, 3, null, null]);
});

test.run();
