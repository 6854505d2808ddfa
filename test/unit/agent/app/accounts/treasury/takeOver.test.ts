/** Oak's gateway takes over the street's accounts from elm's. */
import { existsSync, readFileSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { readBatches } from "../../../../../../agent/app/accounts/sepa/batchFiles.ts";
import { checkPayee } from "../../../../../../agent/app/accounts/treasury/checkPayee.ts";
import {
  confirmTreasurer,
  hasConfirmation,
} from "../../../../../../agent/app/accounts/treasury/confirmTreasurer.ts";
import { destinationsOf } from "../../../../../../agent/app/accounts/treasury/destinations.ts";
import { revisionsOf } from "../../../../../../agent/app/accounts/treasury/revisions.ts";
import { StoredAccounts } from "../../../../../../agent/app/accounts/treasury/storedAccounts.ts";
import { markReconciled, takeOver } from "../../../../../../agent/app/accounts/treasury/takeOver.ts";
import {
  ADMIN,
  billFiles,
  CHAIN_ID,
  ELM,
  inventedStreet,
  memoryCopies,
  NOW_MS,
  numberedFiles,
  OAK,
  writeFiles,
} from "../../../../../support/accounts/inventedStreet.ts";
import { failsWith } from "../../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";

const OURS = "DE89370400440532013000";
const THEIRS = "AT611904300234573201";
const MOVED = `accounts-replaced-${NOW_MS}`;
const settingsWith = (iban) => ({ "bill.yaml": `issuer: Street\niban: ${iban}\n` });
const numbers = (lastBill, lastSepaFile) => ({ lastBill, lastSepaFile });
const textAt = (...path) => (existsSync(join(...path)) ? readFileSync(join(...path), "utf8") : null);

async function accountsAt(root, name, files) {
  await mkdir(join(root, name));
  await writeFiles(join(root, name), files);
  return new StoredAccounts(join(root, name), CHAIN_ID);
}

/** The former treasurer has made one revision of its files. A test can change `view` and `holders` before `run`. */
async function handover(root, { theirs = numberedFiles(2, 1), ours = {}, isConfirmed = true }) {
  const former = await accountsAt(root, "former", theirs);
  const own = await accountsAt(root, "own", ours);
  await (isConfirmed ? confirmTreasurer(former, ELM, ADMIN) : former.remember());
  const { files, packing } = memoryCopies();
  const revision = await revisionsOf(former, { files, packing })({
    newest: null,
    readers: [ADMIN.publicKey],
  });
  const view = { self: OAK, ledger: "current", treasurer: { gateway: ELM, revisions: [revision] } };
  const holders = { changes: "recorded" };
  const agent = {
    treasurer: async () => ({ ...view }),
    copyHolders: async () => holders,
    copyBlock: files.read,
  };
  const street = await inventedStreet(own.directory, { agent });
  const run = async (order = {}) => {
    const plans = [];
    const confirm = async (plan) => void plans.push(plan);
    const result = await takeOver(street, {
      agent,
      packing,
      admin: ADMIN,
      accounts: "current",
      confirm,
      ...order,
    });
    return { result, plan: plans[0], signed: street.modules.agent.submitted.at(-1) };
  };
  return { own, street, revision, view, holders, run, text: (path) => textAt(own.directory, path) };
}

const testHandover = (name, plan, use) =>
  test(name, () => withTemporaryDirectory(async (root) => use(await handover(root, plan))));
const notesOf = (text) =>
  ["unchecked-handover", "unchecked-ibans", "unreconciled"].map((name) => text(`accounts/${name}`));

testHandover(
  "a deputy installs the copy, is confirmed, and submits the next revision",
  {},
  async ({ own, street, revision, run, text }) => {
    await writeFiles(own.directory, { "accounts-incoming/accounts/left-over": "from a power cut" });
    const { result, plan, signed } = await run();
    const { destinations: _, ...shown } = plan;
    assert.equal(shown, {
      former: ELM,
      gateway: OAK,
      installs: revision,
      has: numbers(2, 1),
      last: numbers(2, 1),
      movesTo: null,
      replaced: null,
      discards: null,
      unknownIbans: [],
      unprotected: [],
      isConfirmation: false,
      mayLackChanges: false,
      isFromUnconfirmed: false,
      keepsSettings: false,
    });
    const { digest } = signed.revision;
    assert.equal(signed, { kind: "treasurer", gateway: OAK, revision: { ...revision, number: 2, digest } });
    assert.equal([result.sequence, (await own.remember()).digests], [1, [digest]]);
    assert.equal([await own.numbers(), hasConfirmation(own, OAK, street)], [numbers(2, 1), true]);
    assert.equal([...notesOf(text), text("accounts/left-over")], [null, null, null, null]);
    assert.not(existsSync(join(own.directory, "accounts-incoming")));
  },
);

testHandover(
  "the gateway's earlier accounts are shown and moved aside",
  { theirs: settingsWith(THEIRS), ours: settingsWith(OURS) },
  async ({ run, text }) => {
    const { plan } = await run();
    assert.equal([plan.movesTo, plan.replaced.iban, plan.destinations.iban], [MOVED, OURS, THEIRS]);
    assert.match(text(`${MOVED}/bill.yaml`), OURS);
    assert.match(text("bill.yaml"), THEIRS);
  },
);

const DAMAGED = { "accounts/revisions.json": "damaged", "accounts/bills/issued-1.json": "damaged" };
testHandover("a copy replaces damaged accounts", { ours: DAMAGED }, async ({ own, run }) => {
  assert.equal([(await run()).plan.replaced, await own.numbers()], [null, numbers(2, 1)]);
});

testHandover(
  "a gateway that has only its list of revisions moves nothing aside",
  {},
  async ({ own, run }) => {
    await own.remember();
    assert.is((await run()).plan.movesTo, null);
  },
);

for (const [situation, code, arrange] of [
  ["the gateway lacks blocks", "BOOKS_BEHIND", ({ view }) => Object.assign(view, { ledger: "old" })],
  [
    "another handover waits",
    "TREASURER_WAITING",
    ({ view }) => Object.assign(view, { isHandoverWaiting: true }),
  ],
  [
    "the treasurer has newer changes",
    "TREASURER_UNRECORDED",
    ({ holders }) => Object.assign(holders, { changes: "waiting" }),
  ],
  [
    "the revision has no copy",
    "TREASURER_NO_COPY",
    ({ revision }) => Object.assign(revision, { copy: null }),
  ],
  [
    "nobody has the copy",
    "TREASURER_NO_COPY",
    ({ revision }) => Object.assign(revision, { copy: "0".repeat(64) }),
  ],
  [
    "the gateway has more bills",
    "TREASURER_WOULD_LOSE",
    ({ own }) => writeFiles(own.directory, numberedFiles(3, 1)),
  ],
  [
    "the gateway has more SEPA files",
    "TREASURER_WOULD_LOSE",
    ({ own }) => writeFiles(own.directory, numberedFiles(2, 2)),
  ],
])
  testHandover(`a handover fails with ${code} if ${situation}`, {}, async (world) => {
    await arrange(world);
    await failsWith(() => world.run({ confirm: assert.unreachable }), code);
  });

testHandover(
  "a handover fails if the treasurer writes during the review",
  {},
  async ({ own, view, revision, run }) => {
    const confirm = async () => {
      view.treasurer = { gateway: ELM, revisions: [{ ...revision, digest: "newer" }] };
    };
    await failsWith(() => run({ confirm }), "TREASURER_UNRECORDED");
    assert.equal(await own.pieces(), []);
  },
);

for (const [changes, accounts] of [
  ["unknown", "current"],
  ["waiting", "newest"],
])
  testHandover(
    `a handover notes that changes may be missing if they are ${changes}`,
    {},
    async ({ holders, run, text }) => {
      Object.assign(holders, { changes, unprotected: ["ash"] });
      const { plan } = await run({ accounts });
      assert.equal(
        [plan.mayLackChanges, plan.unprotected, notesOf(text)],
        [true, ["ash"], ["1", null, null]],
      );
    },
  );

testHandover(
  "after a loss, an older copy is installed and the lost numbers stay unused",
  { ours: numberedFiles(3, 0) },
  async ({ own, street, view, revision, run, text }) => {
    view.treasurer.revisions.unshift({ number: 2, digest: "1".repeat(64), ...numbers(4, 3), copy: null });
    const { plan, signed } = await run({ accounts: "newest" });
    assert.equal([plan.installs, plan.has, plan.last], [revision, numbers(2, 1), numbers(4, 3)]);
    assert.equal(
      [signed.revision.number, signed.revision.copy, await own.numbers()],
      [3, null, numbers(4, 3)],
    );
    assert.equal(
      (await readBatches(own.directory)).map(({ id }) => id),
      [undefined, "lost-2", "lost-3"],
    );
    assert.is(text("accounts/unreconciled"), "");
    view.treasurer = { gateway: OAK, revisions: [signed.revision] };
    await markReconciled(street);
    assert.is(text("accounts/unreconciled"), null);
  },
);

testHandover(
  "accounts that continue the revision stay, with their later bills",
  { ours: numberedFiles(3, 2) },
  async ({ own, revision, run }) => {
    await own.remember(revision.digest);
    const { plan, signed } = await run();
    assert.equal(
      [plan.installs, plan.movesTo, plan.isFromUnconfirmed, plan.last],
      [null, null, false, numbers(3, 2)],
    );
    assert.equal([signed.revision.copy, await own.numbers()], [null, numbers(3, 2)]);
    assert.not(existsSync(join(own.directory, "accounts/history")));
  },
);

testHandover(
  "a gateway can keep its own accounts, and disregard the ledger's",
  {},
  async ({ revision, run, text }) => {
    const { plan, signed } = await run({ accounts: "own" });
    assert.equal([plan.installs, plan.discards, plan.last], [null, revision, numbers(0, 0)]);
    assert.equal([signed.revision.number, notesOf(text)], [2, ["0", null, null]]);
  },
);

testHandover("the first treasurer begins with revision 1", {}, async ({ view, run, text }) => {
  view.treasurer = null;
  const { plan, signed } = await run();
  assert.equal([plan.former, plan.mayLackChanges, signed.revision.number], [null, false, 1]);
  assert.equal(notesOf(text), [null, null, null]);
});

testHandover(
  "the present treasurer needs at most a confirmation",
  { ours: numberedFiles(2, 1) },
  async ({ own, street, view, holders, revision, run }) => {
    await own.remember(revision.digest);
    view.treasurer.gateway = OAK;
    holders.changes = "waiting";
    assert.is((await run()).result, "confirmed");
    const { result, plan, signed } = await run({ accounts: "own" });
    assert.equal(
      [result, plan.discards, signed, hasConfirmation(own, OAK, street)],
      ["confirmed", null, undefined, true],
    );
    view.isConfirmed = true;
    assert.is((await run()).result, null);
  },
);

const UNCONFIRMED = { theirs: { ...settingsWith(THEIRS), ...numberedFiles(2, 1) }, isConfirmed: false };

testHandover(
  "a restored treasurer fetches its own copy without a check of the IBAN",
  { ...UNCONFIRMED, ours: numberedFiles(2, 1) },
  async ({ view, revision, run }) => {
    Object.assign(view, { isConfirmed: true, treasurer: { gateway: OAK, revisions: [revision] } });
    const { plan } = await run();
    assert.equal([plan.installs, plan.isFromUnconfirmed], [revision, false]);
  },
);

testHandover("an unconfirmed treasurer's IBAN must be accepted", UNCONFIRMED, async ({ run, text }) => {
  assert.match((await failsWith(run, "TREASURER_PAYEE_UNKNOWN")).detail.why, THEIRS);
  await run({ acceptedIbans: ["at61 1904 3002 3457 3201"] });
  assert.equal(notesOf(text), [null, "1", null]);
});

testHandover(
  "a handover that keeps the gateway's settings does not keep the copy",
  { theirs: settingsWith(THEIRS), ours: settingsWith(OURS), isConfirmed: false },
  async ({ run, text }) => {
    assert.is((await run()).signed.revision.copy, null);
    assert.match(text("bill.yaml"), OURS);
    assert.match(text("accounts/former-bill.yaml"), THEIRS);
  },
);

const BANK_DETAILS = {
  "accounts/bank-details.json": { "0001": { iban: OURS }, "0002": { email: "a@example.org" } },
};
const INVALID = { "bill.yaml": "iban: wrong" };

for (const [situation, theirs, ownIban, keepsSettings, unknownIbans] of [
  ["has the same IBAN", settingsWith(OURS), OURS, false, []],
  ["has an IBAN where the gateway has none", settingsWith(THEIRS), "", false, [THEIRS]],
  ["has another IBAN and bills", { ...settingsWith(THEIRS), ...numberedFiles(1, 0) }, OURS, false, [THEIRS]],
  ["has another IBAN and bank details", { ...settingsWith(THEIRS), ...BANK_DETAILS }, OURS, false, [THEIRS]],
  ["has another IBAN only on a bill", billFiles([{ terms: { iban: THEIRS } }]), OURS, true, [THEIRS]],
  ["has invalid settings", INVALID, "", true, []],
])
  test(`the gateway ${keepsSettings ? "keeps" : "gives up"} its settings if an unconfirmed copy ${situation}`, () =>
    withTemporaryDirectory(async (root) => {
      const own = await accountsAt(root, "own", ownIban ? settingsWith(ownIban) : {});
      const copy = await accountsAt(root, "copy", { "accounts/other": "", ...theirs });
      const check = await checkPayee(await inventedStreet(own.directory), copy, ownIban, []);
      assert.equal([check.keepsSettings, check.unknownIbans], [keepsSettings, unknownIbans]);
      assert.is(check.destinations.areSettingsInvalid, false);
    }));

test("the review names where accounts send money and mail, and what it cannot read", () =>
  withTemporaryDirectory(async (root) => {
    const bills = billFiles([
      { terms: { iban: "on an older bill" } },
      { terms: { iban: THEIRS } },
      { account: "0002", terms: { iban: OURS } },
      { account: "0003", isLost: true },
    ]);
    const server = { host: "mail.example.org", port: 587, security: "tls", user: "", from: "a@example.org" };
    const files = { ...settingsWith(OURS), ...bills, ...BANK_DETAILS, "accounts/mail-server.json": server };
    const accounts = await accountsAt(root, "copy", files);
    const street = await inventedStreet(root);
    assert.equal(await destinationsOf(accounts, street), {
      payee: "Street",
      iban: OURS,
      mailServer: server.host,
      areSettingsInvalid: false,
      billedIbans: [THEIRS],
      lostBills: 1,
      accountIbans: 1,
      adjustments: 0,
    });
    const damaged = ["bank-details", "adjustments", "mail-server"].map((name) => [
      `accounts/${name}.json`,
      "damaged",
    ]);
    await writeFiles(accounts.directory, { ...INVALID, ...Object.fromEntries(damaged) });
    assert.equal(await destinationsOf(accounts, street), {
      payee: "",
      iban: "",
      mailServer: "",
      areSettingsInvalid: true,
      billedIbans: [THEIRS, OURS],
      lostBills: 1,
      accountIbans: null,
      adjustments: null,
    });
  }));

test.run();
