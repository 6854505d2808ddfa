/** Admissions that share a block or follow a pending change, and the votes that the new members get later. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { rosterAfterRecovery } from "../../../../../../agent/core/ledger/chain/epochEnd.ts";
import {
  knownVoters,
  validateRosterHistoryEnd,
  votersAfterEntry,
} from "../../../../../../agent/core/ledger/chain/knownVoters.ts";
import { rosterHistoryEntry } from "../../../../../../agent/core/ledger/chain/rosterHistoryEntry.ts";
import { contextAt, contextOfNext, genesisState } from "../../../../../../agent/core/ledger/state/context.ts";
import { encodeState, readState } from "../../../../../../agent/core/ledger/state/state.ts";
import { GRID_ADMIN, transactionOrder } from "../../../../../../agent/core/ledger/state/transaction.ts";
import { lastSequence } from "../../../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { contractsOf } from "../../../../../../agent/core/membership/contracts.ts";
import { enrolledMember } from "../../../../../../agent/core/membership/enrolment.ts";
import type { RosterChange } from "../../../../../../agent/core/membership/rosterDelta.ts";
import { accepted } from "../../../../../released/formats/vector.ts";
import { signBatch } from "../../../../../support/ledger/batchCases.ts";
import {
  ChainBuilder,
  signTransaction,
  testContext,
  testEnrolment,
} from "../../../../../support/ledger/chainBuilder.ts";

const test = suite("joint admissions");

const context = testContext(4);
const idOf = (home: number) => enrolledMember(testEnrolment(`dep${home}`).body);
const admit = (home: number, isVoter = true): RosterChange => ({
  kind: "admit",
  enrolment: testEnrolment(`dep${home}`),
  isVoter,
});
const admitMany = (count: number) => Array.from({ length: count }, (_, index) => admit(5 + index));
const rekey = (home: number, to: number): RosterChange => ({
  kind: "rekey",
  member: idOf(home),
  enrolment: testEnrolment(`dep${to}`),
});

/** Appends a block with the GridAdmin's changes and some homes' requests for their vote, and returns its refusals. */
function settle(chain: ChainBuilder, changes: readonly RosterChange[] = [], asking: readonly number[] = []) {
  const next = contextOfNext(chain.context, chain.state);
  const batch = signBatch(
    next,
    changes.map((change) => ({ kind: "roster", change })),
    lastSequence(chain.state, GRID_ADMIN) + 1,
  );
  const requests = asking.map(idOf).map((member) =>
    signTransaction(next, {
      signer: member,
      sequence: lastSequence(chain.state, member) + 1,
      content: { kind: "roster", change: { kind: "reinstate", member } },
    }),
  );
  const assembled = chain.assembleOf([[]], 0, [...batch, ...requests].sort(transactionOrder));
  chain.append(assembled);
  chain.state = accepted(readState(encodeState(chain.state)));
  return assembled.block.body.transactions.flatMap(({ refusal }) => refusal ?? []);
}

/** Lists the members and voters of every height, as a reader of the membership history finds them. */
function sizesOf(chain: ChainBuilder): string {
  let known = knownVoters(chain.context, genesisState(chain.context));
  const sizes = chain.entries.map(({ height, block, certificate }, index) => {
    const { state } = chain.blocks[index]!;
    const entry = rosterHistoryEntry(block, certificate, state);
    if (entry !== null) known = accepted(votersAfterEntry(chain.context, known, entry));
    accepted(validateRosterHistoryEnd(known, state));
    const { roster, voters } = contextAt(chain.context, known, height);
    return `${roster.members.length}/${voters.voters.length}`;
  });
  return sizes.join(" ");
}

test("do not exist under protocol version 5, where the one admitted home votes at once", () => {
  const chain = new ChainBuilder(testContext(4, { contracts: contractsOf(5) }));
  assert.equal(settle(chain, admitMany(2)), ["ROSTER_IN_FLIGHT"]);
  assert.equal(settle(chain, [admit(6)]), ["ROSTER_IN_FLIGHT"]);
  settle(chain);
  assert.is(sizesOf(chain), "4/4 4/4 5/5");
});

test("each apply two heights after their own block, while the voters change by one at a time", () => {
  const chain = new ChainBuilder(context);
  assert.equal(settle(chain, admitMany(10)), []);
  assert.equal(settle(chain, [admit(15), { kind: "revoke", member: idOf(1) }]), ["ROSTER_IN_FLIGHT"]);
  assert.equal(settle(chain, [], [5]), ["ROSTER_IN_FLIGHT"]);
  assert.equal(settle(chain, [], [5, 6]), ["ROSTER_IN_FLIGHT"]);
  assert.equal(settle(chain, [admit(16, false)]), []);
  settle(chain);
  assert.equal(settle(chain, [], [16]), ["ROSTER_NOT_ENTITLED"], "a guest gets no vote by asking");
  assert.is(sizesOf(chain), "4/4 4/4 14/4 15/4 15/4 15/5 16/5");
});

test("are checked against each other, and a block makes at most 16", () => {
  const chain = new ChainBuilder(context);
  assert.equal(settle(chain, [admit(5), ...admitMany(17)]), ["ROSTER_DUPLICATE", "ROSTER_IN_FLIGHT"]);
  assert.equal(settle(chain, [admit(20), admit(21)]), ["ROSTER_DUPLICATE"]);
  settle(chain);
  assert.is(sizesOf(chain), "4/4 4/4 20/4");
});

test("inherit nothing from a household that changes its key in the same block", () => {
  const chain = new ChainBuilder(context);
  assert.equal(settle(chain, [rekey(4, 5), admit(6)]), []);
  chain.settle([{ dep4: [50, 0], dep1: [0, 50] }]);
  settle(chain);
  assert.equal(
    [5, 6].map((home) => chain.state.members.get(idOf(home))?.totals.sold),
    [50n, 0n],
  );
});

test("give no vote through a recovery or a new key, and a revocation ends the wait", () => {
  const chain = new ChainBuilder(context);
  settle(chain, [admit(5)]);
  settle(chain, [admit(6)]);
  const { awaitingVote } = rosterAfterRecovery(context.genesis, chain.state, [idOf(1)]);
  assert.equal(awaitingVote, [idOf(5), idOf(6)].sort());
  for (const changes of [[], [rekey(5, 7)], [], [{ kind: "revoke", member: idOf(6) }], [], []] as const)
    settle(chain, changes);
  assert.equal(chain.state.roster.awaitingVote, [idOf(7)]);
});

test.run();
