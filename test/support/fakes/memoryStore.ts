/** A ledger store whose disk is an array. Opening it again on the same disk restores its content. */
import { StoreError } from "../../../agent/adapters/store/storeError.ts";
import { isSnapshotHeight } from "../../../agent/core/ledger/chain/snapshotPlan.ts";
import { type Height, height } from "../../../agent/core/units.ts";
import type { ArchiveStore } from "../../../agent/ports/archiveStore.ts";
import type {
  LedgerStore,
  StoredBlock,
  StoredChange,
  StoredSnapshot,
} from "../../../agent/ports/ledgerStore.ts";

/** What survives between two openings. The block of height h is at index h − 1. */
export type StoreDisk = {
  readonly blocks: StoredBlock[];
  state: Uint8Array;
  /** Newest first. */
  snapshots?: readonly StoredSnapshot[];
  base?: Height;
  /** The membership history, oldest first. */
  changes?: readonly StoredChange[];
  /** True if the ledger is marked as verified up to its head. Otherwise `verified` gives the marked height. */
  isSound?: boolean;
  verified?: Height;
  audited?: Height;
  rules?: number;
  /** The statement archives beside the ledger. Without them an agent prunes nothing. */
  statements?: ArchiveStore;
};

/** Returns an empty disk. */
export function emptyStoreDisk(): StoreDisk {
  return { blocks: [], state: new Uint8Array() };
}

/** Implements `LedgerStore.blocks` with `block`. */
export async function blocksOneByOne(store: Pick<LedgerStore, "block">, first: Height, count: number) {
  const blocks: StoredBlock[] = [];
  while (blocks.length < count) {
    const stored = await store.block(height(first + blocks.length));
    if (stored === null) break;
    blocks.push(stored);
  }
  return blocks;
}

/** Opens the store on the disk. */
export function memoryStore(disk: StoreDisk = emptyStoreDisk()): LedgerStore {
  let isClosed = false;
  const check = () => {
    if (isClosed) throw new StoreError("STORE_CLOSED");
  };
  const marked = () => (disk.isSound ? height(disk.blocks.length) : (disk.verified ?? height(0)));
  let verified = marked();
  let audited = disk.audited ?? height(0);
  let blocksRead = 0;
  const keepAudited = () => {
    if (audited !== (disk.audited ?? 0)) disk.audited = audited;
  };
  const block = async (at: Height) => {
    check();
    blocksRead += 1;
    return disk.blocks[at - 1] ?? null;
  };
  const snapshots = () => disk.snapshots ?? [];
  const base = () => disk.base ?? height(0);
  const put = (block: StoredBlock, state: Uint8Array) => {
    const copy = (bytes: Uint8Array) => Uint8Array.from(bytes);
    if (disk.isSound) disk.verified = marked();
    if (block.height === verified + 1) verified = block.height;
    disk.blocks[block.height - 1] = {
      ...block,
      block: copy(block.block),
      certificate: copy(block.certificate),
    };
    disk.state = copy(state);
    disk.isSound = false;
    return { height: block.height, blockHash: block.blockHash, state: copy(state) };
  };
  const keepSnapshot = (added: StoredSnapshot) => {
    const others = snapshots().filter((one) => one.height !== added.height);
    disk.snapshots = [added, ...others].sort((left, right) => right.height - left.height);
  };
  const keep = (changes: readonly StoredChange[]) => {
    const added = changes.map(({ height: at, entry }) => ({ height: at, entry: Uint8Array.from(entry) }));
    const isAdded = (at: Height) => added.some((one) => one.height === at);
    const kept = (disk.changes ?? []).filter((one) => !isAdded(one.height));
    disk.changes = [...kept, ...added].sort((left, right) => left.height - right.height);
  };
  return {
    get verified() {
      return verified;
    },
    get audited() {
      return audited;
    },
    get blocksRead() {
      return blocksRead;
    },
    get base() {
      return base();
    },
    get rules() {
      return disk.rules ?? 0;
    },
    async requireProtocolVersion(rules) {
      if (rules > (disk.rules ?? 0)) disk.rules = rules;
    },
    snapshotHeights: () => snapshots().map((snapshot) => snapshot.height),
    async snapshot(at) {
      check();
      return snapshots().find((snapshot) => snapshot.height === at) ?? null;
    },
    async changeAbove(at) {
      check();
      return disk.changes?.find((change) => change.height > at) ?? null;
    },
    async adopt(block, state, changes) {
      check();
      const headHeight = height(disk.blocks.length);
      if (block.height <= headHeight)
        throw new StoreError("STORE_NOT_NEXT", { height: block.height, headHeight });
      keepSnapshot(put(block, state));
      disk.base = block.height;
      keep(changes);
    },
    async markVerified(upTo = height(disk.blocks.length)) {
      check();
      if (upTo < Math.max(1, base(), marked())) return;
      verified = height(Math.max(verified, upTo));
      Object.assign(disk, { verified: upTo, isSound: upTo === disk.blocks.length });
      keepAudited();
    },
    noteAudited(at) {
      audited = at;
    },
    noteStarted: async () => {},
    async head() {
      check();
      const last = disk.blocks.at(-1);
      if (last === undefined) return null;
      return { height: last.height, blockHash: last.blockHash, state: Uint8Array.from(disk.state) };
    },
    block,
    blocks: (first, count) => blocksOneByOne({ block }, first, count),
    async heightOf(blockHash) {
      check();
      return disk.blocks.find((block) => block?.blockHash === blockHash)?.height ?? null;
    },
    async commit(block, state, entry = null) {
      check();
      const headHeight = height(disk.blocks.length);
      if (block.height !== headHeight + 1)
        throw new StoreError("STORE_NOT_NEXT", { height: block.height, headHeight });
      const snapshot = put(block, state);
      if (entry !== null) keep([{ height: block.height, entry }]);
      keepAudited();
      if (!isSnapshotHeight(block.height)) return;
      keepSnapshot(snapshot);
      if (verified === block.height) disk.verified = verified;
    },
    async blockAbove(at) {
      check();
      return disk.blocks.find((block) => block?.height > at)?.height ?? null;
    },
    async dropBelow(at, state) {
      check();
      const first = disk.blocks[at - 1];
      if (first === undefined || (at > base() && state === null))
        throw new StoreError("STORE_NOT_NEXT", { height: at });
      for (let index = 0; index < at - 1; index += 1) delete disk.blocks[index];
      disk.snapshots = snapshots().filter((one) => one.height >= at);
      if (state !== null) keepSnapshot({ height: at, blockHash: first.blockHash, state });
      if (at > base()) disk.base = at;
    },
    async replaceOnlyBlock(block, state) {
      check();
      if (block.height !== base() || block.height !== disk.blocks.length)
        throw new StoreError("STORE_NOT_NEXT", { height: block.height });
      disk.blocks[block.height - 1] = block;
      disk.state = state;
      keepSnapshot({ height: block.height, blockHash: block.blockHash, state });
    },
    async prepend({ blocks, snapshot, changes }) {
      check();
      if (blocks.at(-1)?.height !== base()) return;
      for (const block of blocks) disk.blocks[block.height - 1] = block;
      if (snapshot !== null) keepSnapshot(snapshot);
      disk.base = snapshot?.height ?? height(0);
      keep(changes);
    },
    sizeBytes: async () => disk.blocks.reduce((sum, stored) => sum + (stored?.block.length ?? 0), 0),
    async close() {
      isClosed = true;
    },
  };
}
