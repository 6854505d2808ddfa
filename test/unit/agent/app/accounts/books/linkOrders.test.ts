/** Which payment belongs to a SEPA order, and which movement a return or a reversal undoes. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { linkOrders } from "../../../../../../agent/app/accounts/books/linkOrders.ts";
import { earliestDay, reversedBy } from "../../../../../../agent/app/accounts/books/movement.ts";
import { reversalOf } from "../../../../../support/accounts/inventedAccounting.ts";
import { movement, order, rowOf } from "../../../../../support/accounts/inventedBooks.ts";

const ORDER = order(1, 900);
const NAMED = { order: ORDER.endToEndId };
const paid = (day, cents = 900) => movement("payment", -cents, `2027-02-${day}`);
const back = (day, cents = 900) => movement("bounced", cents, `2027-02-${day}`);

const link = (orders, movements, bankRows = [], knownFromMs = 0) =>
  linkOrders({ orders, movements, bankRows, knownFromMs });
const stateOf = (one, ...input) => link([one], ...input).orders[0].state;
const paymentOf = (...input) => link([ORDER], ...input).orders[0].payment;
const pairs = (undone) => [...undone].map(([one, original]) => `${one.id} undoes ${original.id}`);

test("an order without a payment waits, unless it is cancelled or older than the known payments", () => {
  const { createdMs } = ORDER.batch;
  assert.equal(
    [stateOf(ORDER, [], [], createdMs), stateOf(ORDER, [], [], createdMs + 1)],
    ["waiting", "booked"],
  );
  const cancelled = { ...ORDER, isCancelled: true };
  assert.is(stateOf(cancelled, [paid(16)]), "cancelled");
  assert.is(stateOf(cancelled, [paid(16)], [rowOf(paid(16), NAMED)]), "booked");
});

test("a payment that names no order needs the order's kind and amount, and may not be older", () => {
  assert.is(stateOf(ORDER, [paid("03")]), "booked");
  for (const other of [paid("02"), paid(16, 901), { ...paid(16), kind: "credit" }])
    assert.is(stateOf(ORDER, [other]), "waiting");
  assert.equal(
    ["refund", "payment"].map((kind) => stateOf(order(1, -900), [movement(kind, 900, "2027-02-16")])),
    ["booked", "waiting"],
  );
});

test("an order takes the payment whose row names it, and otherwise the latest one", () => {
  const movements = [paid(10, 500), paid(10), paid(16)];
  assert.is(paymentOf(movements), movements[2]);
  assert.is(paymentOf(movements, [rowOf(paid(10), NAMED)]), movements[1]);
  assert.is(paymentOf(movements, [rowOf(paid(16), NAMED)]), movements[2]);
  assert.is(paymentOf(movements, [rowOf(paid(16))]), movements[2]);
  assert.is(paymentOf([paid(16)], [rowOf(paid(17), { order: "lost" })]).date, "2027-02-16");
});

test("a row that names one order leaves an equal payment to another order", () => {
  const orders = [ORDER, { ...ORDER, endToEndId: "RF2-D1-1" }];
  const linked = link(orders, [paid(16), paid(16)], [rowOf(paid(16), NAMED)]).orders;
  assert.equal(
    linked.map(({ state }) => state),
    ["booked", "booked"],
  );
});

test("a repeated order takes no payment that had come back by the day of its file", () => {
  const again = { ...ORDER, endToEndId: "RF1-D1-2" };
  assert.is(stateOf(again, [paid("03"), back("03")]), "waiting");
  assert.is(stateOf(ORDER, [paid("03"), back("03")]), "returned");
  assert.is(stateOf(again, [paid("03"), back("04")]), "returned");
  for (const other of [back("02"), back("03", 901), { ...back("03"), kind: "refund" }])
    assert.is(stateOf(again, [other, paid("03")]), "booked");
});

test("an order whose payment is reversed waits again", () => {
  const { orders, undone } = link([ORDER], [paid(16), reversalOf(paid(16))]);
  assert.equal([orders[0].state, pairs(undone)], ["waiting", ["02-16r undoes 02-16"]]);
});

test("a return that names an order undoes that order's payment, and only with the same amount", () => {
  const linked = (returned) =>
    link(
      [ORDER],
      [paid(10), paid(12), paid(13, 800), returned],
      [rowOf(paid(10), NAMED), rowOf(returned, { ...NAMED, cents: -returned.cents - 300, feeCents: 300 })],
    );
  assert.equal(pairs(linked(back(20)).undone), ["02-20 undoes 02-10"]);
  const { undone, orders } = linked(back(20, 800));
  assert.equal([pairs(undone), orders[0].state], [[], "returned"]);
  assert.equal(pairs(link([ORDER], [back(20)], [rowOf(back(20), NAMED)]).undone), []);
});

test("any other return undoes the latest earlier payment of its amount that is not undone yet", () => {
  const undone = (...movements) => pairs(link([], movements).undone);
  assert.equal(undone(paid(10), paid(12), paid(13, 800), back(12), back(14), back(15), paid(16)), [
    "02-12 undoes 02-12",
    "02-14 undoes 02-10",
  ]);
  const returnedPayout = movement("refund", -900, "2027-02-10");
  assert.equal(undone(returnedPayout, back(12)), []);
  assert.equal(undone(movement("refund", 900, "2027-02-09"), returnedPayout), ["02-10 undoes 02-09"]);
  assert.equal(undone(paid(10), movement("refund", 900, "2027-02-11")), []);
});

test("a reversal takes back the first payment with its account, day and amount", () => {
  const reversal = reversalOf(paid(16));
  const others = [
    { ...paid(16), account: "0002" },
    { ...paid(16), kind: "transfer" },
    { ...paid(16), text: "entry reversed" },
    paid(15),
    paid(16, 901),
  ];
  assert.is(reversedBy([...others, reversal]).size, 0);
  const twice = [{ ...paid(16), id: "first" }, reversal, { ...paid(16), id: "second" }];
  assert.equal(pairs(reversedBy(twice)), ["02-16r undoes first"]);
});

test("the earliest day of some payments ignores those without a day, and is today at the latest", () => {
  assert.is(earliestDay([paid(12), paid(10), { date: null }, paid(11)], "2027-02-20"), "2027-02-10");
  assert.is(earliestDay([paid(21)], "2027-02-20"), "2027-02-20");
});

test.run();
