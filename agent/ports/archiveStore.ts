/**
 * Stores the household's own part of the blocks that the ledger has pruned. It handles only bytes, whose
 * format core/ledger/reports/archive defines.
 */

/** The blocks `first` to `last`, and the intervals `[from, to)` that they settled. */
export type ArchiveRange = {
  readonly first: number;
  readonly last: number;
  readonly from: number;
  readonly to: number;
};

/**
 * The statement archives of one gateway. They are stored next to the ledger, and are kept if it is moved
 * aside.
 */
export interface ArchiveStore {
  /**
   * Returns the ranges of all archives, sorted by first block and then with the longer range first.
   *
   * @throws StoreError `STATEMENTS_READ`
   */
  ranges(): Promise<readonly ArchiveRange[]>;
  /**
   * Returns the longest archive that starts with the block `first`, or the one that ends with `last`, or null.
   *
   * @throws StoreError `STATEMENTS_READ`, `STATEMENTS_DAMAGED`
   */
  archive(first: number, last?: number): Promise<Uint8Array | null>;
  /**
   * Stores an archive, or atomically replaces the one with this range. It is complete and durable when the promise resolves.
   *
   * @throws StoreError `STATEMENTS_WRITE`
   */
  keep(range: ArchiveRange, archive: Uint8Array): Promise<void>;
  /** Returns the total size of the archives on disk. */
  sizeBytes(): Promise<number>;
}
