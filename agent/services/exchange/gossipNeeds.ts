/**
 * What a release must know to judge a gossip message: one that knows less would blame whoever passes it on.
 *
 * @source docs/rules.md, "Releases side by side"
 */
import { voteNeeds } from "../../core/ledger/blocks/blockNeeds.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import {
  GRID_ADMIN,
  type SignedTransaction,
  transactionNeeds,
  transactionSignBytes,
} from "../../core/ledger/state/transaction.ts";
import { FIRST_RELEASE, SINCE } from "../../core/membership/contracts.ts";
import type { WireMessage } from "../../core/wire/envelope.ts";

/** @param context of the newest epoch @param said any @returns the edition; {@link FIRST_RELEASE} when every release judges it */
export function gossipNeeds(context: LedgerContext, said: WireMessage): number {
  switch (said.kind) {
    case "reading":
      return FIRST_RELEASE;
    case "vote":
      return voteNeeds(said.message);
    case "transaction":
      return Math.max(transactionNeeds(said.signed), keyNeeds(context, said.signed));
    default:
      return said satisfies never;
  }
}

/** To a release without successors, any key of the GridAdmin but that of the genesis is a forger's. */
function keyNeeds({ genesis, voters }: LedgerContext, { transaction, signature }: SignedTransaction): number {
  if (transaction.signer !== GRID_ADMIN) return FIRST_RELEASE;
  const message = transactionSignBytes(transaction, voters.chainId, voters.epoch);
  return voters.verify(genesis.gridAdminKey, message, signature) ? FIRST_RELEASE : SINCE.successors;
}
