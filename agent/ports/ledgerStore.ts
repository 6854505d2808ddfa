/** Stores blocks, certificates and state on disk. It handles only bytes, which core/ledger interprets. */
import type { Hash } from "../core/hash.ts";
import type { Height } from "../core/units.ts";

/** A committed block with the certificate that decided it. */
export type StoredBlock = {
  readonly height: Height;
  readonly blockHash: Hash;
  readonly block: Uint8Array;
  readonly certificate: Uint8Array;
};

/** The newest block and the state after it. */
export type StoredHead = {
  readonly height: Height;
  readonly blockHash: Hash;
  readonly state: Uint8Array;
};

/** The state after a stored block. That block and its certificate prove it. */
export type StoredSnapshot = {
  readonly height: Height;
  readonly blockHash: Hash;
  readonly state: Uint8Array;
};

/** A membership history entry, which proves the roster change in the block at this height. */
export type StoredChange = { readonly height: Height; readonly entry: Uint8Array };

/** Older blocks that lead up to the first block of the stored chain. */
export type StoredPast = {
  /** Consecutive blocks, the last of which is the current base. */
  readonly blocks: readonly StoredBlock[];
  /** The state after the first of these blocks, or null if they start directly after the genesis. */
  readonly snapshot: StoredSnapshot | null;
  readonly changes: readonly StoredChange[];
};

/** The ledger of one gateway. */
export interface LedgerStore {
  /**
   * The height up to which the chain has been verified from its base, or 0 if nothing is known. It follows
   * the head as long as only commits extend a verified chain. After a power cut, it is at least the height of
   * that chain's newest snapshot.
   */
  readonly verified: Height;
  /** The height that the recurring audit has reached, or 0 before a pass. */
  readonly audited: Height;
  /** How many blocks were read since the store was opened. */
  readonly blocksRead: number;
  /**
   * The height of the chain's first stored block, whose parent is not stored. It is 0 if the chain starts
   * with the genesis.
   */
  readonly base: Height;
  /**
   * The protocol version that a release must support to read this ledger, or 0 if every release can read it.
   */
  readonly rules: number;
  /**
   * Durably raises {@link rules}, and never lowers it. Any value from 1 on gives the ledger a newer format
   * than the first, so do not call this while an update may still be rolled back.
   *
   * @throws StoreError `STORE_WRITE`
   */
  requireProtocolVersion(rules: number): Promise<void>;
  /**
   * Returns the head, or null if the ledger is empty.
   *
   * @throws StoreError `STORE_DAMAGED`
   */
  head(): Promise<StoredHead | null>;
  /**
   * Returns the block at a height, or null.
   *
   * @throws StoreError, with the code `LEDGER_DAMAGED` if a block between the base and the head is missing
   */
  block(height: Height): Promise<StoredBlock | null>;
  /**
   * Reads up to `count` consecutive blocks, which is cheaper than reading them one by one. The result ends
   * where {@link block} would return null.
   *
   * @param isScan true for a long run that is read only once; this takes a few ms longer, but nothing stays
   *   resident in memory
   * @throws StoreError in the same cases as {@link block}
   */
  blocks(first: Height, count: number, isScan?: boolean): Promise<readonly StoredBlock[]>;
  /**
   * Returns the height of the block with this hash, or null.
   *
   * @throws StoreError
   */
  heightOf(blockHash: Hash): Promise<Height | null>;
  /**
   * Makes a block the head. The block, certificate, state, indexes and history entry are written in one
   * atomic batch that survives a power cut. At every `SNAPSHOT_EVERY`th height, the state is also stored as a
   * snapshot.
   *
   * @param block the next block, which the caller has verified
   * @param state the state after the block
   * @param entry the membership history entry, if the block changes the roster
   * @throws StoreError `STORE_NOT_NEXT` if the block's height is not head + 1, `STORE_WRITE`
   */
  commit(block: StoredBlock, state: Uint8Array, entry?: Uint8Array | null): Promise<void>;
  /** Returns the heights of the snapshots, newest first. */
  snapshotHeights(): readonly Height[];
  /**
   * Returns the snapshot at a height, or null.
   *
   * @throws StoreError
   */
  snapshot(height: Height): Promise<StoredSnapshot | null>;
  /**
   * Returns the first membership history entry above a height, or null.
   *
   * @throws StoreError
   */
  changeAbove(height: Height): Promise<StoredChange | null>;
  /**
   * Makes a block whose parent is not stored the head, so that the chain starts with it from now on. Lower
   * blocks and their snapshots stay readable until they are pruned, but they are not part of the chain.
   *
   * @param block a block above the head
   * @param state the state after the block, which is stored as a snapshot
   * @param changes the membership history entries after the old head, up to and including this block's
   * @throws StoreError `STORE_NOT_NEXT` if the block is not above the head, `STORE_WRITE`
   */
  adopt(block: StoredBlock, state: Uint8Array, changes: readonly StoredChange[]): Promise<void>;
  /**
   * Returns the height of the lowest stored block above `height`, whether or not it is part of the chain, or
   * null.
   *
   * @throws StoreError
   */
  blockAbove(height: Height): Promise<Height | null>;
  /**
   * Deletes all blocks and snapshots below a block in one atomic batch, and frees their space. The membership
   * history is kept. If the chain started lower, it now starts with this block. The format is raised as by
   * {@link requireProtocolVersion}.
   *
   * @param height the height of a stored block
   * @param state the state after that block, which is stored as a snapshot; required if the block is above
   *   the base
   * @throws StoreError `STORE_NOT_NEXT` if the block or a required state is missing, `STORE_WRITE`
   */
  dropBelow(height: Height, state: Uint8Array | null): Promise<void>;
  /**
   * Atomically replaces the bytes of the ledger's only block and of the state after it, and erases the old ones.
   *
   * @throws StoreError `STORE_NOT_NEXT` unless the block is both the base and the head, `STORE_WRITE`
   */
  replaceOnlyBlock(block: StoredBlock, state: Uint8Array): Promise<void>;
  /**
   * Atomically extends the chain with older blocks. Does nothing if the base has changed in the meantime.
   *
   * @throws StoreError
   */
  prepend(past: StoredPast): Promise<void>;
  /** Returns the ledger's size on disk. */
  sizeBytes(): Promise<number>;
  /**
   * Durably records that the chain has been verified from its base. It never lowers {@link verified}.
   *
   * @param upTo the last verified block; the default is the head
   * @throws StoreError
   */
  markVerified(upTo?: Height): Promise<void>;
  /** Sets {@link audited}, which becomes durable with the next commit or {@link markVerified}. */
  noteAudited(height: Height): void;
  /**
   * Records that the agent has started on this ledger, so that a later crash does not count as a failed
   * start.
   *
   * @param onDamage called if a background check finds that the ledger is damaged
   */
  noteStarted(onDamage: (error: unknown) => void): Promise<void>;
  close(): Promise<void>;
}
