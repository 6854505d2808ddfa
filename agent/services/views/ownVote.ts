/** What this household has said in the council, and what it has yet to say. */

import type { OwnVoteView } from "../../api/votes.ts";
import { isStopped, type OpenProposal } from "../../core/council/council.ts";
import type { CouncilAct } from "../../core/council/motion.ts";
import type { SignedTransaction } from "../../core/ledger/state/transaction.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { TransactionPool } from "../pools/transactionPool.ts";

/** What it is told from. */
export type OwnVoteFacts = {
  readonly enrolled: Pick<RosterMember, "id">;
  readonly ledger: Pick<LedgerService, "state" | "next">;
  readonly transactionPool: Pick<TransactionPool, "next">;
};

/** @returns own transactions that the next block may take, in their order */
export function ownWaiting({
  enrolled,
  ledger,
  transactionPool,
}: OwnVoteFacts): readonly SignedTransaction[] {
  return transactionPool.next(ledger.state).filter(({ transaction }) => transaction.signer === enrolled.id);
}

/** @returns those of {@link ownWaiting} that are for the council */
export function waitingActs(facts: OwnVoteFacts): readonly CouncilAct[] {
  return ownWaiting(facts).flatMap(({ transaction: { content } }) =>
    content.kind === "council" ? content.act : [],
  );
}

/** @returns the own vote on it, on the ledger or on its way there; null for none */
export function ownVoteOn(facts: OwnVoteFacts, { number, yes, no }: OpenProposal): "yes" | "no" | null {
  if (yes.includes(facts.enrolled.id)) return "yes";
  if (no.includes(facts.enrolled.id)) return "no";
  for (const act of waitingActs(facts))
    if (act.kind === "vote" && act.number === number) return act.isYes ? "yes" : "no";
  return null;
}

/** @returns its part of the status; nothing where the GridAdmin decides */
export function ownVoteOf(facts: OwnVoteFacts): { readonly ownVote?: OwnVoteView } {
  const { state, next } = facts.ledger;
  if (state.council === null) return {};
  const { id } = facts.enrolled;
  const open = next.roster.byId.has(id) && !isStopped(state, id) ? state.council.open : [];
  const due = open.filter((one) => ownVoteOn(facts, one) === null).map(({ number }) => number);
  return { ownVote: { due, isStopped: isStopped(state, id) } };
}
