/**
 * Decides which differences of the final settlement a street's bills include.
 *
 * @source docs/reference/bills.md, "The final settlement"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import type { Block } from "../../../core/ledger/blocks/block.ts";
import type { Difference, FinalBlock } from "../../../core/ledger/reports/difference.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import type { LedgerState } from "../../../core/ledger/state/state.ts";
import type { AccountId } from "../../../core/market/accounts.ts";
import { height } from "../../../core/units.ts";
import { type AccountTotals, finalEntriesIn } from "../../../history/totals/accountTotals.ts";
import { HeldChain } from "../../../history/totals/heldChain.ts";
import { accountFiles } from "../../../history/totals/openTotals.ts";
import { TotalsFiles } from "../../../history/totals/totalsFiles.ts";
import { readBlocks } from "../../ledger/reader/blocks.ts";
import { finalBlock } from "../../ledger/reader/finalBlock.ts";
import { communityPeriods } from "../../prices/sharingPeriods.ts";
import { mayHaveLateEnergy } from "../lateExcess.ts";
import { issuedFinalSinceMs } from "./billedSince.ts";
import { differenceConverter } from "./convertedDifferences.ts";
import { openingState, type ReadAccounts } from "./streetAccounts.ts";

/** Reads a street's blocks for its bills. */
export type BilledBlocks = {
  /** The first interval whose differences a new bill includes. */
  readonly since: number;
  /** Returns that interval for a part. An issued bill keeps its own, so that no correction changes its settlement. */
  sinceOf(part: { readonly kept?: Bill | null }): number;
  /**
   * Yields the blocks after a state and before an interval, with the differences that a bill can include.
   *
   * @param start the bill's own `since`, if it is an issued one
   */
  after(state: Pick<LedgerState, "height">, end: number, start?: number): AsyncGenerator<FinalBlock, void>;
};

export async function billedBlocks(street: ReadAccounts): Promise<BilledBlocks> {
  const { ledger, genesis, modules, issued } = street;
  const inBookedCurrency = await differenceConverter(street);
  const { intervalMs } = genesis;
  const since = (await issuedFinalSinceMs(modules.dataDirectory, issued, intervalMs)) / intervalMs;
  let times: readonly Period[] | undefined;
  const isInCommunity = (interval: number) =>
    times?.some(({ from, to }) => from <= interval && interval < to);

  // What flowed in a community stays off the later bills. The ledger's correction for it has moved no money.
  const isBilled = ({ interval, booked }: Difference) => !isInCommunity(interval) || isInCommunity(booked);

  return {
    since,
    sinceOf: ({ kept }) =>
      kept ? (kept.finalSettlement?.sinceMs ?? Number.POSITIVE_INFINITY) / intervalMs : since,
    async *after(state, end, start = since) {
      for await (const read of readBlocks(ledger.source, state.height + 1, ledger.head.height)) {
        const { final, ...block } = await settledSince(ledger, read.block, start);
        if (final !== undefined) times ??= await communityPeriods(ledger);
        yield final
          ? {
              ...block,
              final: { ...final, differences: final.differences.filter(isBilled).map(inBookedCurrency) },
            }
          : block;
        if (block.header.to + 1 >= end) return;
      }
    },
  };
}

/**
 * Returns a block with the differences that follow from the bills since `start`. The stored ones would take back
 * trades with readings that arrived before the start, although no bill has had those trades.
 */
async function settledSince(
  ledger: ReadAccounts["ledger"],
  block: Block,
  start: number,
): Promise<FinalBlock> {
  const stored = await finalBlock(ledger, block);
  const isAcross = ({ cause, interval, booked }: Difference) =>
    cause === "own-reading" && interval < start && start <= booked;
  if (!stored.final?.differences.some(isAcross)) return stored;

  // The stored result outlives the earlier blocks that it was computed from.
  const again = await finalBlock(ledger, block, start);
  return again.final?.unchecked.length === stored.final.unchecked.length ? again : stored;
}

/** A time in which the differences of a household's keys are wanted. */
export type WantedTime = { readonly keys: ReadonlySet<string>; readonly from: number; readonly to: number };

/**
 * Returns the differences that a bill can include and that were booked in one of the times. The time since a former
 * member's last bill can be years, so the daily totals say which blocks to read.
 */
export async function differencesIn(
  street: ReadAccounts,
  times: readonly WantedTime[],
): Promise<readonly Difference[]> {
  if (times.length === 0) return [];
  const { source, context, head, base } = street.ledger;
  const end = Math.max(...times.map(({ to }) => to));
  const first = await openingState(street.ledger, Math.min(...times.map(({ from }) => from)));
  if (!mayHaveLateEnergy(first, head)) return [];

  const blocks = await billedBlocks(street);
  const isWanted = (account: AccountId, at: number) =>
    at >= blocks.since && times.some(({ keys, from, to }) => keys.has(account) && from <= at && at < to);
  const found: Difference[] = [];
  const addBlocks = async (from: number, last: number) => {
    if (from > last) return;
    for await (const { header, final } of blocks.after({ height: height(from - 1) }, end)) {
      found.push(...(final?.differences ?? []).filter(({ member, booked }) => isWanted(member, booked)));
      if (header.height === last) return;
    }
  };

  // The blocks that no usable file covers are all read.
  const files = new TotalsFiles(street.modules.dataDirectory);
  const held = { height: head.height, base: base.height };
  const chain = new HeldChain({
    context,
    head: held,
    block: source.block,
    archives: [],
    archive: async () => null,
  });
  let next = first.height + 1;
  for (const file of await accountFiles(files, chain, context)) {
    const totals = file.last < next ? null : files.read<AccountTotals>(file);
    if (totals === null) continue;
    await addBlocks(next, file.first - 1);
    const entries = finalEntriesIn(totals, { first: next, last: file.last });
    const wanted = entries.filter(({ account, interval }) => isWanted(account, interval));
    for (const at of new Set(wanted.map((entry) => entry.height))) await addBlocks(at, at);
    if (file.to >= end) return found;
    next = file.last + 1;
  }
  await addBlocks(next, head.height);
  return found;
}
