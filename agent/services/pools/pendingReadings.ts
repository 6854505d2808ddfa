/**
 * Offers pending items again after a restart or a block. These are this gateway's readings, which gossip may
 * have lost, and the items that its COMMITs list as held, which the next block may have to include.
 */

import { type HeldItem, readHeldItem } from "../../core/ledger/blocks/heldItems.ts";
import { awaitsLateSettlement, isOpenLate } from "../../core/ledger/settlement/validateForSettlement.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import type { Reading, SignedReading } from "../../core/metering/reading.ts";
import type { ReadingPool } from "./readingPool.ts";
import type { TransactionPool } from "./transactionPool.ts";

/**
 * Tells the pool which intervals are closed, and adds this gateway's pending readings that can still be
 * settled.
 */
export function poolPending(
  context: LedgerContext,
  state: LedgerState,
  pool: ReadingPool,
  pending: readonly SignedReading[],
): void {
  pool.closeBefore(state.nextInterval, (signed) => isOpenLate(context, state, signed));
  for (const signed of pending) {
    const isOpen = signed.reading.interval >= state.nextInterval || isOpenLate(context, state, signed);
    if (isOpen) pool.add(signed);
  }
}

/**
 * Returns the pending readings that a later block can still settle. No catch-up reading is signed for their
 * intervals yet.
 *
 * A reading that no block will accept must be left out, or its gap would stay open permanently. That is the
 * case if a wrong clock gave it the wrong interval, so that its registers do not match the settled ones
 * around it, or if it contradicts a reading that this gateway signed before losing its outbox.
 *
 * @param pool a pool that was given these readings by {@link poolPending}
 */
export function settleableReadings(
  context: LedgerContext,
  state: LedgerState,
  pool: Pick<ReadingPool, "isVoided">,
  pending: readonly SignedReading[],
): readonly Reading[] {
  return pending
    .filter((signed) => awaitsLateSettlement(context, state, signed) && !pool.isVoided(signed))
    .map(({ reading }) => reading);
}

/**
 * Adds the items that this gateway's COMMITs list as held to the pools, and returns how many were added.
 *
 * @param items the encoded items, which were validated before they were stored
 */
export function poolHeld(
  items: readonly Uint8Array[],
  {
    readingPool,
    transactionPool,
  }: { readonly readingPool: ReadingPool; readonly transactionPool: TransactionPool },
  state: LedgerState,
): number {
  const addToPool = (item: HeldItem): boolean => {
    if (item.kind === "reading")
      return (
        item.signed.reading.interval >= state.nextInterval && readingPool.add(item.signed).kind === "accept"
      );
    const { signer, sequence } = item.signed.transaction;
    return sequence > lastSequence(state, signer) && transactionPool.add(item.signed).kind === "accept";
  };

  let added = 0;
  for (const item of items) {
    const read = readHeldItem(item);
    if (read.kind === "accept" && addToPool(read.value)) added += 1;
  }
  return added;
}
