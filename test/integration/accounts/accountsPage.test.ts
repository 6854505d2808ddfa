/** Tests the routes of the accounts screens over HTTP, on a site with a real ledger. */

import { randomBytes } from "node:crypto";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { type BillsPreview, MAX_UPLOAD_BYTES } from "../../../agent/app/accounts/accountingViews.ts";
import { OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import { openZip } from "../../../agent/input/zipArchive.ts";
import type { PageModules } from "../../../agent/web/pageModules.ts";
import { API, managerOf } from "../../support/accounts/accountsManager.ts";
import { agentOver, type BilledHouse, withBilledHouse } from "../../support/accounts/billedHouse.ts";
import { NOW_MS } from "../../support/commands/cliWorld.ts";
import { REAL_DISK } from "../../support/storage/realDisk.ts";
import { type PageWorld, withPage } from "../../support/web/pageWorld.ts";

const test = suite("the accounts screens");
const DAYS = { from: "2025-03-29", to: "2025-03-30" };

function withManager(
  act: (manager: Awaited<ReturnType<typeof managerOf>>, house: BilledHouse, page: PageWorld) => Promise<void>,
  { agentOf = agentOver, nowMs = () => NOW_MS } = {},
) {
  return withBilledHouse(async (house) => {
    const { directory, past } = house;
    await house.until("2025-03-30 01:00");
    const site = {
      ledger: past.ledger,
      disconnections: async () => [],
      street: async () => past.modules.context,
      genesisFile: () => readFile(join(directory, "genesis.cbor")),
    };
    const accounts = {
      agent: () => agentOf(past),
      storedAdmin: () => REAL_DISK.loadIdentity(join(directory, "grid-admin")),
    };
    // Any key file opens, as one does that a stranger has made.
    const prices = { openAdmin: accounts.storedAdmin } as unknown as PageModules["prices"];
    await withPage({ directory, site, accounts, prices, nowMs }, async (page) =>
      act(await managerOf(page), house, page),
    );
  });
}

test("the accounts ask for the key file if the stored key cannot sign", () =>
  withManager(async ({ job }, { directory }) => {
    assert.is((await job("state", {})).signer, "password");
    await rm(join(directory, "grid-admin"), { recursive: true });
    await mkdir(join(directory, "grid-admin"), { mode: 0o700 });
    assert.is((await job("state", {})).signer, "key-file");
  }));

test("a manager gets from a move to bills, SEPA file, bank import and settled balances", () =>
  withManager(async ({ job, make, upload, file }, { past, directory }, { ask }) => {
    const settings = join(directory, "bill.yaml");
    await writeFile(settings, `# kept\n${await readFile(settings, "utf8")}`);
    const {
      details,
      accounts: [{ recipient }],
    } = await job("state", {});
    const bank = { iban: "DE89 3704 0044 0532 0130 00", creditorId: "DE98ZZZ09999999999" };
    const wrong = await job("review", {
      kind: "details",
      details: { ...details, iban: "DE88370400440532013000" },
    });
    assert.equal([wrong.code, wrong.detail.field], ["ENTRY_INVALID", "iban"]);
    await make({ kind: "details", details: { ...details, ...bank, taxPercent: "7,5" } });
    assert.match(await readFile(settings, "utf8"), /^# kept\n[\s\S]*usual: 7\.5/);
    const mandate = { iban: "DE02120300000000202051", mandateId: "M-1", mandateDate: "2025-01-02" };
    await make({
      kind: "recipient",
      account: "0001",
      recipient: { ...recipient, name: "Ada Example", ...mandate },
    });

    const move = { flat: "flat-3", to: "3", on: "2025-03-29", name: "Cy", address: "", register: "" };
    assert.ok((await make({ kind: "move", move })).backdated[0].cents > 0);
    const bills = { kind: "bills", days: DAYS, corrects: false };
    const { check } = await make(bills);
    assert.is(check.billedCents, check.ledgerCents);
    assert.is((await job("download", { kind: "bill", number: 1 })).code, "PAGE_NO_BILLS", "before its block");
    await past.settle(1);
    const zip = openZip(await file({ kind: "zip", days: DAYS }), 1e8, (why) => new Error(why));
    assert.match(Buffer.from(zip.get("0001-bill-1.pdf")!()).toString("latin1"), /^%PDF-/);
    assert.match((await ask("/page/v1/site/accounts/1/bill.pdf?number=1")).body, /^%PDF-/);
    assert.is((await ask("/page/v1/site/accounts/2/bill.pdf?number=1")).status, 403);
    await make({ kind: "sepa", order: "debit" });
    const { batches, accounts } = await job("state", {});
    assert.match((await file({ kind: "sepa", id: batches[0].id })).toString(), mandate.iban);
    await job("sepa-cancel", { id: batches[0].id });
    assert.is((await job("download", { kind: "sepa", id: batches[0].id })).code, "SEPA_FILE_UNKNOWN");

    const owed = (at: number) => (accounts[at].bill.openCents / 100).toFixed(2);
    const { id } = await upload(
      `date;sum total;who;account;text\n2025-03-30;${owed(1)};B;0002;\n2025-03-30;${owed(0)};Ada Example;;<b>thanks\n`,
    );
    const unmapped = await job("review", { kind: "import", upload: id, answers: {} });
    assert.is(unmapped.detail.columns.length, 5);
    const columns = { "sum total": "amount", who: "payer", text: "reference", account: "account" };
    const change = { kind: "import", upload: id, mapping: { columns }, answers: {} };
    const [question] = (await job("review", change)).preview.groups.questions.rows;
    assert.equal([question.payer, question.reference], ["Ada Example", "<b>thanks"]);
    assert.is((await make({ ...change, answers: { [question.id]: "0001" } })).bookings, 2);
    assert.is(
      (await job("review", { kind: "import", upload: id, answers: {} })).preview.groups.recorded.count,
      2,
    );
    await make({ kind: "payment", account: "0003", amount: owed(2), direction: "in", date: "2025-03-30" });
    await past.settle(1);
    const after = await job("state", {});
    assert.equal(
      after.accounts.map(({ bill }: { bill: { openCents: number } }) => bill.openCents),
      [0, 0, 0],
    );
  }));

test("only the owner gets in, and only the reviewed change is signed, once and with the right password", () =>
  withManager(async ({ job, signed, upload }, { past, directory }, { ask }) => {
    const key = await new OwnerFiles(directory, randomBytes).newKey("script", "change");
    for (const headers of [{ cookie: "" }, { cookie: "", authorization: `Bearer ${key}` }])
      for (const action of [
        "state",
        "review",
        "commit",
        "upload",
        "download",
        "items",
        "findings",
        "tenant-code",
      ])
        assert.is((await ask(`${API}/${action}`, {}, headers)).status, 401, action);
    assert.is((await ask(`${API}/state`, {}, { origin: "http://other.example" })).status, 403);
    assert.is((await upload("x", "http://other.example")).code, "PAGE_FOREIGN_ORIGIN");
    assert.is((await job("review", { kind: "moves", upload: "none" })).code, "PAGE_UPLOAD_GONE");
    assert.is((await ask(`${API}/jobs/none`)).body.code, "PAGE_JOB_GONE");

    const change = { kind: "payment", account: "0001", amount: "5", direction: "in", date: "2025-03-29" };
    const { digest } = await job("review", change);
    const waiting = past.waiting.length;
    const right = signed(change, digest);
    assert.is((await job("commit", signed(change, digest, "wrong"))).code, "PAGE_PASSWORD_WRONG");
    assert.is(
      (await job("commit", { ...signed(change, digest), secret: undefined })).code,
      "PAGE_BAD_REQUEST",
    );
    assert.is(
      (await job("commit", signed({ ...change, amount: "50" }, digest))).code,
      "PAGE_REVIEW_OUTDATED",
    );
    assert.is(
      (await job("commit", { ...signed(change, digest), attempt: "0".repeat(32) })).code,
      "PAGE_REVIEW_OUTDATED",
    );
    assert.is(past.waiting.length, waiting);
    const both = await Promise.all([right, signed(change, digest)].map((asked) => job("commit", asked)));
    assert.equal(both.map(({ code }) => code).sort(), ["PAGE_CHANGE_UNDER_WAY", undefined]);
    await job("commit", right);
    assert.is((await job("commit", signed(change, digest))).code, "PAGE_REVIEW_OUTDATED", "a second time");
    assert.is(past.waiting.length, waiting + 1);
    assert.is((await upload("x".repeat(MAX_UPLOAD_BYTES + 1))).code, "PAGE_TOO_LONG");
  }));

test("a changed IBAN is in the audit log, and a SEPA review marks it until a file has used it", () =>
  withManager(async ({ job, make }, { past, until }, { ask }) => {
    const { details, accounts } = await job("state", {});
    const bank = { iban: "DE89370400440532013000", creditorId: "DE98ZZZ09999999999" };
    await make({ kind: "details", details: { ...details, ...bank } });
    const mandate = { iban: "DE02120300000000202051", mandateId: "M-1", mandateDate: "2025-01-02" };
    const change = (part: object) =>
      make({
        kind: "recipient",
        account: "0001",
        recipient: { ...accounts[0].recipient, ...mandate, ...part },
      });
    await change({});
    await make({ kind: "bills", days: DAYS, corrects: false });
    await past.settle(1);
    const marked = async () => {
      const { changedIbans } = await make({ kind: "sepa", order: "debit" });
      return changedIbans.map(({ account }: { account: string }) => account);
    };
    assert.equal(await marked(), ["0001"]);
    await until("2025-03-31 01:00");
    await make({ kind: "bills", days: { from: DAYS.to, to: "2025-03-31" }, corrects: false });
    await past.settle(1);
    assert.equal(await marked(), []);
    await change({ name: "Another Name" });
    const { entries } = (await ask("/page/v1/owner/access")).body;
    assert.equal(
      entries.map(({ action, subject }: Record<string, string>) => [action, subject]),
      [
        ["bank-details-changed", "0001"],
        ["viewing-allowed", undefined],
        ["password-set", undefined],
      ],
    );
  }));

test("after a change of the issuer's IBAN, a statement of the account that the bills name is still accepted", () =>
  withManager(async ({ job, make, upload }, { past }, { ask }) => {
    const { details } = await job("state", {});
    const billed = "DE89370400440532013000";
    const current = "DE12500105170648489890";
    const other = "DE02120300000000202051";
    await make({ kind: "details", details: { ...details, iban: billed } });
    await make({ kind: "bills", days: DAYS, corrects: false });
    await past.settle(1);
    await make({ kind: "details", details: { ...details, iban: current } });
    const codes = [];
    for (const iban of [billed, current, other]) {
      const { id } = await upload(`Auftragskonto;Datum;Text;Betrag\n${iban};30.03.2025;0001;5\n`);
      codes.push((await job("review", { kind: "import", upload: id, answers: {} })).code);
    }
    assert.equal(codes, [undefined, undefined, "BANK_OTHER_ACCOUNT"]);
    assert.is((await ask("/page/v1/owner/access")).body.entries[0].action, "issuer-bank-changed");
  }));

test("only the bills whose due date has passed count as overdue", () => {
  let nowMs = NOW_MS;
  return withManager(
    async ({ job, make }, { past, until }) => {
      const billAfter = async (days: number) => {
        nowMs = NOW_MS + days * 86_400_000;
        return (await job("state", {})).accounts[0].bill;
      };
      await make({ kind: "bills", days: DAYS, corrects: false });
      await until("2025-03-31 01:00");
      const first = await billAfter(10);
      await make({ kind: "bills", days: { from: DAYS.to, to: "2025-03-31" }, corrects: false });
      await past.settle(1);
      const partly = await billAfter(20);
      const wholly = await billAfter(28);
      assert.ok(partly.openCents > first.openCents && first.openCents > 0);
      assert.equal(
        [first, partly, wholly].map(({ overdueCents }) => overdueCents),
        [0, first.openCents, partly.openCents],
      );
    },
    { nowMs: () => nowMs },
  );
});

test("a session alone changes names, but no bank details", () =>
  withManager(async ({ job, signed, make }) => {
    const stored = async () => {
      const { details, accounts } = await job("state", {});
      return { details, recipient: accounts[0].recipient };
    };
    const before = await stored();
    const iban = "DE02120300000000202051";
    const commitOf = async (change: object) => signed(change, (await job("review", change)).digest);
    const sealedKey = "AAAA";
    const ofTenant = { kind: "recipient", account: "0001", recipient: { ...before.recipient, iban } };
    for (const change of [ofTenant, { kind: "details", details: { ...before.details, iban } }]) {
      const { secret: _, ...bare } = await commitOf(change);
      assert.is((await job("commit", bare)).code, "PAGE_PASSWORD_WRONG");
    }
    assert.is(
      (await job("commit", { ...(await commitOf(ofTenant)), sealedKey })).code,
      "PAGE_PASSWORD_WRONG",
    );
    // Once the move and its postings are recorded, repeating it would only store the address.
    const move = { flat: "flat-1", to: "1", on: DAYS.from, name: "", address: "Elsewhere", register: "" };
    await make({ kind: "move", move: { ...move, address: "" } });
    const unsigned = { ...(await commitOf({ kind: "move", move })), secret: undefined };
    assert.is((await job("commit", unsigned)).code, "PAGE_BAD_REQUEST");
    assert.equal(await stored(), before);
    const { secret: _, ...renaming } = await commitOf({
      ...ofTenant,
      recipient: { ...before.recipient, name: "Ada" },
    });
    await job("commit", renaming);
    await job("commit", await commitOf({ ...ofTenant, recipient: { ...ofTenant.recipient, name: "Ada" } }));
    assert.equal((await stored()).recipient, { ...before.recipient, name: "Ada", iban });
  }));

test("a period's export waits for every bill, and books a corrected bill once", () =>
  withManager(async ({ job, make, file }, { past, ok, directory }) => {
    await writeFile(join(directory, "bill.yaml"), "issuer: Test\ncurrency: EUR\ntimeZone: Europe/Berlin\n");
    const asked = { kind: "bookkeeping", days: DAYS };
    await make({ kind: "bills", days: DAYS, corrects: false });
    await past.settle(1);
    let totalCents = 0;
    for (const time of ["18:00", "06:00"]) {
      await ok(`site move flat-1 --to vacant --on 2025-03-29T${time}`);
      const { bills }: BillsPreview = await make({ kind: "bills", days: DAYS, corrects: true });
      totalCents = bills.find(({ account }) => account === "0001")?.totalCents ?? 0;
      assert.is((await job("download", asked)).code, "PAGE_NO_BILLS");
      await past.settle(1);
    }
    const csv = (await file(asked)).toString();
    const rows = csv
      .split("\r\n")
      .map((row) => row.split(","))
      .filter((row) => row[6] === "0001");
    assert.equal(
      rows.map((row) => row[4]),
      ["bill", "reversal", "bill", "reversal", "bill"],
    );
    assert.is(
      rows.reduce((sum, row) => sum + Math.round(100 * Number(row[11])), 0),
      totalCents,
    );
    await ok(`bill --all --from ${DAYS.from} --to ${DAYS.to} --out ${join(directory, "out")}`);
    assert.is(await readFile(join(directory, "out", "bookkeeping.csv"), "utf8"), csv);
  }));

test("the settings form writes dated changes, keeps comments, and shows what is in force today", () =>
  withManager(async ({ job, make }, { directory }) => {
    const path = join(directory, "bill.yaml");
    const changes = "changes:\n  - from: 2025-01-01\n    taxPercent:\n      usual: 10 # by law\n";
    await writeFile(path, `timeZone: Europe/Berlin\ntaxPercent: { usual: 7 }\n${changes}`);
    const { details, accounts } = await job("state", {});
    assert.is(details.taxPercent, "10");
    const refusals = {
      changeFrom: "2999-01-01",
      street: "1 Oak Road",
      exchangeRate: "25",
      memberFee: "much",
      taxNumber: "<1>",
    };
    const fields = [];
    for (const [name, text] of Object.entries(refusals))
      fields.push(
        (await job("review", { kind: "details", details: { ...details, [name]: text } })).detail.field,
      );
    assert.equal(fields, ["changeFrom", "postcode", "formerCurrency", "memberFee", "taxNumber"]);
    const address = { street: "1 Oak Road", postcode: "01234", town: "Exampletown", country: "DE" };
    const dated = { taxPercent: "20", memberFee: "2,50", changeFrom: "2999-01-01" };
    const currency = { formerCurrency: "BGN", exchangeRate: "1,95583", currencyFrom: "2024-01-01" };
    await make({
      kind: "details",
      details: { ...details, ...address, ...dated, ...currency, taxNumber: "0123" },
    });
    // A request of a release has none of the newer fields.
    const released = Object.entries(details).filter(
      ([name]) => !(name in { ...address, ...currency, ...refusals, taxExemption: "" }),
    );
    await make({ kind: "details", details: { ...Object.fromEntries(released), taxPercent: "12" } });
    const status = { taxStatus: "taxable", taxFrom: "2025-01-01", taxNumber: "DE987654321" };
    const { taxStatus: _, taxFrom: __, taxNumber: ___, ...recipient } = accounts[0].recipient;
    await make({ kind: "recipient", account: "0001", recipient: { ...recipient, ...status } });
    await make({ kind: "recipient", account: "0001", recipient });
    const after = await job("state", {});
    assert.equal(after.accounts[0].recipient, { ...recipient, ...status });
    assert.equal(after.details, { ...details, ...address, taxPercent: "12", taxNumber: "0123" });
    assert.equal(after.settingChanges, [
      { from: "2024-01-01", formerCurrency: "BGN", exchangeRate: "1.95583" },
      { from: "2025-01-01", taxPercent: { usual: 12 } },
      { from: "2999-01-01", taxPercent: { usual: 20 }, memberFee: "2.5" },
    ]);
    assert.match(await readFile(path, "utf8"), /usual: 7 .*usual: 12 # by law/s);
  }));

test("a rate without a day leaves the dated rate of the issued bills as it is", () =>
  withManager(async ({ job, make }, { directory, ok, until }) => {
    const changes = [{ from: "2025-01-01", taxPercent: { usual: 7 } }];
    await writeFile(
      join(directory, "bill.yaml"),
      JSON.stringify({ issuer: "Elm House", timeZone: "Europe/Berlin", changes }),
    );
    await until("2025-03-31 06:00");
    await ok(`bill 1 --from 2025-03-29 --to 2025-03-31 --yes --out ${join(directory, "out")}`);
    await make({ kind: "details", details: { ...(await job("state", {})).details, taxPercent: "10" } });
    assert.equal((await job("state", {})).settingChanges, [
      ...changes,
      { from: "2025-03-31", taxPercent: { usual: 10 } },
    ]);
  }));

test("a change of the billing details is undone to the letter, unless the file has changed again", () =>
  withManager(async ({ job, make }, { directory, code, ok }) => {
    const path = join(directory, "bill.yaml");
    const newest = async () => JSON.parse(await ok("books history --json")).entries[0];
    const first = `# kept\n${await readFile(path, "utf8")}`;
    await writeFile(path, first);
    await make({ kind: "details", details: { taxPercent: "70", changeFrom: "2999-01-01" } });
    const { number } = await newest();
    await make({ kind: "details", details: { iban: "AT611904300234573201" } });
    assert.is(await code(`books undo ${number}`), "HISTORY_NOT_UNDONE");
    await make({ kind: "undo", target: `${number + 1}` });
    assert.match((await newest()).details.join(), /^iban: from "AT611904300234573201" to "DE/);
    await make({ kind: "undo", target: `${number}` });
    assert.is(await readFile(path, "utf8"), first);

    await make({ kind: "details", details: {} });
    assert.is((await newest()).undoes, number);
    await rm(path);
    await make({ kind: "details", details: { issuer: "Typing error" } });
    await ok(`books undo ${(await newest()).number}`);
    assert.is((await job("state", {})).details.issuer, "");
  }));

test("a change of currency stays once an amount was recorded in the new one", () =>
  withManager(async ({ make }, { code, ok }) => {
    const details = { formerCurrency: "BGN", exchangeRate: "2", currencyFrom: "2024-01-01" };
    await make({ kind: "details", details });
    await ok("books undo 3");
    await ok("books undo 4");
    await ok("books adjust 1 --charge 5 --text Key");
    assert.is(await code("books undo 5"), "HISTORY_NOT_UNDONE");
    await make({
      kind: "details",
      details: { formerCurrency: "EUR", exchangeRate: "2", currencyFrom: "2999-01-01", currency: "CHF" },
    });
    await ok("books adjust 1 --charge 5 --text Key --again");
    await ok("books undo 7");
  }));

test("the site's pages do not wait for a job of the manager", () => {
  const isRunning = Promise.withResolvers<void>();
  const mayEnd = Promise.withResolvers<void>();
  const slowAgent: typeof agentOver = (past) => {
    const agent = agentOver(past);
    const changes = async () => {
      isRunning.resolve();
      await mayEnd.promise;
      return agent.changes();
    };
    return { ...agent, changes };
  };
  return withManager(
    async ({ job }, _, { ask }) => {
      const state = job("state", {});
      await isRunning.promise;
      const page = ask("/page/v1/site/accounts/1");
      const status = await Promise.race([
        page.then(({ status }) => status),
        sleep(60_000, "none", { ref: false }),
      ]);
      mayEnd.resolve();
      await Promise.all([state, page]);
      assert.is(status, 200);
    },
    { agentOf: slowAgent },
  );
});

test.run();
