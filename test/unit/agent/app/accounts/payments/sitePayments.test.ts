/** Payments, transfers and invoices that are entered by hand, and the terms that a site gives to an import. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { OFF_LEDGER_TEXT } from "../../../../../../agent/app/accounts/books/reservedTexts.ts";
import { paymentReference } from "../../../../../../agent/app/accounts/paymentReference.ts";
import { earlierPayments } from "../../../../../../agent/app/accounts/payments/importPlan.ts";
import { payerTerms } from "../../../../../../agent/app/accounts/payments/payerTerms.ts";
import { planPayment } from "../../../../../../agent/app/accounts/payments/planPayment.ts";
import { planInvoice, planTransfer } from "../../../../../../agent/app/accounts/payments/siteBookings.ts";
import {
  paymentSteps,
  reversalTexts,
  siteImportTerms,
  sitePaymentTerms,
} from "../../../../../../agent/app/accounts/payments/sitePayments.ts";
import { readBillTexts } from "../../../../../../agent/config/stored/billTextsFile.ts";
import { LocalTime } from "../../../../../../agent/input/localTime.ts";
import { withAccountsFolder } from "../../../../../support/accounts/accountsFolder.ts";
import { paid } from "../../../../../support/accounts/bankFiles.ts";
import { monthlyBill, movement, settingsOf } from "../../../../../support/accounts/inventedBooks.ts";
import { failsWith } from "../../../../../support/base/failure.ts";
import { testGenesis } from "../../../../../support/ledger/chainBuilder.ts";

const EURO = 1_000_000n;
const settings = settingsOf();
const time = new LocalTime("UTC");
const genesis = testGenesis([]).body;
const intervalAt = (text) => Date.parse(`${text}Z`) / 900_000;
const DAY = { from: intervalAt("2026-12-10T00:00"), to: intervalAt("2026-12-11T00:00") };
const NOON = intervalAt("2026-12-15T12:00");
const stepTexts = (steps) =>
  steps.map(({ reason, from, to, amount }) => `${reason} ${from}>${to} ${Number(amount) / 1e6}`);

/** On the site's only day, 0001 and 0002 used 3 and 1 kWh, and the supplier got 10. Account 0001 owes 7, and 0002 has 2. */
function siteOf({ events = [], since = 0, posted = {}, ...more } = {}) {
  const metered = (wh) => ({ sums: { metered: { wh, amount: 0n } } });
  const tallies = () => ({ a: metered(3_000n), b: metered(1_000n) });
  const siteAccounts = {
    genesis,
    time,
    since,
    events,
    state: { nextInterval: DAY.to, money: { accounts: new Map() } },
    opening: {
      balances: new Map([
        ["0001", -7n * EURO],
        ["0002", 2n * EURO],
        ["house", 5n * EURO],
      ]),
    },
    summaries: [{ ...DAY, charged: {}, posted: { supplier: 10n * EURO, ...posted }, tallies }],
    tenancies: [
      { point: "a", account: "0001", from: 0 },
      { point: "b", account: "0002", from: 0 },
    ],
    supplierChanges: [],
    points: new Map([
      ["a", { kind: "flat" }],
      ["b", { kind: "flat" }],
    ]),
  };
  return { siteAccounts, settings, tenants: {}, nowMs: () => Date.UTC(2026, 11, 20), ...more };
}
const transferOf = (site, from, to, amount, date = "2026-12-15") =>
  planTransfer(site, { from, to, amount, date, text: "Key deposit" });

test("a typed payment counts its equals, and is a refund if money goes out", async () => {
  const earlier = [paid("0001", 15, 5), paid("0002", 15, 5), paid("0001", 14, 5), paid("0001", 15, 6)];
  const accounting = {
    settings,
    importTerms: async () => ({ earlier, days: ["2026-12-10", "2026-12-20"] }),
    planPayments: ([booking], _, { action }) => ({
      commit: () => [booking.kind, booking.fee, action.bookings[0].kind],
    }),
  };
  const plan = (day, amount) => planPayment(accounting, { account: "0001", date: `2026-12-${day}`, amount });
  assert.equal((await plan(15, 5n * EURO)).preview, {
    account: "0001",
    date: "2026-12-15",
    cents: 500,
    repeats: 1,
  });
  assert.equal((await plan(10, EURO)).commit(), ["payment", 0n, "payment"]);
  assert.equal((await plan(20, -EURO)).commit(), ["refund", 0n, "refund"]);
  for (const [day, amount, field] of [
    ["09", EURO, "date"],
    [21, EURO, "date"],
    [15, 5_000n, "amount"],
  ])
    assert.is((await failsWith(() => plan(day, amount), "ENTRY_INVALID")).detail.field, field);
});

