/** Submits the GridAdmin's transactions at a simulated gateway. */
import { holderOf } from "../../../agent/core/ledger/state/successions.ts";
import {
  GRID_ADMIN,
  type Transaction,
  type TransactionContent,
  transactionSignBytes,
} from "../../../agent/core/ledger/state/transaction.ts";
import type { Gateway } from "./gateway.ts";
import type { SimStreet } from "./street.ts";

/**
 * Submits a transaction at a running gateway, and returns true if the gateway accepts it.
 * @param contentAt builds the content for the next free sequence number
 * @param key the signing key; by default the GridAdmin's current key according to that gateway
 */
export function submitAsAdmin(
  street: SimStreet,
  gateway: Gateway,
  contentAt: (sequence: number) => TransactionContent,
  key = holderOf(street.context.genesis, gateway.life.ledger.state, GRID_ADMIN),
): boolean {
  const { chainId, epoch } = gateway.context.roster;
  return gateway.submit((sequence) => {
    const transaction: Transaction = { signer: GRID_ADMIN, sequence, content: contentAt(sequence) };
    return {
      transaction,
      signature: street.signWith(key, transactionSignBytes(transaction, chainId, epoch)),
    };
  }, GRID_ADMIN);
}
