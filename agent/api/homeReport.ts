/** Schemas for what one gateway knows about the health of each home in its street. */
import * as z from "zod";
import { HOME_FAULTS } from "../core/homeFaults.ts";
import type { InferReadonly } from "./commonSchemas.ts";

/** One home, as the ledger and its gateway's messages show it. It has no energy. */
export const homeReport = z.object({
  name: z.string(),
  gateway: z.string().describe("The gateway that reads its meters. It differs only for a metering point."),
  lastReadingAt: z.string().nullable().describe("The end of its newest settled reading."),
  missing: z
    .string()
    .nullable()
    .describe(
      "Why the newest interval has no energy from it: the reason in its reading, `silent` if none arrived, or `quarantined`.",
    ),
  isGeneratorUnread: z
    .boolean()
    .describe("Its newest reading lacks a generation meter, as is usual for an inverter at night."),
  clockAheadMs: z
    .int()
    .nullable()
    .describe(
      "How far its clock was ahead of this gateway's when they were last compared. If this gateway's clock differs by 20 s or more from a median on which at least two neighbours agree, the offset is from that median.",
    ),
  isClockUnset: z.boolean().describe("Its gateway does not trust its own clock."),
  protocolVersion: z.int().nullable().describe("The newest protocol version that its gateway supports."),
  release: z
    .string()
    .optional()
    .describe("The release that its gateway has last reported. Release 0.5.0 reports none."),
  blocker: z
    .string()
    .optional()
    .describe(
      "The error code of what stops its gateway from voting. Present only while that gateway is online.",
    ),
  vote: z
    .enum(["voting", "absent", "suspended", "none"])
    .nullable()
    .describe("`absent` is a voter that does not vote. `none` is a member that has no vote."),
  faults: z
    .array(z.enum(HOME_FAULTS))
    .describe("What is wrong now. A neighbour's fault appears in `health` once it has lasted."),
});
export type HomeReport = InferReadonly<typeof homeReport>;
