/**
 * Wraps LevelDB for the ledger. Every value has a checksum, every batch is synced, and every failure becomes
 * a StoreError.
 */

import { Level } from "level";
import { Turns } from "../../base/turns.ts";
import type { Height } from "../../core/units.ts";
import type { StoredBlock } from "../../ports/ledgerStore.ts";
import { verifiedValue } from "./checksummedValue.ts";
import type { KeyRange } from "./keySpace.ts";
import {
  blockKey,
  certificateKey,
  HEAD_KEY,
  heightOfHashKey,
  heightOfKey,
  rangeFrom,
  rangesBelow,
  snapshotKey,
  VERIFIED_KEY,
} from "./keySpace.ts";
import { LedgerTail } from "./ledgerTail.ts";
import { openFault, readFault, writeFault } from "./levelFault.ts";
import { createDatabase } from "./newDatabase.ts";
import type { Change, Put } from "./storeChanges.ts";
import { operationOf } from "./storeChanges.ts";
import { blockOf } from "./storedValues.ts";
import { QUARANTINE_FIX, StoreError } from "./storeError.ts";
import { withScanCopy } from "./tableCopies.ts";

/**
 * By default, LevelDB would cache 8 MiB of data that the startup reads only once, and buffer 4 MiB, or two
 * weeks, of new blocks.
 */
const BUFFERS = { cacheSize: 262_144, writeBufferSize: 1_048_576 } as const;
/** LevelDB maps each open table into memory. This is its lowest setting, which keeps 64 tables open. */
export const MAX_OPEN_FILES = 74;
/** A range is fetched from LevelDB's thread in chunks of this size. */
const RANGE_PIECE_BYTES = 262_144;
const ENCODING = { keyEncoding: "view", valueEncoding: "view" } as const;

/** The types of `level` omit methods that exist only in LevelDB and not in browsers. */
type Database = Level<Uint8Array, Uint8Array> & {
  compactRange(start: Uint8Array, end: Uint8Array): Promise<void>;
};

/**
 * Opens the database in `directory`, and creates it if there is none. The directory must exist.
 *
 * @throws StoreError
 */
export async function openDatabase(directory: string): Promise<ChecksummedDatabase> {
  await createDatabase(directory);

  // The constructor starts opening the database.
  const database = new Level<Uint8Array, Uint8Array>(directory, {
    ...ENCODING,
    ...BUFFERS,
    maxOpenFiles: MAX_OPEN_FILES,
  }) as Database;
  await database.open().catch((cause: unknown) => {
    throw openFault(directory, cause);
  });

  // The newest blocks may be only in the tail, so nothing may read the database before the tail is recovered.
  const checksummed = new ChecksummedDatabase(directory, database);
  await checksummed.recoverTail().catch(async (error: unknown) => {
    await database.close();
    throw error;
  });
  return checksummed;
}

/** One open database. The `what` and `at` parameters of its methods identify a value in error messages. */
export class ChecksummedDatabase {
  readonly #directory: string;
  readonly #database: Database;
  readonly #tail: LedgerTail;
  readonly #turns = new Turns();
  #closed: Promise<void> | null = null;
  #writeError: StoreError | null = null;
  #blocksRead = 0;

  constructor(directory: string, database: Database) {
    this.#directory = directory;
    this.#database = database;
    this.#tail = new LedgerTail(directory);
  }

  get blocksRead(): number {
    return this.#blocksRead;
  }

  /** Moves the blocks of a leftover tail into the database. {@link openDatabase} calls it once. */
  async recoverTail(): Promise<void> {
    const head = (await this.read(HEAD_KEY, "head")) ?? new Uint8Array();
    const isValid = await this.#tail.recover(head).catch((cause: unknown) => {
      throw new StoreError("STORE_READ", { directory: this.#directory, what: "newest blocks" }, cause);
    });
    if (!isValid) throw this.damaged("newest blocks", "the bytes have changed since they were stored");
    await this.#writing(() => this.#endTail([]));
  }

  /**
   * Reads a block and its certificate in one operation, because a commit between two reads would look like
   * damage.
   */
  async block(at: Height): Promise<StoredBlock | null> {
    this.#blocksRead += 1;
    const keys = [blockKey(at), certificateKey(at)] as const;
    const [newBlock, newCertificate] = keys.map((key) => this.#tail.valueAt(key));
    if (newBlock && newCertificate) return blockOf(at, newBlock, newCertificate);

    const checksummed = await this.#database.getMany([...keys]).catch((cause: unknown) => {
      throw this.#readError(cause, "block", at);
    });
    const block = this.#open(keys[0], checksummed[0], "block", at);
    const certificate = this.#open(keys[1], checksummed[1], "certificate", at);

