/** Tells which keys will sign for the GridAdmin once the waiting key successions have applied. */

import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { GRID_ADMIN, type SignedTransaction } from "../../core/ledger/state/transaction.ts";
import { applySuccession } from "../../core/ledger/transactions/applySuccession.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";

/** Returns `state` with the keys that the successions among `waiting` leave for the transaction number `before`. */
export function withComingKeys(
  context: LedgerContext,
  state: LedgerState,
  waiting: Iterable<SignedTransaction>,
  before: number,
): LedgerState {
  const last = lastSequence(state, GRID_ADMIN);
  const steps = [...waiting]
    .flatMap(({ transaction: { signer, sequence, content } }) =>
      signer === GRID_ADMIN && content.kind === "succession" ? { sequence, content } : [],
    )
    .filter(({ sequence }) => sequence > last && sequence < before)
    .sort((one, other) => one.sequence - other.sequence);

  return steps.reduce((coming, { sequence, content }) => {
    const applied = applySuccession(context, coming, sequence, content);
    return applied.kind === "accept" ? applied.value : coming;
  }, state);
}
