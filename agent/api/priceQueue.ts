/** The schemas and the endpoint for queuing market prices on the publisher's gateway. */
import * as z from "zod";
import { MAX_PRICE } from "../core/codec.ts";
import { MAX_SERIES_PRICES } from "../core/market/priceSeries.ts";
import type { Verdict } from "../core/verdict.ts";
import type { InferReadonly } from "./commonSchemas.ts";
import { type Endpoint, jsonResponse } from "./endpoint.ts";

/** A full queue of prices with seven digits and a sign takes 450 KB. */
const MAX_REQUEST_BYTES = 1_048_576;
/** A full queue of hourly prices needs 320 series, and each gap adds one. */
const MAX_REQUEST_SERIES = 1_024;
/** A day in the shortest intervals, and an interval far beyond any queue. */
const MAX_STEP = 86_400;
const MAX_FROM = 1e12;

const price = z
  .string()
  .regex(/^(0|-?[1-9]\d{0,12})$/, { abort: true })
  .refine((text) => BigInt(text.replace("-", "")) <= MAX_PRICE);

const series = z.strictObject({
  from: z.int().min(0).max(MAX_FROM).describe("The interval in which the first price starts."),
  step: z.int().min(1).max(MAX_STEP).describe("The number of intervals for which each price applies."),
  prices: z
    .array(price)
    .min(1)
    .max(MAX_SERIES_PRICES)
    .describe("Market prices in millionths of the street's currency per kWh, before any factor or markup."),
});

/** The body of `POST /api/v1/prices`. */
export const queueRequest = z.strictObject({
  series: z
    .array(series)
    .min(1)
    .max(MAX_REQUEST_SERIES)
    .refine((all) =>
      all.slice(1).every(({ from }, index) => {
        const before = all[index];
        return before !== undefined && from >= before.from + before.step * before.prices.length;
      }),
    )
    .describe("In order of time and without overlaps. They replace earlier prices for the same intervals."),
});
export type QueueRequest = InferReadonly<typeof queueRequest>;

/** The response of `POST /api/v1/prices`. */
export const queuedView = z.object({
  schema: z.literal("edso.queued-prices/1"),
  from: z.int().describe("The first interval that was queued. It is too late to publish earlier ones."),
  to: z.int().describe("The first interval after the queued prices."),
  prices: z.int().describe("The number of prices that were queued."),
});
export type QueuedView = InferReadonly<typeof queuedView>;

/** The agent's operations for dated prices. */
export interface PricesApi {
  /** True if this gateway publishes the mean of each hour. */
  readonly hourlyPrices?: boolean;
  /**
   * Queues market prices, which this gateway signs when the ledger accepts them.
   *
   * @returns the prices that were queued, once they are stored durably, or the reason why none were
   * @throws ServiceError `PRICES_NOT_DURABLE`
   */
  queuePrices(request: QueueRequest): Promise<Verdict<QueuedView>>;
}

/** The endpoint for dated prices. */
export const QUEUE_PRICES: Endpoint<QueueRequest, QueuedView> = {
  method: "POST",
  path: "/api/v1/prices",
  says: "Queues market prices on the gateway that publishes the street's dated prices.",
  asked: {
    in: "json",
    schema: queueRequest,
    maxBytes: MAX_REQUEST_BYTES,
    refusal: {
      code: "API_BAD_PRICES",
      message: `the body needs series in order of time, each with from, step and 1 to ${MAX_SERIES_PRICES} prices as strings of whole numbers`,
    },
  },
  answer: jsonResponse("edso.queued-prices/1"),
};
