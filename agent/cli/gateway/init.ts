/** `edso init`: creates a gateway's keys, configuration and signed enrolment. */

import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { Command } from "commander";
import { newBackupCode, storedBackupCode } from "../../app/backup/backupCodeFile.ts";
import { usageError } from "../../app/failures/appError.ts";
import { faultOfDefinition } from "../../app/meters/definitionChoice.ts";
import { DIAL_FORM, isDialAddress, MAX_ADDRESSES } from "../../config/settings/multiaddress.ts";
import {
  type CreatedGateway,
  createGatewayFiles,
  DEFAULT_AREA,
  DEFAULT_LISTEN,
  DEFAULT_RATING_W,
  DEFAULT_STREET_NAME,
  FEED_IN_RATING_W,
  type GatewayPlan,
  type NewGateway,
  type NewLine,
  type NewMeter,
  planGateway,
} from "../../config/stored/newGateway.ts";
import { ENROLMENT_FILE_NAME } from "../../config/stored/ownEnrolment.ts";
import { OwnerFiles } from "../../config/stored/ownerFiles.ts";
import { isMicrogridId } from "../../core/membership/address.ts";
import { enrolledMember, MEMBER_NAME } from "../../core/membership/enrolment.ts";
import { addressAt, isPublicAddress } from "../../core/membership/publicAddress.ts";
import { isZeroSerial } from "../../core/metering/sameSerial.ts";
import { ConfigError } from "../../input/configError.ts";
import type { MeterDependencies } from "../shared/dependencies.ts";
import { collect, ratingOption } from "../shared/options/values.ts";
import { isConfirmed } from "../shared/terminal/confirm.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { type LineOption, linesOf, withLineOptions } from "./lineOptions.ts";
import { readMeterSpec } from "./meterOption.ts";

type InitFlags = {
  readonly name: string;
  readonly street?: string;
  readonly data: string;
  readonly lineOptions: readonly LineOption[];
  readonly telegramLine?: string;
  readonly ratingWatts?: string;
  readonly area: string;
  readonly listen?: readonly string[];
  readonly address?: readonly string[];
  readonly openPort?: boolean;
  readonly separateFeedIn?: boolean;
  readonly finish?: boolean;
  readonly json?: boolean;
};

export function initCommand(dependencies: MeterDependencies): Command {
  const command = new Command()
    .requiredOption("--name <name>", "name of this gateway, unique in the street")
    .option("--street <id>", "street to join (default: the street that confirms its setup code)")
    .requiredOption("--data <dir>", "data directory to create");
  const lineOptions = withLineOptions(command);
  return command
    .option(
      "--separate-feed-in",
      "the generator has its own grid connection and is not behind the consumption meter",
    )
    .option(
      "--rating-watts <W>",
      `rating of the household's grid connection, such as 17250 or 17.25kW (default: ${FEED_IN_RATING_W} with a generation or grid meter, and otherwise ${DEFAULT_RATING_W})`,
    )
    .option("--area <name>", "feeder or transformer that supplies this household", DEFAULT_AREA)
    .option(
      "--listen <multiaddr>",
      `address to listen on; repeat for each (default: ${DEFAULT_LISTEN})`,
      collect,
    )
    .option(
      "--address <multiaddr>",
      "address at which other gateways can reach this one; repeat for each",
      collect,
    )
    .option("--open-port", "let this gateway ask the router to forward its port")
    .option("--no-open-port", "never ask the router (default: prompt in a terminal, otherwise no)")
    .option("--finish", "resume an interrupted run with its keys")
    .option("--json", "print the result as JSON")
    .action((flags: InitFlags) =>
      initGateway({ ...flags, lineOptions: lineOptions.splice(0) }, dependencies),
    );
}

async function initGateway(flags: InitFlags, dependencies: MeterDependencies): Promise<void> {
  const closed = planOf(flags, dependencies);
  const openPort = flags.openPort ?? (await askToOpenPort(flags, dependencies));
  const plan = openPort
    ? planOf(await withPublicAddress({ ...flags, openPort }, dependencies), dependencies)
    : closed;
  const made = await createGatewayFiles(plan, dependencies, flags.finish === true ? "finish" : "refuse");
  const next = flags.street === undefined ? nextByCode(plan.directory) : nextByFiles(plan.directory, made);
  const ownerCode = await new OwnerFiles(plan.directory, randomBytes).firstCode();
  const backupCode = storedBackupCode(plan.directory) ?? (await newBackupCode(plan.directory));
  const warning = serialWarnings(flags, plan) + next.warning;
  printGateway({ ...made, ownerCode, backupCode }, { ...next, warning }, flags.json === true, dependencies);
}

