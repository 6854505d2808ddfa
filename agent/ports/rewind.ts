/** Rolls back the blocks that a sole voter closed while its clock was ahead. */
import type { SignedTransaction } from "../core/ledger/state/transaction.ts";

/** The head of a ledger before or after a rewind. */
export type LedgerEnd = {
  readonly height: number;
  /** The end of the last interval that the ledger has closed. */
  readonly endMs: number;
};

/** What a rewind will do. */
export type RewindPlan = {
  readonly from: LedgerEnd;
  readonly to: LedgerEnd;
  /**
   * True if the last block before the clock jump was pruned, so that the ledger returns to an older state.
   */
  readonly isPruned: boolean;
  /** The GridAdmin's transactions that are submitted again at the next start, in order. */
  readonly repeated: readonly SignedTransaction[];
  /** The transactions that are rolled back and not submitted again. */
  readonly undone: readonly SignedTransaction[];
  /** Number of further GridAdmin transactions that are rolled back, but whose blocks were pruned. */
  readonly unreadable: number;
  /** The names of the gateways without a vote. Each may still hold the blocks that are rolled back. */
  readonly witnesses: readonly string[];
  /** Describes one of the transactions, with the names that the ledger has now. */
  readonly describe: (signed: SignedTransaction) => string;
};

/** A planned rewind. No agent can start on the ledger until the rewind is applied or closed. */
export interface Rewind {
  readonly plan: RewindPlan;
  /**
   * Carries out the plan, and returns the directory with a copy of what was rolled back.
   *
   * @throws StoreError, JournalError
   */
  apply(): Promise<string>;
  /** Releases the ledger. It is safe to call after {@link apply}. */
  close(): Promise<void>;
}
