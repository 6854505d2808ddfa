/** Succession of the GridAdmin's and the Regulator's keys. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { validateEpochEnd } from "../../../../../../agent/core/ledger/chain/epochEnd.ts";
import { planRecovery } from "../../../../../../agent/core/ledger/chain/recover.ts";
import { chainContext } from "../../../../../../agent/core/ledger/state/context.ts";
import { holderOf, successionsOf } from "../../../../../../agent/core/ledger/state/successions.ts";
import type {
  SignedTransaction,
  TransactionContent,
} from "../../../../../../agent/core/ledger/state/transaction.ts";
import { applySuccession } from "../../../../../../agent/core/ledger/transactions/applySuccession.ts";
import { validateTransaction } from "../../../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { recoverySignBytes } from "../../../../../../agent/core/membership/epoch.ts";
import { encodeGenesisFile, openGenesisFile } from "../../../../../../agent/core/membership/genesisFile.ts";
import { policySignBytes } from "../../../../../../agent/core/membership/policy.ts";
import {
  MAX_SUCCESSORS,
  type SuccessionStatement,
} from "../../../../../../agent/core/membership/successionStatement.ts";
import { intervalIndex, microCoins } from "../../../../../../agent/core/units.ts";
import { transactionPool } from "../../../../../../agent/services/pools/transactionPool.ts";
import {
  ChainBuilder,
  memberNamed,
  testContext,
  testEnrolment,
  testGenesis,
  verify,
} from "../../../../../support/ledger/chainBuilder.ts";
import { signMessage } from "../../../../../support/ledger/fixtureSignatures.ts";
import {
  byAdmin,
  keyOf,
  nextWith,
  outcomeOf,
  successionOf,
} from "../../../../../support/ledger/governedChain.ts";
import { testPolicy } from "../../../../../support/ledger/testPolicy.ts";
import { secretKeyOf } from "../../../../../support/streets/memoryStreet.ts";

const test = suite("a succession");
const context = testContext(4);
const PRESENT = { kind: "present" } as const;
const NAMING = byAdmin(context, 1, successionOf(context, 1, "grid-admin", "grid-admin", "heir"));
const takeOver = (sequence: number, key = "heir") =>
  byAdmin(context, sequence, successionOf(context, sequence, "grid-admin", key, key), key);
const judged = ({ state }: ChainBuilder, signed: SignedTransaction) =>
  outcomeOf(validateTransaction(context, state, signed));

function after(...blocks: readonly SignedTransaction[]): ChainBuilder {
  const chain = new ChainBuilder(context);
  for (const signed of blocks) assert.equal(nextWith(chain, [signed]), [null]);
  return chain;
}

test("the named successor takes over without the lost key, which then has no authority", () => {
  const chain = after(NAMING, takeOver(2), byAdmin(context, 3, PRESENT, "heir"));
  assert.equal(holderOf(context.genesis, chain.state, "grid-admin"), keyOf("heir"));
  assert.is(judged(chain, byAdmin(context, 4, PRESENT)), "ignore TRANSACTION_OTHER_KEY");
});

test("nobody else takes over, and the successor signs nothing before it has", () => {
  const renamed = after(
    NAMING,
    byAdmin(context, 2, successionOf(context, 2, "grid-admin", "grid-admin", "other")),
  );
  const tries = [
    judged(after(), takeOver(1)),
    judged(after(NAMING), takeOver(2, "thief")),
    judged(after(NAMING), byAdmin(context, 2, PRESENT, "heir")),
    judged(renamed, takeOver(3)),
  ];
  assert.equal([...new Set(tries)], ["ignore TRANSACTION_OTHER_KEY"]);
});

test("what the former key signed has no effect in the same block, and waits for no later one", () => {
  const late = byAdmin(context, 3, {
    kind: "issue",
    to: memberNamed(context, "dep1").id,
    amount: microCoins(5n),
  });
  assert.equal(nextWith(after(NAMING), [takeOver(2), late]), [null, "TRANSACTION_OTHER_KEY"]);
  const pool = transactionPool(context, () => 0);
  pool.add(late);
  const { state } = after(NAMING, takeOver(2));
  assert.equal(pool.next(state), []);
  pool.forgetSettled(state);
  assert.equal(pool.held(), []);
});

test("the Regulator's successor signs the policies once it has taken over", () => {
  const step = (sequence: number, by: string) =>
    byAdmin(context, sequence, successionOf(context, sequence, "regulator", by, "heir"));
  const policy = testPolicy(intervalIndex(2_000));
  const deployed = (sequence: number, by: string) =>
    byAdmin(context, sequence, {
      kind: "policy",
      signed: { policy, signature: signMessage(secretKeyOf(by), policySignBytes(policy)) },
    });
  const outcomes = nextWith(after(step(1, "regulator")), [
    deployed(2, "heir"),
    step(3, "heir"),
    deployed(4, "regulator"),
    deployed(5, "heir"),
  ]);
  assert.equal(outcomes, ["POLICY_BAD_SIGNATURE", null, "POLICY_BAD_SIGNATURE", null]);
});

const WITHOUT_EFFECT: readonly (readonly [string, string, TransactionContent])[] = [
  [
    "the GridAdmin names a Regulator",
    "SUCCESSION_BAD_SIGNATURE",
    successionOf(context, 3, "regulator", "heir", "friend"),
  ],
  [
    "a succession statement of another street",
    "SUCCESSION_BAD_SIGNATURE",
    successionOf(testContext(3), 3, "regulator", "regulator", "next"),
  ],
  [
    "a succession statement that is submitted again",
    "SUCCESSION_OTHER_SEQUENCE",
    successionOf(context, 1, "regulator", "regulator", "next"),
  ],
  [
    "a Regulator that nobody named",
    "SUCCESSION_NOT_NAMED",
    successionOf(context, 3, "regulator", "friend", "friend"),
  ],
  ["a member as successor", "SUCCESSION_KEY_TAKEN", successionOf(context, 3, "grid-admin", "heir", "dep1")],
  [
    "the former key as successor",
    "SUCCESSION_KEY_TAKEN",
    successionOf(context, 3, "grid-admin", "heir", "grid-admin"),
  ],
  [
    "a successor as member",
    "ROSTER_DUPLICATE",
    { kind: "roster", change: { kind: "admit", enrolment: testEnrolment("heir"), isVoter: true } },
  ],
];
for (const [what, code, content] of WITHOUT_EFFECT)
  test(`has no effect: ${what}`, () => {
    assert.equal(nextWith(after(NAMING, takeOver(2)), [byAdmin(context, 3, content, "heir")]), [code]);
  });

test("stops before the list of keys becomes too long to decode", () => {
  const { state } = after();
  const step = successionOf(context, 1, "grid-admin", "heir", "next");
  const outcomes = [MAX_SUCCESSORS - 1, MAX_SUCCESSORS].map((length) => {
    const line = Array.from({ length }, () => ({ ...step.deed, successor: keyOf("heir") }));
    const successions = { ...successionsOf(state), "grid-admin": { line, named: null } };
    return outcomeOf(applySuccession(context, { ...state, successions }, 1, step));
  });
  assert.equal(outcomes, ["accept", "reject SUCCESSION_TOO_MANY"]);
});

test("a recovery is valid when the holder or the named successor signed it, but not a former or unknown key", () => {
  const genesis = testGenesis(context.genesis.members);
  const recovered = ({ state }: ChainBuilder, key: string, line: readonly SuccessionStatement[]) => {
    const plan = planRecovery({ context, state, hashAt: () => state.head }, [], []);
    assert.ok(plan.kind === "accept");
    const recovery = { ...plan.value.recovery, line };
    const recoveries = [{ recovery, signature: signMessage(secretKeyOf(key), recoverySignBytes(recovery)) }];
    const file = openGenesisFile(encodeGenesisFile({ genesis, recoveries, adopted: null }), verify);
    return outcomeOf(
      file.kind === "accept" ? validateEpochEnd(chainContext(file.value, verify), state) : file,
    );
  };
  const lineTo = (by: string, key: string) => [successionOf(context, 1, "grid-admin", by, key).deed];
  const named = after(NAMING);
  const taken = after(NAMING, takeOver(2));
  assert.is(recovered(named, "grid-admin", []), "accept");
  assert.is(recovered(named, "heir", lineTo("grid-admin", "heir")), "accept");
  assert.is(recovered(taken, "heir", lineTo("grid-admin", "heir")), "accept");
  assert.is(recovered(taken, "grid-admin", []), "reject RECOVERED_OTHERWISE");
  assert.is(recovered(taken, "thief", lineTo("grid-admin", "thief")), "reject RECOVERED_OTHERWISE");
  assert.is(recovered(taken, "thief", lineTo("dep1", "thief")), "reject BAD_SIGNATURE");
});

test.run();
