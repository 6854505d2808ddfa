/** What the blocks say about the changes in the queue: their outcomes, and whether another transaction repeats them. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { DELEGATE } from "../../../../../agent/core/ledger/state/transaction.ts";
import { withOutcomes } from "../../../../../agent/services/changes/outcomes.ts";
import { withRepeatsInBlocks } from "../../../../../agent/services/changes/repeats.ts";
import {
  APPLIED,
  afterRecovery,
  QueueStreet,
  queued,
  REFUSED,
  removal,
} from "../../../../support/accounts/queuedChanges.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { signTransaction } from "../../../../support/ledger/chainBuilder.ts";
import { delegatedPolicy, delegating } from "../../../../support/ledger/delegation.ts";
import { successionOf } from "../../../../support/ledger/governedChain.ts";
import { testPolicy } from "../../../../support/ledger/testPolicy.ts";

/** Block 1 has payment 1. Block 2 has payment 2, and refuses payment 3. Block 3 has a household's transactions. */
function paidStreet() {
  const street = new QueueStreet();
  street.commit(street.paid(1)).commit(street.paid(2), street.paid(3, 0));
  return street.commit(street.byHome(1), street.byHome(2));
}

async function outcomesOf(changes, head, store = head) {
  const after = await withOutcomes(changes, head, store);
  return after.map(({ outcome }) => (outcome ? `${outcome.height} ${outcome.code}` : "waiting"));
}

test("the block that used a change's number gives its outcome", async () => {
  const street = paidStreet();
  const signed = [street.paid(1), street.paid(2, 99), street.paid(3, 0), street.paid(4), street.byHome(2)];
  assert.equal(
    await outcomesOf([...signed.map((one) => queued(one)), queued(street.paid(1), REFUSED)], street),
    ["1 null", "2 CHANGE_DISPLACED", "2 PAYMENT_RANGE", "waiting", "3 null", "null CHANGE_WITHDRAWN"],
  );
});

test("the search reads no more blocks than it needs", async () => {
  const street = paidStreet();
  await withOutcomes([queued(street.paid(4)), queued(street.paid(1), APPLIED)], street, street);
  assert.equal(street.requested, []);
  await withOutcomes([queued(street.paid(2))], street, street);
  assert.equal(street.requested, [3, 2]);
});

test("a missing block leaves the outcome unknown, and a damaged one is an error", async () => {
  const street = Object.assign(paidStreet(), { oldest: 2 });
  const changes = [queued(street.paid(1)), queued(street.paid(2))];
  assert.equal(await outcomesOf(changes, street), ["null CHANGE_OUTCOME_UNKNOWN", "2 null"]);
  const damaged = { block: async () => ({ block: Uint8Array.of(1) }) };
  await failsWith(() => withOutcomes(changes, street, damaged), "LEDGER_DAMAGED");
});

test("the search for an adopted change covers a week of blocks, and that for any other covers all", async () => {
  const street = paidStreet();
  const head = { next: street.next, state: { ...street.state, height: 700 } };
  for (const [origin, expected] of [
    ["adopted", 7 * 96],
    ["submitted", 700],
  ]) {
    let blocks = 0;
    const block = async () => {
      blocks += 1;
      return street.entries[0];
    };
    await withOutcomes([queued(street.paid(2), { origin })], head, { block });
    assert.is(blocks, expected);
  }
});

test("an adopted change is compared with every transaction from its own number on", async () => {
  const street = paidStreet();
  const changes = ["adopted", "submitted"].map((origin) =>
    queued(street.paid(2, 9), { origin, comparedUpTo: 3 }),
  );
  const after = await withOutcomes(changes, street, street);
  assert.equal(
    after.map(({ comparedUpTo }) => comparedUpTo),
    [1, 3],
  );
});

test("a recovery refuses what was signed or applied in the part of the epoch that it ends", async () => {
  const street = paidStreet();
  const inBlock2 = (code) => ({ outcome: { height: 2, code } });
  for (const [change, expected] of [
    [queued(street.paid(1), APPLIED), "1 null"],
    [queued(street.paid(2), inBlock2(null)), "null CHANGE_EPOCH_ENDED"],
    [queued(street.paid(2), inBlock2(null), { epoch: 1 }), "2 null"],
    [queued(street.paid(3, 0), inBlock2("PAYMENT_RANGE")), "2 PAYMENT_RANGE"],
    [queued(street.paid(4)), "null CHANGE_EPOCH_ENDED"],
    [queued(street.byHome(3), { origin: "own" }), "waiting"],
  ])
    assert.equal(await outcomesOf([change], afterRecovery(street, 1), street), [expected]);
});

