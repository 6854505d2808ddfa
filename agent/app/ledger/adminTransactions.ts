/** Finds the GridAdmin's transactions without reading the blocks of the periods in which there were none. */

import type { Block } from "../../core/ledger/blocks/block.ts";
import { snapshotAbove, snapshotBelow } from "../../core/ledger/chain/snapshotPlan.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { GRID_ADMIN, type Transaction } from "../../core/ledger/state/transaction.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import { height, type IntervalIndex } from "../../core/units.ts";
import { readBlocks } from "./reader/blocks.ts";
import { keptState } from "./reader/states.ts";
import type { OpenLedger, StateSource } from "./source.ts";

/** A transaction of the GridAdmin, with the last interval of its block. `refusal` is null if it took effect. */
export type PostedTransaction = {
  readonly transaction: Transaction;
  readonly interval: IntervalIndex;
  readonly refusal: string | null;
};

/**
 * Returns the GridAdmin's transactions between two states, oldest first. Each state has the GridAdmin's last
 * sequence number, so the range is halved at snapshots, and blocks are read only where that number differs.
 */
export async function adminTransactionsBetween(
  ledger: OpenLedger<StateSource>,
  first: LedgerState,
  last: LedgerState,
): Promise<readonly PostedTransaction[]> {
  const sequence = lastSequence(last, GRID_ADMIN);
  if (sequence === lastSequence(first, GRID_ADMIN)) return [];
  const halfway = snapshotBelow(height(Math.floor((first.height + last.height) / 2) + 1));
  const at = Math.max(halfway, snapshotAbove(first.height));
  const middle = at < last.height ? await keptState(ledger, at) : null;
  if (middle !== null)
    return [
      ...(await adminTransactionsBetween(ledger, first, middle)),
      ...(await adminTransactionsBetween(ledger, middle, last)),
    ];
  const posted: PostedTransaction[] = [];
  for await (const { block } of readBlocks(ledger.source, first.height + 1, last.height)) {
    posted.push(...adminTransactionsIn(block));
    if (posted.at(-1)?.transaction.sequence === sequence) break;
  }
  return posted;
}

/** Returns the GridAdmin's transactions in a block. */
function adminTransactionsIn({ header, body }: Block): readonly PostedTransaction[] {
  return body.transactions
    .filter(({ signed }) => signed.transaction.signer === GRID_ADMIN)
    .map(({ signed: { transaction }, refusal }) => ({ transaction, interval: header.to, refusal }));
}
