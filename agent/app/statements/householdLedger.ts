/**
 * Reads one household's data for one period from the blocks, and from the statement archives for pruned
 * blocks. Each block and each archive is read at most once, and this module keeps none of them in memory.
 */

import { SNAPSHOT_EVERY } from "../../core/ledger/chain/snapshotPlan.ts";
import type { OpenedArchive } from "../../core/ledger/reports/archive.ts";
import { householdBalance, withArchive } from "../../core/ledger/reports/archive.ts";
import type { FinalBlock, PlacedEnergy } from "../../core/ledger/reports/difference.ts";
import { filteredBlockLines } from "../../core/ledger/reports/filteredBlock.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import { type StatementLine, statementLines } from "../../core/ledger/reports/statementLine.ts";
import { ledgerChangeOf } from "../../core/ledger/reports/statementSums.ts";
import type { StreetHistory } from "../../core/ledger/reports/streetHistory.ts";
import {
  keysOf,
  openStreetHistory,
  supplierFuelIn,
  withBlock,
  withRosterHistoryEntry,
} from "../../core/ledger/reports/streetHistory.ts";
import type { SettledInterval } from "../../core/ledger/settlement/settledInterval.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { type MemberId, shortName } from "../../core/membership/address.ts";
import { laterInterval } from "../../core/metering/interval.ts";
import { height, type IntervalIndex, intervalIndex } from "../../core/units.ts";
import { gapsIn } from "../../history/totals/gaps.ts";
import type { BlockExtent } from "../../history/totals/totalsFiles.ts";
import { AppError, usageError } from "../failures/appError.ts";
import { withLaterHouseholds } from "../ledger/laterHouseholds.ts";
import { headerAt, heightReaching, readBlocks } from "../ledger/reader/blocks.ts";
import { prunedDetail } from "../ledger/reader/failures.ts";
import { finalBlock } from "../ledger/reader/finalBlock.ts";
import { archivesUpTo, readArchive, rosterHistoryOf } from "../ledger/reader/history.ts";
import { firstState, stateBefore } from "../ledger/reader/states.ts";
import type { LedgerSource, OpenLedger, SourceHead } from "../ledger/source.ts";
import { countedPart, type FinalSinceMs, SINCE_THE_START } from "./finalSince.ts";

/**
 * A household's keys and period in a ledger. The period is the requested one, or its newest part that this
 * gateway has without a gap.
 */
export type HouseholdLedger = {
  readonly book: StreetHistory;
  readonly keys: ReadonlySet<MemberId>;
  readonly period: Period;
  readonly isPartial: boolean;
};

/** A household's lines in one block, and the intervals of that block. */
export type OwnFacts = {
  readonly lines: readonly StatementLine[];
  readonly intervals: readonly SettledInterval[];
  /** The late energy that the final settlement has assigned to intervals. */
  readonly placed: readonly PlacedEnergy[];
};

/**
 * Consecutive blocks: either those of one statement archive, or the stored blocks that overlap the period.
 */
export type Run = {
  /** The intervals of the period that these blocks settle. */
  readonly period: Period;
  /**
   * The most intervals of the whole period that this gateway can have. It is the total for a progress bar.
   */
  readonly availableIntervals: number;
  readonly keys: ReadonlySet<MemberId>;
  /**
   * Passes the facts of `period` to `take`, oldest first. Returns the balance before them, in millionths of a
   * ledger unit.
   */
  read(take: (facts: OwnFacts) => void): Promise<bigint>;
};

/** The household and the period to read, and the ledger's head. */
export type HouseholdQuery = {
  readonly head: Head;
  readonly keys: ReadonlySet<MemberId>;
  readonly period: Period;
  readonly finalSinceMs: FinalSinceMs;
};

/** Receives the data that {@link householdLedger} reads. */
export type Reader = {
  readonly finalSinceMs?: FinalSinceMs;
  /**
   * Returns the blocks within the period whose sums the reader already has, oldest first. Runs leave out
   * their facts.
   */
  alreadySummed(query: HouseholdQuery): Promise<readonly BlockExtent[]>;
  /**
   * Is called for each run, newest first, because only reading backwards shows where this household's
   * archives end.
   */
  onRun(run: Run): Promise<void>;
};

const NO_READER: Reader = { alreadySummed: async () => [], onRun: async () => {} };

/** What to read: the period, except for the blocks that are already summed. */
type Plan = HouseholdQuery & { readonly summed: readonly BlockExtent[] };
type Head = NonNullable<SourceHead>;
type Blocks = AsyncIterable<OwnFacts>;
/** Consecutive blocks, with the state before them and the first interval after them. */
type BlockSeries = { readonly opening: LedgerState; readonly end: IntervalIndex; readonly blocks: Blocks };

