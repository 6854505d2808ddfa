/** Planted bugs in proposals, member votes and the stopping of keys. */

import type { PlantedBug } from "../plantedBugSpec.ts";

const ACT = "agent/core/ledger/transactions/council/applyCouncilAct.ts";
const DECIDE = "agent/core/ledger/transactions/council/decideProposals.ts";
const COUNCIL = "agent/core/council/council.ts";

/** Each row has a name, a file, the original text, its replacement, and a four-member seed that detects the bug. */
// biome-ignore format: a row a bug
const TABLE = [
  ["half carries a proposal", "agent/core/membership/constitution.ts", "Math.floor(households / 2) + 1", "1", 0],
  ["a household votes twice", ACT, "yes.includes(household) || no.includes(household)", "no.includes(household)", 0],
  ["the GridAdmin changes the roster alone", ACT, "council !== null && signer === GRID_ADMIN &&", "false &&", 9],
  ["the GridAdmin founds the council anew", ACT, "if (council !== null) return reject", "if (false) return reject", 0],
  ["the GridAdmin stops a key again and again", ACT, "stopOf(council, member) !== null", "stopOf(council, member) === \"provisional\"", 0],
  ["the GridAdmin stops many keys", ACT, "provisionalStops(council) >= most", "false", 2],
  ["a stop lowers the votes that are needed", COUNCIL, "stopOf(council, id) !== \"confirmed\"", "!isStopped({ council }, id)", 0],
  ["a thief's votes stay", COUNCIL, "votesKept(council.open, (id) => id !== member)", "council.open", 5],
  ["the votes of who left stay", COUNCIL, "votesKept(council.open, stays)", "council.open", 17],
  ["a stop that nobody confirms stays", DECIDE, "unconfirmed === null ?", "unconfirmed === null || due === \"lapsed\" ?", 0],
  ["a proposal does not wait for a stopped key", DECIDE, "silenced === 0", "true", 0],
  ["a proposal is open an interval longer", DECIDE, "nextInterval >= ends", "nextInterval > ends", 0],
  ["two changes of the roster are carried at once", DECIDE, "motion.kind === \"roster\" && isChangeBlocked(context, state, motion.change)", "false", 9],
  ["a stopped key's transactions count", "agent/core/ledger/transactions/applyTransactions.ts", "&& !keepsSeat", "&& false", 0],
  ["a stopped key's readings count", "agent/core/ledger/settlement/validateForSettlement.ts", "return ignore(\"KEY_STOPPED\", id)", "void 0", 0],
  ["bylaws leave the Regulator's bounds", "agent/core/ledger/transactions/council/enactMotion.ts", "beyond !== null", "false", 4],
  ["everybody is critical", "agent/core/ledger/transactions/council/enactMotion.ts", "council.critical.length >= most", "false", 2],
  ["late energy is priced without the bylaws", "agent/core/market/runOn.ts", "history.length === 0", "true", 7],
] as const;

export const VOTES_BUGS: readonly PlantedBug[] = TABLE.map(([name, file, from, to, firstSeed]) => ({
  name: `votes: ${name}`,
  patches: [{ file, from, to }],
  hunts: [{ mode: "votes", members: 4 }],
  firstSeed,
}));
