/** Reads the ledger of a stopped gateway. */
import { join } from "node:path";
import { openStore } from "../../../../agent/adapters/store/levelStore.ts";
import { type Block, readBlock } from "../../../../agent/core/ledger/blocks/block.ts";
import { type LedgerState, readState } from "../../../../agent/core/ledger/state/state.ts";
import { height } from "../../../../agent/core/units.ts";

export type StoredChain = { readonly blocks: readonly Block[]; readonly state: LedgerState };

/** Returns all blocks of a data directory, and the state after them. */
export async function readChain(directory: string): Promise<StoredChain> {
  const store = await openStore(join(directory, "ledger"));
  try {
    const head = await store.head();
    const state = head === null ? null : readState(head.state);
    if (state?.kind !== "accept") throw new Error(`${directory} has no readable state`);

    const blocks: Block[] = [];
    for (let at = 1; at <= state.value.height; at += 1) {
      const read = readBlock((await store.block(height(at)))!.block);
      if (read.kind !== "accept") throw new Error(`block ${at} of ${directory} is unreadable`);
      blocks.push(read.value);
    }
    return { blocks, state: state.value };
  } finally {
    await store.close();
  }
}
