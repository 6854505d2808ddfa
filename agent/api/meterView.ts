/** The schema of a meter in the status. */
import * as z from "zod";
import type { InferReadonly } from "./commonSchemas.ts";

/** One meter, with its latest sample and the age of that sample. */
export const meterView = z.object({
  role: z.string(),
  fuel: z
    .string()
    .optional()
    .describe("What a generator is enrolled as, such as `solar` or `battery`. Absent for other meters."),
  definition: z.string(),
  unitId: z.int(),
  serial: z
    .string()
    .optional()
    .describe("The serial number, which follows reported swaps. Absent if it is not known."),
  series: z
    .int()
    .optional()
    .describe(
      "Increases with each swap or reset. Subtract two values of a register only if this number is the same.",
    ),
  resets: z
    .int()
    .optional()
    .describe(
      "How often the meter with this serial number has started from a new baseline, since the gateway was set up or restored.",
    ),
  state: z.enum(["measured", "missing", "never-read"]),
  reason: z.string().nullable(),
  answeredBy: z
    .string()
    .nullable()
    .describe("The serial number of a different meter that responds in place of the enrolled one, or null."),
  failure: z
    .string()
    .optional()
    .describe("The error code of the last request to a missing meter, if it failed."),
  activePowerW: z.int().nullable(),
  importWh: z
    .int()
    .nullable()
    .optional()
    .describe(
      "The import register, or null while it is absent or implausible. Both registers are absent unless the state is `measured`.",
    ),
  exportWh: z.int().nullable().optional(),
  sampleAgeSeconds: z.int().nullable(),
  hasWorked: z
    .boolean()
    .optional()
    .describe("Present if the state is `missing`. False if the meter is not known to have ever responded."),
});
export type MeterView = InferReadonly<typeof meterView>;
