/** Schemas for a gateway's health. The agent decides it, and every other place only shows it. */
import * as z from "zod";
import type { InferReadonly } from "./commonSchemas.ts";

/** The parts of a gateway that a fault can concern. `books` is the ledger. */
export const healthPart = z.enum([
  "meters",
  "clock",
  "disk",
  "neighbours",
  "books",
  "prices",
  "software",
  "region",
]);
export type HealthPart = InferReadonly<typeof healthPart>;

/** One current fault. Its code and its subject identify it for as long as it lasts. */
export const faultView = z.object({
  code: z.string(),
  severity: z
    .enum(["error", "warning", "info"])
    .describe(
      "With an `error`, energy is not metered or not settled, or the gateway cannot vote. A `warning` needs attention although the gateway works. An `info` does not change the verdict.",
    ),
  part: healthPart,
  subject: z
    .string()
    .nullable()
    .describe("The neighbour, meter or port that the fault concerns, or null for the gateway as a whole."),
  since: z.string().describe("When the fault began, or when the agent started if the fault is older."),
  says: z
    .string()
    .describe(
      "What is wrong. The sentence has no time in it, so that each reader can add `since` in local time.",
    ),
  energy: z
    .string()
    .optional()
    .describe("A sentence about the energy that a meter's fault affects. Notifications leave it out."),
  blocker: z
    .string()
    .optional()
    .describe("The error code with which a neighbour explains that it does not vote."),
  activeAt: z.string().optional().describe("When an accepted home is expected to become active."),
  next: z.string().describe("What to do about it."),
});
export type FaultView = InferReadonly<typeof faultView>;

/** The verdict on a gateway, and the faults that it is based on. */
export const healthView = z.object({
  verdict: z.enum(["ok", "warning", "error"]).describe("The highest severity among the faults."),
  faults: z.array(faultView).describe("The most severe faults come first, and causes before their effects."),
});
export type HealthView = InferReadonly<typeof healthView>;

/** The beginning or the end of a fault. */
export type HealthChange = { readonly kind: "begun" | "ended"; readonly fault: FaultView };
