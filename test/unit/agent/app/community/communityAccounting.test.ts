/** How a community's accounts are created, opened and moved, and what they show and record. */
import { existsSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { accountsOf, createCommunity, openCommunity } from "../../../../../agent/app/community/community.ts";
import { handOver, takeOver } from "../../../../../agent/app/community/handOver.ts";
import { CONFIG_FILE_NAME } from "../../../../../agent/config/settings/configPath.ts";
import {
  FEBRUARY,
  holding,
  JANUARY,
  MARCH,
  NOW_MS,
  periodOf,
  shared,
  storedPayment,
  withOakRoad,
  writeIn,
} from "../../../../support/accounts/inventedCommunity.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";

const NEW = { name: "Elm Road", scheme: "ch", timeZone: "Europe/Zurich", currency: "CHF" };
const ACTION = { kind: "payments", bookings: [] };
const opened = (directory) => openCommunity(directory, () => NOW_MS);
const balancesOf = ({ accounts }) => accounts.map(({ dueCents, billedTo }) => [dueCents, billedTo]);

test("a community is created once, in a directory that has no other accounts and no gateway", () =>
  withTemporaryDirectory(async (root) => {
    const data = join(root, "elm");
    await failsWith(() => opened(data), "COMMUNITY_MISSING");
    await createCommunity(data, NEW);
    const { name, members, settings, time } = await opened(data);
    assert.equal([name, members, settings.currency, time.zone], ["Elm Road", {}, "CHF", "Europe/Zurich"]);
    const file = writeIn(root, CONFIG_FILE_NAME, "");
    for (const taken of [data, root]) await failsWith(() => createCommunity(taken, NEW), "COMMUNITY_EXISTS");
    await failsWith(() => createCommunity(join(file, "elm"), NEW), "CLI_FILE_UNWRITABLE");
  }));

test("accounts are listed in the order of their numbers", () => {
  assert.equal(accountsOf({ members: { 1000: {}, "0002": {}, "0001": {} } }), ["0001", "0002", "1000"]);
});

test("a change is refused if the accounts have changed since they were read, or are handed over", () =>
  withOakRoad(async ({ open }) => {
    const outdated = await open();
    await (await open()).change(ACTION);
    await failsWith(() => outdated.guard(() => {}), "COMMUNITY_BUSY");
    await handOver(outdated.community);
    await failsWith(async () => (await open()).change(ACTION), "COMMUNITY_HANDED_OVER");
    assert.equal([await takeOver(outdated.community), await takeOver(outdated.community)], [true, false]);
    await (await open()).change(ACTION);
  }));

test("a copy is taken over only with the same files and with settings, which may be edited", () =>
  withOakRoad(async ({ data, setSettings }) => {
    const community = { dataDirectory: data };
    const differs = () => failsWith(() => takeOver(community), "COMMUNITY_COPY_DIFFERS");
    const list = writeIn(data, "accounts/payments/1.json", "[]");
    await handOver(community);
    writeIn(data, "accounts/payments/1.json", "{}");
    await differs();
    writeIn(data, "accounts/payments/1.json", "[]");
    renameSync(list, `${list}5`);
    await differs();
    renameSync(`${list}5`, list);
    writeIn(data, "bill.yaml", "");
    await differs();
    rmSync(join(data, "bill.yaml"));
    await differs();
    setSettings({ issuer: "Elm Road" });
    assert.is(await takeOver(community), true);
    await failsWith(() => handOver({ dataDirectory: list }), "CLI_FILE_UNWRITABLE");
  }));

test("the overview covers the imported days up to today", () =>
  withOakRoad(async ({ open, load, setMembers }) => {
    const empty = await (await open()).overview();
    assert.equal([empty.settled, empty.waiting], [{ from: "2027-06-20", to: "2027-06-20" }, 0]);
    setMembers([holding("AT1")], [holding("AT2", "2026-01-01", "2028-01-01")]);
    await load(shared(FEBRUARY, 1));
    await load(shared(JANUARY, 1));
    const { settled, accounts } = await (await open()).overview();
    assert.equal(settled, { from: "2027-01-01", to: "2027-03-01" });
    assert.equal(
      accounts.flatMap(({ stays }) => stays),
      [
        { point: "AT1", from: "2027-01-01", to: null },
        { point: "AT2", from: "2026-01-01", to: "2028-01-01" },
      ],
    );
    await load(shared(["2027-06-01", "2027-07-01"], 1));
    assert.is((await (await open()).overview()).settled.to, "2027-06-20");
  }));

test("a balance is the last bill's, with the later payments and the unbilled energy at the price of its days", () =>
  withOakRoad(async ({ data, open, load, bill, setSettings }) => {
    setSettings({ changes: [{ from: "2027-03-01", buyerPrice: "0.30" }] });
    writeIn(data, "accounts/payments/1.json", [
      storedPayment("2027-01-31", 1),
      storedPayment("2027-02-01", 20),
    ]);
    await load([JANUARY, FEBRUARY, MARCH].flatMap((month) => shared(month, 10)));
    assert.equal(balancesOf(await (await open()).overview()), [
      [679, null],
      [-300, null],
    ]);
    await bill(JANUARY, { named: ["1", "0001"] });
    assert.equal(balancesOf(await (await open()).overview()), [
      [679, "2027-02-01"],
      [-300, null],
    ]);
  }));

test("issued bills are found by their number and by their period, and are in the stored open records", () =>
  withOakRoad(async ({ data, open, load, bill }) => {
    await load(shared(JANUARY, 10));
    await bill(JANUARY);
    assert.match(readFileSync(join(data, "accounts/.open-records"), "utf8"), /"bills":\{"count":2,/);
    const accounting = await open();
    const period = accounting.periodOf({ from: JANUARY[0], to: JANUARY[1] });
    assert.equal(period, periodOf(JANUARY));
    assert.equal([(await accounting.bill(2)).account, await accounting.bill(3)], ["0002", null]);
    assert.is((await accounting.issuedBills(period)).length, 2);
  }));

test("a payment counts from its day or from the end of the last bill, and a returned payout is a refund", () =>
  withOakRoad(async ({ data, open, load, bill }) => {
    await load([...shared(JANUARY, 10), ...shared(FEBRUARY, 10)]);
    await bill(FEBRUARY, { named: ["1"] });
    const staged = [];
    const record = async (...bookings) =>
      (await open())
        .planPayments(bookings, null, { action: ACTION, stage: () => staged.push(true) })
        .commit();
    await record();
    assert.equal([staged, existsSync(join(data, "accounts/payments"))], [[true], false]);
    await record({ kind: "payment", account: "0001", amount: 5n, date: "2027-01-10" });
    await record(
      { kind: "bounced", account: "0001", amount: -5n, date: "2027-03-10" },
      { kind: "bounced", account: "0002", amount: 1n, date: "2027-01-10" },
      { kind: "payment", account: "0002", amount: -3n, date: "2027-01-10", isReversal: true },
    );
    const { movements, knownFromMs } = await (await open()).movements();
    assert.equal(
      movements.map(({ id, kind, amount, atMs, text, height }) => [id, kind, amount, atMs, text, height]),
      [
        ["1.1", "payment", -5n, Date.parse("2027-03-01"), "2027-01-10", 0],
        ["2.1", "bounced", 5n, Date.parse("2027-03-10"), "2027-03-10", 0],
        ["2.2", "refund", -1n, Date.parse("2027-01-10"), "2027-01-10", 0],
        ["2.3", "payment", 3n, Date.parse("2027-01-10"), "2027-01-10, entry reversed", 0],
      ],
    );
    assert.equal([knownFromMs, (await (await open()).movements("2027-03-02")).movements.length], [0, 3]);
  }));

test("a statement is compared with the payments of 400 days, and may begin a year before the first import", () =>
  withOakRoad(async ({ data, open, load }) => {
    await load(shared(JANUARY, 10));
    writeIn(
      data,
      "accounts/payments/1.json",
      ["2026-02-26", "2026-02-27"].map((date) => storedPayment(date, 1)),
    );
    const { earlier, days } = await (await open()).importTerms("2027-04-01");
    assert.equal([earlier.map(({ date }) => date), days], [["2026-02-27"], ["2025-12-31", "2027-06-20"]]);
  }));

test.run();
