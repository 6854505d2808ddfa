import fc from "fast-check";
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

test("what stays open is the newest debt or credit, be it a document or a payment", () => {
  const openOf = (sign, kind) => {
    const paid = invented.movement(kind, -100 * sign, "2027-02-10");
    const bills = [
      invented.monthlyBill(1, 100 * sign),
      invented.monthlyBill(2, 0, { openingCents: 100 * sign, payments: [paid] }),
      invented.monthlyBill(3, -30 * sign),
    ];
    const { items } = invented.historyOf(bills, [paid]).open;
    return items.flatMap(({ id, openCents }) => (openCents === 0 ? [] : `${id} ${openCents}`));
  };
  assert.equal([openOf(1, "payment"), openOf(-1, "refund")], [["bill-3 -30"], ["bill-3 30"]]);
});

test("the open items add up to the balance, and what is collected equals what the bill asks for", () => {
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
  fc.assert(property, { seed: propertySeed("open items"), numRuns: 2_000 });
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

test.run();
