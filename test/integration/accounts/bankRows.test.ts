/** Assigning bank rows, closing a year and printed numbers, through the commands of a community. */
import { appendFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { planAdjustment } from "../../../agent/app/accounts/books/planAdjustment.ts";
import { openCommunity } from "../../../agent/app/community/community.ts";
import { communityAccounting } from "../../../agent/app/community/communityAccounting.ts";
import { planChange } from "../../../agent/web/accounts/planChange.ts";
import { camtOf, entryOf, transactionOf } from "../../support/accounts/bankFiles.ts";
import { withChangingAccounts } from "../../support/accounts/changingAccounts.ts";
import { ANNA_IN, ANNA_OUT, BEN_IN, newBills, withCommunity } from "../../support/accounts/communityWorld.ts";
import { hledgerBalances } from "../../support/accounts/hledger.ts";

const test = suite("bank rows and the end of a year");

/** It is 10 January 2027. Anna has account 0001 and Ben 0002, and their energy of two months is imported. */
function withAccounts(use) {
  const clock = { day: "2027-01-10" };
  return withCommunity(
    async (world) => {
      const { must, file } = world;
      const months = [
        ["2026-11", "2026-12"],
        ["2026-12", "2027-01"],
      ].map((span) => `${ANNA_IN},${span},100,\n${BEN_IN},${span},50,\n${ANNA_OUT},${span},,150\n`);
      await must(
        "community",
        "import",
        await file("energy.csv", `point,from,to,bought,sold\n${months.join("")}`),
        "--yes",
      );
      const books = async (line) => (await must("books", ...line.split(" "))).out.replace(/\s+/g, " ");
      const json = async (command) => (await must("books", command, "--json")).json();
      const pay = async (text) => must("pay", await file("bank.csv", text), "--yes");
      await use({
        ...world,
        clock,
        books,
        json,
        pay,
        refused: async (line) => (await world.run("books", ...line.split(" "), "--yes")).error,
        statement: (...rows) => pay(`date,amount,name,reference\n${rows.join("\n")}\n`),
        type: (account, amount, day) =>
          must("community", "payment", account, "--paid-in", amount, "--on", day, "--yes"),
        findings: async () => (await json("review")).findings.map(({ kind, cents }) => `${kind} ${cents}`),
        undoLast: async () => books(`undo ${(await json("history")).entries[0].number} --yes`),
        balances: async (...query) => {
          const all = hledgerBalances((await must("books", "journal")).out, ...query);
          return Object.fromEntries(
            Object.entries(all).map(([name, sum]) => [name.split(":").at(-1), Number.parseFloat(sum)]),
          );
        },
      });
    },
    { nowMs: () => Date.parse(`${clock.day}T10:00Z`) },
  );
}

const SUM = "2026-12-20,93.00,,Sammler 2 Posten";

/** Builds a CAMT.054 file with one transfer of 50.00 on 15 December. */
function notificationOf(bankReference: string, text: string): string {
  return camtOf(entryOf("50.00", transactionOf(text)))
    .replace("<NtryDtls>", `<AcctSvcrRef>${bankReference}</AcctSvcrRef><NtryDtls>`)
    .replace("camt.053", "camt.054")
    .replaceAll("BkToCstmrStmt", "BkToCstmrDbtCdtNtfctn")
    .replaceAll("Stmt>", "Ntfctn>");
}

test("a row is split, reassigned and restored, and its statement changes none of that", () =>
  withAccounts(async ({ statement, books, balances, findings, undoLast }) => {
    await statement(SUM);
    assert.equal(await findings(), ["unassigned-rows 9300"]);
    assert.match(await books("rows"), "2026-12-20.1 93.00 93.00");

    await books("assign 2026-12-20.1 1=62.00 2 --yes");
    assert.match((await statement(SUM)).out, "1 already recorded");
    assert.equal(await balances(), { Bank: 93, "0001": -62, "0002": -31 });
    assert.equal(await findings(), []);

    await books("assign 2026-12-20.1 2=31.00 --yes");
    assert.equal(await balances(), { Bank: 93, "0002": -31, Suspense: -62 });
    await undoLast();
    assert.equal(await balances(), { Bank: 93, "0001": -62, "0002": -31 });
  }));

test("a row counts once if its payments are listed or typed", () =>
  withAccounts(async ({ statement, pay, type, books, balances, findings }) => {
    await statement(SUM, "2026-12-22,12.00,,Sammler");
    await pay("date,amount,account\n2026-12-20,62.00,0001\n2026-12-20,31.00,0002\n");
    await type("1", "5.00", "2026-12-19");
    await type("2", "7.00", "2026-12-21");
    assert.match(
      await books("assign 2026-12-22.1 1=5 2=7 --yes"),
      "not recorded again: 7.00 of account 0002",
    );
    assert.equal(await balances(), { Bank: 105, "0001": -67, "0002": -38 });
    assert.equal(await findings(), []);
  }));

test("two payments in cash do not hide a transfer that is their sum", () =>
  withAccounts(async ({ statement, type, findings }) => {
    await statement("2026-11-05,50.00,,Danke", "2027-01-08,5.00,,Strom 0002");
    for (const account of ["1", "2"]) await type(account, "25.00", "2026-11-19");
    assert.equal(await findings(), ["unassigned-rows 5000"]);
  }));

for (const day of ["2026-11-05", "2026-11-19", "2027-01-05"])
  test(`a payment in cash on ${day} does not hide another member's equal transfer`, () =>
    withAccounts(async ({ statement, type, books, refused, json, balances, findings }) => {
      await statement("2026-11-05,50.00,,Danke", "2027-01-08,5.00,,Strom 0002");
      await type("1", "50.00", day);
      const { rows, withoutRow } = await json("rows");
      assert.equal(rows, [
        {
          id: "2026-11-05.1",
          date: "2026-11-05",
          cents: 5000,
          state: "unassigned",
          unassignedCents: 5000,
          payments: [],
        },
      ]);
      assert.equal(
        withoutRow.map(({ account }) => account),
        ["0001"],
      );
      assert.match(await refused("assign unassigned --none"), "equals a payment of account 0001");
      assert.equal(await findings(), ["unassigned-rows 5000"]);

      await books("assign 2026-11-05.1 2 --yes");
      await books(`assign ${withoutRow[0].id} --cash --yes`);
      assert.equal(await balances(), { Bank: 55, Cash: 50, "0001": -50, "0002": -55 });
      assert.equal(await findings(), []);
    }));

for (const day of ["2026-11-02", "2026-11-05", "2027-01-05"])
  test(`a payment that is typed on ${day} for a row counts once, before and after the row is assigned`, () =>
    withAccounts(async ({ statement, type, books, balances, findings }) => {
      await type("2", "50.00", day);
      await statement("2026-11-05,50.00,,Danke");
      assert.equal(await balances(), { Bank: 50, "0002": -50 });

      assert.match(await books("assign 2026-11-05.1 2 --yes"), "not recorded again: 50.00 of account 0002");
      await statement("2026-11-05,50.00,,Danke");
      assert.equal(await balances(), { Bank: 50, "0002": -50 });
      assert.equal(await findings(), []);
    }));

test("an equal payment in a second notification is a question, and no file repeats either payment", () =>
  withAccounts(async ({ must, file, pay, statement, balances, findings }) => {
    const [first, second] = ["A1", "A2"].map((one) => notificationOf(one, "Strom 0002"));
    await pay(first);
    assert.match((await pay(first)).out, "1 already recorded");
    const { out } = await pay(second);
    assert.match(out, "a payment of this size is already recorded");
    assert.equal(await findings(), ["unassigned-rows 5000"]);

    const [, id] = /\(row (\w+)\)/.exec(out) ?? [];
    await must("pay", await file("second.xml", second), "--answer", `${id}=0002`, "--yes");
    for (const again of [first, second]) assert.match((await pay(again)).out, "1 already recorded");
    const row = "2026-12-15,50.00,Ben Example,Strom 0002";
    assert.match((await statement(row, row)).out, "2 already recorded");
    assert.equal(await balances(), { Bank: 100, "0002": -100 });
    assert.equal(await findings(), []);
  }));

test("notifications repeat no payment of a whole day's statement", () =>
  withAccounts(async ({ pay, statement, balances }) => {
    const row = "2026-12-15,50.00,Ben Example,Strom 0002";
    await pay(notificationOf("A1", "Strom 0002"));
    await statement(row, row);
    for (const one of ["A2", "A1"])
      assert.match((await pay(notificationOf(one, "Strom 0002"))).out, "1 already recorded");
    assert.equal(await balances(), { Bank: 100, "0002": -100 });
  }));

test("a notification's row is not taken for an equal one that is unassigned, assigned or corrected", () =>
  withAccounts(async ({ pay, books, balances }) => {
    const files = ["Danke", "Danke", "Strom 0002", "Strom 0002"].map((text, at) =>
      notificationOf(`A${at}`, text),
    );
    await pay(files[0]);
    await pay(files[1]);
    await books("assign 2026-12-15.1 1 --yes");
    await pay(files[2]);
    assert.equal(await balances(), { Bank: 150, "0001": -50, "0002": -50, Suspense: -50 });

    await books("undo payment-2.1 --yes");
    for (const one of files.toReversed()) await pay(one);
    assert.equal(await balances(), { Bank: 200, "0001": -50, "0002": -50, Suspense: -100 });
  }));

test("a list's line does not give its account to another payer's equal row", () =>
  withAccounts(async ({ statement, pay, type, findings, json }) => {
    const annas = () => statement("2026-12-20,31.00,Anna Example,Danke");
    await pay("date,amount,account\n2026-12-20,31.00,0002\n");
    await annas();
    await type("1", "31.00", "2026-12-20");
    await annas();
    assert.equal(await findings(), ["bank-difference 3100"]);
    assert.is((await json("rows")).withoutRow[0].account, "0002");
  }));

test("a batch without details counts once, whether it is split or its details come before or after it", () =>
  withAccounts(async ({ pay, statement, books, balances, findings }) => {
    const batch = (day) => pay(camtOf(entryOf("93.00", "<Btch><NbOfTxs>2</NbOfTxs></Btch>", "BOOK", day)));
    const details = (day) =>
      statement(`2026-12-${day},62.00,,Strom 0001`, `2026-12-${day},31.00,,Strom 0002`);
    await batch(10);
    assert.equal(await findings(), ["unassigned-rows 9300"]);
    await books("assign 2026-12-10.1 1=62 2 --yes");
    for (const [step, day] of [
      [batch, 10],
      [batch, 17],
      [details, 17],
      [details, 24],
      [batch, 24],
    ])
      await step(day);
    assert.equal(await balances(), { Bank: 279, "0001": -186, "0002": -93 });
  }));

test("undoing the import of a sum's parts keeps the sum, whichever came first", () =>
  withAccounts(async ({ statement, refused, json, balances, undoLast }) => {
    const parts = () => statement("2026-12-20,62.00,,Strom 0001", "2026-12-20,31.00,,Strom 0002");
    const refusesFirstImport = async () =>
      assert.match(await refused(`undo ${(await json("history")).entries[1].number}`), "the same rows");

    await statement(SUM);
    await parts();
    await refusesFirstImport();
    await undoLast();
    assert.equal(await balances(), { Bank: 93, Suspense: -93 });

    await parts();
    await statement(SUM, "2026-12-21,-4.90,,Entgelt");
    await refusesFirstImport();
  }));

test("a row that may repeat another one is unassigned until it is skipped", () =>
  withAccounts(async ({ must, file, statement, findings, balances, undoLast }) => {
    await statement("2026-12-20,31.00,Ben Example,Strom 0002");
    const later = await file("later.csv", "date,amount,name,reference\n2026-12-22,31.00,,Strom 0002\n");
    const [, id] = /\(row (\w+)\)/.exec((await must("pay", later, "--yes")).out) ?? [];
    assert.equal(await findings(), ["unassigned-rows 3100"]);

    await must("pay", later, "--answer", `${id}=skip`, "--yes");
    await must("pay", later, "--yes");
    assert.equal(await balances(), { Bank: 31, "0002": -31 });
    await undoLast();
    assert.equal(await balances(), { Bank: 62, "0002": -31, Suspense: -31 });
  }));

test("an old tab cannot assign the row that has since taken the id of the one that it shows", () =>
  withAccounts(async ({ clock, data, statement }) => {
    await statement(SUM, "2026-12-20,500.00,,Zuschuss");
    await statement("2026-12-20,62.00,,Strom 0001", "2026-12-20,31.00,,Strom 0002");
    const accounting = communityAccounting(await openCommunity(data, () => Date.parse(clock.day)));
    const assign = (cents) =>
      planChange(accounting, { kind: "assign", row: "2026-12-20.1", cents, shares: [], isReturn: false }, {});

    assert.match(await assign(9_300).catch((error) => error.detail.why), "the bank rows have changed");
    assert.equal((await assign(50_000)).preview, ["500.00 booked on 2026-12-20 belongs to no account"]);
  }));

test("the rest of a returned debit is the bank's fee", () =>
  withAccounts(async ({ statement, books, balances, json }) => {
    await statement("2026-12-01,31.00,Ben Example,Strom 0002", "2026-12-05,-34.00,,Belastung");
    await books("assign 2026-12-05.1 2=31.00 --returned --yes");
    assert.equal(await balances(), { Bank: -3, "Bank fees": 3 });
    assert.equal(
      (await json("items")).accounts[1].items.map(({ kind }) => kind),
      ["payment", "bounced"],
    );
  }));

test("undoing a typed payment names the bank's row, which the review then lists", () =>
  withAccounts(async ({ statement, type, books, findings }) => {
    await type("2", "31.00", "2026-12-20");
    await statement("2026-12-20,31.00,Ben Example,Strom 0002");
    assert.match(await books("undo payment-1.1 --yes"), "the bank's statement has 31.00 on 2026-12-20");
    assert.equal(await findings(), ["unassigned-rows 3100"]);
  }));

test("a row keeps its payment when an equal one of its account and day is undone", () =>
  withAccounts(async ({ must, statement, findings, undoLast }) => {
    await statement("2026-12-20,31.00,Ben Example,Strom 0002");
    await must("community", "payment", "2", "--paid-in", "31", "--on", "2026-12-20", "--again", "--yes");
    await undoLast();
    assert.equal(await findings(), []);
  }));

test("a payment that no statement has is a difference until it is marked as cash", () =>
  withAccounts(async ({ statement, type, books, findings, balances, undoLast }) => {
    await type("2", "10.00", "2026-12-20");
    await statement(SUM);
    await books("assign unassigned --none --yes");
    assert.equal(await findings(), ["bank-difference 1000"]);

    await books("assign payment-1.1 --cash --yes");
    assert.equal(await balances(), { Bank: 93, Cash: 10, "0002": -10, Suspense: -93 });
    assert.equal(await findings(), []);
    await undoLast();
    assert.equal(await findings(), ["bank-difference 1000"]);
  }));

test("an impossible assignment is refused, and so is undoing what a later one depends on", () =>
  withAccounts(async ({ statement, books, refused, json }) => {
    await statement(SUM);
    const imported = (await json("history")).entries[0].number;
    for (const words of ["1=62 2=32", "1=93 2", "1 2", "1=0", "1=0.0001"])
      assert.match(await refused(`assign 2026-12-20.1 ${words}`), "BANK_ASSIGNMENT", words);
    assert.match(await refused("assign 2026-12-20.2 1"), "there is no bank row");
    assert.match(await refused("assign payment-9.9 --cash"), "there is no payment");
    assert.match(await refused("assign 2026-12-20.1 1 --none"), "CLI_USAGE");

    await books("assign 2026-12-20.1 1 --yes");
    assert.match(await refused(`undo ${imported}`), "undo the later change first");
    await books("assign 2026-12-20.1 2 --yes");
    assert.match(await refused(`undo ${imported + 1}`), "HISTORY_NOT_UNDONE");
  }));

test("a closed year's journal stays, and later corrections are booked in the open year", () =>
  withAccounts(async ({ clock, statement, books, balances, refused, undoLast }) => {
    await statement("2026-12-20,31.00,Anna Example,Strom 0001");
    assert.match(await refused("close 2027"), "BOOKS_YEAR");
    assert.match(await books("close 2026 --yes"), "the imported statements have no row after 2026-12-20");
    assert.match(await refused("close 2025"), "already closed");

    assert.match(await books("undo payment-1.1 --to 2 --yes"), "closed year on 2027-01-01");
    await statement("2026-12-30,5.00,Anna Example,Strom 0001");
    const closed = { Bank: 31, "0001": -31 };
    const corrected = { Bank: 36, "0001": -5, "0002": -31 };
    assert.equal(await balances("--end", "2027"), closed);
    assert.equal(await balances(), corrected);

    // Closing the next year stores those corrections, which must not be booked again.
    clock.day = "2028-02-01";
    await books("close 2027 --yes");
    assert.equal(await balances("--begin", "2028"), {});
    await books("assign 2026-12-20.1 1 --yes");
    assert.equal(await balances("--end", "2027"), closed);
    assert.equal(await balances("--end", "2028"), corrected);
    assert.equal(await balances(), { Bank: 36, "0001": -36 });

    clock.day = "2029-02-01";
    await books("close 2028 --yes");
    assert.match(await undoLast(), "the year 2028 is open again");
    await books("close 2028 --yes");
  }));

test("printed numbers restart with the year, and commands show and accept them", () =>
  withAccounts(async ({ clock, data, bill, books }) => {
    await appendFile(join(data, "bill.yaml"), "firstBill: 2026-0143\nyearlyNumbers: YYYY-001\n");
    clock.day = "2026-12-31";
    newBills(await bill("2026-11", "2026-12"));
    clock.day = "2027-01-10";
    assert.equal(
      newBills(await bill("2026-12", "2027-01")).map(({ number }) => number),
      [145, 146],
    );

    assert.match(await books("items 2"), /bill 2026-0144 .* bill 2027-002 /);
    assert.match(await books("history"), /bills 2027-001 to 2027-002.*bills 2026-0143 to 2026-0144/);
    assert.match(await books("adjust 2 --credit 1 --text Meter --bill 2026-0144 --yes"), "stored");
    assert.match(await books("undo bill-2027-002 --yes"), "bill 2027-003 replaces bill 2027-002");
    assert.match(await books("journal"), /Bill 2026-0143,.*Reversal of bill 2027-002,/);
  }));

test("an adjustment that is entered twice needs --again, unless the first was undone", () =>
  withAccounts(async ({ run, undoLast }) => {
    const adjust = (...words) => run("books", "adjust", "2", "--credit", "1", "--yes", "--text", ...words);
    await adjust("Meter");
    await undoLast();
    assert.is((await adjust("Meter")).error, "");
    assert.match((await adjust("Meter")).error, /add --again.*SIGNING_REPEATED/s);

    for (const words of [["Meter", "--again"], ["Cable"]]) {
      const { exit, error } = await adjust(...words);
      assert.is(exit, 0);
      assert.match(error, "already has an adjustment of this amount");
    }
  }));

test("an adjustment is not entered twice after an opposite one, or after the next bill if it names its own", () =>
  withChangingAccounts("community", "", async (accounts) => {
    const plan = (request) => (accounting) =>
      planAdjustment(accounting, {
        account: "0001",
        amount: -5_000_000n,
        text: "Meter",
        isSale: false,
        ...request,
      });
    const isAgain = async (request) => (await plan(request)(await accounts.open())).isEnteredAgain;
    await accounts.bill(0);
    for (const request of [{ amount: 5_000_000n, text: "Key" }, {}, { forBill: 1 }])
      await accounts.commit(plan(request));
    assert.equal([await isAgain({}), await isAgain({ forBill: 1 })], [true, true]);

    await accounts.bill(1);
    assert.equal([await isAgain({}), await isAgain({ forBill: 1 })], [false, true]);
  }));

test("a community's payment that is entered twice needs --again", () =>
  withAccounts(async ({ run, json }) => {
    const pay = (...words) => run("community", "payment", "2", "--paid-in", "60", "--yes", ...words);
    const entries = async () => (await json("history")).entries.length;
    await pay();
    const once = await entries();

    assert.match((await pay()).error, /add --again.*SIGNING_REPEATED/s);
    assert.is(await entries(), once);
    await pay("--again");
    assert.is(await entries(), once + 1);
  }));

test.run();
