/** Chooses the sequence number of a signer's next transaction at a simulated gateway. */
import { GRID_ADMIN, type TransactionSigner } from "../../../agent/core/ledger/state/transaction.ts";
import { lastSequence } from "../../../agent/core/ledger/transactions/validateTransaction.ts";
import type { Life } from "./gatewayLife.ts";

/** Returns the number after all pending ones. The GridAdmin first reuses the number of a dropped transaction. */
export function freeSequence(
  { ledger: { state }, transactionPool }: Life,
  signer: TransactionSigner,
): number {
  const waiting =
    signer === GRID_ADMIN ? transactionPool.since(state).map(({ signed }) => signed) : transactionPool.held();
  const taken = waiting.flatMap(({ transaction }) =>
    transaction.signer === signer ? [transaction.sequence] : [],
  );
  return 1 + Math.max(lastSequence(state, signer), ...taken);
}
