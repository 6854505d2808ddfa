/** A community reads only its open records, and gets from them what the records of all years give. */
import { appendFileSync, existsSync, readFileSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { PdfWriter } from "../../../agent/app/accounts/document/pdf/pdfWriter.ts";
import { closingFaults } from "../../support/accounts/closedRecords.ts";
import { ANNA_IN, ANNA_OUT, BEN_IN, newBills, withCommunity } from "../../support/accounts/communityWorld.ts";
import { dyingBefore } from "../../support/accounts/dyingProcess.ts";
import { propertySeed } from "../../support/runner/propertySeed.ts";

const IBAN = "AT611904300234573201";
const LIST = `account;name;metering point;iban;mandate id;mandate date
1;Anna Example;${ANNA_IN}, ${ANNA_OUT};${IBAN};;
2;Ben Example;${BEN_IN};${IBAN};M-2;2023-12-05
`;

const test = suite("the closed records of a community");

// Nobody reads the PDFs, and laying out their text would take most of the time.
const { lines, widthOf } = PdfWriter.prototype;
test.before(() => void Object.assign(PdfWriter.prototype, { lines: () => 0, widthOf: () => 1 }));
test.after(() => void Object.assign(PdfWriter.prototype, { lines, widthOf }));

const dayOf = (month, day = 1) => new Date(Date.UTC(2024, month, day)).toISOString().slice(0, 10);

/** In month N from January 2024 on, Ben buys 100 + N kWh for 0.20 each, and Anna sells them. */
function withMonths(act) {
  let month = 0;
  let nowMs = Date.parse(dayOf(0, 2));
  return withCommunity(
    async (world) => {
      const { data, must, file } = world;
      const ok = (line) => must(...line.split(" "));
      const json = async (line) => (await ok(`${line} --json`)).json();
      appendFileSync(
        join(data, "bill.yaml"),
        "iban: DE89370400440532013000\ncreditorId: DE98ZZZ09999999999\n",
      );
      await world.members(LIST);
      const billMonth = async (kwh = 101 + month) => {
        const from = dayOf(month);
        month += 1;
        const to = dayOf(month);
        nowMs = Date.parse(`${dayOf(month, 3)}T12:00Z`);
        await world.load(
          `point,from,to,bought,sold\n${ANNA_IN},${from},${to},0,\n${ANNA_OUT},${from},${to},,${kwh}\n${BEN_IN},${from},${to},${kwh},\n`,
        );
        return newBills(await world.bill(from, to));
      };
      /** Imports a row of the 25th that executes a debit or returns it. */
      const bank = async ({ endToEndId, text, cents }, isReturn = false) => {
        nowMs = Date.parse(`${dayOf(month, 26)}T12:00Z`);
        const row = `${dayOf(month, 25)};Ben Example;${isReturn ? "RUECKLASTSCHRIFT " : ""}EREF+${endToEndId} SVWZ+${text};${((isReturn ? -cents : cents) / 100).toFixed(2)}`;
        const path = await file("statement.csv", `Booking date;Name;Description;Amount\n${row}\n`);
        return (await json(`pay ${path} --yes`)).import.rows[0].outcome;
      };
      const debit = async () => (await json(`sepa debits --out ${data}-sepa`)).batch;
      const paidMonths = async (count) => {
        for (let left = count; left > 0; left -= 1) {
          await billMonth();
          await bank((await debit()).orders[0]);
        }
      };
      const faults = () => closingFaults(data, nowMs);
      await act({ ...world, ok, json, billMonth, bank, debit, paidMonths, faults, month: () => month });
    },
    { nowMs: () => nowMs },
  );
}

/** Damages a file and keeps its size. Its time becomes the first second of 1970. */
function spoil(path) {
  writeFileSync(path, "x".repeat(statSync(path).size));
  utimesSync(path, 1, 1);
}

test("a month's work reads no closed payments or SEPA files", () =>
  withMonths(async ({ data, paidMonths, json, run, month }) => {
    await paidMonths(1);
    const old = ["payments/1.json", "sepa/1.json"].map((name) => join(data, "accounts", name));
    for (const path of old) utimesSync(path, 1, 1);
    await paidMonths(15);
    for (const path of old) spoil(path);
    await paidMonths(1);
    const { batches } = await json(`sepa files ${month()}`);
    assert.is(batches[0].orders[0].cents, 2340);
    assert.match((await run("books", "journal")).error, "payments/1.json");
  }));

test("a SEPA file that is changed after it was closed still stops new orders, but not the bills", () =>
  withMonths(async ({ data, paidMonths, billMonth, run }) => {
    await paidMonths(4);
    spoil(join(data, "accounts/sepa/1.json"));
    const [, ben] = await billMonth();
    assert.equal([ben.figures.payments.length, ben.figures.dueCents], [1, 2100]);
    assert.match((await run("sepa", "debits")).error, "SEPA_RECORD_DAMAGED");
  }));

test("an order that has waited for months is subtracted, and is found when its payment arrives", () =>
  withMonths(async ({ billMonth, debit, bank, paidMonths, faults }) => {
    await billMonth();
    const [forgotten] = (await debit()).orders;
    await paidMonths(4);
    await billMonth();
    assert.is((await debit()).orders[0].cents, 2120);
    assert.is(await bank(forgotten), "book");
    assert.equal(await faults(), []);
  }));

test("an old order stays paid when a new one of the same amount takes a typed payment", () =>
  withMonths(async ({ billMonth, debit, ok, faults }) => {
    await billMonth();
    await debit();
    await ok("community payment 2 --paid-in 20.20 --yes");
    for (const kwh of [0, 101, 101]) await billMonth(kwh);
    await ok("community payment 2 --paid-in 20.20 --yes");
    assert.is((await debit()).orders[0].cents, 2020);
    await billMonth(300);
    assert.equal(await faults(), []);
  }));

test("a late reversal opens the bill that its payment had cleared, also after the next bill", () =>
  withMonths(async ({ billMonth, paidMonths, ok, faults }) => {
    await paidMonths(5);
    await ok("books undo payment-1.1 --yes");
    await billMonth();
    assert.equal(await faults(), []);
  }));

test("a damaged or half-written file of open records is written anew", () =>
  withMonths(async ({ data, paidMonths, faults, ok }) => {
    const path = join(data, "accounts/.open-records");
    await paidMonths(3);
    assert.ok(existsSync(path));
    for (let step = 1, hasDied = true; hasDied; step += 1) {
      writeFileSync(path, readFileSync(path, "utf8").replaceAll("-20", "-30"));
      hasDied = await dyingBefore(step, () => ok("books items"));
      assert.equal(await faults(), []);
    }
  }));

const ACTS = {
  pay: async ({ debit, bank }, orders) => {
    for (const order of (await debit())?.orders ?? []) orders.push(order) && (await bank(order));
  },
  wait: ({ debit }) => debit(),
  skip: () => {},
  type: ({ ok }, _, pick) => ok(`community payment 2 --paid-in ${5 + pick} --yes --again`),
  return: ({ bank }, orders, pick) =>
    orders.length > 0 && bank(orders.splice(pick % orders.length, 1)[0], true),
  reverse: ({ run }, _, pick) => run("books", "undo", `payment-${1 + (pick % 8)}.1`, "--yes"),
  cancelOrders: ({ run }, _, pick) => run("sepa", "cancel", `${1 + (pick % 8)}`, "--yes"),
  cancelBill: ({ run }, _, pick) => run("books", "undo", `bill-${1 + pick}`, "--yes"),
};

test("any sequence of payments, returns and corrections gives the items of all years", async () => {
  const names = fc.constantFrom("pay", "pay", "pay", ...Object.keys(ACTS));
  const months = fc.array(fc.tuple(names, fc.nat(20)), { minLength: 18, maxLength: 18 });
  const property = fc.property(months, (acts) =>
    withMonths(async (world) => {
      const orders = [];
      for (const [name, pick] of acts) {
        await world.billMonth();
        await ACTS[name](world, orders, pick);
        const faults = await world.faults();
        assert.equal(faults, [], `month ${world.month()}: ${faults}`);
      }
    }),
  );
  await fc.assert(property, {
    seed: propertySeed("closed records"),
    numRuns: 3,
    endOnFailure: true,
  });
});

test.run();
