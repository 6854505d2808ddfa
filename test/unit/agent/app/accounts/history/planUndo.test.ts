/** How edso undoes payments, bank files, adjustments and bills. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { planUndo } from "../../../../../../agent/app/accounts/history/planUndo.ts";
import { readAdjustments } from "../../../../../../agent/config/stored/adjustmentsFile.ts";
import { readBankBalances } from "../../../../../../agent/config/stored/bankBalancesFile.ts";
import { readBankImports } from "../../../../../../agent/config/stored/bankImportsFile.ts";
import { readBankRows } from "../../../../../../agent/config/stored/bankRowsFiles.ts";
import {
  adjustmentOf,
  bookingOf,
  intervalOf,
  reversalOf,
  withAccounting,
} from "../../../../../support/accounts/inventedAccounting.ts";
import { monthlyBill, movement, order, rowOf } from "../../../../../support/accounts/inventedBooks.ts";
import { failsWith } from "../../../../../support/base/failure.ts";

const PAID = movement("payment", -900, "2027-02-16");
const MOVED = { ...PAID, id: "moved", account: "0002" };
const BACK = movement("bounced", 900, "2027-02-20");
const payments = (...movements) => ({ kind: "payments", bookings: movements.map(bookingOf) });
const bankFile = (movements, more = {}) => ({
  ...payments(...movements),
  kind: "bank-file",
  file: "b.csv",
  rows: [],
  overlaps: [],
  ...more,
});
const correction = (reversed, booked, more = {}) => ({
  ...payments(...booked),
  kind: "reversal",
  reversed: reversed.map(bookingOf),
  ...more,
});
const text = (verb, account) => `${verb}: 9.00 from account ${account} on 2027-02-16`;
const WITHDRAWN = "withdrawn: the rows of b.csv";

/** Plans and commits an undo, and returns the plan with what was stored. */
const undo = (given, target, to = undefined) =>
  withAccounting(given, async (accounting) => {
    const { dataDirectory, posted, committed } = accounting;
    const plan = await planUndo(accounting, { target, to });
    await plan.commit();
    return {
      ...plan,
      posted,
      action: committed[0],
      rows: await readBankRows(dataDirectory),
      balances: await readBankBalances(dataDirectory),
      answers: (await readBankImports(dataDirectory)).answers,
      adjustments: await readAdjustments(dataDirectory),
    };
  });
const previewOf = (given, target, to = undefined) =>
  withAccounting(given, async (accounting) => (await planUndo(accounting, { target, to })).preview);
const refusal = async (...input) =>
  (await failsWith(() => previewOf(...input), "HISTORY_NOT_UNDONE")).message;

test("a payment is reversed on its own day, and can be recorded for another account", async () => {
  const given = { movements: [movement("payment", -5, "2027-02-01"), PAID], history: [payments(PAID)] };
  const common = { date: PAID.date, fee: 0n };
  const reversal = {
    ...common,
    id: "reversal-02-16",
    kind: "bounced",
    account: "0001",
    amount: -9_000_000n,
    reverses: "02-16",
    isReversal: true,
  };
  const booking = {
    ...common,
    id: "booking-0",
    kind: "payment",
    account: "0002",
    amount: 9_000_000n,
    reverses: null,
  };
  for (const [target, undoes] of [
    ["payment-02-16", undefined],
    ["1", 1],
  ]) {
    const { preview, posted, movesMoney, action } = await undo(given, target);
    assert.equal(
      [preview, posted, movesMoney, action.undoes],
      [[text("reversed", "0001")], [reversal], true, undoes],
    );
    const moved = await undo(given, target, "0002");
    assert.equal([moved.posted, moved.movesMoney], [[reversal, booking], true]);
  }
});

test("a moved payout or return keeps its kind", async () => {
  for (const one of [movement("refund", 900, "2027-02-20"), BACK]) {
    const { posted } = await undo({ movements: [one] }, `${one.kind}-02-20`, "0002");
    assert.equal([posted[1].kind, posted[1].amount], [one.kind, -9_000_000n]);
  }
});

test("only money that the bank moved can be reversed, only once, and only one payment can be moved", async () => {
  for (const movements of [[], [PAID, reversalOf(PAID)], [{ ...PAID, text: "Billed outside the ledger" }]])
    assert.match(await refusal({ movements }, "payment-02-16"), "there is no payment payment-02-16");
  assert.match(
    await refusal({ movements: [{ ...PAID, kind: "credit" }] }, "credit-02-16"),
    "there is no payment",
  );
  const given = {
    movements: [PAID, MOVED],
    history: [payments(PAID, MOVED), { kind: "flats" }, payments(BACK)],
  };
  assert.match(await refusal(given, "payment-02-16", "0001"), "already recorded for account 0001");
  for (const target of ["1", "2", "3", "bill-1", "import-1"])
    assert.match(await refusal(given, target, "0002"), /only a single payment can be moved.*choose it among/);
});

