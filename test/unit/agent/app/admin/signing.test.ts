/** What the GridAdmin signs and submits: batches, refused changes and the steps of a key succession. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { planSigningAgain } from "../../../../../agent/app/admin/signAgain.ts";
import { checkSpareKey } from "../../../../../agent/app/admin/spareKey.ts";
import { freeSequenceOf, submitChanges } from "../../../../../agent/app/admin/submitChanges.ts";
import { nameSpareKey, spareKeyState } from "../../../../../agent/app/admin/succession.ts";
import { fromHex, toHex } from "../../../../../agent/core/bytes.ts";
import { decode, encode } from "../../../../../agent/core/codec.ts";
import { AgentError } from "../../../../../agent/core/errors.ts";
import { encodeTransaction, signedTransaction } from "../../../../../agent/core/ledger/state/transaction.ts";
import { accountNumbered } from "../../../../../agent/core/market/siteAccount.ts";
import { cborSignedPolicy } from "../../../../../agent/core/membership/policy.ts";
import { payment, sequencesOf } from "../../../../support/accounts/queuedChanges.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { testContext } from "../../../../support/ledger/chainBuilder.ts";
import { signMessage } from "../../../../support/ledger/fixtureSignatures.ts";
import { byAdmin, keyOf, rulesFrom, successionOf } from "../../../../support/ledger/governedChain.ts";
import { signPolicy, testPolicy, testStep } from "../../../../support/ledger/testPolicy.ts";
import { euroPolicy } from "../../../../support/ledger/testTariff.ts";
import { secretKeyOf } from "../../../../support/streets/memoryStreet.ts";

const context = testContext(1);
const signerOf = (name) => ({
  publicKey: keyOf(name),
  sign: async (bytes) => signMessage(secretKeyOf(name), bytes),
});
const admin = signerOf("grid-admin");
const hexOf = (content, sequence = 1) => toHex(encodeTransaction(byAdmin(context, sequence, content)));
const role = (key, successor) => ({
  key: toHex(keyOf(key)),
  successor: successor ? toHex(keyOf(successor)) : null,
});
const refusing = (apiCode) => () => Promise.reject(new AgentError("API_REFUSED", { apiCode }));

/** The GridAdmin's next number is 10, and its key is also the Regulator's. */
const INFO = {
  height: 40,
  nextAdminSequence: 10,
  rules: { inForce: { edition: 6 } },
  gridAdmin: role("grid-admin"),
  regulator: role("grid-admin"),
};

/** Returns an agent that lists `changes`, and that records what it receives. Its interval `now` has just begun. */
function agentOf({ info = {}, changes = [], deployed = [], now = 1_000 } = {}) {
  const received = [];
  const requests = [];
  const receive = (file) => {
    received.push(decode(file, signedTransaction, file.length).value);
    const id = `new ${received.length}`;
    changes.push({ id, transaction: id });
    return changes.at(-1);
  };
  const policies = deployed.map((version) =>
    toHex(encode(cborSignedPolicy(signPolicy(testPolicy(1, { version }))))),
  );
  return {
    received,
    requests,
    charter: async () => ({ ...INFO, ...info }),
    changes: async () => ({ changes }),
    tariff: async () => ({ intervalMs: 900_000, nextInterval: now, policies }),
    status: async () => ({ now: new Date(now * 900_000).toISOString(), notices: [] }),
    submit: async (file) => receive(file),
    submitChanges: async ({ transactions, replaces }) => {
      requests.push(replaces);
      return { changes: transactions.map((hex) => receive(fromHex(hex))) };
    },
  };
}

const submit = (agent, count, signing = {}, replaces = undefined) =>
  submitChanges({ agent, context, admin, sequence: 10, ...signing }, Array(count).fill(payment(1)), replaces);

test("a batch gets consecutive numbers and goes in one request", async () => {
  assert.equal(
    [freeSequenceOf(INFO), freeSequenceOf({ ...INFO, waitingAdminTransactions: ["", ""] })],
    [10, 12],
  );
  for (const [count, replaces, requests] of [
    [1, undefined, []],
    [1, ["a"], [["a"]]],
    [2, undefined, [[]]],
  ]) {
    const agent = agentOf();
    const views = await submit(agent, count, {}, replaces);
    assert.equal(
      views.map(({ id }) => id),
      ["new 1", "new 2"].slice(0, count),
    );
    assert.equal([sequencesOf(agent.received), agent.requests], [[10, 11].slice(0, count), requests]);
  }
});

