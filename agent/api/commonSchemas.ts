/** Schemas and types that are shared by the bodies of the local API. */
import * as z from "zod";
import type { Hash } from "../core/hash.ts";
import type { ClockTrust } from "../ports/clock.ts";

/** The deeply read-only type of the values that a schema describes. */
export type InferReadonly<Schema extends z.ZodType> = DeepReadonly<z.output<Schema>>;

type DeepReadonly<T> = T extends string | number | boolean | null | undefined | Uint8Array
  ? T
  : { readonly [Key in keyof T]: DeepReadonly<T[Key]> };

/** A SHA-256 digest. */
export const hash = z.string().regex(/^[0-9a-f]{64}$/) as unknown as z.ZodType<Hash, string>;

/**
 * Whole micro-coins, or micro-coins per kWh, as a decimal string with a minus sign if negative. A JSON number
 * could not hold these values exactly.
 */
export const microCoinsText = z.string().regex(/^-?\d+$/);

/** A scalar value in the details of an error or a log line. */
export const fact = z.union([z.string(), z.number(), z.boolean(), z.null()]);

/** Whether the wall clock is trusted enough to sign readings with. */
export const clockTrust: z.ZodType<ClockTrust> = z.enum(["synchronised", "peers", "unsynchronised"]);

/** The street's currency, in a response that has amounts of money. */
export const currencyField = z
  .string()
  .optional()
  .describe("The street's currency as an ISO 4217 code. Absent if the street counts in ledger units.");
