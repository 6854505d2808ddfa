/**
 * The error for an unusable configuration, meter definition or policy file. A single error reports all faults
 * in the file.
 */
import { AgentError } from "../core/errors.ts";

/** Codes of {@link ConfigError}. */
export type ConfigErrorCode =
  /** The file does not exist. */
  | "CONFIG_MISSING"
  /** The file cannot be read. */
  | "CONFIG_UNREADABLE"
  /** The file is larger than {@link MAX_CONFIG_BYTES}. */
  | "CONFIG_TOO_LARGE"
  /** The file is not valid YAML. */
  | "CONFIG_SYNTAX"
  /** A setting is missing, unknown or malformed, or contradicts another setting. */
  | "CONFIG_INVALID"
  /** The same errors for a meter definition file. */
  | "DEFINITION_MISSING"
  | "DEFINITION_UNREADABLE"
  | "DEFINITION_TOO_LARGE"
  | "DEFINITION_SYNTAX"
  | "DEFINITION_INVALID"
  /** The same errors for a policy file. */
  | "POLICY_FILE_MISSING"
  | "POLICY_FILE_UNREADABLE"
  | "POLICY_FILE_TOO_LARGE"
  | "POLICY_FILE_SYNTAX"
  | "POLICY_FILE_INVALID"
  /** A table lacks a column or has an invalid row. */
  | "TABLE_INVALID";

/** Codes for contradictions between the fields of a meter definition. The drivers define them. */
export type DefinitionFaultCode =
  "DRIVER_DEFINITION" | "DRIVER_UNKNOWN_QUANTITY" | "DRIVER_OVERLAP" | "DRIVER_READ_TOO_LONG";

/** Codes of a single {@link ConfigFault}. */
export type ConfigFaultCode =
  | "CONFIG_SYNTAX"
  | "CONFIG_DUPLICATE_KEY"
  | "CONFIG_UNKNOWN_KEY"
  | "CONFIG_MISSING_KEY"
  | "CONFIG_TYPE"
  | "CONFIG_CHOICE"
  | "CONFIG_RANGE"
  | "CONFIG_FORM"
  | "CONFIG_DUPLICATE_PORT"
  | "CONFIG_DUPLICATE_UNIT"
  | "CONFIG_DUPLICATE_SERIAL"
  | "CONFIG_LINE_SHARED"
  | "CONFIG_ROLES"
  | "CONFIG_UNKNOWN_DEFINITION"
  | "CONFIG_DEFINITION_FILE"
  | DefinitionFaultCode
  | "CONFIG_SOCKET_TOO_LONG";

/** One fault in a file, with its position and the suggested fix. */
export type ConfigFault = {
  /** Line number, counted from 1. It is 0 for a value from an environment variable. */
  readonly line: number;
  /** Column number, counted from 1. It is 0 for a value from an environment variable. */
  readonly column: number;
  /** The setting, such as `lines[0].meters[1].unitId`, or the name of the environment variable. */
  readonly key: string;
  readonly code: ConfigFaultCode;
  readonly message: string;
  readonly fix: string;
};

/**
 * What is wrong with a value and how to fix it. The message is printed after the key, which is its subject.
 */
export type FaultAdvice = Pick<ConfigFault, "message" | "fix">;

/** Maximum size of a configuration file in bytes. */
export const MAX_CONFIG_BYTES = 262_144;

/** Maximum number of faults to report. A file with more faults is probably the wrong file. */
const MAX_REPORTED_FAULTS = 20;

/**
 * Reports an unusable file. `faults` holds the first faults in file order, and `detail.faults` is the total
 * count.
 */
export class ConfigError extends AgentError<ConfigErrorCode> {
  readonly path: string;
  readonly faults: readonly ConfigFault[];

  constructor(
    code: ConfigErrorCode,
    path: string,
    faults: readonly ConfigFault[] = [],
    { cause, ...advice }: { readonly cause?: unknown; readonly why?: string; readonly fix?: string } = {},
  ) {
    super(code, { path, faults: faults.length, ...advice }, cause);
    this.path = path;
    this.faults = faults.slice(0, MAX_REPORTED_FAULTS);
  }
}

/**
 * Formats a path of keys and indexes, as in `lines[0].meters[1].unitId`. The empty path, which means the
 * whole file, gives an empty string.
 */
export function keyOf(path: readonly PropertyKey[]): string {
  return path.reduce<string>((key, step) => {
    if (typeof step === "number") return `${key}[${step}]`;
    return key === "" ? String(step) : `${key}.${String(step)}`;
  }, "");
}

/** Formats a fault in the file at `path` as `file:line:column key message – fix [code]`. */
export function faultText(fault: ConfigFault, path: string): string {
  const place = fault.line === 0 ? "environment" : `${path}:${fault.line}:${fault.column}`;
  return `${place} ${fault.key === "" ? "file" : fault.key} ${fault.message} – ${fault.fix} [${fault.code}]`;
}
