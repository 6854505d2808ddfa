/** Lets the GridAdmin's transactions wait in the queue for the upgrade that they need. */

import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { type ProtocolVersionAt, protocolVersionInForce } from "../../core/ledger/state/protocolVersion.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { type SignedTransaction, transactionProtocolVersion } from "../../core/ledger/state/transaction.ts";

/**
 * Returns the state with a coming version in force, if the transaction needs that version and its height is reached by the
 * next block. Otherwise it returns null.
 */
export function withNeededVersion(
  { genesis }: LedgerContext,
  state: LedgerState,
  signed: SignedTransaction,
  coming: ProtocolVersionAt | null,
): LedgerState | null {
  if (coming === null || coming.from > state.height + 1) return null;

  const needed = transactionProtocolVersion(signed);
  const isAwaited = protocolVersionInForce(genesis, state).edition < needed && needed <= coming.edition;
  return isAwaited ? { ...state, rules: { inForce: coming, coming: null } } : null;
}
