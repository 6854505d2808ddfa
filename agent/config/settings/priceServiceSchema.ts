/** Settings for the service from which the publisher of dated prices fetches day-ahead prices. */
import * as z from "zod";
import { httpAddress } from "./recordsSchema.ts";

const ENERGY_CHARTS = "https://api.energy-charts.info";
const SMARD = "https://www.smard.de/app";
/** Only demos and tests have shorter intervals than this. */
const SHORTEST_REAL_INTERVAL_MS = 300_000;

/** The `priceService` section of the configuration. */
export const priceServiceSchema = z
  .strictObject({
    url: httpAddress("Base URL of the Energy-Charts API, or of a proxy for it.", ENERGY_CHARTS),
    secondUrl: httpAddress(
      "Base URL of SMARD, or of a proxy for it. If omitted while url is set, SMARD is not asked.",
      SMARD,
    ).optional(),
  })
  .optional()
  .meta({
    description:
      "The sources of day-ahead prices, used only while this gateway publishes the prices of a bidding zone. If omitted, Energy-Charts and SMARD are used, unless clock.trust is assume or intervals are shorter than 5 minutes.",
  });

type PriceSettings = {
  readonly priceService?: { readonly url: string; readonly secondUrl?: string | undefined } | undefined;
  readonly clock: { readonly trust: string };
};

/** Returns the URL of the price service. A demo or a test gateway has none unless its settings name one. */
export function priceServiceUrl(config: PriceSettings, intervalMs: number): string | null {
  const isReal = config.clock.trust !== "assume" && intervalMs >= SHORTEST_REAL_INTERVAL_MS;
  return config.priceService?.url ?? (isReal ? ENERGY_CHARTS : null);
}

/** Returns the URL of the second price service. A gateway whose settings name a proxy contacts nothing else. */
export function secondPriceServiceUrl(config: PriceSettings, intervalMs: number): string | null {
  if (config.priceService !== undefined) return config.priceService.secondUrl ?? null;
  return priceServiceUrl(config, intervalMs) === null ? null : SMARD;
}
