/** What the review of a SEPA file tells the treasurer, and what is recorded when a file is created or cancelled. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { centsOf } from "../../../../../../agent/app/accounts/bills/figures.ts";
import { readAllRecords } from "../../../../../../agent/app/accounts/books/accountRecords.ts";
import { readBatches } from "../../../../../../agent/app/accounts/sepa/batchFiles.ts";
import {
  cancelSepaFile,
  planSepaFile,
  sepaFile,
} from "../../../../../../agent/app/accounts/sepa/sepaFile.ts";
import {
  RESTORED_FILE,
  UNCHECKED_HANDOVER_FILE,
  UNCHECKED_IBANS_FILE,
} from "../../../../../../agent/config/stored/accountsFiles.ts";
import { BANK_DETAILS_FILE } from "../../../../../../agent/config/stored/bankDetailsFile.ts";
import { DAY_MS } from "../../../../../../agent/core/units.ts";
import {
  monthlyBill,
  movement,
  OWN_IBAN,
  settingsOf,
} from "../../../../../support/accounts/inventedBooks.ts";
import {
  applyChange,
  batchOf,
  CREDITOR_ID,
  debitOf,
  storeBatches,
  TENANT_IBAN,
} from "../../../../../support/accounts/sepaBatches.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";

const NOW_MS = Date.parse("2027-03-03T08:00:00Z");
const OTHER_IBAN = "DE02120300000000202051";
const DETAILS = { iban: TENANT_IBAN, mandateId: "M", mandateDate: "2020-01-01" };
const DEBITS = { kind: "debit" };

/**
 * Runs `use` with a site whose accounts 0001 and 0002 each owe 4.00 for January and 5.00 for February. `use` also
 * receives the list of the entries that are added to the history.
 */
function withSite({ batches = [], files = {}, movements = [], ...more }, use) {
  return withTemporaryDirectory(async (dataDirectory) => {
    const all = { [BANK_DETAILS_FILE]: JSON.stringify({ "0001": DETAILS, "0002": DETAILS }), ...files };
    applyChange(dataDirectory, (change) => {
      for (const [path, text] of Object.entries(all)) change.files.set(path, text);
    });
    storeBatches(dataDirectory, ...batches);
    const history = [];
    const current = (account) => [
      monthlyBill(1, 400, { account }),
      monthlyBill(2, 500, { account, openingCents: 400 }),
    ];
    const accounting = {
      kind: "site",
      dataDirectory,
      settings: settingsOf({ iban: OWN_IBAN, creditorId: CREDITOR_ID }),
      recipients: ["0001", "0002"],
      waitingBills: [],
      issued: { current, recent: async (bills) => bills },
      round: centsOf,
      nowMs: () => NOW_MS,
      records: () => readAllRecords(dataDirectory, { movements, knownFromMs: 0 }),
      change: async (entry, stage) => {
        history.push(entry);
        applyChange(dataDirectory, stage);
      },
      ...more,
    };
    return use(accounting, history);
  });
}

const previewOf = (site, order = DEBITS, accounts?) =>
  withSite(site, async (accounting) => (await planSepaFile(accounting, order, accounts)).preview);
const ordersOf = async (...input) =>
  (await previewOf(...input)).batch.orders.map(({ account, bill, cents }) => `${account} ${bill} ${cents}`);
/** Returns a batch with an order for an account that has no bills here. */
const unrelated = (number, more?) => batchOf(number, [debitOf("0009", 1)], more);

test("each account gets one order for its newest bill, also if the user names it twice", async () => {
  const both = ["0001 2 900", "0002 2 900"];
  assert.equal(await ordersOf({}), both);
  assert.equal(await ordersOf({}, DEBITS, ["0002"]), ["0002 2 900"]);
  assert.equal(await ordersOf({}, DEBITS, ["0002", "0001", "0002"]), both);
});

test("an account gets no order while a correction of its bills waits for a block", async () => {
  const waitingBills = [
    { account: "0001", corrects: 1 },
    { account: "0002", corrects: null },
  ];
  assert.equal(await ordersOf({ waitingBills }), ["0002 2 900"]);
  assert.is((await ordersOf({ kind: "street", waitingBills: undefined })).length, 2);
});

test("a file is recorded only when its plan is committed, and a plan without orders records nothing", () =>
  withSite({}, async (accounting, history) => {
    const { preview, commit } = await planSepaFile(accounting, DEBITS);
    assert.equal(await readBatches(accounting.dataDirectory), []);
    await commit();
    const repeated = await planSepaFile(accounting, DEBITS);
    await repeated.commit();
    assert.equal([repeated.preview.batch, repeated.preview.payee], [null, null]);
    assert.equal(await readBatches(accounting.dataDirectory), [preview.batch]);
    assert.equal(history, [{ kind: "sepa", number: 1, accounts: [] }]);
  }));

test("the review names the payee, and the one of the last debits if it has changed", async () => {
  const payeeAfter = async (...batches) => (await previewOf({ batches })).payee;
  const former = { name: "Former", iban: OTHER_IBAN };
  const payee = { name: "Oak Road Energy", iban: OWN_IBAN, former: null };
  assert.equal(await payeeAfter(), payee);
  assert.equal(await payeeAfter(unrelated(1, { issuer: former }), unrelated(2)), payee);
  // Neither a file of payouts nor a lost file says who received the last debits.
  assert.equal(
    await payeeAfter(unrelated(1, { issuer: former }), unrelated(2, { kind: "payout" }), batchOf(3, [])),
    { ...payee, former },
  );
  const issued = { current: () => [monthlyBill(2, -900)], recent: async (bills) => bills };
  const payouts = await previewOf({ issued }, { kind: "payout" }, ["0001"]);
  assert.equal([payouts.batch.kind, payouts.payee], ["payout", null]);
});

