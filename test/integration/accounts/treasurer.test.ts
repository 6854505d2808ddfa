/** One gateway writes a street's accounts, its neighbours hold their copy, and the GridAdmin hands them over. */

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { PACKING } from "../../../agent/adapters/records/packing.ts";
import type { ChangesView } from "../../../agent/api/changes.ts";
import type { BillsView } from "../../../agent/api/printed/bills.ts";
import { paymentReference } from "../../../agent/app/accounts/paymentReference.ts";
import { unpackCopy } from "../../../agent/app/accounts/treasury/copy.ts";
import { readIssuedBills } from "../../../agent/config/stored/issuedBillsFiles.ts";
import { waitingHandoverFile } from "../../../agent/config/stored/waitingHandoverFile.ts";
import { toHex } from "../../../agent/core/bytes.ts";
import { chainIdOf } from "../../../agent/core/membership/genesis.ts";
import { withWebUi } from "../../rigs/administration/webUi.ts";
import { type BilledStreet, hourAt, memberIdOfKey } from "../../support/accounts/billedStreet.ts";
import { type Desk, MANDATE, withTreasurers } from "../../support/accounts/treasurers.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { stopped } from "../../support/commands/cliStreet.ts";
import { edso, identityOf } from "../../support/commands/cliWorld.ts";
import { keys } from "../../support/commands/office.ts";
import { REAL_DISK } from "../../support/storage/realDisk.ts";
import { headStateOf } from "../../support/streets/agedStreet.ts";

const test = suite("the treasurer's gateway");
const TAKE_OVER = "street treasurer take-over";
const [FIRST_BILLS, SECOND_BILLS] = [1, 7].map((first) => Array.from({ length: 6 }, (_, at) => first + at));

const meterDefinitions = () => [{ id: "eastron-sdm120" } as never];
const BACKUP = { ...REAL_DISK, meterDefinitions, answers: "copper lantern meadow river" };

const stateOf = ({ street }: BilledStreet) => headStateOf(street.gateway("dep1").storeDisk);
const balanceOf = (street: BilledStreet, name: string) =>
  stateOf(street).money.accounts.get(memberIdOfKey(name)) ?? 0n;
const whileStopped = ({ street }: BilledStreet, name: string) => ({
  ...stopped(street.gateway(name).storeDisk, null),
  agentClient: (socket: string) => agentClient(`${socket}.absent`),
  verify: street.context.voters.verify,
});
const pageAt = ({ street }: BilledStreet, { data }: Desk, use: Parameters<typeof withWebUi>[2]) =>
  withWebUi(street, { api: agentClient(join(data, "agent.sock")), directory: data }, use);

async function statementAt(desk: Desk, { street }: BilledStreet, account: string): Promise<string> {
  const path = desk.newPath();
  const reference = paymentReference(chainIdOf(street.genesis.body), account);
  await writeFile(path, `date,amount,payer,payment reference\n2026-04-01,80.00,Payer,${reference}\n`);
  return path;
}

async function shownAt(desk: Desk): Promise<Readonly<Record<string, string>>> {
  const { out } = await desk.ok("street treasurer");
  return Object.fromEntries(out.split("\n").map((line) => line.split(/ {2,}/)));
}

for (const protocolVersion of [5, 6])
  test(`with protocol version ${protocolVersion} and no treasurer, a password neither opens nor claims the accounts`, () =>
    withTreasurers({ from: "2026-03-31 22:00", protocolVersion }, async (deskOf, street) => {
      const member = await deskOf("dep4");
      await rm(join(member.data, "bill.yaml"));
      await pageAt(street, member, async ({ manager, page }) => {
        const shown = async () => {
          const { lacksTreasurer, accounts } = await manager.job("state", {});
          const { books } = (await page.ask("/page/v1/admin/moves/0002")).body;
          return [lacksTreasurer, accounts.length, books.kind];
        };
        const jobs = [
          ["items", { account: "0002" }],
          ["review", { kind: "payment", account: "0002", amount: "5", direction: "in", date: "2026-04-01" }],
          ["mail-server", manager.sealed("mail-server", { server: null }, { mailPassword: "" })],
        ];
        for (const job of jobs) assert.is((await manager.job(...job)).code, "TREASURER_UNNAMED", job[0]);
        assert.is(
          (await page.ask("/page/v1/recovery/accounts/reconciled", {})).body.code,
          "TREASURER_UNNAMED",
        );
        assert.equal(await shown(), [true, 0, "elsewhere"]);

        // An older street cannot name a treasurer, so its accounts stay where they are.
        if (protocolVersion === 5) await writeFile(join(member.data, "bill.yaml"), "");
        else await member.ok("street treasurer take-over as grid-admin");
        await street.nextBlock();
        assert.equal(await shown(), [false, 6, "here"]);
      });
    }));

