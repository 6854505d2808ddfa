/** Reads blocks in order of height, and finds them by interval. */

import { type Block, type BlockHeader, readBlock } from "../../../core/ledger/blocks/block.ts";
import { readHeader } from "../../../core/ledger/blocks/header.ts";
import { isReduced, upToBody } from "../../../core/ledger/chain/reducedState.ts";
import { height } from "../../../core/units.ts";
import { firstBlockReaching, storedBlocks } from "../../../history/storedBlocks.ts";
import type { StoredBlock } from "../../../ports/ledgerStore.ts";
import { AppError } from "../../failures/appError.ts";
import type { BlockSource, LedgerExtent } from "../source.ts";
import { damagedLedgerError, missingBlockError, prunedDetail } from "./failures.ts";

/** A block in its stored and its decoded form. */
export type ReadBlock = { readonly stored: StoredBlock; readonly block: Block };

/**
 * Reads and decodes the blocks from height `from` to height `to`, inclusive. It does not verify them.
 *
 * @param baseWithoutBody what to do if the range starts with a block of which only the header is kept
 * @throws AppError `LEDGER_NO_BLOCK`, `LEDGER_DAMAGED`
 */
export async function* readBlocks(
  source: BlockSource,
  from: number,
  to: number,
  baseWithoutBody: "skip" | "refuse" = from === to ? "refuse" : "skip",
): AsyncGenerator<ReadBlock, void> {
  if (from > to) return;
  let next = from;
  for await (const stored of storedBlocks(source, { from: height(from), to: height(to) })) {
    const read = await decoded(source, stored);
    if (read !== null) yield read;
    else if (baseWithoutBody === "refuse") throw await missingBlockError(source, next);
    next += 1;
  }
  if (next <= to) throw await missingBlockError(source, next);
}

/**
 * Reads and decodes one block.
 *
 * @throws AppError `LEDGER_NO_BLOCK`, `LEDGER_DAMAGED`
 */
export async function blockAt(source: BlockSource, at: number): Promise<ReadBlock> {
  const stored = await source.block(height(at));
  const read = stored && (await decoded(source, stored));
  if (read === null) throw await missingBlockError(source, at);
  return read;
}

/**
 * Returns the header of a block without decoding its body.
 *
 * @throws AppError `LEDGER_NO_BLOCK`, `LEDGER_DAMAGED`
 */
export async function headerAt(source: BlockSource, at: number): Promise<BlockHeader> {
  const stored = await source.block(height(at));
  if (stored === null) throw await missingBlockError(source, at);
  const read = readHeader(stored.block);
  if (read.kind !== "accept") throw source.unreadable?.(at) ?? damagedLedgerError(height(at), read.code);
  return read.value.header;
}

/**
 * Returns the height of the first block above the base that ends at or after `interval`, or the head's height
 * plus 1 if there is no such block.
 *
 * @throws AppError as {@link headerAt}
 */
export function heightReaching(
  source: BlockSource,
  head: LedgerExtent | null,
  interval: number,
): Promise<number> {
  const heights = { low: (head?.base ?? 0) + 1, high: head?.height ?? 0 };
  return firstBlockReaching(interval, heights, (at) => headerAt(source, at));
}

/**
 * Returns the height of the block that settled an interval. A search by height works because each block
 * continues where the previous one ended.
 *
 * @throws AppError `LEDGER_NO_INTERVAL`, `LEDGER_DAMAGED`
 */
export async function heightOfInterval(source: BlockSource, interval: number): Promise<number> {
  const head = await source.head();
  const base = head?.base ?? 0;
  const lowest = await oldestWholeBlock(source, base);
  const newestHeight = head?.height ?? 0;
  const at = await firstBlockReaching(interval, { low: lowest, high: newestHeight }, (probed) =>
    headerAt(source, probed),
  );
  if (at <= newestHeight && (await headerAt(source, at)).from <= interval) return at;
  const isPruned = base > 0 && at === lowest;
  throw new AppError("LEDGER_NO_INTERVAL", {
    interval,
    newestHeight,
    ...(isPruned ? prunedDetail(base) : {}),
  });
}

/** Returns the height of the oldest block that has a body. */
export async function oldestWholeBlock(source: BlockSource, base: number): Promise<number> {
  const first = base === 0 ? null : await source.block(height(base));
  return first === null || isHeaderOnly(first) ? base + 1 : base;
}

/** Returns null if the block is the ledger's first and has no body. */
async function decoded(source: BlockSource, stored: StoredBlock): Promise<ReadBlock | null> {
  const read = readBlock(stored.block);
  if (read.kind === "accept") return { stored, block: read.value };
  if (isHeaderOnly(stored) && (await source.head())?.base === stored.height) return null;
  throw source.unreadable?.(stored.height) ?? damagedLedgerError(stored.height, read.code);
}

/** The ledger's first block has no body after a rewind to a statement archive, and on a former member's gateway. */
function isHeaderOnly({ block }: StoredBlock): boolean {
  return upToBody(block).length === block.length || isReduced(block);
}
