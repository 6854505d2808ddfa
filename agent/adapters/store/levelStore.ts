/**
 * The ledger in LevelDB: each block atomic and synced. LevelDB drops damaged parts of its log without a word,
 * so every value is sealed and the newest block must be the head; the hash links between are the ledger's to check.
 */

import { equalBytes } from "../../core/bytes.ts";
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
import { Turns } from "../../turns.ts";
import {
  BASE_KEY,
  BLOCK_RANGE,
  blocksAbove,
  CHANGE_RANGE,
  changeKey,
  changesAbove,
  decodeHeight,
  FORMAT_KEY,
  HEAD_KEY,
  HEIGHT_BYTES,
  heightOfHashKey,
  rangesBelow,
  SNAPSHOT_RANGE,
  SOUND_KEY,
  snapshotKey,
} from "./keySpace.ts";
import {
  encodeFormat,
  FIRST_FORMAT,
  knownFormat,
  NEWEST_FORMAT,
  noteFormat,
  refuseNewerLedger,
} from "./ledgerFormat.ts";
import { clearOpening, refuseFatal } from "./openingMark.ts";
import { openDatabase, type SealedDatabase } from "./sealedDatabase.ts";
import {
  adoptionChanges,
  blockChanges,
  pastChanges,
  placeOf,
  snapshotChange,
  trailChange,
} from "./storeChanges.ts";
import { directoryBytes, prepareDirectory } from "./storeDirectory.ts";
import { headOf, snapshotOf } from "./storedValues.ts";
import { StoreError } from "./storeError.ts";

/**
 * Opens or creates the ledger of one gateway, and holds it against every other process.
 *
 * @param directory of the database; created when absent
 * @param mayUseTail asked at each block; false while a release without ledgerTail may come back by itself
 * @returns the store
 * @throws StoreError `STORE_LOCKED`, `STORE_DAMAGED`, `STORE_FORMAT`, `STORE_READ`, `STORE_WRITE`
 */
export async function openStore(directory: string, mayUseTail = async () => true): Promise<LedgerStore> {
  await refuseNewerLedger(directory);
  await prepareDirectory(directory);
  await refuseFatal(directory);
  let database: SealedDatabase | null = null;
  try {
    database = await openDatabase(directory);
    const store = new LevelStore(directory, database, mayUseTail);
    await store.checkEnds();
    return store;
  } catch (error) {
    await database?.close();
    await clearOpening(directory);
    throw error;
  }
}

class LevelStore implements LedgerStore {
  readonly #directory: string;
  readonly #database: SealedDatabase;
  readonly #mayUseTail: () => Promise<boolean>;
  /** For writes that depend on what the one before has left. */
  readonly #turns = new Turns();
  #headHeight: Height = height(0);
  #base: Height = height(0);
  #isSound = false;
  #snapshots: readonly Height[] = [];
  #isCommitting = false;
  #isMarked = true;
  #format = FIRST_FORMAT;

  constructor(directory: string, database: SealedDatabase, mayUseTail: () => Promise<boolean>) {
    this.#directory = directory;
    this.#database = database;
    this.#mayUseTail = mayUseTail;
  }

  get isSound(): boolean {
    return this.#isSound;
  }

  get base(): Height {
    return this.#base;
  }

  get rules(): number {
    return this.#format.rules;
  }

  /** Called once, by {@link openStore}: the format, and that the newest block there is is the head. */
  async checkEnds(): Promise<void> {
    const format = await this.#database.read(FORMAT_KEY, "format");
    if (format !== null) this.#format = knownFormat(this.#directory, format);
    const head = await this.head();
    const [newest = null] = await this.#database.heights(BLOCK_RANGE, { limit: 1, reverse: true });
    if (format === null && head === null && newest === null) {
      await this.#database.write([[FORMAT_KEY, encodeFormat(FIRST_FORMAT)]]);
      return;
    }
    if (format === null) throw this.#database.damaged("format", "missing");
    this.#headHeight = head?.height ?? height(0);
    if (newest !== (head?.height ?? null))
      throw this.#database.damaged("head", `newest block is ${newest ?? "none"}`);
    if (head === null) return;
    const block = await this.block(head.height);
    if (block?.blockHash !== head.blockHash)
      throw this.#database.damaged("head", "another block is stored", head.height);
    await this.#readNotes(head);
  }

