/** LevelDB as the ledger uses it: every value sealed, every batch synced, every failure told as a StoreError. */
import { Level } from "level";
import type { Height } from "../../core/units.ts";
import type { StoredBlock } from "../../ports/ledgerStore.ts";
import type { KeyRange } from "./keySpace.ts";
import {
  blockKey,
  certificateKey,
  heightOfHashKey,
  heightOfKey,
  rangesBelow,
  snapshotKey,
} from "./keySpace.ts";
import { openFault, readFault, writeFault } from "./levelFault.ts";
import { makeDatabase } from "./newDatabase.ts";
import { openValue } from "./sealedValue.ts";
import type { Change } from "./storeChanges.ts";
import { operationOf } from "./storeChanges.ts";
import { blockOf } from "./storedValues.ts";
import { QUARANTINE_FIX, StoreError } from "./storeError.ts";

const ENCODING = { keyEncoding: "view", valueEncoding: "view" } as const;

/** The types of `level` leave out what only its LevelDB has, and browsers lack. */
type Database = Level<Uint8Array, Uint8Array> & {
  compactRange(start: Uint8Array, end: Uint8Array): Promise<void>;
};

/** @param directory of the ledger; exists @returns its database, made when there is none @throws StoreError */
export async function openDatabase(directory: string): Promise<SealedDatabase> {
  await makeDatabase(directory);
  // It begins to open by itself as soon as it is made.
  const database = new Level<Uint8Array, Uint8Array>(directory, ENCODING) as Database;
  await database.open().catch((cause: unknown) => {
    throw openFault(directory, cause);
  });
  return new SealedDatabase(directory, database);
}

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
  async block(at: Height): Promise<StoredBlock | null> {
    const keys = [blockKey(at), certificateKey(at)] as const;
    const sealed = await this.#database.getMany([...keys]).catch((cause: unknown) => {
      throw this.#readError(cause, "block", at);
    });
    const block = this.#open(keys[0], sealed[0], "block", at);
    const certificate = this.#open(keys[1], sealed[1], "certificate", at);
    if (block === null && certificate === null) return null;
    if (block === null) throw this.damaged("block", "missing", at);
    if (certificate === null) throw this.damaged("certificate", "missing", at);
    const stored = blockOf(at, block, certificate);
    if (stored === null) throw this.damaged("certificate", "of another block", at);
    return stored;
  }

  /** @returns what takes away every block and snapshot below that height */
  async removalsBelow(at: Height): Promise<Change[]> {
    const { blocks, snapshots } = rangesBelow(at);
    const keys = (await this.heights(snapshots, {})).map(snapshotKey);
    for (const below of await this.heights(blocks, {})) {
      const stored = await this.block(below);
      if (stored !== null)
        keys.push(blockKey(below), certificateKey(below), heightOfHashKey(stored.blockHash));
    }
    return keys.map((key) => [key, null]);
  }

  /** A removal only adds a note; the space comes back when the tables that hold those keys are written anew. */
  async compact({ gte, lt }: KeyRange): Promise<void> {
    await this.#database.compactRange(gte, lt).catch((cause: unknown) => {
      throw writeFault(this.#directory, cause);
    });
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
