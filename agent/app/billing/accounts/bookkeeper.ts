/**
 * Keeps a site's daily summaries up to date with its ledger, so that later queries need not read the blocks
 * again.
 */

import type { LedgerHistory } from "../../../api/history.ts";
import { type Block, readBlock } from "../../../core/ledger/blocks/block.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import {
  genesisState,
  type LedgerContext,
  rosterWithPendingChange,
} from "../../../core/ledger/state/context.ts";
import { type LedgerState, readState } from "../../../core/ledger/state/state.ts";
import { balanceOf } from "../../../core/market/accounts.ts";
import { coinsText } from "../../../core/market/coins.ts";
import { newestTariff } from "../../../core/market/policy.ts";
import { isSiteAccount } from "../../../core/market/siteAccount.ts";
import { type ListedMeteringPoint, meteringPointIdOf } from "../../../core/membership/meteringPoints.ts";
import { rosterOf } from "../../../core/membership/roster.ts";
import type { PolicyTariff } from "../../../core/membership/tariff.ts";
import { height, type IntervalIndex } from "../../../core/units.ts";
import { type BlockReader, storedBlocks } from "../../../history/storedBlocks.ts";
import { periodsBy } from "../../../input/calendar.ts";
import type { LocalTime } from "../../../input/localTime.ts";
import type { StoredBlock } from "../../../ports/ledgerStore.ts";
import { BillingError } from "../billingError.ts";
import { ledgerBalances } from "./balances.ts";
import { type DailySummary, DailySummaryBuilder, type Opening } from "./dailySummary.ts";
import { loadDailySummaries, saveDailySummary } from "./dailySummaryFiles.ts";
import { localText, type SiteAccounts, siteAccountsOf } from "./siteAccounts.ts";

/** Read access to a gateway's ledger, through the running agent or directly from disk. */
export type SiteLedger = BlockReader & {
  head(): Promise<{ readonly height: number; readonly base: number } | null>;
  readonly history: Pick<LedgerHistory, "stateAfter" | "changeAbove">;
};

/** A site's ledger context, its data directory, and the time zone that defines its days. */
export type SitePlace = {
  readonly context: LedgerContext;
  readonly dataDirectory: string;
  readonly time: LocalTime;
};

type ReadBlock = { readonly stored: StoredBlock; readonly block: Block };

/** Reading the head's state is retried, because a new block can be committed between the two requests. */
const HEAD_TRIES = 5;

/** Returns the tariff of the site's newest policy, which has its currency and time zone, or null. */
export async function siteTariff(ledger: SiteLedger, context: LedgerContext): Promise<PolicyTariff | null> {
  const { state } = await headOf(ledger, context);
  return newestTariff(state.policies.map(({ policy }) => policy));
}

/**
 * Builds, caches and splits the daily summaries. Only one caller may use it at a time. Methods that read the
 * ledger throw a `BillingError` with a `BOOKS_…` code.
 */
export class Bookkeeper {
  readonly ledger: SiteLedger;
  readonly place: SitePlace;
  #summaries: DailySummary[] = [];
  #state: LedgerState | null = null;
  #base = 0;

  constructor(ledger: SiteLedger, place: SitePlace) {
    this.ledger = ledger;
    this.place = place;
  }

