/** Schemas for the --json output of the diagnostic commands. */
import * as z from "zod";
import { fact, type InferReadonly } from "./commonSchemas.ts";
import { statusView } from "./status.ts";

const facts = z.record(z.string(), fact);

/** The result of one check of `edso doctor` or `edso selftest`. */
export const finding = z.object({
  check: z.enum([
    "config",
    "rights",
    "keys",
    "agent",
    "port",
    "meter",
    "clock",
    "power",
    "disk",
    "peers",
    "ledger",
    "ports",
    "board",
    "watchdog",
    "rtc",
    "region",
    "memory",
    "web",
    "update",
    "connect",
    "name",
  ]),
  state: z.enum(["ok", "warn", "fail", "unknown"]),
  says: z.string(),
  code: z
    .string()
    .nullable()
    .describe("The error code. Like `next`, it is null unless the state is `warn` or `fail`."),
  next: z.string().nullable(),
});
export type Finding = InferReadonly<typeof finding>;

const advice = z.object({ code: z.string(), says: z.string(), next: z.string() });
export type Advice = InferReadonly<typeof advice>;

/** The output of `edso doctor`. */
export const doctorView = z.object({
  schema: z.literal("edso.doctor/1"),
  findings: z.array(finding),
  advice: z
    .array(advice)
    .optional()
    .describe("Precautions that are missing, such as a backup. They are not faults."),
});
export type DoctorView = InferReadonly<typeof doctorView>;

/** One line of output from `edso logs`. */
export const logView = z.object({
  schema: z.literal("edso.log/1"),
  time: z.iso.datetime(),
  level: z.enum(["debug", "info", "warn", "error"]),
  event: z
    .string()
    .describe(
      "The event name, which starts with its subsystem. A plain text line has the event `service` and its text in `facts.message`, and names its `facts.unit`.",
    ),
  code: z.string().nullable(),
  facts,
});
export type LogView = InferReadonly<typeof logView>;

/** The output of `edso peers`. */
export const peersView = statusView
  .pick({ voters: true, neighbours: true, reach: true, homes: true })
  .required()
  .extend({ schema: z.literal("edso.peers/1"), dso: z.string().nullable() });
export type PeersView = InferReadonly<typeof peersView>;

/** The file that `edso report` writes. */
export const reportView = z.object({
  schema: z.literal("edso.support/1"),
  system: facts,
  config: facts,
  status: facts,
  doctor: z.array(facts),
  log: z.array(facts),
  leftOut: z.array(z.string()).describe("The parts that could not be read, each with its error code."),
});
export type ReportView = InferReadonly<typeof reportView>;

/** The output of `edso codes`. */
export const codesView = z.object({
  schema: z.literal("edso.codes/1"),
  codes: z.array(
    z.object({ code: z.string(), what: z.string(), next: z.string(), exit: z.int().nullable() }),
  ),
});
export type CodesView = InferReadonly<typeof codesView>;
