/** Schemas for the --json output of `edso dues` and the Regulator's commands. */

import * as z from "zod";
import { GRID_MODES } from "../../core/membership/genesis.ts";
import { FUELS } from "../../core/membership/meterRoles.ts";
import { AFTER_ENDS, METER_DIFFERENCE_RULES, PRICINGS } from "../../core/membership/policy.ts";
import { SHARING_CHOICES } from "../../core/membership/sharing.ts";
import { AUTHORITIES, SUCCESSION_STEPS } from "../../core/membership/successionStatement.ts";
import { SUPPLIER_PAYERS } from "../../core/membership/tariff.ts";
import { currencyField, type InferReadonly, microCoinsText } from "../commonSchemas.ts";
import { feedInResponseView } from "./grid.ts";
import { totalsView } from "./ledger.ts";
import { payment } from "./statement.ts";

/** The output of `edso dues`. */
export const duesView = z.object({
  schema: z.literal("edso.dues/1"),
  month: z.string(),
  timeZone: z.string(),
  currency: currencyField,
  supplierPaidBy: z
    .array(z.enum(SUPPLIER_PAYERS))
    .optional()
    .describe(
      "Who paid the supplier in the month, which is both if that changed. Absent without a currency, and empty without a supplier.",
    ),
  isCommunity: z
    .literal(true)
    .optional()
    .describe(
      "Present if the street was a registered or unregistered community in the month, so that the amounts are not due.",
    ),
  isWhole: z.boolean().describe("False while some of the month's intervals are not settled yet."),
  isProvisional: z
    .literal(true)
    .optional()
    .describe("Present if the street still awaits readings for the month."),
  accounts: z
    .array(
      z.object({
        account: z.string(),
        name: z.string(),
        before: microCoinsText,
        energy: microCoinsText,
        booked: microCoinsText,
        closing: microCoinsText.describe("`before` + `energy` + `booked`. A negative amount is owed."),
        payable: microCoinsText
          .optional()
          .describe("`closing`, rounded to the currency's smallest unit. Absent without a currency."),
      }),
    )
    .describe("The households ordered by name, followed by the street's own accounts."),
  payments: z.array(payment.extend({ date: z.string(), name: z.string(), amount: microCoinsText })),
});
export type DuesView = InferReadonly<typeof duesView>;

/** The totals for one interval in the Regulator's report. */
export const intervalRow = totalsView
  .omit({ measured: true, trades: true, price: true, fuels: true })
  .extend({ interval: z.int(), start: z.string(), call: feedInResponseView.optional() });

/** The output of `edso regulator report`. */
export const streetReportView = z.object({
  schema: z.literal("edso.street-report/1"),
  currency: currencyField,
  microgrid: z.string(),
  mode: z.enum(GRID_MODES),
  mix: z.array(
    z.object({ fuel: z.string(), wh: z.int(), permille: z.int(), targetPermille: z.int().nullable() }),
  ),
  intervals: z.array(intervalRow),
});
export type StreetReportView = InferReadonly<typeof streetReportView>;

/** A key succession statement that was signed and written to a file. */
export const successionView = z.object({
  schema: z.literal("edso.deed/1"),
  authority: z.enum(AUTHORITIES),
  step: z.enum(SUCCESSION_STEPS),
  successor: z.string(),
  sequence: z.int(),
  file: z.string(),
});

const tariff = z.array(
  z.object({ from: z.string(), trade: z.string(), supplierSells: z.string(), supplierBuys: z.string() }),
);
const formula = z.object({ factor: z.number(), markup: z.string() }).optional();
const byName = z.record(z.string(), z.number());

/** The settings read from a policy file, and the policies that they compile to. */
export const compiledPolicyView = z.object({
  schema: z.literal("edso.compiled-policy/1"),
  policies: z.array(
    z.object({
      version: z.int(),
      from: z.int(),
      to: z.int(),
      steps: z.int(),
      bytes: z.int(),
      file: z.string().nullable(),
    }),
  ),
  read: z.object({
    microgrid: z.string(),
    version: z.int(),
    intervalSeconds: z.number(),
    timeZone: z.string(),
    from: z.string(),
    to: z.string(),
    pricing: z.enum(PRICINGS),
    tariff,
    weekendTariff: tariff.optional(),
    floor: z.string(),
    cap: z.string(),
    creditLimit: z.string(),
    creditLimits: z.record(z.string(), z.string()),
    fee: z.string(),
    supplierFuel: z.enum(FUELS),
    mixTarget: byName,
    carbonGrams: byName,
    carbonRate: z.string(),
    connectionRatingsW: byName,
    feedInLimitWh: z.int().optional(),
    keepDays: z.int().optional(),
    afterEnd: z.enum(AFTER_ENDS).optional(),
    gap: z.enum(METER_DIFFERENCE_RULES).optional(),
    standingCharge: z.string().optional(),
    reachMix: z.boolean().optional(),
    nettingHours: z.number().optional(),
    currency: z.string().optional(),
    supplierPaidBy: z.enum(SUPPLIER_PAYERS).optional(),
    sharing: z.enum(SHARING_CHOICES).optional(),
    networkCharge: z.string().optional(),
    mixByTime: z.array(z.object({ from: z.string(), target: byName })).optional(),
    datedPrices: z
      .object({
        publisher: z.string(),
        zone: z.string().optional(),
        trade: formula,
        supplierSells: formula,
        supplierBuys: formula,
      })
      .optional(),
  }),
  creditDays: z
    .int()
    .nullable()
    .optional()
    .describe(
      "How many days the credit limit lasts a home that buys 10 kWh a day. Null if energy costs nothing.",
    ),
  warnings: z.array(z.string()),
});
