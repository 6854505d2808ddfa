/** Accepted transactions that no block contains yet, per signer and sequence; bounded in both. */

import type { HeldTransaction } from "../../core/ledger/blocks/completeness.ts";
import { contextOfNext, type LedgerContext } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import {
  GRID_ADMIN,
  type SignedTransaction,
  type TransactionSigner,
  transactionId,
  transactionOrder,
} from "../../core/ledger/state/transaction.ts";
import { isByCashier } from "../../core/ledger/transactions/applyAccountSteps.ts";
import { isByGridAdmin, lastSequence } from "../../core/ledger/transactions/judgeTransaction.ts";
import { accept, ignore, type Verdict } from "../../core/verdict.ts";
import { type Signal, signal } from "../base/signal.ts";

/** Codes a transaction is not pooled with. */
export type TransactionPoolRefusal = "TRANSACTION_DUPLICATE" | "TRANSACTION_CONTRADICTED" | "RULES_NOT_READY";

/** Transactions waiting for a block. */
export type TransactionPool = {
  /** Takes a transaction that was judged; of two different ones with one sequence the first stays. */
  readonly add: (signed: SignedTransaction) => Verdict<SignedTransaction, TransactionPoolRefusal>;
  /**
   * @returns what the next block can take: of each signer that takes part in it, from its next sequence on without a
   *   gap, in the block's order
   */
  readonly next: (state: LedgerState) => readonly SignedTransaction[];
  /** Tells each that is taken from now on. */
  readonly onAdded: Signal<SignedTransaction>["listen"];
  /** @returns the same with when each came */
  readonly since: (state: LedgerState) => readonly HeldTransaction[];
  /** @returns all that wait, in the block's order */
  readonly held: () => readonly SignedTransaction[];
  /** Forgets what the ledger has settled, what was signed with keys that have left, and what too few can read. */
  readonly forgetSettled: (state: LedgerState) => void;
};

/**
 * @param context of the chain: with a state it tells who takes part in the next block
 * @param monotonicMs tells when one came
 * @param isReadable tells whether enough gateways could read a block with it; all can, unless it says otherwise
 * @returns an empty pool; that a signer has only a few waiting is the judge's to see to
 */
export function transactionPool(
  context: LedgerContext,
  monotonicMs: () => number,
  isReadable: (signed: SignedTransaction) => boolean = () => true,
): TransactionPool {
  const waiting = new Map<TransactionSigner, Map<number, HeldTransaction>>();
  const entries = () =>
    [...waiting.values()]
      .flatMap((own) => [...own.values()])
      .sort((left, right) => transactionOrder(left.signed, right.signed));
  const since = (state: LedgerState) => takenNext(context, state, entries());
  const added = signal<SignedTransaction>();
  return {
    onAdded: added.listen,
    add: (signed) => {
      if (!isReadable(signed)) return ignore("RULES_NOT_READY");
      const { signer, sequence } = signed.transaction;
      const own = waiting.get(signer) ?? new Map<number, HeldTransaction>();
      const known = own.get(sequence)?.signed;
      if (known === undefined) {
        waiting.set(signer, own.set(sequence, { signed, sinceMs: monotonicMs() }));
        added.send(signed);
        return accept(signed);
      }
      const isSame = transactionId(known.transaction) === transactionId(signed.transaction);
      return isSame ? ignore("TRANSACTION_DUPLICATE") : ignore("TRANSACTION_CONTRADICTED", signer);
    },
    held: () => entries().map(({ signed }) => signed),
    next: (state) => since(state).map(({ signed }) => signed),
    since,
    forgetSettled: (state) => {
      const takesPart = partakers(context, state);
      for (const [signer, own] of waiting) {
        for (const [sequence, { signed }] of own)
          if (sequence <= lastSequence(state, signer) || !takesPart(signed) || !isReadable(signed))
            own.delete(sequence);
        if (own.size === 0) waiting.delete(signer);
      }
    },
  };
}

function takenNext(
  context: LedgerContext,
  state: LedgerState,
  held: readonly HeldTransaction[],
): readonly HeldTransaction[] {
  const takesPart = partakers(context, state);
  const reached = new Map<TransactionSigner, number>();
  return held.filter(({ signed }) => {
    const { signer, sequence } = signed.transaction;
    if (sequence !== (reached.get(signer) ?? lastSequence(state, signer)) + 1 || !takesPart(signed))
      return false;
    reached.set(signer, sequence);
    return true;
  });
}

/** A block takes nothing from whoever is no member at its height, nor from a key that is the GridAdmin's no more. */
function partakers(context: LedgerContext, state: LedgerState): (signed: SignedTransaction) => boolean {
  const next = contextOfNext(context, state);
  return (signed) => {
    const { signer } = signed.transaction;
    if (signer !== GRID_ADMIN) return next.roster.byId.has(signer);
    const isKeyFixed = state.successions === null && !isByCashier(signed.transaction.content);
    return isKeyFixed || isByGridAdmin(next, state, signed);
  };
}
