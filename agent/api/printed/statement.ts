/** What `edso statement` and `edso explain` print with --json. */
import * as z from "zod";
import { hash, microCoinsText, type Told } from "../parts.ts";
import { correctionView, frameView, fuelShares, readingView } from "./ledger.ts";

/** Money that the Grid Admin has booked. */
export const payment = z.object({ sequence: z.int(), reason: z.string(), booksBack: z.int().nullable() });

/** One line of a statement. */
export const statementLineView = z.object({
  reference: z.string().describe("To be given to `edso explain`."),
  interval: z.int(),
  start: z.string().describe("Begin of the interval."),
  bookedInterval: z
    .int()
    .describe("The interval that it was settled in; later than its own for a correction."),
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
  isRestOfCondition: z
    .literal(true)
    .optional()
    .describe("From the supplier, since neighbours had no more that met the condition."),
  payment: payment.optional(),
});
export type StatementLineView = Told<typeof statementLineView>;

/** What was exchanged with one neighbour. */
export const neighbourView = z.object({
  name: z.string(),
  area: z.string(),
  fuels: z.array(z.string()),
  receivedWh: z.int(),
  givenWh: z.int(),
  changeMicroCoins: microCoinsText,
});
export type NeighbourView = Told<typeof neighbourView>;

/** What a statement says of its period as a whole. */
export const periodView = z.object({
  from: z.string(),
  to: z.string(),
  fromInterval: z.int(),
  toInterval: z.int().describe("The first one after the period."),
  openingMicroCoins: microCoinsText,
  closingMicroCoins: microCoinsText,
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
});
export type PeriodView = Told<typeof periodView>;

const household = { member: z.string(), neighbours: z.array(neighbourView) };

/** `edso statement` */
export const statementView = periodView.extend({
  schema: z.literal("edso.statement/1"),
  ...household,
  lines: z.array(statementLineView),
});
export type StatementView = Told<typeof statementView>;

/** A period with its money added up. */
export const sums = periodView.extend({
  microCoins: z
    .record(z.string(), microCoinsText)
    .describe(
      "By kind of line, `fee` and `carbon`; below 0 for what was paid. Together they are the change.",
    ),
  changeMicroCoins: microCoinsText,
});
export type Sums = Told<typeof sums>;

/** `edso statement --summary` */
export const summaryView = sums.extend({
  schema: z.literal("edso.statement-summary/1"),
  ...household,
  timeZone: z.string(),
  by: z.enum(["day", "month"]),
  parts: z.array(sums.extend({ date: z.string() })),
});
export type SummaryView = Told<typeof summaryView>;

/** Why a line has its price. */
export const pricingView = z.object({
  policyVersion: z.int().nullable().describe("Null where none held."),
  correction: correctionView.nullable().describe("Of a late reading or an adjustment."),
  why: z.array(z.string()).describe("Sentences for people."),
});
export type PricingView = Told<typeof pricingView>;

/** The registers of one meter at both ends of a reading. */
export const meterProof = z.object({
  serial: z.string(),
  role: z.string(),
  fuel: z.string().nullable(),
  startWh: z.array(z.int()),
  endWh: z.array(z.int()),
  isUnread: z.boolean().describe("True for a generator that its gateway stood in for."),
});
export type MeterProof = Told<typeof meterProof>;

/** What the kept frames say of a reading. */
export const framesVerdict = z.enum(["equal", "differ", "not-kept", "kept-by-its-gateway", "none"]);
export type FramesVerdict = Told<typeof framesVerdict>;

/** One reading, proven as far as it can be from here. */
export const readingProof = readingView.omit({ reason: true }).extend({
  interval: z.int(),
  kind: z.enum(["measured", "missing", "spanning"]),
  isSignatureValid: z.boolean(),
  meters: z.array(meterProof),
  framesHash: hash.nullable(),
  frames: z.object({ verdict: framesVerdict, kept: z.array(frameView) }),
});
export type ReadingProof = Told<typeof readingProof>;

/** `edso explain` */
export const explainedLine = z.object({
  schema: z.literal("edso.explain/1"),
  reference: z.string(),
  block: z.object({
    height: z.int(),
    blockHash: z.string(),
    dso: z.string(),
    term: z.int(),
    isBound: z
      .boolean()
      .describe("False when the header commits to another body: then nothing below counts."),
    isDropped: z.boolean().describe("True when only this household's part of it is kept."),
  }),
  lines: z
    .array(statementLineView.omit({ balanceMicroCoins: true }).extend({ member: z.string() }))
    .describe("The same fact as each household's statement has it: of a trade the seller's and the buyer's."),
  pricing: pricingView.nullable().describe("Null for coins that were issued or paid."),
  readings: z.array(readingProof),
});
export type ExplainedLine = Told<typeof explainedLine>;
