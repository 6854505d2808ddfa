/**
 * Validates proposals, member votes and the GridAdmin's council transactions, and applies them to the state.
 * `decideProposals.ts` counts the votes at the end of the block.
 *
 * @source docs/reference/protocol/member-voting.md
 */

import {
  type Council,
  type CouncilFacts,
  criticalOf,
  householdsOf,
  MAX_OPEN,
  MAX_OPEN_PROPOSALS,
  newCouncil,
  type OpenProposal,
  provisionalStops,
  stopOf,
  withNamedCritical,
} from "../../../council/council.ts";
import { type CouncilAct, type Motion, motionHash } from "../../../council/motion.ts";
import type { MemberId } from "../../../membership/address.ts";
import { validateConstitution } from "../../../membership/constitution.ts";
import { accept, reject, type Verdict } from "../../../verdict.ts";
import type { LedgerContext } from "../../state/context.ts";
import type { LedgerState } from "../../state/state.ts";
import { GRID_ADMIN, type Transaction, type TransactionSigner } from "../../state/transaction.ts";
import { endOfPeriod } from "./decideProposals.ts";
import { enactMotion, type MotionRefusal, type SelfGoverned, withKeyStopped } from "./enactMotion.ts";

/** The reasons for which a `council` transaction has no effect. */
export type CouncilRefusal =
  | MotionRefusal
  | "SHARE_NONE"
  | "SHARE_TAKEN"
  | "SHARE_NOT_GRID_ADMIN"
  | "PROPOSAL_NOT_HOUSEHOLD"
  | "PROPOSAL_OPEN_ALREADY"
  | "PROPOSALS_TOO_MANY"
  | "PROPOSAL_UNKNOWN"
  | "VOTE_NOT_HOUSEHOLD"
  | "VOTE_AFTER_END"
  | "VOTE_TWICE"
  | "STOP_AGAIN"
  | "STOPS_TOO_MANY";

/**
 * The code that a block records, in place of a refusal, when a roster change from the GridAdmin became a
 * proposal.
 */
export const PUT_TO_VOTE = "PUT_TO_VOTE";

type Effect = Verdict<SelfGoverned, CouncilRefusal>;

/**
 * Returns the motion that a transaction turns into, or null. With member voting, the GridAdmin can only
 * propose roster changes.
 */
export function motionInstead({ council }: CouncilFacts, { signer, content }: Transaction): Motion | null {
  return council !== null && signer === GRID_ADMIN && content.kind === "roster" ? content : null;
}

/**
 * Applies a `council` transaction.
 *
 * @param context with the roster of the block
 * @param state the state after the block's intervals
 * @param signer a signer whose key is not stopped
 */
export function applyCouncilAct(
  context: LedgerContext,
  state: LedgerState,
  signer: TransactionSigner,
  act: CouncilAct,
): Effect {
  const { council } = state;
  if (act.kind === "constitute") {
    if (signer !== GRID_ADMIN) return reject("SHARE_NOT_GRID_ADMIN");
    if (council !== null) return reject("SHARE_TAKEN");
    const validated = validateConstitution(act.constitution, context.genesis.intervalMs);
    if (validated.kind !== "accept") return validated;
    // The members that the GridAdmin has named stay critical until the households decide otherwise.
    const founded = { ...newCouncil(validated.value), critical: criticalOf(state) };
    return accept({ ...withNamedCritical(state, []), council: founded });
  }
  if (council === null) return reject("SHARE_NONE");
  const governed = { ...state, council };
  const household = householdsOf(context.roster, council).find((id) => id === signer);
  if (act.kind === "vote")
    return household === undefined ? reject("VOTE_NOT_HOUSEHOLD") : withVote(governed, household, act);
  const { motion } = act;
  if (household !== undefined) return withProposal(context, governed, household, motion);
  if (signer === GRID_ADMIN && motion.kind === "stop") return stoppedAtOnce(context, governed, motion.member);
  if (signer === GRID_ADMIN && motion.kind === "roster") return withProposal(context, governed, null, motion);
  return reject("PROPOSAL_NOT_HOUSEHOLD");
}

