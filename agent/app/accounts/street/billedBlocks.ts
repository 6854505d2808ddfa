/**
 * Decides which differences of the final settlement a street's bills include.
 *
 * @source docs/reference/bills.md, "The final settlement"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import type { Difference, FinalBlock } from "../../../core/ledger/reports/difference.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import type { LedgerState } from "../../../core/ledger/state/state.ts";
import { readBlocks } from "../../ledger/reader/blocks.ts";
import { finalBlock } from "../../ledger/reader/finalBlock.ts";
import { communityPeriods } from "../../prices/sharingPeriods.ts";
import { issuedFinalSinceMs } from "./billedSince.ts";
import type { ReadAccounts } from "./streetAccounts.ts";

/** Reads a street's blocks for its bills. */
export type BilledBlocks = {
  /** The first interval whose differences a new bill includes. */
  readonly since: number;
  /** Returns that interval for a part. An issued bill keeps its own, so that no correction changes its settlement. */
  sinceOf(part: { readonly kept?: Bill | null }): number;
  /** Yields the blocks after a state and before an interval, with the differences that a bill can include. */
  after(state: LedgerState, end: number): AsyncGenerator<FinalBlock, void>;
};

export async function billedBlocks({
  ledger,
  genesis,
  modules,
  issued,
}: ReadAccounts): Promise<BilledBlocks> {
  const { intervalMs } = genesis;
  const since = (await issuedFinalSinceMs(modules.dataDirectory, issued, intervalMs)) / intervalMs;
  let times: readonly Period[] | undefined;
  const isInCommunity = (interval: number) =>
    times?.some(({ from, to }) => from <= interval && interval < to);

  // What flowed in a community stays off the later bills, so they only take back the ledger's correction for it.
  const isBilled = ({ cause, interval, booked }: Difference) =>
    cause === "reversal" || !isInCommunity(interval) || isInCommunity(booked);

  return {
    since,
    sinceOf: ({ kept }) =>
      kept ? (kept.finalSettlement?.sinceMs ?? Number.POSITIVE_INFINITY) / intervalMs : since,
    async *after(state, end) {
      for await (const read of readBlocks(ledger.source, state.height + 1, ledger.head.height)) {
        const { final, ...block } = await finalBlock(ledger, read.block);
        if (final !== undefined) times ??= await communityPeriods(ledger);
        yield final
          ? { ...block, final: { ...final, differences: final.differences.filter(isBilled) } }
          : block;
        if (block.header.to + 1 >= end) return;
      }
    },
  };
}
