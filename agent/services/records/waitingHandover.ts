/**
 * Keeps a waiting handover of the accounts across a restart of the treasurer's gateway. Without it, that gateway would
 * accept writes until a neighbour sends the handover again, and the next block would discard them.
 *
 * @source docs/reference/protocol/treasurer.md, "Who may write"
 */

import { Turns } from "../../base/turns.ts";
import { equalBytes } from "../../core/bytes.ts";
import { decode, encode, list } from "../../core/codec.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import {
  cborTransaction,
  GRID_ADMIN,
  MAX_WAITING_OF_GRID_ADMIN,
  type SignedTransaction,
  signedTransaction,
} from "../../core/ledger/state/transaction.ts";
import { validateTransaction } from "../../core/ledger/transactions/validateTransaction.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { Logger } from "../../ports/logger.ts";
import type { HandoverStore } from "../../ports/treasury.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { TransactionPool } from "../pools/transactionPool.ts";

export type WaitingHandoverModules = {
  readonly self: MemberId;
  readonly context: LedgerContext;
  readonly ledger: Pick<LedgerService, "state" | "onHeight">;
  readonly transactionPool: Pick<TransactionPool, "add" | "next" | "onAdded">;
  readonly logger: Logger;
};

/** Puts the stored handover back into the pool, and then follows the pool. Returns the function that stops it. */
export function keepWaitingHandover(
  modules: WaitingHandoverModules,
  store: HandoverStore,
): () => Promise<void> {
  const { ledger, transactionPool, logger } = modules;
  const writes = new Turns();
  let stored = store.read();
  let hasFailed = false;
  if (stored !== null) poolAgain(modules, stored);
  const follow = () => {
    const waiting = upToHandover(modules);
    const bytes = waiting.length === 0 ? null : encode(waiting.map(cborTransaction));
    const isStored = bytes === null || stored === null ? bytes === stored : equalBytes(bytes, stored);
    if (isStored && !hasFailed) return;
    stored = bytes;
    hasFailed = false;
    writes
      .take(() => store.keep(bytes))
      .catch((error: unknown) => {
        hasFailed = true;
        logger.error("accounts.handover.not-stored", error);
      });
  };
  // The sync has started earlier, and may already have brought a handover.
  follow();
  let isStopped = false;
  const stopListening = ledger.onHeight(follow);
  transactionPool.onAdded(({ transaction }) => {
    if (transaction.signer === GRID_ADMIN && !isStopped) follow();
  });
  return () => {
    isStopped = true;
    stopListening();
    return writes.ended();
  };
}

/** A block takes the GridAdmin's transactions in order, so the handover needs those before it. */
function upToHandover({
  self,
  ledger,
  transactionPool,
}: WaitingHandoverModules): readonly SignedTransaction[] {
  if ((ledger.state.treasurer?.gateway ?? self) !== self) return [];
  const waiting = transactionPool.next(ledger.state).filter((one) => one.transaction.signer === GRID_ADMIN);
  const last = waiting.findLastIndex(
    ({ transaction: { content } }) => content.kind === "treasurer" && content.gateway !== self,
  );
  return waiting.slice(0, last + 1);
}

/** A block or a recovery may have ended a transaction since it was stored. */
function poolAgain({ context, ledger, transactionPool }: WaitingHandoverModules, stored: Uint8Array): void {
  const read = decode(stored, list(signedTransaction, MAX_WAITING_OF_GRID_ADMIN), stored.length);
  if (read.kind !== "accept") return;

  for (const signed of read.value)
    if (validateTransaction(context, ledger.state, signed).kind === "accept") transactionPool.add(signed);
}