test("a transfer needs two accounts, an amount above 0 and a day within the accounts", () => {
  const refusal = (...transfer) => transferOf(siteOf(), ...transfer).message ?? "";
  assert.is(refusal("0001", "house", 1n), "");
  assert.match(refusal("0001", "house", 0n), "cannot transfer");
  assert.match(refusal("0001", "0001", EURO), "cannot transfer");
  assert.match(refusal("0001", "house", EURO, "2026-12-21"), "is not from");
  for (const [from, to] of [
    ["0009", "cash"],
    ["cash", "0009"],
    ["cash", "house"],
    ["0001", "cash"],
  ])
    assert.match(refusal(from, to, "rest"), "cannot transfer");
});

test("a transfer stores its text, and the history lists it as a payment only if it is cash", () =>
  withAccountsFolder(async ({ change, changes, dataDirectory }) => {
    const site = siteOf({ store: { commit: (...staged) => change(...staged).then(() => true) } });
    const check = { repeats: 0, isWholeCents: true };
    const booked = (kind, microCoins) => [{ kind, account: "0001", date: "2026-12-15", microCoins }];
    for (const [from, to, reason, preview, bookings] of [
      ["cash", "0001", "payment", check, booked("payment", "1000000")],
      ["0001", "cash", "refund", check, booked("refund", "-1000000")],
      ["0001", "house", "other", check, []],
    ]) {
      const { value } = transferOf(site, from, to, EURO);
      assert.equal(
        [value.steps, value.preview],
        [[{ kind: "book", reason, from, to, amount: EURO, at: NOON }], preview],
      );
      await value.commit(async () => null);
      assert.equal(changes.at(-1).action, { kind: "payments", bookings });
    }
    assert.equal(Object.values((await readBillTexts(dataDirectory)).bookings), Array(3).fill("Key deposit"));
  }));

test("a transfer between accounts counts its equals of the same day", () => {
  const equal = { kind: "book", reason: "other", from: "0001", to: "house", amount: EURO, at: NOON };
  const others = [
    { from: "0002" },
    { to: "0002" },
    { amount: 2n * EURO },
    { at: NOON - 96 },
    { reason: "tariff" },
  ];
  const events = [equal, ...others.map((other) => ({ ...equal, ...other }))];
  assert.is(transferOf(siteOf({ events }), "0001", "house", EURO).value.preview.repeats, 1);
});

test("a transfer fails if another change of the accounts came first", () => {
  const { value } = transferOf(siteOf({ store: { commit: async () => false } }), "cash", "0001", EURO);
  return failsWith(() => value.commit(async () => null), "BOOKS_BUSY");
});

test("the rest settles a tenant's balance, and only the GridAdmin first corrects a late move", () => {
  const steps = (more, ...transfer) =>
    stepTexts(transferOf(siteOf({ posted: { "0002": EURO }, ...more }), ...transfer).value.steps);
  assert.equal(steps({}, "0002", "cash", "rest"), ["move 0002>house 1", "refund 0002>cash 2"]);
  assert.equal(steps({ byCashier: true }, "cash", "0001", "rest"), ["payment cash>0001 7"]);
  assert.equal(steps({ byCashier: true }, "house", "0001", "rest"), ["other house>0001 7"]);
  assert.equal(steps({}, "cash", "0001", EURO), ["payment cash>0001 1"]);
});

test("an invoice is divided by the rule of the period's last interval, unless the tenants pay a fixed price", async () => {
  const shares = async (rules, fixedFrom = "2026-12-11") => {
    const policies = rules.map((gap, at) => ({ policy: { version: at + 1, from: DAY.to - 2 + at, gap } }));
    const state = { height: 0, nextInterval: DAY.to, policies };
    const keeper = {
      place: {},
      states: async () => ({ base: state, head: state }),
      splitAt: async (same) => same,
    };
    const changes = [{ from: fixedFrom, basis: "registers" }];
    const plan = await planInvoice(siteOf({ keeper, settings: { ...settings, changes } }), DAY, 14n * EURO);
    assert.equal(plan.preview, { charged: 10n * EURO });
    return stepTexts(plan.steps).join(", ");
  };
  assert.is(await shares([]), "supplier 0001>supplier 3, supplier 0002>supplier 1");
  assert.is(await shares(["house", "equal", "house"]), "supplier 0001>supplier 2, supplier 0002>supplier 2");
  assert.is(await shares(["equal"], "2026-12-10"), "supplier house>supplier 4");
});

