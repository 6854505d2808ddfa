/** When a command stops waiting for its transaction. Each agent here answers at once. */
import { syncBuiltinESMExports } from "node:module";
import timers from "node:timers/promises";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { awaitOutcome, untilDecided } from "../../../../../agent/app/admin/awaitOutcome.ts";
import { AgentError } from "../../../../../agent/core/errors.ts";
import { transactionId } from "../../../../../agent/core/ledger/state/transaction.ts";
import { QueueStreet } from "../../../../support/accounts/queuedChanges.ts";
import { failsWith } from "../../../../support/base/failure.ts";

const { setTimeout: realSleep } = timers;
let sleptMs = 0;

function sleepWith(sleep) {
  timers.setTimeout = sleep;
  syncBuiltinESMExports();
}

test.before.each(() => {
  sleptMs = 0;
  sleepWith(async (ms) => {
    sleptMs += ms;
    if (sleptMs > 60_000) throw new Error("the command does not stop waiting");
  });
});
test.after.each(() => sleepWith(realSleep));

const VIEW = { id: "own", signer: "grid-admin", sequence: 7 };
const HEAD = 10;
const LAST_RESORT = { transaction: "own", state: "applied", height: 99, code: null };

/** The agent has pruned its blocks, and reports the given state once. A command that asks again finds its change applied in block 99. */
function outcomeOf({ blocks, changes = [], state = "running", behindBy = 0 }) {
  const answers = [
    { height: HEAD + blocks, changes },
    { height: 99, changes: [LAST_RESORT] },
  ];
  let now = answers[0];
  const agent = {
    status: async () => {
      now = answers.shift();
      return { ledger: { height: now.height }, settlement: { state }, sync: { behindBy } };
    },
    block: async () => null,
    changes: async () => ({ changes: now.changes }),
  };
  return awaitOutcome(agent, VIEW, HEAD, 1_000).then(
    (outcome) => outcome && `${outcome.height} ${outcome.refusal}`,
  );
}

test("the agent's queue gives the outcome once there is a new block", async () => {
  const refused = { transaction: "own", state: "refused", height: 11, code: "POLICY_PAST" };
  const changes = [LAST_RESORT, refused, { ...LAST_RESORT, transaction: "other" }];
  assert.equal(await Promise.all([1, 0].map((blocks) => outcomeOf({ blocks, changes }))), [
    "11 POLICY_PAST",
    "99 null",
  ]);
});

test("waiting ends after four blocks or without a quorum, unless a block is expected or the gateway is behind", async () => {
  const waiting = (expectedAt) => [{ transaction: "own", state: "waiting", expectedAt }];
  const ending = [{ blocks: 4 }, { blocks: 4, changes: waiting(null) }, { blocks: 0, state: "no-quorum" }];
  const lasting = [{ blocks: 3 }, { blocks: 4, changes: waiting("later") }, { blocks: 4, behindBy: 1 }];
  assert.equal(await Promise.all([...ending, ...lasting].map(outcomeOf)), [
    null,
    null,
    null,
    ...Array(3).fill("99 null"),
  ]);
});

test("an agent that stops meanwhile does not invite the same change again", async () => {
  const failing = (code) => ({
    status: () => Promise.reject(new AgentError(code)),
    dso: () => Promise.reject(new AgentError(code)),
  });
  for (const wait of [(agent) => awaitOutcome(agent, VIEW, HEAD, 1), (agent) => untilDecided(agent, 7)]) {
    const detailOf = (code) => wait(failing(code)).catch(({ detail }) => detail);
    assert.equal(
      [(await detailOf("API_UNREACHABLE")).isSubmitted, (await detailOf("API_REFUSED")).isSubmitted],
      [true, undefined],
    );
  }
});

test("a block after the head gives the outcome, also if another transaction took the number", async () => {
  const street = new QueueStreet();
  street
    .commit(street.paid(1))
    .commit(street.byHome(1), street.byHome(2))
    .commit(street.paid(2), street.paid(3, 0));
  const agent = {
    status: async () => ({ ledger: street.state, settlement: { state: "no-quorum" } }),
    block: (at) => street.block(at),
    changes: async () => ({ changes: [] }),
  };
  for (const [{ transaction }, head, expected] of [
    [street.paid(2), 2, { height: 3, refusal: null }],
    [street.paid(3, 0), 0, { height: 3, refusal: "PAYMENT_RANGE" }],
    [street.paid(2, 99), 0, { height: 3, refusal: "TRANSACTION_REPLAYED" }],
    [street.paid(2), 3, null],
  ])
    assert.equal(
      await awaitOutcome(agent, { ...transaction, id: transactionId(transaction) }, head, 1),
      expected,
    );
});

test("a command waits for a block as long as it was told to", async () => {
  const status = async () => ({ ledger: { height: HEAD }, settlement: { state: "running" } });
  assert.is(await awaitOutcome({ status }, VIEW, HEAD, 3_000), null);
  assert.is(sleptMs, 3_000);
});

test("waiting for number 7 ends when it is used or withdrawn, and fails without a quorum", async () => {
  /** Each round has the next number, the height, and how many transactions are waiting. */
  const roundsOf = async (rounds, state = "running") => {
    let at = -1;
    const agent = {
      dso: async () => ({ nextAdminSequence: rounds[++at][0] }),
      status: async () => ({ ledger: { height: rounds[at][1] }, settlement: { state } }),
      charter: async () => ({
        nextAdminSequence: rounds[at][0],
        waitingAdminTransactions: Array(rounds[at][2]),
      }),
    };
    await untilDecided(agent, 7);
    return at + 1;
  };
  assert.is(await roundsOf([[7, 1, 1], [7, 2, 1], [8]]), 3);
  // The queue is read again only after a new block.
  assert.is(
    await roundsOf([
      [7, 1, 1],
      [7, 1, 0],
      [7, 2, 0],
    ]),
    3,
  );
  for (const height of [0, 1]) assert.is(await roundsOf([[7, height, 0]]), 1);
  await failsWith(() => roundsOf([[7, 1, 1]], "no-quorum"), "TRANSACTION_UNSETTLED");
});

test.run();
