/**
 * Schemas for a household's current state. While the agent is not responding, the last known state is
 * returned with its age.
 */
import * as z from "zod";
import { boostRelayView } from "../boostRelay.ts";
import { type InferReadonly, microCoinsText } from "../commonSchemas.ts";
import { faultView } from "../health.ts";
import { historyGaps } from "../history.ts";
import { homeReport } from "../homeReport.ts";
import { admissionView } from "../joining.ts";
import { curtailmentView } from "../status.ts";
import { surplusView } from "../surplus.ts";
import { tariffView } from "../tariff.ts";
import { uploadsView } from "../uploadNotices.ts";
import { ownVoteView } from "../votes.ts";

const powerView = z.object({
  generatedW: z.int().nullable().describe("Generated power, or null if no meter measures it."),
  consumedW: z.int().nullable(),
  spareW: z.int().nullable().describe("Power exported to the street. Negative when importing."),
  ageSeconds: z.int(),
  isCurrent: z
    .boolean()
    .describe("False if a meter or the agent has stopped responding since these values were read."),
});
export type PowerView = InferReadonly<typeof powerView>;

const findingState = z
  .enum(["well", "unusual", "bad"])
  .describe("`bad` means that someone needs to take action.");

const causeView = z.object({
  code: z.string(),
  what: z.string().nullable(),
  next: z.string().nullable(),
  state: findingState,
  subject: faultView.shape.subject,
  blocker: faultView.shape.blocker,
  since: z.string().nullable(),
});

const findingView = z.object({
  part: z.enum(["agent", "meters", "clock", "neighbours", "books", "disk", "software", "prices", "region"]),
  state: findingState,
  since: z.string().nullable(),
  causes: z.array(causeView),
});
export type FindingView = InferReadonly<typeof findingView>;

const pricesView = z.object({
  trade: microCoinsText.nullable().describe("The trade price per kWh, or null if an auction sets it."),
  supplierSells: microCoinsText,
  supplierBuys: microCoinsText,
  until: z
    .int()
    .describe("The first interval with different prices. Weekly prices are searched for two days."),
});

const homeView = z.object({
  name: z.string(),
  displayNames: z
    .record(z.string(), z.string())
    .optional()
    .describe("The display names that homes have chosen, by member name. They need not be unique."),
  version: z.string(),
  ageSeconds: z.int().describe("The time since the agent reported these values."),
  height: z.int(),
  keepsRecords: z.boolean().optional().describe("True if load profile records are enabled in the street."),
  lastInterval: z.int().nullable().describe("The latest settled interval."),
  heldDays: z
    .int()
    .optional()
    .describe("The whole days of history that the gateway has. Present only while it lacks earlier ones."),
  gaps: historyGaps,
  dso: z.string().nullable(),
  voters: z.object({ total: z.int(), connected: z.int() }),
  neighbours: z
    .array(z.object({ name: z.string(), isOnline: z.boolean(), release: homeReport.shape.release }))
    .optional()
    .describe("The other gateways."),
  confirmedBy: z
    .array(z.string())
    .optional()
    .describe("The voters that are known to have voted for the newest block."),
  isDsoReplacement: z
    .literal(true)
    .optional()
    .describe("Present during the whole term of a DSO that took office after a recall."),
  recallVotes: z
    .int()
    .optional()
    .describe(
      "Present if the DSO took office with the newest block after a recall, which so many voters signed.",
    ),
  counters: z
    .array(z.object({ role: z.string(), wh: z.int().nullable() }))
    .describe("The energy counter of each meter."),
  freeBytes: z.int().nullable(),
  admission: admissionView.optional(),
  ownVote: ownVoteView.optional(),
  orders: z.array(curtailmentView),
  surplus: surplusView
    .optional()
    .describe("The surplus signal. A site shows it only with a password or a key."),
  uploads: uploadsView
    .optional()
    .describe(
      "Who gets the street's totals. Absent if nothing is known of uploads. A site shows it only with a password or a key.",
    ),
  boostRelay: boostRelayView.optional(),
  prices: pricesView.nullable().describe("The current prices, or null if no policy is in force."),
  pricesFrom: z
    .int()
    .optional()
    .describe("Present if there are no prices now but some start within two days."),
  currency: tariffView.shape.currency,
  supplierPaidBy: tariffView.shape.supplierPaidBy,
  sharing: tariffView.shape.sharing,
  networkCharge: tariffView.shape.networkCharge,
  account: z.object({ balance: microCoinsText, creditLimit: microCoinsText.nullable() }).nullable(),
});
export type HomeView = InferReadonly<typeof homeView>;

/** The response of `GET /api/v1/household/now`, and each event of `/api/v1/household/events`. */
export const nowView = z.object({
  schema: z.literal("edso.household-now/1"),
  nowMs: z.int().describe("The gateway's clock, as Unix time in ms."),
  street: z
    .object({
      id: z.string(),
      displayName: z.string().optional().describe("The street's name as it was typed, if that is known."),
      mode: z.enum(["islanded", "grid-tied"]),
      intervalMs: z.int(),
      firstInterval: z.int(),
      timeLapse: z.int().describe("Simulated seconds per real second. It is 1 with real meters."),
    })
    .nullable()
    .describe("Null if there is no readable genesis."),
  home: homeView.nullable().describe("Null until the agent has responded."),
  power: powerView.nullable().describe("Null until the meters have reported their power."),
  health: z.array(findingView).describe("Health findings, most severe first."),
});
export type NowView = InferReadonly<typeof nowView>;

/** The response of `GET /api/v1/household/prices`. */
export const dayPricesView = tariffView
  .pick({ currency: true, steps: true, publishedUntil: true, credit: true })
  .extend({ schema: z.literal("edso.household-prices/1") });
export type DayPricesView = InferReadonly<typeof dayPricesView>;
