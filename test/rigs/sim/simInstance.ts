/** Starts the consensus instance of a simulated gateway's next height, as the production service does. */

import type { InstanceState } from "../../../agent/core/consensus/instanceState.ts";
import type { OwnVote } from "../../../agent/core/consensus/ownVote.ts";
import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import type { Height } from "../../../agent/core/units.ts";
import { nextInstance } from "../../../agent/services/consensus/nextInstance.ts";
import type { Releases } from "../../../agent/services/ledger/releases.ts";
import type { SimLedger } from "./simLedger.ts";
import type { SimMember } from "./street.ts";

/** What an instance depends on. */
export type SimInstanceFacts = {
  readonly context: LedgerContext;
  readonly ledger: SimLedger;
  readonly releases: Pick<Releases, "canFollow">;
  readonly member: SimMember;
  readonly isVoter: boolean;
};

/** Returns the instance of the height after the head, resumed from the gateway's own votes. */
export function resumedInstance(facts: SimInstanceFacts, kept: readonly OwnVote[]): InstanceState {
  const ownVotes = { at: (height: Height) => ownVotesAt(height, kept) };
  return nextInstance({ ...facts, ownVotes }, facts.member.id, facts.isVoter && facts.releases.canFollow);
}

/** Returns the gateway's own votes at one height, in the form that the journal provides. */
export function ownVotesAt(height: Height, kept: readonly OwnVote[]): readonly OwnVote[] {
  return kept.filter(({ message }) => message.height === height);
}
