/** The schema of the street's prices in the form that energy managers such as evcc read. */
import * as z from "zod";
import type { InferReadonly } from "../commonSchemas.ts";

/** The response of `GET /api/v1/household/rates`. Prices are per kWh, in the currency or in ledger units. */
export const ratesView = z.object({
  schema: z.literal("edso.household-rates/1"),
  currency: z.string().nullable(),
  credit: z.string().optional().describe("The source and licence of day-ahead prices, if they are used."),
  rates: z
    .array(
      z.object({
        start: z.iso.datetime(),
        end: z.iso.datetime(),
        importPrice: z.number().describe("The price of energy that no neighbour supplies."),
        exportPrice: z.number().describe("The price of energy that no neighbour takes."),
        expectedPrice: z
          .number()
          .describe(
            "The price between neighbours with its fee if the forecast expects a surplus, and otherwise `importPrice`.",
          ),
      }),
    )
    .describe(
      "The quarter hours of the next two days that have prices, starting with the current one. With dated prices, they end where the published prices end.",
    ),
});
export type RatesView = InferReadonly<typeof ratesView>;
