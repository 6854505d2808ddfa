/**
 * Limits what one block takes of the GridAdmin's transactions. The first four always fit, so the
 * limits have no effect before protocol version 6, and a block always has room for the transactions that it owes.
 *
 * @source docs/reference/protocol/transactions.md, "Batches"
 */
import {
  encodeTransaction,
  GRID_ADMIN,
  MAX_WAITING_PER_SIGNER,
  type SignedTransaction,
  type TransactionContent,
} from "../state/transaction.ts";

/** The most bytes of the GridAdmin's transactions in a block. It fits 200 payments with full SEPA reference texts. */
export const MAX_BATCH_BYTES = 65_536;
/** The kinds of which a block takes more than four. Other kinds can add results to the block or to an upload. */
const BATCH_KINDS: readonly TransactionContent["kind"][] = ["payment", "issue", "roster"];

/** Drops the GridAdmin's transactions from the first one that does not fit. They must be in ascending order. */
export function withinOneBlock(listed: readonly SignedTransaction[]): readonly SignedTransaction[] {
  let [position, bytes, others] = [0, 0, 0];
  return listed.filter((signed) => {
    const { signer, content } = signed.transaction;
    if (signer !== GRID_ADMIN) return true;
    position += 1;
    bytes += encodeTransaction(signed).length;
    if (!BATCH_KINDS.includes(content.kind)) others += 1;
    return (
      position <= MAX_WAITING_PER_SIGNER || (bytes <= MAX_BATCH_BYTES && others <= MAX_WAITING_PER_SIGNER)
    );
  });
}
