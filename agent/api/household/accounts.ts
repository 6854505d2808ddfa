/**
 * Schemas for a household's part of the street's ledger. Periods are ranges of intervals `[from, to)`, and
 * energies are in whole Wh.
 */

import * as z from "zod";
import { DIFFERENCE_CAUSES } from "../../core/ledger/reports/difference.ts";
import { METER_ROLES } from "../../core/membership/meterRoles.ts";
import { type InferReadonly, microCoinsText } from "../commonSchemas.ts";
import { tradeView } from "../interval.ts";

const hex = z.string().regex(/^[0-9a-f]*$/);
const isComplete = z
  .boolean()
  .describe("False while the gateway is still computing the totals. Repeat the request until it is true.");

/** The statement totals for one period. */
export const periodSums = z.object({
  intervals: z
    .int()
    .describe(
      "The number of settled intervals that are available. If it is 0, nothing is known about the period.",
    ),
  missing: z.int().describe("How many of those intervals were closed without a reading from this household."),
  energyWh: z
    .record(z.string(), z.int())
    .describe("Energy totals as in `edso statement --json`. An absent key means 0."),
  coins: z
    .record(z.string(), microCoinsText)
    .describe("Amounts by kind of statement line, plus `fee` and `carbon`. Negative amounts were paid."),
  offLedger: z
    .record(z.string(), microCoinsText)
    .optional()
    .describe(
      "Amounts that are not part of the balance, present only in a grid-tied street with a currency. `saved` is the saving against the supplier alone, and `alone` is what the same energy would have cost (negative) or earned there. `directBought`, `directFedIn` and `directLate` estimate what the household settles with its own supplier, and `networkCharge` what it pays on shared energy. `wouldSave` is the saving that the street missed while it was not registered.",
    ),
  differences: microCoinsText
    .optional()
    .describe(
      "The part of all `coins` that comes from the final settlement, and is not in the ledger's balance.",
    ),
  lateSold: microCoinsText
    .optional()
    .describe("The part of `coins.correction` that the final settlement pays for delivered energy."),
  isProvisional: z
    .literal(true)
    .optional()
    .describe("Present if the street still awaits readings for the period."),
  posted: microCoinsText
    .optional()
    .describe(
      "The part of `coins.payment` that is no payment, but brought the ledger in line with the bills.",
    ),
});
export type PeriodSums = InferReadonly<typeof periodSums>;

export const sumsView = z.object({
  schema: z.literal("edso.household-sums/1"),
  periods: z.array(periodSums),
  isComplete,
});
export type SumsView = InferReadonly<typeof sumsView>;

export const balanceView = z.object({
  schema: z.literal("edso.household-balance/1"),
  balance: microCoinsText.describe(
    "The closing balance of the newest bill, plus the energy and the payments since. A debt is negative.",
  ),
  notDue: microCoinsText.describe(
    "The trades that the balance leaves out, because the street was a registered or unregistered community.",
  ),
  bill: z
    .object({
      to: z.int().describe("The first interval after the bill's period."),
      balance: microCoinsText.describe("Its closing balance."),
      paidSince: microCoinsText.describe("The payments since, less the payouts."),
    })
    .nullable()
    .describe("The newest bill. If the gateway has received none, the balance follows the ledger's."),
  awaitsReadings: z.boolean().describe("True if missing readings can still change the balance."),
  receivesBills: z.boolean().describe("False before protocol version 6, so that the balance is provisional."),
  isComplete,
});
export type BalanceView = InferReadonly<typeof balanceView>;

const isSilent = z.boolean().describe("True if the home had no reading in the whole period.");

export const streetView = z.object({
  schema: z.literal("edso.household-street/1"),
  homes: z
    .array(
      z.object({
        name: z.string(),
        gaveWh: z.int(),
        gotWh: z.int(),
        isSilent,
      }),
    )
    .describe("This home. A key for the whole street also gets the other homes."),
  neighbours: z
    .array(z.object({ name: z.string(), isSilent }))
    .describe("The other homes, without their energy."),
  pairs: z
    .array(tradeView)
    .describe(
      "This household's trading pairs. A key for the whole street also gets the largest of the other pairs.",
    ),
  tradedWh: z.int().describe("The energy that all homes of the street traded with each other."),
  isComplete,
});
export type StreetView = InferReadonly<typeof streetView>;