test("a deputy is refused, takes over from the neighbours' copy, and repeats no bill, debit or payment", () =>
  withTreasurers({}, async (deskOf, street) => {
    street.treasuries.deliversBills = true;
    const first = await deskOf("dep2");
    const second = await deskOf("dep3");
    assert.match((await second.ok("street treasurer")).out, "No gateway has written");
    assert.equal(await first.bill(30), FIRST_BILLS);
    const waiting = await second.run(second.billLine(30));
    assert.equal([stateOf(street).treasurer, waiting.code], [undefined, "TREASURER_OTHER"]);
    assert.match(waiting.error, "the treasurer's gateway is dep2");
    await first.ok("street recipient 0002 --name Secretname");
    await first.ok(MANDATE);
    assert.is(await first.debits(), 1);
    const statement = await statementAt(first, street, "0002");
    const before = balanceOf(street, "dep4");
    const [row] = /\b[0-9a-f]{12}\b/.exec((await first.ok(`pay ${statement} --preview`)).out) ?? [];
    await first.ok(`pay ${statement} --answer ${row}=0004 as grid-admin`);
    await street.nextBlock();
    const refused = [
      `pay ${await statementAt(second, street, "0001")} as grid-admin`,
      MANDATE,
      "street recipient 0002 --name X",
    ];
    for (const line of refused) assert.is((await second.run(line)).code, "TREASURER_OTHER", line);
    assert.is((await second.run(second.billLine(30), whileStopped(street, "dep3"))).code, "TREASURER_OTHER");
    await pageAt(street, second, async ({ changeAccounts }) => {
      const bills = { kind: "bills", days: { from: "2026-03-31", to: "2026-04-01" }, corrects: false };
      const payment = { kind: "payment", account: "0002", amount: "5", direction: "in", date: "2026-04-01" };
      assert.equal(
        [await changeAccounts(bills), await changeAccounts(payment)],
        Array(2).fill("TREASURER_OTHER"),
      );
    });
    const typed = await second.ok("admin payment --account dep1 --paid-in 1 --reason cash as grid-admin");
    assert.match(typed.error, "the treasurer's gateway is dep2");
    await street.nextBlock();

    assert.match((await second.ok("books items")).error, /figures may be wrong.*dep2/s);
    assert.match((await second.ok("books history")).error, /figures may be wrong.*dep2/s);
    assert.not.match((await first.ok("books items")).error, "figures may be wrong");
    const shown = await shownAt(second);
    assert.equal([shown.treasurer, shown["last bill"], shown["last SEPA file"]], ["dep2", "6", "1"]);
    assert.is(shown["copy held by"]?.split(", ").length, 3);
    const seen = street.street.gateways.flatMap(({ name, storeDisk }) => [
      ...street.treasuries.disk(name).values(),
      ...storeDisk.blocks.map(({ block }) => block),
    ]);
    assert.not.match(Buffer.concat(seen).toString("latin1"), /Secretname|AT611904300234573201|Holder/);

    await street.street.gateway("dep2").stop();
    assert.is((await second.run(`${TAKE_OVER} as dep3`)).code, "ADMIN_KEYS_OTHER");
    assert.match((await second.ok(`${TAKE_OVER} as grid-admin`)).out, "with 6 bills and 1 SEPA files");
    assert.is((await second.run(second.billLine(31))).code, "TREASURER_WAITING");
    await street.nextBlock();
    assert.match((await second.ok(`${TAKE_OVER} as grid-admin`)).out, "already the treasurer's");
    assert.match((await second.ok("street recipient 0002")).out, "Secretname");
    assert.is(await second.debits(), null);
    const paid = [balanceOf(street, "dep2"), balanceOf(street, "dep4")];
    await second.ok(`pay ${statement} as grid-admin`);
    assert.equal(await second.billAfter(6, 31), SECOND_BILLS);
    await street.nextBlock();
    assert.equal([balanceOf(street, "dep2"), balanceOf(street, "dep4")], paid);
    assert.is(balanceOf(street, "dep4") - before, 80_000_000n);
    assert.is((await first.run(first.billLine(31), whileStopped(street, "dep1"))).code, "TREASURER_OTHER");
  }));

