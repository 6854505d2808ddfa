/** The file system that holds the ledger and the journals. */

/** The state of the file system. */
export type DiskStatus = {
  /** Bytes that the agent's user may still write. */
  readonly freeBytes: number;
  /** False if it is mounted read-only, or has become read-only after errors. */
  readonly isWritable: boolean;
};

/** Checks one file system and frees space on it. */
export interface DiskSpace {
  /** Returns the current state. File system errors are passed on. */
  status(): Promise<DiskStatus>;
  /**
   * Empties the damaged ledgers that were moved aside. The current ledger must have replaced them.
   *
   * @returns the number of bytes freed
   */
  freeUpSpace(): Promise<number>;
  /** Empties the ledgers, and deletes the vote journal, that were moved aside as damaged before a time. */
  eraseDamagedBefore?(beforeMs: number): Promise<void>;
}
