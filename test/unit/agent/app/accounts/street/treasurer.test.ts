/** Only the treasurer's gateway writes a street's accounts and submits its payments. This gateway is oak's. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { streetAccounting } from "../../../../../../agent/app/accounts/street/streetAccounting.ts";
import {
  assertCurrent,
  submitPlanned,
  untilApplied,
} from "../../../../../../agent/app/accounts/street/submitPlanned.ts";
import {
  asTreasurer,
  commitInStreet,
  gatewayText,
  lacksConfirmation,
  storedAccountsOf,
  whyNotCurrent,
} from "../../../../../../agent/app/accounts/street/treasurer.ts";
import { AgentError } from "../../../../../../agent/core/errors.ts";
import { accountsState } from "../../../../../../agent/web/accounts/accountsState.ts";
import {
  ADMIN,
  ASH,
  ELM,
  HOUSEHOLDS,
  inventedStreet,
  OAK,
  payment,
  writeFiles,
} from "../../../../../support/accounts/inventedStreet.ts";
import { failsWith } from "../../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../../support/base/temporaryDirectory.ts";

const testInDirectory = (name, use) => test(name, () => withTemporaryDirectory(use));
const failing = (code, detail) => () => Promise.reject(new AgentError(code, detail));
const STOPPED = { treasurer: failing("API_UNREACHABLE"), recordAccounts: failing("API_UNREACHABLE") };
const REVISION = { number: 3, digest: "a".repeat(64), lastBill: 0, lastSepaFile: 0 };
const CURRENT_FILES = { "accounts/revisions.json": { secret: "0".repeat(64), digests: [REVISION.digest] } };
const HANDOVER_FILE = { "waiting-handover.cbor": "waiting" };
const heldBy = (gateway) => ({ treasurer: { gateway, revisions: [REVISION] } });

/** Attempts a write. `outcome` is "written" or the code of the refusal. */
function attempt(plan, files = {}) {
  return withTemporaryDirectory(async (directory) => {
    await writeFiles(directory, files);
    const street = await inventedStreet(directory, plan);
    const done = await asTreasurer(street, async () => ({ code: "written" })).catch((error) => error);
    const { warnings } = street.modules;
    return { outcome: done.code, error: done, warnings, isRestored: existsSync(join(directory, "restored")) };
  });
}

for (const [situation, plan, files, outcome] of [
  ["the street has no treasurer", {}, {}, "written"],
  ["it is the treasurer's and has the current accounts", { view: heldBy(OAK) }, CURRENT_FILES, "written"],
  ["it is the treasurer's and has older accounts", { view: heldBy(OAK) }, {}, "TREASURER_OUTDATED"],
  ["another gateway is the treasurer's", { view: heldBy(ELM) }, CURRENT_FILES, "TREASURER_OTHER"],
  ["a handover to it waits", { view: { ...heldBy(OAK), isHandoverWaiting: true } }, {}, "TREASURER_WAITING"],
  ["it is still fetching blocks", { view: { ledger: "behind" } }, {}, "BOOKS_BEHIND"],
  ["it was restored and receives no blocks", { view: { ledger: "old" } }, { restored: "0" }, "BOOKS_BEHIND"],
  ["it is stopped without a treasurer", { agent: STOPPED }, {}, "written"],
  ["it is stopped while the first handover waits", { agent: STOPPED }, HANDOVER_FILE, "TREASURER_WAITING"],
  [
    "it is stopped with the current accounts",
    { agent: STOPPED, head: heldBy(OAK) },
    CURRENT_FILES,
    "written",
  ],
  ["it is stopped with other accounts", { agent: STOPPED, head: heldBy(OAK) }, {}, "TREASURER_OTHER"],
  ["its agent fails", { agent: { treasurer: failing("API_REFUSED") } }, {}, "API_REFUSED"],
  ["another is the treasurer's before version 6", { version: 5, view: heldBy(ELM) }, {}, "written"],
])
  test(`a gateway's write ${outcome === "written" ? "succeeds" : `fails with ${outcome}`} if ${situation}`, async () => {
    assert.is((await attempt(plan, files)).outcome, outcome);
  });

test("a refusal names the treasurer's home, and says if it has left or has a new key", async () => {
  const [oak, elm, ash] = HOUSEHOLDS;
  const households = [oak, { ...elm, member: "new key" }, { ...ash, hasLeft: true }];
  const { detail } = (await attempt({ households, view: heldBy(ELM) })).error;
  assert.equal([detail.home, detail.gateway], ["elm", "elm, under its former key"]);
  assert.equal(
    [OAK, ASH, "stranger"].map((gateway) => gatewayText({ households }, gateway)),
    ["oak", "ash, which has left the street", "stranger"],
  );
});

test("a write with a current ledger gives no warning, and confirms restored accounts", async () => {
  const { outcome, warnings, isRestored } = await attempt({}, { restored: "0" });
  assert.equal([outcome, warnings, isRestored], ["written", [], false]);
  assert.is((await attempt({})).outcome, "written");
});

test("a write warns if nothing guards it, or if the neighbours do not get it at once", async () => {
  const homes = (count) => ({
    members: new Map(HOUSEHOLDS.slice(0, count).map(({ member }) => [member, {}])),
  });
  for (const [plan, warning] of [
    [{ version: 5, head: homes(2) }, /^before protocol version 6/],
    [{ version: 5, head: homes(1) }, /^$/],
    [{ agent: STOPPED }, /^this gateway is stopped[^|]*$/],
    [{ agent: { recordAccounts: failing("API_REFUSED", { apiCode: "FULL" }) } }, /next block \(FULL\)$/],
  ]) {
    const { outcome, warnings } = await attempt(plan);
    assert.is(outcome, "written");
    assert.match(warnings.join("|"), warning);
  }
});

