/** The schema of the street's currency and of its prices around the present. */

import * as z from "zod";
import { SHARINGS } from "../core/membership/sharing.ts";
import { SUPPLIER_PAYERS } from "../core/membership/tariff.ts";
import { type InferReadonly, microCoinsText } from "./commonSchemas.ts";

/** The prices per kWh for the intervals `[from, to)`. */
export const tariffStepView = z.object({
  from: z.int(),
  to: z.int(),
  policyVersion: z.int(),
  trade: microCoinsText.nullable().describe("The price between members, or null if an auction sets it."),
  supplierSells: microCoinsText,
  supplierBuys: microCoinsText,
  fee: microCoinsText.describe("What a buyer pays in addition to `trade`."),
});
export type TariffStepView = InferReadonly<typeof tariffStepView>;

/** The response of `GET /api/v1/tariff`. */
export const tariffView = z.object({
  schema: z.literal("edso.tariff/1"),
  street: z.string(),
  mode: z.enum(["grid-tied", "islanded"]),
  isSite: z.boolean().describe("True if the street has metering points."),
  intervalMs: z.int(),
  nextInterval: z.int().describe("The first interval of the next block."),
  protocolVersion: z.int().describe("The protocol version in force. A currency needs version 5."),
  currency: z.string().nullable().describe("An ISO 4217 code, or null if the street counts in ledger units."),
  timeZone: z.string().nullable(),
  supplierPaidBy: z
    .enum(SUPPLIER_PAYERS)
    .nullable()
    .describe("Who pays the supplier in the next interval. Null without a currency or without a supplier."),
  sharing: z
    .enum(SHARINGS)
    .optional()
    .describe(
      "How shared energy leaves the supplier's bill in the next interval. Absent if the street has not said.",
    ),
  networkCharge: microCoinsText
    .optional()
    .describe(
      "What a buyer pays per shared kWh outside the ledger. Present if `sharing` is `registered` or `unregistered`.",
    ),
  steps: z
    .array(tariffStepView)
    .describe(
      "The prices from 25 hours before the next interval to 49 hours after it, with dated prices and bylaws applied. Intervals without prices are left out.",
    ),
  publishedUntil: z
    .int()
    .optional()
    .describe(
      "Present if the street uses dated prices. From this interval on, none are published yet, and `steps` has the weekly prices.",
    ),
  hourlyPrices: z
    .literal(true)
    .optional()
    .describe("Present if this gateway publishes the mean of each hour's market prices."),
  credit: z
    .string()
    .optional()
    .describe(
      "Present if prices in `steps` are derived from a bidding zone's day-ahead prices. It names their source and licence, and must be shown with them.",
    ),
  policies: z
    .array(z.string())
    .describe(
      "The policies in the ledger state as canonical CBOR in hex. New prices keep their other terms.",
    ),
});
export type TariffView = InferReadonly<typeof tariffView>;
