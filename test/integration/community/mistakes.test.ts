/** The mistakes of a treasurer, what edso says about them, and how each is undone. */
import { appendFileSync, cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { ANNA_IN, ANNA_OUT, BEN_IN, newBills, withCommunity } from "../../support/accounts/communityWorld.ts";

const OWN_IBAN = "DE89370400440532013000";
const IBAN = "AT611904300234573201";
const LIST = `account;name;metering point;iban;mandate id;mandate date
1;Anna Example;${ANNA_IN}, ${ANNA_OUT};${IBAN};;
2;Ben Example;${BEN_IN};${IBAN};M-2;2025-01-05
`;

const test = suite("a treasurer's mistakes");

/** Each month, Ben buys 300 kWh for 60.00, and Anna sells them for 30.00. Today is 20 December 2026. */
function withOak(act) {
  return withCommunity(
    async (world) => {
      const { data, must, file } = world;
      const settings = readFileSync(join(data, "bill.yaml"), "utf8");
      const configure = (iban) =>
        writeFileSync(join(data, "bill.yaml"), `${settings}iban: ${iban}\ncreditorId: DE98ZZZ09999999999\n`);
      const ok = (line) => must(...line.split(" "));
      const json = async (line) => (await ok(`${line} --json`)).json();
      configure(OWN_IBAN);
      await world.members(LIST);
      await act({
        ...world,
        ok,
        json,
        configure,
        code: async (line) => /code: (\w+)/.exec((await world.run(...line.split(" "))).error)?.[1],
        month: async (from, to) => {
          await world.load(energy(from, to));
          return newBills(await world.bill(from, to));
        },
        pay: async (text, options = "--yes") => ok(`pay ${await file("statement", text)} ${options}`),
        balances: async () => (await json("books items")).accounts.map(({ balanceCents }) => balanceCents),
        orders: async (kind) =>
          (await json(`sepa ${kind}`)).batch?.orders.map(({ account, cents }) => `${account} ${cents}`) ?? [],
        newest: async () => (await json("books history --count 1")).entries[0],
        bank: async () => {
          const postings = (await ok("books journal")).out.matchAll(/^ +Assets:Bank +(\S+)/gm);
          return [...postings].reduce((sum, [, amount]) => sum + Math.round(100 * Number(amount)), 0);
        },
      });
    },
    { nowMs: () => Date.parse("2026-12-20T12:00Z") },
  );
}

function energy(from, to, kwh = 300, columns = "bought,sold") {
  return `point,from,to,${columns}\n${ANNA_IN},${from},${to},0,\n${ANNA_OUT},${from},${to},,${kwh}\n${BEN_IN},${from},${to},${kwh},\n`;
}

/** Each row is a day of December, whole euros and a text. */
function mt940(opening, ...rows) {
  const signed = (euros) => `${euros < 0 ? "D" : "C"}%${Math.abs(euros)},00`;
  const balance = (euros) => signed(euros).replace("%", "261201EUR");
  const entries = rows.map(
    ([day, euros, text]) => `:61:2612${day}${signed(euros).replace("%", "")}NTRFNONREF\n:86:${text}\n`,
  );
  const closing = rows.reduce((sum, [, euros]) => sum + euros, opening);
  return `:20:1\n:25:${OWN_IBAN}\n:28C:1/1\n:60F:${balance(opening)}\n${entries.join("")}:62F:${balance(closing)}\n-\n`;
}

const oneLine = (text) => text.replace(/\s+/g, " ");

test("a payment for the wrong member is moved, and an overlapping statement does not bring it back", () =>
  withOak(async ({ month, pay, ok, code, json, balances, orders, newest, bank }) => {
    const [anna] = await month("2026-10", "2026-11");
    const statement = mt940(100, ["02", 20, anna.terms.reference]);
    await pay(statement);
    await ok("books undo payment-1.1 --to 2 --yes");
    assert.equal((await newest()).details, [
      "reversed: 20.00 from account 0001 on 2026-12-02",
      "recorded: 20.00 from account 0002 on 2026-12-02",
    ]);
    await pay(statement);
    assert.equal([await balances(), await bank()], [[-3000, 4000], 12_000]);
    assert.equal([await orders("payouts"), await orders("debits")], [["0001 3000"], ["0002 4000"]]);
    assert.is(await code("books undo payment-1.1 --yes"), "HISTORY_NOT_UNDONE");

    const { number } = await newest();
    await ok(`books undo ${number} --yes`);
    assert.equal(await balances(), [-5000, 6000]);
    assert.is(await code(`books undo ${number} --yes`), "HISTORY_NOT_UNDONE");
    assert.equal(
      (await json("books history")).entries.slice(0, 2).map(({ undoes, undoneBy }) => [undoes, undoneBy]),
      [
        [number, null],
        [null, number + 1],
      ],
    );
  }));

test("an import with a returned payment is withdrawn only if the return was imported before it", () =>
  withOak(async ({ month, pay, ok, code, newest, balances }) => {
    const [, { terms }] = await month("2026-10", "2026-11");
    const header = "date;account;amount;reference\n";
    const withdrawable = async (row) => {
      await pay(header + row);
      return `books undo ${(await newest()).number} --yes`;
    };
    const payment = `2026-12-02;2;60;${terms.reference}`;
    const first = await withdrawable(payment);
    const back = await withdrawable("2026-12-09;2;-60;Returned direct debit");
    assert.is(await code(first), "HISTORY_NOT_UNDONE");
    await ok(back);
    await ok(first);

    await withdrawable("2026-12-09;2;-60;Returned direct debit");
    await ok(await withdrawable(payment));
    assert.equal(await balances(), [-3000, 12_000]);
  }));

test("the journal follows the bank's balance across the pages of one day, and the review names a missing page", () =>
  withOak(async ({ month, pay, run, bank }) => {
    await month("2026-10", "2026-11");
    const findings = async () =>
      (await run("books", "review", "--json"))
        .json()
        .findings.flatMap(({ kind, what }) => (kind === "unassigned-rows" ? [] : what));
    await pay(mt940(100, ["02", 20, "Gift"]));
    await pay(mt940(120, ["02", 3, "Gift"], ["03", 4, "Gift"]));
    assert.equal([await bank(), await findings()], [12_700, []]);
    await pay(mt940(135, ["03", 1, "Gift"]));
    assert.is(await bank(), 13_600);
    assert.match(
      (await findings()).join(),
      /changed by 36.00 from 2026-12-02 to 2026-12-03.* add up to 28.00/,
    );
    await pay(mt940(127, ["03", 8, "Gift"]));
    assert.equal([await bank(), await findings()], [13_600, []]);
  }));

test("a reversed payment that a bill has counted is on the next bill, and is not debited unannounced", () =>
  withOak(async ({ month, ok, orders, balances }) => {
    await ok("community payment 2 --paid-in 25 --on 2026-10-10 --yes");
    await month("2026-10", "2026-11");
    await ok("books undo payment-1.1 --yes");
    assert.equal([await balances(), await orders("debits")], [[-3000, 6000], ["0002 3500"]]);
    const [, ben] = await month("2026-11", "2026-12");
    assert.equal(
      [ben.figures.openingCents, ben.figures.payments[0].cents, ben.figures.dueCents],
      [3500, 2500, 12_000],
    );
    assert.equal(await orders("debits"), ["0002 12000"]);
  }));

test("a cancelled bill charges nothing and no tax, also after a correction or a further bill", () =>
  withOak(async ({ data, month, bill, ok, code, balances, orders }) => {
    appendFileSync(join(data, "bill.yaml"), "taxPercent: { usual: 20 }\nmemberFee: 1\n");
    await month("2026-09", "2026-10");
    await month("2026-10", "2026-11");
    await ok(`sepa debits --out ${data}-sepa`);
    const said = oneLine((await ok("books undo bill-2 --yes")).out);
    assert.match(said, "bill 5 replaces bill 2, with a total of 0.00");
    assert.match(said, "bill 6 replaces bill 4, with a total of 61.00 and an amount due of 61.00");
    assert.match(said, "SEPA file 1 has an order for the former amount");
    await ok("sepa cancel 1 --yes");
    assert.equal([await balances(), await orders("debits")], [[-5800, 6100], ["0002 6100"]]);
    const again = await bill("2026-09", "2026-10", "--replace");
    const { figures } = again.json().bills[1].bill;
    assert.equal(
      [newBills(again), figures.totalCents, figures.taxes],
      [[], 0, [{ percent: 20, netCents: 0, taxCents: 0 }]],
    );
    const [, ben] = await month("2026-11", "2026-12");
    assert.is(ben.figures.dueCents, 12_200);
    for (const target of ["bill-2", "bill-99", "bill-1 --to 2"])
      assert.is(await code(`books undo ${target} --yes`), "HISTORY_NOT_UNDONE", target);
    await ok("books undo bill-7 --yes");
    assert.equal(await balances(), [-5800, 12_200]);
  }));

test("a cancelled period stays at nothing when its values or its tax rate change, until that is undone", () =>
  withOak(async ({ data, month, load, bill, ok, balances }) => {
    appendFileSync(join(data, "bill.yaml"), "taxPercent: { usual: 20 }\n");
    await month("2026-09", "2026-10");
    await ok("books undo bill-2 --yes");
    await load(energy("2026-09", "2026-10", 100));
    assert.is((await month("2026-10", "2026-11"))[1].figures.dueCents, 6000);
    assert.is((await month("2026-11", "2026-12"))[1].figures.dueCents, 12_000);
    appendFileSync(join(data, "bill.yaml"), "changes: [{ from: 2026-09-01, taxPercent: { usual: 10 } }]\n");
    const { number, figures } = newBills(await bill("2026-09", "2026-10", "--correct"))[1];
    assert.equal([figures.totalCents, figures.taxes], [0, [{ percent: 10, netCents: 0, taxCents: 0 }]]);
    await ok(`books undo bill-${number} --yes`);
    assert.is((await balances())[1], 14_000);
  }));

test("a cancellation also takes back what a later bill has charged for its period", () =>
  withOak(async ({ month, load, bill, ok, balances }) => {
    await load(energy("2026-09", "2026-10", 0));
    await ok("books adjust 2 --charge 5 --text Fee --yes");
    const [{ number }] = newBills(await bill("2026-09", "2026-10"));
    await load(energy("2026-09", "2026-10"));
    await month("2026-10", "2026-11");
    await ok(`books undo bill-${number} --yes`);
    assert.is((await balances())[1], 6500);
  }));

test("a cancellation charges no doubtful values that nobody has accepted", () =>
  withOak(async ({ month, load, bill, ok, code, balances }) => {
    const unbalanced = (from, to, kwh) => energy(from, to).replace(/300,\n$/, `${kwh},\n`);
    await month("2026-09", "2026-10");
    await load(unbalanced("2026-10", "2026-11", 400));
    await ok("books decide --all --from 2026-10 --to 2026-11 --accept --yes");
    await bill("2026-10", "2026-11");
    await load(unbalanced("2026-09", "2026-10", 5000));
    assert.is(await code("books undo bill-4 --yes"), "HISTORY_NOT_UNDONE");
    await ok("books undo bill-2 --yes");
    assert.is(await code("books undo bill-5 --yes"), "HISTORY_NOT_UNDONE");
    await load(unbalanced("2026-10", "2026-11", 5000));
    // The seller's values are still those that the decision covers.
    await ok("books undo bill-1 --yes");
    assert.equal(await balances(), [-3000, 8000]);
  }));

test("a cancelled bill whose doubt was accepted is charged again with the same values", () =>
  withOak(async ({ load, bill, ok, balances }) => {
    await load(energy("2026-10", "2026-11").replace(/300,\n$/, "400,\n"));
    await ok("books decide --all --from 2026-10 --to 2026-11 --accept --yes");
    await bill("2026-10", "2026-11");
    await ok("books undo bill-2 --yes");
    await ok("books undo bill-3 --yes");
    assert.equal(await balances(), [-3000, 8000]);
  }));

test("a cancellation leaves an adjustment and the difference of an earlier bill", () =>
  withOak(async ({ month, load, ok, balances }) => {
    await month("2026-09", "2026-10");
    await load(energy("2026-09", "2026-10", 100));
    await ok("books adjust 2 --charge 5 --text Fee --yes");
    await month("2026-10", "2026-11");
    await ok("books undo bill-4 --yes");
    assert.is((await balances())[1], 2500);
  }));

test("a withdrawn statement leaves no payment or row, repeats no order, and can be imported again", () =>
  withOak(async ({ month, pay, ok, json, data, balances, orders, newest, bank }) => {
    await month("2026-10", "2026-11");
    const [{ endToEndId, text }] = (await json(`sepa debits --out ${data}-sepa`)).batch.orders;
    const statement = mt940(100, ["20", 60, `EREF+${endToEndId} SVWZ+${text}`], ["20", -5, "Fee"]);
    await pay(statement);
    await ok(`books undo ${(await newest()).number} --yes`);
    assert.equal([await balances(), await bank(), await orders("debits")], [[-3000, 6000], 0, []]);
    await pay(statement);
    assert.equal([await balances(), await bank()], [[-3000, 0], 15_500]);
  }));

test("a statement is withdrawn only after the later ones that have its rows", () =>
  withOak(async ({ month, pay, ok, code, balances, newest }) => {
    const [, ben] = await month("2026-10", "2026-11");
    await pay(mt940(0, ["02", 60, ben.terms.reference]));
    const { number } = await newest();
    await pay(mt940(0, ["02", 60, ben.terms.reference], ["09", -5, "Fee"]));
    assert.is(await code(`books undo ${number} --yes`), "HISTORY_NOT_UNDONE");
    await ok(`books undo ${number + 1} --yes`);
    assert.equal(await balances(), [-3000, 0]);
    await ok(`books undo ${number} --yes`);
    assert.equal(await balances(), [-3000, 6000]);
  }));

test("a row that was answered twice and then moved is not recorded again", () =>
  withOak(async ({ pay, ok, balances }) => {
    const statement = mt940(0, ["02", 20, "Thank you"]);
    const [{ id }] = (await pay(statement, "--preview --json")).json().import.rows;
    await pay(statement, `--yes --answer ${id}=1`);
    await ok("books undo payment-1.1 --yes");
    await pay(statement, `--yes --answer ${id}=2`);
    await ok("books undo payment-3.1 --to 1 --yes");
    await pay(statement);
    assert.equal(await balances(), [-2000, 0]);
  }));

test("values that a later file confirms outlast a withdrawal", () =>
  withOak(async ({ load, bill, ok }) => {
    await load(energy("2026-10", "2026-11", 100));
    await load(energy("2026-10", "2026-11", 250));
    await load(energy("2026-10", "2026-11", 250) + energy("2026-11", "2026-12").replace(/.*\n/, ""));
    await ok("books undo import-2 --yes");
    assert.is(newBills(await bill("2026-10", "2026-11"))[1]?.figures.dueCents, 5000);
  }));

test("a difference that a lost bill has hidden is billed when its file is back", () =>
  withOak(async ({ month, load, data }) => {
    await month("2026-08", "2026-09");
    await month("2026-09", "2026-10");
    await load(energy("2026-08", "2026-09", 400));
    const { hash } = JSON.parse(readFileSync(join(data, "accounts/bills/issued-1.json"), "utf8")).bills[1];
    const path = join(data, `accounts/bills/${hash}.json`);
    const saved = readFileSync(path);
    rmSync(path);
    await month("2026-10", "2026-11");
    writeFileSync(path, saved);
    assert.is((await month("2026-11", "2026-12"))[1].figures.dueCents, 26_000);
  }));

test("neither an old list nor an undo moves a newer mandate to the former bank account", () =>
  withOak(async ({ ok, code, members, newest }) => {
    await ok(`sepa details 2 --iban ${OWN_IBAN}`);
    const { number } = await newest();
    await ok("sepa details 2 --mandate-id M-3 --mandate-date 2026-06-01");
    assert.is(await code(`books undo ${number} --yes`), "HISTORY_NOT_UNDONE");
    await members(LIST);
    assert.match((await ok("sepa details 2")).out, /DE89 .* M-3/);
  }));

test("a typed payment is a question on the statement, and a skipped duplicate is not money", () =>
  withOak(async ({ month, pay, ok, balances, bank }) => {
    const [, ben] = await month("2026-10", "2026-11");
    await ok("community payment 2 --paid-in 60 --yes");
    const statement = mt940(0, ["02", 60, ben.terms.reference]);
    const [row] = (await pay(statement, "--preview --json")).json().import.rows;
    assert.is(row.reason, "possible-duplicate");
    await pay(statement, `--yes --answer ${row.id}=skip`);
    assert.equal([await balances(), await bank()], [[-3000, 0], 6000]);
    await pay(mt940(60, ["10", 5, ben.terms.reference]));
    const byValueDate = `Date;Name;Description;Amount\n2026-12-11;Ben Example;${ben.terms.reference};5.00\n`;
    const [again] = (await pay(byValueDate, "--preview --json")).json().import.rows;
    await pay(byValueDate, `--yes --answer ${again.id}=skip`);
    assert.equal([await balances(), await bank()], [[-3000, -500], 6500]);
  }));

test("a file without payments is stored only after a confirmation", () =>
  withOak(async ({ pay, bank }) => {
    const other = "Booking date;Name;Description;Amount\n2026-12-01;Employer;Salary;2400.00\n";
    assert.match(oneLine((await pay(other, "--json")).error), "the file was not stored");
    assert.is(await bank(), 0);
    await pay(other);
    assert.is(await bank(), 240_000);
  }));

test("a missing statement is reported until its rows are imported, also from a table", () =>
  withOak(async ({ pay, json, bank, load, bill }) => {
    const findings = async () =>
      (await json("books review")).findings.map(({ kind, cents }) => `${kind} ${cents}`);
    await pay(mt940(100, ["02", -5, "Fee"]));
    assert.match(
      oneLine((await pay(mt940(45, ["15", -7, "Fee"]))).error),
      "95.00 after 2026-12-02, but 45.00 before 2026-12-15",
    );
    assert.equal(
      [await findings(), await bank()],
      [["missing-statement 5000", "unassigned-rows 1200"], 3800],
    );
    await load(energy("2026-10", "2026-11"));
    assert.match((await bill("2026-10", "2026-11")).error, "a statement is missing");
    await pay("Booking date;Name;Description;Amount\n2026-12-08;Shop;Paper;-50.00\n");
    assert.equal([await findings(), await bank()], [["unassigned-rows 6200"], 3800]);
  }));

test("an order that the accounts have not made proves that they are an old copy", () =>
  withOak(async ({ month, pay, json, data, load, bill }) => {
    await month("2026-10", "2026-11");
    cpSync(data, `${data}-copy`, { recursive: true });
    await month("2026-11", "2026-12");
    const [{ endToEndId, text }] = (await json(`sepa debits --out ${data}-sepa`)).batch.orders;
    rmSync(data, { recursive: true });
    cpSync(`${data}-copy`, data, { recursive: true });
    assert.match((await pay(mt940(0, ["20", 120, `EREF+${endToEndId} SVWZ+${text}`]))).error, "old copy");
    assert.equal(
      (await json("books review")).findings.map(({ kind }) => kind),
      ["old-copy"],
    );
    await load(energy("2026-11", "2026-12"));
    assert.match((await bill("2026-11", "2026-12")).error, "old copy");
  }));

test("neither an old list nor an undo revives a revoked mandate, and the list shows what it changes", () =>
  withOak(async ({ month, must, ok, code, members, file, orders, newest }) => {
    await month("2026-10", "2026-11");
    await must("sepa", "details", "2", "--mandate-id", "");
    assert.is(await code(`books undo ${(await newest()).number} --yes`), "HISTORY_NOT_UNDONE");
    const { error } = await members(LIST.replace("Ben Example", "Ben Sample"));
    assert.match(error, "the mandate M-2 in the list was revoked");
    assert.match(error, 'account 0002, name: from "Ben Example" to "Ben Sample"');
    await ok(
      `sepa details --file ${await file("details.csv", `account;mandate id;mandate date\n2;M-2;2025-01-05\n`)}`,
    );
    assert.equal(await orders("debits"), []);
    await ok("sepa details 2 --mandate-id M-2 --mandate-date 2025-01-05");
    assert.equal(await orders("debits"), ["0002 6000"]);
  }));

test("a wrong list is undone with its new members, unless a detail has changed again", () =>
  withOak(async ({ ok, code, json, members, newest, data }) => {
    const before = await json("community members");
    await members(
      `account;name;metering point;last day\n2;Wrong Name;${BEN_IN};30.06.2026\n3;Cleo Example;AT009;31.12.9999\n`,
    );
    const { number } = await newest();
    assert.is((await json("community members")).members[2].holdings[0].to, null);
    await ok("sepa details 3 --email cleo@example.org");
    await members(`account;name;metering point;last day\n2;Other Name;${BEN_IN};30.06.2026\n`);
    assert.is(await code(`books undo ${number} --yes`), "HISTORY_NOT_UNDONE");
    await ok(`books undo ${number + 2} --yes`);
    await ok(`books undo ${number} --yes`);
    assert.equal(await json("community members"), before);
    assert.not.match(allText(data), /cleo/i);
  }));

test("erasing bank details also erases them from the history", () =>
  withOak(async ({ ok, data }) => {
    await ok("sepa details 2 --email ben@example.org");
    await ok("sepa details 2 --forget");
    assert.not.match(allText(data), /ben@example|M-2/);
    assert.match((await ok("books history")).out, "erased details of account 0002");
  }));

test("a file with swapped columns is named beside the right one, and can be withdrawn", () =>
  withOak(async ({ load, bill, ok, code }) => {
    await load(energy("2026-10", "2026-11", 300, "sold,bought"));
    const [{ warnings }] = (await load(energy("2026-10", "2026-11"))).json().files;
    assert.match(warnings.join(), /Import 1 has the opposite direction for 2 .* both count/);
    await ok("books undo import-1 --yes");
    assert.equal(
      newBills(await bill("2026-10", "2026-11")).map(({ figures }) => figures.dueCents),
      [-3000, 6000],
    );
    assert.is(await code("books undo import-1 --yes"), "HISTORY_NOT_UNDONE");
  }));

test("withdrawing a correction that a bill has made up for charges the earlier values again", () =>
  withOak(async ({ month, load, ok, newest }) => {
    await month("2026-08", "2026-09");
    await load(energy("2026-08", "2026-09", 400));
    const { number } = await newest();
    assert.is((await month("2026-09", "2026-10"))[1].figures.totalCents, 8000);
    assert.is((await month("2026-10", "2026-11"))[1].figures.totalCents, 6000);
    await ok(`books undo ${number} --yes`);
    assert.is((await month("2026-11", "2026-12"))[1].figures.totalCents, 4000);
  }));

test("another community's file is refused, and a change to a very old bill is not promised", () =>
  withOak(async ({ load, month }) => {
    assert.match(
      (await load("point,from,to,bought,sold\nAT009,2026-10,2026-11,5,\n")).error,
      "COMMUNITY_INCOMPLETE",
    );
    await month("2025-08", "2025-09");
    await month("2025-09", "2026-11");
    assert.equal((await load(energy("2025-08", "2025-09", 400))).json().oldBills, [1, 2]);
    assert.equal((await load(energy("2025-09", "2026-11", 400))).json().oldBills, []);
  }));

test("--correct says that bills keep the issuer's wrong IBAN, and --replace replaces them once", () =>
  withOak(async ({ month, bill, configure, code, newest }) => {
    configure(IBAN);
    await month("2026-10", "2026-11");
    assert.is(await code(`books undo ${(await newest()).number} --yes`), "HISTORY_NOT_UNDONE");
    configure(OWN_IBAN);
    assert.match((await bill("2026-10", "2026-11", "--correct")).error, "bill 1, 2 keeps its issuer");
    const replaced = newBills(await bill("2026-10", "2026-11", "--replace"));
    assert.equal(
      replaced.map(({ corrects, terms }) => [corrects, terms?.iban]),
      [
        [1, OWN_IBAN],
        [2, OWN_IBAN],
      ],
    );
    assert.equal(newBills(await bill("2026-10", "2026-11", "--replace")), []);
  }));

test.run();

function allText(directory) {
  const paths = readdirSync(directory, { recursive: true, encoding: "utf8" }).filter((path) =>
    path.endsWith(".json"),
  );
  return paths.map((path) => readFileSync(join(directory, path), "utf8")).join();
}