const lateView = z.object({
  from: z.int().describe("The first interval in which the energy may have flowed."),
  to: z.int().describe("The interval after the last one."),
  cause: z
    .enum(["reported-late", "gap", "generator-unread", "closing"])
    .describe(
      "A reading arrived after its interval was settled, a catch-up reading covers a gap, a generation meter was not read, or the GridAdmin submitted closing readings.",
    ),
  rule: z
    .enum([
      "least-favourable",
      "island",
      "house-price",
      "main-meter",
      "no-prices",
      "over-rating",
      "no-energy",
    ])
    .describe("The rule that set the prices. With the last three, nothing has a price."),
  mayLackPrices: z
    .boolean()
    .describe(
      "True if the entry needs prices from more than 35 days before its block. The ledger uses a price of 0 for intervals whose prices it has dropped.",
    ),
  nettedWh: z.int().describe("The generation that the home used itself. It has no price."),
  parts: z
    .array(
      z.object({
        direction: z.enum(["consumed", "generated"]),
        wh: z.int(),
        price: microCoinsText.describe("Price per kWh."),
        amount: microCoinsText,
      }),
    )
    .describe("The priced energy. The amounts add up to the line's `direct`, or else to its `amount`."),
  excludedWh: z.int().describe("Further energy that was implausible, and was neither charged nor paid."),
});
export type LateView = InferReadonly<typeof lateView>;

const lineView = z.object({
  reference: z.string(),
  interval: z.int(),
  kind: z.string(),
  counterparty: z.string().nullable(),
  reason: z.string().nullable().describe("The reason that the GridAdmin gave for a payment."),
  isReversal: z.literal(true).optional().describe("Present if the payment reverses an earlier one."),
  isRestOfCondition: z
    .literal(true)
    .optional()
    .describe(
      "Present if the energy came from the supplier because neighbours had no more that met the source restriction.",
    ),
  receivedWh: z.int(),
  givenWh: z.int(),
  price: microCoinsText.nullable().describe("Price per kWh."),
  amount: microCoinsText,
  fee: microCoinsText,
  carbon: microCoinsText,
  change: microCoinsText,
  direct: microCoinsText
    .optional()
    .describe("The estimated amount that the household settles with its own supplier, outside the balance."),
  saved: microCoinsText
    .optional()
    .describe("The saving against the supplier alone, if the line is compared."),
  networkCharge: microCoinsText.optional().describe("The network charge on a purchase, outside the balance."),
  wouldSave: microCoinsText
    .optional()
    .describe("The saving that was missed, if the street was not registered."),
  cause: z
    .enum(DIFFERENCE_CAUSES)
    .optional()
    .describe("Present on a difference of the final settlement, whose energy may be negative."),
  late: lateView.optional().describe("Present if the line settles this household's late energy."),
});
export type LineView = InferReadonly<typeof lineView>;

export const linesView = z.object({
  schema: z.literal("edso.household-lines/1"),
  lines: z.array(lineView).describe("Statement lines, newest first."),
  before: z
    .int()
    .nullable()
    .describe("The `to` value that returns the earlier lines, or null if there are none."),
});
export type LinesView = InferReadonly<typeof linesView>;

export const proofView = z.object({
  schema: z.literal("edso.household-proof/1"),
  line: lineView,
  excerpt: hex.describe(
    "The inclusion proof in CBOR: the block header and this household's entries with their Merkle paths.",
  ),
  publicKeys: z.array(hex).describe("The public keys that this household has had."),
  meters: z
    .array(z.object({ role: z.enum(METER_ROLES), startWh: z.array(z.int()), endWh: z.array(z.int()) }))
    .describe("The meter registers in the line's reading. For a grid meter, import comes before export."),
  frames: z.array(hex).nullable().describe("The meters' raw responses, or null if they are not stored."),
  votes: z
    .object({ certificate: hex, voters: z.array(hex).describe("The voters' public keys, in roster order.") })
    .nullable()
    .describe("The block's certificate and voters, or null once the block has been pruned."),
});
export type ProofView = InferReadonly<typeof proofView>;
