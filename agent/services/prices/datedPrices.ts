/** Runs the publisher and the fetcher of dated prices, and reports the prices that are missing. */
import type { PricesApi } from "../../api/priceQueue.ts";
import type { Code } from "../../codes/codes.ts";
import { marketPriceAt } from "../../core/market/priceSeries.ts";
import { spansOfSeries } from "../../core/market/priceSpans.ts";
import type { PolicyTariff } from "../../core/membership/tariff.ts";
import { intervalIndex, pricePerKwh } from "../../core/units.ts";
import { accept } from "../../core/verdict.ts";
import type { PriceQueueStore } from "../../ports/prices.ts";
import type { Closers } from "../base/closers.ts";
import { datedPeriods, earliestPriced, type PricesLedger } from "./datedPeriods.ts";
import { PriceFetcher, type PriceFetcherModules } from "./priceFetcher.ts";
import { PricePublisher, type PricePublisherModules } from "./pricePublisher.ts";

/** The dependencies of {@link startDatedPrices}. */
export type DatedPricesModules = Omit<PricePublisherModules, "priceQueue"> &
  PriceFetcherModules & {
    readonly ledger: PricesLedger & { onCommit(listener: () => void): () => void };
    /** Absent if nothing is persisted. */
    readonly priceQueue?: PriceQueueStore | undefined;
  };

/** The running service. */
export type DatedPrices = PricesApi & { notices(): readonly PriceNotice[] };

type PriceNotice = { readonly code: Code; readonly says?: string };

/** The publisher is warned this long before prices run out, which leaves an evening to import a day. */
const WARN_AHEAD_MS = 6 * 3_600_000;
const NOT_PERSISTED: PriceQueueStore = { load: async () => null, keep: async () => {} };

/** Loads the queue, and publishes and fetches prices after every block. */
export async function startDatedPrices(modules: DatedPricesModules, closers: Closers): Promise<DatedPrices> {
  const publisher = new PricePublisher({ ...modules, priceQueue: modules.priceQueue ?? NOT_PERSISTED });
  await publisher.start();
  const fetcher = new PriceFetcher(modules, publisher);
  const work = () => {
    void publisher.publish();
    fetcher.check();
  };
  const stopListening = modules.ledger.onCommit(work);
  closers.push(() => {
    stopListening();
    fetcher.stop();
    return publisher.stop();
  });
  work();
  return {
    hourlyPrices: modules.hourlyPrices === true,
    queuePrices: (request) => queuePrices(publisher, request),
    notices: () => {
      if (!publisher.isCurrent()) return [];
      const refused = publisher.refusal && { code: publisher.refusal };
      const missing = missingHere(modules, publisher, fetcher.lacking()) ?? missingFromPublisher(modules);
      return [fetcher.fault(), refused, missing].filter((one) => one !== null);
    },
  };
}

async function queuePrices(
  publisher: PricePublisher,
  request: Parameters<PricesApi["queuePrices"]>[0],
): ReturnType<PricesApi["queuePrices"]> {
  const series = request.series.map(({ from, step, prices }) => ({
    from: intervalIndex(from),
    step,
    prices: prices.map((price) => pricePerKwh(BigInt(price))),
  }));
  const verdict = await publisher.add(spansOfSeries(series));
  if (verdict.kind !== "accept") return verdict;
  const added = verdict.value;
  const from = added[0]?.from ?? 0;
  const to = added.at(-1)?.to ?? 0;
  return accept({ schema: "edso.queued-prices/1", from, to, prices: added.length });
}

/** Reports the first day for which this gateway should publish prices soon and has none. */
function missingHere(
  { clock, ledger }: DatedPricesModules,
  publisher: PricePublisher,
  lacking: readonly string[],
): PriceNotice | null {
  const [gap] = publisher.unpriced(publisher.ownPeriods(clock.nowMs() + WARN_AHEAD_MS));
  if (gap === undefined) return null;
  const day = localDay(gap.tariff, gap.from, ledger);
  const cause = lacking.length === 0 ? "" : `, because they are not available from ${lacking.join(" or ")}`;
  return {
    code: "PRICES_MISSING",
    says: `Dated prices are missing for ${day}${cause}. The weekly tariff applies instead.`,
  };
}

/**
 * Reports that the prices of a bidding zone are missing now, and that none are coming. Every gateway does this,
 * because the publisher itself may be offline.
 */
function missingFromPublisher({ clock, ledger, self }: DatedPricesModules): PriceNotice | null {
  const { nextInterval, series = [] } = ledger.state;
  const [period] = datedPeriods(ledger, { from: nextInterval, to: nextInterval + 1 });
  if (period?.zone == null || period.publisher === self) return null;
  const intervals = [nextInterval, earliestPriced(ledger, clock.nowMs())];
  if (intervals.some((at) => marketPriceAt(series, period.publisher, at) !== null)) return null;
  const name = ledger.next.roster.byId.get(period.publisher)?.name ?? "The publisher has left the street and";
  const day = localDay(period.tariff, nextInterval, ledger);
  return {
    code: "PRICES_MISSING",
    says: `${name} has not published the dated prices for ${day}. The weekly tariff applies instead.`,
  };
}

function localDay({ offsets }: PolicyTariff, at: number, { next }: PricesLedger): string {
  const minutes = offsets.findLast(({ from }) => from <= at)?.minutes ?? 0;
  return new Date(at * next.genesis.intervalMs + minutes * 60_000).toISOString().slice(0, 10);
}
