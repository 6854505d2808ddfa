/** What the GridAdmin hands in at a simulated gateway. */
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
 * @param street with its keys
 * @param gateway that is up
 * @param contentAt of the next free sequence
 * @param key that signs; by default the holder's, as far as that gateway knows
 * @returns true when the gateway takes it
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
