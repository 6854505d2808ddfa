/** The stored queue of the signed changes that this gateway has accepted. */
import type { SignedTransaction } from "../core/ledger/state/transaction.ts";

/** How a change ended. */
export type ChangeOutcome = {
  /** The block that used the change's sequence number, or null if no known block did. */
  readonly height: number | null;
  /** Null if the change took effect. */
  readonly code: string | null;
};

/** A signed transaction, and what this gateway knows about it. */
export type Change = {
  /** Eight hexadecimal digits. A transaction that is signed again gets another id. */
  readonly id: string;
  readonly signed: SignedTransaction;
  /** The encrypted plaintext names for the transaction's aliases. */
  readonly enclosure: Uint8Array | null;
  /**
   * `submitted` changes arrived signed, and this gateway signed its `own`. `adopted` ones were found in a file at
   * a start. `heard` ones were accepted by another gateway, and are kept only while they are waiting.
   */
  readonly origin: "submitted" | "own" | "adopted" | "heard";
  /** The id of the first change that was submitted together with this one. */
  readonly batch: string;
  /** The epoch of the signature, or that of the block once there is one. */
  readonly epoch: number;
  readonly acceptedAtMs: number;
  /** The ledger's height when the change was accepted. */
  readonly afterHeight: number;
  /** The GridAdmin's transactions up to this number are older than the change, or were compared with it. */
  readonly comparedUpTo: number;
  /** True if another gateway may have a copy. Such a change can no longer be withdrawn. */
  readonly isSent: boolean;
  /** Null while the change is waiting. */
  readonly outcome: ChangeOutcome | null;
  readonly isSeen: boolean;
  /** True if another transaction makes the same change. */
  readonly isSignedAgain: boolean;
};

export interface ChangeStore {
  /** Returns the changes, oldest first. A damaged file is moved aside. */
  load(): Promise<readonly Change[]>;
  /** Replaces the changes, and resolves once they would survive a power cut. */
  keep(changes: readonly Change[]): Promise<void>;
  /** Returns true until somebody has removed a damaged file that was moved aside. */
  wasDamaged(): boolean;
}
