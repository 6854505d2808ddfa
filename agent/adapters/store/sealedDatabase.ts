/** LevelDB as the ledger uses it: every value sealed, every batch synced, every failure told as a StoreError. */
import type { Level } from "level";
import type { Height } from "../../core/units.ts";
import type { KeyRange } from "./keySpace.ts";
import { blockKey, certificateKey, heightOfKey } from "./keySpace.ts";
import { readFault, writeFault } from "./levelFault.ts";
import { openValue } from "./sealedValue.ts";
import type { Change } from "./storeChanges.ts";
import { operationOf } from "./storeChanges.ts";
import { QUARANTINE_FIX, StoreError } from "./storeError.ts";

/** LevelDB with bytes for keys and values. */
export type Database = Level<Uint8Array, Uint8Array>;

/** One open database. `what` and `at` name a value in the failure that it causes. */
export class SealedDatabase {
  readonly #directory: string;
  readonly #database: Database;
  #writeError: StoreError | null = null;

  constructor(directory: string, database: Database) {
    this.#directory = directory;
    this.#database = database;
  }

  /** Block and certificate as of one moment: a commit between two reads would look like damage. */
  async readCertified(at: Height): Promise<readonly [Uint8Array | null, Uint8Array | null]> {
    const keys = [blockKey(at), certificateKey(at)] as const;
    const sealed = await this.#database.getMany([...keys]).catch((cause: unknown) => {
      throw this.#readError(cause, "block", at);
    });
    return [this.#open(keys[0], sealed[0], "block", at), this.#open(keys[1], sealed[1], "certificate", at)];
  }

  /** @throws StoreError `STORE_WRITE` of the write that failed, if one did */
  refuseAfterFailure(): void {
    if (this.#writeError !== null) throw this.#writeError;
  }

  close(): Promise<void> {
    return this.#database.close();
  }

  async read(key: Uint8Array, what: string, at?: Height): Promise<Uint8Array | null> {
    const sealed = await this.#database.get(key).catch((cause: unknown) => {
      throw this.#readError(cause, what, at);
    });
    return this.#open(key, sealed, what, at);
  }

  #open(key: Uint8Array, sealed: Uint8Array | undefined, what: string, at?: Height): Uint8Array | null {
    if (sealed === undefined) return null;
    // The database hands out Node buffers, whose slice shares memory; the port promises plain bytes.
    const bytes = new Uint8Array(sealed.buffer, sealed.byteOffset, sealed.byteLength);
    const value = openValue(key, bytes);
    if (value === null) throw this.damaged(what, "bytes changed since they were stored", at);
    return value;
  }

  /** @returns heights of the keys in that range, lowest first unless reversed */
  async heights(range: KeyRange, order: { limit?: number; reverse?: boolean }): Promise<readonly Height[]> {
    const heights: Height[] = [];
    try {
      for await (const key of this.#database.keys({ ...range, ...order })) heights.push(heightOfKey(key));
      return heights;
    } catch (cause) {
      throw this.#readError(cause, "heights");
    }
  }

  /** A failed write leaves unknown what is on the disk, so nothing is written after it. */
  async write(changes: readonly Change[]): Promise<void> {
    this.refuseAfterFailure();
    try {
      await this.#database.batch(changes.map(operationOf), { sync: true });
    } catch (cause) {
      const fault = writeFault(this.#directory, cause);
      if (fault.code === "STORE_WRITE") this.#writeError = fault;
      throw fault;
    }
  }

  #readError(cause: unknown, what: string, at?: Height): StoreError {
    return readFault(this.#directory, what, cause) ?? this.damaged(what, "unreadable", at, cause);
  }

  damaged(what: string, reason: string, at?: Height, cause?: unknown): StoreError {
    const detail = { directory: this.#directory, what, height: at ?? null, reason, fix: QUARANTINE_FIX };
    return new StoreError("STORE_DAMAGED", detail, cause);
  }
}
