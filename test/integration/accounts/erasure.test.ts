/** A former member is erased from each kind of accounts. A search of the data directory decides what is left. */
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { withWebUi } from "../../rigs/administration/webUi.ts";
import { withBilledHouse } from "../../support/accounts/billedHouse.ts";
import { ANNA_IN, ANNA_OUT, BEN_IN, newBills, withCommunity } from "../../support/accounts/communityWorld.ts";
import { dyingBefore } from "../../support/accounts/dyingProcess.ts";
import { filesWith } from "../../support/accounts/filesWith.ts";
import { withTreasurers } from "../../support/accounts/treasurers.ts";
import { agentClient } from "../../support/commands/agentClient.ts";

const IBAN = "AT611904300234573201";
const PERSONAL = new RegExp(`Quarrington|Maidenname|Elm Close|${IBAN}|M-ZQ`, "i");
const BANK = `--iban ${IBAN} --mandate-id M-ZQ --mandate-date 2025-01-01 --email quarrington@example.org`;
const HEADINGS = "account;name;address;metering point;last day;gateway";
const listOf = (name, lastDay) => `${HEADINGS}\n2;${name};9 Elm Close;${BEN_IN};${lastDay};quarrington\n`;

const foldersWith = (data) => [...new Set(filesWith(data, PERSONAL).map((path) => dirname(path)))];
const codeOf = ({ error }) => /code: (\w+)/.exec(error)?.[1];

/** Returns every posting of the journal, and the balances. */
async function amountsOf(ok) {
  const { accounts } = JSON.parse(await ok("books items --json"));
  const postings = (await ok("books journal")).split("\n").filter((line) => line.startsWith(" "));
  assert.ok(postings.length > 8);
  return [postings, accounts.map(({ balanceCents }) => balanceCents)];
}

function writeMailRecord(data, key) {
  const to = "quarrington@example.org";
  mkdirSync(join(data, "accounts/mail"), { recursive: true });
  const record = { state: "sent", to, atMs: 1, reply: `250 queued for ${to}` };
  writeFileSync(join(data, `accounts/mail/${key}.1.json`), JSON.stringify(record));
}

/** Member 2 has changed her name, and left on 31 October 2025. `settle` bills that month and collects her debt. */
function withLeaver(act) {
  return withCommunity(
    async (world) => {
      const { data, must, file, load, bill } = world;
      const ok = async (line, ...more) => (await must(...line.split(" "), ...more)).out;
      const settings = readFileSync(join(data, "bill.yaml"), "utf8");
      const creditor = "iban: DE89370400440532013000\ncreditorId: DE98ZZZ09999999999\n";
      writeFileSync(join(data, "bill.yaml"), settings + creditor);
      const month = (from, to, kwh) =>
        load(
          `point,from,to,bought,sold\n${ANNA_IN},${from},${to},0,\n${ANNA_OUT},${from},${to},,${kwh}\n${BEN_IN},${from},${to},${kwh},\n`,
        );
      await world.members(listOf("Zelda Maidenname", "31.10.2025"));
      await ok(
        "community members --yes",
        await file("zelda-quarrington.csv", listOf("Zelda Quarrington", "")),
      );
      await ok(`sepa details 2 ${BANK}`);
      const leave = () => world.members(listOf("Zelda Quarrington", "31.10.2025"));
      const settle = async () => {
        await leave();
        await month("2025-10", "2025-11", 300);
        await ok("books adjust 2 --charge 5 --yes --text", "Key of Ms Quarrington");
        await ok("books adjust 1 --credit 5 --yes --text", "Key from zelda maidenname, thanks");
        const [, { number }] = newBills(await bill("2025-10", "2025-11"));
        for (const key of [`bill-${number}`, "reminder-0002"]) writeMailRecord(data, key);
        await ok("sepa debits --out", join(dirname(data), "bank"));
        await ok("community payment 2 --paid-in 65 --yes");
      };
      await act({ ...world, ok, month, leave, settle });
    },
    { nowMs: () => Date.parse("2026-01-20T12:00Z") },
  );
}