/**
 * Finds a household's keys and the available part of a period, and passes that part's data to `reader`.
 *
 * @param name the household's name or address
 * @throws AppError `MEMBER_UNKNOWN`, `CLI_USAGE`; `LEDGER_NO_INTERVAL` if this gateway has none of the period
 */
export async function householdLedger(
  ledger: OpenLedger,
  name: string,
  wanted: WantedPeriod,
  reader = NO_READER,
): Promise<HouseholdLedger> {
  const { source, context } = ledger;
  const head = await source.head();
  const begin = await stateBefore(
    ledger,
    wanted.from ?? 0,
    await firstState(ledger, head),
    head?.height ?? 0,
  );

  const household = new Household(await allHouseholds(ledger, begin, head), shortName(name, context.genesis));
  if (head === null)
    throw usageError(
      "no block has been committed yet, so there is nothing to show",
      "wait for the first block",
    );

  const end = laterInterval((await headerAt(source, head.height)).to, 1);
  const { firstInterval } = context.genesis;
  const period = { from: wanted.from ?? firstInterval, to: wanted.to ?? end };
  if (period.to <= period.from) throw emptyPeriod(wanted);

  // Days whose totals the reader already has need not be read again.
  const query = { head, keys: household.keys, period, finalSinceMs: reader.finalSinceMs ?? SINCE_THE_START };
  const plan = { ...query, summed: await reader.alreadySummed(query) };
  const isInBlocks = begin.height === 0 || period.to > begin.nextInterval;
  const blocks = isInBlocks ? { opening: begin, end, blocks: ownBlocks(ledger, begin, plan) } : null;
  const availableIntervals = Math.min(period.to, end) - Math.max(period.from, firstInterval);

  let oldest: IntervalIndex | undefined;
  let newest: IntervalIndex | undefined;
  for await (const series of newestFirst(ledger, household, plan, blocks)) {
    [oldest, newest] = [series.opening.nextInterval, newest ?? series.end];
    await reader.onRun({ ...runOf(series, period, household.keys), availableIntervals });
  }
  if (oldest === undefined || newest === undefined)
    throw new AppError("LEDGER_NO_INTERVAL", { interval: period.from, ...prunedDetail(head.base) });

  // Pruned blocks may have left only a part of the period, and the result must say which part it covers.
  const from = oldest > Math.max(period.from, firstInterval) ? oldest : period.from;
  const to = !isInBlocks && newest < period.to ? newest : period.to;
  const { book, keys } = household;
  return { book, keys, period: { from, to }, isPartial: from !== period.from || to !== period.to };
}

function emptyPeriod({ from, to }: WantedPeriod): AppError {
  if (to === null) return usageError("nothing has been settled since --from", "use an earlier --from");
  return from === to
    ? usageError(
        "the period is empty, because --from and --to are the same",
        "the period ends before --to; for a single day, use the next day as --to",
      )
    : usageError("--to is earlier than --from", "use an earlier --from or a later --to");
}

/**
 * Collects the households of the whole history, because a household may have had another key or name before
 * or after the period.
 */
async function allHouseholds(
  ledger: OpenLedger,
  begin: LedgerState,
  head: SourceHead,
): Promise<StreetHistory> {
  const { genesis, epochs } = ledger.context;
  let book = await withLaterHouseholds(
    ledger,
    openStreetHistory(genesis, begin, epochs),
    begin,
    head?.height ?? 0,
  );
  for await (const { entry } of rosterHistoryOf(ledger.source, height(0), begin.height))
    book = withRosterHistoryEntry(book, entry);
  return book;
}

/**
 * Yields the stored blocks and then the statement archives, newest first. It stops at the start of the
 * period, at a gap, or at an archive that belongs to another household.
 */
async function* newestFirst(
  { source, context }: OpenLedger,
  household: Household,
  plan: Plan,
  blocks: BlockSeries | null,
): AsyncGenerator<BlockSeries, void> {
  const { head, period, summed } = plan;
  if (blocks !== null) yield blocks;
  let reached: number | undefined = blocks?.opening.nextInterval;
  const ranges = (await archivesUpTo(source, head.base)).filter(
    ({ from, to }) => from < period.to && to > period.from,
  );
  const skippable = await skippableArchives(source, ranges, summed);
  for (const range of ranges.toReversed()) {
    if (range.to !== (reached ?? range.to)) return;
    reached = range.from;
    if (skippable.has(range)) continue;
    const archive = await readArchive(source, context, range);
    if (!household.claims(archive)) return;
    yield {
      opening: archive.opening,
      end: archive.closing.nextInterval,
      blocks: archivedFacts(archive, household, plan, context.genesis.intervalMs),
    };
  }
}

/**
 * Returns the statement archives that need not be opened because they lie inside summed blocks. The archives
 * at both ends are still opened for their balances, and those at and after a roster change for their names.
 */
