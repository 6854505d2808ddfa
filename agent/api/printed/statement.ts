/** Schemas for the --json output of `edso statement` and `edso explain`. */

import * as z from "zod";
import { DIFFERENCE_CAUSES } from "../../core/ledger/reports/difference.ts";
import { OFF_LEDGER_NAMES } from "../../core/ledger/reports/statementSums.ts";
import { currencyField, hash, type InferReadonly, microCoinsText } from "../commonSchemas.ts";
import { correctionView, frameView, fuelShares, readingView } from "./ledger.ts";

/** A payment that the GridAdmin has posted. */
export const payment = z.object({ sequence: z.int(), reason: z.string(), booksBack: z.int().nullable() });

/** One line of a statement. */
export const statementLineView = z.object({
  reference: z.string().describe("The reference to pass to `edso explain`."),
  interval: z.int(),
  start: z.string().describe("The start time of the interval."),
  bookedInterval: z
    .int()
    .describe("The interval in which the line was settled. For a correction, it is later than `interval`."),
  kind: z.string(),
  counterparty: z.string().nullable(),
  area: z.string().nullable(),
  fuels: fuelShares,
  receivedWh: z.int(),
  givenWh: z.int(),
  priceMicroCoinsPerKwh: microCoinsText.nullable(),
  amountMicroCoins: microCoinsText,
  feeMicroCoins: microCoinsText,
  carbonMicroCoins: microCoinsText,
  changeMicroCoins: microCoinsText,
  balanceMicroCoins: microCoinsText,
  savedMicroCoins: microCoinsText
    .optional()
    .describe("How much better the line is than the supplier alone. Absent if it cannot be compared."),
  directMicroCoins: microCoinsText
    .optional()
    .describe("The estimated amount with the household's own supplier, which is not part of the balance."),
  isRestOfCondition: z
    .literal(true)
    .optional()
    .describe(
      "Present if the energy came from the supplier because neighbours had no more that met the source restriction.",
    ),
  payment: payment.optional(),
  cause: z
    .enum(DIFFERENCE_CAUSES)
    .optional()
    .describe(
      "Present on a difference of the final settlement. Its energy may be negative, and it leaves the ledger's balance as it is.",
    ),
});
export type StatementLineView = InferReadonly<typeof statementLineView>;

/** The energy and money exchanged with one neighbour. */
export const neighbourView = z.object({
  name: z.string(),
  area: z.string(),
  fuels: z.array(z.string()),
  receivedWh: z.int(),
  givenWh: z.int(),
  changeMicroCoins: microCoinsText,
});
export type NeighbourView = InferReadonly<typeof neighbourView>;

/** A statement's totals for its whole period. */
export const periodView = z.object({
  from: z.string(),
  to: z.string(),
  fromInterval: z.int(),
  toInterval: z.int().describe("The first interval after the period."),
  openingMicroCoins: microCoinsText,
  closingMicroCoins: microCoinsText,
  differencesMicroCoins: microCoinsText
    .optional()
    .describe(
      "The sum of the final settlement's differences. Bills include it, but the ledger's balances do not.",
    ),
  energyWh: z.object({
    generated: z.int(),
    consumed: z.int(),
    ownUse: z.int(),
    fromNeighbours: z.int(),
    fromSupplier: z.int(),
    fromImbalance: z.int(),
    uncovered: z.int(),
    toNeighbours: z.int(),
    toSupplier: z.int(),
    unsold: z.int(),
    lateGenerated: z.int(),
    lateConsumed: z.int(),
  }),
  missingIntervals: z.int(),
  offLedger: z
    .partialRecord(z.enum(OFF_LEDGER_NAMES), microCoinsText)
    .optional()
    .describe(
      "Sums that are not part of the balance, with costs negative. `alone` is the amount with the supplier alone, `saved` is how much better the household did, `wouldSave` is the saving that was missed while the street was not registered, and the others are settled with its own supplier or grid operator.",
    ),
});
export type PeriodView = InferReadonly<typeof periodView>;

