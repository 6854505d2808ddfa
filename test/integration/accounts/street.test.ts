/** The treasurer's month on a street of real agents. Bills are compared with the balances in the ledger's states. */

import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Bill, BillsView } from "../../../agent/api/printed/bills.ts";
import type { SepaPlanView } from "../../../agent/api/printed/sepa.ts";
import { withRoundingShare } from "../../../agent/app/accounts/bills/runRounding.ts";
import { streetAccounting, streetCheck } from "../../../agent/app/accounts/street/streetAccounting.ts";
import { readStreetAccounts } from "../../../agent/app/accounts/street/streetAccounts.ts";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { BilledStreet, hourAt, memberIdOfKey } from "../../support/accounts/billedStreet.ts";
import { assertBalanced, chargedCents, totalCents } from "../../support/accounts/billSums.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { identityOf } from "../../support/commands/cliWorld.ts";
import { keys } from "../../support/commands/office.ts";
import { guideText } from "../../support/guides/guideSteps.ts";
import { propertySeed } from "../../support/runner/propertySeed.ts";
import { headStateOf } from "../../support/streets/agedStreet.ts";

const SEED = propertySeed("street");
const test = suite("a street's bills and payments");
const MARCH = ["--from", "2026-03-01", "--to", "2026-04-01"];
const AS_ADMIN = ["--admin-keys", keys("grid-admin"), "--yes"];
const street = new BilledStreet({
  from: "2026-03-29",
  until: "2026-04-01",
  late: "2026-03-29 19:00",
  move: "2026-03-30 12:00",
  rekey: "2026-03-31 12:00",
  hoursPerBlock: 6,
  // Several gateways write here, which protocol version 6 refuses.
  protocolVersion: 5,
  outdated: "dep2",
});
const root = await mkdtemp(join(tmpdir(), "edso-street-"));
await street.start();
const run = await street.serve(join(root, "a"));
const runSecond = await street.serve(join(root, "b"), "dep2");
const { storeDisk } = street.street.gateway("dep1");
let issued: readonly Bill[] = [];

async function bills(...args: readonly string[]): Promise<BillsView["bills"]> {
  const done = await run(["bill", "--all", "--json", ...args]);
  assert.is(done.exit, 0, done.error);
  return (done.json() as BillsView).bills;
}

/** Returns what each key owes in the newest state, in micro-euros. */
function owedNow(): readonly bigint[] {
  const { accounts } = headStateOf(storeDisk).money;
  const newestKeys = ["dep1", "dep2", "dep3", "dep8", "dep5", "dep6", "dep7"];
  return newestKeys.map((name) => -(accounts.get(memberIdOfKey(name)) ?? 0n));
}

function postedReasons(): readonly string[] {
  return storeDisk.blocks.flatMap(({ block }) => {
    const read = readBlock(block);
    return (read.kind === "accept" ? read.value.body.transactions : []).flatMap(({ signed, refusal }) =>
      signed.transaction.content.kind === "payment" && refusal === null
        ? [signed.transaction.content.reason]
        : [],
    );
  });
}

async function bankFile(name: string, rows: readonly string[]): Promise<string> {
  await writeFile(join(root, name), ["date,amount,payer,payment reference", ...rows, ""].join("\n"));
  return join(root, name);
}

/** Returns the first hour of 30 March up to which that day's bills have a cent of rounding. */
async function firstRoundedHour(): Promise<number> {
  for (let hour = 1; hour < 10; hour += 1) {
    const drafts = await bills("--draft", "--from", "2026-03-30", "--to", `2026-03-30 0${hour}:00`);
    if (drafts.some(({ bill }) => bill.figures.balanceRoundingCents !== undefined)) return hour;
  }
  throw new Error("no period has a cent of rounding");
}
const roundedHour = await firstRoundedHour();
const roundedUntil = `2026-03-30 0${roundedHour}:00`;

test("the bills of any period equal the ledger, and a household's bill is the same alone", async () => {
  const agent = agentClient(join(root, "a", "agent.sock"));
  const at = (hour: number) =>
    `2026-03-${30 + Math.floor(hour / 24)} ${String(hour % 24).padStart(2, "0")}:00`;
  let adjusted = 0;
  const property = fc.property(fc.uniqueArray(fc.nat(47), { minLength: 2, maxLength: 2 }), async (hours) => {
    const from = at(Math.min(...hours));
    const to = at(Math.max(...hours));
    const period = ["--draft", "--from", from, "--to", to];
    const all = (await bills(...period)).map(({ bill }) => bill);
    assert.is(totalCents(all), await chargedCents(agent, hourAt(from), hourAt(to)));
    for (const bill of all) assertBalanced(bill);
    const one = all.find(({ figures }) => figures.balanceRoundingCents !== undefined);
    if (one === undefined || ++adjusted > 1) return;
    const alone = (await run(["bill", one.account, "--json", ...period])).json() as BillsView;
    assert.equal(alone.bills[0]?.bill.figures, one.figures);
  });
  await fc.assert(property, { seed: SEED, numRuns: 10, examples: [[[0, roundedHour]], [[40, 23]]] });
  assert.ok(adjusted > 0);
});