async function skippableArchives(
  source: LedgerSource,
  archives: readonly BlockExtent[],
  summed: readonly BlockExtent[],
): Promise<ReadonlySet<BlockExtent>> {
  const inside = archives.filter(({ first, last }) =>
    summed.some((range) => range.first < first && last < range.last),
  );
  const changes: number[] = [];
  for await (const change of rosterHistoryOf(source, height(0), height(inside.at(-1)?.last ?? 0)))
    changes.push(change.height);
  return new Set(
    inside.filter(({ first, last }) => !changes.some((at) => first - SNAPSHOT_EVERY <= at && at <= last)),
  );
}

/** Reads from the block after `begin` to the block that settles the end of the period. */
async function* ownBlocks(
  { source, context }: OpenLedger,
  begin: LedgerState,
  { head, keys, period, summed, finalSinceMs }: Plan,
): AsyncGenerator<OwnFacts, void> {
  const last = Math.min(await heightReaching(source, head, period.to - 1), head.height);
  let book = openStreetHistory(context.genesis, begin, context.epochs);
  for (const gap of gapsIn({ first: begin.height + 1, last }, summed))
    for await (const { block } of readBlocks(source, gap.first, gap.last)) {
      book = withBlock(book, block);

      // The blocks before the period count only for the ledger's opening balance.
      const final = block.header.to < period.from ? block : await finalBlock({ source, context }, block);
      const counted = await countedPart(final, finalSinceMs, context.genesis.intervalMs);
      yield factsOf(counted, statementLines(block, keys, supplierFuelIn(book)), keys);
    }
}

async function* archivedFacts(
  { inclusionProofs }: OpenedArchive,
  { keys, book }: Household,
  { summed, finalSinceMs }: Plan,
  intervalMs: number,
): AsyncGenerator<OwnFacts, void> {
  for (const inclusionProof of inclusionProofs) {
    const { header } = inclusionProof.block;
    if (summed.some(({ first, last }) => first <= header.height && header.height <= last)) continue;
    const counted = await countedPart(inclusionProof.block, finalSinceMs, intervalMs);
    yield factsOf(counted, filteredBlockLines(inclusionProof, keys, book), keys);
  }
}

function factsOf(
  block: FinalBlock,
  ledgerLines: readonly StatementLine[],
  keys: ReadonlySet<MemberId>,
): OwnFacts {
  const { body, final } = block;
  if (final === undefined) return { lines: ledgerLines, intervals: body.intervals, placed: [] };
  const lines = [...ledgerLines, ...final.differences.filter(({ member }) => keys.has(member))];
  return { lines, intervals: body.intervals, placed: final.positions };
}

/**
 * Creates the run for some consecutive blocks. A line belongs to the period in which it was posted, and
 * earlier lines count only towards the opening balance.
 */
function runOf({ opening, end, blocks }: BlockSeries, { from, to }: Period, keys: ReadonlySet<MemberId>) {
  const isWithin = (interval: number) => from <= interval && interval < to;
  const read: Run["read"] = async (take) => {
    let balance: bigint = householdBalance(opening, keys);
    for await (const { lines, intervals, placed } of blocks) {
      for (const line of lines) if (line.booked < from) balance += ledgerChangeOf(line);
      take({
        lines: lines.filter(({ booked }) => isWithin(booked)),
        intervals: intervals.filter(({ interval }) => isWithin(interval)),
        placed: placed.filter(({ booked }) => isWithin(booked)),
      });
    }
    return balance;
  };
  const period = {
    from: intervalIndex(Math.max(from, opening.nextInterval)),
    to: intervalIndex(Math.min(to, end)),
  };
  return { period, keys, read };
}

/**
 * Tracks a household's former keys and neighbours, which become known while the archives are read backwards.
 */
class Household {
  book: StreetHistory;
  readonly keys: Set<MemberId>;
  readonly #name: string;

  constructor(book: StreetHistory, name: string) {
    this.book = book;
    this.keys = new Set(keysOf(book, name));
    this.#name = name;
    if (this.keys.size > 0) return;
    const known = [...new Set([...book.households.values()].map((body) => body.name))].sort().join(", ");
    throw new AppError("MEMBER_UNKNOWN", { member: name, known });
  }

  /**
   * Adds the households of a statement archive, and returns true if the archive belongs to one of this
   * household's keys.
   */
  claims(archive: OpenedArchive): boolean {
    this.book = withArchive(this.book, archive);
    for (const key of keysOf(this.book, this.#name)) this.keys.add(key);
    return [...archive.keys].some((key) => this.keys.has(key));
  }
}

/** The intervals `[from, to)`. A null bound extends to that end of the ledger. */
export type WantedPeriod = { readonly from: IntervalIndex | null; readonly to: IntervalIndex | null };
