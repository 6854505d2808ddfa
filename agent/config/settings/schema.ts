/**
 * Defines every local setting with its type, default, unit, range and description. Values that must be the
 * same on every gateway belong in the genesis instead. The JSON Schema, the reference and the suggested fixes
 * are all derived from this file.
 */

import * as z from "zod";
import { MEMBER_NAME, METER_ROLES, METER_SERIAL } from "../../core/membership/enrolment.ts";
import { MAX_METERING_POINTS } from "../../core/membership/meteringPoints.ts";
import { actuatorSchema, switchesSchema } from "./actuatorSchema.ts";
import { boostRelaysSchema } from "./boostRelaySchema.ts";
import { dispatchSettings } from "./dispatchSchema.ts";
import { DEFAULT_GENESIS_FILE, MAX_PATH_CHARACTERS } from "./gatewayPaths.ts";
import { isLineAddress, LINE_ADDRESS_FORM } from "./lineAddress.ts";
import { DEFAULT_BAUD_RATE, meterAddressSchema, timeoutSchema } from "./lineSettings.ts";
import { mqttSchema } from "./mqttSchema.ts";
import {
  isListenAddress,
  isNodeAddress,
  isRelayAddress,
  LISTEN_FORM,
  NODE_FORM,
  RELAY_FORM,
} from "./multiaddress.ts";
import { neighboursSchema } from "./neighboursSchema.ts";
import { notifySchema } from "./notifySchema.ts";
import { pageSchema } from "./pageSchema.ts";
import { priceServiceSchema } from "./priceServiceSchema.ts";
import { profileSchema } from "./profileSchema.ts";
import { ipfsSchema, objectStoreSchema, recordsSchema } from "./recordsSchema.ts";
import { regionSchema } from "./regionSchema.ts";
import { secondCopyFields } from "./secondCopySchema.ts";
import { surplusSchema } from "./surplusSchema.ts";

/** The baud rates that meters use. */
const BAUD_RATES = [300, 1200, 2400, 4800, 9600, 19200, 38400, 57600, 115200] as const;

const path = () => z.string().min(1).max(MAX_PATH_CHARACTERS);
const NAME_FORM = "1 to 32 lower-case letters, digits and hyphens, not starting or ending with a hyphen";
const SERIAL_FORM = "1 to 32 printable characters without spaces, in quotes";
const DEFINITION_FORM = "an identifier from `edso meter list`, or the path of a file that ends in .yaml";
const DEFINITION_FILE = /\.ya?ml$/i;

const meterSchema = z
  .strictObject({
    role: z.enum(METER_ROLES).meta({
      description:
        "What the meter measures. Use grid for a bidirectional meter at the household's grid connection.",
    }),
    definition: z
      .string()
      .max(MAX_PATH_CHARACTERS)
      .regex(/^([a-z0-9]+(-[a-z0-9]+)*|.+\.[yY][aA]?[mM][lL])$/)
      .meta({
        description:
          "Meter model, given as a built-in definition or as a YAML file with a custom definition.",
        form: DEFINITION_FORM,
        examples: ["eastron-sdm120"],
      }),
    unitId: meterAddressSchema,
    serial: z
      .string()
      .regex(METER_SERIAL)
      .meta({
        description: "Serial number of the meter. It must match the gateway's enrolment.",
        form: SERIAL_FORM,
        examples: ["20239784"],
      }),
    invert: z.boolean().default(false).meta({
      description: "Swaps import and export. Set it to true if the meter's wiring or CT is reversed.",
    }),
    generationBehind: z.boolean().optional().meta({
      description:
        "For a meter with the role consumption: false if the generator has its own grid connection, true if it feeds in behind this meter. With true, the generated energy is not sold, and export at this meter causes no warning.",
    }),
    timeoutMs: timeoutSchema,
    point: z
      .string()
      .regex(MEMBER_NAME)
      .optional()
      .meta({
        description:
          "Metering point of a site that this meter measures, written by `edso site import`. If omitted, the meter measures this household.",
        form: NAME_FORM,
        examples: ["flat-7"],
      }),
    ownSupplier: z.boolean().optional().meta({
      description:
        "True if the metering point is a flat with its own supplier, written by `edso site import`.",
    }),
  })
  .meta({ description: "A meter that this gateway reads." });

