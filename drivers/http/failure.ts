/** Builds the errors of the HTTP driver. */
import { DriverError, type DriverErrorCode } from "../driverError.ts";

/** The causes that callers treat differently although they share an error code. */
export type FailureKind = "api-disabled" | "no-counter" | "other-device" | "unreachable";

/**
 * Returns an error whose hint gives the cause and, after a colon, the remedy. A hint never quotes a response,
 * because that may contain the device's own secrets.
 */
export function failure(code: DriverErrorCode, hint: string, kind?: FailureKind): DriverError {
  return new DriverError(code, { hint, ...(kind === undefined ? {} : { kind }) });
}

/** Returns the error for a response that the expected kind of device would not give. */
export function otherDevice(cause: string): DriverError {
  const remedy = "check the definition, and whether another device now has this address";
  return failure("DRIVER_BAD_ANSWER", `${cause}: ${remedy}`, "other-device");
}
