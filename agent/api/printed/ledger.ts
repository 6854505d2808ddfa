/**
 * Schemas for the --json output of `edso ledger` and `edso trades`. Members are identified by name, and
 * energies are in whole Wh.
 */
import * as z from "zod";
import { METER_DIFFERENCE_RULES } from "../../core/membership/policy.ts";
import { currencyField, hash, type InferReadonly, microCoinsText } from "../commonSchemas.ts";
import { orderView } from "../interval.ts";
import { decisionView } from "../votes.ts";
import { gridRecordView } from "./grid.ts";

const price = microCoinsText.describe("Price per kWh.");

/** Energy broken down by fuel. */
export const fuelShares = z.array(z.object({ fuel: z.string(), wh: z.int() }));

/** One reading in a block. The energies are null if nothing was measured. */
export const readingView = z.object({
  member: z.string(),
  sequence: z.int(),
  boot: z.int(),
  time: z.string(),
  generatedWh: z.int().nullable(),
  consumedWh: z.int().nullable(),
  positionWh: z.int().nullable(),
  reason: z.string().nullable(),
});
export type ReadingView = InferReadonly<typeof readingView>;

/** Whether a member complied with the curtailment order for the interval, according to its meters. */
export const complianceView = orderView.extend({ member: z.string() });
export type ComplianceView = InferReadonly<typeof complianceView>;

/** One trade in a block. */
export const blockTradeView = z.object({
  from: z.string(),
  to: z.string(),
  wh: z.int(),
  money: z
    .object({
      price,
      paid: microCoinsText,
      received: microCoinsText,
      fee: microCoinsText,
      carbon: microCoinsText,
    })
    .nullable()
    .describe("Null if no policy was in force."),
});
export type BlockTradeView = InferReadonly<typeof blockTradeView>;

/** A correction or an adjustment. */
export const correctionView = z.object({
  member: z.string(),
  against: z
    .string()
    .describe(
      "The account on the other side: `supplier`, `imbalance`, `house` behind a main meter, or `quarantined` if the energy exceeds the connection's rating.",
    ),
  generatedWh: z.int(),
  consumedWh: z.int(),
  policyVersion: z
    .int()
    .nullable()
    .describe("The version of the latest policy that applied at that time, or null if there was none."),
  prices: z.object({ consumed: price, generated: price }),
  amount: microCoinsText.describe("The change in the member's balance."),
  basis: z
    .object({
      since: z.int(),
      metWh: z.int(),
      apartGeneratedWh: z.int(),
      apartConsumedWh: z.int(),
      overRatingWh: z.int(),
    })
    .nullable()
    .describe("Null before protocol version 3."),
});
export type CorrectionView = InferReadonly<typeof correctionView>;

/** A late reading and the correction that it caused. */
export const lateView = correctionView.extend({ from: z.int(), to: z.int(), sequence: z.int() });
export type LateView = InferReadonly<typeof lateView>;

/** The street's totals for one interval. */
export const totalsView = z.object({
  policyVersion: z.int().nullable(),
  generatedWh: z.int(),
  consumedWh: z.int(),
  tradedWh: z.int(),
  baseLoadWh: z.int(),
  fedInWh: z.int(),
  uncoveredWh: z.int(),
  unsoldWh: z.int(),
  curtailedWh: z.int(),
  orders: z.int(),
  complied: z.int(),
  exceeded: z.int(),
  missing: z.int(),
  measured: z.int(),
  trades: z.int(),
  price: price.nullable(),
  fuels: fuelShares,
});
export type TotalsView = InferReadonly<typeof totalsView>;

