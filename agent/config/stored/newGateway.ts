/**
 * Creates a new gateway: its keys, vote journal, signed enrolment and configuration. Every setup path uses
 * this module. The configuration is written last, so its presence means that the setup is complete.
 */

import { existsSync } from "node:fs";
import { mkdir, rm } from "node:fs/promises";
import { join, resolve } from "node:path";
import { encode } from "../../core/codec.ts";
import {
  cborEnrolment,
  type EnrolledMeter,
  type Enrolment,
  type EnrolmentBody,
  enrolmentSignBytes,
  validateEnrolment,
} from "../../core/membership/enrolment.ts";
import {
  type ArrangementFault,
  arrangementFaults,
  isHttpMeter,
} from "../../core/membership/meterArrangement.ts";
import { serialOfPart } from "../../core/metering/sameSerial.ts";
import type { Verify } from "../../core/signature.ts";
import { replaceDurably } from "../../files/durableFile.ts";
import { FileError } from "../../files/fileError.ts";
import { ConfigError, type FaultAdvice } from "../../input/configError.ts";
import { isNetworkAddress } from "../settings/lineAddress.ts";
import { isUtilityMeter } from "../settings/lineSettings.ts";
import { type LoadOptions, parseConfig } from "../settings/load.ts";
import { type ConfigInput, configJsonSchema, type LineConfig } from "../settings/schema.ts";
import { renderConfig, SCHEMA_FILE_NAME } from "../settings/template.ts";
import { meterKeyName, type NewMeterKey, writeMeterKeys } from "./meterKeyFiles.ts";
import { ENROLMENT_FILE_NAME } from "./ownEnrolment.ts";

/** Default rating of a household's grid connection in W: three phases of 25 A at 230 V. */
export const DEFAULT_RATING_W = 17_250;
/** The ledger pays no feed-in above the rating, so a home that can feed in gets three phases of 100 A by default. */
export const FEED_IN_RATING_W = 69_000;
export const MAX_RATING_W = 1_000_000_000;
/** The area name for a street that is not divided into areas. */
export const DEFAULT_AREA = "street";
/** Placeholder street name until the street is created. The founder then has each enrolment signed again. */
export const DEFAULT_STREET_NAME = "street";
export const DEFAULT_LISTEN = "/ip4/0.0.0.0/tcp/4001";

const KEYS_DIRECTORY = "keys";
const CONFIG_FILE_NAME = "edso.yaml";
const CREATED_FILES = [KEYS_DIRECTORY, CONFIG_FILE_NAME, ENROLMENT_FILE_NAME, SCHEMA_FILE_NAME];
/** For each way of handling leftovers, the files that must not exist yet. */
const FORBIDDEN_FILES = { refuse: CREATED_FILES, finish: [CONFIG_FILE_NAME], replace: [] } as const;
/** The key file that is written last. If it exists, the set of keys is complete. */
const LAST_KEY = "ledger.key";
/** These files are not secret, so any user with access to the directory may read them. */
const FILE_MODE = 0o644;
const ANY_ADDRESS = /^\/(ip4\/0\.0\.0\.0|ip6\/::)\//;

const INSTALL_GRID_METER = "install a bidirectional meter at the grid connection and give it the role grid";
const REFUSALS: Readonly<Record<ArrangementFault, FaultAdvice>> = {
  METER_BATTERY_UNMETERED: {
    message:
      "lists a battery meter but no grid meter, so the energy that charges the battery would not be measured",
    fix: `${INSTALL_GRID_METER}, replacing any consumption meter`,
  },
  METER_GENERATION_BEHIND: {
    message:
      "lists the utility meter with the role consumption next to a generation meter, so self-consumed energy would be sold",
    fix: `give the utility meter the role grid if it measures export; otherwise ${INSTALL_GRID_METER}. If the generator has its own grid connection, add --separate-feed-in`,
  },
  METER_NO_EXPORT: {
    message: "lists a generation meter but no grid meter that measures export, so feed-in would not be paid",
    fix: INSTALL_GRID_METER,
  },
};

/** The configuration and enrolment data of one meter. */
export type NewMeter = EnrolledMeter & {
  readonly definition: string;
  readonly unitId: number;
  /** True if the meter is wired in reverse. */
  readonly invert?: boolean;
  /** False for a consumption meter next to a generator that has its own grid connection. */
  readonly generationBehind?: boolean | undefined;
  /** False if the meter was read and has no export register. */
  readonly countsExport?: boolean | undefined;
};

/** A bus and its meters. */
export type NewLine = Pick<LineConfig, "name" | "port" | "baudRate" | "parity" | "stopBits"> & {
  readonly meters: readonly NewMeter[];
  /** The keys of a meter that encrypts its telegrams. */
  readonly key?: NewMeterKey | undefined;
};

