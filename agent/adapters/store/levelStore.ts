/**
 * Stores the ledger in LevelDB. Each block is stored atomically and synced, and every value has a checksum.
 */

import { Turns } from "../../base/turns.ts";
import type { Hash } from "../../core/hash.ts";
import { isSnapshotHeight } from "../../core/ledger/chain/snapshotPlan.ts";
import { type Height, height } from "../../core/units.ts";
import type {
  LedgerStore,
  StoredBlock,
  StoredChange,
  StoredHead,
  StoredPast,
  StoredSnapshot,
} from "../../ports/ledgerStore.ts";
import type { StartProgress } from "../../ports/startProgress.ts";
import { type ChecksummedDatabase, openDatabase } from "./checksummedDatabase.ts";
import {
  BASE_KEY,
  blocksAbove,
  changesAbove,
  decodeHeight,
  FORMAT_KEY,
  heightOfHashKey,
  rangeFrom,
  snapshotKey,
} from "./keySpace.ts";
import { type LedgerEnds, readEnds, readHead } from "./ledgerEnds.ts";
import {
  encodeFormat,
  type LedgerFormat,
  NEWEST_FORMAT,
  refuseNewerLedger,
  writeFormatFile,
} from "./ledgerFormat.ts";
import type { LedgerMarks } from "./ledgerMarks.ts";
import { type CrashWatch, clearOpening, startCrashWatch } from "./openingMark.ts";
import {
  adoptionChanges,
  blockChanges,
  pastChanges,
  placeOf,
  rosterHistoryChange,
  snapshotChange,
} from "./storeChanges.ts";
import { directoryBytes, prepareDirectory } from "./storeDirectory.ts";
import { snapshotOf } from "./storedValues.ts";
import { StoreError } from "./storeError.ts";

/**
 * Opens or creates a gateway's ledger, and locks it against other processes.
 *
 * @param directory created if it does not exist
 * @param mayUseTail called for each block; it must return false while an update could be rolled back
 *   automatically to a release without the ledger tail
 * @param progress receives progress reports if the agent's startup opens the store
 * @throws StoreError `STORE_LOCKED`, `STORE_DAMAGED`, `STORE_FORMAT`, `STORE_READ`, `STORE_WRITE`
 */
export async function openStore(
  directory: string,
  mayUseTail = async () => true,
  progress?: StartProgress,
): Promise<LedgerStore> {
  // LevelDB writes to a database when it opens it, so a newer release's ledger is refused before that.
  await refuseNewerLedger(directory);
  await prepareDirectory(directory);
  const watch = await startCrashWatch(directory, progress);

  let database: ChecksummedDatabase | null = null;
  try {
    database = await openDatabase(directory);
    return new LevelStore(directory, database, watch, mayUseTail, await readEnds(directory, database));
  } catch (error) {
    await database?.close();
    // This process did not crash, so the attempt must not count towards the crashes.
    await clearOpening(directory);
    throw error;
  }
}

class LevelStore implements LedgerStore {
  readonly #directory: string;
  readonly #database: ChecksummedDatabase;
  readonly #mayUseTail: () => Promise<boolean>;
  /** Serialises writes that depend on the result of the previous one. */
  readonly #turns = new Turns();
  readonly #watch: CrashWatch;
  readonly #marks: LedgerMarks;
  #headHeight: Height;
  #base: Height;
  #snapshots: readonly Height[];
  #format: LedgerFormat;
  #isCommitting = false;

  constructor(
    directory: string,
    database: ChecksummedDatabase,
    watch: CrashWatch,
    mayUseTail: () => Promise<boolean>,
    ends: LedgerEnds,
  ) {
    this.#directory = directory;
    this.#database = database;
    this.#watch = watch;
    this.#mayUseTail = mayUseTail;
    this.#marks = ends.marks;
    this.#headHeight = ends.headHeight;
    this.#base = ends.base;
    this.#snapshots = ends.snapshots;
    this.#format = ends.format;
  }

  get verified(): Height {
    return this.#marks.verified;
  }

  get audited(): Height {
    return this.#marks.audited;
  }

  get blocksRead(): number {
    return this.#database.blocksRead;
  }

  get base(): Height {
    return this.#base;
  }

  get rules(): number {
    return this.#format.rules;
  }

