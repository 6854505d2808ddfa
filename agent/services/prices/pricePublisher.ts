/**
 * Signs the queued market prices with this gateway's key, while the policy names it as the publisher. After each
 * block it compares the queue with the ledger, and signs what differs and is within the ledger's horizon.
 *
 * @source docs/reference/protocol/tariffs.md, "Dated prices"
 */
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { SignedTransaction, TransactionContent } from "../../core/ledger/state/transaction.ts";
import { applyPrices, type PricesRefusal } from "../../core/ledger/transactions/applyPrices.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import { type PriceSeries, SERIES_HORIZON_MS, seriesEnd } from "../../core/market/priceSeries.ts";
import {
  isKnownPrice,
  MAX_QUEUED_DAYS,
  MAX_QUEUED_PRICES,
  MAX_SERIES_MS,
  overlaid,
  type PriceSpan,
  type Span,
  seriesOfSpans,
  spansOutside,
  spansWithin,
} from "../../core/market/priceSpans.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { DAY_MS } from "../../core/units.ts";
import { accept, reject, type Verdict } from "../../core/verdict.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { PriceQueueStore } from "../../ports/prices.ts";
import {
  type DatedPeriod,
  datedPeriods,
  earliestPriced,
  type PricesLedger,
  publishedPrices,
} from "./datedPeriods.ts";
import { EMPTY_QUEUE, keepQueue, loadQueue, type QueuedPrices } from "./priceQueue.ts";

/** The dependencies of {@link PricePublisher}. */
export type PricePublisherModules = {
  readonly self: MemberId;
  readonly ledger: PricesLedger;
  readonly clock: Clock;
  /** Returns true while peers report a higher head. */
  readonly isBehind: () => boolean;
  readonly own: {
    submit(content: TransactionContent): Promise<unknown>;
    waiting(): readonly SignedTransaction[];
  };
  readonly priceQueue: PriceQueueStore;
  readonly logger: Logger;
};

/** The reasons for which prices are not queued. */
export type QueueRefusal = "PRICES_NOT_PUBLISHER" | "PRICES_PAST" | "PRICES_QUEUE_FULL";

/** Half of a member's allowance, so that prices never keep its votes and bids from being signed. */
const MAX_WAITING = 2;
/** A ledger that is further behind the clock than this may not show the current policy. */
const MAX_LAG_INTERVALS = 8;

/** Owns the queue of market prices, and publishes it. */
export class PricePublisher {
  readonly #modules: PricePublisherModules;
  #queue: QueuedPrices = EMPTY_QUEUE;
  #refusal: PricesRefusal | null = null;
  #working: Promise<unknown> = Promise.resolve();
  #isStopped = false;

  constructor(modules: PricePublisherModules) {
    this.#modules = modules;
  }

  /** The content of the queue, including prices that are already published. */
  get queue(): QueuedPrices {
    return this.#queue;
  }

  /** The reason why the ledger would refuse the next series, or null. */
  get refusal(): PricesRefusal | null {
    return this.#refusal;
  }

  async start(): Promise<void> {
    this.#queue = await loadQueue(this.#modules.priceQueue, this.#modules.logger);
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#working;
  }

  /** Returns true if the clock is trusted and the ledger is up to date. */
  isCurrent(): boolean {
    const { clock, ledger, isBehind } = this.#modules;
    const lag = clock.nowMs() / ledger.next.genesis.intervalMs - ledger.state.nextInterval;
    return clock.trust() !== "unsynchronised" && !isBehind() && lag <= MAX_LAG_INTERVALS;
  }

  /** Returns the periods before `untilMs` for which this gateway can still publish prices. */
  ownPeriods(untilMs: number): readonly DatedPeriod[] {
    const { ledger, clock, self } = this.#modules;
    const to = Math.ceil(untilMs / ledger.next.genesis.intervalMs);
    const range = { from: earliestPriced(ledger, clock.nowMs()), to };
    return datedPeriods(ledger, range).filter(({ publisher }) => publisher === self);
  }

