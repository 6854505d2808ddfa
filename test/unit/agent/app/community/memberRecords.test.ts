/** Which files a community reads to keep its open records up to date, and to answer a request. */
import { readFileSync, rmSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { issuedSeries } from "../../../../../agent/app/accounts/bills/issuedSeries.ts";
import { ONLY_OPEN } from "../../../../../agent/app/accounts/books/accountRecords.ts";
import { stageBatch } from "../../../../../agent/app/accounts/sepa/batchFiles.ts";
import { INTERVAL_MS } from "../../../../../agent/app/community/community.ts";
import { MemberRecords, nullIfDamaged } from "../../../../../agent/app/community/memberRecords.ts";
import { readOpenRecords, writeOpenRecords } from "../../../../../agent/app/community/openRecordsFile.ts";
import { updateRecords } from "../../../../../agent/app/community/updateRecords.ts";
import { ITEM_TERMS, monthlyBill, order } from "../../../../support/accounts/inventedBooks.ts";
import {
  monthlyBills,
  storeBill,
  storedPayment,
  writeIn,
} from "../../../../support/accounts/inventedCommunity.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";

const CONVERSION = { from: "2026-01-01", formerCurrency: "BGN", exchangeRate: "1.95583" };
const datesOf = (records) => records.map(({ date }) => date);
const row = (date, cents, order, account = "0001") => ({ date, cents, feeCents: 0, account, order });

/** Writes the files of account 0001, which has a bill for each of the first months of 2027. */
class Files {
  accounts = ["0001"];
  terms = ITEM_TERMS;
  #writes = 0;

  constructor(dataDirectory, months) {
    this.dataDirectory = dataDirectory;
    this.entries = monthlyBills(months).map((bill) => storeBill(dataDirectory, bill));
  }

  get place() {
    return { ...this, issued: issuedSeries(this.dataDirectory, this.entries, INTERVAL_MS) };
  }

  pathOf(name) {
    return join(this.dataDirectory, "accounts", name);
  }

  /** Each write gets another time, so that it changes the file's version. */
  write(name, content) {
    this.#writes += 1;
    utimesSync(writeIn(this.dataDirectory, `accounts/${name}`, content), this.#writes, this.#writes);
  }

  list(number, ...payments) {
    this.write(`payments/${number}.json`, payments);
  }

  rows(year, ...rows) {
    this.write(`bank-rows/${year}.json`, { rows });
  }

  batch(number, createdOn, more = {}) {
    const { batch, ...one } = order(number, 1_000, more);
    const change = { dataDirectory: this.dataDirectory, files: new Map() };
    stageBatch(change, { ...batch, createdOn, createdMs: Date.parse(createdOn), orders: [one] });
    this.write(`sepa/${number}.json`, [...change.files.values()][0]);
  }

  bill(month, more = {}) {
    this.entries.push(
      storeBill(
        this.dataDirectory,
        monthlyBill(month, 1_000, {
          openingCents: (month - 1) * 1_000,
          number: this.entries.length + 1,
          ...more,
        }),
      ),
    );
  }

  /** Makes a file unreadable without changing its version, and returns a function that repairs it. */
  damage(name) {
    const path = this.pathOf(name);
    const content = readFileSync(path);
    const { mtime } = statSync(path);
    const overwrite = (bytes) => {
      writeFileSync(path, bytes);
      utimesSync(path, mtime, mtime);
    };
    overwrite(Buffer.alloc(content.length));
    return () => overwrite(content);
  }
}

const withFiles = (months, use) => withTemporaryDirectory((directory) => use(new Files(directory, months)));

/** Account 0001 has four bills, so its time before 1 March is closed. The result must not depend on the update. */
function readsAllYears(change, prepare = () => {}) {
  return withFiles(4, async (files) => {
    files.list(1, storedPayment("2027-01-10", 5));
    files.list(2, storedPayment("2027-04-16", 1_000));
    files.batch(1, "2027-04-03");
    files.rows(2026, row("2026-12-01", 7, null, null));
    files.rows(2027, row("2027-04-16", 1_000, "RF1-D1-1"));
    prepare(files);
    await updateRecords(files.place);
    change(files);
    const repair = files.damage("payments/1.json");
    const continued = await updateRecords(files.place).catch(nullIfDamaged);
    if (continued === null) return true;
    repair();
    assert.equal(readOpenRecords(files.dataDirectory), continued);
    rmSync(files.pathOf(".open-records"));
    assert.equal(continued, await updateRecords(files.place));
    return false;
  });
}

const addMember = (files) => files.accounts.push("0002");
const billMember = (files) => files.bill(1, { account: "0002" });
const waitingSinceFebruary = (files) => files.batch(2, "2027-02-03", { cents: 7 });

for (const [event, expected, change, prepare] of [
  ["no change", false, () => {}],
  ["a payment in open time", false, (files) => files.list(3, storedPayment("2027-03-01", 5))],
  ["a new order", false, (files) => files.batch(2, "2027-05-03")],
  ["a new bill", false, (files) => files.bill(5)],
  ["a correction of a bill in open time", false, (files) => files.bill(3, { corrects: 3 })],
  ["new rows of a year", false, (files) => files.rows(2027, row("2027-04-16", 1_000, "RF1-D1-2"))],
  ["the rows of a new year", false, (files) => files.rows(2028, row("2028-01-01", 5, null))],
  ["a new member", false, addMember],
  ["a new member's first bill", false, (files) => [addMember(files), billMember(files)]],
  ["the return of a member who has bills", true, addMember, billMember],
  ["a payment in closed time", true, (files) => files.list(3, storedPayment("2027-02-28", 5))],
  ["a reversal", true, (files) => files.list(3, storedPayment("2027-04-16", -1_000, { isReversal: true }))],
  ["an order that waits in closed time", true, waitingSinceFebruary],
  ["a correction of an older bill", true, (files) => files.bill(2, { corrects: 2 }), waitingSinceFebruary],
  ["a changed list of payments", true, (files) => files.list(2)],
  ["a cancelled order", true, (files) => files.batch(1, "2027-04-03", { isCancelled: true })],
  ["the loss of a year's rows", true, (files) => rmSync(files.pathOf("bank-rows/2026.json"))],
  ["another last bill", true, (files) => [files.entries.pop(), files.bill(4, { site: "other" })]],
  [
    "a change of currency",
    true,
    (files) => Object.assign(files, { terms: { ...ITEM_TERMS, settings: { changes: [CONVERSION] } } }),
  ],
])
  test(`after ${event}, the records of all years are ${expected ? "read again" : "not read"}`, async () =>
    assert.is(await readsAllYears(change, prepare), expected));

test("the stored records are not written again while nothing changes, and count as missing if damaged", () =>
  withFiles(1, async (files) => {
    const stored = await updateRecords(files.place);
    const { ino } = statSync(files.pathOf(".open-records"));
    await updateRecords(files.place);
    assert.is(statSync(files.pathOf(".open-records")).ino, ino);
    files.damage(".open-records");
    assert.is(readOpenRecords(files.dataDirectory), null);
    await writeOpenRecords(files.dataDirectory, { ...stored, format: 0 });
    assert.is(readOpenRecords(files.dataDirectory), null);
  }));

/** The time before May 2028 is closed. Orders 1 and 3 are the last ones under their mandates, and so are open. */
async function withTwoYears(use) {
  await withFiles(18, async (files) => {
    const lists = [["2028-01-02"], ["2028-01-02", "2028-01-03"], ["2028-06-01"]];
    for (const [at, dates] of lists.entries())
      files.list(at + 1, ...dates.map((date) => storedPayment(date, 1_000)));
    files.list(4, storedPayment("2027-02-16", 1_000));
    files.batch(1, "2027-02-03", { mandate: { id: "M", date: "2019-01-01" } });
    files.batch(2, "2028-01-04", { isCancelled: true });
    files.batch(3, "2028-01-05");
    files.batch(4, "2028-01-05", { isCancelled: true });
    files.rows(2027, row("2027-02-16", 1_000, "RF1-D1-1"));
    files.rows(2028, row("2028-01-02", 1_000, null), row("2028-01-03", 1_000, "RF1-D3-1"));
    await updateRecords(files.place);
    await use(files, new MemberRecords(files.place));
  });
}

test("a request for open time reads no list, and gets the open records", () =>
  withTwoYears(async (files, records) => {
    files.damage("payments/3.json");
    for (const since of [ONLY_OPEN, () => Date.parse("2028-05-01")]) {
      const { of, batches } = await records.since(since);
      assert.equal(datesOf(of("0001").movements), ["2028-01-03", "2028-06-01", "2027-02-16"]);
      assert.equal([batches.length, of("0009").movements], [4, []]);
    }
  }));

test("a request for closed time also gets the orders of 100 days before, with their payments and rows", () =>
  withTwoYears(async (files, records) => {
    for (const name of ["payments/1.json", "sepa/1.json", "bank-rows/2027.json"]) files.damage(name);
    const { movements, orders, bankRows } = (await records.since(() => Date.parse("2028-04-14"))).of("0001");
    assert.equal(
      movements.map(({ id }) => id),
      ["2.2", "3.1", "4.1"],
    );
    assert.equal(
      orders.map(({ bill }) => bill),
      ["1", "3", "4"],
    );
    assert.equal(datesOf(bankRows), ["2027-02-16", "2028-01-03"]);
  }));

test("a request for all time gets each record once", () =>
  withTwoYears(async (_, records) => {
    const { movements, orders, bankRows, knownFromMs } = (await records.since(() => 0)).of("0001");
    assert.equal([movements.length, orders.length, bankRows.length, knownFromMs], [5, 4, 3, 0]);
  }));

test("payments are read from the lists that reach a time, and from all lists if a SEPA file is damaged", () =>
  withTwoYears(async (files, records) => {
    const fromMs = Date.parse("2028-01-03");
    assert.equal(
      (await records.movements(fromMs)).map(({ id }) => id),
      ["2.1", "2.2", "3.1"],
    );
    assert.is((await records.movementsOf(ONLY_OPEN))("0001").length, 3);
    files.write("sepa/2.json", "damaged");
    const damaged = new MemberRecords(files.place);
    await failsWith(() => damaged.since(ONLY_OPEN), "SEPA_RECORD_DAMAGED");
    assert.is((await damaged.movements(fromMs)).length, 5);
    assert.is((await damaged.movementsOf(ONLY_OPEN))("0001").length, 5);
    assert.throws(() => nullIfDamaged(new TypeError("a fault of the program")), /of the program/);
  }));

test.run();
