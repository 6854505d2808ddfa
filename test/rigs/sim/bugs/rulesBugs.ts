/** Planted bugs of editions, releases and successors. */
import type { PlantedBug } from "../plantedBugSpec.ts";

/** Name, file, its text, the text in its place, and a seed of four members that shows it. */
const TABLE = [
  [
    "registers have no bound in edition 2",
    "agent/core/membership/contracts.ts",
    "boundedRegisters: 2",
    "boundedRegisters: 3",
    25,
  ],
  [
    "street totals in edition 1",
    "agent/core/membership/contracts.ts",
    "streetTotals: 2",
    "streetTotals: 1",
    0,
  ],
  [
    "street totals count what was fed in as unsold",
    "agent/core/ledger/settlement/streetTotals.ts",
    "wh(signal.unsold - fedIn)",
    "signal.unsold",
    5,
  ],
  [
    "gaps outlast their member in edition 2",
    "agent/core/membership/contracts.ts",
    "gapsEndWithMember: 2",
    "gapsEndWithMember: 3",
    17,
  ],
  [
    "evidence from the future counts in edition 2",
    "agent/core/membership/contracts.ts",
    "evidenceNotAhead: 2",
    "evidenceNotAhead: 3",
    1,
  ],
  ["successors in edition 1", "agent/core/membership/contracts.ts", "successors: 2", "successors: 1", 4],
  ["keepDays in edition 1", "agent/core/membership/contracts.ts", "keepDays: 2", "keepDays: 1", 4],
  [
    "an edition begins a block before its height",
    "agent/core/ledger/transactions/applyRules.ts",
    "from < coming.from",
    "from + 1 < coming.from",
    2,
  ],
  [
    "an edition begins with one less than a quorum",
    "agent/core/ledger/transactions/applyRules.ts",
    ">= quorum(voters.length)",
    ">= quorum(voters.length) - 1",
    0,
  ],
  [
    "an edition begins while the roster is about to change",
    "agent/core/ledger/transactions/applyRules.ts",
    " || state.pendingChange !== null",
    "",
    12,
  ],
  [
    "a change that was taken back still comes",
    "agent/core/ledger/transactions/applyRules.ts",
    "accept({ ...state, rules: { inForce, coming: null } })",
    "accept(state)",
    4,
  ],
  [
    "the first change is owed",
    "agent/core/ledger/transactions/firstChange.ts",
    "first < 0 || place < first",
    "true",
    19,
  ],
  [
    "a former key has a say in the block of its successor",
    "agent/core/ledger/transactions/applyTransactions.ts",
    "after.successions !== state.successions",
    "false",
    1,
  ],
  [
    "what a former key signed stays in the pool",
    "agent/services/pools/transactionPool.ts",
    "state.successions === null || isByGridAdmin(next, state, signed)",
    "true",
    11,
  ],
  [
    "a release takes blocks that it cannot read",
    "agent/core/ledger/blocks/blockNeeds.ts",
    "return needs > knows ?",
    "return false ?",
    1,
  ],
  [
    "a state is read with the bounds of a message",
    "agent/core/codec.ts",
    "integer(-WORD, WORD - 1n)",
    "integer(-MAX_WH, MAX_WH)",
    10,
  ],
  [
    "what a successor signs is sent to the first release",
    "agent/services/exchange/gossipNeeds.ts",
    "FIRST_RELEASE : SINCE.successors",
    "FIRST_RELEASE : FIRST_RELEASE",
    1,
  ],
  [
    "what a liar puts on the wrong topic is passed on",
    "agent/services/exchange/inbox.ts",
    "if (reachesOlder &&",
    "if (false &&",
    1,
  ],
] as const;

export const RULES_BUGS: readonly PlantedBug[] = TABLE.map(([name, file, from, to, firstSeed]) => ({
  name: `rules: ${name}`,
  patches: [{ file, from, to }],
  hunts: [{ mode: "rules", members: 4 }],
  firstSeed,
}));
