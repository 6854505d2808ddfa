/**
 * Limits what one block takes of the GridAdmin's transactions. The first four always fit, so the
 * limits have no effect before protocol version 6, and a block always has room for the transactions that it owes.
 *
 * @source docs/reference/protocol/transactions.md, "Batches"
 */
import {
  DELEGATE,
  encodeTransaction,
  isMemberSigner,
  MAX_WAITING_PER_SIGNER,
  type SignedTransaction,
  type TransactionContent,
} from "../state/transaction.ts";

/** The most bytes of the GridAdmin's transactions in a block. It fits 200 payments with full SEPA reference texts. */
export const MAX_BATCH_BYTES = 65_536;
/** The kinds of which a block takes more than four. Other kinds can add results to the block or to an upload. */
const BATCH_KINDS: readonly TransactionContent["kind"][] = ["payment", "issue", "roster"];

/** The GridAdmin's transactions in a block. `others` counts those of the kinds that are limited to four. */
export type BlockLoad = { readonly count: number; readonly bytes: number; readonly others: number };
export const NO_LOAD: BlockLoad = { count: 0, bytes: 0, others: 0 };

/**
 * Drops the GridAdmin's transactions from the first one that does not fit. They must be in ascending order. The
 * delegate's transactions follow them, and get the room that they leave.
 */
export function withinOneBlock(listed: readonly SignedTransaction[]): readonly SignedTransaction[] {
  let load = NO_LOAD;
  let withDelegated = NO_LOAD;
  return listed.filter((signed) => {
    const { signer, content } = signed.transaction;
    if (isMemberSigner(signer)) return true;
    const size = encodeTransaction(signed).length;
    withDelegated = loadWith(withDelegated, content.kind, size);
    if (signer === DELEGATE) return isWithinLimits(withDelegated);
    load = loadWith(load, content.kind, size);
    return fitsOneBlock(load);
  });
}

export function loadWith(
  { count, bytes, others }: BlockLoad,
  kind: TransactionContent["kind"],
  size: number,
): BlockLoad {
  return { count: count + 1, bytes: bytes + size, others: others + (BATCH_KINDS.includes(kind) ? 0 : 1) };
}

export function fitsOneBlock(load: BlockLoad): boolean {
  return load.count <= MAX_WAITING_PER_SIGNER || isWithinLimits(load);
}

function isWithinLimits({ bytes, others }: BlockLoad): boolean {
  return bytes <= MAX_BATCH_BYTES && others <= MAX_WAITING_PER_SIGNER;
}
