/** `edso meter scan`: finds the meters on a bus, whatever their baud rate, parity and unit id, or on the network. */

import { Command, Option } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import { configOf } from "../../app/meters/checkedConfig.ts";
import { lineSettings, OTHER_MASTER_ADVICE, silentScanHint } from "../../app/meters/failure.ts";
import { withBorrowedLines } from "../../app/meters/lines.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { isHttpAddress } from "../../config/settings/lineAddress.ts";
import { isUnitOn, MBUS_BAUD_RATES, MBUS_SETTINGS } from "../../config/settings/lineSettings.ts";
import type {
  BareLine,
  CharacterSettings,
  FoundDevice,
  ScanOptions,
  ScanProgress,
  ScanReport,
} from "../../ports/commissioning.ts";
import type { MeterDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { wholeNumber } from "../shared/options/values.ts";
import { timeLeftText } from "../shared/terminal/progress.ts";
import { type Terminal, untilInterrupted } from "../shared/terminal/terminal.ts";
import { textTable, wrapped } from "../shared/terminal/text.ts";
import { scanDevice, scanNetwork } from "./networkScan.ts";
import { portOf, rs485Option, unitOf } from "./target.ts";

type ScanFlags = GatewayFlags & {
  readonly port?: string;
  readonly network?: boolean;
  readonly keyFile?: string;
  readonly baud: string;
  readonly parity: string;
  readonly telegrams: boolean;
  readonly mbus?: boolean;
  readonly units: string;
  readonly timeoutMs: string;
  readonly rs485: BareLine["rs485"];
  readonly json?: boolean;
};

type IsGiven = (option: keyof ScanFlags) => boolean;

const PARITIES: readonly CharacterSettings["parity"][] = ["none", "even", "odd"];
const BAUD_RATES = "9600,19200,2400,4800,38400,57600,115200,1200";
const BUS_OPTIONS = ["baud", "parity", "units", "timeoutMs", "telegrams", "mbus", "rs485"] as const;
const ALL_UNITS = "1-247";
const ALL_PRIMARY_ADDRESSES = "0-250";
const SILENT_MBUS =
  "no response: check the level converter's power, that the bus wires carry 24 to 42 V, and that this is the right port";
/** Maximum number of garbled responses to list. More would add no information. */
const MOST_GARBLED_SHOWN = 5;

export function scanCommand(dependencies: MeterDependencies): Command {
  return withGateway(new Command("scan"))
    .description("find and identify meters on a bus or on the network")
    .option("--port <port>", "port to scan (default: the only configured port)")
    .addOption(
      new Option("--network", "list the devices that announce themselves on the local network").conflicts([
        ...BUS_OPTIONS,
        "port",
        "keyFile",
        "config",
        "data",
      ]),
    )
    .option("--key-file <path>", "password or token of a device, with an HTTP address as --port")
    .option("--baud <rates>", "baud rates to try, separated by commas", BAUD_RATES)
    .option("--parity <parities>", "parities to try, separated by commas", PARITIES.join(","))
    .option("--units <ids>", "unit ids to try, such as 1-247 or 1,2,10-20", ALL_UNITS)
    .option("--timeout-ms <ms>", "response timeout", "120")
    .option("--no-telegrams", "do not listen for the telegrams of utility meters")
    .option("--mbus", "look only for wired M-Bus meters; --units are their primary addresses")
    .addOption(rs485Option())
    .option("--json", "print the result as JSON")
    .action((flags: ScanFlags, command: Command) =>
      scan(flags, (name) => command.getOptionValueSource(name) === "cli", dependencies),
    );
}

async function scan(flags: ScanFlags, isGiven: IsGiven, dependencies: MeterDependencies): Promise<void> {
  if (flags.network === true) return scanNetwork(flags.json === true, dependencies);
  const line = lineToScan(flags, dependencies);
  const unused = isHttpAddress(line.port) ? BUS_OPTIONS : (["keyFile"] as const);
  if (unused.some(isGiven))
    throw usageError(
      `an option does not apply to ${line.port}`,
      "with an HTTP address, use only --key-file and --json; with a bus, omit --key-file",
    );
  if (isHttpAddress(line.port))
    return scanDevice(line.port, { keyFile: line.keyFile, ...flags }, dependencies);
  return scanBus({ port: line.port, rs485: line.rs485 }, flags, isGiven, dependencies);
}

async function scanBus(
  line: BareLine,
  flags: ScanFlags,
  isGiven: IsGiven,
  dependencies: MeterDependencies,
): Promise<void> {
  const { terminal } = dependencies;
  const isNetwork = line.port.includes("://");
  const settings = isNetwork ? [settingsOfServer()] : settingsOf(flags);
  const isUsualMbus = isNetwork && flags.mbus !== true;
  const mbus = isUsualMbus ? { baudRates: MBUS_BAUD_RATES, isOnly: false } : mbusOf(flags, isGiven);
  const unitIds =
    flags.mbus === true
      ? primaryAddressesOf(isGiven("units") ? flags.units : ALL_PRIMARY_ADDRESSES)
      : unitIdsOf(flags.units, line.port);
  const answerTimeoutMs = wholeNumber("--timeout-ms", flags.timeoutMs, 20, 5_000);
  const reporter = progressReporter(terminal);
  const report = await withBorrowedLines([line.port], flags, dependencies, () =>
    untilInterrupted(terminal, (signal) => {
      const { onProgress, onListen, onFound } = reporter;
      return dependencies.scanLine({
        ...line,
        settings: flags.mbus === true ? [MBUS_SETTINGS] : settings,
        mbus,
        unitIds,
        answerTimeoutMs,
        telegrams: flags.telegrams,
        signal,
        onProgress,
        onListen,
        onFound,
      });
    }),
  );
  reporter.end();
  if (flags.json === true) terminal.out(`${JSON.stringify(reportJson(line.port, report))}\n`);
  else terminal.out(reportText(report));
  const limits = (["units", "baud", "parity"] as const).filter(isGiven).map((name) => `--${name}`);
  for (const hint of hintsOf(report, line.port, flags.mbus === true, limits))
    terminal.error(wrapped(`${hint}\n`, terminal.columns));
}

/** Parses a list such as `1-3,7` into distinct unit ids in ascending order. */
export function unitIdsOf(text: string, port = ""): readonly number[] {
  return numbersOf(text, (part) => unitOf("--units", part, port)).filter((unitId) => isUnitOn(port, unitId));
}

function primaryAddressesOf(text: string): readonly number[] {
  return numbersOf(text, (part) => wholeNumber("--units", part, 0, 250));
}

function numbersOf(text: string, numberOf: (part: string) => number): readonly number[] {
  const units = new Set<number>();
  for (const part of text.split(",")) {
    const [first = "", last = first, ...rest] = part.split("-");
    if (rest.length > 0)
      throw usageError(`invalid --units ${JSON.stringify(text)}`, "use a list such as 1-247 or 1,2,10-20");
    const from = numberOf(first);
    const to = wholeNumber("--units", last, from, Math.max(from, numberOf(last)));
    for (let unitId = from; unitId <= to; unitId++) units.add(unitId);
  }
  return [...units].sort((left, right) => left - right);
}

/** Returns how to look for M-Bus meters, or undefined if `--parity` rules them out. */
function mbusOf(flags: ScanFlags, isGiven: IsGiven): ScanOptions["mbus"] {
  const isOnly = flags.mbus === true;
  const given = settingsOf(flags).filter(({ parity }) => parity === MBUS_SETTINGS.parity);
  if (isOnly && isGiven("parity") && flags.parity !== MBUS_SETTINGS.parity)
    throw usageError("M-Bus always uses even parity", "omit --parity");
  if (given.length === 0) return undefined;
  return { baudRates: isGiven("baud") ? given.map(({ baudRate }) => baudRate) : MBUS_BAUD_RATES, isOnly };
}

function lineToScan(
  flags: ScanFlags,
  dependencies: MeterDependencies,
): BareLine & { readonly keyFile?: string | undefined } {
  if (flags.port !== undefined) return { port: portOf(flags.port), rs485: flags.rs485 };
  const { lines } = configOf(flags, dependencies);
  const [line, ...others] = lines;
  if (line === undefined || others.length > 0)
    throw usageError(
      "the configuration has several buses",
      `add --port with one of: ${lines.map(({ port }) => port).join(", ")}`,
    );
  return { port: line.port, rs485: line.rs485, keyFile: line.keyFile };
}

/**
 * Returns placeholder settings for a network port. The server controls its own bus, so the settings have no
 * effect.
 */
function settingsOfServer(): CharacterSettings {
  return { baudRate: 9600, parity: "none", stopBits: 1 };
}

function settingsOf({ baud, parity }: ScanFlags): readonly CharacterSettings[] {
  const rates = baud.split(",").map((rate) => wholeNumber("--baud", rate, 300, 921_600));
  const parities = parity.split(",").map((name) => {
    const known = PARITIES.find((candidate) => candidate === name);
    if (known === undefined)
      throw usageError(
        `invalid --parity ${JSON.stringify(parity)}`,
        `use one or more of ${PARITIES.join(",")}`,
      );
    return known;
  });
  // Try all baud rates with one parity before the next, because most meters use no parity.
  return parities.flatMap((each) =>
    rates.map((baudRate) => ({ baudRate, parity: each, stopBits: 1 as const })),
  );
}

/**
 * Reports the progress of a scan. A terminal gets one line that is overwritten, and other outputs get a line
 * for each bus setting.
 */
function progressReporter(terminal: Terminal) {
  let last = "";
  const onProgress = (progress: ScanProgress): void => {
    const at = lineSettings(progress.settings);
    const left = timeLeftText(progress.asked, progress.toAsk, progress.elapsedMs);
    const text = `${at}, unit ${progress.unitId}: ${progress.asked} of ${progress.toAsk} tried, ${left} to go`;
    if (terminal.statusLine !== undefined) terminal.statusLine.show(text);
    else if (at !== last) terminal.error(`${text}\n`);
    last = at;
  };
  const onListen = (settings: CharacterSettings): void => {
    terminal.error(`data is arriving; listening for telegrams at ${lineSettings(settings)}\n`);
  };
  const onFound = (found: FoundDevice): void => {
    terminal.error(`found unit ${found.unitId} at ${lineSettings(found.settings)}: ${deviceLabel(found)}\n`);
  };
  return { onProgress, onListen, onFound, end: () => terminal.statusLine?.clear() };
}

function deviceLabel({ model, definitions }: FoundDevice): string {
  if (model !== null) return model;
  return definitions.length > 0 ? `one of ${definitions.join(", ")}` : "unknown device";
}

function reportText({ devices }: ScanReport): string {
  if (devices.length === 0) return "no meter found\n";
  const isMbus = devices.some(({ mbus }) => mbus !== undefined);
  const rows = devices.map((device) => [
    lineSettings(device.settings),
    String(device.unitId),
    ...(isMbus ? [String(device.mbus?.primaryAddress)] : []),
    deviceLabel(device),
    device.definitions.join(", ") || "n/a",
    device.meterSerial ?? "n/a",
    device.by ?? "",
  ]);
  return `${textTable(["bus", "unit", ...(isMbus ? ["primary"] : []), "meter", "definition", "serial", "found by"], rows).join("\n")}\n`;
}

function reportJson(port: string, report: ScanReport): object {
  return { schema: "edso.meter-scan/1", port, isComplete: report.asked === report.toAsk, ...report };
}

/** @param limits the options that have narrowed the scan */
function hintsOf(
  { devices, garbled, asked, toAsk, hasEcho, hasOtherMaster }: ScanReport,
  port: string,
  isMbus: boolean,
  limits: readonly string[],
): readonly string[] {
  const hints = devices.flatMap(({ unitId, hint, by }) =>
    hint === undefined ? [] : `${by === "telegram" ? "" : `unit ${unitId}: `}${hint}`,
  );
  if (devices.some(({ mbus }) => mbus !== undefined && mbus.medium !== "electricity"))
    hints.push("edso reads only electricity meters; the other M-Bus devices can stay on the bus");
  const places = garbled
    .slice(0, MOST_GARBLED_SHOWN)
    .map(({ settings, unitId }) => `unit ${unitId} at ${lineSettings(settings)}`);
  if (hasOtherMaster) hints.push(OTHER_MASTER_ADVICE);
  else if (garbled.length > 0)
    hints.push(
      `invalid frames came from ${places.join(", ")}: two meters may share a unit id, or the bus is noisy`,
    );
  if (hasEcho) hints.push("the adapter echoes what it sends; edso removes the echo automatically");
  if (devices.length === 0 && garbled.length === 0 && !hasOtherMaster && asked === toAsk) {
    if (limits.length > 0)
      hints.push(`the meter may have other settings: scan again without ${limits.join(" and ")}`);
    hints.push(isMbus ? SILENT_MBUS : silentScanHint(port));
  }
  if (asked < toAsk) hints.push(`stopped early: ${asked} of ${toAsk} tried`);
  const settings = new Set(devices.map((device) => lineSettings(device.settings)));
  if (settings.size > 1)
    hints.push("all meters on a bus need the same baud rate and parity: change them at the meters' displays");
  return hints;
}