const ibanChange = (agoMs, more = {}) => ({
  account: "0001",
  atMs: NOW_MS - agoMs,
  isNewIban: true,
  ...more,
});
const orderTo = (iban, more = {}) => debitOf("0001", 1, { party: { name: "Ada", iban, bic: null }, ...more });

/** Returns the day with which the review marks the IBAN of account 0001. Each earlier order has its own file. */
async function markOf(changes, earlier = [], files = {}) {
  const site = {
    batches: earlier.map((order, at) => batchOf(at + 1, [order])),
    files: { "accounts/bank-changes.json": JSON.stringify({ changes }), ...files },
  };
  const { changedIbans } = await previewOf(site, DEBITS, ["0001"]);
  return changedIbans.map(({ account, day }) => `${account} ${day}`).join();
}

test("a first order is marked if its IBAN was entered in the last 60 days", async () => {
  assert.is(await markOf([]), "");
  assert.is(await markOf([ibanChange(60 * DAY_MS)]), "");
  assert.is(await markOf([ibanChange(90 * DAY_MS), ibanChange(60 * DAY_MS - 1)]), "0001 2027-01-02");
  assert.is(await markOf([ibanChange(0, { isNewIban: false }), ibanChange(0, { account: "0002" })]), "");
});

test("a later order is marked if its IBAN differs from that of the last order that was not cancelled", async () => {
  const same = orderTo(TENANT_IBAN);
  const other = orderTo(OTHER_IBAN);
  assert.is(await markOf([ibanChange(0)], [other, same]), "");
  assert.is(await markOf([ibanChange(90 * DAY_MS)], [other]), "0001 2026-12-03");
  assert.is(await markOf([], [other, { ...same, isCancelled: true }]), "0001 2027-03-03");
});

test("after an unchecked handover, an IBAN is marked until a newer file has used it", async () => {
  const same = orderTo(TENANT_IBAN);
  const files = { [UNCHECKED_IBANS_FILE]: "1\n" };
  assert.is(await markOf([], [same], files), "0001 2027-03-03");
  assert.is(await markOf([], [same, same], files), "");
});

test("the first file of each kind after a restore warns that the bank may have its orders already", async () => {
  const warningsAfter = async (count, ...batches) =>
    (await previewOf({ batches, files: { [RESTORED_FILE]: count } })).warnings.join();
  const warning =
    /^these accounts were restored or taken over.*do not upload orders that the bank already has$/;
  assert.equal((await previewOf({})).warnings, []);
  assert.match(await warningsAfter("1\n", unrelated(1)), warning);
  assert.match(await warningsAfter("0", unrelated(1, { kind: "payout" })), warning);
  assert.match(await warningsAfter("", unrelated(1)), warning, "a damaged count does not end the warning");
  assert.is(await warningsAfter("0", unrelated(1)), "");
  const nothingOpen = await previewOf({ files: { [RESTORED_FILE]: "0" } }, { kind: "payout" });
  assert.equal(nothingOpen.warnings, []);
});

test("a street warns after an unchecked handover and after a restore", async () => {
  for (const path of [UNCHECKED_HANDOVER_FILE, RESTORED_FILE]) {
    const { warnings } = await previewOf({ kind: "street", files: { [path]: "0" } });
    assert.match(warnings.join(), "may lack the last SEPA files", path);
  }
});

test("a cancellation is recorded, and warns only of a cancelled order whose payment is recorded", () => {
  const accounts = ["0001", "0002", "0003"];
  const orders = accounts.map((account) => debitOf(account, 400));
  const batches = [batchOf(1, orders), batchOf(2, [debitOf("0001", 70, { endToEndId: "RF0001-D1-2" })])];
  const paid = (account, cents) => movement("payment", -cents, "2027-02-16", { account });
  const movements = [paid("0001", 400), paid("0001", 70), paid("0003", 400)];
  return withSite({ batches, movements }, async (accounting, history) => {
    const warnings = await cancelSepaFile(accounting, "1", ["0001", "0002"]);
    assert.is(warnings.length, 1);
    assert.match(warnings[0], "order of account 0001 is already recorded");
    assert.equal(history, [{ kind: "sepa-cancel", number: 1, accounts: ["0001", "0002"] }]);
    const [stored] = await readBatches(accounting.dataDirectory);
    assert.equal(
      stored.orders.map(({ isCancelled }) => isCancelled),
      [true, true, false],
    );
    assert.equal(await cancelSepaFile(accounting, "1", ["0001"]), []);
  });
});

test("a file is handed out under its message id, unless all its orders are cancelled", () => {
  const cancelled = debitOf("0001", 1, { isCancelled: true });
  const { name, bytes } = sepaFile(batchOf(1, [cancelled, debitOf("0002", 250)]));
  assert.is(name, "DEBITS-1-20270203-080910.xml");
  assert.match(bytes.toString(), "<CtrlSum>2.50</CtrlSum>");
  assert.is(sepaFile(batchOf(1, [cancelled])), null);
});

test.run();