test("a small backup restores the bills and SEPA files, so that neither is repeated", () =>
  withTreasurers({}, async (deskOf, street) => {
    const desk = await deskOf("dep1");
    await desk.ok(MANDATE);
    await desk.bill(30);
    assert.is(await desk.debits(), 1);
    await REAL_DISK.createKeys(join(desk.data, "keys"));
    const file = desk.newPath();
    const restored = desk.newPath();
    assert.match(
      (await desk.ok(`backup --out ${file}`, BACKUP)).out,
      /accounts\/bills\/[\s\S]+accounts\/sepa\//,
    );
    assert.match((await edso(["restore", file, "--data", restored], BACKUP)).out, "as old as the backup");
    assert.is(await readFile(join(restored, "restored"), "utf8"), "1");
    const run = await street.serve(restored);
    const json = async (line: string) => (await run(line.split(" "))).json();
    assert.is((await json(desk.debitsLine())).batch, null);
    assert.match((await run(desk.billLine(31).split(" "))).error, "BILL_LAST_UNKNOWN");
    assert.is(((await json(`${desk.billLine(31)} --last-bill 6`)) as BillsView).bills[0]?.bill.number, 7);

    // The former card may also have created a SEPA file that nobody else has seen.
    const debits = await run(desk.debitsLine().split(" "));
    assert.match(`${debits.out}${debits.error}`, "do not upload orders that the bank already has");
  }));

test("a backup and a handover keep a decision about a doubt and the day of a move", () =>
  withTreasurers(
    { move: "2026-03-30 12:00", planted: { [`dep2 ${hourAt("2026-03-30 02:00")}`]: [0, 46_000] } },
    async (deskOf, street) => {
      const first = await deskOf("dep1");
      const second = await deskOf("dep3");
      const period = "--from 2026-03-30 --to 2026-04-01";
      await first.ok("street move dep6 --on 2026-03-31 --yes");
      await first.ok(`books decide --all ${period} --credit 14.40 --yes`);
      await street.nextBlock();
      const assertKept = async (run: Desk["edso"]) => {
        const { bills } = (await run(`bill 2 7 ${period} --draft --json`.split(" "))).json() as BillsView;
        const kept = bills.map(({ bill }) => bill.doubts?.[0]?.cents ?? bill.moves?.[0]?.former);
        assert.equal(kept, [-1_440, "0006"]);
      };

      await REAL_DISK.createKeys(join(first.data, "keys"));
      const file = first.newPath();
      const restored = first.newPath();
      await first.ok(`backup --out ${file}`, BACKUP);
      await edso(["restore", file, "--data", restored], BACKUP);
      await assertKept(await street.serve(restored));

      await second.ok(`${TAKE_OVER} as grid-admin`);
      await street.nextBlock();
      await assertKept(second.edso);
    },
  ));

test("the GridAdmin's successor opens the copy once it is named", () =>
  withTreasurers({}, async (deskOf, street) => {
    const first = await deskOf("dep1");
    const second = await deskOf("dep2");
    await first.bill(30);
    const agent = agentClient(join(second.data, "agent.sock"));
    const opens = async (name: string) => {
      const copy = (await agent.treasurer()).treasurer!.revisions[0].copy!;
      return unpackCopy(
        { fetch: agent.copyBlock, packing: PACKING },
        copy,
        identityOf(keys(name)),
        second.newPath(),
      );
    };
    assert.equal([await opens("grid-admin"), await opens("heir"), await opens("dep1")], [true, false, false]);
    await first.ok(`admin successor ${toHex(identityOf(keys("heir")).publicKey)} as grid-admin`);
    for (const _ of [1, 2]) await street.nextBlock();
    assert.equal([await opens("grid-admin"), await opens("heir"), await opens("dep1")], [true, true, false]);
  }));

