/**
 * Validates a series of market prices, and adds it to the state.
 *
 * @source docs/reference/protocol/tariffs.md, "Dated prices"
 */
import { MAX_SERIES, type PriceSeries, SERIES_HORIZON_MS, seriesEnd } from "../../market/priceSeries.ts";
import { accept, reject, type Verdict } from "../../verdict.ts";
import type { LedgerContext } from "../state/context.ts";
import { regulatorsPolicy } from "../state/policyInForce.ts";
import type { LedgerState } from "../state/state.ts";
import type { TransactionSigner } from "../state/transaction.ts";
import { POLICY_LEAD_INTERVALS } from "./applyPolicy.ts";

/** The reasons for which a series of market prices has no effect. */
export type PricesRefusal = "PRICES_NOT_PUBLISHER" | "PRICES_PAST" | "PRICES_TOO_FAR" | "PRICES_TOO_MANY";

/**
 * Publishes market prices. They replace the publisher's earlier ones for the same intervals, none of which has
 * begun.
 *
 * @param state the state after the block's intervals
 */
export function applyPrices(
  { genesis }: LedgerContext,
  state: LedgerState,
  signer: TransactionSigner,
  series: PriceSeries,
): Verdict<LedgerState, PricesRefusal> {
  const earliest = state.nextInterval + POLICY_LEAD_INTERVALS;
  const end = seriesEnd(series);
  if (series.from < earliest)
    return reject(
      "PRICES_PAST",
      `the prices start in interval ${series.from}, but the earliest allowed is ${earliest}`,
    );
  if ((end - state.nextInterval) * genesis.intervalMs > SERIES_HORIZON_MS) return reject("PRICES_TOO_FAR");
  const publisher = regulatorsPolicy(genesis, state, series.from)?.tariff?.dated?.publisher;
  if (publisher === undefined || publisher !== signer) return reject("PRICES_NOT_PUBLISHER");
  const kept = (state.series ?? []).filter(
    (one) => one.publisher !== publisher || one.from < series.from || seriesEnd(one) > end,
  );
  if (kept.length >= MAX_SERIES) return reject("PRICES_TOO_MANY");
  return accept({ ...state, series: [...kept, { ...series, publisher }] });
}
