/** Schemas for the doubts that a run of bills lists, and for the decisions that a bill states. */

import * as z from "zod";

/** @source docs/reference/doubts.md, "Causes" */
export const DOUBT_CAUSES = [
  "above-rating",
  "export-above-rating",
  "implausible",
  "scale",
  "direction",
  "exchanged",
  "uncounted",
  "neighbour-meter",
  "unreadable-reports",
  "unsettled-gap",
  "settled-gap",
  "missing-counter",
  "own-use",
  "between-households",
  "lost-home",
  "long-gap",
  "missing-blocks",
  "late-price",
  "after-community",
  "awaited-readings",
  "metering-difference",
  "outage-price",
  "move-in-outage",
  "moved",
  "no-prices",
  "no-market-prices",
  "no-answer",
  "provisional",
  "imbalance",
] as const;
export type DoubtCause = (typeof DOUBT_CAUSES)[number];

export const days = z.object({
  from: z.string().describe("The first day, such as 2027-01-31."),
  to: z.string().describe("The day after the last one."),
});

const time = z.object({ fromMs: z.int(), toMs: z.int() });

const doubt = time.extend({
  cause: z.enum(DOUBT_CAUSES),
  isSale: z.literal(true).optional().describe("Present if it concerns energy that the recipient delivered."),
  wh: z.int().nullable().describe("The doubtful energy, or null if it is not known."),
  proposedCents: z
    .int()
    .nullable()
    .describe("What edso proposes to add to the bill. A credit is negative. Null if there is no proposal."),
  factor: z.number().optional().describe("For a wrong scale, the counted energy divided by the true one."),
  times: z
    .array(time.extend({ meter: z.string().describe("The key of a home or metering point, and its meter.") }))
    .optional()
    .describe("The exact times of each meter, for a cause that can become known after its time was billed."),
});

const openDoubt = doubt.extend({
  id: z.string().describe("Names the doubt in `edso books decide`. It changes whenever the doubt does."),
  account: z.string(),
});
export type Doubt = z.infer<typeof openDoubt>;

const decidedDoubt = doubt.extend({
  cents: z.int().describe("What the decision adds to the bill."),
  decidedBy: z
    .enum(["treasurer", "rule", "threshold"])
    .describe("A decision for this doubt, a decision for its cause, or the rule for small amounts."),
});
export type DecidedDoubt = z.infer<typeof decidedDoubt>;

export const decidedDoubts = z
  .array(decidedDoubt)
  .optional()
  .describe("The doubts about a bill, and their decisions.");

export const openDoubts = z
  .array(openDoubt)
  .optional()
  .describe("The doubts for which the bills of their accounts wait. Absent if there are none.");
