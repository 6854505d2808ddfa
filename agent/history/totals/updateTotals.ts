/**
 * Runs one pass over the totals directory. It adds up the days that have no valid file and removes all other
 * entries. A pass keeps no state of its own, so the next pass continues wherever this one was interrupted.
 *
 * @source docs/contributing/daily-totals.md, "Writing and rebuilding"
 */
import { type BlockHeader, blockHash } from "../../core/ledger/blocks/block.ts";
import { withArchive } from "../../core/ledger/reports/archive.ts";
import { keysOf } from "../../core/ledger/reports/streetHistory.ts";
import { DAY_MS } from "../../core/units.ts";
import { improvableDifferences, removePrunedDifferences, storedHeights } from "../storedDifferences.ts";
import { type AccountTotals, AccountTotalsBuilder, finalEntriesIn } from "./accountTotals.ts";
import { gapsIn } from "./gaps.ts";
import type { Heights } from "./heldChain.ts";
import { HouseholdTotalsBuilder } from "./householdTotals.ts";
import { nextBoundary } from "./nextBoundary.ts";
import { type OpenedTotals, openTotals, type TotalsSource } from "./openTotals.ts";
import { type ListedRecord, listedRecords, type RecordTotals } from "./recordTotals.ts";
import { TotalsError } from "./totalsError.ts";
import { fileName, seriesOf, shortHash, type TotalsFile } from "./totalsFiles.ts";

export type UpdateModules = TotalsSource & {
  /** The first interval that is not settled. */
  readonly nextInterval: number;
  /** True if the street has terms for records. Each day then gets a list of its records. */
  readonly hasRecords?: boolean;
  /** True if the pass also looks for damaged results of the final settlement. */
  readonly isAudit?: boolean;
  /** Called between two small steps. It may wait, or throw to end the pass. */
  readonly pace: () => Promise<void>;
};

/** Counts of files, and of the statement archives that could not be added up. */
export type UpdateReport = {
  readonly files: number;
  readonly written: number;
  readonly removed: number;
  readonly skippedVolumes: number;
};

/**
 * Brings the totals directory up to date with the ledger.
 *
 * @throws TotalsError `TOTALS_SOURCE`, `TOTALS_WRITE`; StoreError
 */
export async function updateTotals(modules: UpdateModules): Promise<UpdateReport> {
  return new Pass(modules, await openTotals({ ...modules, isKeeper: true })).run();
}

class Pass {
  readonly #modules: UpdateModules;
  readonly #opened: OpenedTotals;
  /** The names of the files to keep. */
  readonly #kept = new Set<string>();
  #usableArchive: Heights | null = null;
  #written = 0;
  #skippedArchives = 0;

  constructor(modules: UpdateModules, opened: OpenedTotals) {
    this.#modules = modules;
    this.#opened = opened;
  }

