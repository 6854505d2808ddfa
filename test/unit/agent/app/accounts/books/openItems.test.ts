import * as fc from "fast-check";
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { Bill } from "../../../../../../agent/api/printed/bills.ts";
import { centsOf } from "../../../../../../agent/app/accounts/bills/figures.ts";
import { linkOrders } from "../../../../../../agent/app/accounts/books/linkOrders.ts";
import type { Movement } from "../../../../../../agent/app/accounts/books/movement.ts";
import { openItemsOf, openSum } from "../../../../../../agent/app/accounts/books/openItems.ts";
import { centsIn, openCents } from "../../../../../../agent/app/accounts/document/billDocument.ts";
import type { RecordedOrder } from "../../../../../../agent/app/accounts/sepa/batchFiles.ts";
import { withBankRows } from "../../../../../../agent/config/stored/bankRowsFiles.ts";
import * as invented from "../../../../../support/accounts/inventedBooks.ts";
import { propertySeed } from "../../../../../support/runner/propertySeed.ts";

const TERMS = { settings: { changes: [] }, round: centsOf, today: "2027-03-01", digits: 2 };
const END_MS = Date.parse("2027-02-01");

const movement = (kind: Movement["kind"], cents: number, date = "2027-02-02"): Movement => ({
  id: `${kind} ${cents} ${date}`,
  account: "0001",
  kind,
  date,
  height: 0,
  atMs: Date.parse(date),
  amount: BigInt(cents) * 10_000n,
});
const order = (endToEndId: string, kind = "debit") =>
  ({
    endToEndId,
    cents: 1_000,
    isCancelled: false,
    batch: { kind, createdOn: "2027-02-01", createdMs: END_MS },
  }) as RecordedOrder;
const row = (order: string | null, cents: number, date = "2027-02-02") => ({
  date,
  cents,
  feeCents: 0,
  account: "0001",
  order,
});
const linked = (orders: RecordedOrder[], movements: Movement[], bankRows: ReturnType<typeof row>[]) =>
  linkOrders({ orders, movements, bankRows, knownFromMs: 0 }).orders;

test("a bill stays open after a credit note that was paid out without an order", () => {
  const payout = invented.movement("refund", 100, "2027-02-10");
  const bills = [
    invented.monthlyBill(1, -100),
    invented.monthlyBill(2, 30, { openingCents: -100, payments: [payout] }),
  ];
  const { items } = invented.historyOf(bills, [payout]).open;
  assert.equal(
    items.flatMap(({ id, openCents }) => (openCents === 0 ? [] : `${id} ${openCents}`)),
    ["bill-2 30"],
  );
});

test("a payment or a payout that is reversed and recorded again leaves the amounts of the next order as they were", () => {
  for (const [kind, sign] of [
    ["payment", 1],
    ["refund", -1],
  ]) {
    const original = invented.movement(kind, -100 * sign, "2027-02-10");
    const later = (id, more) => ({ ...original, id, atMs: Date.parse("2027-03-05"), ...more });
    const reversal = (id) => later(id, { kind: "bounced", amount: -original.amount, text: "entry reversed" });
    const amountsAfter = (cents, ...since) => {
      const second = invented.monthlyBill(2, cents, { openingCents: 100 * sign, payments: [original] });
      const bills = [invented.monthlyBill(1, 100 * sign), second];
      const { billedCents, returnedCents } = invented.historyOf(bills, [original, ...since]).open;
      return [billedCents, returnedCents];
    };
    const again = [reversal("a"), later("b")];
    for (const cents of [30, -30]) {
      assert.equal(amountsAfter(cents, ...again), [cents, 0]);
      assert.equal(amountsAfter(cents, ...again, reversal("c"), later("d")), [cents, 0]);
      assert.equal(amountsAfter(cents, ...again, reversal("c")), [cents + 100 * sign, 100 * sign]);
    }
  }
});