test("an entry that is missing, final or no longer recorded is refused with its reason", async () => {
  const given = {
    history: [{ kind: "bills", first: 1, last: 1 }, payments(PAID, MOVED), payments()],
    movements: [PAID],
  };
  for (const [target, reason] of [
    ["1", "an issued bill never changes"],
    ["2", "no longer recorded in this form"],
    ["3", "no longer recorded in this form"],
    ["4", "the history has no entry 4"],
  ])
    assert.match(await refusal(given, target), reason);
  assert.match(
    await refusal({ kind: "street", community: undefined }, "import-1"),
    "no such import is in force",
  );
});

test("an entry is undone only once, unless the ledger has not recorded the first attempt", async () => {
  const history = [payments(PAID), correction([PAID], [], { undoes: 1 }), { kind: "flats" }];
  assert.match(
    await refusal({ history, movements: [PAID, reversalOf(PAID)] }, "1"),
    "entry 2 has already undone entry 1",
  );
  assert.equal(await previewOf({ kind: "street", history, movements: [PAID] }, "1"), [
    text("reversed", "0001"),
  ]);
});

test("undoing a correction records the reversed payment again", async () => {
  const movements = [PAID, reversalOf(PAID), MOVED];
  assert.equal(await previewOf({ movements, history: [correction([PAID], [MOVED])] }, "1"), [
    text("reversed", "0002"),
    text("recorded", "0001"),
  ]);
  const history = [correction([PAID], [])];
  const { preview, movesMoney } = await undo({ movements, history }, "1");
  assert.equal([preview, movesMoney], [[text("recorded", "0001")], true]);
  assert.match(await refusal({ movements: [PAID], history }, "1"), "no longer recorded in this form");
});

test("a returned payment stays, unless its return is undone with it or was imported earlier", async () => {
  const given = (row, ...undone) => ({
    movements: [PAID, BACK],
    history: [{ kind: "flats" }, payments(...undone)],
    bankRows: [rowOf(BACK, row)],
  });
  for (const row of [{}, { entry: 2 }, { entry: 1, account: "0002" }, { entry: 1, cents: -901 }])
    assert.match(await refusal(given(row, PAID), "2"), /returned on 2027-02-20.*undo the return first/);
  assert.is((await previewOf(given({ entry: 1 }, PAID), "2")).length, 1);
  assert.is((await previewOf(given({}, PAID, BACK), "2")).length, 3);
  const other = movement("payment", -5, "2027-02-01");
  assert.is((await previewOf({ movements: [other, PAID, BACK] }, "payment-02-01")).length, 1);
});

test("the bank's row of a corrected payment stays, and remembers its former accounts", async () => {
  const others = [
    { date: "2027-02-15" },
    { cents: 901 },
    { account: "0003" },
    { account: null },
    { account: "0003", formerAccounts: [] },
  ].map((more) => rowOf(PAID, more));
  const own = rowOf(PAID, { cents: 870, feeCents: 30, formerAccounts: ["0004"] });
  const given = { movements: [PAID], bankRows: [...others, own] };
  for (const to of [undefined, "0002"])
    assert.equal((await undo(given, "payment-02-16", to)).rows, [
      ...others,
      { ...own, account: to ?? null, formerAccounts: ["0004", "0001"] },
    ]);
});

test("undoing a bank file reverses its payments, and removes only its own rows, balances and answers", async () => {
  const statement = (entry) => ({
    iban: null,
    currency: null,
    first: PAID.date,
    last: PAID.date,
    openingCents: 0,
    closingCents: 0,
    entry,
  });
  const earlier = rowOf(PAID, { entry: 7 });
  const given = {
    movements: [PAID],
    history: [bankFile([PAID], { rows: ["a"] })],
    bankRows: [earlier, rowOf(BACK, { entry: 1 })],
    files: {
      "bank-balances": { statements: [1, 7].map(statement) },
      "bank-imports": { answers: { a: "0001", b: "skip" } },
    },
  };
  const { preview, rows, balances, answers } = await undo(given, "1");
  assert.equal(preview.slice(0, 2), [WITHDRAWN, text("reversed", "0001")]);
  assert.match(preview[2], "the bank's statement has 9.00 on 2027-02-16 for this payment");
  assert.equal([rows, balances, answers], [[{ ...earlier, account: null }], [statement(7)], { b: "skip" }]);
  assert.is((await undo({ history: [bankFile([])] }, "1")).movesMoney, false);
});

