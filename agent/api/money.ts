/** Schemas for the street's policies and account balances. */
import * as z from "zod";
import { AFTER_ENDS, METER_DIFFERENCE_RULES } from "../core/membership/policy.ts";
import { currencyField, type InferReadonly, microCoinsText } from "./commonSchemas.ts";

/** One policy, with members identified by name. */
export const policyView = z.object({
  version: z.int(),
  hash: z.string().describe("The hash of the policy that the Regulator signed."),
  from: z.int().describe("The policy is in force for the intervals [from, to)."),
  to: z.int().describe("If a newer policy replaces this one, this is the start of the newer policy."),
  currency: z.string().optional().describe("An ISO 4217 code. Absent if the policy counts in ledger units."),
  pricing: z.enum(["schedule", "auction"]),
  prices: z
    .array(
      z.object({
        from: z.int(),
        trade: microCoinsText,
        supplierSells: microCoinsText,
        supplierBuys: microCoinsText,
      }),
    )
    .describe("For weekly and dated prices, this lists only the 24 hours that are nearest to the present."),
  floor: microCoinsText,
  cap: microCoinsText,
  feedInLimitWh: z
    .int()
    .nullable()
    .describe("The feed-in limit per interval for the whole street, or null for no limit."),
  creditLimit: microCoinsText,
  creditLimits: z.array(z.object({ member: z.string(), limit: microCoinsText })),
  fee: microCoinsText,
  keepDays: z
    .int()
    .optional()
    .describe("The number of days for which full blocks are kept. Absent if the default applies."),
  afterEnd: z
    .enum(AFTER_ENDS)
    .optional()
    .describe("What applies between the end of this policy and the start of the next. Absent for `repeat`."),
  gap: z
    .enum(METER_DIFFERENCE_RULES)
    .optional()
    .describe("Who pays for the metering difference at a site's main meter. Absent for `consumption`."),
  standingCharge: z.string().optional().describe("The daily charge for each flat of a site, in micro-coins."),
  nettingHours: z
    .int()
    .optional()
    .describe("The longest outage for which self-consumption is credited. Absent if the default applies."),
  supplierFuel: z.string(),
  reachMix: z.literal(true).optional().describe("Present if the market is steered towards `mixTarget`."),
  mixTarget: z.array(z.object({ fuel: z.string(), permille: z.int() })),
  carbon: z.object({
    grams: z.array(z.object({ fuel: z.string(), gramsPerKwh: z.int() })),
    rate: microCoinsText.describe("The carbon price per kg."),
  }),
  connectionRatings: z.array(z.object({ member: z.string(), ratingW: z.int() })),
});
export type PolicyView = InferReadonly<typeof policyView>;

/** The response of `GET /api/v1/policy`. */
export const policiesView = z.object({
  schema: z.literal("edso.policies/1"),
  regulator: z.string().describe("The Regulator's public key, in hex."),
  intervalMs: z.int(),
  nextInterval: z.int().describe("The first interval of the next block."),
  inForce: z
    .int()
    .nullable()
    .describe(
      "The version of the policy that applies to that interval, even if it has ended, or null if there is none.",
    ),
  runningOn: z
    .array(policyView)
    .optional()
    .describe("Policies that have ended but continue to apply, with their values for the next 24 hours."),
  underBylaws: z
    .array(policyView)
    .optional()
    .describe(
      "The policies for the next 24 hours with the households' bylaws applied, if there are any bylaws.",
    ),
  bylaws: z.string().optional().describe("A short description of the bylaws in force."),
  warning: z
    .object({ code: z.string(), says: z.string() })
    .optional()
    .describe("Present while the street has no prices, and from two weeks before the last policy ends."),
  policies: z
    .array(policyView)
    .describe("The policies that are in force, are scheduled, or have ended but still apply to corrections."),
});
export type PoliciesView = InferReadonly<typeof policiesView>;

/** One account with its balance. */
export const accountView = z.object({
  account: z
    .string()
    .describe("A member's address, or the name of an account that does not belong to a member."),
  name: z.string(),
  balance: microCoinsText,
  mayBuy: z
    .boolean()
    .nullable()
    .describe(
      "Whether the member may buy from other members in the next block. Null if the account does not belong to a member.",
    ),
});
export type AccountView = InferReadonly<typeof accountView>;

/** The response of `GET /api/v1/accounts`. */
export const accountsView = z.object({
  schema: z.literal("edso.accounts/1"),
  currency: currencyField,
  height: z.int(),
  issued: microCoinsText.describe("The sum of all account balances."),
  accounts: z
    .array(accountView)
    .describe("The members' accounts ordered by name, followed by the named accounts."),
});
export type AccountsView = InferReadonly<typeof accountsView>;
