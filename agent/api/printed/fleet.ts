/** The schema of `edso fleet`. */
import * as z from "zod";

export const fleetView = z.object({
  schema: z.literal("edso.fleet/1"),
  now: z.string().describe("The time of the list, by the clock of Prometheus."),
  gateways: z
    .array(
      z.object({
        name: z.string().describe("The host name."),
        street: z.string(),
        state: z.enum(["silent", "error", "warning", "ok"]),
        reportedAt: z.string().describe("The time of the last report, from which all other fields come."),
        version: z.string(),
        update: z
          .object({
            state: z.string().describe("`updated`, `refused`, `returned` or `failed`, as in the status."),
            to: z.string().nullable(),
          })
          .nullable(),
        unsettledIntervals: z.number().nullable().describe("Null for a silent gateway."),
        faults: z.array(z.object({ code: z.string(), severity: z.string() })),
      }),
    )
    .describe("The worst come first."),
});
export type FleetView = z.infer<typeof fleetView>;