test("an old backup is refused, and a write whose revision was never signed reaches the ledger later", () =>
  withTreasurers({}, async (deskOf, street) => {
    const desk = await deskOf("dep1");
    const offline = await desk.ok(MANDATE, whileStopped(street, "dep1"));
    assert.match(offline.error, "cannot see a recent handover");
    const restoreEmpty = await desk.saveAccounts();
    await desk.bill(30, whileStopped(street, "dep1"));
    const restoreBilled = await desk.saveAccounts();
    for (const _ of [1, 2]) await street.nextBlock();
    assert.is(stateOf(street).treasurer?.revisions[0].lastBill, 6);

    await writeFile(join(desk.data, "accounts", "payments.json"), "{}");
    for (const _ of [1, 2]) await street.nextBlock();
    assert.is(stateOf(street).treasurer?.revisions[0].number, 1, "the archive of payments is no change");

    await restoreBilled();
    await writeFile(join(desk.data, "restored"), "");
    assert.is((await desk.run(desk.debitsLine(), whileStopped(street, "dep1"))).code, "BOOKS_BEHIND");
    assert.is(await desk.debits(), 1, "a backup from between a write and its revision is current");
    const restoreCollected = await desk.saveAccounts();
    await desk.ok("street recipient 0002 --name Later");
    await restoreCollected();
    assert.is((await desk.run(desk.billLine(31))).code, "TREASURER_OUTDATED");
    await restoreEmpty();
    await street.nextBlock();
    assert.is((await desk.run(desk.billLine(30))).code, "TREASURER_OUTDATED");
    assert.is((await shownAt(desk))["this gateway"], "does not have the current accounts");
    await desk.ok(`${TAKE_OVER} as grid-admin`);
    await street.nextBlock();
    assert.equal([await desk.debits(), await desk.billAfter(6, 31)], [null, SECOND_BILLS]);
    assert.is((await readdir(desk.data)).filter((name) => name.startsWith("accounts-replaced-")).length, 1);
  }));

