/** Rows that refer to a recorded SEPA file. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { SepaBatch } from "../../../../../../agent/api/printed/sepa.ts";
import { EMPTY_ROW } from "../../../../../../agent/app/accounts/bank/statement.ts";
import { orderRows } from "../../../../../../agent/app/accounts/payments/orderRows.ts";
import { csvOf, outcomes, paid, planOf, referenceOf } from "../../../../../support/accounts/bankFiles.ts";

const ID = "DEBITS-1-20261201-080000";
const idOf = (account: string) => `${referenceOf(account)}-D1-1`;
const order = (account: string, cents: number, day: number) => ({
  account,
  cents,
  date: `2026-12-${day}`,
  endToEndId: idOf(account),
  text: referenceOf(account),
  party: { name: "" },
  mandate: {},
});
const ORDERS = [order("0001", 1_000, 15), order("0005", 2_000, 15), order("0006", 3_000, 22)];
const recorded = (cancelled = "") => {
  const orders = ORDERS.map((one) => ({ ...one, isCancelled: one.account === cancelled }));
  return { batches: [{ id: ID, kind: "debit", createdOn: "2026-12-01", orders } as SepaBatch] };
};
const sum = (day: string, amount = "30,00") => `23;;KREF+${ID}${day};${amount}`;
const FIRST_DAY = ["payment 0001 10", "payment 0005 20"];
const ASKED = "question collective-booking";

test("a sum is split into the orders that its id names", () => {
  assert.equal(outcomes(csvOf(sum("-1"), sum("-2")), recorded()), [...FIRST_DAY, "payment 0006 30"]);
  assert.equal(outcomes(csvOf(sum("", "60,00")), recorded()), [...FIRST_DAY, "payment 0006 30"]);
  assert.equal(outcomes(csvOf(sum("-1", "20,00")), recorded("0001")), ["payment 0005 20"]);
});

test("a sum with cancelled orders, a reversed sum and another amount are questions", () => {
  const both = [`${ASKED} 0001`, `${ASKED} 0005`];
  assert.equal(outcomes(csvOf(sum("-1")), recorded("0001")), both);
  assert.equal(outcomes(csvOf(sum("-1", "-30,00")), recorded()), both);
  assert.equal(outcomes(csvOf(sum("-1", "29,50")), recorded()), [ASKED]);
});

test("a row is not split by its amount alone, or if it names a payer", () => {
  const file = csvOf("15;;Grant;30,00", sum("-2").replace(";;", ";Jörg Müller;"));
  assert.equal(outcomes(file, recorded()), ["skipped no-account", "question name-only 0001"]);
});

test("a sum books nothing twice that was answered, entered by hand or listed beside it", () => {
  const file = csvOf(sum("-2"));
  const keptAnswers = { [planOf(file).rows[0]!.id]: "skip" };
  assert.equal(outcomes(file, { ...recorded(), keptAnswers }), ["skipped answer"]);
  const earlier = [paid("0006", 15, 30)];
  assert.equal(outcomes(file, { ...recorded(), earlier }), ["question possible-duplicate 0006"]);
  assert.equal(outcomes(csvOf(sum("-2"), `23;;${idOf("0006")};30,00`), recorded()), [
    ASKED,
    "payment 0006 30",
  ]);
});

test("a return reverses the debit that it names, and a high fee is a question", () => {
  const terms = { ...recorded(), earlier: [paid("0006", 15, 30), paid("0006", 16, 40)] };
  assert.equal(outcomes(csvOf(`23;;${idOf("0006")};-43,00`), terms), ["bounced 0006 -30 fee 13"]);
  const file = csvOf(`23;;${idOf("0006")};-46,00`);
  assert.equal(outcomes(file, terms), ["question return-with-fee 0006"]);
  const answers = { [planOf(file).rows[0]!.id]: "0006" };
  assert.equal(outcomes(file, { ...terms, answers }), ["bounced 0006 -30 fee 16"]);
});

test("a row that names its order takes the order's amount as the original one only if it returns a debit", () => {
  const completed = (amount, changes = {}, row = {}) => {
    const batches = [{ orders: [{ ...ORDERS[0], ...changes }] }];
    const [{ originalAmount, doubt }] = orderRows(batches, [])(
      { ...EMPTY_ROW, details: idOf("0001"), amount, ...row },
      true,
    );
    return [originalAmount, doubt];
  };
  assert.equal(completed(-10_000_000n), [10_000_000n, undefined]);
  assert.equal(completed(-25_000_000n), [10_000_000n, undefined]);
  assert.equal(completed(-9_990_000n), [null, undefined]);
  assert.equal(completed(-10_000_000n, { mandate: null }), [null, undefined]);
  assert.equal(completed(-12_000_000n, {}, { originalAmount: 11_000_000n }), [11_000_000n, undefined]);
});

test("a sum is not split without a date, or for a day that its file does not have", () => {
  const parts = (row) =>
    orderRows(recorded().batches, [])({ ...EMPTY_ROW, batchIds: ID, amount: 60_000_000n, ...row }, true);
  assert.is(parts({ date: null }).length, 1);
  assert.is(parts({ date: "2026-12-23", batchIds: `${ID}-3`, amount: 0n }).length, 1);
});

test("the days of a file that was sent after a cancellation are counted without the cancelled orders", () => {
  const [batch] = recorded().batches;
  const orders = ORDERS.map((one) => ({ ...one, isCancelled: one.account !== "0006" }));
  assert.equal(outcomes(csvOf(sum("-1", "30,00")), { batches: [{ ...batch, orders: orders.slice(1) }] }), [
    `${ASKED} 0006`,
  ]);
});

test("each part of a sum that the bank marks as a return is in doubt", () => {
  const row = { ...EMPTY_ROW, date: "2026-12-23", batchIds: `${ID}-2`, amount: 30_000_000n, isReturn: true };
  assert.is(orderRows(recorded().batches, [])(row, true)[0].doubt, "collective-booking");
});

test("a payout is recognised by its order even if the credit note has changed since", () => {
  const orders = [{ ...ORDERS[0], mandate: null }];
  const terms = { batches: [{ id: ID, kind: "payout", createdOn: "2026-12-01", orders }] };
  assert.equal(outcomes(csvOf(`23;;${idOf("0001")};-10`), terms), ["refund 0001 -10"]);
  assert.equal(outcomes(csvOf(`23;;${idOf("0001")};-11`), terms), ["question money-out 0001"]);
  assert.equal(outcomes(csvOf(sum("", "-10")), terms), ["refund 0001 -10"]);
});

test("a stored row names its order only if it is booked to that order's account", () => {
  const file = csvOf(`23;;${idOf("0006")};-33`);
  const stored = (answer) => {
    const answers = { [planOf(file).rows[0]!.id]: answer };
    const [{ order, feeCents, unknownOrder }] = planOf(file, { ...recorded(), answers }).bankRows;
    return [order, feeCents, unknownOrder];
  };
  assert.equal(stored("0006"), [idOf("0006"), 300, undefined]);
  assert.equal(stored("0001"), [null, 300, undefined]);
  assert.equal(stored("skip"), [null, 0, undefined]);
});

test.run();