const lineSchema = z
  .strictObject({
    port: path()
      .refine(isLineAddress)
      .meta({
        description:
          "Serial port (preferably under /dev/serial/by-id), Modbus TCP server, serial server for RTU over TCP, M-Bus TCP converter, or HTTP device.",
        form: LINE_ADDRESS_FORM,
        examples: ["/dev/serial/by-id/usb-FTDI_FT232R_USB_UART_A50285BI-if00-port0"],
      }),
    baudRate: z
      .literal(BAUD_RATES)
      .default(DEFAULT_BAUD_RATE)
      .meta({ description: "Baud rate of the bus. It must match the setting on every meter.", unit: "baud" }),
    parity: z
      .enum(["none", "even", "odd"])
      .default("none")
      .meta({ description: "Parity of the bus. It must match the setting on every meter." }),
    stopBits: z
      .literal([1, 2])
      .default(1)
      .meta({ description: "Number of stop bits on the bus. It must match the setting on every meter." }),
    rs485: z.enum(["adapter", "kernel-rts-high", "kernel-rts-low"]).default("adapter").meta({
      description:
        "RS-485 direction control: automatic in the adapter, or by the kernel, which drives RTS high or low while sending.",
    }),
    unitChangeGapMs: z.int().min(0).max(5000).default(200).meta({
      description: "Pause before a request to a different unit id than the previous request.",
      unit: "ms",
    }),
    keyFile: path()
      .optional()
      .meta({
        description:
          "File with the keys of a meter that encrypts its P1 or DLMS telegrams, or with the password or token of an HTTP device.",
        examples: ["p1.key"],
      }),
    name: z
      .string()
      .regex(MEMBER_NAME)
      .optional()
      .meta({
        description: "Name of this bus in a site's list of metering points.",
        form: NAME_FORM,
        examples: ["a"],
      }),
    meters: z
      .array(meterSchema)
      .min(0)
      .max(MAX_METERING_POINTS)
      .meta({ description: "Meters connected to this bus." }),
    actuators: z.array(actuatorSchema).max(4).default([]).meta({
      description: "Relays and inverters on this bus that carry out curtailment orders.",
    }),
    switches: switchesSchema,
    ...dispatchSettings,
    boostRelays: boostRelaysSchema,
  })
  .meta({ description: "A meter bus: a serial port, a Modbus network connection or an HTTP device." });

/** The schema of the whole configuration file. */
export const configSchema = z.strictObject({
  name: z
    .string()
    .regex(MEMBER_NAME)
    .meta({
      description: "Name of this gateway. It must match the name in its enrolment.",
      form: NAME_FORM,
      examples: ["dep1"],
    }),
  dataDirectory: path().meta({
    description: "Directory that holds the gateway's keys, ledger and outbox.",
    examples: ["/var/lib/edso"],
  }),
  genesisFile: path()
    .default(DEFAULT_GENESIS_FILE)
    .meta({ description: "Path of the street's genesis file, signed by its GridAdmin." }),
  listen: z
    .array(z.string().refine(isListenAddress).meta({ form: LISTEN_FORM }))
    .min(1)
    .max(8)
    .default(["/ip4/0.0.0.0/tcp/4001"])
    .meta({
      description: "Multiaddresses on which this gateway accepts connections from other gateways.",
      examples: [["/ip4/0.0.0.0/tcp/4001"]],
    }),
  autoConnect: z.boolean().default(false).meta({
    description:
      "Whether to find and reach neighbours behind other routers through a public network (HyperDHT), without an open port. Its nodes can learn that the homes' IP addresses belong together.",
  }),
  bootstrapNodes: z
    .array(z.string().refine(isNodeAddress).meta({ form: NODE_FORM }))
    .min(1)
    .max(8)
    .optional()
    .meta({
      description:
        "Nodes through which automatic connections enter the DHT. If omitted, the Debian package uses HyperDHT's public nodes, and a program that runs from the source code or the npm package uses none.",
      examples: [["dht.example.org:49737"]],
    }),
  openPort: z.boolean().default(false).meta({
    description:
      "Whether to ask the home router to forward this gateway's port, so that neighbours can connect from the internet.",
  }),
  neighbours: neighboursSchema,
  relays: z
    .array(z.string().refine(isRelayAddress).meta({ form: RELAY_FORM }))
    .max(4)
    .default([])
    .meta({
      description:
        "Relay addresses, for a street without a publicly reachable gateway. `edso relay` prints the address to use.",
      examples: [
        ["/dns4/relay.example.org/tcp/4001/p2p/12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA"],
      ],
    }),
  api: z
    .strictObject({
      socket: path()
        .optional()
        .meta({
          description: "Path of the local API's Unix socket. The default is agent.sock in dataDirectory.",
          examples: ["/run/edso/agent.sock"],
        }),
    })
    .prefault({})
    .meta({ description: "The local API, which edso commands use to talk to the running agent." }),
  page: pageSchema,
  clock: z
    .strictObject({
      trust: z.enum(["ntp", "rtc", "assume"]).default("ntp").meta({
        description:
          "When the clock is trusted for signing readings: after NTP has set it (ntp), also when a real-time clock confirms it (rtc), or always (assume).",
      }),
    })
    .prefault({})
    .meta({ description: "System clock settings." }),
  profile: profileSchema,
  log: z
    .strictObject({
      level: z
        .enum(["debug", "info", "warn", "error"])
        .default("info")
        .meta({ description: "Minimum severity of the events that are logged." }),
    })
    .prefault({})
    .meta({ description: "The event log, which is written to stdout." }),
  mqtt: mqttSchema,
  notify: notifySchema,
  hourlyPrices: z.boolean().optional().meta({
    description:
      "Whether this gateway publishes the mean of each hour instead of the market's quarter hours, for a supply contract with hourly prices. It applies to the prices that it fetches or imports from then on. If omitted, it does not.",
  }),
  priceService: priceServiceSchema,
  region: regionSchema,
  surplus: surplusSchema,
  ...secondCopyFields,
  records: recordsSchema,
  objectStore: objectStoreSchema,
  ipfs: ipfsSchema,
  lines: z.array(lineSchema).min(0).max(8).meta({
    description: "Meter buses (serial ports and Modbus network connections) and the devices on them.",
  }),
});

