/**
 * Keeps a site's daily summaries up to date with its ledger, so that later queries need not read the blocks
 * again.
 */

import type { Period } from "../../../core/ledger/reports/statement.ts";
import { type LedgerContext, rosterWithPendingChange } from "../../../core/ledger/state/context.ts";
import type { LedgerState } from "../../../core/ledger/state/state.ts";
import { balanceOf } from "../../../core/market/accounts.ts";
import { coinsText } from "../../../core/market/coins.ts";
import { isSiteAccount } from "../../../core/market/siteAccount.ts";
import { type ListedMeteringPoint, meteringPointIdOf } from "../../../core/membership/meteringPoints.ts";
import { rosterOf } from "../../../core/membership/roster.ts";
import type { PolicyTariff } from "../../../core/membership/tariff.ts";
import { height, type IntervalIndex } from "../../../core/units.ts";
import { periodOfDate, periodsBy } from "../../../input/calendar.ts";
import type { LocalTime } from "../../../input/localTime.ts";
import { msg } from "../../../input/message.ts";
import { blockAt, type ReadBlock, readBlocks } from "../../ledger/reader/blocks.ts";
import { headAndBase, headState, type LedgerStates } from "../../ledger/reader/states.ts";
import type { StateSource } from "../../ledger/source.ts";
import { BillingError } from "../billingError.ts";
import { billingLedger } from "../billingLedger.ts";
import { tariffInForce } from "../bills/currencies.ts";
import { ledgerBalances } from "./balances.ts";
import { type DailySummary, DailySummaryBuilder, type Opening } from "./dailySummary.ts";
import {
  loadDailySummaries,
  type OnWriteError,
  type StoredSummary,
  saveDailySummary,
  saveMergedSummary,
} from "./dailySummaryFiles.ts";
import { mergeKeyOf } from "./mergedSummary.ts";
import { localText, type SiteAccounts, siteAccountsOf } from "./siteAccounts.ts";

/** A site's ledger context, its data directory, and the time zone that defines its days. */
export type SitePlace = {
  readonly context: LedgerContext;
  readonly dataDirectory: string;
  readonly time: LocalTime;
  /** By default, a summary that cannot be saved is only kept in memory. */
  readonly onWriteError?: OnWriteError;
};

/** Reports the last block of a finished day and the ledger's head. It may wait, or throw to leave the rest for later. */
export type OnSummary = (height: number, head: number) => unknown;

/** A summary with the builder that can extend it. */
type Built = { readonly summary: DailySummary; readonly builder: DailySummaryBuilder };

/** Returns the tariff in force, which has its currency and time zone, or null. */
export async function siteTariff(ledger: StateSource, context: LedgerContext): Promise<PolicyTariff | null> {
  const state = await headState(billingLedger(ledger, context));
  return tariffInForce(state);
}

/**
 * Builds, caches, splits and merges the daily summaries. Only one caller may use it at a time. Methods that read the
 * ledger throw a `BillingError` with a `BOOKS_…` code.
 */
export class Bookkeeper {
  readonly ledger: StateSource;
  readonly place: SitePlace;
  #summaries: readonly StoredSummary[] = [];
  /** The result of the last read that was completed. */
  #accounts: SiteAccounts | null = null;
  /** The unfinished day, so that a new block does not cost a read of the whole day. */
  #today: Built | null = null;
  #base = 0;

  constructor(ledger: StateSource, place: SitePlace) {
    this.ledger = billingLedger(ledger, place.context).source;
    this.place = place;
  }

  states(): Promise<LedgerStates> {
    return headAndBase({ source: this.ledger, context: this.place.context });
  }

