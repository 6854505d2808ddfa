/** Schemas for the --json output of the setup and maintenance commands, and for the errors of any command. */
import * as z from "zod";
import { fact, type InferReadonly } from "../commonSchemas.ts";
import { builtUploadView, takenAnswerView } from "../region.ts";

const faults = z.array(
  z.object({
    line: z.int(),
    column: z.int(),
    key: z.string(),
    code: z.string(),
    message: z.string(),
    fix: z.string(),
  }),
);
const explanation = { code: z.string(), what: z.string(), why: z.string(), next: z.string() };

/** The error that any command prints on stderr when it fails. */
export const errorView = z.object({
  schema: z.literal("edso.error/1"),
  ...explanation,
  exit: z.int(),
  detail: z.record(z.string(), fact),
  faults: faults.optional().describe("The errors found in a file that was rejected."),
});

/** The output of `edso init`. */
export const initView = z.object({
  schema: z.literal("edso.init/1"),
  name: z.string(),
  microgridId: z.string(),
  address: z.string(),
  peerId: z.string(),
  addresses: z.array(z.string()),
  files: z.object({ keys: z.string(), config: z.string(), enrolment: z.string() }),
  ownerCode: z.string().nullable(),
  backupCode: z.string(),
});

/** The output of `edso config check`. */
export const configCheckView = z.object({
  schema: z.literal("edso.config-check/1"),
  file: z.string(),
  hides: z
    .string()
    .optional()
    .describe("Another configuration file, which is not read because this one exists."),
  ok: z.boolean(),
  faults,
});

/** Every setting with its value and the source of that value. */
export const configView = z.object({
  schema: z.literal("edso.config/1"),
  settings: z.array(z.object({ key: z.string(), value: z.unknown(), origin: z.string() })),
});

/** The output of `edso clock confirm`. */
export const clockConfirmView = z.object({
  schema: z.literal("edso.clock-vouch/1"),
  now: z.string(),
  aheadMs: z.number(),
});

/** The output of `edso relay`. */
export const relayView = z.object({
  schema: z.literal("edso.relay/1"),
  addresses: z.array(z.string()),
  streets: z.array(z.object({ name: z.string(), members: z.int() })),
});

/** The output of `edso update`, which is also the format of the updater's `result.json`. */
export const updateView = z.object({
  schema: z.literal("edso.update/1"),
  state: z.enum(["updated", "current", "skipped", "refused", "returned", "failed"]),
  from: z.string().nullable().describe("The previous version, or null if none is installed."),
  to: z
    .string()
    .nullable()
    .describe("The version to be installed, or null if it could not be verified from the update file."),
  at: z.iso.datetime(),
  code: z.string().nullable(),
  what: z.string(),
  why: z.string().nullable(),
  next: z.string().nullable(),
});

/** The result of checking the boot files on an SD card. */
export const firmwareCheckView = z.object({
  schema: z.literal("edso.firmware-check/1"),
  folder: z.string(),
  ok: z.boolean(),
  faults: z.array(
    z.object({ file: z.string(), line: z.int(), severity: z.enum(["error", "warning"]), ...explanation }),
  ),
});

/** The output of `edso upload --json`. */
export const uploadFilesView = z.object({
  schema: z.literal("edso.upload-files/1"),
  answer: takenAnswerView.nullable().describe("Null without `--answer`."),
  files: z.array(z.object({ path: z.string(), bytes: z.int(), blocks: builtUploadView.shape.blocks })),
  withheld: builtUploadView.shape.withheld,
});
export type UploadFilesView = InferReadonly<typeof uploadFilesView>;