  /**
   * Returns the site's accounts up to the ledger's head.
   *
   * @param onSummary reports progress after each complete day; it may throw to leave the rest for a later call
   */
  async read(onSummary: (height: number, head: number) => void = () => {}): Promise<SiteAccounts> {
    const { state, base } = await headOf(this.ledger, this.place.context);
    this.#base = base;
    if (rosterWithPendingChange(state).points === undefined && state.accounts === undefined)
      throw new BillingError("BOOKS_NO_SITE", { height: state.height });
    if (state.head !== this.#state?.head) {
      await this.#dropStaleSummaries();
      await this.#readUpTo(state, onSummary);
      this.#state = state;
    }
    const siteAccounts = siteAccountsOf(this.place, state, this.#summaries);
    assertBalancesMatch(siteAccounts);
    for (const { from } of siteAccounts.tenancies) await this.#split(from);
    return { ...siteAccounts, summaries: [...this.#summaries] };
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
      const why = `${localText(siteAccounts, boundary)} is ${boundary < siteAccounts.since ? `before the accounts begin on ${localText(siteAccounts, siteAccounts.since)}` : "within a day whose blocks have been deleted"}`;
      throw new BillingError("BOOKS_GONE", { why });
    }
    return { ...siteAccounts, summaries: [...this.#summaries] };
  }

  async block(at: number): Promise<ReadBlock> {
    if (at < this.#base) throw new BillingError("BOOKS_GONE", { height: at });
    return decoded(at, await this.ledger.block(height(at)));
  }

  /** Yields the blocks from height `first` to height `last`, fetching them in batches. */
  async *blocks(first: number, last: number): AsyncGenerator<ReadBlock, void> {
    if (first < this.#base) throw new BillingError("BOOKS_GONE", { height: first });
    let next = first;
    for await (const stored of storedBlocks(this.ledger, { from: height(first), to: height(last) }))
      yield decoded(next++, stored);
    if (next <= last) throw new BillingError("BOOKS_UNREADABLE", { height: next });
  }

  /**
   * Discards summaries that may be out of date: the unfinished day, days that a recovery has undone, and all
   * of them if the ledger now reaches further back than they do. Summaries without prices are made again if
   * their blocks still exist.
   */
  async #dropStaleSummaries(): Promise<void> {
    if (this.#summaries.length === 0) this.#summaries = await loadDailySummaries(this.place.dataDirectory);
    if (this.#state !== null) this.#summaries.pop();
    this.#state = null;
    if ((this.#summaries[0]?.first ?? 0) > this.#base + 1) this.#summaries = [];
    const unpriced = this.#summaries.findIndex(({ hasPrices, first }) => !hasPrices && first > this.#base);
    if (unpriced >= 0) this.#summaries.splice(unpriced);
    for (const { last, blockHash } of this.#summaries.toReversed()) {
      if (last >= this.#base && (await this.ledger.block(height(last)))?.blockHash === blockHash) return;
      this.#summaries.pop();
    }
  }

  async #readUpTo(head: LedgerState, onSummary: (height: number, head: number) => void): Promise<void> {
    const { context, time } = this.place;
    const begin = await stateAfter(this.ledger, context, this.#base);
    const opening: Opening = {
      balances: [...begin.money.accounts].filter(([account]) => isSiteAccount(account)),
      tenancies: begin.accounts?.tenancies ?? [],
      points: pointsIn(context, begin),
    };
    const unread = { from: this.#summaries.at(-1)?.to ?? begin.nextInterval, to: head.nextInterval };
    for (const { from, to } of periodsBy("day", time, unread, context.genesis.intervalMs)) {
      const before = this.#summaries.at(-1);
      const summary = await this.#summary(
        { from, to },
        before?.last ?? begin.height + 1,
        before ? null : opening,
      );
      const isWhole = to < head.nextInterval;
      this.#summaries.push(isWhole ? await saveDailySummary(this.place.dataDirectory, summary) : summary);
      if (isWhole) onSummary(summary.last, head.height);
    }
  }

  /** Splits the summary that contains `boundary`. Returns false if its blocks have been deleted. */
  async #split(boundary: IntervalIndex): Promise<boolean> {
    const index = this.#summaries.findIndex(({ from, to }) => from < boundary && boundary < to);
    const whole = this.#summaries[index];
    if (whole === undefined || whole.first < this.#base) return whole === undefined;
    const early = await this.#summary({ from: whole.from, to: boundary }, whole.first, whole.opening);
    const late = await this.#summary({ from: boundary, to: whole.to }, early.last, null);
    // Write the later part first. If the power fails between the two writes, the unsplit summary is still
    // valid.
    if (whole !== this.#summaries.at(-1)) await saveDailySummary(this.place.dataDirectory, late);
    this.#summaries.splice(index, 1, await saveDailySummary(this.place.dataDirectory, early), late);
    return true;
  }

  async #summary(period: Period, notBefore: number, opening: Opening | null): Promise<DailySummary> {
    const writer = new DailySummaryBuilder(period);
    // Each block settles at least one interval, and the first block may still belong to the previous summary.
    const atMost = notBefore + period.to - period.from;
    let first = notBefore;
    for await (const { block, stored } of this.blocks(notBefore, atMost)) {
      writer.add(block);
      if (block.header.to < period.from) first = stored.height + 1;
      if (block.header.to + 1 >= period.to)
        return writer.finish({ first, last: stored.height, blockHash: stored.blockHash, opening });
    }
    throw new BillingError("BOOKS_UNREADABLE", { height: atMost });
  }
}

function decoded(at: number, stored: StoredBlock | null): ReadBlock {
  const read = stored && readBlock(stored.block);
  if (stored === null || read?.kind !== "accept") throw new BillingError("BOOKS_UNREADABLE", { height: at });
  return { stored, block: read.value };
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
    const [here, there] = [summed.get(account) ?? 0n, balanceOf(money, account)];
    if (here !== there)
      throw new BillingError("BOOKS_DIFFER", {
        why: `account ${account} adds up to ${coinsText(here)}, but its ledger balance is ${coinsText(there)}`,
      });
  }
}

/** Returns the newest state, and the height at which the ledger starts. */
async function headOf(
  ledger: SiteLedger,
  context: LedgerContext,
  triesLeft = HEAD_TRIES,
): Promise<{ readonly state: LedgerState; readonly base: number }> {
  const { height: at = 0, base = 0 } = (await ledger.head()) ?? {};
  return stateAfter(ledger, context, at).then(
    (state) => ({ state, base }),
    (error) => (triesLeft > 1 ? headOf(ledger, context, triesLeft - 1) : Promise.reject(error)),
  );
}

async function stateAfter(ledger: SiteLedger, context: LedgerContext, at: number): Promise<LedgerState> {
  if (at === 0) return genesisState(context);
  const read = readState((await ledger.history.stateAfter(height(at))) ?? new Uint8Array());
  if (read.kind !== "accept") throw new BillingError("BOOKS_UNREADABLE", { height: at });
  return read.value;
}