  /** Returns the site's accounts up to the ledger's head. It returns the same object while nothing changes. */
  async read(onSummary: OnSummary = () => {}): Promise<SiteAccounts> {
    const { head: state, base } = await this.states();
    const known = base.height === this.#base ? this.#accounts : null;
    this.#base = base.height;
    if (rosterWithPendingChange(state).points === undefined && state.accounts === undefined)
      throw new BillingError("BOOKS_NO_SITE", { height: state.height });
    if (known?.state.head === state.head && known.summaries === this.#summaries) return known;
    this.#accounts = null;
    await this.#loadSummaries();
    await this.#readUpTo(base, state, onSummary);
    const siteAccounts = siteAccountsOf(this.place, state, this.#summaries);
    assertBalancesMatch(siteAccounts);
    for (const { from } of siteAccounts.tenancies) await this.#split(from);
    for (const { at } of siteAccounts.supplierChanges) await this.#split(at);
    await this.#merge(mergeKeyOf(siteAccounts));
    this.#accounts = { ...siteAccounts, summaries: this.#summaries };
    return this.#accounts;
  }

  /**
   * Splits the daily summaries so that one begins at each of the given intervals. Intervals that are not
   * settled yet are ignored.
   *
   * @param siteAccounts the result of the last {@link read}
   */
  async splitAt(siteAccounts: SiteAccounts, boundaries: readonly IntervalIndex[]): Promise<SiteAccounts> {
    for (const boundary of boundaries) {
      if (boundary >= siteAccounts.since && (await this.#split(boundary))) continue;
      const time = localText(siteAccounts, boundary);
      const why =
        boundary < siteAccounts.since
          ? msg`${time} is before the accounts begin on ${localText(siteAccounts, siteAccounts.since)}`
          : msg`${time} is within a day whose blocks have been deleted`;
      throw new BillingError("BOOKS_GONE", { why });
    }
    const summaries = this.#summaries;
    return siteAccounts.summaries === summaries ? siteAccounts : { ...siteAccounts, summaries };
  }

  async block(at: number): Promise<ReadBlock> {
    if (at < this.#base) throw new BillingError("BOOKS_GONE", { height: at });
    return blockAt(this.ledger, at);
  }

  /** Yields the blocks from height `first` to height `last`, fetching them in batches. */
  async *blocks(first: number, last: number): AsyncGenerator<ReadBlock, void> {
    if (first < this.#base) throw new BillingError("BOOKS_GONE", { height: first });
    yield* readBlocks(this.ledger, first, last, "refuse");
  }

  /**
   * Discards the unfinished day, and adds the summaries that another process has saved. It discards all summaries if
   * the ledger now reaches further back than they do.
   */
  async #loadSummaries(): Promise<void> {
    const beginsTooLate = () => (this.#summaries[0]?.first ?? Infinity) > this.#base + 1;
    // The blocks that a new SD card has fetched may continue older summaries from the backup.
    const known = beginsTooLate() ? [] : await this.#valid(this.#summaries.filter(({ files }) => files));
    this.#summaries = await loadDailySummaries(this.place.dataDirectory, this.#base, known);
    if (beginsTooLate()) this.#summaries = [];
    if (this.#summaries.at(-1) !== known.at(-1)) this.#summaries = await this.#valid(this.#summaries);
  }

  /**
   * Returns a series without the days that a recovery has undone. Summaries without prices are left out if their
   * blocks still exist, so that they are made again.
   */
  async #valid(series: readonly StoredSummary[]): Promise<readonly StoredSummary[]> {
    const unpriced = series.findIndex(({ hasPrices, first }) => !hasPrices && first > this.#base);
    const left = series.slice(0, unpriced < 0 ? undefined : unpriced);
    for (let last = left.pop(); last !== undefined; last = left.pop()) {
      if (await this.#isInLedger(last)) return [...left, last];
      left.push(...(last.days?.() ?? []));
    }
    return left;
  }

  async #isInLedger({ last, blockHash }: DailySummary): Promise<boolean> {
    return last >= this.#base && (await this.ledger.block(height(last)))?.blockHash === blockHash;
  }

  async #readUpTo(begin: LedgerState, head: LedgerState, onSummary: OnSummary): Promise<void> {
    const { context, time } = this.place;
    const opening: Opening = {
      balances: [...begin.money.accounts].filter(([account]) => isSiteAccount(account)),
      tenancies: begin.accounts?.tenancies ?? [],
      points: pointsIn(context, begin),
      restricted: begin.grid?.conditions.map(({ member }) => member) ?? [],
    };
    const unread = { from: this.#summaries.at(-1)?.to ?? begin.nextInterval, to: head.nextInterval };
    const { intervalMs } = context.genesis;
    for (const { date, from, to } of periodsBy("day", time, unread, intervalMs)) {
      const before = this.#summaries.at(-1);
      const { summary, builder } = (await this.#takeToday(from, to)) ?? {};
      const built = await this.#build(
        { from, to },
        summary?.first ?? before?.last ?? begin.height + 1,
        before ? null : opening,
        {
          builder: builder ?? new DailySummaryBuilder({ from, to: periodOfDate(time, date, intervalMs).to }),
          summary,
        },
      );
      const isWhole = to < head.nextInterval;
      if (!isWhole) this.#today = built;
      this.#summaries = [...this.#summaries, isWhole ? await this.#save(built.summary) : built.summary];
      if (isWhole) await onSummary(built.summary.last, head.height);
    }
  }

  /** Returns the unfinished day of the last read, if it is the start of the period and is still in the ledger. */
  async #takeToday(from: number, to: number): Promise<Built | null> {
    const today = this.#today;
    this.#today = null;
    if (today?.summary.from !== from || today.summary.to > to) return null;
    return (await this.#isInLedger(today.summary)) ? today : null;
  }

  /** Splits the summary that contains `boundary`. Returns false if its blocks have been deleted. */
  async #split(boundary: IntervalIndex): Promise<boolean> {
    const contains = ({ from, to }: Period) => from < boundary && boundary < to;
    const found = this.#summaries.find(contains);
    if (found === undefined || found.files?.some(({ from }) => from === boundary)) return true;
    const days: readonly StoredSummary[] = found.days?.() ?? [found];
    const whole = days.find(contains);
    if (whole === undefined || whole.first < this.#base) return whole === undefined;
    const { summary: early } = await this.#build(
      { from: whole.from, to: boundary },
      whole.first,
      whole.opening,
    );
    const { summary: late } = await this.#build({ from: boundary, to: whole.to }, early.last, null);
    // Write the later part first. If the power fails between the two writes, the unsplit summary is still
    // valid.
    const kept = whole.files === undefined ? late : await this.#save(late);
    const parts = days.toSpliced(days.indexOf(whole), 1, await this.#save(early), kept);
    this.#summaries = this.#summaries.toSpliced(this.#summaries.indexOf(found), 1, ...parts);
    return true;
  }

  /** Merges the saved summaries that have the same key. A merged one whose days no longer share a key is divided. */
  async #merge(keyOf: (from: number) => string): Promise<void> {
    const divided = this.#summaries.flatMap((summary): readonly StoredSummary[] => {
      const lastDay = summary.files?.at(-1)?.from ?? summary.from;
      return summary.days && keyOf(lastDay) !== keyOf(summary.from) ? summary.days() : [summary];
    });

    // Only neighbours with the same key are merged, so that the summaries stay in order and without gaps.
    const canMerge = ({ files, hasPrices }: StoredSummary) => files !== undefined && hasPrices === true;
    const groups: [StoredSummary, ...StoredSummary[]][] = [];
    for (const summary of divided) {
      const group = groups.at(-1);
      if (group && canMerge(group[0]) && canMerge(summary) && keyOf(group[0].from) === keyOf(summary.from))
        group.push(summary);
      else groups.push([summary]);
    }

    // A group that is already one merged summary is not written again.
    const merged: StoredSummary[] = [];
    for (const group of groups) {
      const isDone = !canMerge(group[0]) || (group.length === 1 && group[0].days !== undefined);
      merged.push(
        isDone ? group[0] : await saveMergedSummary(this.place.dataDirectory, group, this.place.onWriteError),
      );
    }
    this.#summaries = merged;
  }

  #save(summary: DailySummary): Promise<StoredSummary> {
    return saveDailySummary(this.place.dataDirectory, summary, this.place.onWriteError);
  }

  /** @param begun the builder to use, and the summary of the blocks that it already has */
  async #build(
    period: Period,
    notBefore: number,
    opening: Opening | null,
    begun: { readonly builder: DailySummaryBuilder; readonly summary?: DailySummary | undefined } = {
      builder: new DailySummaryBuilder(period),
    },
  ): Promise<Built> {
    const { builder, summary } = begun;
    if (summary?.to === period.to) return { builder, summary: { ...summary, opening } };
    const start = summary === undefined ? notBefore : summary.last + 1;
    // Each block settles at least one interval, and the first block may still belong to the previous summary.
    const atMost = start + period.to - (summary?.to ?? period.from);
    let first = notBefore;
    for await (const { block, stored } of this.blocks(start, atMost)) {
      builder.add(block);
      if (block.header.to < period.from) first = stored.height + 1;
      if (block.header.to + 1 < period.to) continue;
      const place = { to: period.to, first, last: stored.height, blockHash: stored.blockHash, opening };
      return { builder, summary: builder.finish(place) };
    }
    throw new BillingError("BOOKS_UNREADABLE", { height: atMost });
  }
}

/** Returns the metering points of a state, with their meters' serial numbers after any swaps. */
function pointsIn({ genesis }: LedgerContext, state: LedgerState): readonly ListedMeteringPoint[] {
  const delta = rosterWithPendingChange(state);
  const { byId } = rosterOf(genesis, delta);
  return (delta.points ?? []).map((point) => ({
    ...point,
    meters: byId.get(meteringPointIdOf(point.name))?.meters ?? [],
  }));
}

/**
 * Throws `BOOKS_DIFFER` unless the summaries add up to the ledger's balances, so that a damaged summary never
 * reaches a bill.
 */
function assertBalancesMatch(siteAccounts: SiteAccounts): void {
  const { money } = siteAccounts.state;
  const summed = ledgerBalances(siteAccounts);
  for (const account of [...summed.keys(), ...money.accounts.keys()].filter(isSiteAccount)) {
    const here = summed.get(account) ?? 0n;
    const there = balanceOf(money, account);
    if (here !== there)
      throw new BillingError("BOOKS_DIFFER", {
        why: msg`account ${account} adds up to ${coinsText(here)}, but its ledger balance is ${coinsText(there)}`,
      });
  }
}