test("a cent of rounding is shown, exported, confirmed by a neighbour and kept by a correction", async () => {
  const data = join(root, "c");
  const out = join(root, "c", "out");
  const runThird = await street.serve(data, "dep3");
  await writeFile(join(data, "bill.yaml"), "issuer: Test Street Association\n");
  const period = ["--from", "2026-03-30", "--to", roundedUntil, "--yes", "--json", "--out", out];
  const issue = async (...args: readonly string[]) =>
    ((await runThird(["bill", ...args, ...period])).json() as BillsView).bills.map(({ bill }) => bill);
  const drafts = await issue("--all", "--draft");
  const { account, figures } = drafts.find((bill) => bill.figures.balanceRoundingCents !== undefined)!;
  await issue(account);
  const path = join(out, `${account}-bill-1`);
  assert.match(await readFile(`${path}.html`, "utf8"), /Rounding of the balance.{1,80}€0\.01/);
  assert.match((await runSecond(["street", "check-bill", `${path}.json`])).out, "matches the ledger");
  const bill: Bill = JSON.parse(await readFile(`${path}.json`, "utf8"));
  await writeFile(`${path}.json`, JSON.stringify({ ...bill, figures: withRoundingShare(figures, 2) }));
  assert.match((await runSecond(["street", "check-bill", `${path}.json`])).error, /total, rounding/);
  await runThird(["street", "recipient", account, "--name", "Another Name"]);
  const all = await issue("--all", "--correct");
  assert.equal(
    all.map((one) => one.figures),
    drafts.map((one) => one.figures),
  );
  const rows = (await readFile(join(out, "bookkeeping.csv"), "utf8")).trim().split("\r\n").slice(1);
  const booked = (type: RegExp) =>
    rows
      .map((row) => row.split(","))
      .reduce((sum, row) => sum + (type.test(row[4] ?? "") ? Math.round(100 * Number(row[11])) : 0), 0);
  assert.is(booked(/bill|credit note|reversal/), totalCents(all));
  assert.is(
    booked(/./),
    all.reduce((sum, one) => sum + one.figures.dueCents - one.figures.openingCents, 0),
  );
});

test("every household gets a bill that equals its balance, also after a move and a new key", async () => {
  const out = ["--out", join(root, "march"), ...MARCH];
  assert.match((await run(["bill", "--all", "--yes", ...out])).error, "BILL_NO_ISSUER");
  await writeFile(join(root, "a", "bill.yaml"), "issuer: Test Street Association\n");
  assert.match((await run(["bill", "--all", ...out], { answers: "n" })).error, "BOOKS_UNCONFIRMED");
  issued = (await bills("--yes", ...out)).map(({ bill }) => bill);
  assert.equal(
    issued.map(({ number }) => number),
    [1, 2, 3, 4, 5, 6, 7],
  );
  const exact = issued.map(
    (bill) => BigInt(bill.figures.dueMicroCoins) - BigInt(bill.offLedgerMicroCoins ?? 0),
  );
  assert.equal(exact.map(String).sort(), owedNow().map(String).sort());
  for (const { figures, prices = [] } of issued) {
    assert.is(
      prices.reduce((sum, { microCoins }) => sum + BigInt(microCoins), 0n),
      BigInt(figures.dueMicroCoins),
    );
    assert.ok(Math.abs(figures.totalCents * 10_000 - Number(figures.dueMicroCoins)) < 10_000);
  }
  const [left, joined] = issued.filter(({ figures }) => figures.stays[0]?.point === "dep6");
  assert.ok((left?.figures.stays[0]?.toMs ?? 0) < (joined?.figures.stays[0]?.fromMs ?? 0));
  const local = joined?.prices?.filter(({ kind }) => kind === "local").map((line) => line.priceMicroCoins);
  assert.equal(local?.sort(), [160_000, 210_000]);
  assert.ok(issued.some(({ finalSettlement }) => finalSettlement?.ownMicroCoins !== undefined));
  assert.ok((await readdir(join(root, "march"))).includes("all.pdf"));
});

