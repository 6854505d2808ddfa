/** Planted bugs in protocol versions, releases and successor keys. */
import type { PlantedBug } from "../plantedBugSpec.ts";

/**
 * Each row has a name, a file, the original text, its replacement, a four-member seed that detects the bug, and the
 * mode if it is not "rules".
 */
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
    1,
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
    52,
  ],
  [
    "evidence from the future counts in edition 2",
    "agent/core/membership/contracts.ts",
    "evidenceNotAhead: 2",
    "evidenceNotAhead: 3",
    16,
  ],
  ["batches before protocol version 6", "agent/core/membership/contracts.ts", "batches: 6", "batches: 1", 4],
  [
    "joint admissions before protocol version 6",
    "agent/core/membership/contracts.ts",
    "jointAdmissions: 6",
    "jointAdmissions: 1",
    10,
  ],
  ["successors in edition 1", "agent/core/membership/contracts.ts", "successors: 2", "successors: 1", 5],
  ["records in edition 1", "agent/core/membership/contracts.ts", "records: 4", "records: 1", 1],
  ["keepDays in edition 1", "agent/core/membership/contracts.ts", "keepDays: 2", "keepDays: 1", 10],
  [
    "energy is counted in edition 2",
    "agent/core/membership/contracts.ts",
    "countedEnergy: 3",
    "countedEnergy: 2",
    0,
  ],
  [
    "several meters of a role in edition 2",
    "agent/core/membership/contracts.ts",
    "severalMeters: 3",
    "severalMeters: 2",
    15,
  ],
  [
    "policies run on in edition 2",
    "agent/core/membership/contracts.ts",
    "policiesRunOn: 3",
    "policiesRunOn: 2",
    4,
  ],
  [
    "prices below zero in edition 2",
    "agent/core/membership/contracts.ts",
    "pricesBelowZero: 3",
    "pricesBelowZero: 2",
    0,
  ],
  ["votes in edition 3", "agent/core/membership/contracts.ts", "council: 4", "council: 3", 20, "votes"],
  ["payments in edition 2", "agent/core/membership/contracts.ts", "payments: 3", "payments: 2", 37],
  [
    "an edition begins a block before its height",
    "agent/core/ledger/transactions/applyProtocolVersion.ts",
    "from < coming.from",
    "from + 1 < coming.from",
    8,
  ],
  [
    "an edition begins with one less than a quorum",
    "agent/core/ledger/transactions/applyProtocolVersion.ts",
    ">= quorum(voters.length)",
    ">= quorum(voters.length) - 1",
    0,
  ],
  [
    "an edition begins while the roster is about to change",
    "agent/core/ledger/transactions/applyProtocolVersion.ts",
    " || state.pendingChange !== null",
    "",
    18,
  ],
  [
    "a change that was taken back still comes",
    "agent/core/ledger/transactions/applyProtocolVersion.ts",
    "accept({ ...state, rules: { inForce, coming: null } })",
    "accept(state)",
    7,
  ],
  [
    "the first change is owed",
    "agent/core/ledger/transactions/firstUpgrade.ts",
    "first < 0 || place < first",
    "true",
    210,
  ],
  [
    "a former key has a say in the block of its successor",
    "agent/core/ledger/transactions/applyTransactions.ts",
    "after.successions !== state.successions",
    "false",
    4,
  ],
  [
    "what a former key signed stays in the pool",
    "agent/services/pools/transactionPool.ts",
    "isKeyFixed || isByGridAdmin(next, state, signed)",
    "true",
    19,
  ],
  [
    "a release takes blocks that it cannot read",
    "agent/core/ledger/blocks/blockProtocolVersion.ts",
    "return needs > knows ?",
    "return false ?",
    2,
  ],
  [
    "a state is read with the bounds of a message",
    "agent/core/codec.ts",
    "integer(-CBOR_INTEGER_LIMIT, CBOR_INTEGER_LIMIT - 1n)",
    "integer(-MAX_WH, MAX_WH)",
    34,
  ],
  [
    "what a successor signs is sent to the first release",
    "agent/services/network/gossipProtocolVersion.ts",
    "FIRST_RELEASE : SINCE.successors",
    "FIRST_RELEASE : FIRST_RELEASE",
    5,
  ],
  [
    "what a liar puts on the wrong topic is passed on",
    "agent/services/network/inbox.ts",
    "if (reachesOlder &&",
    "if (false &&",
    1,
  ],
] as const;

export const RULES_BUGS: readonly PlantedBug[] = TABLE.map(([name, file, from, to, firstSeed, mode]) => ({
  name: `rules: ${name}`,
  patches: [{ file, from, to }],
  hunts: [{ mode: mode ?? "rules", members: 4 }],
  firstSeed,
}));
