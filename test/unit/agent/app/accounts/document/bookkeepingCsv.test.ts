/** The rows of the bookkeeping export. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { BillingError } from "../../../../../../agent/app/accounts/billingError.ts";
import { documentOf } from "../../../../../../agent/app/accounts/bills/documentOf.ts";
import { directionTotal } from "../../../../../../agent/app/accounts/document/billDocument.ts";
import {
  bookkeepingCsv,
  centsCell,
  replacedBills,
} from "../../../../../../agent/app/accounts/document/bookkeepingCsv.ts";
import { monthlyBill } from "../../../../../support/accounts/inventedBooks.ts";

const FEBRUARY = documentOf(monthlyBill(2, 0));
const billOf = (cents, more = {}) => ({
  ...FEBRUARY,
  taxes: [],
  totalCents: cents,
  dueCents: cents,
  ...more,
});
const TAXED = billOf(1_097, {
  taxes: [
    { percent: 19, netCents: 1_000, taxCents: 190 },
    { percent: 7, netCents: 100, taxCents: 7 },
    { percent: 10, netCents: -180, taxCents: -18, isSale: true },
  ],
  taxDetails: { status: "taxable", recipientNumber: "DE1" },
});

/** Returns the cells of the named columns for each row. */
function columnsOf(bills, names) {
  const [headings, ...rows] = bookkeepingCsv(bills, { "0001": {} }, ",")
    .trim()
    .split("\r\n")
    .map((line) => line.split(","));
  return rows.map((cells) =>
    names
      .split(",")
      .map((name) => cells[headings.indexOf(name)])
      .join(),
  );
}

test("a bill's row has its dates, its amounts and its terms of payment", () => {
  assert.equal(bookkeepingCsv([billOf(6_150)], { "0001": {} }, ";").split("\r\n"), [
    "\ufeffdate;from;until;number;type;replaces;account;name;net;tax rate;tax;gross;currency;due date;reference;direction;tax status;tax number",
    "2027-03-02;2027-02-01;2027-02-28;2;bill;;0001;Ada Specimen;61,50;0;0,00;61,50;EUR;2027-03-16;RF1;;;",
    "",
  ]);
});

test("bills are listed in the order of their numbers, and drafts are left out", () => {
  const bills = ["10", null, "9"].map((number) => billOf(1, { number }));
  assert.equal(columnsOf(bills, "number"), ["9", "10"]);
});

test("each direction and rate has a row, and a row without a rate holds what rounding leaves over", () => {
  // The three rates give 11.90 + 1.07 - 1.98 = 10.99, and the total is 10.97.
  assert.equal(columnsOf([TAXED], "net,tax rate,tax,gross,direction,tax status,tax number"), [
    "10.00,19,1.90,11.90,purchase,taxable,DE1",
    "1.00,7,0.07,1.07,purchase,taxable,DE1",
    "-1.80,10,-0.18,-1.98,sale,taxable,DE1",
    "-0.02,,0.00,-0.02,,taxable,DE1",
  ]);
  const oneRate = billOf(1_190, { taxes: TAXED.taxes.slice(0, 1) });
  assert.equal(columnsOf([oneRate], "net,tax rate,tax"), ["10.00,19,1.90"]);
});

test("purchases and sales are added up separately", () => {
  const totals = ["purchase", "sale"].map((direction) => {
    const { netCents, taxCents, grossCents } = directionTotal(TAXED, direction);
    return [netCents, taxCents, grossCents];
  });
  assert.equal(totals, [
    [1_100, 197, 1_297],
    [-180, -18, -198],
  ]);
});

test("a credit note has a negative total, leaves nothing to pay and has no due date", () => {
  const typeOf = (total, dueCents) => columnsOf([billOf(total, { dueCents })], "type,due date").join();
  assert.equal([typeOf(-1, -1), typeOf(-1, 0)], ["credit note,", "credit note,"]);
  assert.equal([typeOf(-1, 1), typeOf(0, 0)], ["bill,2027-03-16", "bill,2027-03-16"]);
});

test("a correction first reverses the replaced bill and the rounding of its balance, under the name on that bill", () => {
  const document = billOf(500, { balanceRoundingCents: 1, letter: { name: "Ben" } });
  const correction = billOf(400, {
    number: "3",
    replaces: { number: "2", document },
    balanceRoundingCents: -2,
  });
  assert.equal(columnsOf([correction], "number,type,replaces,name,net,tax rate,tax,gross"), [
    "3,reversal,2,Ben,-5.00,0,0.00,-5.00",
    "3,rounding,2,Ben,-0.01,,0.00,-0.01",
    "3,bill,2,Ada Specimen,4.00,0,0.00,4.00",
    "3,rounding,2,Ada Specimen,-0.02,,0.00,-0.02",
  ]);
});

test("the reversal of a lost bill and the house's own statement have rows without amounts", () => {
  const rowsOf = (more) => columnsOf([billOf(400, more)], "type,gross,reference");
  assert.equal(rowsOf({ replaces: { number: "1", document: null } }), ["reversal,,RF1", "bill,4.00,RF1"]);
  assert.equal(rowsOf({ isInternal: true }), ["internal,,"]);
});

test("an amount has the decimal places of its currency", () => {
  const figures = [0, 2, 3].map((digits) => centsCell(-1_230, { digits }).figure);
  assert.equal(figures, ["-1230", "-12.30", "-1.230"]);
});

test("the replaced bills are followed back to the first, or to one whose file is lost", async () => {
  const correction = (number, replaced) => ({ number, replaces: { number: replaced } });
  const stored = { 1: { number: "1", replaces: null }, 2: correction("2", "1"), 5: correction("5", "4") };
  const bill = async (number, { mayBeWaiting }) => {
    assert.ok(mayBeWaiting, "a replaced bill may still wait for its block");
    if (number in stored) return stored[number];
    throw new BillingError("BILL_FILE_LOST", {});
  };
  const bills = [correction("3", "2"), correction(null, "1"), correction("6", "5")];
  assert.equal(await replacedBills(bills, { bill }), [stored[2], stored[1], stored[5]]);
});

test.run();
