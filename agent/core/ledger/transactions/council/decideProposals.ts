/**
 * Counts the member votes at the end of every block, and ends the proposals that are carried, rejected,
 * lapsed or void.
 *
 * @source docs/reference/protocol/member-voting.md, "How a proposal ends"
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
} from "../../../council/council.ts";
import { subjectOf } from "../../../council/motion.ts";
import type { MemberId } from "../../../membership/address.ts";
import { MIN_VOTERS_AFTER_SUSPENSION } from "../../../membership/validateRosterChange.ts";
import { laterInterval } from "../../../metering/interval.ts";
import type { IntervalIndex } from "../../../units.ts";
import type { LedgerContext } from "../../state/context.ts";
import type { LedgerState } from "../../state/state.ts";
import { isChangeBlocked, withPendingChange } from "../applyRosterChange.ts";
import { enactMotion, type SelfGoverned } from "./enactMotion.ts";

/** The proposals that a block ends, and the state after them. */
export type DecidedProposals = { readonly state: LedgerState; readonly decisions: readonly Resolution[] };

/**
 * Ends the proposals that are due, oldest first.
 *
 * @param context with the roster of the block
 * @param state the state after the block's transactions
 */
export function decideProposals(context: LedgerContext, state: LedgerState): DecidedProposals {
  const { council } = state;
  if (council === null) return { state, decisions: [] };
  let after = waitingForStopped(context, { ...state, council });
  const decisions: Resolution[] = [];
  for (const { number } of council.open) {
    // The proposal is looked up again, because a stop that was just carried has removed votes.
    const proposal = after.council.open.find((one) => one.number === number);
    const due = proposal === undefined ? null : outcomeDue(context, after, proposal);
    if (proposal === undefined || due === null) continue;
    const step = ended(context, after, proposal, due);
    after = step.state;
    if (decisions.push(step.decision) === MAX_DECISIONS_PER_BLOCK) break;
  }
  return { state: withStoppedKeySuspended(context, after), decisions };
}

/**
 * Returns the interval at which a proposal opened in this block lapses. `state` is the state after the
 * block's intervals.
 */
export function endOfPeriod({ nextInterval, council }: SelfGoverned): IntervalIndex {
  return laterInterval(nextInterval, council.constitution.period);
}

/**
 * Extends every proposal that the votes of provisionally stopped keys could carry, so that those households
 * get a full voting period after their return.
 */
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
  context: LedgerContext,
  state: SelfGoverned,
  proposal: OpenProposal,
): ProposalOutcome | null {
  const { roster } = context;
  const { council, nextInterval } = state;
  const { motion, yes, no, ends } = proposal;
  const subject = subjectOf(motion);
  if (subject !== null && !roster.byId.has(subject)) return "void";
  const needed = neededVotes(roster, council, proposal);
  // A carried roster change waits for its turn, even past its deadline.
  if (yes.length >= needed)
    return motion.kind === "roster" && isChangeBlocked(context, state, motion.change) ? null : "carried";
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

/**
 * Returns the member whose provisional stop this proposal confirms or undoes, or null for any other proposal.
 */
function stopUnderReview(council: Council, { motion }: OpenProposal): MemberId | null {
  return motion.kind === "stop" && stopOf(council, motion.member) === "provisional" ? motion.member : null;
}

/**
 * Suspends a stopped key from consensus, like an absent voter. The gateway asks to be reinstated once the
 * stop has ended.
 */
function withStoppedKeySuspended(context: LedgerContext, state: SelfGoverned): SelfGoverned {
  const voters = context.roster.members.filter(({ isVoter }) => isVoter);
  if (state.pendingChange !== null || voters.length <= MIN_VOTERS_AFTER_SUSPENSION) return state;
  const seated = voters.find(({ id }) => isStopped(state, id));
  return seated === undefined
    ? state
    : withPendingChange(context, state, { kind: "suspend", member: seated.id });
}