  /** Returns the parts of the spans for which neither the queue nor the ledger has a price. */
  unpriced<One extends Span>(spans: readonly One[]): readonly One[] {
    const { ledger, self } = this.#modules;
    return spansOutside(spansOutside(spans, this.#queue.spans), publishedPrices(ledger.state, self));
  }

  /**
   * Adds prices to the queue, where they replace earlier ones for the same intervals. Resolves with the prices
   * that can still be published, once they would survive a power cut.
   *
   * @param zone the bidding zone to record in the queue
   * @throws ServiceError `PRICES_NOT_DURABLE`
   */
  async add(
    spans: readonly PriceSpan[],
    zone?: string,
  ): Promise<Verdict<readonly PriceSpan[], QueueRefusal>> {
    const verdict = await this.#inTurn(() => this.#add(spans, zone));
    await this.publish();
    return verdict;
  }

  /** Signs the series that are due. A failure is logged, and the next call tries again. */
  publish(): Promise<void> {
    return this.#inTurn(() => this.#publish()).catch((error: unknown) =>
      this.#modules.logger.error("prices.not-published", error),
    );
  }

  async #add(
    spans: readonly PriceSpan[],
    zone?: string,
  ): Promise<Verdict<readonly PriceSpan[], QueueRefusal>> {
    const { ledger, clock, priceQueue, logger } = this.#modules;
    const untilMs = clock.nowMs() + MAX_QUEUED_DAYS * DAY_MS;
    const from = earliestPriced(ledger, clock.nowMs());
    const to = spans.at(-1)?.to ?? 0;
    if (to <= from) return reject("PRICES_PAST", "all of the prices start too soon or are in the past");
    if (to * ledger.next.genesis.intervalMs > untilMs)
      return reject("PRICES_QUEUE_FULL", `the prices reach more than ${MAX_QUEUED_DAYS} days ahead`);
    const added = this.ownPeriods(untilMs).flatMap((period) => spansWithin(spans, period));
    if (added.length === 0)
      return reject("PRICES_NOT_PUBLISHER", "this gateway is not the publisher for the time of these prices");
    const coming = spansWithin(this.#queue.spans, { from, to: Number.POSITIVE_INFINITY });
    const queue = { zone: zone ?? this.#queue.zone, spans: overlaid(coming, added) };
    if (queue.spans.length > MAX_QUEUED_PRICES)
      return reject("PRICES_QUEUE_FULL", `the queue would hold more than ${MAX_QUEUED_PRICES} prices`);
    await keepQueue(priceQueue, queue);
    this.#queue = queue;
    logger.info("prices.queued", { prices: added.length });
    return accept(added);
  }

  async #publish(): Promise<void> {
    const { ledger, self, own, logger } = this.#modules;
    this.#refusal = null;
    if (this.#queue.spans.length === 0 || !this.isCurrent()) return;
    if (!this.#isStillPublisher()) return this.#clear();
    while (!this.#isStopped && this.#waiting().length < MAX_WAITING) {
      const state = this.#expectedState();
      const series = this.#nextSeries(state);
      if (series === null) return;
      const verdict = applyPrices(ledger.next, state, self, series);
      if (verdict.kind !== "accept") {
        // A series that reaches too far is due after a later block.
        if (verdict.code !== "PRICES_TOO_FAR") this.#refusal = verdict.code;
        return;
      }
      await own.submit({ kind: "prices", series });
      logger.info("prices.signed", { from: series.from, to: seriesEnd(series) });
    }
  }

  /** Returns the series that starts with the first queued price that the state lacks, or null. */
  #nextSeries(state: LedgerState): PriceSeries | null {
    const { ledger, clock, self } = this.#modules;
    // The range exceeds the horizon by a whole series, so that the horizon never cuts one into small pieces.
    const periods = this.ownPeriods(clock.nowMs() + SERIES_HORIZON_MS + MAX_SERIES_MS);
    const queued = periods.flatMap((period) => spansWithin(this.#queue.spans, period));
    const published = publishedPrices(state, self);
    const isNew = (span: PriceSpan) => !isKnownPrice(span, published);
    const first = queued.findIndex(isNew);
    if (first < 0) return null;
    const changed = queued.slice(first, queued.findLastIndex(isNew) + 1);
    return seriesOfSpans(changed, ledger.next.genesis.intervalMs)[0] ?? null;
  }

  /** Returns the state with the prices of this gateway's waiting transactions. */
  #expectedState(): LedgerState {
    const { ledger, self: publisher } = this.#modules;
    const waiting = this.#waiting().flatMap(({ transaction: { content } }) =>
      content.kind === "prices" ? { ...content.series, publisher } : [],
    );
    return { ...ledger.state, series: [...(ledger.state.series ?? []), ...waiting] };
  }

  /** The outbox releases a transaction only some time after its block, so the ledger decides what still waits. */
  #waiting(): readonly SignedTransaction[] {
    const { own, ledger, self } = this.#modules;
    const settled = lastSequence(ledger.state, self);
    return own
      .waiting()
      .filter(({ transaction }) => transaction.signer === self && transaction.sequence > settled);
  }

  #isStillPublisher(): boolean {
    const { ledger, self } = this.#modules;
    const { policies, nextInterval } = ledger.state;
    const starts = [
      nextInterval,
      ...policies.map(({ policy }) => policy.from).filter((at) => at > nextInterval),
    ];
    return starts.some((from) => datedPeriods(ledger, { from, to: from + 1 })[0]?.publisher === self);
  }

  async #clear(): Promise<void> {
    await keepQueue(this.#modules.priceQueue, EMPTY_QUEUE);
    this.#queue = EMPTY_QUEUE;
    this.#modules.logger.info("prices.queue-cleared");
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const turn = this.#working.then(work);
    this.#working = turn.catch(() => undefined);
    return turn;
  }
}
