/** The I/O interfaces for the revisions of a street's accounts, their encrypted copy, and the delivery of bills. */
import type { Hash } from "../core/hash.ts";
import type { LedgerContext } from "../core/ledger/state/context.ts";
import type { AccountsRevision } from "../core/ledger/state/treasurer.ts";
import type { MemberId } from "../core/membership/address.ts";
import type { AccountBills } from "../core/records/billDelivery.ts";
import type { Height } from "../core/units.ts";
import type { LedgerStore } from "./ledgerStore.ts";
import type { RecordChannel, RecordFiles } from "./records.ts";

/** What the ledger says about the accounts of the treasurer's gateway, including the waiting transactions. */
export type RevisionRequest = {
  /** Null if no gateway has claimed the accounts. */
  readonly newest: AccountsRevision | null;
  /** The P-256 keys that may open the copy. */
  readonly readers: readonly Uint8Array[];
  /** True if only a new bill or SEPA file justifies a revision. */
  readonly isNumbersOnly: boolean;
};

/** The agent's own ledger, in the form that the accounts read. */
export type RunningLedger = {
  readonly context: LedgerContext;
  readonly source: Pick<LedgerStore, "block"> & {
    head(): Promise<{ readonly height: Height; readonly base: Height }>;
    readonly history: Pick<LedgerStore, "changeAbove"> & {
      stateAfter(at: Height): Promise<Uint8Array | null>;
    };
  };
};

export type BillStores = {
  /** This household's bills and their list. */
  readonly received: RecordFiles;
  /** On the treasurer's gateway, each household's list and the bills that it has confirmed. */
  readonly lists: RecordFiles;
  /** Reads the accounts, and lists the bills of these gateways. It throws unless the accounts continue the revision. */
  listsOf(
    ledger: RunningLedger,
    revision: AccountsRevision,
    members: readonly MemberId[],
  ): Promise<ReadonlyMap<MemberId, AccountBills>>;
  /** Returns the file of an issued bill, or null if it is missing or too large to send. */
  issued(hash: Hash): Promise<Uint8Array | null>;
  /** Returns the digest that the accounts have now with the revision's number, or null if they may be incomplete. */
  digestNow(revision: AccountsRevision): Promise<Hash | null>;
  /** Returns the unverified signature of the GridAdmin that is stored with the own accounts or the received bills. */
  confirmation(of: "own" | "received"): Promise<Uint8Array | null>;
};

export type TreasuryIo = {
  /** If absent, this gateway neither sends nor fetches bills. */
  readonly bills?: BillStores;
  /** The blocks and indexes of copies, named by their hashes. */
  readonly files: RecordFiles;
  readonly line: RecordChannel;
  /**
   * Stores the copy of the next revision in `files`, and returns the revision for signing. Returns null if nothing
   * has changed, or if the stored accounts do not continue the newest revision.
   */
  nextRevision(request: RevisionRequest): Promise<AccountsRevision | null>;
  /** Deletes this gateway's accounts if the ledger proves that the treasurer has all of them. Returns true if it did. */
  deleteHandedOver(source: RunningLedger["source"], isStillFormer: () => boolean): Promise<boolean>;
};

/** Stores the encoded transactions of a handover that waits for its block. */
export type HandoverStore = {
  read(): Uint8Array | null;
  /** Durably stores the bytes, or deletes them. */
  keep(bytes: Uint8Array | null): Promise<void>;
};

export type Treasury = {
  readonly handover: HandoverStore;
  /** Returns true if a command or the web UI has written the accounts as the treasurer. */
  hasWritten(): boolean;
  /** Returns true if this gateway stores any recipient's details, bills or SEPA files. */
  hasPersonalData(): boolean;
  open(): Promise<TreasuryIo>;
};