/** One settled interval in a block. */
export const settledView = z.object({
  interval: z.int(),
  readings: z.array(readingView),
  missing: z.array(z.object({ member: z.string(), reason: z.string() })),
  trades: z.array(blockTradeView),
  orders: z.array(
    z.object({
      member: z.string(),
      interval: z.int(),
      kind: orderView.shape.kind,
      maxWh: z.int(),
      curtailedWh: z.int(),
    }),
  ),
  compliance: z.array(complianceView),
  residuals: z.array(
    z.object({
      member: z.string(),
      kind: z.string(),
      wh: z.int(),
      money: z.object({ price, amount: microCoinsText, carbon: microCoinsText }).nullable(),
    }),
  ),
  signal: z.object({ excessWh: z.int(), deficitWh: z.int(), unmetWh: z.int(), unsoldWh: z.int() }),
  stop: z.string(),
  grid: gridRecordView.optional(),
  adjustments: z.array(correctionView),
  main: z
    .object({
      importedWh: z.int(),
      exportedWh: z.int(),
      gapWh: z.int(),
      carryWh: z.int(),
      rule: z.enum([...METER_DIFFERENCE_RULES, "silence"]),
      houseWh: z.int(),
      shares: z.array(z.object({ member: z.string(), wh: z.int() })),
    })
    .optional()
    .describe(
      "The reading of a site's main meter, and how the metering difference is allocated. Absent if no main meter was read.",
    ),
  cuts: z
    .array(
      z.object({
        kind: z.enum(["stage", "order", "outcome"]),
        point: z.string(),
        account: z.string().optional(),
        stage: z.string().optional(),
        interval: z.int().optional(),
        maxWh: z.int().optional(),
        acknowledged: z.boolean().optional(),
        result: z.string().optional(),
      }),
    )
    .optional()
    .describe("Credit warnings, disconnection orders and the outcomes of earlier disconnection orders."),
  charges: z
    .array(z.object({ point: z.string(), account: z.string(), amount: z.string(), standing: z.string() }))
    .optional()
    .describe("The amounts that a site's metering points charge to accounts, in micro-coins."),
  totals: totalsView.nullable().describe("Null in protocol version 1."),
  settlement: z
    .object({ policyVersion: z.int(), ineligible: z.array(z.string()) })
    .nullable()
    .describe("Null if no policy was in force."),
});
export type SettledView = InferReadonly<typeof settledView>;

/** A transaction in a block, with its outcome. */
export const settledTransactionView = z.object({
  id: z.string(),
  signer: z.string(),
  sequence: z.int(),
  kind: z.string(),
  what: z.string().describe("A human-readable description of the transaction."),
  refusal: z
    .string()
    .nullable()
    .describe("The error code for why the transaction had no effect, or null if it took effect."),
});
export type SettledTransactionView = InferReadonly<typeof settledTransactionView>;

const exported = z.base64().optional().describe("Canonical CBOR. Only `edso ledger export` includes it.");

/** The output of `edso ledger show`, and one line of output from `edso ledger export`. */
export const blockView = z.object({
  schema: z.literal("edso.block/2"),
  height: z.int(),
  blockHash: hash,
  parentHash: hash,
  from: z.int(),
  to: z.int(),
  dso: z.string(),
  dsoAddress: z.string(),
  term: z.int(),
  mandate: z.string(),
  rules: z.int().describe("The protocol version of the block."),
  bodyRoot: hash,
  stateRoot: hash,
  late: z.array(lateView),
  intervals: z.array(settledView),
  transactions: z.array(settledTransactionView),
  decisions: z
    .array(decisionView)
    .optional()
    .describe("The proposals that were closed in this block. Absent if there were none."),
  block: exported,
  certificate: exported,
});
export type BlockView = InferReadonly<typeof blockView>;

const settledAt = { height: z.int(), interval: z.int() };

/** One trade, with the block and interval that settled it. */
export const tradeRow = blockTradeView.extend(settledAt);
export type TradeRow = InferReadonly<typeof tradeRow>;

/** The outcome of a curtailment order, with the block and interval that recorded it. */
export const orderRow = complianceView.extend(settledAt);
export type OrderRow = InferReadonly<typeof orderRow>;

/** The output of `edso trades`. */
export const tradesView = z.object({
  schema: z.literal("edso.trades/2"),
  currency: currencyField,
  fromHeight: z.int(),
  toHeight: z.int(),
  trades: z.array(tradeRow),
  orders: z.array(orderRow),
});

/** A request to a meter and its response, in hex. */
export const frameView = z.object({
  boundary: z.enum(["start", "end"]),
  meter: z.int(),
  receivedAt: z.iso.datetime(),
  unit: z.int().nullable(),
  function: z.int().nullable(),
  request: z.string(),
  response: z.string(),
});
export type FrameView = InferReadonly<typeof frameView>;

/** The raw frames of one of this gateway's readings, with their signed and recomputed hashes. */
export const framesView = z.object({
  schema: z.literal("edso.ledger-frames/1"),
  interval: z.int(),
  height: z.int().describe("The height of the block that contains the reading."),
  signedFramesHash: hash.describe("The hash in the signed reading."),
  framesHash: hash.describe("The hash recomputed from the frames below."),
  equal: z.boolean(),
  frames: z.array(frameView),
});
export type FramesView = InferReadonly<typeof framesView>;