test("a payment of a bank file that was moved since is reversed on its new account", async () => {
  const row = rowOf(MOVED, { entry: 1, cents: 870, feeCents: 30, formerAccounts: ["0001"] });
  const given = (bankRows, ...booked) => ({
    movements: [PAID, MOVED, { ...MOVED, id: "other" }],
    history: [bankFile(booked)],
    bankRows,
  });
  assert.equal(await previewOf(given([row], PAID, PAID), "1"), [
    WITHDRAWN,
    text("reversed", "0002"),
    text("reversed", "0001"),
  ]);
  assert.equal(await previewOf(given([row, row], PAID, PAID), "1"), [
    WITHDRAWN,
    text("reversed", "0002"),
    text("reversed", "0002"),
  ]);
  const others = [{ entry: 2 }, { formerAccounts: ["0003"] }, { date: BACK.date }, { cents: 900 }];
  assert.equal(
    await previewOf(
      given(
        others.map((more) => ({ ...row, ...more })),
        PAID,
      ),
      "1",
    ),
    [WITHDRAWN, text("reversed", "0001")],
  );
});

test("a later bank file with the same rows must be undone first", async () => {
  const history = [bankFile([]), bankFile([]), bankFile([], { overlaps: [1] })];
  assert.match(await refusal({ history }, "1"), "the bank file of entry 3 has some of the same rows");
  assert.equal(await previewOf({ history }, "2"), [WITHDRAWN]);
  assert.equal(await previewOf({ history: [...history, correction([], [], { undoes: 3 })] }, "1"), [
    WITHDRAWN,
  ]);
});

test("an adjustment is undone by its opposite, with the same day and tax", async () => {
  const files = { adjustments: { adjustments: [adjustmentOf(1, 5), adjustmentOf(2, 420)] } };
  const history = [{ kind: "adjustment", number: 2 }];
  for (const [bills, afterBill] of [
    [[], 0],
    [[1, 2, 3].map((month) => monthlyBill(month, 0)), 3],
  ]) {
    const { preview, movesMoney, adjustments, action } = await undo({ files, history, bills }, "1");
    assert.match(preview[0], "a credit of 4.20");
    assert.equal(adjustments[2], adjustmentOf(3, -420, { afterBill, text: "Reversal: Meter" }));
    assert.equal([action, movesMoney], [{ kind: "adjustment", number: 3, undoes: 1 }, false]);
  }
  assert.match(await refusal({ history }, "1"), "adjustment 2 is no longer stored");
});

const CANCELLATION = monthlyBill(2, 0, { number: 5, corrects: 2, cancels: 2, openingCents: -30 });

/** Returns accounts whose run of bills gives `planned`, and records its order in `asked`. */
function billed(planned, { onLedger = null, asked = [], ...more } = {}) {
  const planBills = async (billOrder) => {
    asked.push(billOrder);
    const bills = [
      { standing: "issued", bill: monthlyBill(1, 0) },
      ...planned.map((bill) => ({ standing: "new", bill })),
    ];
    return { bills, onLedger, preview: { doubts: [] }, commit: async () => [] };
  };
  return { bills: [monthlyBill(1, 0), monthlyBill(2, 700)], planBills, ...more };
}

test("a bill is cancelled by a correction of its period, with a warning about each order that includes it", async () => {
  const asked = [];
  const orders = [order(1, 5), order(2, 700), order(3, 9, { isCancelled: true }), order(4, 8)];
  const { preview, movesMoney } = await undo(billed([CANCELLATION], { asked, orders }), "bill-2");
  const period = { from: intervalOf("2027-02-01"), to: intervalOf("2027-03-01") };
  assert.equal(asked, [{ named: ["0001"], period, corrects: true, cancels: 2, mayOmitIssuer: true }]);
  const expected = [
    "the time of bill 2 of account 0001 is no longer charged",
    "bill 5 replaces bill 2, with a total of 0.00 and an amount due of -0.30",
    "SEPA file 2 has an order",
    "SEPA file 4 has an order",
    "send the new bills",
  ];
  assert.equal([preview.length, movesMoney], [expected.length, false]);
  for (const [at, part] of expected.entries()) assert.match(preview[at], part);
  assert.is((await undo(billed([CANCELLATION], { onLedger: {} }), "bill-2")).movesMoney, true);
});

test("undoing a cancellation charges the period again, and a replaced or unchanged bill is refused", async () => {
  const bills = [monthlyBill(2, 700), CANCELLATION];
  const again = billed([monthlyBill(2, 700, { number: 6, corrects: 5 })], { bills });
  assert.match((await previewOf(again, "bill-5"))[0], "is charged again");
  assert.match(await refusal(again, "bill-2"), "no recipient has a bill 2");
  for (const other of [{ corrects: 1 }, { cancels: undefined }])
    assert.match(
      await refusal(billed([{ ...CANCELLATION, ...other }]), "bill-2"),
      /no charges for its time.*enter an adjustment/,
    );
});

test.run();