    if (block === null && certificate === null) return null;
    if (block === null) throw this.damaged("block", "missing", at);
    if (certificate === null) throw this.damaged("certificate", "missing", at);
    const stored = blockOf(at, block, certificate);
    if (stored === null) throw this.damaged("certificate", "belongs to another block", at);
    return stored;
  }

  /**
   * Returns the complete blocks among `count` heights, starting at `first`. Call {@link block} to find out
   * what is wrong with the others.
   */
  async blocksFrom(first: Height, count: number): Promise<ReadonlyMap<number, StoredBlock>> {
    const blocks = await this.values(rangeFrom(blockKey, first, count), "block", count);
    const certificates = await this.values(rangeFrom(certificateKey, first, count), "certificate", count);
    const found = new Map<number, StoredBlock>();
    for (const [at, block] of blocks) {
      const certificate = certificates.get(at);
      const stored = certificate === undefined ? null : blockOf(at, block, certificate);
      if (stored !== null) found.set(at, stored);
    }
    this.#blocksRead += found.size;
    return found;
  }

  /**
   * Like {@link blocksFrom}, but leaves no table mapped in memory. LevelDB unmaps a table only when it closes
   * it, so this reads a copy and closes that. If reading the copy fails, the database itself is read.
   */
  async scanBlocksFrom(first: Height, count: number): Promise<ReadonlyMap<number, StoredBlock>> {
    const found = await withScanCopy(this.#directory, async (path) => {
      const copy = new Level(path, { ...ENCODING, ...BUFFERS, createIfMissing: false }) as Database;
      await copy.open();
      return new ChecksummedDatabase(path, copy).blocksFrom(first, count).finally(() => copy.close());
    }).catch(() => null);
    if (found === null || found.size < count) return this.blocksFrom(first, count);
    this.#blocksRead += found.size;
    return found;
  }

  /**
   * Returns the lowest `limit` values of a range, ordered by height. LevelDB rewrites a table once about a
   * hundred lookups have missed in it, which wears the SD card. A range read hardly counts towards that
   * limit.
   *
   * @source LevelDB 1.20, db/version_set.cc, Version::UpdateStats and Version::RecordReadSample
   */
  async values(range: KeyRange, what: string, limit: number): Promise<ReadonlyMap<Height, Uint8Array>> {
    const newer = this.#tail.putsIn(range).map(([key, value]) => [heightOfKey(key), value] as const);
    const entries = await this.#entries(range, limit).catch((cause: unknown) => {
      throw this.#readError(cause, what);
    });
    const older = entries.map(
      ({ at, key, checksummed }) => [at, this.#verified(key, checksummed, what, at)] as const,
    );
    return new Map(
      [...new Map([...older, ...newer])].sort(([left], [right]) => left - right).slice(0, limit),
    );
  }

  /**
   * An iterator keeps its last chunk in native memory until V8 collects it, even when it is closed, and V8 does
   * not know that size. The last request therefore asks for one entry too many, which replaces that chunk.
   *
   * @source classic-level 3.0.0, binding.cc, Iterator::ReadMany
   */
  async #entries(range: KeyRange, limit: number) {
    const iterator = this.#database.iterator({ ...range, highWaterMarkBytes: RANGE_PIECE_BYTES });
    const entries: { at: Height; key: Uint8Array; checksummed: Uint8Array }[] = [];
    try {
      for (;;) {
        const chunk = await iterator.nextv(Math.max(1, limit - entries.length));
        if (chunk.length === 0 || entries.length >= limit) return entries;
        for (const [key, checksummed] of chunk) entries.push({ at: heightOfKey(key), key, checksummed });
      }
    } finally {
      await iterator.close();
    }
  }

  /** Returns the changes that delete every block and snapshot below a height. */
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

  /**
   * Erases the deleted and replaced values below a height from the files, and the earlier values of the head. LevelDB
   * keeps them until it compacts their range, and the tail until it is full.
   */
  async eraseOldValues(below: Height): Promise<void> {
    await this.#writing(() => this.#endTail([]));

    for (const { gte, lt } of [{ gte: HEAD_KEY, lt: VERIFIED_KEY }, ...Object.values(rangesBelow(below))])
      await this.#database.compactRange(gte, lt).catch((cause: unknown) => {
        throw writeFault(this.#directory, cause);
      });
  }

  /** Throws the StoreError `STORE_WRITE` of an earlier failed write, if there was one. */
  refuseAfterFailure(): void {
    if (this.#writeError !== null) throw this.#writeError;
  }

  /**
   * Moves the tail into the database, where every release can read it, and closes the database. If that write
   * fails, the blocks stay in the tail.
   */
  close(): Promise<void> {
    this.#closed ??= this.#writing(() => this.#endTail([]))
      .catch(() => this.#tail.close().catch(() => {}))
      .then(() => this.#database.close());
    return this.#closed;
  }

  async read(key: Uint8Array, what: string, at?: Height): Promise<Uint8Array | null> {
    const newer = this.#tail.valueAt(key);
    if (newer !== undefined) return newer;
    const checksummed = await this.#database.get(key).catch((cause: unknown) => {
      throw this.#readError(cause, what, at);
    });
    return this.#open(key, checksummed, what, at);
  }

  #open(key: Uint8Array, checksummed: Uint8Array | undefined, what: string, at?: Height): Uint8Array | null {
    return checksummed === undefined ? null : this.#verified(key, checksummed, what, at);
  }

  #verified(key: Uint8Array, checksummed: Uint8Array, what: string, at?: Height): Uint8Array {
    // The database returns Node.js buffers, whose `slice` shares memory, but the port promises plain byte
    // arrays.
    const bytes = new Uint8Array(checksummed.buffer, checksummed.byteOffset, checksummed.byteLength);
    const value = verifiedValue(key, bytes);
    if (value === null) throw this.damaged(what, "the bytes have changed since they were stored", at);
    return value;
  }

  /** Returns the heights of the keys in a range, lowest first unless `reverse` is set. */
  async heights(range: KeyRange, order: { limit?: number; reverse?: boolean }): Promise<readonly Height[]> {
    const heights = new Set(this.#tail.putsIn(range).map(([key]) => heightOfKey(key)));
    try {
      for await (const key of this.#database.keys({ ...range, ...order })) heights.add(heightOfKey(key));
      return [...heights]
        .sort((left, right) => (order.reverse ? right - left : left - right))
        .slice(0, order.limit);
    } catch (cause) {
      throw this.#readError(cause, "heights");
    }
  }

  write(changes: readonly Change[]): Promise<void> {
    return this.#writing(() => this.#batch(changes));
  }

  /**
   * Writes as durably as {@link write}, but with less wear on the SD card. Until the next close, only
   * releases that support the tail can read these entries.
   */
  async writeToTail([head, ...puts]: readonly [head: Put, ...Put[]]): Promise<void> {
    const before = await this.read(HEAD_KEY, "head");
    await this.#writing(async () => {
      const isKept = before !== null && (await this.#tail.append(before, head[1], puts));
      if (!isKept) await this.#endTail([head, ...puts]);
    });
  }

  async #endTail(changes: readonly Change[]): Promise<void> {
    await this.#batch(changes);
    await this.#tail.close();
  }

  /** Writes one synced batch. It starts with the tail's entries, so that the database never has a gap. */
  async #batch(changes: readonly Change[]): Promise<void> {
    await this.#database.batch([...this.#tail.puts, ...changes].map(operationOf), { sync: true });
    this.#tail.forget();
  }

  /**
   * Runs one write at a time. After a failed write the state of the disk is unknown, so all later writes are
   * refused.
   */
  async #writing(write: () => Promise<void>): Promise<void> {
    if (this.#closed !== null) throw new StoreError("STORE_CLOSED", { directory: this.#directory });
    await this.#turns.take(async () => {
      this.refuseAfterFailure();
      await write().catch((cause: unknown) => {
        this.#writeError = writeFault(this.#directory, cause);
        throw this.#writeError;
      });
    });
  }

  #readError(cause: unknown, what: string, at?: Height): StoreError {
    return readFault(this.#directory, what, cause) ?? this.damaged(what, "unreadable", at, cause);
  }

  damaged(what: string, reason: string, at?: Height, cause?: unknown): StoreError {
    const detail = { directory: this.#directory, what, height: at ?? null, reason, fix: QUARANTINE_FIX };
    return new StoreError("STORE_DAMAGED", detail, cause);
  }
}
