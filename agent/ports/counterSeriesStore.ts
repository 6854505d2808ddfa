/** Stores across restarts where a continuous series of a meter's registers began. */
export interface CounterSeriesStore {
  /** Returns the last stored bytes, or null if there are none or they cannot be read. */
  load(): Promise<Uint8Array | null>;
  keep(bytes: Uint8Array): Promise<void>;
}
