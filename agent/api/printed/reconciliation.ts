/** The schema for the check of a grid operator's figures. Money is in units of the currency. */
import * as z from "zod";

const date = z.string().describe("A local day, such as 2026-01-31.");
const dateRange = z.object({ first: date, last: date });
const stake = {
  energyWh: z.int().describe("The energy by which the figures differ."),
  amount: z.number().describe("The price of the shared energy that depends on the difference."),
};
const flows = z.object({ importWh: z.int(), exportWh: z.int() });

const allocationFinding = z.object({
  kind: z.literal("allocation"),
  date,
  ...stake,
  intervals: z.int().describe("The number of intervals that differ."),
  boughtWh: z.int().describe("The operator's purchases in those intervals."),
  soldWh: z.int().describe("The operator's sales in those intervals."),
  expectedWh: z.int().nullable().describe("What the rule shares in them, or null if it was not recomputed."),
  isUnbalanced: z.boolean().describe("Whether purchases differ from sales in an interval."),
  purchasesDiffer: z
    .boolean()
    .describe("Whether a buyer's energy departs from the rule, and not only the sales."),
  points: z
    .array(
      z.object({
        point: z.string(),
        direction: z.enum(["consumption", "generation"]),
        member: z.string().nullable(),
        officialWh: z.int(),
        expectedWh: z.int(),
      }),
    )
    .describe("The points that differ most from the rule, with their shared energy in those intervals."),
});

const cause = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("swapped"), member: z.string().describe("Whose official readings match.") }),
  z.object({
    kind: z.literal("shifted"),
    hours: z.int().describe("Positive if the operator's times are later."),
  }),
  z.object({ kind: z.enum(["estimated", "redistributed", "reversed", "phases", "unknown"]) }),
]);

const readingFinding = z.object({
  kind: z.literal("reading"),
  date,
  ...stake,
  member: z.string(),
  official: flows.describe("The operator's readings in the hours that were compared."),
  signed: flows.describe("The gateway's readings in those hours."),
  cause: cause.describe("The likely cause."),
});

export const reconciliationView = z.object({
  timeZone: z.string(),
  currency: z.string().nullable(),
  ...stake,
  rule: z
    .enum(["proportional", "fixed", "no-shares", "no-readings"])
    .describe("The rule that was recomputed, or why only purchases and sales were compared."),
  uncheckedIntervals: z.int().describe("The intervals that could not be checked because values are missing."),
  checkedDays: z.array(dateRange).describe("The days on which every interval was checked."),
  uncheckedDays: z.array(dateRange).describe("The other days of the period, which lack values."),
  days: z
    .array(z.object({ date, allocationWh: z.int(), readingWh: z.int(), amount: stake.amount }))
    .describe("Every day of the period, with the energy of each kind of finding."),
  findings: z.array(z.discriminatedUnion("kind", [allocationFinding, readingFinding])),
  members: z.array(
    z.object({
      name: z.string(),
      points: z.array(z.string()),
      gateway: z.string().nullable(),
      basis: z
        .enum(["registers", "net"])
        .nullable()
        .describe("What was compared. Null without signed readings."),
      hours: z.int().describe("The hours for which the operator has readings."),
      comparedHours: z.int(),
    }),
  ),
});
export type ReconciliationView = z.infer<typeof reconciliationView>;
export type DateRange = z.infer<typeof dateRange>;
export type AllocationFinding = z.infer<typeof allocationFinding>;
export type ReadingFinding = z.infer<typeof readingFinding>;