/** The choices that a user made for a new gateway. */
export type NewGateway = {
  readonly name: string;
  readonly microgridId: string;
  readonly lines: readonly NewLine[];
  readonly listen: readonly string[];
  /**
   * Addresses at which other gateways reach this one. Defaults to the listen addresses, excluding wildcard
   * addresses.
   */
  readonly addresses?: readonly string[] | undefined;
  /** Whether the gateway may ask the home router to forward its port. */
  readonly openPort?: boolean | undefined;
  readonly secondCopy?: ConfigInput["secondCopy"];
  /** The default depends on whether a meter can count feed-in. */
  readonly connectionRatingW?: number | undefined;
  readonly area: string;
};

/** A validated gateway setup that has not been written to disk yet. */
export type GatewayPlan = {
  readonly directory: string;
  readonly config: string;
  /** The lines with the serial numbers that are enrolled. */
  readonly lines: readonly NewLine[];
  readonly body: Omit<EnrolmentBody, "publicKey" | "peerId" | "recordsKey">;
};

/** A gateway's public identity and its signing function. */
type OwnIdentity = Pick<EnrolmentBody, "publicKey" | "peerId" | "recordsKey"> & {
  sign(message: Uint8Array): Promise<Uint8Array>;
};

/** The functions that create keys and the vote journal, and verify signatures. */
export type GatewayTools = {
  readonly verify: Verify;
  createKeys(directory: string): Promise<unknown>;
  createVoteJournal(dataDirectory: string): Promise<void>;
  loadIdentity(directory: string): Promise<OwnIdentity>;
};

/** A newly created gateway and the paths of its files. */
export type CreatedGateway = {
  readonly body: EnrolmentBody;
  readonly files: { readonly keys: string; readonly config: string; readonly enrolment: string };
};

/**
 * Validates the setup of a new gateway without writing anything.
 *
 * @param known the available meter definitions
 * @throws ConfigError with every fault
 */
export function planGateway(dataDirectory: string, given: NewGateway, known: LoadOptions): GatewayPlan {
  const wanted = { ...given, lines: withDistinctSerials(given.lines) };
  const directory = resolve(dataDirectory);
  const config = renderConfig(configInput(wanted, hasRtcFromCard(directory)));
  parseConfig(config, join(directory, CONFIG_FILE_NAME), known);
  refuseArrangement(wanted, join(directory, CONFIG_FILE_NAME));
  const { microgridId, name, area, listen } = wanted;
  const meters = wanted.lines
    .flatMap((line) => line.meters)
    .map(({ serial, role, fuel }) => ({ serial, role, fuel }));
  const canFeedIn = meters.some(({ role }) => role !== "consumption");
  const connectionRatingW = wanted.connectionRatingW ?? (canFeedIn ? FEED_IN_RATING_W : DEFAULT_RATING_W);
  const addresses = wanted.addresses ?? listen.filter((address) => !ANY_ADDRESS.test(address));
  const body = { microgridId, name, addresses, meters, connectionRatingW, area };
  return { directory, config, lines: wanted.lines, body };
}

/**
 * Writes the keys, vote journal, enrolment and configuration of a planned gateway.
 *
 * @param leftovers how to handle existing files. `refuse` fails without touching them. `finish` continues
 *   with the keys of an interrupted attempt. `replace` keeps only the keys of a gateway that has not joined a
 *   street.
 * @throws FileError `CLI_FILE_EXISTS`, `CLI_FILE_UNWRITABLE`, `ENROLMENT_REFUSED`; SignerError
 */
export async function createGatewayFiles(
  plan: GatewayPlan,
  tools: GatewayTools,
  leftovers: "refuse" | "finish" | "replace",
): Promise<CreatedGateway> {
  const { directory, config } = plan;
  const keys = join(directory, KEYS_DIRECTORY);
  refuseToOverwrite(directory, FORBIDDEN_FILES[leftovers]);
  await mkdir(directory, { recursive: true, mode: 0o700 });
  if (leftovers === "refuse" || !existsSync(join(keys, LAST_KEY))) {
    if (leftovers !== "refuse") await rm(keys, { recursive: true, force: true });
    await tools.createKeys(keys);
  }
  const meterKeys = plan.lines.map(({ key }) => key);
  await writeMeterKeys(keys, meterKeys).catch(unwritable(keys));
  await tools.createVoteJournal(directory);
  const enrolled = await signedEnrolment(plan.body, await tools.loadIdentity(keys), tools.verify);
  const files = {
    keys,
    config: join(directory, CONFIG_FILE_NAME),
    enrolment: join(directory, ENROLMENT_FILE_NAME),
  };
  await writeFile(files.enrolment, encode(cborEnrolment(enrolled)));
  await writeFile(join(directory, SCHEMA_FILE_NAME), `${JSON.stringify(configJsonSchema(), null, 2)}\n`);
  await writeFile(files.config, config);
  return { body: enrolled.body, files };
}

