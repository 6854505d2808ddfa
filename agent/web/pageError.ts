/** The web server's errors. */
import { AgentError, isAgentError } from "../core/errors.ts";

/** The error codes of {@link PageError}. */
export type PageErrorCode =
  /** Another program is listening on the port. */
  | "PAGE_PORT_TAKEN"
  /** Ports below 1024 require privileges. */
  | "PAGE_PORT_FORBIDDEN"
  | "PAGE_MEMORY_UNWRITABLE"
  /** The action is not possible in the gateway's current setup state. */
  | "PAGE_NOT_NOW"
  | "PAGE_KEY_NOT_SAVED"
  | "PAGE_SECRET_USED"
  | "PAGE_BAD_REQUEST"
  | "PAGE_STARTED_ANEW"
  | "PAGE_CLOCK_SYNCHRONISED"
  | "PAGE_CLOCK_UNSETTABLE"
  /** A selected meter is no longer in the scan results. */
  | "PAGE_METERS_CHANGED"
  /** Meters on the same bus have different serial settings. */
  | "PAGE_METERS_UNLIKE"
  /** A typed key is not 32 hexadecimal digits, or a selected meter's key has not been accepted. */
  | "PAGE_METER_KEY"
  /** The typed address of a network meter is invalid. */
  | "PAGE_METER_ADDRESS"
  /** A typed price or another field of a tariff cannot be used. */
  | "PAGE_PRICES_INVALID"
  | "PAGE_REGULATOR_INVALID"
  /** The policy that would be signed now is not the one that the preview showed. */
  | "PAGE_PRICES_OUTDATED";

/** An error in starting the web server, or a rejected setup action. */
export class PageError extends AgentError<PageErrorCode> {}

/** Returns the stable error code of any thrown value, or `UNEXPECTED` if it has none. */
export function codeOf(error: unknown): string {
  if (isAgentError(error)) return error.code;
  return error instanceof Error && "code" in error && typeof error.code === "string"
    ? error.code
    : "UNEXPECTED";
}
