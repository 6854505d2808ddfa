/** Opens the buses, meters and actuators of a configuration with the drivers. */

import { join } from "node:path";
import { meteringPointSwitch } from "../../drivers/actuator/meteringPointSwitch.ts";
import { configuredActuators } from "../../drivers/configuredActuators.ts";
import { DriverError } from "../../drivers/driverError.ts";
import { isReadFromInverter } from "../../drivers/inverters.ts";
import { type Line, type LineOptions, openLine } from "../../drivers/line.ts";
import { MbusLine } from "../../drivers/mbus/mbusLine.ts";
import { mbusMeter } from "../../drivers/mbus/mbusMeter.ts";
import type { OnRequest } from "../../drivers/modbus/counters.ts";
import {
  actuatorDefinition,
  httpDefinition,
  knownMeter,
  mbusDefinition,
  telegramDefinition,
} from "../../drivers/registry.ts";
import { TelegramLine } from "../../drivers/telegram/telegramLine.ts";
import { telegramMeter } from "../../drivers/telegram/telegramMeter.ts";
import { systemClock } from "../adapters/clock/systemClock.ts";
import { type ActuatorHolds, openActuatorHolds } from "../adapters/journal/actuatorHolds.ts";
import type { LineTarget, OpenLine, OpenLineOptions } from "../app/dependencies.ts";
import { isHttpAddress } from "../config/settings/lineAddress.ts";
import { answerTimeoutMs, isUtilityMeter, telegramBaudRate } from "../config/settings/lineSettings.ts";
import { readMeterKey } from "../config/settings/meterKeyFile.ts";
import { isDefinitionFile, type LineConfig, type MeterConfig } from "../config/settings/schema.ts";
import type { Clock } from "../ports/clock.ts";
import type { DeviceLogin, MeterKey } from "../ports/commissioning.ts";
import type { Dispatchable } from "../ports/dispatchable.ts";
import type { Logger } from "../ports/logger.ts";
import type { Closers } from "../services/base/closers.ts";
import { lineEventLog } from "../services/metering/lineEventLog.ts";
import type { MeteredMeter } from "../services/metering/meterReader.ts";
import type { HttpDevice } from "./httpDevice.ts";
import { ownDefinition } from "./meterCatalog.ts";

type AnyLine = Line | TelegramLine | MbusLine | HttpDevice;
type Opened = Omit<LineOptions, keyof LineTarget | "path" | "dataBits">;
type MeterOnLine = Omit<MeterConfig, "role" | "serial"> & Partial<Pick<MeterConfig, "role" | "serial">>;
type PlacedMeter = { readonly line: AnyLine; readonly meter: MeterConfig };
export type OpenedLine = { readonly config: LineConfig; readonly line: AnyLine };

export function openLines(
  lines: readonly LineConfig[],
  clock: Clock,
  logger: Logger,
  closers: Closers,
  onRequest: OnRequest,
): Promise<readonly OpenedLine[]> {
  return Promise.all(
    lines.map(async (config) => {
      const line = await openAnyLine(config, config.meters[0], {
        nowMs: clock.nowMs,
        keepsTrying: true,
        onRequest,
        onEvent: lineEventLog(logger, config.port),
      });
      closers.push(() => line.close());
      return { config, line };
    }),
  );
}

/**
 * Creates the actuators and dispatchable devices. Their holds from an earlier run are loaded before the first
 * command.
 */
export async function actuatorsOf(lines: readonly OpenedLine[], dataDirectory: string, logger: Logger) {
  const holds = await holdsIn(dataDirectory);
  if (holds.isDamaged) logger.warn("curtailment.holds-damaged", { file: "actuators.json" });
  const devices = await devicesOn(lines, holds);
  const next =
    "start the agent once with this actuator configured as before, or remove the limit on the device";
  for (const actuator of holds.unclaimed()) logger.warn("curtailment.limit-left", { actuator, next });
  return devices;
}

export function holdsIn(dataDirectory: string): Promise<ActuatorHolds> {
  return openActuatorHolds(join(dataDirectory, "actuators.json"));
}

export async function devicesOn(lines: readonly OpenedLine[], holds: ActuatorHolds) {
  const actuators = lines.flatMap(({ config, line }) =>
    isModbus(line) ? configuredActuators(line, config, holds.of) : [],
  );
  const dispatchables: Dispatchable[] = [];
  for (const { config, line } of lines) {
    if (!isModbus(line) || (config.batteries ?? config.generators) === undefined) continue;
    const { dispatchablesOn } = await import("../../drivers/configuredDispatchables.ts");
    dispatchables.push(...dispatchablesOn(line, config, holds.of));
  }
  return { actuators, dispatchables };
}

export function switchesOf(lines: readonly OpenedLine[]) {
  return lines.flatMap(({ config: { switches = [] }, line }) =>
    !isModbus(line)
      ? []
      : switches.map(({ unitId, ...one }) => {
          const definition = actuatorDefinition(one.definition, one.coil);
          return {
            unitId,
            ...meteringPointSwitch(one, definition, (holds) => line.actuator({ definition, unitId, holds })),
          };
        }),
  );
}

function isModbus(line: AnyLine): line is Line {
  return "actuator" in line;
}

