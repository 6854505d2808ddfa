/**
 * Determines the protocol version that is needed to validate a gossip message. An older release would reject
 * the message and blame the peer that forwarded it.
 *
 * @source docs/reference/compatibility.md, "Releases side by side"
 */
import { voteProtocolVersion } from "../../core/ledger/blocks/blockProtocolVersion.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import {
  GRID_ADMIN,
  type SignedTransaction,
  transactionProtocolVersion,
  transactionSignBytes,
} from "../../core/ledger/state/transaction.ts";
import { FIRST_RELEASE, SINCE } from "../../core/membership/contracts.ts";
import type { WireMessage } from "../../core/wire/envelope.ts";

/**
 * Returns the protocol version that a message needs, or {@link FIRST_RELEASE} if every release can validate
 * it.
 *
 * @param context the context of the newest epoch
 */
export function gossipProtocolVersion(context: LedgerContext, said: WireMessage): number {
  switch (said.kind) {
    case "reading":
      return FIRST_RELEASE;
    case "vote":
      return voteProtocolVersion(said.message);
    case "transaction":
      return Math.max(transactionProtocolVersion(said.signed), keyProtocolVersion(context, said.signed));
    default:
      return said satisfies never;
  }
}

/** A release without key succession treats any GridAdmin key other than the one in the genesis as forged. */
function keyProtocolVersion(
  { genesis, voters }: LedgerContext,
  { transaction, signature }: SignedTransaction,
): number {
  if (transaction.signer !== GRID_ADMIN) return FIRST_RELEASE;
  const message = transactionSignBytes(transaction, voters.chainId, voters.epoch);
  return voters.verify(genesis.gridAdminKey, message, signature) ? FIRST_RELEASE : SINCE.successors;
}