test("the open items add up to the balance, and what is collected equals what the bill asks for", async () => {
  const since = fc.array(fc.tuple(fc.boolean(), fc.integer({ min: 1, max: 30 })), { maxLength: 4 });
  const property = fc.property(fc.integer({ min: -30, max: 30 }), since, (dueCents, drawn) => {
    const movements = drawn.map(([isIn, cents]) =>
      isIn ? movement("payment", -cents) : movement("refund", cents),
    );
    const paymentsSince = movements.map(({ kind, atMs, amount }) => ({
      kind,
      atMs,
      cents: centsOf(amount, TERMS),
    }));
    const figures = {
      fromMs: 0,
      toMs: END_MS,
      openingCents: 0,
      totalCents: dueCents,
      dueCents,
      payments: [],
    };
    const style = { timeZone: "UTC", digits: 2 };
    const bill = {
      number: 1,
      issuedMs: END_MS,
      ledger: { height: 0 },
      style,
      figures,
      paymentsSince,
    } as unknown as Bill;
    const records = { account: "0001", bills: [bill], movements, orders: [], bankRows: [], knownFromMs: 0 };
    const { items, billedCents } = openItemsOf(records, TERMS);
    assert.ok(openSum(items) === dueCents + centsIn(paymentsSince));
    assert.ok(billedCents === openCents({ dueCents, paymentsSince }));
  });
  await fc.assert(property, { seed: propertySeed("open items"), numRuns: 2_000 });
});

test("bills that were paid in a former currency leave no cent open in the new one", () => {
  const movements = [movement("payment", -137_612), movement("payment", -63_560, "2027-02-11")];
  const figures = {
    fromMs: 0,
    toMs: END_MS,
    openingCents: 0,
    totalCents: 201_172,
    dueCents: 201_172,
    payments: [],
  };
  const style = { timeZone: "UTC", digits: 2, currency: "CZK" };
  const bills = [{ number: 1, issuedMs: END_MS, ledger: { height: 0 }, style, figures } as unknown as Bill];
  const changes = [{ from: "2027-03-01", formerCurrency: "CZK", exchangeRate: "25" }];
  const records = { account: "0001", bills, movements, orders: [], bankRows: [], knownFromMs: 0 };
  const { items, billedCents } = openItemsOf(records, { ...TERMS, settings: { changes } });
  assert.equal([items.map(({ cents }) => cents), billedCents], [[8_047, -5_505, -2_542], 0]);
});

test("a payment that came back on the day of a new order is not that order's payment", () => {
  const movements = [movement("payment", -1_000, "2027-02-01"), movement("bounced", 1_000, "2027-02-01")];
  assert.is(linked([order("retry")], movements, [])[0]?.state, "waiting");
});

test("the payment of an order in a lost file does not count for a new order of the same amount", () => {
  const orders = linked([order("new")], [movement("payment", -1_000)], [row("lost", 1_000)]);
  assert.is(orders[0]?.state, "waiting");
});

test("the end-to-end id decides which of two equal orders was executed and returned", () => {
  const movements = [movement("payment", -1_000), movement("bounced", 1_000, "2027-02-09")];
  const rows = [row("old", 1_000), { ...row("old", -1_300, "2027-02-09"), feeCents: 300 }];
  const states = (known: typeof rows) =>
    linked([order("old"), order("new")], movements, known).map(({ state }) => state);
  assert.equal(states(rows), ["returned", "waiting"]);
  assert.equal(states([]), ["waiting", "returned"]);
});

test("a payout that comes back is not taken for the payment of the repeated order", () => {
  const movements = [movement("refund", 1_000), movement("refund", -1_000)];
  const orders = linked([order("first", "payout"), order("again", "payout")], movements, [
    row("first", -1_000),
  ]);
  assert.equal(
    orders.map(({ state }) => state),
    ["returned", "waiting"],
  );
});

test("overlapping statements store each row once, with the most that any of them says", () => {
  const unknown = { ...row(null, 500), account: null };
  const first = [unknown, unknown, row("one", 1_000)];
  const later = [row(null, 1_000), unknown, row(null, 500), row(null, 500, "2028-01-01")];
  assert.equal([first, first, later].reduce(withBankRows, []), [
    unknown,
    row(null, 500),
    row("one", 1_000),
    row(null, 500, "2028-01-01"),
  ]);
});

const { monthlyBill, movement: moved } = invented;
const JANUARY = monthlyBill(1, 1_000);
const DEBIT = moved("payment", -1_000, "2027-02-16");
const booksOf = (...input) => invented.historyOf(...input).open;
const listOf = (...input) => booksOf(...input).items.map(({ id, cents }) => `${id} ${cents}`);
const openOf = (...input) =>
  booksOf(...input).items.flatMap(({ id, openCents }) => (openCents === 0 ? [] : `${id} ${openCents}`));

