/** Bills a community's later months, after files, members and prices have changed. */

import { appendFile, readFile, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { BillsView } from "../../../agent/api/printed/bills.ts";
import { laterDate } from "../../../agent/input/calendar.ts";
import { entryOf, transactionOf, zipOf } from "../../support/accounts/bankFiles.ts";
import { dated } from "../../support/accounts/billedTreasurer.ts";
import {
  ANNA_IN,
  ANNA_OUT,
  BEN_IN,
  MEMBERS,
  newBills,
  sharedDays,
  withCommunity,
} from "../../support/accounts/communityWorld.ts";
import { hledgerBalances } from "../../support/accounts/hledger.ts";
import { sdatXml } from "../../support/accounts/operatorFiles.ts";
import { edso, NOW_MS } from "../../support/commands/cliWorld.ts";

const month = (number: number) => [`2026-0${number}-01`, `2026-0${number + 1}-01`] as const;
const USUAL = [`${ANNA_IN},0,`, `${ANNA_OUT},,6`, `${BEN_IN},6,`];

/** Repeats rows of the form `point,bought,sold` for each day of a month. */
function daily(number: number, rows: readonly string[] = USUAL): string {
  const [from, to] = month(number);
  const lines = ["from,to,point,bought,sold"];
  for (let day: string = from; day < to; day = laterDate(day, 1))
    lines.push(...rows.map((row) => `${day},${laterDate(day, 1)},${row}`));
  return lines.join("\n");
}

test("the next bill charges a doubtful correction only if it is accepted, and then states its doubt and its file", () =>
  withCommunity(async ({ load, bill, accept }) => {
    await load(daily(6));
    newBills(await bill(...month(6)));
    const { hash } = (await load(daily(6, USUAL.with(2, `${BEN_IN},60,`)))).json().files[0];
    await load(daily(7));
    const waiting = await bill(...month(7));
    const [anna] = (waiting.json() as BillsView).bills.map((one) => one.bill);
    assert.match(waiting.error, "BILLS_WAIT");
    await accept(...month(7));
    const [ben] = newBills(await bill(...month(7)));
    assert.equal(
      [ben?.figures.totalCents, ben?.operator?.doubts, anna?.operator?.doubts],
      [3_720 + 32_400, ["imbalance"], []],
    );
    assert.is(ben?.operator?.files[1]?.hash, hash);
  }));

test("the first run also bills the imported months before it, and later runs warn of older ones", () =>
  withCommunity(async ({ load, bill, members }) => {
    for (const number of [4, 5, 6]) await load(daily(number));
    const ben = newBills(await bill(...month(6))).filter(({ account }) => account === "0002");
    assert.equal(
      ben.map(({ figures }) => figures.dueCents),
      [3_600, 7_320, 10_920],
    );
    await load(daily(3));
    const warning = /energy from 2026-03-01 to 2026-03-31 has no bills/;
    assert.match((await bill(...month(6))).error.replace(/\s+/g, " "), warning);
    await members(MEMBERS.replaceAll(";;\n", ";2026-04-01;\n"));
    assert.not.match((await bill(...month(6))).error.replace(/\s+/g, " "), "has no bills");
  }));

test("a direction that stops is missing, and not zero", () =>
  withCommunity(async ({ load, bill }) => {
    await load(daily(6, USUAL.with(2, `${BEN_IN},6,0.001`)));
    const lacks = `metering point ${BEN_IN} of account 0002 lacks values for generation from 2026-07-01 to 2026-07-31`;
    assert.equal((await load(daily(7))).json().faults, [lacks]);
    assert.match((await bill(...month(7))).error, lacks);
  }));

test("a namesake needs an account number, and the preview names the points that a member loses", () =>
  withCommunity(async ({ members }) => {
    const refused = await members("name;metering point\nBen Example;AT9");
    assert.match(
      refused.error,
      /TABLE_INVALID.*is that of account 0002, whose metering points are all different/s,
    );
    assert.is(
      (await members("account;name;metering point\n7;Ben Example;AT9")).json().members[0].standing,
      "new",
    );
    assert.equal((await members(`name;metering point\nAnna Example;${ANNA_IN}`)).json().members[0].dropped, [
      ANNA_OUT,
    ]);
  }));

test("a late bill for a billed month warns if the price has changed without a date", () =>
  withCommunity(async ({ load, bill, members, data }) => {
    await load(daily(6));
    newBills(await bill(...month(6)));
    await members(
      `${MEMBERS.replace(`${BEN_IN};;`, `${BEN_IN};;2026-06-15`)}Cleo Example;;${BEN_IN};2026-06-16;\n`,
    );
    const warning = /other\s+prices\s+or\s+tax\s+rates\s+than\s+bill\s+2/;
    assert.not.match((await bill(...month(6), "--draft")).error, warning);
    const path = join(data, "bill.yaml");
    await writeFile(path, (await readFile(path, "utf8")).replace("0.20", "0.30"));
    assert.match((await bill(...month(6), "--draft")).error, warning);
  }));

test("daily totals are checked by day, and a month's totals are said to be unchecked", () =>
  withCommunity(async ({ load }) => {
    const { check } = (await load(daily(6).replace(`${BEN_IN},6,`, `${BEN_IN},8,`))).json();
    assert.equal(
      [check.uncheckedIntervals, check.findings.length, check.energyWh, check.amount],
      [0, 1, 2_000, 0.4],
    );
    const totals = (
      await load(`from,to,point,bought,sold\n${USUAL.map((row) => `${month(7)},${row}`).join("\n")}`)
    ).json();
    assert.equal(
      [totals.check, totals.notes],
      [null, ["the operator's figures are not checked, because the files have totals of several days"]],
    );
  }));

test("of SDAT messages, the newest counts for each day, also inside an archive and after a cancellation", async () => {
  const message = (from: number, created: number, benMilliWh: number, status = 9) => {
    const file = {
      ...sharedDays(`2026-06-0${from}`, `2026-06-0${from + 1}`, benMilliWh),
      createdMs: Date.parse(`2026-06-${created}`),
    };
    return sdatXml(file, { status });
  };
  const archive = zipOf({ "1.xml": message(1, 11, 25_000), "2.xml": message(2, 15, 25_000) });
  const replacement = message(1, 12, 50_000, 5);
  const cancellation = message(1, 12, 0, 1);
  for (const [files, wh] of [
    [[archive, replacement], 7_200],
    [[replacement, archive], 7_200],
    [[archive, cancellation, message(1, 10, 25_000)], null],
    [[cancellation, archive], null],
    [[cancellation, archive, message(1, 13, 50_000)], 7_200],
  ] as const)
    await withCommunity(async ({ load, bill }) => {
      for (const file of files) assert.is((await load(file)).exit, 0);
      const run = await bill("2026-06-01", "2026-06-03");
      if (wh === null) assert.match(run.error, /COMMUNITY_INCOMPLETE.*on 2026-06-01/s);
      else assert.is(newBills(run)[1]?.figures.meteredWh, wh);
    });
});

test("a payout is recognised by its order after a correction has changed the credit note", () =>
  withCommunity(async ({ load, bill, must, data, file }) => {
    await appendFile(join(data, "bill.yaml"), "iban: DE89370400440532013000\n");
    await must("sepa", "details", "1", "--iban", "AT611904300234573201", "--holder", "Anna Example");
    await load(daily(6));
    newBills(await bill(...month(6)));
    const { file: path } = (await must("sepa", "payouts", "--out", join(data, "../bank"), "--json")).json();
    const [id] = /(?<=<EndToEndId>)[^<]+/.exec(await readFile(path, "utf8")) ?? [];
    await load(daily(6, [`${ANNA_IN},0,`, `${ANNA_OUT},,5`, `${BEN_IN},5,`]));
    newBills(await bill(...month(6), "--correct"));
    const entry = entryOf("-18.00", transactionOf("", `<Refs><EndToEndId>${id}</EndToEndId></Refs>`));
    const statement = dated(new Date(NOW_MS).toISOString().slice(0, 10), entry);
    await must("pay", await file("statement.xml", statement), "--yes");
    const balances = hledgerBalances((await must("books", "journal")).out, "Assets:Bank");
    assert.equal(balances, { "Assets:Bank": "-18.00 EUR" });
  }));

test("a command stores nothing if the accounts change while it waits at its question", () =>
  withCommunity(async ({ load, data, file, members }) => {
    const meanwhile = async (words: readonly string[], change: () => Promise<unknown>) => {
      const terminal = { isTerminal: true, answers: ["y"], onQuestion: change };
      assert.match((await edso([...words, "--data", data], terminal)).error, "COMMUNITY_BUSY");
    };
    await load(daily(6));
    await meanwhile(["bill", "--all", "--from", "2026-06", "--to", "2026-07", "--out", `${data}-out`], () =>
      load(daily(7)),
    );
    const list = await file("late.csv", "name;metering point\nCleo Example;AT8");
    await meanwhile(["community", "members", list], () => members("name;metering point\nDan Example;AT9"));
  }));

test("prices in cents, a loss and an oversized file are named", () =>
  withCommunity(async ({ load, bill, run, data, file }) => {
    const path = join(data, "bill.yaml");
    const large = await file("large.xlsx", "PK");
    const settings = await readFile(path, "utf8");
    await load(daily(6));
    await truncate(large, 81 * 2 ** 20);
    assert.match((await run("community", "import", large)).error, "OPERATOR_FILE_TOO_LARGE");
    await writeFile(path, settings.replace("0.20", "20"));
    assert.match((await bill(...month(6))).error, /buyerPrice.*far above any usual price.*not in cents/s);
    await writeFile(path, settings.replace("0.20", "0.09"));
    assert.match((await bill(...month(6))).error, /makes\s+a\s+loss/);
  }));

test.run();