/**
 * The JSON Schema of the file. It is built on first use, because only fault messages and environment
 * variables need it.
 */
let root: SettingSchema | undefined;

/** Settings as written in a file, where those with a default may be omitted. */
export type ConfigInput = z.input<typeof configSchema>;

/** Settings with defaults applied, before paths are resolved. */
export type ParsedConfig = z.output<typeof configSchema>;

/** The settings of one bus. */
export type LineConfig = DeepReadonly<z.output<typeof lineSchema>>;

/** The settings of one meter. */
export type MeterConfig = DeepReadonly<z.output<typeof meterSchema>>;

/** The settings of one actuator. */
export type ActuatorConfig = DeepReadonly<z.output<typeof actuatorSchema>>;

/** All settings of a gateway, with absolute paths. */
export type Config = DeepReadonly<Omit<ParsedConfig, "api">> & {
  readonly api: { readonly socket: string };
};

/** The part of JSON Schema that describes one setting. */
export type SettingSchema = {
  readonly type?: string;
  readonly description?: string;
  readonly unit?: string;
  /** A description of the valid values, for use in messages. */
  readonly form?: string;
  readonly default?: unknown;
  readonly examples?: readonly unknown[];
  readonly enum?: readonly (string | number)[];
  readonly minimum?: number;
  readonly maximum?: number;
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly properties?: Readonly<Record<string, SettingSchema>>;
  readonly required?: readonly string[];
  readonly items?: SettingSchema;
  readonly anyOf?: readonly SettingSchema[];
  readonly pattern?: string;
  readonly propertyNames?: SettingSchema;
  readonly additionalProperties?: SettingSchema | false;
};

type DeepReadonly<T> = T extends readonly (infer Item)[]
  ? readonly DeepReadonly<Item>[]
  : T extends object
    ? { readonly [Key in keyof T]: DeepReadonly<T[Key]> }
    : T;

/** Returns whether a meter's `definition` setting is a file path rather than a built-in identifier. */
export function isDefinitionFile(definition: string): boolean {
  return DEFINITION_FILE.test(definition);
}

/** Returns the JSON Schema (2020-12) of the configuration file, for editors and for {@link settingAt}. */
export function configJsonSchema(): SettingSchema {
  const schema = z.toJSONSchema(configSchema, { io: "input" });
  return { ...schema, title: "Configuration of an edso gateway" } as SettingSchema;
}

/**
 * Returns the schema of the configuration setting at a path of keys and indexes, or undefined if there is
 * none.
 */
export function settingAt(path: readonly PropertyKey[]): SettingSchema | undefined {
  root ??= configJsonSchema();
  return settingIn(root, path);
}

/** Returns the schema at a path of keys and indexes below `root`, or undefined if there is none. */
export function settingIn(root: SettingSchema, path: readonly PropertyKey[]): SettingSchema | undefined {
  let found: SettingSchema | undefined = root;
  for (const step of path) {
    const any: SettingSchema | undefined = found?.additionalProperties || undefined;
    found = typeof step === "number" ? found?.items : (found?.properties?.[String(step)] ?? any);
  }
  return found;
}