test("a difference between the bills and the ledger does not pass as rounding", async () => {
  const { out } = await run(["bill", "--all", "--draft", ...MARCH]);
  assert.not.match(out, "not billed");
  const ledgerCents = Math.round(100 * Number(/other accounts +(\S+)/.exec(out)?.[1]));
  const missingFrom = (some: readonly Bill[]) => {
    const period = { from: 0, to: 1 };
    const bills = some.map((bill) => ({ bill, part: period }));
    const check = streetCheck({ bills, period, drafted: { ledgerCents } } as never, { digits: 2 });
    return check.ledgerCents + check.billRoundingCents - check.billedCents;
  };
  const left = issued[0]?.figures.totalCents ?? 0;
  assert.is(missingFrom(issued), 0);
  assert.ok(Math.abs(left) > 1 && Math.abs(missingFrom(issued.slice(1)) - left) <= 1);
});

test("a successor's statement does not include the household that had its name", async () => {
  const { out } = await run(["statement", "--member", "dep6", "--json"]);
  assert.match(out, `"${-(owedNow()[6] ?? 0n)}"`);
});

test("a bill is issued once, and is corrected under a new number", async () => {
  await run(["street", "recipient", "0007", "--name", "Household Seven"]);
  const again = await bills("--draft", ...MARCH);
  assert.equal(
    again.map(({ standing }) => standing),
    [...Array(6).fill("issued"), "outdated"],
  );
  const [corrected] = (await bills("--correct", "--yes", "--out", join(root, "fixed"), ...MARCH)).slice(-1);
  assert.equal([corrected?.bill.number, corrected?.bill.corrects], [8, 7]);
  const partial = await run(["bill", "--all", "--draft", "--from", "2026-03-30", "--to", "2026-04-01"]);
  assert.match(partial.error, "BILL_OVERLAPS");
});

test("another gateway confirms a bill, and finds a changed amount", async () => {
  const path = join(root, "march", "0007-bill-7.json");
  assert.match((await runSecond(["street", "check-bill", path])).out, "matches the ledger");
  const bill: Bill = JSON.parse(await readFile(path, "utf8"));
  await writeFile(
    path,
    JSON.stringify({ ...bill, figures: { ...bill.figures, dueCents: bill.figures.dueCents + 1 } }),
  );
  assert.match((await runSecond(["street", "check-bill", path])).error, /closing balance.*BILL_DIFFERS/s);
});

test("a SEPA file collects a household's bill once", async () => {
  const bank = "iban: DE89370400440532013000\ncreditorId: DE98ZZZ09999999999\n";
  await writeFile(join(root, "a", "bill.yaml"), `issuer: Test Street Association\n${bank}`);
  const mandate = ["--mandate-id", "M-1", "--mandate-date", "2026-03-01"];
  await run(["sepa", "details", "0002", "--iban", "AT611904300234573201", "--holder", "Holder", ...mandate]);
  const planned = async () =>
    (await run(["sepa", "debits", "0002", "--json", "--out", join(root, "sepa")])).json() as SepaPlanView;
  assert.is((await planned()).batch?.orders[0]?.cents, issued[1]?.figures.dueCents);
  assert.is((await planned()).skipped[0]?.reason, "waiting");
});

test("an import settles every bill, and no gateway books it again", async () => {
  const rows = issued.map(
    ({ figures, terms }) => `2026-04-01,${(figures.dueCents / 100).toFixed(2)},Payer,${terms?.reference}`,
  );
  const all = await bankFile("all.csv", rows);
  const first = await bankFile("first.csv", rows.slice(0, 2));
  assert.is((await runSecond(["pay", first, ...AS_ADMIN])).exit, 0);
  await street.street.clock.advance(500);
  const done = await run(["pay", all, ...AS_ADMIN, "--json"]);
  // The late reading has changed the amounts of three homes, which are posted with these five payments.
  assert.is((done.json().sequences as number[]).length, 8, done.error);
  for (const _ of [1, 2, 3]) await street.nextBlock();
  assert.equal((await runSecond(["pay", all, ...AS_ADMIN, "--json"])).json().sequences, []);
  assert.equal(postedReasons(), [
    ...Array(7).fill("2026-04-01"),
    ...Array(3).fill(`Billed outside the ledger before interval ${hourAt("2026-04-01")}`),
  ]);
  assert.ok(owedNow().every((owed) => owed >= -5_000n && owed < 5_000n));
  for (const kind of ["debits", "payouts"]) {
    const { batch, skipped } = (await run(["sepa", kind, "--json"])).json();
    assert.equal([batch, skipped], [null, []]);
  }
});

