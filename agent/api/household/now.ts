/** This moment as a household sees it. It is told also while the agent is silent: then as it was, with its age. */
import * as z from "zod";
import { microCoinsText, type Told } from "../parts.ts";
import { curtailmentView } from "../status.ts";
import { ownVoteView } from "../votes.ts";

const powerView = z.object({
  generatedW: z.int().nullable().describe("Null where no meter tells it."),
  consumedW: z.int().nullable(),
  spareW: z.int().nullable().describe("What goes to the street; below 0 what comes from it."),
  ageSeconds: z.int(),
  isCurrent: z.boolean().describe("False when a meter or the agent has fallen silent since."),
});
export type PowerView = Told<typeof powerView>;

const findingView = z.object({
  part: z.enum(["agent", "meters", "clock", "neighbours", "books", "disk", "software"]),
  state: z.enum(["well", "unusual", "bad"]).describe("`bad`: somebody has to act."),
  since: z.string().nullable(),
  causes: z.array(z.object({ code: z.string(), what: z.string().nullable(), next: z.string().nullable() })),
});
export type FindingView = Told<typeof findingView>;

const pricesView = z.object({
  trade: microCoinsText.nullable().describe("Per kWh; null where an auction finds it."),
  supplierSells: microCoinsText,
  supplierBuys: microCoinsText,
  until: z.int().describe("The first interval with other prices."),
});

const homeView = z.object({
  name: z.string(),
  version: z.string(),
  ageSeconds: z.int().describe("Since the agent told all this."),
  height: z.int(),
  keepsRecords: z.boolean().optional().describe("The street has terms for records."),
  lastInterval: z.int().nullable().describe("The newest that is settled."),
  dso: z.string().nullable(),
  voters: z.object({ total: z.int(), connected: z.int() }),
  counters: z
    .array(z.object({ role: z.string(), wh: z.int().nullable() }))
    .describe("What each meter has counted."),
  freeBytes: z.int().nullable(),
  ownVote: ownVoteView.optional(),
  orders: z.array(curtailmentView),
  prices: pricesView.nullable().describe("Null without a policy in force."),
  account: z.object({ balance: microCoinsText, creditLimit: microCoinsText.nullable() }).nullable(),
});
export type HomeView = Told<typeof homeView>;

/** `GET /api/v1/household/now`, and each event of `/api/v1/household/events` */
export const nowView = z.object({
  schema: z.literal("edso.household-now/1"),
  nowMs: z.int().describe("The gateway's clock, Unix ms."),
  street: z
    .object({
      id: z.string(),
      mode: z.enum(["islanded", "grid-tied"]),
      intervalMs: z.int(),
      firstInterval: z.int(),
      timeLapse: z.int().describe("Metered seconds per second; 1 on real meters."),
    })
    .nullable()
    .describe("Null without a genesis that can be read."),
  home: homeView.nullable().describe("Null until the agent has answered."),
  power: powerView.nullable().describe("Null until the meters have told it."),
  health: z.array(findingView).describe("The worst first."),
});
export type NowView = Told<typeof nowView>;