test("a community keeps a former member's name only in issued bills and SEPA files, and no amount changes", () =>
  withLeaver(async ({ data, ok, settle, month, bill, run }) => {
    await settle();
    await ok("books close 2025 --yes");
    const before = await amountsOf(ok);
    assert.ok(foldersWith(data).includes("accounts/history"));

    assert.is(codeOf(await run("community", "erase", "2")), "BOOKS_UNCONFIRMED");
    assert.match(await ok("community erase 2 --yes"), /law\s+requires/);
    // The file of open records is rebuilt from the SEPA files.
    rmSync(join(data, "accounts/.open-records"), { force: true });
    assert.equal(foldersWith(data), ["accounts/bills", "accounts/sepa"]);
    assert.equal(await amountsOf(ok), before);
    assert.match(await ok("books history"), "Key from …, thanks");

    await month("2025-11", "2025-12", 0);
    const billed = newBills(await bill("2025-11", "2025-12")).map(({ account }) => account);
    assert.not.ok(billed.includes("0002"));
    assert.equal(newBills(await bill("2025-10", "2025-11", "--correct")), []);
  }));

test("the lists of a billed month and a correction of it do not bring an erased member back", () =>
  withLeaver(async ({ data, ok, settle, month }) => {
    const out = join(dirname(data), "bills");
    const write = (more) => ok(`bill --all --from 2025-10 --to 2025-11 ${more}`, out);
    const named = () => filesWith(out, PERSONAL).map((name) => name.replace(/-\d.*/, ""));
    await settle();
    await write("--out");
    assert.equal(
      named().filter((name) => name.endsWith(".csv")),
      ["all.csv", "bookkeeping.csv", "recipients.csv"],
    );

    await ok("community erase 2 --yes");
    await write("--out");
    // The other member's issued bill has her name in the text of an adjustment.
    assert.equal([...new Set(named())], ["0001-bill", "0002-bill", "all.html"]);

    rmSync(out, { recursive: true });
    await month("2025-10", "2025-11", 200);
    assert.match(await write("--correct --draft --out"), "0002");
    assert.equal(named(), []);
  }));

test("a member is not erased while a bill or a payment may need her details", () =>
  withLeaver(async ({ run, leave, month, ok, bill, data }) => {
    const refusal = async () => {
      const done = await run("books", "erase", "2", "--yes");
      assert.is(codeOf(done), "ACCOUNT_NOT_CLOSED");
      return done.error.replace(/\s+/g, " ");
    };
    assert.match(await refusal(), "has not left yet");
    await leave();
    await month("2025-09", "2025-10", 0);
    assert.match(await refusal(), "is not known yet");
    await month("2025-10", "2025-11", 300);
    assert.match(await refusal(), "open amount");
    await bill("2025-09", "2025-11");
    assert.match(await refusal(), "open amount");
    await ok("community payment 2 --paid-in 60 --yes");
    await ok("books adjust 2 --credit 1 --text Late --yes");
    assert.match(await refusal(), "open amount");
    assert.ok(filesWith(data, PERSONAL).includes("accounts/tenants.json"));
  }));

test("a member is not erased while a late change of her bill is unsettled, and one after the erasure is listed", () =>
  withLeaver(async ({ run, ok, settle, month, bill }) => {
    await settle();
    const review = async () => (await run("books", "review")).out.replace(/\s+/g, " ");
    await month("2025-10", "2025-11", 150);
    assert.match(await review(), /account 0002 no longer matches its inputs: its total changes by -30/);
    assert.is(codeOf(await run("books", "erase", "2", "--yes")), "ACCOUNT_NOT_CLOSED");

    await bill("2025-10", "2025-11", "--correct");
    await ok("community payment 2 --paid-out 30 --yes");
    await ok("books erase 2 --yes");
    await month("2025-10", "2025-11", 200);
    assert.match(await review(), /account 0002 no longer matches its inputs: its total changes by \+10/);
  }));

test("other members' texts keep a namesake's name, and the preview shows each one that changes", () =>
  withLeaver(async ({ ok, settle, members }) => {
    await settle();
    await members(`account;name;metering point\n3;ZELDA MAIDENNAME-Hall;AT009\n`);
    await ok("sepa details 2 --holder May");
    for (const text of ["Refund for Zelda Maidenname-Hall", "Meter rent for May"])
      await ok("books adjust 3 --credit 1 --yes --text", text);

    const shown = (await ok("books erase 2 --yes")).replace(/\s+/g, " ");
    assert.match(shown, '"Meter rent for May" of another account becomes "Meter rent for …"');
    assert.match(await ok("books history"), "Refund for Zelda Maidenname-Hall");
  }));

test("an old list does not bring an erased member back, and a new member does not get her account", () =>
  withLeaver(async ({ data, ok, settle, members }) => {
    await settle();
    await ok("books erase 2 --yes");

    assert.match((await members(listOf("Zelda Quarrington", "31.10.2025"))).error, "0002 was erased");
    assert.not.ok(filesWith(data, PERSONAL).includes("accounts/tenants.json"));
    const added = await members("name;metering point\nCleo Example;AT009\n");
    assert.is(added.json().members[0].account, "0003");
  }));