  async #readNotes(head: StoredHead): Promise<void> {
    this.#snapshots = await this.#database.heights(SNAPSHOT_RANGE, { reverse: true });
    const [newestChange] = await this.#database.heights(CHANGE_RANGE, { limit: 1, reverse: true });
    const above = [this.#snapshots[0], newestChange].find((at) => (at ?? 0) > head.height);
    if (above !== undefined)
      throw this.#database.damaged("what is kept", `the head is ${head.height}`, above);
    const sound = await this.#database.read(SOUND_KEY, "sound");
    this.#isSound = sound !== null && equalBytes(sound, placeOf(head));
    const base = await this.#database.read(BASE_KEY, "base");
    if (base === null) return;
    this.#base = decodeHeight(base.subarray(0, HEIGHT_BYTES));
    const first = await this.block(this.#base);
    if (first === null || !equalBytes(base, placeOf(first)))
      throw this.#database.damaged("base", "another block is stored", this.#base);
  }

  async head(): Promise<StoredHead | null> {
    const value = await this.#database.read(HEAD_KEY, "head");
    return value === null ? null : headOf(value);
  }

  block(at: Height): Promise<StoredBlock | null> {
    return this.#database.block(at);
  }

  async heightOf(blockHash: Hash): Promise<Height | null> {
    const value = await this.#database.read(heightOfHashKey(blockHash), "height of hash");
    return value === null ? null : decodeHeight(value);
  }

  snapshotHeights(): readonly Height[] {
    return this.#snapshots;
  }

  async snapshot(at: Height): Promise<StoredSnapshot | null> {
    const value = await this.#database.read(snapshotKey(at), "snapshot", at);
    return value === null ? null : snapshotOf(at, value);
  }

  async changeAbove(at: Height): Promise<StoredChange | null> {
    const [found] = await this.#database.heights(changesAbove(at), { limit: 1 });
    if (found === undefined) return null;
    const entry = await this.#database.read(changeKey(found), "change", found);
    return entry === null ? null : { height: found, entry: entry.slice() };
  }

  async commit(block: StoredBlock, state: Uint8Array, entry: Uint8Array | null = null): Promise<void> {
    await this.#advance(block, block.height === this.#headHeight + 1, async () => {
      const isKept = isSnapshotHeight(block.height);
      const puts = [
        ...blockChanges(block, state),
        ...(entry === null ? [] : [trailChange({ height: block.height, entry })]),
        ...(isKept ? [snapshotChange(block, state)] : []),
      ] as const;
      await ((await this.#mayUseTail()) ? this.#database.writeToTail(puts) : this.#database.write(puts));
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
      const first = await this.block(at);
      const isBase = at > this.#base;
      if (first === null || (isBase && state === null))
        throw new StoreError("STORE_NOT_NEXT", { height: at, headHeight: this.#headHeight });
      const batch = await this.#database.removalsBelow(at);
      if (state !== null) batch.push(snapshotChange(first, state));
      if (isBase) batch.push([BASE_KEY, placeOf(first)]);
      await this.#raiseFormat(this.rules);
      // Before the blocks go: whoever misses one must find that the chain begins above it.
      if (isBase) this.#base = at;
      await this.#database.write(batch);
      this.#snapshots = this.#snapshots.filter((kept) => kept >= at);
      if (state !== null) this.#noteSnapshot(at);
    });
    for (const range of Object.values(rangesBelow(at))) await this.#database.compact(range);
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

  async requireRules(rules: number): Promise<void> {
    if (rules > this.rules) await this.#turns.take(() => this.#raiseFormat(rules));
  }

  async markSound(): Promise<void> {
    const head = await this.head();
    if (head === null) return;
    await this.#database.write([[SOUND_KEY, placeOf(head)]]);
    this.#isSound = true;
  }

  async close(): Promise<void> {
    await this.#database.close();
    await this.#clearMark();
  }

  #noteSnapshot(at: Height): void {
    this.#snapshots = [...new Set([at, ...this.#snapshots])].sort((left, right) => right - left);
  }

  /** The note first: it is what keeps an older release from opening the database. */
  async #raiseFormat(rules: number): Promise<void> {
    if (this.#format.version === NEWEST_FORMAT && rules <= this.rules) return;
    const format = { version: NEWEST_FORMAT, rules };
    await noteFormat(this.#directory, format);
    await this.#database.write([[FORMAT_KEY, encodeFormat(format)]]);
    this.#format = format;
  }

  /** Once a block was read, judged and added, the database has shown that it works. */
  async #clearMark(): Promise<void> {
    if (!this.#isMarked) return;
    this.#isMarked = false;
    await clearOpening(this.#directory);
  }

  async #advance(block: StoredBlock, isNext: boolean, write: () => Promise<void>): Promise<void> {
    this.#database.refuseAfterFailure();
    if (this.#isCommitting || !isNext) {
      const [headHeight, isCommitting] = [this.#headHeight, this.#isCommitting];
      throw new StoreError("STORE_NOT_NEXT", { height: block.height, headHeight, isCommitting });
    }
    this.#isCommitting = true;
    try {
      await write();
      await this.#clearMark();
      this.#headHeight = block.height;
      this.#isSound = false;
    } finally {
      this.#isCommitting = false;
    }
  }
}
