/** How issued bills are stored and read again. */
import { existsSync, mkdirSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { BillingError } from "../../../../../../agent/app/accounts/billingError.ts";
import { billHash, billJson, nullIfLost } from "../../../../../../agent/app/accounts/bills/billFiles.ts";
import { issueBills } from "../../../../../../agent/app/accounts/bills/issueBills.ts";
import { issuedSeries } from "../../../../../../agent/app/accounts/bills/issuedSeries.ts";
import { readOtherBills } from "../../../../../../agent/app/accounts/bills/otherSource.ts";
import {
  loadBillDocument,
  siteDocumentOf,
} from "../../../../../../agent/app/accounts/bills/siteDocuments.ts";
import { issuedBillPath } from "../../../../../../agent/config/stored/accountsFiles.ts";
import { line, monthlyBill, settingsOf } from "../../../../../support/accounts/inventedBooks.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";

const DAY_MS = 86_400_000;
const SETTINGS = settingsOf();
const BILLS = [1, 2, 3].map((month) => monthlyBill(month, 5));
const numbersOf = (all) => all.map(({ number }) => number);
const entry = (number, from, to, more) => ({ number, from, to, account: "0001", corrects: null, ...more });
const entryOf = (bill) =>
  entry(bill.number, bill.figures.fromMs / DAY_MS, bill.figures.toMs / DAY_MS, { hash: billHash(bill) });

function store(directory, bill, text = billJson(bill)) {
  const path = issuedBillPath(directory, billHash(bill));
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

/** Issues bills, and returns the actions that the history gets. */
async function issue(dataDirectory, planned, settings = SETTINGS) {
  const actions = [];
  const change = async (action, stage) => {
    const files = new Map();
    await stage({ dataDirectory, files });
    for (const [path, text] of files) writeFileSync(join(dataDirectory, path), text);
    actions.push(action);
  };
  const accounting = { dataDirectory, intervalMs: DAY_MS, settings, change, issued: { entries: [] } };
  await issueBills(accounting, "chain", planned, (account) => `of ${account}`);
  return actions;
}

test("the new bills of a plan are saved in a private folder and listed in one change", () =>
  withTemporaryDirectory(async (directory) => {
    const planned = [...BILLS.map((bill) => ({ standing: "new", bill })), { standing: "issued" }];
    assert.equal(await issue(directory, planned), [{ kind: "bills", first: 1, last: 3 }]);
    assert.is(statSync(join(directory, "accounts/bills")).mode & 0o777, 0o700);
    const read = await readOtherBills(directory, "street");
    const actual = [read.intervalMs, read.entries];
    assert.equal(actual, [DAY_MS, BILLS.map((bill) => ({ ...entryOf(bill), basis: "of 0001" }))]);
    assert.equal(await read.recent(read.entries), BILLS);
    store(directory, BILLS[0], "damaged");
    assert.is((await readOtherBills(directory, "street")).intervalMs, DAY_MS);
  }));

test("nothing is saved without new bills, or without an issuer and a currency", () =>
  withTemporaryDirectory(async (directory) => {
    const issuing = (standing, more) =>
      issue(directory, [{ standing, bill: BILLS[0] }], { ...SETTINGS, ...more });
    assert.equal(await issuing("issued", { issuer: "" }), []);
    assert.is(await issuing("new", { issuer: "" }).catch(({ code }) => code), "BILL_NO_ISSUER");
    const actual = await issuing("new", { issuer: "", currency: null }).catch(({ detail }) => detail.why);
    assert.match(actual, "no issuer and no currency");
    assert.not.ok(existsSync(join(directory, "accounts")));
  }));

test("the current bills are those that no correction has replaced, in the order of their time", () => {
  const later = [entry(3, 5, 20, { account: "0002" }), entry(4, 5, 20, { corrects: 2 })];
  const series = issuedSeries("", [entry(1, 20, 100), entry(2, 5, 20), ...later], DAY_MS);
  assert.equal([numbersOf(series.current("0001")), series.current("0003")], [[4, 1], []]);
  assert.equal(series.boundaries, [5, 20, 100]);
  const within = (from, to) => numbersOf(series.within({ from, to }));
  assert.equal([within(5, 20), within(6, 100), within(5, 19)], [[3, 4], [1], []]);
});

test("a bill is recent if it ends less than 400 days before the account's last one", () => {
  const series = (end) => issuedSeries("", [entry(1, 2, 10), entry(2, 10, 20), entry(3, 20, end)], DAY_MS);
  const actual = [409, 410].map((end) => series(end).recentFromMs("0001") / DAY_MS);
  assert.equal(actual, [2, 10]);
  assert.is(series(30).recentFromMs("0002"), 0);
});

test("a changed or missing file is lost, which ends the recent bills and is an error for the last one", () =>
  withTemporaryDirectory(async (directory) => {
    for (const bill of BILLS) store(directory, bill);
    store(directory, BILLS[1], billJson(monthlyBill(2, 6)));
    const entries = [...BILLS, monthlyBill(4, 5)].map(entryOf);
    const series = issuedSeries(directory, entries, DAY_MS);
    assert.equal(numbersOf(await series.recent(entries.slice(0, 3))), [3]);
    assert.is(await series.recent(entries).catch(nullIfLost), null);
    assert.is(await series.load(entries[2]), await series.load(entries[2]));
    for (const error of [new BillingError("BILL_OVERLAPS", { why: "" }), { code: "BILL_FILE_LOST" }])
      assert.throws(() => nullIfLost(error));
  }));

test("an adjustment is billed once a later current bill of its account shows it", () =>
  withTemporaryDirectory(async (directory) => {
    const lines = [1, 2, 3].map((number) => line("adjustment", 0, 1, 0, { adjustment: { number } }));
    const bill = monthlyBill(2, lines);
    store(directory, bill);
    const series = issuedSeries(directory, [entryOf(bill)], DAY_MS);
    const entered = [{}, { afterBill: 2 }, { account: "0002" }, {}].map((more, index) => {
      return { number: index + 1, account: "0001", afterBill: 1, ...more };
    });
    assert.equal(numbersOf(await series.unbilled(entered)), [2, 3, 4]);
  }));

test("a correction without a copy of the replaced bill is shown with that bill's file", () =>
  withTemporaryDirectory(async (directory) => {
    const correction = monthlyBill(2, 7, { number: 4, corrects: 2 });
    for (const bill of [BILLS[1], correction]) store(directory, bill);
    const site = { events: BILLS.map((bill) => ({ kind: "bill", ...entryOf(bill) })) };
    const { totalCents, replaces } = await loadBillDocument(directory, site, entryOf(correction));
    assert.equal([totalCents, replaces.document.number], [7, "2"]);
    assert.is((await siteDocumentOf(directory, site, BILLS[1])).replaces, null);
    assert.is(await loadBillDocument(directory, site, entryOf(BILLS[0])).catch(nullIfLost), null);
  }));

test.run();
