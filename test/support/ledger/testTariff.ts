/** Builds policies with a currency for tests, through the same planning as setup and `edso tariff set`. */
import { planTariff, type TariffPlan } from "../../../agent/app/prices/planTariff.ts";
import type { TariffRequest, TariffStreet } from "../../../agent/config/policy/tariffRequest.ts";
import { intervalIndex } from "../../../agent/core/units.ts";

/** Flat prices in euros. Neighbours trade at 0.20, halfway between the supplier's prices. */
export const EURO_REQUEST: TariffRequest = {
  currency: "EUR",
  timeZone: "Europe/Vienna",
  supplierSells: "0.32",
  supplierBuys: "0.08",
};

/** A grid-tied street without prices, at 2027-01-01 00:00 UTC. */
export const NEW_STREET: TariffStreet = {
  microgridId: "elm-street",
  intervalMs: 900_000,
  mode: "grid-tied",
  isSite: false,
  earliest: intervalIndex(Date.UTC(2027, 0, 1) / 900_000),
  deployed: [],
};

/** Returns the unsigned policy for {@link EURO_REQUEST} with the given changes. */
export function euroPolicy(
  request: TariffRequest = {},
  street: Partial<TariffStreet> = {},
): TariffPlan["policy"] {
  const plan = planTariff({ ...EURO_REQUEST, ...request }, { ...NEW_STREET, ...street });
  if (plan.kind === "refused") throw new Error(`${plan.field}: ${plan.says}`);
  return plan.policy;
}