test("without a current copy, the lost numbers are skipped and no debit is created before the bank's are known", () =>
  withTreasurers({}, async (deskOf, street) => {
    const first = await deskOf("dep2");
    const second = await deskOf("dep3");
    await first.ok(MANDATE);
    await street.nextBlock();
    const disks = street.street.gateways.map(({ name }) => street.treasuries.disk(name));
    const older = disks.map((disk) => [...disk]);
    await first.bill(30);
    await first.debits();
    await street.nextBlock();
    await street.street.gateway("dep2").stop();
    for (const [at, disk] of disks.entries()) {
      for (const [name, block] of disk) disk.set(name, block.with(0, ~(block[0] ?? 0)));
      for (const [name, block] of older[at] ?? []) disk.set(name, block);
    }
    assert.is((await second.run(`${TAKE_OVER} as grid-admin`)).code, "TREASURER_NO_COPY");
    assert.not.ok(existsSync(join(second.data, "accounts-incoming")));
    const { out } = await second.ok(`${TAKE_OVER} --accept-loss as grid-admin`);
    assert.match(out, /copy of revision 1[\s\S]*Bills 1 to 6 are lost[\s\S]*SEPA files 1 to 1 are lost/);
    await street.nextBlock();
    assert.equal(await second.billAfter(0, 30), SECOND_BILLS);
    assert.is((await second.run(second.debitsLine())).code, "TREASURER_UNRECONCILED");
    await second.ok("sepa files");
    await second.ok("street treasurer reconciled --yes");
    assert.is(await second.debits(), 2);
    // The lost file may have had the first order of a bill that has survived.
    assert.match(await readFile(join(second.data, "accounts/sepa/2.json"), "utf8"), /-D\d+-2"/);
  }));

for (const event of ["is lost", "is restored and hands over"])
  test(`no number is used twice if a treasurer bills while it is cut off, and then ${event}`, () =>
    withTreasurers({}, async (deskOf, street) => {
      street.treasuries.deliversBills = true;
      const first = await deskOf("dep2");
      const second = await deskOf("dep3");
      await first.ok(`${TAKE_OVER} as grid-admin`);
      for (const _ of [1, 2]) await street.nextBlock();
      const restore = await first.saveAccounts();
      assert.equal(await first.bill(30, whileStopped(street, "dep2")), FIRST_BILLS);

      await restore();
      if (event === "is lost") await street.street.gateway("dep2").stop();
      else await writeFile(join(first.data, "restored"), "0");
      await second.ok(`${TAKE_OVER} as grid-admin`);
      await street.nextBlock();
      assert.equal(await second.billAfter(6, 30), SECOND_BILLS);
      assert.is((await second.bill(31))[0], 13);
    }));

test("a handover between two running gateways asks for no number, even if the new one was once restored", () =>
  withTreasurers({}, async (deskOf, street) => {
    street.treasuries.deliversBills = true;
    const first = await deskOf("dep2");
    const second = await deskOf("dep3");
    await first.bill(30);
    await street.nextBlock();
    await writeFile(join(second.data, "restored"), "0");
    await second.ok(`${TAKE_OVER} as grid-admin`);
    await street.nextBlock();
    const unconfirmed = `${second.billLine(31).replace(" --yes", "")} --last-bill 600`;
    assert.is((await second.run(unconfirmed, { answers: ["n"] })).code, "BOOKS_UNCONFIRMED");
    assert.equal(await second.bill(31), SECOND_BILLS);

    assert.match((await second.run(`${second.billLine(31)} --last-bill 012`)).error, "as it is printed");
    const overtake = async () => void (await second.ok(`${second.billLine(31)} --last-bill 15`));
    const overtaken = await second.run(unconfirmed.replace(" --json", ""), {
      answers: ["y"],
      onQuestion: overtake,
    });
    assert.match(overtaken.out, "The next bill gets the number 601. This leaves 588 of the numbers unused");
    assert.is(overtaken.code, "BILL_NUMBER_TAKEN");

    await second.ok(`${second.billLine(31)} --last-bill 20`);
    assert.is((await readIssuedBills(second.data, null)).length, 20);
  }));

test("the real treasurer keeps its accounts when a neighbour has claimed first, and only new blocks travel", () =>
  withTreasurers({}, async (deskOf, street) => {
    const real = await deskOf("dep1");
    const member = await deskOf("dep2");
    await real.bill(30, whileStopped(street, "dep1"));
    await rm(join(real.data, "accounts", "revisions.json"));
    await member.ok("street recipient 0002 --name Mine");
    await street.nextBlock();
    assert.is((await real.run(real.billLine(31))).code, "TREASURER_OTHER");
    assert.is((await real.run(`${TAKE_OVER} as grid-admin`)).code, "TREASURER_WOULD_LOSE");
    const large = Uint8Array.from(randomBytes(3_500_000));
    await mkdir(join(real.data, "accounts", "further"));
    await writeFile(join(real.data, "accounts", "further", "1.json"), large);
    await real.ok(`${TAKE_OVER} --keep-own as grid-admin`);
    for (const _ of [1, 2]) await street.nextBlock();
    assert.is((await member.run("street recipient 0002 --name Again")).code, "TREASURER_OTHER");
    street.treasuries.received.length = 0;
    assert.equal(await real.billAfter(6, 31), SECOND_BILLS);
    await street.nextBlock();
    const [holder] = (await shownAt(real))["copy held by"]?.split(", ") ?? [];
    const fetched = street.treasuries.received.filter(([name]) => name === holder);
    const bytes = fetched.reduce((sum, [, size]) => sum + size, 0);
    assert.ok(bytes > 0 && bytes < large.length / 2, `${holder} fetched ${bytes} bytes`);
    await member.ok(`${TAKE_OVER} as grid-admin`);
    assert.ok((await readFile(join(member.data, "accounts", "further", "1.json"))).equals(large));
  }));

test("two gateways that cannot reach each other do not both book, and the browser shows what the block refused", () =>
  withTreasurers({}, async (deskOf, street) => {
    const first = await deskOf("dep1");
    const second = await deskOf("dep2");
    const before = balanceOf(street, "dep4");
    street.street.hub.partition(["dep2"], ["dep1", "dep3", "dep4", "dep5", "dep6"]);
    await pageAt(street, second, async ({ changeAccounts, manager }) => {
      const payment = { kind: "payment", account: "0004", amount: "80", direction: "in", date: "2026-04-01" };
      assert.is(await changeAccounts({ kind: "move-out", account: "0005" }), null);
      assert.is(await changeAccounts(payment), null);
      assert.is(await changeAccounts({ ...payment, amount: "5" }), null);
      await first.ok(`pay ${await statementAt(first, street, "0004")} as grid-admin`);
      street.street.hub.heal();
      for (const _ of [1, 2, 3]) await street.nextBlock();
      const { lost, waiting } = await manager.job("state", {});
      // The payment of 80 is not missing, because the first gateway has booked it.
      assert.equal([waiting, lost.length, lost[0]], [0, 2, "revoke dep5"]);
    });
    const { changes } = (await second.ok("changes --json")).json() as ChangesView;
    assert.equal(
      changes.map(({ code }) => code),
      ["CHANGE_DISPLACED", "TREASURER_OTHER", "TREASURER_OTHER"],
    );
    assert.is(balanceOf(street, "dep4") - before, 80_000_000n);
  }));

test("a treasurer that restarts before the block of a handover accepts no write that the block would discard", () =>
  withTreasurers({}, async (deskOf, street) => {
    const first = await deskOf("dep2");
    const second = await deskOf("dep3");
    await first.ok("street recipient 0002 --name Before");
    await street.nextBlock();
    await second.ok(`${TAKE_OVER} as grid-admin`);
    street.street.cutPower("dep2");
    await street.street.clock.advance(1_000);
    street.street.hub.partition(["dep2"], ["dep1", "dep3", "dep4", "dep5", "dep6"]);
    await street.street.restart("dep2");
    await street.serve(first.data, "dep2");
    assert.is((await first.run("street recipient 0002 --name After")).code, "TREASURER_OTHER");
    const file = waitingHandoverFile(first.data);
    await file.keep(street.treasuries.of("dep2").handover.read());
    const whileOff = await first.run("street recipient 0002 --name After", whileStopped(street, "dep2"));
    assert.is(whileOff.code, "TREASURER_WAITING");
    street.street.hub.heal();
    for (const _ of [1, 2]) await street.nextBlock();
    assert.is(street.treasuries.of("dep2").handover.read(), null);

    street.street.cutPower("dep3");
    await street.treasuries.of("dep3").handover.keep(new Uint8Array());
    await street.street.restart("dep3");
    await street.street.clock.advance(1_000);
    assert.is(street.treasuries.of("dep3").handover.read(), null, "an empty file is removed");
  }));

test("a stopped gateway accepts no write while the street's first handover waits", () =>
  withTreasurers({}, async (deskOf, street) => {
    const other = await deskOf("dep2");
    await (await deskOf("dep3")).ok(`${TAKE_OVER} as grid-admin`);
    await waitingHandoverFile(other.data).keep(street.treasuries.of("dep2").handover.read());
    const { code } = await other.run("street recipient 0002 --name After", whileStopped(street, "dep2"));
    assert.is(code, "TREASURER_WAITING");
  }));

test("before protocol version 6, a second gateway is warned and not refused", () =>
  withTreasurers({ protocolVersion: 5 }, async (deskOf) => {
    for (const desk of [await deskOf("dep1"), await deskOf("dep2")]) {
      assert.match((await desk.ok(desk.billLine(30))).error, "before protocol version 6");
      assert.is((await desk.run(`${TAKE_OVER} as grid-admin`)).code, "CLI_USAGE");
    }
  }));

test.run();