/**
 * Asks whether the router may be asked to forward the port. It does not prompt in a script, or if the user
 * gave addresses and so has already set up the network.
 */
async function askToOpenPort(
  { json, address, listen }: InitFlags,
  { terminal }: MeterDependencies,
): Promise<boolean> {
  if (terminal.isAttended !== true || json === true || (address ?? listen) !== undefined) return false;
  terminal.error(
    wrapped(
      "One or two homes in a street must accept connections from the other gateways. Only edso uses this port.\n",
      terminal.columns,
    ),
  );
  return isConfirmed(terminal, "Let this gateway ask the router to forward its port?");
}

/**
 * Asks the router to forward the port, and adds the router's current public address to the enrolment. A new
 * gateway needs the address of at least one publicly reachable gateway.
 */
async function withPublicAddress(
  flags: InitFlags,
  { terminal, openPort }: MeterDependencies,
): Promise<InitFlags> {
  const port = Number(/\/tcp\/(\d+)$/.exec(flags.listen?.[0] ?? DEFAULT_LISTEN)?.[1]);
  const opened = await openPort(port);
  const found =
    opened === null
      ? []
      : [
          addressAt(opened.ipv6Host ?? "", port),
          addressAt(opened.externalHost ?? "", opened.externalPort),
        ].filter(isPublicAddress);
  if (found.length > 0) return { ...flags, address: [...new Set([...(flags.address ?? []), ...found])] };
  const why = opened === null ? "the router did not forward the port" : "the router has no public address";
  terminal.error(`edso: ${why}; see docs/guides/add-a-home.md#connect-homes-that-have-their-own-routers\n`);
  return flags;
}

export function checkAddresses(addresses: readonly string[]): void {
  const uncallable = addresses.find((address) => !isDialAddress(address));
  if (uncallable !== undefined)
    throw usageError(
      `invalid --address ${JSON.stringify(uncallable)}: other gateways cannot connect to it`,
      `use ${DIAL_FORM}`,
    );
  if (addresses.length > MAX_ADDRESSES)
    throw usageError(
      `${addresses.length} addresses were given`,
      `use --address at most ${MAX_ADDRESSES} times`,
    );
}

/** Validates all options and returns the plan, so that nothing is created from invalid input. */
function planOf(flags: InitFlags, dependencies: MeterDependencies): GatewayPlan {
  const { street: microgridId = DEFAULT_STREET_NAME, area, ratingWatts } = flags;
  const lines = linesOf(flags.lineOptions, flags.telegramLine);
  const wanted = {
    name: flags.name,
    microgridId,
    lines: flags.separateFeedIn ? withSeparateFeedIn(lines) : lines,
    listen: flags.listen ?? [DEFAULT_LISTEN],
    addresses: flags.address,
    openPort: flags.openPort,
    connectionRatingW: ratingWatts === undefined ? undefined : ratingOption("--rating-watts", ratingWatts),
    area,
  };
  checkAddresses(flags.address ?? []);
  if (!isMicrogridId(microgridId)) throw invalidNameError("--street", microgridId, 63);
  if (!MEMBER_NAME.test(area)) throw invalidNameError("--area", area, 32);
  return checkedPlan(flags.data, wanted, dependencies);
}

/**
 * Plans a new gateway and validates its configuration.
 *
 * @throws AppError `CLI_USAGE` with the first configuration error
 */
export function checkedPlan(
  directory: string,
  wanted: NewGateway,
  dependencies: MeterDependencies,
): GatewayPlan {
  const definitions = dependencies.meterDefinitions().map(({ id }) => id);
  const definitionFault = (path: string) => faultOfDefinition(path, dependencies);
  try {
    return planGateway(directory, wanted, { definitions, definitionFault });
  } catch (error) {
    const fault = error instanceof ConfigError ? error.faults[0] : undefined;
    if (fault === undefined) throw error;
    throw usageError(`${fault.key} ${fault.message}`, fault.fix);
  }
}

