/** Explains why a meter could not be read, what was tried, and what the installer should check. */

import { CODES, codeText } from "../../codes/codes.ts";
import { isNetworkAddress } from "../../config/settings/lineAddress.ts";
import { type AgentError, isAgentError } from "../../core/errors.ts";
import type { LineVerdict, MeterDefinitionInfo } from "../../ports/commissioning.ts";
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

const NETWORK_HINT =
  "check the address and port (usually 502), that the host is switched on, and that it accepts another connection";

const SILENT_SERVER =
  "the host accepts the connection but does not respond: check the unit id, enable Modbus on the device, and disconnect other clients; for a Modbus gateway, check its RS-485 side";

/** Advice for a bus that does not respond with any settings, which points to the wiring. */
export const SILENT_LINE =
  "no response: swap A and B (manufacturers label them differently), check the meter's power and cable, and check that this is the right port";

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
  const why = `${error.code}; tried ${definition} on ${port} at ${tried.line}, unit ${unitId}, timeout ${timeoutMs} ms`;
  const { alsoOpenIn } = error.detail;
  const others = alsoOpenIn === undefined ? "" : `; ${othersHint(String(alsoOpenIn))}`;
  const fix = `${fixOf(error, target, definitions)}${others}`;
  return new AppError("METER_UNREADABLE", { ...tried, driverCode: error.code, why, fix }, error);
}

/** Formats serial settings in the usual notation, such as `9600 8N1`. */
export function lineSettings({ baudRate, parity, stopBits, dataBits = 8 }: LineSettings): string {
  return `${baudRate} ${dataBits}${parity.charAt(0).toUpperCase()}${stopBits}`;
}

/** Describes the result of a bus test and what to do about it. */
export function hintOf(verdict: LineVerdict, unitId: number, port = ""): string {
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
    case "works-sometimes":
      return "the meter responds only to some requests: fit 120 ohm terminators at both ends, keep the cable away from mains wiring and connect the common ground; for a slow meter, increase timeoutMs";
    case "other-unit":
      return `unit ${unitId} does not respond, but ${unitText(verdict.unitIds)}: change the unit id in the configuration, or set the meter to ${unitId}`;
    case "other-settings":
      return `the meter responds at ${lineSettings(verdict.settings)}: use these settings for the bus, or change the meter's`;
    case "garbled":
      return "bytes arrive, but no valid frame: two meters may share a unit id, the bus may be noisy or a terminator may be missing; also check the baud rate and parity on the meter's display";
    case "echo-only":
      return `only the request comes back, because the adapter echoes it; from the meter there is ${SILENT_LINE}`;
    case "silent":
      return isNetworkAddress(port) ? SILENT_SERVER : SILENT_LINE;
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
  target: MeterTarget,
  definitions: readonly MeterDefinitionInfo[],
): string {
  const isFar = isNetworkAddress(target.port);
  const known = code === "DRIVER_UNEXPECTED" ? null : codeText(code);
  const usual = (known ?? CODES.METER_UNREADABLE).next;
  if (code.startsWith("DRIVER_PORT_")) return isFar ? NETWORK_HINT : usual;
  if (typeof detail.hint === "string") return detail.hint;
  // A Modbus gateway that reports a timeout has an RS-485 bus behind it, so the usual advice applies.
  if (isFar && code === "DRIVER_TIMEOUT" && detail.exceptionCode === undefined)
    return `${SILENT_SERVER}; \`edso meter test\` tries other unit ids and the other framing`;
  return `${usual}${settingsHint(target.definition, definitions)}`;
}

function settingsHint(id: string, definitions: readonly MeterDefinitionInfo[]): string {
  const factory = definitions.find((definition) => definition.id === id)?.factory;
  const leaves =
    factory === undefined || factory === null
      ? ""
      : `; the factory default is ${lineSettings(factory)}${factory.unitId === undefined ? "" : `, unit ${factory.unitId}`}`;
  return `${leaves}; \`edso meter list\` shows the other definitions`;
}

function unitText(unitIds: readonly number[]): string {
  return unitIds.length === 1 ? `unit ${unitIds[0]} does` : `units ${unitIds.join(", ")} do`;
}
