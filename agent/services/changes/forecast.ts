/** Predicts which block will take each of the GridAdmin's waiting transactions, and whether it will have an effect. */

import { equalBytes } from "../../core/bytes.ts";
import { beginBlock, type LedgerContext } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import {
  encodeTransaction,
  GRID_ADMIN,
  MAX_TRANSACTION_BYTES,
  MAX_WAITING_PER_SIGNER,
  type SignedTransaction,
  type TransactionContent,
} from "../../core/ledger/state/transaction.ts";
import { applyTransactions, effectOf } from "../../core/ledger/transactions/applyTransactions.ts";
import {
  type BlockLoad,
  fitsOneBlock,
  loadWith,
  NO_LOAD,
} from "../../core/ledger/transactions/batchLimit.ts";
import { isByCashier } from "../../core/ledger/transactions/site/applyAccountSteps.ts";
import { adminKeyFor, maxWaitingOf } from "../../core/ledger/transactions/validateTransaction.ts";
import { laterInterval } from "../../core/metering/interval.ts";
import type { Refusal } from "../../core/verdict.ts";
import { withNeededVersion } from "./comingVersion.ts";

/** The prediction for one transaction. */
export type Prediction = {
  /** 1 for the next block. Infinity if the households must first decide on a proposal. */
  readonly blocks: number;
  readonly refusal: Refusal | null;
};

export type Forecast = {
  readonly bySequence: ReadonlyMap<number, Prediction>;
  /** The block that has room for one more transaction of any kind, counted as in {@link Prediction}. */
  readonly freeBlock: number;
};

type PredictedBlock = {
  context: LedgerContext;
  state: LedgerState;
  /** The state before the block, which has the keys that may sign its transactions. */
  readonly parent: LedgerState;
  blocks: number;
  most: number;
  load: BlockLoad;
};

/** A pending roster change ends after two blocks. This limit only keeps the search finite. */
const MAX_BLOCKS_FOR_ROSTER = 8;

/**
 * Applies the transactions to future blocks without readings.
 *
 * @param waiting consecutive from the GridAdmin's next sequence number
 * @param pooled how many of them are already offered for the next block, and can no longer be held back
 */
export function forecast(
  context: LedgerContext,
  state: LedgerState,
  waiting: readonly SignedTransaction[],
  pooled: number,
): Forecast {
  const bySequence = new Map<number, Prediction>();
  let block = blockAfter({ context, state, blocks: 0 });
  let awaitsVote = false;
  for (const [index, signed] of waiting.entries()) {
    const { sequence, content } = signed.transaction;
    const size = encodeTransaction(signed).length;

    // A version applies from the block after the one that schedules it.
    const upgraded = withNeededVersion(block.context, block.state, signed, block.state.rules?.coming ?? null);
    if (upgraded !== null) block = blockAfter({ ...block, state: upgraded });
    const mayWait = index >= pooled;
    if (!hasRoom(block, content, size) || (mayWait && needsNewKey(block, content))) block = blockAfter(block);

    let refusal = refusalIn(block, signed);
    for (
      let waited = 0;
      mayWait && refusal?.code === "ROSTER_IN_FLIGHT" && waited < MAX_BLOCKS_FOR_ROSTER;
      waited += 1
    ) {
      block = blockAfter(block);
      refusal = refusalIn(block, signed);
    }
    awaitsVote ||= mayWait && content.kind === "roster" && refusal?.code === "PROPOSALS_TOO_MANY";
    bySequence.set(sequence, { blocks: awaitsVote ? Infinity : block.blocks, refusal });
    block.state = applyTransactions(block.context, block.state, [signed]).state;
    block.load = loadWith(block.load, content.kind, size);
  }
  return {
    bySequence,
    freeBlock: block.blocks + (hasRoom(block, { kind: "present" }, MAX_TRANSACTION_BYTES) ? 0 : 1),
  };
}

function blockAfter(parent: Pick<PredictedBlock, "context" | "state" | "blocks">): PredictedBlock {
  const { context, state } = beginBlock(parent.context, parent.state);
  return {
    context,
    parent: parent.state,
    state: { ...state, nextInterval: laterInterval(state.nextInterval, 1) },
    blocks: parent.blocks + 1,
    load: NO_LOAD,
    most: maxWaitingOf(parent.context, parent.state, GRID_ADMIN),
  };
}

function hasRoom({ load, most }: PredictedBlock, content: TransactionContent, size: number): boolean {
  const limit = isByCashier(content) ? MAX_WAITING_PER_SIGNER : most;
  return load.count < limit && fitsOneBlock(loadWith(load, content.kind, size));
}

function needsNewKey({ context, parent, state }: PredictedBlock, content: TransactionContent): boolean {
  if (parent.successions === state.successions) return false;
  const [before, after] = [parent, state].map((one) => adminKeyFor(context.genesis, one, content));
  return after !== undefined && (before === undefined || !equalBytes(before, after));
}

function refusalIn({ context, state }: PredictedBlock, { transaction }: SignedTransaction): Refusal | null {
  const effect = effectOf(context, state, transaction);
  return effect.kind === "accept" ? null : effect;
}