test("more than 1,200 changes are refused before any is signed", async () => {
  const locked = { admin: { sign: refusing("KEY_LOCKED") } };
  await failsWith(() => submit(agentOf(), 1_201, locked), "CHANGES_TOO_MANY");
  await failsWith(() => submit(agentOf(), 1_200, locked), "API_REFUSED");
});

test("the process answers other requests between two signatures", async () => {
  const events = [];
  const sign = async () => {
    events.push("signature");
    setImmediate(() => events.push("request"));
    return new Uint8Array(64);
  };
  await submit(agentOf(), 2, { admin: { sign } });
  assert.equal(events, ["signature", "request", "signature"]);
});

test("only a number that was taken meanwhile is reported as the caller's own error", async () => {
  const overtaken = () => new AgentError("SIGNING_OVERTAKEN");
  for (const [apiCode, signing, code] of [
    ["TRANSACTION_CONTRADICTED", { overtaken }, "SIGNING_OVERTAKEN"],
    ["TRANSACTION_CONTRADICTED", {}, "API_REFUSED"],
    ["PAYMENT_RANGE", { overtaken }, "API_REFUSED"],
  ])
    await failsWith(() => submit({ ...agentOf(), submitChanges: refusing(apiCode) }, 2, signing), code);
});

/** Lists the contents as refused changes with the numbers and ids from 1 on. */
const refusedViews = (contents) =>
  contents.map((content, at) => ({
    id: `${at + 1}`,
    state: "refused",
    canSignAgain: true,
    kind: content.kind,
    what: `change ${at + 1}`,
    signed: hexOf(content, at + 1),
  }));

async function planOf(contents, street = {}, ids = contents.map((_, at) => `${at + 1}`)) {
  const agent = agentOf({ ...street, changes: refusedViews(contents) });
  return { agent, ...(await planSigningAgain(agent, context, ids)) };
}

const pricesOf = (policy, key) => ({ kind: "policy", signed: signPolicy(policy, key) });

test("only a refused change that can be repeated is signed again", async () => {
  const changes = [
    { id: "a", state: "waiting" },
    { id: "b", state: "refused", canSignAgain: false, what: "a bill" },
  ];
  for (const [id, code, why] of [
    ["a", "CHANGE_NOT_REFUSED", "is waiting"],
    ["b", "CHANGE_NOT_REPEATABLE", "a bill"],
    ["c", "CHANGE_NOT_REFUSED", "not in the list"],
  ]) {
    const { detail } = await failsWith(() => planSigningAgain(agentOf({ changes }), context, [id]), code);
    assert.match(detail.why, why);
  }
});

test("the chosen changes are signed again with the prices first, under the next versions", async () => {
  const [first, second] = [1_100, 1_200].map((from) => testPolicy(from));
  const contents = [payment(1), pricesOf(first), payment(3), pricesOf(second)];
  const { agent, shown, commit } = await planOf(contents, { deployed: [1, 2] }, ["1", "2", "4"]);
  assert.match(shown[0], "from 1970-01-12 11:00:00 (UTC)");
  assert.is(shown[2], "change 1");
  assert.equal(
    (await commit(admin)).map(({ id }) => id),
    ["new 1", "new 2", "new 3"],
  );
  assert.equal(agent.requests, [["2", "4", "1"]]);
  assert.equal(agent.received, [
    byAdmin(context, 10, pricesOf({ ...first, version: 3 }, "grid-admin")),
    byAdmin(context, 11, pricesOf({ ...second, version: 4 }, "grid-admin")),
    byAdmin(context, 12, payment(1)),
  ]);
});

test("prices whose start has passed begin as early as possible, with the step that is then in force", async () => {
  // The earliest start is interval 1,003.
  const policyOf = async (parts) =>
    (await planOf([pricesOf(testPolicy(900, parts))])).contents[0].signed.policy;
  const step = (from, trade) => testStep(from, { trade });
  for (const second of [950, 1_003]) {
    const prices = [step(900, 1n), step(second, 2n), step(1_004, 3n)];
    assert.equal(
      await policyOf({ prices }),
      testPolicy(900, { from: 1_003, prices: [step(1_003, 2n), prices[2]] }),
    );
  }
  assert.is((await policyOf({ to: 1_004 })).from, 1_003);
  await failsWith(() => policyOf({ to: 1_003 }), "CHANGE_NOT_REPEATABLE");
});

