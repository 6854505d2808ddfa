/**
 * Fetches day-ahead prices while the policy names a bidding zone and this gateway as the publisher. It sends a
 * request only when a price is missing that the auction should have set, which is usually once a day.
 */
import { backOff } from "../../base/backOff.ts";
import { zoneFault } from "../../core/market/biddingZones.ts";
import { hourlyMeans, type Span, spansOfTimes, spansWithin } from "../../core/market/priceSpans.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../core/units.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { PriceAnswer, PriceSource } from "../../ports/prices.ts";
import type { Random } from "../../ports/random.ts";
import type { PricesLedger } from "./datedPeriods.ts";
import type { PricePublisher } from "./pricePublisher.ts";

/** The dependencies of {@link PriceFetcher}. */
export type PriceFetcherModules = {
  readonly ledger: PricesLedger;
  readonly clock: Clock;
  readonly random: Random;
  /** Absent if this gateway must not contact a price service. */
  readonly priceSource?: PriceSource | undefined;
  /** It is asked if prices are still missing after the first source. */
  readonly secondPriceSource?: PriceSource | undefined;
  /** True if the mean of each hour is published instead of the auction's quarter hours. */
  readonly hourlyPrices?: boolean | undefined;
  readonly logger: Logger;
};

/** Why prices are not being fetched. */
export type FetchFault = {
  readonly code: (PriceAnswer & { kind: "failed" })["code"] | "PRICES_NOT_FETCHED";
  readonly says: string;
};

/** Intervals that need the prices of a zone, and the reason why they cannot be fetched, if there is one. */
type Wanted = {
  readonly zone: string;
  readonly isNewest: boolean;
  readonly spans: readonly Span[];
  readonly obstacle: string | null;
};

/** A source, and the outcome of its last request. */
type Service = {
  readonly name: string;
  readonly source: PriceSource;
  /** The monotonic time until which it has asked to be left alone. */
  notBeforeMs: number;
  hasAnswered: boolean;
  failure: FetchFault | null;
};

const NOT_ASKED = { hasAnswered: false, failure: null };
/** The auction's results appear at about 13:00 Central European Time. This time of the UTC day is after that. */
const RESULTS_AT_MS = 12.5 * HOUR_MS;
/** The auction's day ends at 22:00 UTC in summer, and an hour later in winter. */
const DAY_ENDS_AT_MS = 22 * HOUR_MS;
/** Energy-Charts allows two requests a minute. This delay keeps to that even if the agent restarts in a loop. */
const FIRST_DELAY_MS = 30_000;
/** Streets close their blocks at the same moments, so a random delay spreads their requests. */
const SPREAD_MS = 20_000;
/** The pause doubles after each request that leaves prices missing. */
const PAUSE_MS = { first: 5 * MINUTE_MS, longest: HOUR_MS } as const;
/** A longer `Retry-After` is shortened, so that one response cannot stop the prices for days. */
const MAX_RETRY_AFTER_MS = 6 * HOUR_MS;

/** Fills the publisher's queue from the price services. */
export class PriceFetcher {
  readonly #modules: PriceFetcherModules;
  readonly #publisher: PricePublisher;
  /** The monotonic time before which no request is sent. */
  #notBeforeMs: number;
  #attempts = 0;
  readonly #services: readonly Service[];
  /** The zones whose licence the first service has denied, until it sends their prices again. */
  readonly #unlicensed = new Set<string>();
  /** Set from the moment a request is scheduled until its answer is handled. */
  #cancel: Cancel | null = null;
  #isStopped = false;