const household = {
  member: z.string(),
  currency: currencyField,
  neighbours: z.array(neighbourView),
  isProvisional: z
    .literal(true)
    .optional()
    .describe("Present if the street still awaits readings for the period."),
};

/** The output of `edso statement`. */
export const statementView = periodView.extend({
  schema: z.literal("edso.statement/1"),
  ...household,
  lines: z.array(statementLineView),
});
export type StatementView = InferReadonly<typeof statementView>;

/** A period with its money totals. */
export const sums = periodView.extend({
  microCoins: z
    .record(z.string(), microCoinsText)
    .describe(
      "Amounts by kind of statement line, plus `fee` and `carbon`. Negative amounts were paid. They add up to `changeMicroCoins`.",
    ),
  changeMicroCoins: microCoinsText,
});
export type Sums = InferReadonly<typeof sums>;

/** The output of `edso statement --summary`. */
export const summaryView = sums.extend({
  schema: z.literal("edso.statement-summary/1"),
  ...household,
  timeZone: z.string(),
  by: z.enum(["day", "month"]),
  parts: z.array(sums.extend({ date: z.string() })),
});
export type SummaryView = InferReadonly<typeof summaryView>;

/** Explains the price of a statement line. */
export const pricingView = z.object({
  policyVersion: z
    .int()
    .nullable()
    .describe("Null if no policy was in force, and for a difference of the final settlement."),
  correction: correctionView
    .nullable()
    .describe("The correction, if the line is a late reading or an adjustment."),
  why: z.array(z.string()).describe("A human-readable explanation, as a list of sentences."),
});
export type PricingView = InferReadonly<typeof pricingView>;

/** One meter's registers at the start and end of a reading. */
export const meterProof = z.object({
  serial: z.string(),
  role: z.string(),
  fuel: z.string().nullable(),
  startWh: z.array(z.int()),
  endWh: z.array(z.int()),
  isUnread: z
    .boolean()
    .describe(
      "True if the registers were not read from the meter at both ends, so the gateway supplied substitute values.",
    ),
});
export type MeterProof = InferReadonly<typeof meterProof>;

/** The result of comparing a reading with its stored raw frames. */
export const framesVerdict = z.enum(["equal", "differ", "not-kept", "kept-by-its-gateway", "none"]);
export type FramesVerdict = InferReadonly<typeof framesVerdict>;

/** One reading, verified as far as this gateway's data allows. */
export const readingProof = readingView.omit({ reason: true }).extend({
  interval: z.int(),
  kind: z.enum(["measured", "missing", "spanning"]),
  isSignatureValid: z.boolean(),
  meters: z.array(meterProof),
  framesHash: hash.nullable(),
  frames: z.object({ verdict: framesVerdict, kept: z.array(frameView) }),
});
export type ReadingProof = InferReadonly<typeof readingProof>;

/** The output of `edso explain`. */
export const explainedLine = z.object({
  schema: z.literal("edso.explain/1"),
  reference: z.string(),
  currency: currencyField,
  block: z.object({
    height: z.int(),
    blockHash: z.string(),
    dso: z.string(),
    term: z.int(),
    isBound: z
      .boolean()
      .describe(
        "False if the block's body does not match its header. In that case, none of the data below can be trusted.",
      ),
    isDropped: z
      .boolean()
      .describe("True if the block was pruned and only this household's part of it is stored."),
  }),
  lines: z
    .array(statementLineView.omit({ balanceMicroCoins: true }).extend({ member: z.string() }))
    .describe(
      "The same entry as it appears in each household's statement. A trade has the seller's line and the buyer's line.",
    ),
  pricing: pricingView.nullable().describe("Null if the line is a payment or an issue of ledger units."),
  readings: z.array(readingProof),
});
export type ExplainedLine = InferReadonly<typeof explainedLine>;
