/**
 * Lists the street's prices by quarter hour, for energy managers.
 *
 * @source docs/reference/surplus-outputs.md, "Prices"
 */
import type { ForecastView } from "../../api/household/forecast.ts";
import type { DayPricesView, NowView } from "../../api/household/now.ts";
import type { RatesView } from "../../api/household/rates.ts";
import type { TariffStepView } from "../../api/tariff.ts";
import { POLICY_LEAD_INTERVALS } from "../../core/ledger/transactions/applyPolicy.ts";

/** evcc plans in quarter hours, whatever the street's interval is. */
const SLOT_MS = 900_000;
const SLOTS = 2 * 96;
/** A smaller surplus cannot charge a car, which needs 6 A on one phase. */
const USABLE_SURPLUS_W = 1_380;
const MICRO = 1e6;

/** Returns the rates from now until the published prices end. A quarter hour has the prices of its first interval. */
export function ratesOf(
  { nowMs, street }: Pick<NowView, "nowMs" | "street">,
  { currency, credit, steps, publishedUntil = Number.POSITIVE_INFINITY }: Omit<DayPricesView, "schema">,
  hours: ForecastView["hours"],
): RatesView {
  // The weekly prices only stand in for dated ones that may still come. The ledger accepts none for the next intervals,
  // even in the block that is just being closed.
  const tooLateUntil = street ? Math.floor(nowMs / street.intervalMs) + POLICY_LEAD_INTERVALS : 0;
  const finalUntil = Math.max(publishedUntil, tooLateUntil);

  const starts = Array.from({ length: SLOTS }, (_, slot) => nowMs - (nowMs % SLOT_MS) + slot * SLOT_MS);
  const rates = starts.flatMap((startMs) => {
    // The current quarter hour may have begun before the street had prices.
    const atMs = Math.max(startMs, nowMs);
    const interval = street && Math.floor(atMs / street.intervalMs);
    if (interval !== null && interval >= finalUntil) return [];

    const step = steps.find(({ from, to }) => interval !== null && from <= interval && interval < to);
    const spareW = hours.find(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs)?.spareW ?? 0;
    const prices = step && pricesOf(step, street?.mode === "islanded", spareW >= USABLE_SURPLUS_W);
    const start = new Date(startMs).toISOString();
    const end = new Date(startMs + SLOT_MS).toISOString();
    return prices ? [{ start, end, ...prices }] : [];
  });
  return { schema: "edso.household-rates/1", currency, ...(credit !== undefined && { credit }), rates };
}

/** An island has no supplier, so it has no price in advance while an auction sets the price between neighbours. */
function pricesOf(step: TariffStepView, isIsland: boolean, expectsSurplus: boolean) {
  const shared = step.trade === null ? null : (Number(step.trade) + Number(step.fee)) / MICRO;
  const importPrice = isIsland ? shared : Number(step.supplierSells) / MICRO;
  if (importPrice === null) return null;
  const exportPrice = Number(isIsland ? step.trade : step.supplierBuys) / MICRO;
  return { importPrice, exportPrice, expectedPrice: (expectsSurplus ? shared : null) ?? importPrice };
}