/** Opens a bus or an HTTP device. The definition of its first meter determines the protocol. */
async function openAnyLine(
  target: LineTarget,
  first: Partial<MeterOnLine> | undefined,
  { key, ...options }: Opened & { readonly key?: MeterKey | DeviceLogin | undefined },
): Promise<AnyLine> {
  const { port: path, unitChangeGapMs, keyFile, ...settings } = target;
  if (isHttpAddress(path) || httpDefinition(first?.definition) !== undefined) {
    const { openHttpDevice } = await import("./httpDevice.ts");
    return openHttpDevice({ ...options, path }, key !== undefined && "secret" in key ? key : keyFile);
  }
  if (mbusDefinition(first?.definition) !== undefined) {
    const mbus = new MbusLine({ ...options, path, baudRate: settings.baudRate });
    await mbus.open(options.keepsTrying ?? false);
    return mbus;
  }
  const definition = telegramDefinition(first?.definition);
  if (definition === undefined)
    return openLine({ ...settings, ...options, path, dataBits: 8, tuning: { unitChangeGapMs } });
  const line = new TelegramLine({
    ...options,
    path,
    definition,
    baudRate: telegramBaudRate(settings.baudRate, definition.serial.baudRate),
    parity: settings.parity,
    timeoutMs: answerTimeoutMs(first?.timeoutMs, definition.timing.answerTimeoutMs),
    key: key !== undefined && "encryption" in key ? key : readMeterKey(keyFile),
  });
  await line.open(options.keepsTrying ?? false);
  return line;
}

export function meteredMeter({ line, meter: config }: PlacedMeter, logger: Logger): MeteredMeter {
  const { role, unitId } = config;
  const { kind, meter } = meterOn(line, config);
  const { id: definition, status } = kind;
  if (status === "experimental") logger.warn("meter.definition-experimental", { definition, unitId });
  const { serial, invert, generationBehind } = config;
  return {
    role,
    definition,
    unitId,
    serial,
    isUtility: isUtilityMeter(config.definition),
    isAlwaysOn: !isDefinitionFile(config.definition ?? "") && !isReadFromInverter(definition),
    invert,
    generationBehind,
    port: line.path,
    ...(line instanceof TelegramLine && !line.definition.isAsked && { telegramTimeoutMs: line.timeoutMs }),
    meter,
  };
}

function meterOn(line: AnyLine, config: MeterOnLine) {
  const { definition, unitId, invert, timeoutMs } = config;
  if ("httpMeter" in line) return line.httpMeter(config);
  if (line instanceof MbusLine) return mbusMeterOn(line, config);
  if (line instanceof TelegramLine) return { kind: line.definition, meter: telegramMeter(line, invert) };
  // A built-in definition is named by its id, and a custom one by its file.
  const kind = isDefinitionFile(definition) ? ownDefinition(definition) : knownMeter(definition);
  const timing = { ...kind.timing, answerTimeoutMs: answerTimeoutMs(timeoutMs, kind.timing.answerTimeoutMs) };
  return { kind, meter: line.meter({ definition: { ...kind, timing }, unitId, invert }) };
}

function mbusMeterOn(
  line: MbusLine,
  { definition, unitId, invert, timeoutMs: setMs, role, point }: MeterOnLine,
) {
  const kind = mbusDefinition(definition);
  if (kind === undefined) throw new DriverError("DRIVER_OPTION", { option: "definition", value: definition });
  const timeoutMs = answerTimeoutMs(setMs, kind.timing.answerTimeoutMs);
  // A site's bus is short of time, and nothing shows a flat's power between interval boundaries.
  const isFlat = point !== undefined && role === "consumption";
  const use = role === "grid" ? "both-directions" : isFlat ? "import-only" : "any";
  return { kind, meter: mbusMeter(line, { definition: kind, unitId, invert, timeoutMs, use }) };
}

export async function openLineForCommand(
  target: LineTarget & Partial<MeterOnLine>,
  options: OpenLineOptions,
): Promise<OpenLine> {
  const { nowMs } = systemClock({ trust: "assume" });
  const line = await openAnyLine(target, target, { ...options, nowMs, onEvent: () => {} });
  return {
    readOut: async (wanted) => {
      const { meter } = meterOn(line, wanted);
      return { ...(await meter.readOut()), sampleDurationMs: meter.sampleDurationMs };
    },
    counters: (meter) => meterOn(line, meter).meter.counters(),
    close: () => line.close(),
  };
}

/** Reads the surplus relay of a bus that nothing else has open. */
export async function readRelay(config: LineConfig): Promise<void> {
  const { nowMs } = systemClock({ trust: "assume" });
  const line = await openAnyLine(config, config.meters[0], { nowMs, onEvent: () => {} });
  try {
    const { boostContact } = await import("../../drivers/actuator/boostContact.ts");
    if (!isModbus(line)) throw new DriverError("DRIVER_OPTION", { option: "port", value: config.port });
    for (const relay of config.boostRelays ?? []) {
      // Opening a relay that is open changes nothing, and proves that the board takes commands.
      const contact = boostContact(relay, line.access(relay.unitId));
      if (!(await contact.isClosed())) await contact.open();
    }
  } finally {
    await line.close();
  }
}