test("a waiting change is refused when its key has no role, unless the ledger is still being fetched", async () => {
  const street = new QueueStreet();
  street
    .commit(street.byAdmin(1, removal("dep3")))
    .commit()
    .commit();
  const foreign = street.paid(2, 2, "stranger");
  const takeOver = street.byAdmin(
    2,
    successionOf(street.context, 2, "grid-admin", "spare", "spare"),
    "spare",
  );
  for (const [change, expected] of [
    [queued(foreign, { afterHeight: 3 }), "null CHANGE_KEY_REPLACED"],
    [queued(foreign), "null CHANGE_KEY_REPLACED"],
    [queued(foreign, { afterHeight: 4 }), "waiting"],
    [queued(foreign, { epoch: 1 }), "waiting"],
    [queued(takeOver), "null CHANGE_KEY_REPLACED"],
    [queued(street.byHome(1, "dep3")), "null CHANGE_KEY_REPLACED"],
    [queued(street.byHome(1, "dep2")), "waiting"],
  ])
    assert.equal(await outcomesOf([change], street), [expected]);
});

test("a waiting change is verified once, and is refused when a successor takes over", async () => {
  const street = new QueueStreet();
  const step = (sequence, by) =>
    street.byAdmin(sequence, successionOf(street.context, sequence, "grid-admin", by, "spare"), by);
  const changes = [queued(street.paid(3))];
  assert.equal(await outcomesOf(changes, street.commit(step(1, "grid-admin"))), ["waiting"]);
  const next = { ...street.next, voters: { verify: () => assert.unreachable() } };
  assert.equal(await outcomesOf(changes, { next, state: street.state }, street), ["waiting"]);
  assert.equal(await outcomesOf(changes, street.commit(step(2, "spare"))), ["null CHANGE_KEY_REPLACED"]);
});

test("a region's change needs a delegation, and falls with its earlier prices if no block has those", async () => {
  const street = new QueueStreet();
  const { genesis } = street.context;
  const prices = (sequence, version) => {
    const content = delegatedPolicy(genesis, testPolicy(1_100, { version }));
    return signTransaction(street.context, { signer: DELEGATE, sequence, content });
  };
  const later = async (...first) => (await outcomesOf([queued(...first), queued(prices(2, 3))], street))[1];
  assert.is(await later(prices(1, 2)), "null DELEGATE_NOT_NAMED");
  street.commit(street.byAdmin(1, delegating(genesis)));
  assert.is(await later(prices(1, 2)), "waiting");
  assert.is(await later(prices(1, 1)), "null POLICY_VERSION");
  assert.is(await later(prices(1, 1), REFUSED), "waiting");
  street.commit(prices(1, 2));
  assert.is(await later(prices(1, 2)), "waiting");
  assert.is(await later(prices(1, 1)), "null POLICY_VERSION");
});

test("a payment is repeated by a later one of the same amount that took effect and is not this gateway's", async () => {
  const street = paidStreet();
  const sameAs = (amount, comparedUpTo) => queued(street.paid(9, amount), { comparedUpTo });
  for (const [changes, expected] of [
    [[sameAs(1, 0), sameAs(7, 2)], true],
    [[sameAs(1, 1)], false],
    [[sameAs(1, 1), queued(street.paid(1, 7), APPLIED)], false],
    [[sameAs(2, 1)], true],
    [[sameAs(2, 2)], false],
    [[sameAs(0, 0)], false],
    [[sameAs(2, 0), queued(street.paid(2), APPLIED)], false],
    [[sameAs(2, 0), queued(street.paid(2), { origin: "heard" })], true],
    [[sameAs(2, 0), queued(street.paid(2), REFUSED, { comparedUpTo: 3 })], true],
  ]) {
    const { marked, uncompared } = await withRepeatsInBlocks(changes, street.state, street);
    assert.equal([marked[0].isSignedAgain, uncompared.size], [expected, 0]);
  }
});

test("only the GridAdmin's open changes are compared, and each block only once", async () => {
  const street = paidStreet();
  const parts = [{ origin: "heard" }, APPLIED, { isSignedAgain: true }, { comparedUpTo: 3 }];
  const others = [queued(street.byHome(3)), ...parts.map((part) => queued(street.paid(9, 2), part))];
  assert.equal((await withRepeatsInBlocks(others, street.state, street)).marked, others);
  assert.equal(street.requested, []);
  const due = queued(street.paid(9), { comparedUpTo: 1 });
  assert.equal(await withRepeatsInBlocks([...others, due], street.state, street), {
    marked: [...others, { ...due, comparedUpTo: 3 }],
    uncompared: new Set(),
  });
  assert.equal(street.requested, [3, 2]);
});

test("a change stays uncompared if a block with a later transaction is missing", async () => {
  const street = paidStreet();
  const changes = [0, 1, 2, 3].map((comparedUpTo) =>
    queued(street.paid(9), { id: comparedUpTo, comparedUpTo }),
  );
  for (const [oldest, expected] of [
    [1, []],
    [2, [0]],
    [3, [0, 1, 2]],
  ]) {
    street.oldest = oldest;
    assert.equal([...(await withRepeatsInBlocks(changes, street.state, street)).uncompared], expected);
  }
});

test.run();
