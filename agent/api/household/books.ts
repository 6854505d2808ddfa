/** A household's part of the street's books. Periods are intervals `[from, to)`; energies are whole Wh. */
import * as z from "zod";
import { METER_ROLES } from "../../core/membership/meterRoles.ts";
import { tradeView } from "../interval.ts";
import { microCoinsText, type Told } from "../parts.ts";

const hex = z.string().regex(/^[0-9a-f]*$/);
const isComplete = z.boolean().describe("False while the gateway is still adding up: ask again.");

/** What a statement of a period comes to. */
export const periodSums = z.object({
  intervals: z.int().describe("Settled intervals that are at hand; with none, nothing is known."),
  missing: z.int().describe("Of those, closed without a reading of this household."),
  energyWh: z.record(z.string(), z.int()).describe("As in `edso statement --json`; absent is 0."),
  coins: z
    .record(z.string(), microCoinsText)
    .describe("By kind of line, `fee` and `carbon`; below 0 is paid."),
});
export type PeriodSums = Told<typeof periodSums>;

export const sumsView = z.object({
  schema: z.literal("edso.household-sums/1"),
  periods: z.array(periodSums),
  isComplete,
});
export type SumsView = Told<typeof sumsView>;

export const streetView = z.object({
  schema: z.literal("edso.household-street/1"),
  homes: z.array(
    z.object({
      name: z.string(),
      gaveWh: z.int(),
      gotWh: z.int(),
      isSilent: z.boolean().describe("It had no reading in the whole period."),
    }),
  ),
  pairs: z.array(tradeView).describe("This household's, and the largest of the others."),
  isComplete,
});
export type StreetView = Told<typeof streetView>;

const lineView = z.object({
  reference: z.string(),
  interval: z.int(),
  kind: z.string(),
  counterparty: z.string().nullable(),
  reason: z.string().nullable().describe("The GridAdmin's words on a payment."),
  isRestOfCondition: z
    .literal(true)
    .optional()
    .describe("From the supplier, since neighbours had no more that met the condition."),
  receivedWh: z.int(),
  givenWh: z.int(),
  price: microCoinsText.nullable().describe("Per kWh."),
  amount: microCoinsText,
  fee: microCoinsText,
  carbon: microCoinsText,
  change: microCoinsText,
});
export type LineView = Told<typeof lineView>;

export const linesView = z.object({
  schema: z.literal("edso.household-lines/1"),
  lines: z.array(lineView).describe("The newest first."),
  before: z.int().nullable().describe("The `to` that gives earlier lines; null when these are all."),
});
export type LinesView = Told<typeof linesView>;

export const proofView = z.object({
  schema: z.literal("edso.household-proof/1"),
  line: lineView,
  excerpt: hex.describe("The block's header and this household's facts with their Merkle paths, as CBOR."),
  publicKeys: z.array(hex).describe("That this household has had."),
  meters: z
    .array(z.object({ role: z.enum(METER_ROLES), startWh: z.array(z.int()), endWh: z.array(z.int()) }))
    .describe("Counters of the line's reading; of a grid meter import before export."),
  frames: z.array(hex).nullable().describe("The meters' raw answers; null when they are not kept."),
  votes: z
    .object({ certificate: hex, voters: z.array(hex).describe("Public keys, in the roster's order.") })
    .nullable()
    .describe("Null once the block is dropped."),
});
export type ProofView = Told<typeof proofView>;
