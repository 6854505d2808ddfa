/** Schemas for the --json output of `edso meter`. */
import * as z from "zod";
import { METER_ROLES } from "../../core/membership/meterRoles.ts";
import { profilePoint } from "../profile.ts";
import { configCheckView } from "./gateway.ts";

const role = z.enum(METER_ROLES).nullable();
const target = { port: z.string(), unitId: z.int(), definition: z.string() };
const settings = z.object({
  baudRate: z.int(),
  parity: z.enum(["none", "even", "odd"]),
  stopBits: z.int().min(1).max(2),
});
const place = z.object({ settings, unitId: z.int() });
const wireBytes = z.object({ direction: z.enum(["sent", "received"]), hex: z.string(), atMs: z.number() });
const definition = z.object({
  id: z.string(),
  maker: z.string(),
  model: z.string(),
  status: z.enum(["confirmed", "experimental"]),
  cautions: z.array(z.string()),
  answerTimeoutMs: z.int().optional(),
  netsPhases: z.boolean().nullable().optional(),
  source: z.string().optional(),
  testedWith: z.enum(["capture", "other-map", "built"]).optional(),
  factory: settings.extend({ unitId: z.int().optional() }).nullable(),
  tcp: z.object({ port: z.int(), unitId: z.int() }).nullable(),
});

/** The meter definitions that this release includes. */
export const metersView = z.object({ schema: z.literal("edso.meters/2"), definitions: z.array(definition) });

/** The output of `edso meter validate`. */
export const definitionCheckView = configCheckView.extend({
  schema: z.literal("edso.definition-check/1"),
  definition: definition
    .extend({
      quantities: z.array(z.string()),
      factors: z.array(
        z.object({
          quantity: z.string(),
          address: z.int(),
          type: z.string(),
          toUnit: z.number(),
          unit: z.string(),
        }),
      ),
      sampleReads: z.int(),
      allReads: z.int(),
    })
    .optional()
    .describe("Present only if the file has no errors."),
});

/** The output of `edso meter read`. */
export const readView = z.object({
  schema: z.literal("edso.meter-read/1"),
  meters: z.array(
    z.object({
      role,
      ...target,
      meterSerial: z.string().nullable(),
      takenAt: z.iso.datetime(),
      ageMs: z.number(),
      values: z.array(
        z.object({ quantity: z.string(), value: z.number(), unit: z.string(), obis: z.string().nullable() }),
      ),
      notes: z.array(z.string()),
    }),
  ),
});

/** The output of `edso meter scan`. */
export const scanView = z.object({
  schema: z.literal("edso.meter-scan/1"),
  port: z.string(),
  isComplete: z.boolean(),
  devices: z.array(
    place.extend({
      definitions: z.array(z.string()),
      model: z.string().nullable(),
      meterSerial: z.string().nullable(),
      hint: z.string().optional(),
      needsKey: z.boolean().optional(),
      by: z.enum(["values", "model-register", "sunspec", "telegram", "mbus"]).nullable(),
      mbus: z
        .object({ primaryAddress: z.int(), secondaryAddress: z.string().nullable(), medium: z.string() })
        .optional(),
    }),
  ),
  garbled: z.array(place),
  asked: z.int(),
  toAsk: z.int(),
  hasEcho: z.boolean(),
  hasOtherMaster: z.literal(true).optional(),
  elapsedMs: z.number(),
});

/** The output of `edso meter scan --network`. */
export const devicesView = z.object({
  schema: z.literal("edso.meter-devices/1"),
  devices: z.array(
    z.object({
      port: z.string(),
      maker: z.string(),
      name: z.string(),
      address: z.string(),
      hostName: z.string().nullable(),
      isApiOff: z.boolean(),
    }),
  ),
});

/** The output of `edso meter scan` for an HTTP address. */
export const deviceView = z.object({
  schema: z.literal("edso.meter-device/1"),
  port: z.string(),
  certificate: z.string().nullable(),
  kind: z.enum(["found", "needs-login", "unusable", "unknown", "unreachable"]),
  model: z.string().optional(),
  tokenExpiresOn: z.string().optional(),
  meters: z.array(z.object({ definition: z.string(), unitId: z.int(), meterSerial: z.string() })).optional(),
  maker: z.string().optional(),
  secret: z.enum(["password", "token"]).optional(),
  isRefused: z.boolean().optional(),
  cause: z.string().optional(),
  hint: z.string().optional(),
});

