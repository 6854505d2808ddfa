/** Batches of the GridAdmin's transactions. */
import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import {
  GRID_ADMIN,
  type SignedTransaction,
  type TransactionContent,
} from "../../../agent/core/ledger/state/transaction.ts";
import { MAX_REASON_CHARACTERS } from "../../../agent/core/market/payment.ts";
import { microCoins } from "../../../agent/core/units.ts";
import { signTransaction } from "./chainBuilder.ts";

/** Signs the contents as the GridAdmin, with consecutive numbers from `first`. */
export function signBatch(
  context: LedgerContext,
  contents: readonly TransactionContent[],
  first = 1,
): readonly SignedTransaction[] {
  return contents.map((content, index) =>
    signTransaction(context, { signer: GRID_ADMIN, sequence: first + index, content }),
  );
}

/** Returns payments of the members in turn, by default with the longest SEPA reference text. */
export function paymentsOf(
  { roster: { members } }: LedgerContext,
  count: number,
  reason = "x".repeat(MAX_REASON_CHARACTERS),
): readonly TransactionContent[] {
  return Array.from({ length: count }, (_, index) => ({
    kind: "payment",
    account: members[index % members.length]!.id,
    amount: microCoins(31_200_000n),
    reason,
    booksBack: null,
  }));
}