test("a bill and the payment of its order name each other", () => {
  const [bill, payment] = booksOf([JANUARY], [DEBIT], { orders: [invented.order(1, 1_000)] }).items;
  assert.equal(bill, {
    id: "bill-1",
    kind: "bill",
    bill: 1,
    date: "2027-02-02",
    dueDate: "2027-02-16",
    order: null,
    cents: 1_000,
    openCents: 0,
    isBilled: true,
    clearedBy: [{ id: "payment-02-16", cents: 1_000 }],
  });
  assert.equal(payment, {
    id: "payment-02-16",
    kind: "payment",
    bill: null,
    date: DEBIT.date,
    dueDate: null,
    order: "RF1-D1-1",
    cents: -1_000,
    openCents: 0,
    isBilled: false,
    clearedBy: [{ id: "bill-1", cents: 1_000 }],
  });
});

test("a negative total is a credit note, only a positive one is due, and a cancellation is marked", () => {
  const itemOf = (...input) => booksOf([monthlyBill(1, ...input)]).items[0];
  assert.equal(
    [-1, 0, 1].map((cents) => `${itemOf(cents).kind} ${itemOf(cents).dueDate}`),
    ["credit-note null", "bill null", "bill 2027-02-16"],
  );
  assert.is(itemOf(0, { cancels: 7 }).isReversal, true);
  assert.equal(listOf([monthlyBill(1, 50, { figures: { balanceRoundingCents: 1, dueCents: 51 } })]), [
    "bill-1 51",
  ]);
});

test("a return clears the payment that it undoes, and opens the bill again", () => {
  const movements = [moved("payment", -300, "2027-02-05"), DEBIT, moved("bounced", 1_000, "2027-02-20")];
  const { items, billedCents, returnedCents } = booksOf([JANUARY], movements, {
    orders: [invented.order(1, 1_000)],
  });
  assert.equal(
    items.map(({ openCents, order, clearedBy }) => [openCents, order, ...clearedBy.map(({ id }) => id)]),
    [
      [700, null, "payment-02-05"],
      [0, null, "bill-1"],
      [0, "RF1-D1-1", "bounced-02-20"],
      [0, "RF1-D1-1", "payment-02-16"],
    ],
  );
  assert.equal([billedCents, returnedCents], [700, 1_000]);
});

test("the payment of an order clears the order's bill, and any other payment the oldest bill", () => {
  const paid = moved("payment", -700, "2027-03-16");
  const bills = [
    JANUARY,
    monthlyBill(2, 700, { openingCents: 1_000 }),
    monthlyBill(3, 0, { openingCents: 1_700, payments: [paid] }),
  ];
  assert.equal(openOf(bills, [paid], { orders: [invented.order(2, 700)] }), ["bill-1 1000"]);
  assert.equal(openOf(bills, [paid]), ["bill-1 300", "bill-2 700"]);
});

test("a debit of more than a credit note has left to pay waits for the next bill", () => {
  const bills = [monthlyBill(1, -300), monthlyBill(2, 1_000, { openingCents: -300 })];
  const input = [bills, [moved("payment", -1_000, "2027-03-16")], { orders: [invented.order(2, 1_000)] }];
  assert.equal([openOf(...input), booksOf(...input).billedCents], [["payment-03-16 -300"], 0]);
});

test("a payment clears a transfer within the period before the period's bill, and a later transfer after it", () => {
  const payments = [moved("transfer", 300, "2027-01-10"), moved("payment", -400, "2027-01-20")];
  assert.equal(openOf([monthlyBill(1, 1_000, { payments })], payments), ["bill-1 900"]);
  const later = [moved("transfer", 300, "2027-02-04"), moved("bounced", 50, "2027-02-05"), DEBIT];
  assert.equal(openOf([JANUARY], later), ["transfer-02-04 300", "bounced-02-05 50"]);
  assert.equal(openOf([monthlyBill(1, 950)], later), ["transfer-02-04 300"]);
});