  async run(): Promise<UpdateReport> {
    const { files, differences, head } = this.#modules;
    const { whole, pruned } = this.#opened.chain;

    // A day is added up again if older blocks have arrived, with which more of its late energy can be settled.
    const improvable = differences ? await improvableDifferences(differences, head.base) : [];
    const valid = (await this.#validDays()).filter(
      ({ first, last }) => !improvable.some(({ height }) => first <= height && height <= last),
    );

    await this.#restoreDifferences();

    // Newer gaps come first. Within a gap the oldest day comes first, because each day begins where the last one ended.
    for (const range of [whole, ...pruned.toReversed()])
      for (const gap of gapsIn(range, valid).toReversed()) await this.#fill(gap);

    for (const { name } of improvable) await differences?.remove(name);
    if (differences) await removePrunedDifferences(differences, { ...this.#modules, base: head.base });
    const unused = (await files.names()).filter((name) => !this.#kept.has(name));
    for (const name of unused) await files.remove(name);
    const counts = { files: this.#kept.size, written: this.#written, removed: unused.length };
    return { ...counts, skippedVolumes: this.#skippedArchives };
  }

  /**
   * Returns the days whose files are valid. A day needs the household's file, the accounts file
   * while any of its blocks is kept, and the list of records if the street has terms for them.
   */
  async #validDays(): Promise<readonly Heights[]> {
    const { files, pace, hasRecords } = this.#modules;
    const { chain, household, accounts, records } = this.#opened;
    const accountsByLast = new Map(accounts.map((file) => [file.last, file]));
    const recordsByLast = new Map(records.map((file) => [file.last, file]));
    const valid: Heights[] = [];
    for (const own of household) {
      await pace();
      const day: (TotalsFile | undefined)[] =
        own.last < chain.whole.first ? [own] : [own, accountsByLast.get(own.last)];
      if (hasRecords) day.push(recordsByLast.get(own.last));
      const isValid = day.every((file) => file?.first === own.first && files.isIntact(file));
      if (!isValid || own.first <= (valid.at(-1)?.last ?? 0)) continue;
      valid.push(own);
      for (const file of day) this.#kept.add(fileName(file ?? own));
    }
    return valid;
  }

  /** Computes lost results of the final settlement again now, because the blocks that they need are pruned before their own. */
  async #restoreDifferences(): Promise<void> {
    const { differences, files, pace } = this.#modules;
    const { chain, accounts } = this.#opened;
    if (differences === undefined) return;

    const stored = await storedHeights(differences, this.#modules);
    for (const file of accounts) {
      await pace();
      const totals = files.read<AccountTotals>(file);
      const entries = totals === null ? [] : finalEntriesIn(totals, chain.whole);
      const lost = entries.filter(({ kind, height }) => kind === "difference" && !stored.has(height));
      for (const at of new Set(lost.map(({ height }) => height))) await chain.provenBlock(at);
    }
  }

  async #fill({ first, last }: Heights): Promise<void> {
    for (let at = first; at <= last;) {
      const skipped = await this.#unusableArchive(at);
      if (skipped !== null) this.#skippedArchives += 1;
      at = (skipped ?? (await this.#addUpDay({ first: at, last }))).last + 1;
    }
  }

  /**
   * Adds up and writes one day. Returns the blocks it has handled: up to the end of the day or the gap, or
   * the whole gap if the day is not over yet.
   */
  async #addUpDay(gap: Heights): Promise<Heights> {
    const { nextInterval, pace, hasRecords } = this.#modules;
    const { context, chain, streetHistory, keys } = this.#opened;
    const { intervalMs } = context.genesis;
    let block = await chain.provenBlock(gap.first);
    const opening = block.header;
    const dayEnd = nextBoundary(opening.from, intervalMs, DAY_MS);
    if (dayEnd > nextInterval) return this.#keepDifferences(gap);
    const own = new HouseholdTotalsBuilder(keys, intervalMs);
    const accounts =
      gap.first < chain.whole.first ? null : new AccountTotalsBuilder(streetHistory, intervalMs);
    const records: ListedRecord[] = [];
    for (;;) {
      records.push(...listedRecords(block));
      own.add(block);
      accounts?.add(block);
      await pace();
      const { header } = block;
      const at = header.height + 1;
      if (header.to + 1 >= dayEnd || at > gap.last || (await this.#unusableArchive(at)) !== null) break;
      block = await chain.provenBlock(at);
      if (block.header.parentHash !== blockHash(header))
        throw new TotalsError("TOTALS_SOURCE", { height: at });
    }
    const day = dayOf(opening, block.header);
    const listed: RecordTotals = { isWhole: accounts !== null, records };
    if (hasRecords) await this.#write({ ...day, series: seriesOf("records", context) }, listed);
    if (accounts !== null)
      await this.#write({ ...day, series: seriesOf("accounts", context) }, accounts.totals());
    await this.#write({ ...day, series: seriesOf("household", context, keys) }, own.totals());
    return day;
  }

  /** Reads the blocks of a day that is not over, which stores their differences for the household's screens. */
  async #keepDifferences(gap: Heights): Promise<Heights> {
    const { differences, pace } = this.#modules;
    const { chain } = this.#opened;
    for (let at = Math.max(gap.first + 1, chain.whole.first); differences && at <= gap.last; at++) {
      await chain.provenBlock(at);
      await pace();
    }
    return gap;
  }

  /**
   * Returns the range of the archive that contains a block, if that archive must be skipped. An archive is
   * skipped if it is damaged, belongs to a neighbour, or names a household key that is not in the membership
   * history.
   */
  async #unusableArchive(at: number): Promise<Heights | null> {
    const { chain, streetHistory, name, keys } = this.#opened;
    const found = await chain.archiveAt(at);
    if (found === null) return null;
    const { range, archive } = found;
    if (range === this.#usableArchive) return null;
    if (archive === null || ![...archive.keys].some((key) => keys.has(key))) return range;
    if (keysOf(withArchive(streetHistory, archive), name).size !== keys.size) return range;
    this.#usableArchive = range;
    return null;
  }

  async #write(file: TotalsFile, content: object): Promise<void> {
    const { files } = this.#modules;
    // Remove the entry first, because a directory with this name would make the rename fail.
    await files.remove(fileName(file));
    await files.write(file, content);
    this.#kept.add(fileName(file));
    this.#written += 1;
  }
}

function dayOf(opening: BlockHeader, closing: BlockHeader): Omit<TotalsFile, "series"> {
  return {
    first: opening.height,
    last: closing.height,
    from: opening.from,
    to: closing.to + 1,
    parent: shortHash(opening.parentHash),
    head: shortHash(blockHash(closing)),
  };
}
