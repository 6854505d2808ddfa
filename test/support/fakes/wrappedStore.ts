/** Wraps a ledger store so that a test can replace some of its methods. */
import type { LedgerStore } from "../../../agent/ports/ledgerStore.ts";
import { blocksOneByOne } from "./memoryStore.ts";

/** Returns a store that forwards every call except those in `changes`. */
export function wrappedStore(store: LedgerStore, changes: Partial<LedgerStore>): LedgerStore {
  const wrapped: LedgerStore = {
    get verified() {
      return store.verified;
    },
    get audited() {
      return store.audited;
    },
    get blocksRead() {
      return store.blocksRead;
    },
    get base() {
      return store.base;
    },
    get rules() {
      return store.rules;
    },
    requireProtocolVersion: (rules) => store.requireProtocolVersion(rules),
    head: () => store.head(),
    block: (at) => store.block(at),
    blocks: (first, count) =>
      changes.block ? blocksOneByOne(wrapped, first, count) : store.blocks(first, count),
    heightOf: (blockHash) => store.heightOf(blockHash),
    commit: (block, state, entry) => store.commit(block, state, entry),
    snapshotHeights: () => store.snapshotHeights(),
    snapshot: (at) => store.snapshot(at),
    changeAbove: (at) => store.changeAbove(at),
    adopt: (block, state, changes) => store.adopt(block, state, changes),
    blockAbove: (at) => store.blockAbove(at),
    dropBelow: (at, state) => store.dropBelow(at, state),
    replaceOnlyBlock: (block, state) => store.replaceOnlyBlock(block, state),
    prepend: (past) => store.prepend(past),
    sizeBytes: () => store.sizeBytes(),
    markVerified: (upTo) => store.markVerified(upTo),
    noteAudited: (at) => store.noteAudited(at),
    noteStarted: (onDamage) => store.noteStarted(onDamage),
    close: () => store.close(),
    ...changes,
  };
  return wrapped;
}
