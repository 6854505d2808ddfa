/** Adds the differences of the final settlement to the blocks that an operation reads. */

import type { Block } from "../../../core/ledger/blocks/block.ts";
import type { FinalBlock } from "../../../core/ledger/reports/difference.ts";
import type { LedgerContext } from "../../../core/ledger/state/context.ts";
import { FinalBlocks } from "../../../history/finalBlocks.ts";
import type { OpenLedger, StateSource } from "../source.ts";
import { damagedLedgerError } from "./failures.ts";

/** An operation reads the blocks of one context in order, so each can continue the replay of the one before. */
const replays = new WeakMap<LedgerContext, Map<number, FinalBlocks>>();

/**
 * Returns a whole block with its differences. They are computed if the agent has not stored
 * them yet. A block of a statement archive already has the household's own.
 *
 * @param since the first interval whose late energy trades; the stored results are those for 0
 * @throws AppError `LEDGER_DAMAGED`
 */
export function finalBlock(
  { source, context }: OpenLedger<StateSource>,
  block: Block,
  since = 0,
): Promise<FinalBlock> {
  const bySince = replays.get(context) ?? new Map<number, FinalBlocks>();
  const finalBlocks = bySince.get(since) ?? new FinalBlocks(context, since);
  replays.set(context, bySince.set(since, finalBlocks));

  return finalBlocks.complete(block, {
    block: (at) => source.block(at),
    ...(source.blocks && { blocks: source.blocks.bind(source) }),
    base: async () => (await source.head())?.base ?? 0,
    stateAfter: (at) => source.history.stateAfter(at),
    unreadable: (at) => source.unreadable?.(at) ?? damagedLedgerError(at, "BLOCK_MISSING"),
    differences: since === 0 ? source.differences : undefined,
  });
}