/**
 * Numbers the meters that share a device's serial number, because the ledger needs a distinct one for each. Two
 * entries with the same role and definition are probably one meter listed twice, and stay for validation to refuse.
 */
function withDistinctSerials(lines: readonly NewLine[]): readonly NewLine[] {
  const all = lines.flatMap(({ meters }) => meters);
  const distinct = (meter: NewMeter): NewMeter => {
    const earlier = all.slice(0, all.indexOf(meter)).filter(({ serial }) => serial === meter.serial);
    const isOtherChannel = (one: NewMeter) => isHttpMeter(one.definition) && one.unitId !== meter.unitId;
    const isRepeated = earlier.some(
      (one) => one.role === meter.role && one.definition === meter.definition && !isOtherChannel(one),
    );
    if (earlier.length === 0 || isRepeated) return meter;
    return { ...meter, serial: serialOfPart(meter.serial, earlier.length + 1) };
  };
  return lines.map((line) => ({ ...line, meters: line.meters.map(distinct) }));
}

/**
 * Rejects a meter arrangement that would be settled incorrectly. This applies only to new gateways; an
 * existing one still starts and shows a warning in its status.
 */
function refuseArrangement({ lines }: NewGateway, path: string): void {
  const meters = lines.flatMap((line) => line.meters);
  const faults = arrangementFaults(
    meters.map((meter) => ({ ...meter, isUtility: isUtilityMeter(meter.definition) })),
  );
  if (faults.length === 0) return;
  const place = { line: 1, column: 1, key: "lines", code: "CONFIG_ROLES" } as const;
  throw new ConfigError(
    "CONFIG_INVALID",
    path,
    faults.map((fault) => ({ ...place, ...REFUSALS[fault] })),
  );
}

async function signedEnrolment(
  stated: GatewayPlan["body"],
  { sign, publicKey, peerId, recordsKey }: OwnIdentity,
  verify: Verify,
): Promise<Enrolment> {
  const body = { ...stated, publicKey, peerId, recordsKey };
  const enrolled = { body, signature: await sign(enrolmentSignBytes(body)) };
  const verdict = validateEnrolment(enrolled, verify);
  if (verdict.kind === "accept") return enrolled;
  throw new FileError("ENROLMENT_REFUSED", { why: verdict.code });
}

function configInput(
  { name, listen, lines, openPort = false, secondCopy }: NewGateway,
  hasRtc: boolean,
): ConfigInput {
  return {
    name,
    dataDirectory: ".",
    genesisFile: "genesis.cbor",
    listen: [...listen],
    ...(openPort ? { openPort } : {}),
    ...(secondCopy === undefined ? {} : { secondCopy }),
    ...(hasRtc ? { clock: { trust: "rtc" } } : {}),
    lines: lines.map(({ port, baudRate, parity, stopBits, meters, key, name: called }, index) => ({
      name: called,
      port: isNetworkAddress(port) ? port : resolve(port),
      baudRate,
      parity,
      stopBits,
      ...(key === undefined ? {} : { keyFile: `${KEYS_DIRECTORY}/${meterKeyName(index)}` }),
      meters: meters.map(({ role, definition, unitId, serial, invert = false, generationBehind }) => ({
        role,
        definition,
        unitId,
        serial,
        ...(invert ? { invert } : {}),
        ...(generationBehind === undefined ? {} : { generationBehind }),
      })),
    })),
  };
}

function refuseToOverwrite(directory: string, names: readonly string[]): void {
  const taken = names.map((name) => join(directory, name)).find((path) => existsSync(path));
  if (taken !== undefined) throw new FileError("CLI_FILE_EXISTS", { path: taken });
}

async function writeFile(path: string, content: string | Uint8Array): Promise<void> {
  await replaceDurably(path, content, { mode: FILE_MODE }).catch(unwritable(path));
}

function unwritable(path: string): (cause: unknown) => never {
  return (cause) => {
    const errno = cause instanceof Error && "code" in cause ? String(cause.code) : "";
    throw new FileError("CLI_FILE_UNWRITABLE", { path, errno }, cause);
  };
}

/**
 * Returns true if the gateway runs on a card that was prepared for a real-time clock. The file lies beside the data
 * directory, so it outlasts a reset.
 *
 * @source deploy/card/files/install.sh
 */
function hasRtcFromCard(dataDirectory: string): boolean {
  return existsSync(resolve(dataDirectory, "../edso-card/rtc"));
}
