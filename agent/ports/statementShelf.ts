/** The household's own part of the blocks that the ledger has dropped. Bytes only: see core/ledger/reports/volume. */

/** Blocks `first` to `last`, and the intervals `[from, to)` that they settled. */
export type VolumeSpan = {
  readonly first: number;
  readonly last: number;
  readonly from: number;
  readonly to: number;
};

/** The volumes of one gateway. They lie beside its ledger, and outlive one that is set aside. */
export interface StatementShelf {
  /** @returns what there is, by first block and then the longer first @throws StoreError `STATEMENTS_READ` */
  spans(): Promise<readonly VolumeSpan[]>;
  /** @returns the longest volume that begins with that block, or null @throws StoreError `STATEMENTS_READ`, `STATEMENTS_DAMAGED` */
  volume(first: number): Promise<Uint8Array | null>;
  /** Keeps a volume, whole and durable when it returns. @throws StoreError `STATEMENTS_WRITE` */
  keep(span: VolumeSpan, volume: Uint8Array): Promise<void>;
  /** @returns what all of them take on the disk */
  sizeBytes(): Promise<number>;
}