test("a refund pays out a credit or takes back a payment, and is never collected", () => {
  const refund = moved("refund", 800, "2027-02-20");
  const credit = monthlyBill(1, -500);
  assert.equal(
    [openOf([credit], [refund]), booksOf([credit], [refund]).billedCents],
    [["refund-02-20 300"], 0],
  );
  assert.equal(openOf([JANUARY], [DEBIT, refund]), ["bill-1 800"]);
  const charges = [moved("transfer", 200, "2027-02-04"), moved("bounced", 300, "2027-02-05")];
  assert.equal(openOf([credit], [...charges, refund]), [
    "transfer-02-04 200",
    "bounced-02-05 300",
    "refund-02-20 300",
  ]);
});

test("a charge after the period is collected only if the bill shows it, also if its block came later", () => {
  const transfer = moved("transfer", 300, "2027-02-01");
  const billed = (paymentsSince, movements) =>
    booksOf([monthlyBill(1, 1_000, { paymentsSince })], movements).billedCents;
  const delayed = { ...transfer, id: "delayed", atMs: transfer.atMs + 1 };
  assert.equal(
    [
      billed([], [transfer]),
      billed([transfer], [transfer, delayed]),
      billed([transfer, transfer], [transfer, delayed]),
    ],
    [1_000, 1_300, 1_600],
  );
  for (const other of [{ kind: "credit" }, { cents: 301 }, { atMs: delayed.atMs }])
    assert.is(billed([{ ...transfer, ...other }], [transfer]), 1_000);
});

test("a return or a reversal counts as returned only if the newest bill had counted the payment alone", () => {
  const returned = (movements, more = {}) => booksOf([monthlyBill(1, 1_000, more)], movements).returnedCents;
  const back = moved("bounced", 1_000, DEBIT.date);
  const reversal = { ...back, text: "entry reversed" };
  const early = moved("payment", -1_000, "2027-01-10");
  const earlyBack = moved("bounced", 1_000, "2027-01-12");
  assert.is(returned([DEBIT, back], { paymentsSince: [DEBIT, back] }), 0);
  assert.is(returned([early, earlyBack], { payments: [early, earlyBack] }), 0);
  assert.is(returned([DEBIT, reversal]), 0);
  assert.is(returned([DEBIT, reversal], { paymentsSince: [DEBIT] }), 1_000);
  assert.is(returned([early, { ...reversal, date: early.date }], { payments: [early] }), 1_000);
  assert.is(returned([reversal]), 1_000);
  assert.is(booksOf([], [reversal]).items[0].isReversal, true);
});

test("a payment before the oldest bill is listed only if it was recorded or returned since", () => {
  const old = moved("payment", -400, "2027-01-10");
  const bills = [monthlyBill(2, 700)];
  assert.equal(listOf(bills, [old, moved("bounced", 400, "2027-01-31")]), ["bill-2 700"]);
  assert.equal(listOf(bills, [{ ...old, height: 99 }]), ["payment-01-10 -400", "bill-2 700"]);
  assert.equal(listOf(bills, [old, moved("bounced", 400, "2027-03-05")]), [
    "payment-01-10 -400",
    "brought-forward 400",
    "bill-2 700",
    "bounced-03-05 400",
  ]);
  const first = moved("payment", -400, "2027-02-01");
  const offLedger = moved("transfer", 9, "2027-02-10", { text: "Billed outside the ledger" });
  assert.equal(listOf([monthlyBill(2, 700, { payments: [first] })], [first, offLedger]), [
    "payment-02-01 -400",
    "bill-2 700",
  ]);
});

test("payments that only a bill still lists, and stored older items, are not brought forward", () => {
  const payments = [moved("payment", -100, "2027-02-05"), moved("payment", -50, "2027-02-06")];
  const older = { id: "bill-1", bill: 1, date: "2027-01-02", cents: 400, openCents: 400, clearedBy: [] };
  const input = [[monthlyBill(2, 700, { openingCents: 400, payments })], [], { olderItems: [older] }];
  assert.equal(listOf(...input), ["bill-1 400", "payment-2.1 -100", "payment-2.2 -50", "bill-2 700"]);
  assert.equal(openOf(...input), ["bill-1 250", "bill-2 700"]);
});

test("a credit note that a bill has used up is not paid out by a later refund", () => {
  const bills = [JANUARY, monthlyBill(2, -300, { openingCents: 1_000 })];
  assert.equal(openOf(bills, [moved("refund", 300, "2027-03-05")]), ["bill-1 700", "refund-03-05 300"]);
});

test.run();
