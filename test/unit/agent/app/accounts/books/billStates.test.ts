/** What a household is told about each of its bills. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  billStateOf,
  isCreditSettled,
  isPaidInFull,
  newestBill,
  overdueItems,
  transferCents,
} from "../../../../../../agent/app/accounts/books/billStates.ts";
import { historyOf, monthlyBill, movement, order } from "../../../../../support/accounts/inventedBooks.ts";

const JANUARY = monthlyBill(1, 1_000);
const FEBRUARY = monthlyBill(2, 2_000, { openingCents: 1_000 });
const booksOf = (...input) => historyOf(...input).open;
const stateOf = (books, number, hasMandate = false) => Object.values(billStateOf(books, number, hasMandate));

test("a bill is open until payments clear it, the oldest first", () => {
  const books = booksOf(
    [JANUARY, FEBRUARY],
    [movement("payment", -400, "2027-03-05"), movement("payment", -900, "2027-03-07")],
  );
  assert.equal(stateOf(books, 1), ["settled", "2027-03-07", 0]);
  assert.equal(stateOf(books, 2), ["open", "2027-03-02", 1_700]);
  assert.equal(
    [isPaidInFull(books, 1), isPaidInFull(books, 2), transferCents(books, false)],
    [true, false, 1_700],
  );
});

test("a bill that an advance has paid is settled on its own date", () => {
  const advance = movement("payment", -1_500, "2027-01-10");
  const books = booksOf([monthlyBill(1, 1_000, { payments: [advance] })], [advance]);
  assert.equal([stateOf(books, 1), transferCents(books, false)], [["settled", "2027-02-02", 0], 0]);
});

test("a payment that a later bill lists counts once, although an equal one is in the opening balance", () => {
  const [early, late] = [5, 25].map((height) => movement("payment", -400, "2027-01-10", { height }));
  const bills = [monthlyBill(2, 1_000), monthlyBill(3, 0, { openingCents: 1_000, payments: [late] })];
  assert.is(transferCents(booksOf(bills, [early, late]), false), 600);
});

test("nothing is claimed while the payments are not all known", () => {
  const books = { ...booksOf([JANUARY]), isComplete: false };
  assert.equal([stateOf(books, 1), transferCents(books, false)], [["unknown", null, 0], 0]);
  assert.equal(stateOf(booksOf([]), 1), ["unknown", null, 0]);
});

test("a bill that is too old to be listed is settled once nothing is brought forward", () => {
  assert.equal(stateOf(booksOf([FEBRUARY]), 1), ["carried-forward", null, 0]);
  assert.equal(stateOf(booksOf([FEBRUARY], [movement("payment", -1_000, "2027-03-05")]), 1), [
    "settled",
    null,
    0,
  ]);
  assert.not(isPaidInFull(booksOf([monthlyBill(2, 0, { openingCents: 1_000 })]), 2));
});

test("a waiting order covers its own bill and the earlier ones", () => {
  const books = (...orders) => booksOf([JANUARY, FEBRUARY], [], { orders });
  const first = books(order(1, 1_000));
  assert.equal(
    [stateOf(first, 1), stateOf(first, 2)[0], transferCents(first, false)],
    [["ordered", "2027-02-16", 1_000], "open", 2_000],
  );
  assert.equal(stateOf(books(order(2, 3_000)), 1), ["ordered", "2027-03-16", 1_000]);
  for (const other of [order(2, -3_000), order(2, 3_000, { isCancelled: true })])
    assert.equal([stateOf(books(other), 2)[0], transferCents(books(other), false)], ["open", 3_000]);
  const credit = (...orders) => stateOf(booksOf([monthlyBill(1, -500)], [], { orders }), 1, true);
  assert.equal(
    [credit(), credit(order(1, -500))],
    [
      ["open", "2027-02-02", -500],
      ["ordered", "2027-02-16", -500],
    ],
  );
});

test("a bill that announces a debit needs no transfer, unless the bank has returned its own debit", () => {
  assert.equal(
    [stateOf(booksOf([JANUARY]), 1, true), transferCents(booksOf([JANUARY]), true)],
    [["ordered", null, 1_000], 0],
  );
  assert.is(transferCents(booksOf([monthlyBill(1, 1_000, { terms: undefined })]), true), 1_000);
  const debit = movement("payment", -1_000, "2027-02-16");
  const returned = [debit, movement("bounced", 1_000, "2027-02-20")];
  const orders = [order(1, 1_000)];
  assert.is(transferCents(booksOf([JANUARY], returned, { orders }), true), 1_000);
  const next = monthlyBill(2, 2_000, { openingCents: 1_000, payments: returned });
  assert.is(transferCents(booksOf([JANUARY, next], returned, { orders }), true), 0);
  assert.is(
    stateOf(booksOf([JANUARY], [], { orders: [order(1, 1_000, { isCancelled: true })] }), 1, true)[0],
    "ordered",
  );
  assert.is(newestBill([{ number: 9 }, { number: 10 }, { number: null }]).number, 10);
});

test("an item is overdue from the day after its due date, unless a debit will collect it", () => {
  const overdue = (books, today, hasMandate = false) =>
    overdueItems(books, hasMandate, today).map(({ id }) => id);
  const both = booksOf([JANUARY, FEBRUARY]);
  assert.equal(
    [overdue(both, "2027-03-16"), overdue(both, "2027-03-17")],
    [["bill-1"], ["bill-1", "bill-2"]],
  );
  assert.equal(overdue(both, "2027-03-17", true), []);
  assert.equal(
    [overdue(booksOf([FEBRUARY]), "2027-03-16"), overdue(booksOf([FEBRUARY]), "2027-03-17")],
    [[], ["brought-forward", "bill-2"]],
  );
  const settled = [movement("payment", -1_000, "2027-02-05"), movement("transfer", 300, "2027-02-06")];
  assert.equal(overdue(booksOf([JANUARY], settled), "2027-03-17"), []);
});

test("a payout of too much is due with the bill that shows it, and not with an older one", () => {
  const payout = movement("refund", 700, "2027-02-10");
  const bills = [monthlyBill(1, -500), monthlyBill(2, 0, { openingCents: -500, payments: [payout] })];
  const overdue = (today) => overdueItems(booksOf(bills, [payout]), false, today).map(({ id }) => id);
  assert.equal([overdue("2027-03-16"), overdue("2027-03-17")], [[], ["refund-02-10"]]);
});

test("a bill is settled on the day of its own last payment, whatever is recorded later", () => {
  const books = booksOf(
    [JANUARY],
    [movement("payment", -1_000, "2027-02-05"), movement("transfer", 300, "2027-02-09")],
  );
  assert.equal([stateOf(books, 1), isPaidInFull(books, 1)], [["settled", "2027-02-05", 0], true]);
});

test("one cent that is brought forward keeps a bill from being paid in full, and is overdue until it is paid", () => {
  const bills = [monthlyBill(1, 0, { openingCents: 1 })];
  const paid = booksOf(bills, [movement("payment", -1, "2027-02-05")]);
  assert.equal(
    [booksOf(bills), paid].map((books) => [
      isPaidInFull(books, 1),
      overdueItems(books, false, "2027-02-17").length,
    ]),
    [
      [false, 1],
      [true, 0],
    ],
  );
});

test("a credit note that is not paid out yet is not paid in full", () => {
  assert.not(isPaidInFull(booksOf([monthlyBill(1, -500)]), 1));
});

test("a credit is settled once all of it is paid out, or set off against a later bill", () => {
  const credit = monthlyBill(1, -555);
  const cases = [
    booksOf([credit]),
    booksOf([credit], [movement("refund", 500, "2027-02-05")]),
    booksOf([credit], [movement("refund", 555, "2027-02-05")]),
    booksOf([credit, monthlyBill(2, 2_000, { openingCents: -555 })]),
  ];
  assert.equal(
    cases.map((books) => isCreditSettled(books, 1)),
    [false, false, true, true],
  );
});

test.run();
