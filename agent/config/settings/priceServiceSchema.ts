/** Settings for the service from which the publisher of dated prices fetches day-ahead prices. */
import * as z from "zod";
import { httpAddress } from "./recordsSchema.ts";

const ENERGY_CHARTS = "https://api.energy-charts.info";
/** Only demos and tests have shorter intervals than this. */
const SHORTEST_REAL_INTERVAL_MS = 300_000;

/** The `priceService` section of the configuration. */
export const priceServiceSchema = z
  .strictObject({
    url: httpAddress("Base URL of the Energy-Charts API, or of a proxy for it.", ENERGY_CHARTS),
  })
  .optional()
  .meta({
    description:
      "The source of day-ahead prices, used only while this gateway publishes the prices of a bidding zone. If omitted, Energy-Charts is used, unless clock.trust is assume or intervals are shorter than 5 minutes.",
  });

/** Returns the URL of the price service. A demo or a test gateway has none unless its settings name one. */
export function priceServiceUrl(
  config: {
    readonly priceService?: { readonly url: string } | undefined;
    readonly clock: { readonly trust: string };
  },
  intervalMs: number,
): string | null {
  const isReal = config.clock.trust !== "assume" && intervalMs >= SHORTEST_REAL_INTERVAL_MS;
  return config.priceService?.url ?? (isReal ? ENERGY_CHARTS : null);
}