test("a postponed tariff begins with the offset of its new start, which is shown in local time", async () => {
  const now = Date.UTC(2027, 6, 1) / 900_000;
  const policy = euroPolicy();
  const { contents, shown } = await planOf([pricesOf(policy)], { now });
  const [, summer, ...later] = policy.tariff.offsets;
  assert.equal(contents[0].signed.policy.tariff.offsets, [{ ...summer, from: now + 3 }, ...later]);
  assert.match(shown[0], "2027-07-01 02:45:00 (Europe/Vienna)");
});

test("a separate Regulator's prices are deployed as they are", async () => {
  const prices = pricesOf(testPolicy(900));
  const { agent, commit } = await planOf([prices], { info: { regulator: role("regulator") } });
  await commit(admin);
  assert.equal(agent.received, [byAdmin(context, 10, prices)]);
});

test("a reversal follows its payment's new number, an upgrade starts after the head, and the GridAdmin signs for the cashier", async () => {
  const reversal = (booksBack) => ({ ...payment(-1), booksBack });
  const steps = [
    { kind: "book", reason: "payment", from: "cash", to: accountNumbered(1), amount: 5n, at: 1 },
  ];
  const booked = (byCashier) => ({ kind: "accounts", byCashier, steps });
  const pairs = [
    [payment(1), payment(1)],
    [payment(2), payment(2)],
    [reversal(1), reversal(10)],
    [reversal(2), reversal(11)],
    [reversal(5), reversal(5)],
    [rulesFrom(6, 30), rulesFrom(6, 41)],
    [rulesFrom(6, 50), rulesFrom(6, 50)],
    [booked(true), booked(false)],
  ];
  assert.equal(
    (await planOf(pairs.map(([refused]) => refused))).contents,
    pairs.map(([, renewed]) => renewed),
  );
});

const waitingStep = (authority, by) => ({
  waitingAdminTransactions: [hexOf(successionOf(context, 10, authority, by, "spare"))],
});
const NAMED = { gridAdmin: role("grid-admin", "spare") };

test("the spare key's state shows the GridAdmin's waiting step before the ledger's successor", () => {
  for (const [info, expected] of [
    [{ rules: { inForce: { edition: 1 } } }, "unsupported"],
    [{ rules: { inForce: { edition: 2 } } }, "none"],
    [{ waitingAdminTransactions: [hexOf(payment(1))] }, "none"],
    [waitingStep("regulator", "regulator"), "none"],
    [waitingStep("grid-admin", "grid-admin"), "naming"],
    [NAMED, "named"],
    [{ ...NAMED, ...waitingStep("grid-admin", "spare") }, "taking-over"],
  ])
    assert.is(spareKeyState({ ...INFO, ...info }), expected);
});

test("a spare key is named for each role that the GridAdmin's key has or may take over", async () => {
  const step = (sequence, authority, successor) =>
    byAdmin(context, sequence, successionOf(context, sequence, authority, "grid-admin", successor));
  for (const [regulator, expected] of [
    [role("regulator"), []],
    [role("grid-admin"), [step(11, "regulator", "spare")]],
    [role("grid-admin", "grid-admin"), [step(11, "regulator", "spare")]],
    [role("former", "grid-admin"), [step(11, "regulator", "grid-admin"), step(12, "regulator", "spare")]],
  ]) {
    const agent = agentOf({ info: { regulator } });
    await nameSpareKey({ agent, context }, admin, keyOf("spare"));
    assert.equal(agent.received, [step(10, "grid-admin", "spare"), ...expected]);
  }
});

test("only the spare key replaces the admin key, also after its own takeover, and not while a step is waiting", async () => {
  const check = (info, name) => checkSpareKey({ agent: agentOf({ info }), context }, signerOf(name));
  await check(NAMED, "spare");
  await check({ gridAdmin: role("spare") }, "spare");
  await failsWith(() => check(NAMED, "other"), "SPARE_KEY_OTHER");
  await failsWith(
    () => check({ ...NAMED, ...waitingStep("grid-admin", "spare") }, "spare"),
    "SPARE_KEY_WAITING",
  );
});

test.run();