/** Returns true if a proposer may open another proposal. `proposer` is null for the GridAdmin. */
export function mayOpenProposal({ open }: Council, proposer: MemberId | null): boolean {
  const own = open.filter((one) => one.proposer === proposer).length;
  if (proposer === null) return own < MAX_OPEN.ofGridAdmin;
  return own === 0 || (own < MAX_OPEN.ofHousehold && open.length < MAX_OPEN.inStreet);
}

function withVote(
  state: SelfGoverned,
  household: MemberId,
  { number, motion, isYes }: Extract<CouncilAct, { kind: "vote" }>,
): Effect {
  const { open, proposed } = state.council;
  const proposal = open.find((one) => one.number === number);
  const named = `proposal ${number}`;
  if (proposal === undefined && number >= 1 && number <= proposed) return reject("VOTE_AFTER_END", named);
  if (proposal === undefined || motionHash(proposal.motion) !== motion)
    return reject("PROPOSAL_UNKNOWN", named);
  const { yes, no } = proposal;
  if (yes.includes(household) || no.includes(household)) return reject("VOTE_TWICE", named);
  return accept(
    amended(state, { ...proposal, ...(isYes ? { yes: [...yes, household] } : { no: [...no, household] }) }),
  );
}

function withProposal(
  context: LedgerContext,
  state: SelfGoverned,
  proposer: MemberId | null,
  motion: Motion,
): Effect {
  const same = openFor(state.council, motion);
  if (same !== undefined) return reject("PROPOSAL_OPEN_ALREADY", `proposal ${same.number}`);
  if (!mayOpenProposal(state.council, proposer)) return reject("PROPOSALS_TOO_MANY");
  const tried = enactMotion(context, state, motion);
  return tried.kind === "accept" ? opened(state, proposer, motion) : tried;
}

/**
 * Stops a key immediately on the GridAdmin's request, and opens a vote on the stop. The GridAdmin may stop
 * each key only once, and fewer than a third of the keys at a time (but at least one), so that the other
 * households can always respond.
 */
function stoppedAtOnce(context: LedgerContext, state: SelfGoverned, member: MemberId): Effect {
  const { council } = state;
  const motion = { kind: "stop", member } as const;
  if (stopOf(council, member) !== null) return reject("STOP_AGAIN", member);
  const tried = enactMotion(context, state, motion);
  if (tried.kind !== "accept") return tried;
  const most = Math.max(1, Math.floor((householdsOf(context.roster, council).length - 1) / 3));
  if (provisionalStops(council) >= most) return reject("STOPS_TOO_MANY", `at most ${most} at a time`);
  const stopped = withKeyStopped(state, member, "provisional");
  // A thief may have proposed the same stop earlier so that it lapses soon. That proposal gets a full new
  // period.
  const same = openFor(stopped.council, motion);
  return same === undefined
    ? opened(stopped, null, motion)
    : accept(amended(stopped, { ...same, proposer: null, ends: endOfPeriod(state) }));
}

function opened(state: SelfGoverned, proposer: MemberId | null, motion: Motion): Effect {
  const { council } = state;
  if (council.open.length >= MAX_OPEN_PROPOSALS) return reject("PROPOSALS_TOO_MANY");
  const number = council.proposed + 1;
  const proposal = {
    number,
    proposer,
    motion,
    ends: endOfPeriod(state),
    yes: proposer === null ? [] : [proposer],
    no: [],
  };
  return accept({ ...state, council: { ...council, proposed: number, open: [...council.open, proposal] } });
}

function openFor({ open }: Council, motion: Motion): OpenProposal | undefined {
  const wanted = motionHash(motion);
  return open.find((one) => one.motion.kind === motion.kind && motionHash(one.motion) === wanted);
}

function amended(state: SelfGoverned, proposal: OpenProposal): SelfGoverned {
  const open = state.council.open.map((one) => (one.number === proposal.number ? proposal : one));
  return { ...state, council: { ...state.council, open } };
}
