/** Blocks for tests of stores, which treat a block as opaque bytes. */
import { hashOf } from "../../../agent/core/hash.ts";
import { height } from "../../../agent/core/units.ts";
import type { StoredBlock } from "../../../agent/ports/ledgerStore.ts";

/** Returns a block of arbitrary bytes at that height. `fill` distinguishes two blocks of one height. */
export function storedBlock(at: number, fill = 0): StoredBlock {
  const block = new TextEncoder().encode(`block ${at}, ${fill}: ${"energy ".repeat(40)}`);
  const certificate = new TextEncoder().encode(`certificate ${at}, ${fill}`);
  return { height: height(at), blockHash: hashOf(block), block, certificate };
}

/** Returns the state after the block at that height. */
export function stateAfter(at: number): Uint8Array {
  return new TextEncoder().encode(`state ${at}`);
}
