/**
 * The count at the end of every block: which proposals are carried, and which are over without.
 *
 * @source docs/votes.md, "How a proposal ends"
 */

import {
  type Council,
  householdsOf,
  isStopped,
  MAX_DECISIONS_PER_BLOCK,
  MAX_RECENT_DECISIONS,
  neededVotes,
  type OpenProposal,
  type ProposalOutcome,
  provisionalStops,
  type Resolution,
  stopOf,
  withStop,
} from "../../council/council.ts";
import { subjectOf } from "../../council/motion.ts";
import type { MemberId } from "../../membership/address.ts";
import { FEWEST_AFTER_SUSPENSION } from "../../membership/judgeRosterChange.ts";
import { laterInterval } from "../../metering/interval.ts";
import type { IntervalIndex } from "../../units.ts";
import type { LedgerContext } from "../state/context.ts";
import type { LedgerState } from "../state/state.ts";
import { withChangeOnItsWay } from "./applyRosterChange.ts";
import { enactMotion, type SelfGoverned } from "./enactMotion.ts";

/** The proposals that a block ends, and the state after them. */
export type DecidedProposals = { readonly state: LedgerState; readonly decisions: readonly Resolution[] };

/** @param context with the roster of the block @param state after its transactions @returns what is decided, oldest proposal first */
export function decideProposals(context: LedgerContext, state: LedgerState): DecidedProposals {
  const { council } = state;
  if (council === null) return { state, decisions: [] };
  let after = waitingForStopped(context, { ...state, council });
  const decisions: Resolution[] = [];
  for (const { number } of council.open) {
    // A stop that was decided just now has struck votes.
    const proposal = after.council.open.find((one) => one.number === number);
    const due = proposal === undefined ? null : outcomeDue(context, after, proposal);
    if (proposal === undefined || due === null) continue;
    const step = ended(context, after, proposal, due);
    after = step.state;
    if (decisions.push(step.decision) === MAX_DECISIONS_PER_BLOCK) break;
  }
  return { state: withStoppedUnseated(context, after), decisions };
}

/** @param state with a block's intervals settled @returns the end of a proposal that is opened in that block */
export function endOfPeriod({ nextInterval, council }: SelfGoverned): IntervalIndex {
  return laterInterval(nextInterval, council.constitution.period);
}

/** What the votes of provisionally stopped keys would carry stays open until they have had a whole period. */
function waitingForStopped({ roster }: LedgerContext, state: SelfGoverned): SelfGoverned {
  const { council } = state;
  const silenced = provisionalStops(council);
  if (silenced === 0) return state;
  const waits = (one: OpenProposal) =>
    stopUnderReview(council, one) === null && one.yes.length + silenced >= neededVotes(roster, council, one);
  const ends = endOfPeriod(state);
  const open = council.open.map((one) => (waits(one) && one.ends < ends ? { ...one, ends } : one));
  return { ...state, council: { ...council, open } };
}

function outcomeDue(
  { roster }: LedgerContext,
  state: SelfGoverned,
  proposal: OpenProposal,
): ProposalOutcome | null {
  const { council, pendingChange, nextInterval } = state;
  const { motion, yes, no, ends } = proposal;
  const subject = subjectOf(motion);
  if (subject !== null && !roster.byId.has(subject)) return "void";
  const needed = neededVotes(roster, council, proposal);
  // The roster takes one change at a time; the next waits for its turn, also beyond its end.
  if (yes.length >= needed) return motion.kind === "roster" && pendingChange !== null ? null : "carried";
  const reviewed = stopUnderReview(council, proposal);
  const able = householdsOf(roster, council).filter((id) => id !== reviewed);
  if (able.length - no.length < needed) return "rejected";
  return nextInterval >= ends ? "lapsed" : null;
}

function ended(
  context: LedgerContext,
  state: SelfGoverned,
  proposal: OpenProposal,
  due: ProposalOutcome,
): { readonly state: SelfGoverned; readonly decision: Resolution } {
  const { number, proposer, motion } = proposal;
  const enacted = due === "carried" ? enactMotion(context, state, motion) : null;
  const after = enacted?.kind === "accept" ? enacted.value : state;
  const outcome = enacted === null || enacted.kind === "accept" ? due : "void";
  const decision: Resolution = {
    number,
    proposer,
    motion,
    outcome,
    at: state.nextInterval,
    yes: proposal.yes.length,
    no: proposal.no.length,
    needed: neededVotes(context.roster, state.council, proposal),
    enacted: outcome === "carried" && motion.kind === "bylaws" ? (after.council.bylaws.at(-1) ?? null) : null,
  };
  const unconfirmed = stopUnderReview(after.council, proposal);
  const council = unconfirmed === null ? after.council : withStop(after.council, unconfirmed, "undone");
  const open = council.open.filter((one) => one.number !== number);
  const recent = [...council.recent, decision].slice(-MAX_RECENT_DECISIONS);
  return { state: { ...after, council: { ...council, open, recent } }, decision };
}

/** @returns the key whose provisional stop that proposal confirms or undoes; null for any other proposal */
function stopUnderReview(council: Council, { motion }: OpenProposal): MemberId | null {
  return motion.kind === "stop" && stopOf(council, motion.member) === "provisional" ? motion.member : null;
}

/** A stopped key is suspended as an absent voter is, and asks for its seat itself when it counts again. */
function withStoppedUnseated({ roster }: LedgerContext, state: SelfGoverned): SelfGoverned {
  const voters = roster.members.filter(({ isVoter }) => isVoter);
  if (state.pendingChange !== null || voters.length <= FEWEST_AFTER_SUSPENSION) return state;
  const seated = voters.find(({ id }) => isStopped(state, id));
  return seated === undefined ? state : withChangeOnItsWay(state, { kind: "suspend", member: seated.id });
}
