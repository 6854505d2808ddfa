/**
 * Reads stored blocks in order and finds them by time. It uses promises, so it cannot be part of the core.
 */
import type { BlockRange } from "../api/blocks.ts";
import { type Height, height } from "../core/units.ts";
import type { LedgerStore, StoredBlock } from "../ports/ledgerStore.ts";

/**
 * A run of blocks ends once it reaches this size, so that one response takes little memory and does not delay
 * a consensus vote.
 */
export const RUN_BYTES = 262_144;
/**
 * Maximum number of blocks per read from the store. It limits the memory when much larger blocks follow a
 * small one.
 */
const MAX_READ_BLOCKS = 16;
/**
 * Number of estimates that a search tries before it starts halving the range at every second step. Three are
 * enough across one outage.
 */
const FIRST_ESTIMATES = 3;

/** A source of blocks. It returns them one at a time, and optionally in runs. */
export type BlockReader = {
  block(at: Height): Promise<StoredBlock | null>;
  blocks?(range: BlockRange): Promise<readonly StoredBlock[]>;
};

/** The first and the last interval that a block settles, as its header states them. */
export type SettledRange = { readonly from: number; readonly to: number };

/** Returns the first blocks of a range. It stops at a missing block, or once they reach {@link RUN_BYTES}. */
export async function blockRun(
  store: Pick<LedgerStore, "blocks">,
  { from, to }: BlockRange,
): Promise<readonly StoredBlock[]> {
  const run: StoredBlock[] = [];
  for (let bytes = 0, fitting = 1; bytes < RUN_BYTES && from + run.length <= to;) {
    const count = Math.min(fitting, MAX_READ_BLOCKS, to - from - run.length + 1);
    const read = await store.blocks(height(from + run.length), count);
    for (const stored of read) {
      if (bytes >= RUN_BYTES) break;
      run.push(stored);
      bytes += stored.block.length + stored.certificate.length;
    }
    if (read.length < count) break;
    fitting = Math.ceil(((RUN_BYTES - bytes) * run.length) / bytes);
  }
  return run;
}

/** Yields the blocks of a range in order, and stops early at a missing block. */
export async function* storedBlocks(
  reader: BlockReader,
  { from, to }: BlockRange,
): AsyncGenerator<StoredBlock, void> {
  for (let at = from; at <= to;) {
    const run =
      (await reader.blocks?.({ from: at, to })) ?? [await reader.block(at)].filter((one) => one !== null);
    if (run.length === 0) return;
    yield* run;
    at = height(at + run.length);
  }
}

/**
 * Finds the block that settles an interval. A block settles at least one interval, so every header bounds the
 * wanted height on both sides. The search reads two headers if every block settles one interval, and at worst
 * about twice as many as a binary search.
 *
 * @param heights the lowest and the highest block to consider; the search starts at `near`, or else at the highest
 * @param rangeAt reads the header at a height within `heights`
 * @returns the lowest height whose block ends at or after the interval, or `high + 1` if there is none
 */
export async function firstBlockReaching(
  interval: number,
  heights: { readonly low: number; readonly high: number; readonly near?: number },
  rangeAt: (height: number) => Promise<SettledRange>,
): Promise<number> {
  let low = heights.low;
  let high = heights.high + 1;
  let at = Math.min(Math.max(low, heights.near ?? high), heights.high);
  for (let step = 1; low < high; step++) {
    const { from, to } = await rangeAt(at);
    if (from <= interval && interval <= to) return at;
    if (interval > to) [low, high] = [at + 1, Math.min(high, at + interval - to)];
    else [low, high] = [Math.max(low, at - (from - interval)), at];
    // Most blocks settle exactly one interval, and then the far bound is the answer.
    const estimate = interval > to ? Math.min(high, heights.high) : low;
    at = step <= FIRST_ESTIMATES || step % 2 === 1 ? estimate : Math.floor((low + high) / 2);
  }
  return high;
}
