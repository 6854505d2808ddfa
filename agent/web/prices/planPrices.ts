/** Plans the prices that were typed into the web UI, and describes policies for the browser. */

import { newTariffStreet, planTariff, type TariffPlan } from "../../app/prices/planTariff.ts";
import type { TariffStreet } from "../../config/policy/tariffRequest.ts";
import { NO_CREDIT_LIMIT, type Policy } from "../../core/membership/policy.ts";
import { choiceOf } from "../../core/membership/sharing.ts";
import { PRICE_NAMES, type WeeklyPrices } from "../../core/membership/tariff.ts";
import { intervalIndex } from "../../core/units.ts";
import type { NewStreet } from "../../ports/founding.ts";
import { PageError } from "../pageError.ts";
import type { TermsRequest, TypedTariff } from "../requestSchemas.ts";
import type { PricePreview, PriceSummary } from "./priceViews.ts";

/** The interval of a street whose settings name none. */
const USUAL_INTERVAL_SECONDS = 900;

/**
 * Plans the policy for typed prices.
 *
 * @throws PageError `PAGE_PRICES_INVALID`, whose details name the field and the fault
 */
export function planPrices(typed: TypedTariff, street: TariffStreet): TariffPlan {
  const plan = planTariff(typed, street);
  if (plan.kind === "planned") return plan;
  const { field, fault, says: why, window } = plan;
  throw new PageError("PAGE_PRICES_INVALID", { field, fault, why, ...(window !== undefined && { window }) });
}

/** Like {@link planPrices}, but for the genesis of a new street. */
export function planFirstPrices(typed: TypedTariff, street: NewStreet): TariffPlan {
  return planPrices(typed, newTariffStreet(street));
}

/**
 * Returns the prices with which a street would be created, or null if its settings have none.
 *
 * @throws PageError `PAGE_PRICES_INVALID`
 */
export function previewFirstPrices(terms: TermsRequest, nowMs: number): PricePreview | null {
  const { microgridId, mode, tariff, intervalSeconds = USUAL_INTERVAL_SECONDS } = terms;
  if (tariff === undefined) return null;
  const intervalMs = intervalSeconds * 1_000;
  const firstInterval = intervalIndex(Math.ceil(nowMs / intervalMs));
  return previewOf(planFirstPrices(tariff, { microgridId, mode, intervalMs, firstInterval }), intervalMs);
}

/** Describes a planned policy. */
export function previewOf({ policy, warnings }: TariffPlan, intervalMs: number): PricePreview {
  const { week, timeZone } = policy.tariff;
  return { prices: summaryOf(policy, week, timeZone, intervalMs), warnings };
}

/** Describes a policy whose weekly prices are given in the local time of `timeZone`. */
export function summaryOf(
  policy: Policy,
  week: readonly WeeklyPrices[],
  timeZone: string,
  intervalMs: number,
): PriceSummary {
  const { version, tariff, standingCharge } = policy;
  return {
    version,
    startsAtMs: policy.from * intervalMs,
    currency: tariff?.currency ?? null,
    timeZone: tariff?.timeZone ?? timeZone,
    supplierPaidBy: tariff?.supplierPaidBy ?? "street",
    sharing: choiceOf(tariff),
    networkCharge: `${tariff?.community?.networkCharge ?? 0n}`,
    week: week.map(({ minute, trade, supplierSells, supplierBuys }) => ({
      minute,
      trade: `${trade}`,
      supplierSells: `${supplierSells}`,
      supplierBuys: `${supplierBuys}`,
    })),
    isAuction: policy.pricing === "auction",
    dated: PRICE_NAMES.filter((name) => tariff?.dated?.[name]),
    fee: `${policy.fee}`,
    creditLimit: policy.creditLimit === NO_CREDIT_LIMIT ? null : `${policy.creditLimit}`,
    floor: `${policy.floor}`,
    cap: `${policy.cap}`,
    standingCharge: standingCharge === undefined ? null : `${standingCharge}`,
  };
}