test("a write fails if a handover has overtaken it, or if the agent has an unexpected fault", async () => {
  const overtaken = { recordAccounts: async () => ({ self: OAK, ...heldBy(ELM) }) };
  assert.is((await attempt({ agent: overtaken })).outcome, "TREASURER_OTHER");
  const fault = new RangeError("unexpected");
  for (const call of ["treasurer", "recordAccounts"])
    assert.is((await attempt({ agent: { [call]: () => Promise.reject(fault) } })).error, fault);
});

testInDirectory("only a first write that succeeds claims the accounts", async (directory) => {
  const street = await inventedStreet(directory);
  const isClaimed = async () => existsSync(join(directory, "accounts/revisions.json"));
  await failsWith(() => asTreasurer(street, failing("BOOKS_BUSY")), "BOOKS_BUSY");
  assert.not(await isClaimed());
  assert.ok(await asTreasurer(street, isClaimed));
  await failsWith(() => asTreasurer(street, failing("BOOKS_BUSY")), "BOOKS_BUSY");
  assert.ok(await isClaimed());
});

testInDirectory("a reader learns of another treasurer and of a missing confirmation", async (directory) => {
  const streetWith = (view, version) => inventedStreet(directory, { view, version });
  const other = { ...heldBy(ELM), isConfirmed: false };
  assert.is((await whyNotCurrent(await streetWith(other))).code, "TREASURER_OTHER");
  assert.is(await whyNotCurrent(await streetWith(other, 5)), null);
  const waiting = await streetWith({ ...heldBy(OAK), isHandoverWaiting: true, isConfirmed: true });
  await storedAccountsOf(waiting).remember(REVISION.digest);
  assert.is(await whyNotCurrent(waiting), null);
  const streets = [await streetWith(other), await streetWith(other, 5), waiting, await streetWith({})];
  assert.equal(await Promise.all(streets.map(lacksConfirmation)), [true, false, false, false]);
});

testInDirectory(
  "a neighbour's web UI shows no accounts if the agent fails to name the treasurer",
  async (directory) => {
    const street = await inventedStreet(directory, { view: heldBy(ELM), blocks: [{}] });
    const { agent } = street.modules;
    const accounting = await streetAccounting(street);
    assert.equal((await accountsState(accounting)).accounts, []);

    const answers = [failing("API_REFUSED"), agent.treasurer];
    agent.treasurer = () => (answers.length > 1 ? answers.shift() : answers[0])();
    await failsWith(() => accountsState(accounting), "API_REFUSED");
  },
);

testInDirectory(
  "an overtaken change says what is taken, and lost SEPA files stop new ones",
  async (directory) => {
    const commit = commitInStreet({ store: { dataDirectory: directory, commit: async () => false } });
    const taken = await failsWith(() => commit({ kind: "bills", first: 7 }), "BILL_NUMBER_TAKEN");
    assert.is(taken.detail.number, 7);
    await failsWith(() => commit({ kind: "sepa" }), "SEPA_BUSY");
    await writeFiles(directory, { "accounts/unreconciled": "" });
    await failsWith(() => commit({ kind: "sepa" }), "TREASURER_UNRECONCILED");
    await failsWith(() => commit({ kind: "payments" }), "BOOKS_BUSY");
  },
);

const statusOf = (behindBy, state) => async () => ({ sync: { behindBy }, settlement: { state }, ledger: {} });

testInDirectory("a gateway that lacks blocks submits nothing", async (directory) => {
  const behind = await inventedStreet(directory, { agent: { status: statusOf(1) } });
  const error = await failsWith(() => submitPlanned(behind, [payment(ELM, 5)], ADMIN), "BOOKS_BEHIND");
  assert.match(error.detail.why, "1 blocks behind");
  await failsWith(
    () => assertCurrent({ modules: { agent: { status: statusOf(0, "no-quorum") } } }),
    "BOOKS_BEHIND",
  );
});

testInDirectory("from protocol version 6, a payment names the gateway that books it", async (directory) => {
  for (const [version, named] of [
    [5, {}],
    [6, { gateway: OAK }],
  ]) {
    const street = await inventedStreet(directory, { version });
    await submitPlanned(street, [payment(ELM, 5)], ADMIN);
    assert.equal(street.modules.agent.submitted, [{ ...payment(ELM, 5), ...named }]);
  }
});

test("waiting for transactions fails if one is refused or no block can come", async () => {
  const submitted = [4, 5, 6].map((sequence) => ({ id: `id ${sequence}`, sequence }));
  const wait = (nextAdminSequence, state, status) => {
    const agent = {
      dso: async () => ({ nextAdminSequence }),
      charter: async () => ({ nextAdminSequence: 7 }),
      changes: async () => ({
        changes: [{ transaction: "id 5", sequence: 5, state, code: "TREASURER_OTHER" }],
      }),
      status,
    };
    return untilApplied({ modules: { agent } }, submitted);
  };
  await wait(7, "applied");
  assert.match(
    (await failsWith(() => wait(7, "refused"), "BOOKS_BUSY")).detail.why,
    /5 was refused.*TREASURER_OTHER/,
  );
  await failsWith(() => wait(6, "applied", statusOf(0, "no-quorum")), "BOOKS_BEHIND");
  const agent = { dso: failing("API_REFUSED"), status: statusOf(0) };
  await failsWith(() => untilApplied({ modules: { agent } }, submitted), "API_REFUSED");
});

test.run();
