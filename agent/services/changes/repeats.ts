/** Compares the waiting and refused changes with what other gateways have brought into the ledger since. */

import type { LedgerState } from "../../core/ledger/state/state.ts";
import { GRID_ADMIN, type SignedTransaction } from "../../core/ledger/state/transaction.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import type { Change } from "../../ports/changeStore.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import { isOfGridAdmin, isSameTransaction, stateOf, withRepeats } from "./changeRules.ts";
import { transactionsDownFrom } from "./outcomes.ts";

/** Marks the changes that a block repeats. It reads stored blocks, because a power cut may follow a commit. */
export async function withRepeatsInBlocks(
  changes: readonly Change[],
  state: LedgerState,
  store: Pick<LedgerStore, "block">,
): Promise<readonly Change[]> {
  const last = lastSequence(state, GRID_ADMIN);
  const isDue = (one: Change) =>
    isOfGridAdmin(one) &&
    one.origin !== "heard" &&
    stateOf(one) !== "applied" &&
    !one.isSignedAgain &&
    one.comparedUpTo < last;
  if (!changes.some(isDue)) return changes;
  const first = 1 + Math.min(...changes.filter(isDue).map(({ comparedUpTo }) => comparedUpTo));
  const own = changes.filter((one) => one.origin !== "heard" && stateOf(one) !== "refused");
  const foreign: SignedTransaction[] = [];
  for await (const { transactions } of transactionsDownFrom(state.height, store)) {
    const settled = transactions.filter(
      (one) => isOfGridAdmin(one) && one.signed.transaction.sequence >= first,
    );
    for (const { signed, refusal } of settled)
      if (refusal === null && !own.some((one) => isSameTransaction(one.signed, signed))) foreign.push(signed);
    if (settled[0]?.signed.transaction.sequence === first) break;
  }
  return withRepeats(changes, foreign, isDue).map((one) =>
    isDue(one) ? { ...one, comparedUpTo: last } : one,
  );
}