function withSeparateFeedIn(lines: readonly NewLine[]): readonly NewLine[] {
  const isConsumption = ({ role }: NewMeter) => role === "consumption";
  if (!lines.some(({ meters }) => meters.some(isConsumption)))
    throw usageError(
      "--separate-feed-in was given, but no meter has the role consumption",
      "omit --separate-feed-in",
    );
  return lines.map((line) => ({
    ...line,
    meters: line.meters.map((meter) =>
      isConsumption(meter) ? { ...meter, generationBehind: false } : meter,
    ),
  }));
}

/** Returns a warning for each serial number that is 0, or that is not enrolled as it was typed. */
function serialWarnings({ lineOptions }: InitFlags, { body }: GatewayPlan): string {
  const typed = lineOptions.flatMap(({ name, value }) =>
    name === "meter" ? readMeterSpec(value).serial : [],
  );
  const warnings = body.meters.map(({ role, serial }) => {
    if (!typed.includes(serial))
      return `edso: two meters have one serial number, so the ${role} meter is enrolled as ${serial}\n`;
    return isZeroSerial(serial)
      ? `edso: only one meter in a street can have the serial number 0; prefer the number on the ${role} meter's label\n`
      : "";
  });
  return warnings.join("");
}

/** Creates the usage error for an invalid name. */
export function invalidNameError(option: string, text: string, maxCharacters: number): Error {
  const fix = `use 1 to ${maxCharacters} lower-case letters, digits and inner hyphens`;
  return usageError(`invalid ${option} ${JSON.stringify(text)}`, fix);
}

/** The next steps for joining a street, and a warning if something may prevent it. */
type Next = { readonly warning: string; readonly steps: readonly string[] };

function nextByFiles(directory: string, { body }: CreatedGateway): Next {
  const unreachable =
    "edso: the enrolment has no network address; add --address so that other gateways can reach this one\n";
  return {
    warning: body.addresses.length === 0 ? unreachable : "",
    steps: [
      `send ${ENROLMENT_FILE_NAME} to the GridAdmin, and confirm the address above over a separate channel`,
      `save the genesis that you get back as ${join(directory, "genesis.cbor")}`,
      `edso start --data ${directory}`,
    ],
  };
}

/**
 * Returns the steps for joining by setup code. No address is needed, because the enrolment is signed again
 * with the current addresses when the code is confirmed.
 */
function nextByCode(directory: string): Next {
  return {
    warning: "",
    steps: [
      `edso page --data ${directory} (leave it running, so that neighbours can find this gateway)`,
      `give the setup code to the person who creates the street: \`edso street code --data ${directory}\``,
      `edso start --data ${directory}`,
    ],
  };
}

function printGateway(
  {
    body,
    files,
    ownerCode,
    backupCode,
  }: CreatedGateway & Readonly<{ ownerCode: string | null; backupCode: string }>,
  { warning, steps }: Next,
  isJson: boolean,
  { terminal }: MeterDependencies,
): void {
  const address = enrolledMember(body);
  if (warning !== "") terminal.error(wrapped(warning, terminal.columns));
  if (isJson) {
    const { name, microgridId, peerId, addresses } = body;
    terminal.out(
      `${JSON.stringify({ schema: "edso.init/1", name, microgridId, address, peerId, addresses, files, ownerCode, backupCode })}\n`,
    );
    return;
  }
  terminal.out(
    wrapped(
      [
        `created gateway ${body.name}${body.microgridId === DEFAULT_STREET_NAME ? "" : ` for street ${body.microgridId}`}`,
        `  address     ${address}`,
        `  peer id     ${body.peerId}`,
        `  keys        ${files.keys} (mode 0600)`,
        `  config      ${files.config}`,
        `  enrolment   ${files.enrolment}`,
        ...(ownerCode === null
          ? []
          : [`  owner code  ${ownerCode} (the household uses it once, to set the web UI password)`]),
        `  backup code ${backupCode} (the household needs it if this gateway fails)`,
        "next:",
        ...steps.map((step, at) => `  ${at + 1}. ${step}`),
        "",
      ].join("\n"),
      terminal.columns,
    ),
  );
}
