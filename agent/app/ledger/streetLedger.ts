/**
 * Reads the parts of a street's ledger that its treasurer needs. It starts from the stored states, so the time
 * that it takes does not grow with the age of the ledger.
 */

import { type Block, readBlock } from "../../core/ledger/blocks/block.ts";
import { snapshotAbove, snapshotBelow } from "../../core/ledger/chain/snapshotPlan.ts";
import { genesisState, type LedgerContext } from "../../core/ledger/state/context.ts";
import { type LedgerState, readState } from "../../core/ledger/state/state.ts";
import { GRID_ADMIN, type Transaction } from "../../core/ledger/state/transaction.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import { height, type IntervalIndex } from "../../core/units.ts";
import { firstBlockReaching, storedBlocks } from "../../history/storedBlocks.ts";
import type { SiteLedger } from "../billing/accounts/bookkeeper.ts";
import { BillingError } from "../billing/billingError.ts";

/** A transaction of the GridAdmin, with the last interval of its block. `refusal` is null if it took effect. */
export type PostedTransaction = {
  readonly transaction: Transaction;
  readonly interval: IntervalIndex;
  readonly refusal: string | null;
};

/** Reading the head's state is retried, because a new block can be committed between the two requests. */
const HEAD_TRIES = 5;

/** A street's ledger up to one block. Its methods throw a `BillingError` with a `BOOKS_…` code. */
export class StreetLedger {
  readonly source: SiteLedger;
  readonly context: LedgerContext;
  /** The state after the newest block. */
  readonly head: LedgerState;
  /** The state before the oldest block that has not been pruned. */
  readonly base: LedgerState;

  constructor(source: SiteLedger, context: LedgerContext, base: LedgerState, head: LedgerState) {
    this.source = source;
    this.context = context;
    this.base = base;
    this.head = head;
  }

  /** Opens the ledger at its newest block. */
  static async open(source: SiteLedger, context: LedgerContext): Promise<StreetLedger> {
    for (let tries = 1; ; tries += 1) {
      const { height: at = 0, base: first = 0 } = (await source.head()) ?? {};
      const [head, base] = [
        await storedState(source, context, at),
        await storedState(source, context, first),
      ];
      if (head !== null && base !== null) return new StreetLedger(source, context, base, head);
      if (tries === HEAD_TRIES) throw new BillingError("BOOKS_UNREADABLE", { height: at });
    }
  }

  /** Returns the newest stored state that has not settled the interval, or else the base. */
  async stateBefore(interval: number): Promise<LedgerState> {
    if (interval >= this.head.nextInterval) return this.head;
    if (interval <= this.base.nextInterval) return this.base;
    const heights = { low: this.base.height + 1, high: this.head.height };
    const reaching = await firstBlockReaching(interval, heights, async (at) => {
      return decoded(at, (await this.source.block(height(at)))?.block).header;
    });
    const below = snapshotBelow(height(reaching));
    return (below > this.base.height && (await storedState(this.source, this.context, below))) || this.base;
  }

  /** Yields the blocks above a height, up to the head. */
  async *blocksAbove(above: number): AsyncGenerator<Block, void> {
    let next = above + 1;
    for await (const stored of storedBlocks(this.source, { from: height(next), to: this.head.height }))
      yield decoded(next++, stored.block);
    if (next <= this.head.height) throw new BillingError("BOOKS_UNREADABLE", { height: next });
  }

  /**
   * Returns the GridAdmin's transactions after a state, oldest first. Each state has the GridAdmin's last
   * sequence number, so the blocks between two states are read only if that number differs.
   */
  async adminTransactionsAfter(first: LedgerState): Promise<readonly PostedTransaction[]> {
    const posted: PostedTransaction[] = [];
    for (let state = first; state.height < this.head.height; ) {
      const above = snapshotAbove(state.height);
      const end =
        (above < this.head.height && (await storedState(this.source, this.context, above))) || this.head;
      const last = lastSequence(end, GRID_ADMIN);
      for await (const block of last > lastSequence(state, GRID_ADMIN)
        ? this.blocksAbove(state.height)
        : []) {
        posted.push(...adminTransactionsIn(block));
        if (posted.at(-1)?.transaction.sequence === last || block.header.height === end.height) break;
      }
      state = end;
    }
    return posted;
  }
}

/** Returns the GridAdmin's transactions in a block. */
export function adminTransactionsIn({ header, body }: Block): readonly PostedTransaction[] {
  return body.transactions
    .filter(({ signed }) => signed.transaction.signer === GRID_ADMIN)
    .map(({ signed: { transaction }, refusal }) => ({ transaction, interval: header.to, refusal }));
}

function decoded(at: number, encoded: Uint8Array | undefined): Block {
  const read = encoded && readBlock(encoded);
  if (read?.kind !== "accept") throw new BillingError("BOOKS_UNREADABLE", { height: at });
  return read.value;
}

async function storedState(
  source: SiteLedger,
  context: LedgerContext,
  at: number,
): Promise<LedgerState | null> {
  if (at === 0) return genesisState(context);
  const encoded = await source.history.stateAfter(height(at));
  const read = encoded && readState(encoded);
  return read?.kind === "accept" ? read.value : null;
}