/** The output of `edso meter test`. */
export const testView = z.object({
  schema: z.literal("edso.meter-test/1"),
  ...target,
  definition: z.string().nullable(),
  verdict: z.discriminatedUnion("kind", [
    z.object({ kind: z.literal("works"), wakesLate: z.literal(true).optional() }),
    z.object({ kind: z.literal("other-framing"), port: z.string() }),
    z.object({ kind: z.literal("telegrams"), definition: z.string() }),
    z.object({ kind: z.literal("no-telegram"), hint: z.string() }),
    z.object({ kind: z.literal("mbus"), hint: z.string() }),
    z.object({ kind: z.literal("other-unit"), unitIds: z.array(z.int()) }),
    z.object({ kind: z.literal("other-settings"), settings }),
    z.object({ kind: z.enum(["other-master", "works-sometimes", "garbled", "echo-only", "silent"]) }),
  ]),
  hint: z.string(),
  hasEcho: z.boolean(),
  tries: z.array(
    place.extend({
      outcome: z.enum(["answered", "refused", "silent", "garbled", "other-unit", "echo-only"]),
      durationMs: z.number(),
      foreignUnitId: z.int().nullable(),
      exceptionCode: z.int().nullable(),
      hasEcho: z.boolean(),
      wire: z.array(wireBytes),
    }),
  ),
  unasked: z.array(wireBytes),
});

const direction = z.enum(["import", "export"]);
const sample = z
  .object({
    activePowerW: z.number().nullable(),
    importWh: z.number().nullable(),
    exportWh: z.number().nullable(),
  })
  .nullable();

/** The result of checking whether a meter measures in the correct direction. */
export const signView = z.object({
  schema: z.literal("edso.meter-sign/1"),
  role,
  ...target,
  invert: z.boolean(),
  finding: z.discriminatedUnion("kind", [
    z.object({ kind: z.enum(["agrees", "ask", "reversed"]), direction }),
    z.object({ kind: z.literal("contradicts"), power: direction, counter: direction }),
    z.object({ kind: z.enum(["both-ways", "no-advance", "no-current"]) }),
  ]),
  counters: z
    .object({
      kind: z.enum(["agrees", "scale", "unsure", "too-little", "no-power", "rare"]),
      countedWh: z.number().optional(),
      impliedWh: z.number().optional(),
      says: z.string(),
    })
    .describe("The comparison of the counters with the power."),
  installation: z
    .array(
      z.object({
        code: z.string(),
        weight: z.enum(["fatal", "warning", "question"]),
        phase: z.enum(["L1", "L2", "L3"]).optional(),
        why: z.string(),
        fix: z.string(),
      }),
    )
    .describe("The findings about the installation. A fatal one fails the test."),
  code: z.string().nullable(),
  hint: z.string(),
  notes: z.array(z.string()),
  first: sample,
  last: sample,
});

const scale = z.object({ kind: z.enum(["right", "wrong", "unknown"]), says: z.string() });

/** The output of `edso meter test --load-watts`. */
export const loadView = z.object({
  schema: z.literal("edso.meter-load/1"),
  ...target,
  loadW: z.number(),
  power: scale,
  counters: scale,
});

/** A line of `edso meter monitor` that describes one read-out. */
export const monitorView = z.object({
  schema: z.literal("edso.meter-monitor/1"),
  at: z.iso.datetime(),
  ...target,
  result: z.string(),
  values: z.int(),
  durationMs: z.number(),
});

/** A line of `edso meter monitor` that describes one frame. */
export const wireFrameView = wireBytes.extend({
  schema: z.literal("edso.wire-frame/1"),
  says: z.string().nullable(),
});

/** One line of output from `edso meter profile`. */
export const profilePointView = profilePoint
  .omit({ atMs: true, meter: true })
  .extend({ schema: z.literal("edso.profile-point/1"), at: z.iso.datetime(), role });

/** The output of `edso meter simulate`. */
export const simulateView = z.object({
  schema: z.literal("edso.meter-simulate/1"),
  port: z.string(),
  meters: z.array(z.string()),
});
