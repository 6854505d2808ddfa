/** Reads the serial number and the registers of every meter of a site. The buses are read in parallel. */

import { AppError } from "../../app/failures/appError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { withDefinitionDefaults } from "../../app/meters/definitionChoice.ts";
import { meterFailure } from "../../app/meters/failure.ts";
import { openLines, sampleOf } from "../../app/meters/lines.ts";
import { lineName, type PolledMeter } from "../../app/site/meteringPointList.ts";
import type { MeterOnLine } from "../../config/settings/meteringPointsInConfig.ts";
import type { Config, LineConfig, MeterConfig } from "../../config/settings/schema.ts";
import { isAgentError } from "../../core/errors.ts";
import { boundaryToleranceMs } from "../../core/metering/interval.ts";
import { isSerialOfDevice } from "../../core/metering/sameSerial.ts";
import type { MeterReadOut } from "../../ports/meter.ts";
import type { MeterDependencies } from "../shared/dependencies.ts";
import { textTable } from "../shared/terminal/text.ts";

/**
 * The fraction of the sampling window around an interval boundary that a bus should leave free for meters
 * that fail.
 */
const RESERVE_FRACTION = 1 / 5;

/**
 * Reads each meter once, and returns the results in the same order.
 *
 * @throws AppError `METER_UNREADABLE` if a port cannot be opened
 */
export async function pollMeters<Meter extends MeterOnLine>(
  meters: readonly Meter[],
  { lines }: Config,
  dependencies: MeterDependencies,
): Promise<readonly PolledMeter<Meter>[]> {
  const open = openLines(dependencies);
  const polled = new Map<Meter, PolledMeter<Meter>>();
  const poll = async (line: LineConfig, one: Meter): Promise<PolledMeter<Meter>> => {
    const target = withDefinitionDefaults({ ...line, ...one.meter }, dependencies);
    try {
      const readOut = await open.readOut(target);
      return { ...one, readOut, fault: faultOf(one.meter, readOut, meters) };
    } catch (error) {
      if (!isAgentError(error) || error.code === "DRIVER_PORT_OPEN")
        throw meterFailure(error, target, dependencies.meterDefinitions());
      return {
        ...one,
        readOut: null,
        fault: error.code === "DRIVER_TIMEOUT" ? "no response" : `unreadable (${error.code})`,
      };
    }
  };
  const rounds = lines.map(async (line, place) => {
    for (const one of meters) if (one.line === place) polled.set(one, await poll(line, one));
  });
  await Promise.allSettled(rounds);
  await open.close();
  await Promise.all(rounds);
  return meters.flatMap((one) => polled.get(one) ?? []);
}

/**
 * Formats the results as a table.
 *
 * @param more additional columns, keyed by heading
 */
export function pollTable<Meter extends PolledMeter>(
  polled: readonly Meter[],
  { lines }: Config,
  more: Readonly<Record<string, (meter: Meter) => string>> = {},
): string {
  const rows = polled.map((one) => {
    const { meter, line, readOut, fault } = one;
    const shown = readOut && sampleOf(readOut);
    const counters = [
      meter.role !== "generation" && shown?.importWh,
      meter.role !== "consumption" && shown?.exportWh,
    ];
    const found = readOut === null ? "not read" : readOut.meterSerial === null ? "no serial reported" : "ok";
    return [
      meter.point ?? "",
      meter.definition,
      `${lines.map(lineName)[line]}/${meter.unitId}`,
      meter.serial,
      counters.flatMap((wh) => (typeof wh === "number" ? (wh / 1_000).toFixed(1) : [])).join("/"),
      shown?.activePowerW?.toFixed(0) ?? "",
      ...Object.values(more).map((cell) => cell(one)),
      fault === null ? found : `! ${fault}`,
    ].map(escapeControls);
  });
  const headings = [
    "point",
    "meter",
    "bus/unit",
    "serial",
    "kWh in/out",
    "W",
    ...Object.keys(more),
    "result",
  ];
  return `${textTable(headings, rows, ["left", "left", "left", "left", "right", "right"]).join("\n")}\n`;
}

/** Throws AppError `SITE_METERS_DIFFER` if any of the meters has a problem. */
export function throwIfFaulty(polled: readonly Pick<PolledMeter, "meter" | "fault">[]): void {
  const faults = polled.flatMap(({ meter, fault }) => (fault === null ? [] : `${meter.point}: ${fault}`));
  if (faults.length > 0) throw new AppError("SITE_METERS_DIFFER", { why: faults.join("; ") });
}

/**
 * Reports how long it takes to read all meters of each bus.
 *
 * @param polled the meters that were read. Their mean read time is assumed for all meters on their bus.
 * @throws AppError `SITE_LINE_FULL`
 */
export function busTimingText(polled: readonly PolledMeter[], { lines }: Config, intervalMs: number): string {
  const windowMs = 2 * boundaryToleranceMs(intervalMs);
  const texts = lines.map((line, place) => {
    const each = polled.flatMap((one) => (one.line === place ? (one.readOut?.sampleDurationMs ?? []) : []));
    if (each.length === 0 || line.meters.length === 1) return "";
    const roundMs = (each.reduce((sum, ms) => sum + ms) / each.length) * line.meters.length;
    const why = `bus ${lineName(line, place)}: reading ${line.meters.length} meters takes ${(roundMs / 1_000).toFixed(1)} s of the ${windowMs / 1_000} s available`;
    if (roundMs > windowMs) throw new AppError("SITE_LINE_FULL", { why });
    return `${why}${roundMs > windowMs * (1 - RESERVE_FRACTION) ? "; warning: little time is left for retries" : ""}\n`;
  });
  return texts.join("");
}

function faultOf(
  { serial, role }: MeterConfig,
  readOut: MeterReadOut,
  all: readonly MeterOnLine[],
): string | null {
  const { meterSerial } = readOut;
  if (meterSerial !== null && serial !== "" && !isSerialOfDevice(serial, meterSerial)) {
    const owner = all.find(({ meter }) => isSerialOfDevice(meter.serial, meterSerial))?.meter.point;
    return `reports serial number ${meterSerial}${owner === undefined ? "" : `, which is the meter of ${owner}`}`;
  }
  const { importWh, exportWh } = sampleOf(readOut);
  const lacks = (role !== "generation" && importWh === null) || (role !== "consumption" && exportWh === null);
  return lacks && readOut.counterPeriodMs === undefined
    ? `lacks a register that the role ${role} needs`
    : null;
}
