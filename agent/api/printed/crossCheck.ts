/** The reconciliation of a site's bills with its main meter and its supplier. */

import * as z from "zod";

export const crossCheckView = z.object({
  importedWh: z.int(),
  exportedWh: z.int(),
  billedWh: z.int(),
  carriedWh: z.int().describe("The part of the metering difference that is carried over to the next period."),
  ownSupplierWh: z.int().optional().describe("The energy of flats with their own supplier, if there is any."),
  unbilledWh: z.int(),
  billedCents: z.int().describe("The sum of the five amounts below."),
  supplierCents: z.int(),
  leviesCents: z.int().describe("Fees, carbon charges and imbalance."),
  tradeRoundingCents: z
    .int()
    .describe("The result of rounding trades to a micro-coin: up for buyers and down for sellers."),
  elsewhereCents: z
    .int()
    .describe("Amounts for households that have their own gateway, and amounts missing from outdated bills."),
  billRoundingCents: z.int(),
});
export type CrossCheck = z.infer<typeof crossCheckView>;
