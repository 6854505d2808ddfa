/** Stores the final settlement's result for each block with late energy. It handles only bytes. */

/** The stored results of one gateway, by name. */
export interface DifferenceStore {
  /** Returns the names of all entries. */
  names(): Promise<readonly string[]>;
  /** Returns an entry, or null if it is missing or damaged. The caller then computes it from the blocks. */
  read(name: string): Uint8Array | null;
  /**
   * Stores an entry. It is complete and durable when the promise resolves.
   *
   * @throws TotalsError `TOTALS_WRITE`
   */
  keep(name: string, content: Uint8Array): Promise<void>;
  /**
   * Removes an entry if it exists.
   *
   * @throws TotalsError `TOTALS_WRITE`
   */
  remove(name: string): Promise<void>;
}
