/** What edso reads from an account's bills and payments: its items, its history, and what the ledger lacks. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { ONLY_OPEN } from "../../../../../../agent/app/accounts/books/accountRecords.ts";
import { asPayment, dayOf, unlistedMovements } from "../../../../../../agent/app/accounts/books/movement.ts";
import { unpostedAfter, unpostedAmounts } from "../../../../../../agent/app/accounts/books/offLedger.ts";
import {
  accountItemsViews,
  readBooks,
  readOpenBooks,
} from "../../../../../../agent/app/accounts/books/readBooks.ts";
import { openingGaps, readHistory } from "../../../../../../agent/app/accounts/books/readHistory.ts";
import { adjustmentOf, withAccounting } from "../../../../../support/accounts/inventedAccounting.ts";
import {
  ITEM_TERMS,
  monthlyBill,
  movement,
  order,
  settingsOf,
} from "../../../../../support/accounts/inventedBooks.ts";

const JANUARY = monthlyBill(1, 1_000);
const CROWNS = { style: { ...JANUARY.style, currency: "CZK" } };
const OFF_LEDGER = { text: "Billed outside the ledger" };
const euroFrom = (from) => settingsOf({ changes: [{ from, formerCurrency: "CZK", exchangeRate: 25 }] });

test("the view of an account has its balance, its recent or waiting orders, and its unbilled adjustments", async () => {
  const cancelled = (date) => order(2, 5, { date, isCancelled: true });
  const given = {
    bills: [monthlyBill(2, 1_000)],
    movements: [movement("transfer", 300, "2027-03-05")],
    orders: [order(1, 70), cancelled("2027-03-01"), cancelled("2027-03-02")],
    files: { adjustments: { adjustments: [adjustmentOf(1, 2_500, { date: "2026-12-31", afterBill: 2 })] } },
    settings: euroFrom("2027-01-01"),
  };
  const [own, other] = await withAccounting(given, (accounting) => accountItemsViews(accounting));
  assert.equal([own.name, own.balanceCents, own.billedCents], ["Ada", 1_300, 1_000]);
  assert.equal(
    own.orders.map(({ file, state, date }) => `${file} ${state} ${date}`),
    ["1 waiting 2027-02-16", "2 cancelled 2027-03-02"],
  );
  assert.equal(own.adjustments, [{ number: 1, date: "2026-12-31", text: "Meter", cents: 100 }]);
  assert.equal([other.name, other.items, other.adjustments], ["", [], []]);
});

test("the items are complete if all payments since the newest bill's period are known", async () => {
  const bills = [1, 2, 3].map((month) => monthlyBill(month, 0));
  const complete = async (knownFromMs) =>
    (await withAccounting({ bills, knownFromMs }, (one) => readBooks(one))).map(
      ({ isComplete }) => isComplete,
    );
  assert.equal(await complete(Date.UTC(2027, 3)), [true, true]);
  assert.equal(await complete(Date.UTC(2027, 3) + 1), [false, true]);
});

test("the open items need only two bills, unless an older amount is open or the currency has changed", async () => {
  const bills = [1, 2, 3].map((month) => monthlyBill(month, 100, { openingCents: 100 * (month - 1) }));
  const numbers = (paidCents, given = {}, more = {}) =>
    withAccounting({ bills, ...given }, async (accounting) => {
      const movements = [movement("payment", -paidCents, "2027-04-05")];
      const own = { ...(await accounting.records(ONLY_OPEN)).of("0001"), movements, ...more };
      const [books] = await readOpenBooks(accounting, { of: () => own }, ["0001"]);
      return books.bills.map(({ number }) => number);
    });
  assert.equal(
    [await numbers(100), await numbers(99)],
    [
      [2, 3],
      [1, 2, 3],
    ],
  );
  assert.equal(await numbers(100, { settings: euroFrom("2026-01-01") }), [1, 2, 3]);
  assert.equal(await numbers(99, {}, { olderItems: [] }), [2, 3]);
});

test("the history has replaced bills and the payments that only a bill lists, and marks a lost bill", async () => {
  const payments = [movement("payment", -40, "2027-03-05"), movement("refund", 7, "2027-03-06")];
  const known = movement("payment", -5, "2027-04-05");
  const bills = [
    JANUARY,
    monthlyBill(2, 0),
    monthlyBill(3, 0, { payments }),
    monthlyBill(1, 9, { number: 4, corrects: 1 }),
  ];
  const given = { bills, lost: [2], movements: [known, movement("transfer", 3, "2027-04-06", OFF_LEDGER)] };
  const [{ series, issued, movements }] = (await withAccounting(given, readHistory)).accounts;
  assert.equal(
    [series, issued],
    [
      [bills[3], null, bills[2]],
      [JANUARY, bills[2], bills[3]],
    ],
  );
  assert.equal(
    movements.map(({ id, date, amount, height }) => [id, date, amount, height]),
    [
      ["3.1", "2027-03-05", -400_000n, 0],
      ["3.2", "2027-03-06", 70_000n, 0],
      ["04-05", "2027-04-05", -50_000n, 0],
    ],
  );
});

test("an opening balance is compared with the last bill that is kept, and with the payments since", () => {
  const gaps = (series, movements = []) =>
    openingGaps({ series, movements }, ITEM_TERMS).map(({ bill, previous, cents }) => [
      bill.number,
      previous?.number,
      cents,
    ]);
  const march = (openingCents, more = {}) => monthlyBill(3, 0, { openingCents, ...more });
  const paid = movement("payment", -200, "2027-02-10");
  assert.equal(gaps([JANUARY, null, march(850)], [paid]), [[3, undefined, 50]]);
  assert.equal(gaps([JANUARY, march(1_000)], [paid]), []);
  assert.equal(gaps([JANUARY, march(990, { follows: 1 })], [paid]), [[3, 1, -10]]);
  const late = movement("payment", -200, "2027-01-10", { height: 15 });
  assert.equal(gaps([JANUARY, monthlyBill(2, 0, { openingCents: 1_000 }), march(800)], [late]), []);
});

test("a closing balance includes what its bills list, and what was recorded when the first one was issued", () => {
  const february = monthlyBill(2, 100);
  const isUnlisted = (bills, one) => unlistedMovements(bills, [one], ITEM_TERMS).length === 1;
  const on = (date, height = 0) => movement("payment", -40, date, { height });
  assert.equal(
    [on("2027-01-31", 21), on("2027-01-31", 22), on("2027-02-01")].map((one) => isUnlisted([february], one)),
    [false, true, true],
  );
  assert.equal(
    [1, 2].map((height) => isUnlisted([{ ...february, ledger: null }], on("2027-01-31", height))),
    [false, true],
  );
  const paid = on("2027-02-10");
  const march = (more) => monthlyBill(3, 0, { openingCents: 100, ...more });
  assert.equal(
    [{}, { openingCents: 60 }, { openingCents: 60, follows: 2 }].map((more) =>
      isUnlisted([february, march(more)], paid),
    ),
    [true, false, true],
  );
  assert.equal(
    [{}, { cents: -41 }, { atMs: paid.atMs + 1 }].map((other) =>
      isUnlisted([february, march({ payments: [{ ...paid, ...other }] })], paid),
    ),
    [false, true, true],
  );
  assert.not(isUnlisted([february], { ...paid, ...OFF_LEDGER }));
});

test("a bill has the currency of its period's middle, or its own if the currency changes on that day or the next", () => {
  const days = (from) =>
    [monthlyBill(1, 0, CROWNS), JANUARY].map((bill) => dayOf(bill, { settings: euroFrom(from) }).slice(8));
  assert.equal(["2027-01-15", "2027-01-16", "2027-01-17", "2027-01-18"].map(days), [
    ["16", "16"],
    ["15", "16"],
    ["16", "17"],
    ["16", "16"],
  ]);
});

test("the ledger lacks what the newest bill charged beyond it, less what was posted since its period", async () => {
  const bills = [
    monthlyBill(2, 0, { offLedgerMicroCoins: "500000" }),
    monthlyBill(3, 0, { account: "0002" }),
  ];
  const posted = (cents, date) => movement("transfer", cents, date, OFF_LEDGER);
  const unposted = (...movements) =>
    withAccounting({ bills, lost: [3] }, ({ issued, settings }) =>
      unpostedAmounts(issued, ["0001", "0002", "0003"], () => movements, settings),
    );
  assert.equal(
    await unposted(posted(7, "2027-02-28"), posted(20, "2027-03-01"), movement("payment", -9, "2027-03-02")),
    [{ account: "0001", amount: 300_000n }],
  );
  assert.equal(await unposted(posted(50, "2027-03-01")), []);
});

test("the ledger lacks the conversion of a payment in the former currency that was recorded after the bill", () => {
  const late = movement("payment", -2_500, "2026-12-30", { atMs: Date.UTC(2027, 1, 5) });
  const amountAfter = (one) => unpostedAfter(JANUARY, [one], euroFrom("2027-01-01"))[0].amount;
  assert.equal([amountAfter(late), amountAfter({ ...late, ...OFF_LEDGER })], [24_000_000n, 25_000_000n]);
});

test("a bill shows a payment in the bill's currency, with its text if it has one", () => {
  const terms = { ...ITEM_TERMS, settings: euroFrom("2027-01-01") };
  const paid = movement("payment", -2_500, "2026-12-30");
  const row = { kind: "payment", atMs: paid.atMs, cents: -100 };
  assert.equal(asPayment(paid, JANUARY, terms), row);
  assert.equal(asPayment({ ...paid, text: "Cash" }, JANUARY, terms), { ...row, text: "Cash" });
});

test.run();