  head(): Promise<StoredHead | null> {
    return readHead(this.#database);
  }

  async block(at: Height): Promise<StoredBlock | null> {
    this.#watch.refuseIfDamaged();
    const wasInChain = this.#isInChain(at);
    const stored = await this.#database.block(at);
    // Either end of the chain may move during the read.
    if (stored === null && wasInChain && this.#isInChain(at))
      throw new StoreError("LEDGER_DAMAGED", { height: at, reason: "BLOCK_MISSING" });
    return stored;
  }

  async blocks(first: Height, count: number, isScan = false): Promise<readonly StoredBlock[]> {
    this.#watch.refuseIfDamaged();
    const found = await this.#database[isScan ? "scanBlocksFrom" : "blocksFrom"](first, count);
    const blocks: StoredBlock[] = [];
    while (blocks.length < count) {
      const at = height(first + blocks.length);
      const stored = found.get(at) ?? (await this.block(at));
      if (stored === null) break;
      blocks.push(stored);
    }
    return blocks;
  }

  async heightOf(blockHash: Hash): Promise<Height | null> {
    const value = await this.#database.read(heightOfHashKey(blockHash), "height of hash");
    return value === null ? null : decodeHeight(value);
  }

  snapshotHeights(): readonly Height[] {
    return this.#snapshots;
  }

  async snapshot(at: Height): Promise<StoredSnapshot | null> {
    const [value] = (await this.#database.values(rangeFrom(snapshotKey, at, 1), "snapshot", 1)).values();
    return value === undefined ? null : snapshotOf(at, value);
  }

  async changeAbove(at: Height): Promise<StoredChange | null> {
    const [found] = await this.#database.values(changesAbove(at), "change", 1);
    return found === undefined ? null : { height: found[0], entry: found[1].slice() };
  }

  async commit(block: StoredBlock, state: Uint8Array, entry: Uint8Array | null = null): Promise<void> {
    await this.#advance(block, block.height === this.#headHeight + 1, async () => {
      const isKept = isSnapshotHeight(block.height);
      const marks = this.#marks.dueWith(block);

      // One batch holds the block and everything that follows from it, so a power cut leaves all of it or
      // nothing.
      const puts = [
        ...blockChanges(block, state),
        ...(entry === null ? [] : [rosterHistoryChange({ height: block.height, entry })]),
        ...(isKept ? [snapshotChange(block, state)] : []),
        ...marks.puts,
      ] as const;
      await ((await this.#mayUseTail()) ? this.#database.writeToTail(puts) : this.#database.write(puts));

      marks.onWritten();
      if (isKept) this.#noteSnapshot(block.height);
    });
  }

  async adopt(block: StoredBlock, state: Uint8Array, changes: readonly StoredChange[]): Promise<void> {
    const batch = adoptionChanges(block, state, changes);
    await this.#advance(block, block.height > this.#headHeight, () =>
      this.#turns.take(async () => {
        await this.#database.write(batch);
        this.#base = block.height;
        this.#noteSnapshot(block.height);
      }),
    );
  }

  async blockAbove(at: Height): Promise<Height | null> {
    const [found = null] = await this.#database.heights(blocksAbove(at), { limit: 1 });
    return found;
  }

  async dropBelow(at: Height, state: Uint8Array | null): Promise<void> {
    await this.#turns.take(async () => {
      const first = await this.#database.block(at);
      const isBase = at > this.#base;
      if (first === null || (isBase && state === null))
        throw new StoreError("STORE_NOT_NEXT", { height: at, headHeight: this.#headHeight });

      const batch = await this.#database.removalsBelow(at);
      if (state !== null) batch.push(snapshotChange(first, state));
      if (isBase) batch.push([BASE_KEY, placeOf(first)]);
      await this.#raiseFormat(this.rules);

      // Raise the base before deleting the blocks, so that a reader that misses a block sees that the chain
      // starts above it.
      if (isBase) this.#base = at;
      await this.#database.write(batch);

      this.#snapshots = this.#snapshots.filter((kept) => kept >= at);
      if (state !== null) this.#noteSnapshot(at);
    });

    await this.#database.eraseOldValues(at);
  }

  async replaceOnlyBlock(block: StoredBlock, state: Uint8Array): Promise<void> {
    await this.#turns.take(async () => {
      if (block.height !== this.#base || block.height !== this.#headHeight)
        throw new StoreError("STORE_NOT_NEXT", { height: block.height, headHeight: this.#headHeight });
      await this.#database.write(adoptionChanges(block, state, []));
    });

    await this.#database.eraseOldValues(height(block.height + 1));
  }

  prepend(past: StoredPast): Promise<void> {
    const { blocks, snapshot } = past;
    return this.#turns.take(async () => {
      if (blocks.at(-1)?.height !== this.#base) return;
      await this.#database.write(pastChanges(past));
      this.#base = snapshot?.height ?? height(0);
      if (snapshot !== null) this.#noteSnapshot(snapshot.height);
    });
  }

  sizeBytes(): Promise<number> {
    return directoryBytes(this.#directory);
  }

  async requireProtocolVersion(rules: number): Promise<void> {
    if (rules > this.rules) await this.#turns.take(() => this.#raiseFormat(rules));
  }

  async markVerified(upTo: Height = this.#headHeight): Promise<void> {
    if (!this.#isInChain(upTo)) return;
    this.#marks.noteVerified(upTo);
    const block = await this.block(upTo);
    if (block !== null) await this.#marks.write(this.#database, block);
  }

  noteAudited(at: Height): void {
    this.#marks.noteAudited(at);
  }

  noteStarted(onDamage: (error: unknown) => void): Promise<void> {
    return this.#watch.noteStarted(onDamage);
  }

  async close(): Promise<void> {
    await this.#watch.stop();
    await this.#database.close();
    await this.#watch.clear();
  }

  #isInChain(at: Height): boolean {
    return at >= Math.max(1, this.#base) && at <= this.#headHeight;
  }

  #noteSnapshot(at: Height): void {
    this.#snapshots = [...new Set([at, ...this.#snapshots])].sort((left, right) => right - left);
  }

  /**
   * Raises the ledger's format. The format file is written first, because that file keeps an older release
   * from opening the database.
   */
  async #raiseFormat(rules: number): Promise<void> {
    if (this.#format.version === NEWEST_FORMAT && rules <= this.rules) return;
    const format = { version: NEWEST_FORMAT, rules };
    await writeFormatFile(this.#directory, format);
    await this.#database.write([[FORMAT_KEY, encodeFormat(format)]]);
    this.#format = format;
  }

  async #advance(block: StoredBlock, isNext: boolean, write: () => Promise<void>): Promise<void> {
    this.#database.refuseAfterFailure();
    this.#watch.refuseIfDamaged();
    if (this.#isCommitting || !isNext) {
      const headHeight = this.#headHeight;
      const isCommitting = this.#isCommitting;
      throw new StoreError("STORE_NOT_NEXT", { height: block.height, headHeight, isCommitting });
    }

    this.#isCommitting = true;
    try {
      await write();
      await this.#watch.noteWorking();
      this.#headHeight = block.height;
      this.#marks.noteCommitted(block.height);
    } finally {
      this.#isCommitting = false;
    }
  }
}
