/** When a command stops waiting for its transaction. Each agent here answers at once, and its blocks are pruned. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { awaitOutcome, untilDecided } from "../../../../../agent/app/admin/awaitOutcome.ts";
import { AgentError } from "../../../../../agent/core/errors.ts";

const VIEW = { id: "own", signer: "grid-admin", sequence: 7 };
const HEAD = 10;
const LAST_RESORT = { transaction: "own", state: "applied", height: 99, code: null };

/** The agent reports the given state once. A command that asks again finds its change applied in block 99. */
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

test.run();
