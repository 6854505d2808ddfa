/** Builds policies with weekly prices, and series of market prices, for tests of the ledger's rules. */
import type { PriceSeries } from "../../../agent/core/market/priceSeries.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { Policy } from "../../../agent/core/membership/policy.ts";
import type {
  DatedTerms,
  PolicyTariff,
  PriceName,
  WeeklyPrices,
} from "../../../agent/core/membership/tariff.ts";
import { intervalIndex, pricePerKwh } from "../../../agent/core/units.ts";
import { testPolicy, testStep } from "./testPolicy.ts";

/** Returns the usual test prices from a minute of the week on. `prices` replaces some of them. */
export function weekEntry(minute: number, prices: Partial<Record<PriceName, bigint>> = {}): WeeklyPrices {
  const { from: _, ...all } = testStep(0, prices);
  return { minute, ...all };
}

/** Returns `testPolicy` with a tariff in euros and UTC, under which the street pays the supplier. */
export function weeklyPolicy(
  from: number,
  tariff: Partial<PolicyTariff> = {},
  changes: Partial<Policy> = {},
): Policy & { readonly tariff: PolicyTariff } {
  return {
    ...testPolicy(from, { prices: [], ...changes }),
    tariff: {
      currency: "EUR",
      supplierPaidBy: "street",
      timeZone: "UTC",
      offsets: [{ from: intervalIndex(from), minutes: 0 }],
      week: [weekEntry(0)],
      mix: [],
      dated: null,
      ...tariff,
    },
  };
}

/** Returns dated terms under which neighbours trade at the market price, unless `formulas` says otherwise. */
export function datedTerms(publisher: MemberId, formulas: Partial<DatedTerms> = {}): DatedTerms {
  const trade = { permille: 1_000, markup: pricePerKwh(0n) };
  return { publisher, zone: null, trade, supplierSells: null, supplierBuys: null, ...formulas };
}

/** Returns a series of market prices, in micro-units per kWh. */
export function testSeries(from: number, prices: readonly bigint[], step = 1): PriceSeries {
  return { from: intervalIndex(from), step, prices: prices.map(pricePerKwh) };
}
