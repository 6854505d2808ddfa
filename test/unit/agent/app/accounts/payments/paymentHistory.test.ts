/** How earlier payments are recognised, and which of them a return undoes. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  inPostingOrder,
  reversiblePayments,
  unclaimedPayments,
} from "../../../../../../agent/app/accounts/payments/paymentHistory.ts";

const payment = (day, amount, more = {}) => {
  const date = new Date(Date.UTC(2026, 0, day)).toISOString().slice(0, 10);
  return { id: `${day}:${amount}`, account: "0001", date, amount: BigInt(amount), ...more };
};
const dateOf = (day) => payment(day, 0).date;

test("each earlier payment accounts for one row", () => {
  const unclaimed = unclaimedPayments([payment(9, 5), payment(9, 5), payment(9, 6, { account: "0002" })], []);
  const left = () => [unclaimed.amountsOn("0001", dateOf(9)), unclaimed.accountsWith(dateOf(9), 5n)];
  assert.equal(
    [unclaimed.claim(payment(9, 6)), unclaimed.claim(payment(9, 5)), left()],
    [false, true, [[5n], ["0001"]]],
  );
  assert.equal(
    [unclaimed.claim(payment(9, 5)), unclaimed.claim(payment(9, 5)), left()],
    [true, false, [[], []]],
  );
  assert.is(unclaimed.nearby(payment(9, 5)), null);
});

test("a payment is near within four days, or if it was typed up to 45 days after the bank's day", () => {
  const earlier = [payment(60, 5)];
  const near = (typed) => {
    const unclaimed = unclaimedPayments(earlier, typed);
    return [14, 15, 55, 56, 60, 64, 65].filter((day) => unclaimed.nearby(payment(day, 5)) === dateOf(60));
  };
  assert.equal(near([]), [56, 60, 64]);
  assert.equal(near(earlier), [15, 55, 56, 60, 64]);
  const typed = unclaimedPayments(earlier, earlier);
  typed.claim(payment(60, 5));
  assert.is(typed.nearby(payment(30, 5)), null);
});

test("a part of a collective booking is near any equal payment between its order and itself", () => {
  const unclaimed = unclaimedPayments([payment(19, 6), payment(20, 5)], []);
  const near = (day, orderedOn) => unclaimed.nearby(payment(day, 5), dateOf(orderedOn));
  assert.equal(
    [near(30, 10), near(30, 20), near(30, 21), near(12, 10)],
    [dateOf(20), dateOf(20), null, null],
  );
});

test("a return undoes the latest payment in its range that is not later and not returned", () => {
  const reversible = reversiblePayments([payment(5, 50), payment(3, 40), payment(1, 50), payment(9, 60)]);
  const latest = (day, ...range) => reversible.latest("0001", dateOf(day), ...range.map(BigInt))?.id ?? null;
  assert.equal([latest(5, 50), latest(4, 50), latest(8, 60), latest(9, 45)], ["5:50", "1:50", null, null]);
  assert.equal(
    [latest(9, 40, 50), latest(4, 40, 50), latest(9, 40, 49), latest(4, 41, 60)],
    ["5:50", "3:40", "3:40", "1:50"],
  );
  reversible.add(payment(2, 50));
  assert.equal([latest(9, 50), latest(4, 50)], ["5:50", "2:50"]);
  reversible.add(payment(2, -50));
  reversible.add(payment(8, -60));
  assert.equal([latest(9, 50), latest(4, 50), latest(9, 60)], ["5:50", "1:50", "9:60"]);
  reversible.add(payment(1, -50));
  assert.is(latest(4, 50), null);
});

test("a payout can come back once, from its day on", () => {
  const reversible = reversiblePayments([payment(5, -30, { kind: "refund" }), payment(5, -40)]);
  const canReturn = (day, amount) => reversible.hasPayout(payment(day, amount));
  assert.equal([canReturn(5, 30), canReturn(4, 30), canReturn(5, 40)], [true, false, false]);
  reversible.add(payment(4, 30));
  assert.is(canReturn(6, 30), true);
  reversible.add(payment(6, 30));
  assert.is(canReturn(6, 30), false);
});

test("within a day, money comes in, goes out, and then comes back", () => {
  const ordered = [
    payment(1, -1),
    payment(2, 1),
    payment(2, -2),
    payment(2, 3, { kind: "refund" }),
    payment(3, 1),
  ];
  for (const order of [
    [4, 3, 2, 1, 0],
    [2, 0, 4, 1, 3],
    [0, 1, 2, 3, 4],
  ])
    assert.equal(order.map((at) => ordered[at]).sort(inPostingOrder), ordered);
});

test.run();
