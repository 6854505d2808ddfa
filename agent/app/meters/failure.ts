/** Explains why a meter could not be read, what was tried, and what the installer should check. */

import { CODES, codeText } from "../../codes/codes.ts";
import { connectionAdvice, connectionKind, unreachedUnitHint } from "../../codes/connectionAdvice.ts";
import { isNetworkAddress } from "../../config/settings/lineAddress.ts";
import { type AgentError, isAgentError } from "../../core/errors.ts";
import { findingText } from "../../core/installation/findingText.ts";
import type { LineVerdict, MeterDefinitionInfo, WireTry } from "../../ports/commissioning.ts";
import type { MeterTarget } from "../dependencies.ts";
import { AppError } from "../failures/appError.ts";

/**
 * The serial settings of a bus or meter. A factory default may be a baud rate that the configuration does not
 * allow.
 */
export type LineSettings = Pick<MeterTarget, "parity" | "stopBits"> & {
  readonly baudRate: number;
  readonly dataBits?: number;
};

/** Advice for a serial bus that does not respond with any settings, which points to the wiring. */
const SILENT_LINE =
  "no response: swap A and B (manufacturers label them differently), check the meter's power and cable, and check that this is the right port";
/** The range is that of `OTHER_UNIT_IDS` in drivers/commissioning/lineTest.ts. */
const UNTRIED_UNITS =
  "the meter may also have another unit id: this test tried 1 to 32, and `edso meter scan` tries all";

const OTHER_MASTER = findingText({ kind: "other-master", weight: "fatal" });
/** The cause and the remedy for a bus with another master. */
export const OTHER_MASTER_ADVICE = `${OTHER_MASTER.why}: ${OTHER_MASTER.fix}`;

/**
 * Wraps a driver error in an error that says what was tried and what to check. Any other error is returned
 * unchanged.
 *
 * @param definitions all known meter definitions, for their factory settings
 */
export function meterFailure(
  error: unknown,
  target: MeterTarget,
  definitions: readonly MeterDefinitionInfo[],
): Error {
  if (!isAgentError(error) || !error.code.startsWith("DRIVER_")) {
    return error instanceof Error ? error : new Error(String(error));
  }
  const { port, unitId, definition, timeoutMs = null } = target;
  const tried = { port, line: lineSettings(target), unitId, definition, timeoutMs };
  const why = `${error.code}; tried ${definition} on ${port}${atSettings(target)}, unit ${unitId}, timeout ${timeoutMs} ms`;
  const { alsoOpenIn } = error.detail;
  const others = alsoOpenIn === undefined ? "" : `; ${othersHint(String(alsoOpenIn))}`;
  const fix = `${fixOf(error, target, definitions)}${others}`;
  return new AppError("METER_UNREADABLE", { ...tried, driverCode: error.code, why, fix }, error);
}

/** Formats serial settings in the usual notation, such as `9600 8N1`. */
export function lineSettings({ baudRate, parity, stopBits, dataBits = 8 }: LineSettings): string {
  return `${baudRate} ${dataBits}${parity.charAt(0).toUpperCase()}${stopBits}`;
}

/** Returns a phrase such as ` at 9600 8N1`, or nothing for a network address, where no such setting applies. */
export function atSettings(line: LineSettings & { readonly port: string }): string {
  return isNetworkAddress(line.port) ? "" : ` at ${lineSettings(line)}`;
}

/** Returns the advice for a scan in which no unit id responded. */
export function silentScanHint(port: string): string {
  if (!isNetworkAddress(port)) return SILENT_LINE;
  const other = connectionKind(port) === "modbus-tcp" ? "rtu+tcp://" : "tcp://";
  return `${connectionAdvice("DRIVER_TIMEOUT", port)}; if it uses the other Modbus framing, scan it with ${other}`;
}

/**
 * Describes the result of a bus test and what to do about it.
 *
 * @param tries the requests of the test
 */
export function hintOf(
  verdict: LineVerdict,
  unitId: number,
  port = "",
  tries: readonly WireTry[] = [],
): string {
  // A converter on the network needs other advice than a cable, and may itself report that the unit is missing.
  const [unreached = null] = tries.flatMap((tried) => unreachedUnitHint(tried) ?? []);
  const isFar = isNetworkAddress(port);

  switch (verdict.kind) {
    case "works":
      return verdict.wakesLate === true
        ? "the meter responds, but not in the first seconds after connecting; edso allows for that"
        : "the meter responds to every request";
    case "other-framing":
      return `the meter uses the other Modbus framing: set its port to ${verdict.port}`;
    case "telegrams":
      return `a meter sends telegrams on this port: use the definition ${verdict.definition}`;
    case "no-telegram":
    case "mbus":
      return verdict.hint;
    case "other-master":
      return OTHER_MASTER_ADVICE;
    case "works-sometimes":
      return `the meter responds only to some requests: ${connectionAdvice("METER_UNRELIABLE", port)}`;
    case "other-unit":
      return `unit ${unitId} does not respond, but ${unitText(verdict.unitIds)}: change the unit id in the configuration, or set the meter to ${unitId}; ${UNTRIED_UNITS}`;
    case "other-settings":
      return `the meter responds at ${lineSettings(verdict.settings)}: use these settings for the bus, or change the meter's`;
    case "garbled":
      if (isFar) return `bytes arrive, but no valid frame: ${connectionAdvice("DRIVER_CRC", port)}`;
      return "bytes arrive, but no valid frame: two meters may share a unit id, the bus may be noisy or a terminator may be missing; also check the baud rate and parity on the meter's display";
    case "echo-only":
      if (isFar) return `only the request comes back: ${connectionAdvice("DRIVER_CRC", port)}`;
      return `only the request comes back, because the adapter echoes it; from the meter there is ${SILENT_LINE}; ${UNTRIED_UNITS}`;
    case "silent":
      return (
        unreached ?? `${isFar ? connectionAdvice("DRIVER_TIMEOUT", port) : SILENT_LINE}; ${UNTRIED_UNITS}`
      );
    default:
      return verdict satisfies never;
  }
}

/** Warns that other programs have the same port open. */
export function othersHint(programs: string): string {
  return `the port is also open in ${programs}: if that program also reads meters, the two corrupt each other's responses`;
}

function fixOf(
  { code, detail }: AgentError,
  { port, definition }: MeterTarget,
  definitions: readonly MeterDefinitionInfo[],
): string {
  const known = code === "DRIVER_UNEXPECTED" ? null : codeText(code);
  const usual = connectionAdvice(code, port) ?? (known ?? CODES.METER_UNREADABLE).next;
  if (code.startsWith("DRIVER_PORT_")) return usual;
  const hint = detail.hint ?? unreachedUnitHint(detail);
  if (typeof hint === "string") return hint;
  const kind = connectionKind(port);
  if (code === "DRIVER_TIMEOUT" && (kind === "modbus-tcp" || kind === "converter"))
    return `${usual}; \`edso meter test\` tries other unit ids and the other framing`;
  const factory = kind === "serial" ? definitions.find(({ id }) => id === definition)?.factory : null;
  return `${usual}${factoryHint(factory ?? null)}; \`edso meter list\` shows the other definitions`;
}

function factoryHint(factory: MeterDefinitionInfo["factory"]): string {
  if (factory === null) return "";
  const unit = factory.unitId === undefined ? "" : `, unit ${factory.unitId}`;
  return `; the factory default is ${lineSettings(factory)}${unit}`;
}

function unitText(unitIds: readonly number[]): string {
  return unitIds.length === 1 ? `unit ${unitIds[0]} does` : `units ${unitIds.join(", ")} do`;
}