  constructor(modules: PriceFetcherModules, publisher: PricePublisher) {
    this.#modules = modules;
    this.#publisher = publisher;
    this.#notBeforeMs = modules.clock.monotonicMs() + FIRST_DELAY_MS;
    const sources = Object.entries({
      "Energy-Charts": modules.priceSource,
      SMARD: modules.secondPriceSource,
    });
    this.#services = sources.flatMap(([name, source]) =>
      source ? { name, source, notBeforeMs: 0, ...NOT_ASKED } : [],
    );
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancel?.();
  }

  /** Returns why missing prices cannot be fetched, or null. */
  fault(): FetchFault | null {
    const wanted = this.#wanted(this.#dueUntilMs());
    if (wanted === null) return null;
    if (wanted.obstacle !== null)
      return { code: "PRICES_NOT_FETCHED", says: `Prices are not fetched, because ${wanted.obstacle}.` };

    // If one service answers, the other's silence is no fault of this gateway's connection.
    const isConnected = this.lacking().length > 0;
    const failures = this.#services.flatMap(({ failure }) => failure ?? []);
    return failures.find(({ code }) => !isConnected || code !== "PRICES_SERVICE_DOWN") ?? null;
  }

  /** Returns the names of the services that have answered without the prices that are due. */
  lacking(): readonly string[] {
    if (this.#wanted(this.#dueUntilMs()) === null) return [];
    return this.#services.filter(({ hasAnswered }) => hasAnswered).map(({ name }) => name);
  }

  /** Schedules a request if prices are missing. */
  check(): void {
    if (this.#isStopped || this.#cancel !== null) return;
    const { clock, random, logger } = this.#modules;
    if (this.#wanted(this.#dueUntilMs())?.obstacle !== null) {
      this.#attempts = 0;
      for (const service of this.#services) Object.assign(service, NOT_ASKED);
      return;
    }
    const delayMs = Math.max(0, this.#notBeforeMs - clock.monotonicMs()) + Math.floor(random() * SPREAD_MS);
    this.#cancel = clock.after(delayMs, async () => {
      const wasSent = await this.#fetch().catch((error: unknown) => logger.error("prices.not-queued", error));
      this.#cancel = null;
      if (wasSent !== false) this.check();
    });
  }

  /** Returns false if no request was needed after all, or the clock or the ledger is not ready. */
  async #fetch(): Promise<boolean> {
    const { clock } = this.#modules;
    const wanted = this.#publisher.isCurrent() ? this.#wanted(this.#dueUntilMs()) : null;
    if (wanted?.obstacle !== null) return false;

    const pauseMs = backOff(this.#attempts++, PAUSE_MS.first, PAUSE_MS.longest);
    try {
      for (const service of this.#services) {
        if (clock.monotonicMs() >= service.notBeforeMs) await this.#ask(service, wanted.zone, pauseMs);

        // Both services have the same data, so a licence that the first one denies is not sought at the second.
        const isRefused = this.#unlicensed.has(wanted.zone);
        if (this.#isStopped || isRefused || this.#wanted(this.#dueUntilMs())?.zone !== wanted.zone) break;
      }
    } finally {
      const firstFreeMs = Math.min(...this.#services.map(({ notBeforeMs }) => notBeforeMs));
      this.#notBeforeMs = Math.max(clock.monotonicMs() + pauseMs, firstFreeMs);
    }
    return true;
  }

  async #ask(service: Service, zone: string, backoffMs: number): Promise<void> {
    const { clock, logger, ledger, hourlyPrices } = this.#modules;
    const days = { first: dayOf(clock.nowMs()), last: dayOf(clock.nowMs() + DAY_MS) };
    const isHourly = hourlyPrices || ledger.next.genesis.intervalMs >= HOUR_MS;
    const answer = await service.source.dayAhead({ zone, ...days, ...(isHourly && { isHourly }) });
    if (this.#isStopped) return;

    // The prices are still right, and the second source takes over when the interface ends.
    if (answer.kind === "prices" && answer.isDeprecated)
      logger.warn("prices.service-deprecated", { source: service.name });

    service.hasAnswered = answer.kind === "prices";
    service.failure = null;
    if (answer.kind === "prices" && answer.prices.length > 0) this.#unlicensed.delete(zone);
    if (answer.kind === "prices") return this.#queue(zone, answer, service.name);

    const { code, why, retryAfterMs = 0 } = answer;
    if (code === "PRICES_NOT_LICENSED") this.#unlicensed.add(zone);
    const restMs = Math.min(MAX_RETRY_AFTER_MS, retryAfterMs);
    service.notBeforeMs = clock.monotonicMs() + restMs;
    service.failure = { code, says: `The price service ${service.name} ${why}.` };
    logger.warn("prices.fetch-failed", {
      zone,
      source: service.name,
      code,
      reason: why,
      pauseMs: Math.max(backoffMs, restMs),
    });
  }

  /** Queues only the prices that are missing, so that imported prices take precedence. */
  async #queue(zone: string, { prices }: PriceAnswer & { kind: "prices" }, source: string): Promise<void> {
    const { ledger, logger, hourlyPrices } = this.#modules;
    const spans = spansOfTimes(hourlyPrices ? hourlyMeans(prices) : prices, ledger.next.genesis.intervalMs);
    const wanted = this.#wanted(prices.at(-1)?.endMs ?? 0);
    const added = wanted?.zone === zone ? wanted.spans.flatMap((span) => spansWithin(spans, span)) : [];
    logger.info("prices.fetched", { zone, source, prices: prices.length, added: added.length });
    if (added.length > 0) await this.#publisher.add(added, wanted?.isNewest ? zone : undefined);
  }

  /** Returns the intervals before `untilMs` that lack a price, for the newest zone that has any. */
  #wanted(untilMs: number): Wanted | null {
    const periods = this.#publisher.ownPeriods(untilMs).filter(({ zone }) => zone !== null);
    const unset = this.#modules.priceSource === undefined ? "the setting priceService.url is not set" : null;
    for (const { zone, tariff } of periods.toReversed()) {
      if (zone === null) continue;
      const ofZone = periods.filter((period) => period.zone === zone);
      const isNewest = zone === periods.at(-1)?.zone;
      // After a change of zone, the prices that were fetched for the former one are replaced.
      const hasChanged = isNewest && (this.#publisher.queue.zone ?? zone) !== zone;
      const spans = hasChanged ? ofZone : this.#publisher.unpriced(ofZone);
      if (spans.length > 0)
        return { zone, isNewest, spans, obstacle: zoneFault(zone, tariff.currency) ?? unset };
    }
    return null;
  }

  /** Returns the end of the last day whose prices should exist by now. */
  #dueUntilMs(): number {
    const auctionDay = Math.floor((this.#modules.clock.nowMs() - RESULTS_AT_MS) / DAY_MS);
    return (auctionDay + 1) * DAY_MS + DAY_ENDS_AT_MS;
  }
}

function dayOf(atMs: number): string {
  return new Date(atMs).toISOString().slice(0, 10);
}
