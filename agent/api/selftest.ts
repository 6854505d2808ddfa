/** Schemas of the self-test: what the agent measures in its own process, and the report of `edso selftest`. */
import * as z from "zod";
import { fact, type InferReadonly } from "./commonSchemas.ts";
import { finding } from "./diagnostics.ts";

const facts = z.record(z.string(), fact);
const errno = z.string().nullable().describe("The operating system's error code, or null after a success.");

/** The result of opening one configured port. */
export const portProbe = z.object({
  port: z.string(),
  isSerial: z.boolean().describe("False for a network address, which is not opened."),
  errno,
  isConsole: z.boolean().describe("True if the kernel writes its messages to this port."),
});
export type PortProbe = InferReadonly<typeof portProbe>;

/** The result of reading one meter repeatedly. It contains none of the values that were read. */
export const meterProbe = z.object({
  serial: z.string(),
  name: z.string().describe("The metering point, or otherwise the role."),
  definition: z.string(),
  unitId: z.int(),
  reads: z.int().describe("The number of successful reads."),
  badResponses: z.int().describe("Missing and corrupt responses, including those that a retry made up for."),
  slowestMs: z.int().nullable(),
  code: z.string().nullable().describe("The error code of the read that failed, or null if none failed."),
});
export type MeterProbe = InferReadonly<typeof meterProbe>;

/** The result of writing, flushing and reading a file in the data directory. */
export const diskProbe = z.object({
  outcome: z
    .enum(["verified", "differs", "failed", "cached", "in-memory", "no-space"])
    .describe("`cached` means that the data could only be read back from the kernel's cache."),
  errno,
  writtenBytes: z.int(),
  medianFlushMs: z.int().nullable(),
  slowestFlushMs: z.int().nullable(),
});
export type DiskProbe = InferReadonly<typeof diskProbe>;

/** The result of announcing a random key in the DHT and looking it up. */
export const autoConnectProbe = z.object({
  dht: z.enum(["reachable", "unreachable", "no-nodes", "not-started"]),
  isSymmetric: z.boolean().nullable().describe("True if the router uses another port for each destination."),
  isFindable: z.boolean(),
  obstacle: z.enum(["no-ipv4", "few-nodes"]).optional().describe("Present if no connection can work."),
});
export type AutoConnectProbe = InferReadonly<typeof autoConnectProbe>;

/** Everything that the agent measures for a self-test. */
export const probeView = z.object({
  schema: z.literal("edso.probe/1"),
  processId: z.int(),
  ports: z.array(portProbe),
  meters: z.array(meterProbe),
  disk: diskProbe,
  rtc: z
    .object({ agrees: z.boolean(), aheadMs: z.int().nullable() })
    .nullable()
    .describe("The real-time clock compared with the system's clock, or null if there is none."),
  autoConnect: autoConnectProbe.optional().describe("Absent if automatic connections are off."),
});
export type ProbeView = InferReadonly<typeof probeView>;

/** The output of `edso selftest --json`. */
export const selftestView = z.object({
  schema: z.literal("edso.selftest/1"),
  findings: z.array(finding).describe("A check that could not be run has the state `unknown`."),
  report: z.string().describe("The path of the report."),
});
export type SelftestView = InferReadonly<typeof selftestView>;

/** The file that `edso selftest` writes. */
export const selftestReport = z.object({
  schema: z.literal("edso.selftest-report/1"),
  system: facts,
  config: facts,
  measured: facts,
  findings: z.array(facts),
});
export type SelftestReport = InferReadonly<typeof selftestReport>;