test("an import stops if another transaction took its number while the question was open", async () => {
  const file = await bankFile("late.csv", [`2026-04-01,77.00,Payer,${issued[0]?.terms?.reference}`]);
  const loadIdentity = async (directory: string) => {
    const payment = ["--account", "0001", "--paid-in", "77,00", "--reason", "2026-04-01"];
    assert.is((await run(["admin", "payment", ...payment, ...AS_ADMIN])).error, "");
    await run(["admin", "issue", "--to", "dep1", "--amount", "1", ...AS_ADMIN]);
    return identityOf(directory);
  };
  assert.match((await run(["pay", file, ...AS_ADMIN], { loadIdentity })).error, "BOOKS_BUSY");
  assert.equal((await run(["pay", file, ...AS_ADMIN, "--json"])).json().sequences, []);
});

test("a payment that was entered by hand becomes a question, and a returned one is reversed", async () => {
  const [reference, other] = [1, 2].map((at) => issued[at]?.terms?.reference);
  await street.nextBlock();
  await run(["admin", "payment", "--account", "0002", "--paid-in", "9", "--reason", "March", ...AS_ADMIN]);
  const file = await bankFile("more.csv", [
    `2026-03-20,9.00,Payer,${reference}`,
    `2026-03-21,12.00,Payer,${other}`,
    `2026-03-30,-12.00,Payer,${other} returned`,
  ]);
  const { out } = await run(["pay", file, ...AS_ADMIN, "--json"]);
  assert.match(out, "possible-duplicate");
  assert.match(out, /payment \d+ reversed: 2026-03-30, returned/);
});

test("a gateway that is behind imports nothing", async () => {
  const behind = (path: string) => {
    const client = agentClient(path);
    const status = () => client.status().then((view) => ({ ...view, sync: { ...view.sync, behindBy: 3 } }));
    return { ...client, status };
  };
  assert.match(
    (await run(["pay", join(root, "all.csv"), ...AS_ADMIN], { agentClient: behind })).error,
    "BOOKS_BEHIND",
  );
});

test("of two plans for the same numbers, only the first is issued", async () => {
  const agent = agentClient(join(root, "b", "agent.sock"));
  const dataDirectory = join(root, "b");
  await writeFile(join(dataDirectory, "bill.yaml"), "issuer: Test Street Association\n");
  const ledger = { head: async () => (await agent.status()).ledger, block: agent.block, history: agent };
  const open = streetAccounting(
    await readStreetAccounts({
      ledger,
      agent,
      context: street.street.context,
      dataDirectory,
      env: {},
      nowMs: () => street.street.clock.nowMs(),
    }),
  );
  const planned = async (from: string, to: string) =>
    open.planBills({ period: open.periodOf({ from, to }), corrects: false });
  const first = await planned("2026-03-29", "2026-03-31");
  const second = await planned("2026-03-31", "2026-04-01");
  const noKey = () => Promise.reject(new Error("bills need no key"));
  await first.commit(noKey);
  assert.is(await second.commit(noKey).catch(({ code }) => code), "BILL_NUMBER_TAKEN");
  assert.is(first.preview.check.billedCents, first.preview.check.ledgerCents);
  const totals = [...first.preview.bills, ...second.preview.bills].filter(
    ({ account }) => account === "0001",
  );
  // Each of the three totals is less than a cent from its exact amount.
  const both = totals.reduce((sum, bill) => sum + bill.totalCents, 0);
  assert.ok(Math.abs(both - (issued[0]?.figures.totalCents ?? 0)) <= 2);
});

test("the guide's commands for the month run", async () => {
  const guide = guideText("docs/guides/accounts-commands.md#issue-a-streets-bills");
  const lines = guide.match(/(?<=sudo -u edso edso )(bill|pay|street) .*/g) ?? [];
  assert.is(lines.length, 5);
  for (const line of lines) {
    const typed = line
      .replace("2027-01 --to 2027-02", "2026-03 --to 2026-04")
      .replace("/var/lib/edso/january", join(root, "guide"))
      .replace("/tmp/statement.csv", join(root, "all.csv"));
    const args = (typed.match(/"[^"]*"|\S+/g) ?? []).map((word) => word.replaceAll('"', ""));
    const done = await run(args, { answers: "y" });
    assert.is(done.exit, 0, done.error);
  }
});

test.after(async () => {
  await street.stop();
  await rm(root, { recursive: true });
});

test.run();
