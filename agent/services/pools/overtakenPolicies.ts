/**
 * Keeps a region's older prices from replacing the street's own. Both count the same policy versions. If the street
 * uses the version of a region's waiting policy, the ledger would refuse that policy, but apply the region's next one.
 * No block owes a delegate's transactions, so gateways leave them out instead.
 *
 * @source docs/reference/protocol/delegation.md, "The delegate's transactions"
 */

import type { LedgerState } from "../../core/ledger/state/state.ts";
import { DELEGATE, GRID_ADMIN, type SignedTransaction } from "../../core/ledger/state/transaction.ts";
import { nextVersion } from "../../core/membership/validatePolicy.ts";

type TransactionPredicate = (signed: SignedTransaction) => boolean;

/** Returns a predicate for a delegate's policy whose version the street has used, and for its later transactions. */
export function overtakenAmong(
  waiting: readonly SignedTransaction[],
  state: LedgerState,
): TransactionPredicate {
  return fromPolicyBelow(nextVersion(state.policies), waiting);
}

/** Like {@link overtakenAmong}, but the street's own policies among `candidates` count as applied. */
export function heldBackAmong(
  candidates: readonly SignedTransaction[],
  state: LedgerState,
): TransactionPredicate {
  const own = candidates.flatMap(({ transaction: { signer, content } }) =>
    signer === GRID_ADMIN && content.kind === "policy" ? content.signed : [],
  );
  return fromPolicyBelow(nextVersion([...state.policies, ...own]), candidates);
}

function fromPolicyBelow(version: number, waiting: readonly SignedTransaction[]): TransactionPredicate {
  const sequences = waiting.flatMap(({ transaction: { signer, sequence, content } }) =>
    signer === DELEGATE && content.kind === "policy" && content.signed.policy.version < version
      ? sequence
      : [],
  );
  const first = Math.min(...sequences);
  return ({ transaction }) => transaction.signer === DELEGATE && transaction.sequence >= first;
}
