/** What a running gateway tells of the street's money. */
import * as z from "zod";
import { AFTER_ENDS, GAP_RULES } from "../core/membership/policy.ts";
import { microCoinsText, type Told } from "./parts.ts";

/** One policy, by names. */
export const policyView = z.object({
  version: z.int(),
  hash: z.string().describe("What the Regulator signed."),
  from: z.int().describe("In force in the intervals [from, to)."),
  to: z.int(),
  pricing: z.enum(["schedule", "auction"]),
  prices: z.array(
    z.object({
      from: z.int(),
      trade: microCoinsText,
      supplierSells: microCoinsText,
      supplierBuys: microCoinsText,
    }),
  ),
  floor: microCoinsText,
  cap: microCoinsText,
  feedInLimitWh: z.int().nullable().describe("Of the whole street in one interval; null for no limit."),
  creditLimit: microCoinsText,
  creditLimits: z.array(z.object({ member: z.string(), limit: microCoinsText })),
  fee: microCoinsText,
  keepDays: z.int().optional().describe("For how long whole blocks are kept; absent for the usual time."),
  afterEnd: z.enum(AFTER_ENDS).optional().describe("What holds until the next begins; absent for `repeat`."),
  gap: z.enum(GAP_RULES).optional().describe("Who bears the gap to a main meter; absent for `consumption`."),
  standingCharge: z.string().optional().describe("Micro-coins that each flat of a site pays in a day."),
  nettingHours: z.int().optional().describe("Longest outage with own use credited; absent for the usual."),
  supplierFuel: z.string(),
  reachMix: z.literal(true).optional().describe("Present where the target steers the market."),
  mixTarget: z.array(z.object({ fuel: z.string(), permille: z.int() })),
  carbon: z.object({
    grams: z.array(z.object({ fuel: z.string(), gramsPerKwh: z.int() })),
    rate: microCoinsText.describe("Per kg."),
  }),
  connectionRatings: z.array(z.object({ member: z.string(), ratingW: z.int() })),
});
export type PolicyView = Told<typeof policyView>;

/** `GET /api/v1/policy` */
export const policiesView = z.object({
  schema: z.literal("edso.policies/1"),
  regulator: z.string().describe("The Regulator's public key, hexadecimal."),
  intervalMs: z.int(),
  nextInterval: z.int().describe("The interval that the next block begins with."),
  inForce: z.int().nullable().describe("Version of the policy that holds or runs on in it; null for none."),
  runningOn: z
    .array(policyView)
    .optional()
    .describe("Policies that have ended, as they run on in the coming day."),
  underBylaws: z
    .array(policyView)
    .optional()
    .describe("What the coming day is settled by, where the households have decided some of it."),
  bylaws: z.string().optional().describe("Those in force, in a few words."),
  warning: z
    .object({ code: z.string(), says: z.string() })
    .optional()
    .describe("From two weeks before the policies end."),
  policies: z.array(policyView).describe("In force, to come, or over but for corrections."),
});
export type PoliciesView = Told<typeof policiesView>;

/** One account. */
export const accountView = z.object({
  account: z.string().describe("Address of a member, or the name of an account that belongs to none."),
  name: z.string(),
  balance: microCoinsText,
  mayBuy: z
    .boolean()
    .nullable()
    .describe("Whether its member may buy from others in the next block; null for an account of no member."),
});
export type AccountView = Told<typeof accountView>;

/** `GET /api/v1/accounts` */
export const accountsView = z.object({
  schema: z.literal("edso.accounts/1"),
  height: z.int(),
  issued: microCoinsText.describe("What all accounts hold together."),
  accounts: z.array(accountView).describe("Members by name, then the named accounts."),
});
export type AccountsView = Told<typeof accountsView>;
