/** Finds the intervals for which the policies ask for dated prices, and the prices that the ledger has for them. */
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { POLICY_LEAD_INTERVALS } from "../../core/ledger/transactions/applyPolicy.ts";
import { seriesEnd } from "../../core/market/priceSeries.ts";
import { type PriceSpan, type Span, spansOfSeries } from "../../core/market/priceSpans.ts";
import { policiesOver } from "../../core/market/runOn.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { DatedTerms, PolicyTariff } from "../../core/membership/tariff.ts";
import { intervalIndex } from "../../core/units.ts";
import type { LedgerService } from "../ledger/ledger.ts";

/** The ledger, as far as dated prices need it. */
export type PricesLedger = Pick<LedgerService, "state" | "next">;

/** Intervals in which one policy with dated terms applies. */
export type DatedPeriod = Span & DatedTerms & { readonly tariff: PolicyTariff };

/** The time that a transaction is given to reach the DSO, and the same in intervals if that is shorter. */
const TRAVEL = { ms: 60_000, intervals: 2 } as const;

/** Returns the parts of a range in which dated prices apply, oldest first. */
export function datedPeriods({ state, next }: PricesLedger, range: Span): readonly DatedPeriod[] {
  if (range.from >= range.to || !state.policies.some(({ policy }) => policy.tariff?.dated)) return [];
  const first = intervalIndex(range.from);
  const last = intervalIndex(range.to - 1);
  return policiesOver(state.policies, first, last, next.genesis.intervalMs).flatMap(({ from, to, tariff }) =>
    tariff?.dated ? { ...tariff.dated, from, to, tariff } : [],
  );
}

/** Returns the first interval for which the ledger still accepts prices that are signed now. */
export function earliestPriced({ state, next }: PricesLedger, nowMs: number): number {
  const { intervalMs } = next.genesis;
  const arrivalMs = nowMs + Math.min(TRAVEL.ms, TRAVEL.intervals * intervalMs);
  return Math.max(state.nextInterval, Math.floor(arrivalMs / intervalMs)) + 1 + POLICY_LEAD_INTERVALS;
}

/** Returns a publisher's prices in the ledger, without the series that are already settled. */
export function publishedPrices(
  { series = [], nextInterval }: Pick<LedgerState, "series" | "nextInterval">,
  publisher: MemberId,
): readonly PriceSpan[] {
  return spansOfSeries(series.filter((one) => one.publisher === publisher && seriesEnd(one) > nextInterval));
}