test("a payment may precede a site by 366 days, but not the first whole day of accounts that begin later", () => {
  assert.equal(sitePaymentTerms(siteOf()).days, ["2025-12-09", "2026-12-20"]);
  assert.equal(sitePaymentTerms(siteOf({ since: DAY.from })).days, ["2026-12-11", "2026-12-20"]);
});

test("payments are posted at noon, and only a reversal gets a text", () => {
  const bookings = [
    { ...paid("0001", 15, 5), kind: "payment" },
    { ...paid("0001", 15, -5), kind: "bounced", isReversal: true },
    { ...paid("0001", 15, 3), kind: "bounced" },
  ];
  const { siteAccounts } = siteOf();
  assert.equal(stepTexts(paymentSteps(siteAccounts, bookings)), [
    "payment cash>0001 5",
    "bounced 0001>cash 5",
    "refund cash>0001 3",
  ]);
  assert.equal(reversalTexts(siteAccounts, bookings), {
    [`${NOON} bounced 0001 cash 5000000 0`]: "entry reversed",
  });
});

test("only money that a bank has moved is an earlier payment", () => {
  const movements = [
    movement("payment", -500, "2027-01-10"),
    movement("transfer", -600, "2027-01-11"),
    movement("payment", -700, "2027-01-12", { text: OFF_LEDGER_TEXT }),
  ];
  assert.equal(
    earlierPayments(movements).map(({ amount }) => amount),
    [5n * EURO],
  );
});

test("a site's import knows the tenants, but not the house", () =>
  withAccountsFolder(async ({ dataDirectory }) => {
    const terms = await siteImportTerms(siteOf({ keeper: { place: { dataDirectory } } }), {
      current: () => [],
    });
    assert.equal([terms.accounts.map(({ id }) => id), terms.ownIban], [["0001", "0002"], null]);
  }));

test("an account is known by its names, its reference and the amount of its newest bill", () =>
  withAccountsFolder(async ({ dataDirectory, write }) => {
    write("accounts/bank-details.json", { "0001": { holder: "Eve" } });
    const issued = {
      current: (id) => (id === "0001" ? [{ number: 1 }, { number: 2 }, { number: 3 }] : []),
      load: async ({ number }) => monthlyBill(number, number * 100),
    };
    const tenants = { "0001": { name: "Ada" }, "0002": { name: "" } };
    const payers = {
      dataDirectory,
      recipients: ["0001", "0002"],
      tenants,
      settings: { ...settings, iban: "AT1" },
    };
    const { accounts, ownIban } = await payerTerms(payers, "ledger", issued);
    const known = (id) => ({ id, references: [paymentReference("ledger", id)], numbers: [id] });
    assert.equal(accounts, [
      { ...known("0001"), names: ["Ada", "Eve"], openBills: [{ number: "3", amount: 3n * EURO }] },
      { ...known("0002"), names: [], openBills: [] },
    ]);
    assert.is(ownIban, "AT1");
  }));

test("the former IBANs are those of the last twelve bills of the longest series that is still billed", () =>
  withAccountsFolder(async ({ dataDirectory }) => {
    const series = (name, first, last) =>
      Array.from({ length: last - first + 1 }, (_, at) => ({
        to: first + at,
        iban: at < 3 ? `${name}${at}` : null,
      }));
    const bills = {
      left: series("left", 1, 19),
      long: series("long", 8, 20),
      short: series("short", 20, 20),
      none: [],
    };
    const issued = {
      current: (id) => bills[id],
      load: async ({ iban }) => ({ figures: { dueCents: 0 }, terms: { iban } }),
    };
    for (const recipients of [
      Object.keys(bills),
      Object.keys(bills).reverse(),
      ["long", "short"],
      ["short", "long"],
    ]) {
      const terms = await payerTerms({ dataDirectory, recipients, tenants: {}, settings }, "ledger", issued);
      assert.equal(terms.formerIbans, ["long1", "long2"]);
    }
  }));

test.run();