test("an erasure that is killed at any write has happened whole or not at all", () =>
  withLeaver(async ({ data, ok, settle, run }) => {
    await settle();
    const saved = join(dirname(data), "saved");
    cpSync(data, saved, { recursive: true });
    const left = async () => {
      await ok("books history --count 1");
      return filesWith(data, PERSONAL).filter((path) => !/\/(\.|bills|sepa)/.test(path));
    };
    const all = await left();

    const outcomes = new Set();
    for (let write = 1; await dyingBefore(write, () => run("books", "erase", "2", "--yes")); write += 3) {
      const found = await left();
      assert.equal(found, found.length === 0 ? [] : all, `write ${write}`);
      outcomes.add(found.length);
      rmSync(data, { recursive: true });
      cpSync(saved, data, { recursive: true });
    }
    assert.is(outcomes.size, 2);
  }));

test("a site keeps a former tenant's name only in issued bills, and no amount changes", () =>
  withBilledHouse(async ({ ok, code, until, directory }) => {
    await ok([..."site move flat-3 --to 7 --on 2025-03-29 --name".split(" "), "Zelda Quarrington"]);
    await ok(`sepa details 7 ${BANK}`);
    await until("2025-03-30 06:00");
    assert.is(await code("books erase 7"), "ACCOUNT_NOT_CLOSED");
    await ok("site move flat-3 --to house --on 2025-03-30");
    await ok("site book 1 --from cash --to 7 --on 2025-03-30 --text Quarrington");
    await until("2025-03-31 06:00");
    await ok(`bill --all --from 2025-03-29 --to 2025-03-31 --out ${join(directory, "out")}`);
    const isOwed = JSON.parse(await ok("books items 7 --json")).accounts[0].balanceCents > 0;
    await ok(`site book rest ${isOwed ? "--from cash --to 7" : "--from 7 --to cash"}`);
    await until("2025-03-31 08:00");
    await ok("books close 2025");
    rmSync(join(directory, "out"), { recursive: true });
    const before = await amountsOf(ok);
    assert.ok(foldersWith(directory).includes("accounts/closed-years"));

    await ok("books erase 7");
    assert.equal(foldersWith(directory), ["accounts/bills"]);
    assert.equal(await amountsOf(ok), before);
  }));

test("a street's treasurer erases a former household in the browser, also from replaced accounts", () =>
  withTreasurers({ move: "2026-03-30 12:00" }, async (deskOf, street) => {
    const desk = await deskOf("dep1");
    const { data } = desk;
    const ok = async (line) => (await desk.ok(line)).out;
    await ok("street recipient 0006 --name Quarrington");
    await ok(`sepa details 0006 ${BANK}`);
    await desk.bill(30);
    const owed = JSON.parse(await ok("books items 0006 --json")).accounts[0].balanceCents;
    const paid = `--paid-${owed > 0 ? "in" : "out"} ${(Math.abs(owed) / 100).toFixed(2)}`;
    await ok(`admin payment --account 0006 ${paid} --reason cash as grid-admin`);
    await street.nextBlock();
    for (const folder of ["accounts-replaced-1", "accounts-replaced-2"])
      cpSync(join(data, "accounts"), join(data, folder, "accounts"), { recursive: true });
    writeFileSync(join(data, "accounts-replaced-2/accounts/tenants.json"), "damaged");
    const before = await amountsOf(ok);

    const gateway = { api: agentClient(join(data, "agent.sock")), directory: data };
    await withWebUi(street.street, gateway, async ({ manager, changeAccounts }) => {
      const change = { kind: "erase", account: "0006" };
      const { digest, preview } = await manager.job("review", change);
      assert.match(preview.join(), "accounts-replaced-2 has earlier accounts that are damaged");
      const { sealedKey: _, ...wrong } = manager.signed(change, digest, "another password");
      assert.is((await manager.job("commit", wrong)).code, "PAGE_PASSWORD_WRONG");
      assert.is(await changeAccounts({ ...change, account: "0002" }), "ACCOUNT_NOT_CLOSED");
      assert.is(await changeAccounts(change), null);
    });

    rmSync(join(data, "accounts-replaced-2"), { recursive: true });
    assert.equal(foldersWith(data), ["accounts-replaced-1/accounts/bills", "accounts/bills"]);
    assert.equal(await amountsOf(ok), before);
  }));

test.run();
