/** Schemas for listing the street's bids and for placing this gateway's bid. */

import * as z from "zod";
import { MAX_PRICE } from "../core/codec.ts";
import { FUELS, MEMBER_NAME } from "../core/membership/enrolment.ts";
import { type InferReadonly, microCoinsText } from "./commonSchemas.ts";
import type { JsonRequestFormat } from "./endpoint.ts";

/** A bid, with the member's name in place of its key. */
export const bidView = z.object({
  member: z.string(),
  side: z.enum(["buy", "sell"]),
  limit: microCoinsText.describe("Limit price per kWh."),
  capWh: z.int(),
  from: z.int().describe("The first interval that the bid applies to."),
  to: z
    .int()
    .nullable()
    .describe(
      "The first interval that the bid no longer applies to. Null if it applies until it is replaced or withdrawn.",
    ),
  area: z.string().nullable().describe("The buyer's preferred area, or null for no preference."),
  fuel: z.string().nullable(),
});
export type BidView = InferReadonly<typeof bidView>;

/** The response of `GET /api/v1/bids`. */
export const bidsView = z.object({
  schema: z.literal("edso.bids/1"),
  own: z.string().describe("The name of this gateway."),
  nextInterval: z.int().describe("The first interval that is not settled yet."),
  pricing: z
    .object({
      kind: z.enum(["schedule", "auction"]),
      floor: microCoinsText.describe("Lowest allowed price per kWh."),
      cap: microCoinsText,
    })
    .nullable()
    .describe("The pricing rules of the policy for that interval, or null if there is no policy."),
  bids: z.array(bidView).describe("All active bids, ordered by member."),
});
export type BidsView = InferReadonly<typeof bidsView>;

/** A price in whole micro-coins per kWh, as a decimal string. */
const price = z
  .string()
  .regex(/^(0|-?[1-9]\d{0,12})$/, { abort: true })
  .refine((text) => BigInt(text.replace("-", "")) <= MAX_PRICE);
const intervalOrNull = z.int().min(0).nullable();

/** The body of `POST /api/v1/bid`, which sets this gateway's bid. */
export const bidRequest = z.object({
  side: z.enum(["buy", "sell"]),
  limit: price.describe("Limit price in micro-coins per kWh."),
  capWh: z.int().min(0).describe("Maximum energy in Wh. 0 withdraws the bid."),
  from: intervalOrNull.describe("The first interval that the bid applies to, or null for the next interval."),
  to: intervalOrNull.describe(
    "The first interval that the bid no longer applies to. Null if it applies until it is replaced or withdrawn.",
  ),
  area: z.string().regex(MEMBER_NAME).nullable(),
  fuel: z.enum(FUELS).nullable(),
});
export type BidRequest = InferReadonly<typeof bidRequest>;

/** The format of the body of `POST /api/v1/bid`. */
export const BID: JsonRequestFormat<BidRequest> = {
  in: "json",
  schema: bidRequest,
  maxBytes: 512,
  refusal: {
    code: "API_BAD_BID",
    message: "a bid needs valid values for side, limit, capWh, from, to, area and fuel",
  },
};
