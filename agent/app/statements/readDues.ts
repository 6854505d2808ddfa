/** Adds up the dues of a period from the daily totals, and from the blocks that they do not cover. */

import { addToDues, type Dues, openDues } from "../../core/ledger/reports/dues.ts";
import { addFinalToDues, type FinalEntry, finalEntriesOf } from "../../core/ledger/reports/finalDues.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import {
  newestKeyOf,
  openStreetHistory,
  type StreetHistory,
  withBlock,
} from "../../core/ledger/reports/streetHistory.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { type AccountTotals, addRunToDues, finalEntriesIn } from "../../history/totals/accountTotals.ts";
import { HeldChain } from "../../history/totals/heldChain.ts";
import { accountFiles } from "../../history/totals/openTotals.ts";
import type { TotalsFiles } from "../../history/totals/totalsFiles.ts";
import { AppError } from "../failures/appError.ts";
import { heightReaching, readBlocks } from "../ledger/reader/blocks.ts";
import { prunedDetail } from "../ledger/reader/failures.ts";
import { finalBlock } from "../ledger/reader/finalBlock.ts";
import { firstState } from "../ledger/reader/states.ts";
import type { LedgerSource, OpenLedger, Progress } from "../ledger/source.ts";
import { type FinalSinceMs, SINCE_THE_START } from "./finalSince.ts";

export type DuesLedger = {
  readonly source: LedgerSource;
  readonly context: LedgerContext;
  readonly files: TotalsFiles;
  readonly finalSinceMs?: FinalSinceMs;
};

export type ReadDues = {
  readonly dues: Dues;
  /** The households and policies as of the last block that was added. */
  book: StreetHistory;
  /** Whether the period is settled to its end. */
  isWhole: boolean;
};

/** A source of blocks. `onBlock` is called with the height of each block that is read. */
type Blocks = OpenLedger & { readonly onBlock: (height: number) => void };

/** The ledger's dues, and the entries of the final settlement in the same blocks. */
type Collected = ReadDues & { readonly final: FinalEntry[] };

/**
 * Adds up the dues of a period. The sums start at the ledger's first state, because dues also list the
 * accounts that have returned to zero since then. A snapshot cannot replace the earlier blocks, because it
 * does not distinguish such an account from one that was never used.
 *
 * @throws AppError `LEDGER_NO_INTERVAL` if the period starts before that state; otherwise as {@link
 *   readBlocks}
 */
export async function readDues(ledger: DuesLedger, period: Period, progress?: Progress): Promise<ReadDues> {
  const { final, ...read } = await collect(ledger, period, progress);
  if (final.length === 0) return read;

  const { context, finalSinceMs = SINCE_THE_START } = ledger;
  const { intervalMs } = context.genesis;
  addFinalToDues(read.dues, final, {
    since: (await finalSinceMs()) / intervalMs,
    householdOf: (account) => newestKeyOf(read.book.successors, account as MemberId),
  });
  return read;
}

async function collect(
  { source, context, files }: DuesLedger,
  period: Period,
  progress?: Progress,
): Promise<Collected> {
  const head = await source.head();
  const begin = await firstState({ source, context }, head);
  if (begin.height > 0 && period.from < begin.nextInterval)
    throw new AppError("LEDGER_NO_INTERVAL", { interval: period.from, ...prunedDetail(begin.height) });
  const book = openStreetHistory(context.genesis, begin, context.epochs);
  const read: Collected = { dues: openDues(period, begin.money), book, isWhole: false, final: [] };
  if (head === null) return read;
  const { block, history } = source;
  const chain = new HeldChain({ context, head, block, archives: [], archive: history.volume });
  // Finding the period's last block costs extra reads, and only the progress bar needs it.
  const last = progress ? await heightReaching(source, head, period.to - 1) : head.height;
  const total = Math.min(last, head.height) - begin.height;
  const blocks = { source, context, onBlock: (at: number) => progress?.(at - begin.height, total) };
  let next = begin.height + 1;
  for (const file of await accountFiles(files, chain, context)) {
    const totals = file.last < next ? null : files.read<AccountTotals>(file);
    if (totals !== null) next = await addDay(read, blocks, totals, next);
    if (read.isWhole) return read;
  }
  await addBlocks(read, blocks, next, head.height);
  return read;
}

/**
 * Adds the runs of one totals file from the block `next` on, and the blocks before and between those runs.
 * Returns the height of the next block to add.
 */
async function addDay(read: Collected, blocks: Blocks, totals: AccountTotals, next: number) {
  let at = next;
  for (const { first } of totals.runs) {
    if (first < at) continue;
    await addBlocks(read, blocks, at, first - 1);
    if (read.isWhole) break;
    const run = addRunToDues(read.dues, totals, first);
    if (run !== null) read.final.push(...finalEntriesIn(totals, run));
    at = run === null ? first : run.last + 1;
    read.isWhole = run !== null && run.to >= read.dues.period.to;
    if (read.isWhole) break;
  }
  return at;
}

async function addBlocks(read: Collected, blocks: Blocks, first: number, last: number): Promise<void> {
  if (first > last) return;
  for await (const { block } of readBlocks(blocks.source, first, last)) {
    blocks.onBlock(block.header.height);
    addToDues(read.dues, block);
    read.final.push(...finalEntriesOf(await finalBlock(blocks, block)));
    read.book = withBlock(read.book, block);
    read.isWhole = block.header.to + 1 >= read.dues.period.to;
    if (read.isWhole) return;
  }
}
