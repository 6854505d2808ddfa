/**
 * Recovers from `AMNESIA` in a street of two voters, where no block can grant a `rejoin` request without this gateway.
 *
 * @source docs/reference/protocol/recovery.md, "Rejoining in a street of two"
 */
import { type Message, signBytesOf } from "../../core/consensus/message.ts";
import { roundChangeAfterAmnesia } from "../../core/consensus/streetOfTwo.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { height } from "../../core/units.ts";
import type { Signer } from "../../ports/signer.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { VotingRight } from "../voting/votingRight.ts";
import type { ConsensusService } from "./consensus.ts";

export type StreetOfTwoModules = {
  readonly context: LedgerContext;
  readonly signer: Signer;
  readonly ledger: Pick<LedgerService, "state" | "next" | "contextAt">;
  readonly votingRight: Pick<VotingRight, "isAmnesiac" | "isVoter" | "blockers" | "regain">;
  readonly consensus: Pick<ConsensusService, "instance" | "adopt">;
  readonly publish: (message: Message) => void;
};

/** Call this when `peerId` has sent all its votes, and has no block that this gateway lacks. */
export function rejoinInStreetOfTwo(modules: StreetOfTwoModules, peerId: string): void {
  if (!modules.votingRight.isAmnesiac) return;
  // The votes are still in the queue of the consensus service, and this runs after them.
  modules.consensus.adopt(async () => {
    await rejoin(modules, peerId);
    return false;
  });
}

async function rejoin(modules: StreetOfTwoModules, peerId: string): Promise<void> {
  const { context, signer, ledger, votingRight, consensus, publish } = modules;
  const other = ledger.next.roster.members.find((member) => member.isVoter && member.peerId === peerId);
  const isOnlyBlocker = votingRight.isAmnesiac && votingRight.blockers().length === 1;
  if (other === undefined || !isOnlyBlocker) return;
  const { instance } = consensus;
  const above = ledger.contextAt(height(instance.config.height + 1)).voters.voters.map(({ id }) => id);
  const vote = roundChangeAfterAmnesia(instance, other.id, above);
  if (vote === null) return;
  const { chainId, epoch } = context.voters;
  const message = { ...vote, signature: await signer.sign(signBytesOf(vote, chainId, epoch)) };
  await votingRight.regain(ledger.state.height, { message, electors: instance.config.voters });
  if (votingRight.isVoter) publish(message);
}
