/** Tells the failures of a database that an operator can fix from the errors of a statement, which are bugs. */
import { RegionError } from "../regionError.ts";

/** @source PostgreSQL manual, "PostgreSQL Error Codes": disk_full */
const DISK_FULL = "53100";
/** Connections, logins, a missing database, exhausted resources, a shutdown, I/O, and a read-only standby. */
const UNAVAILABLE = /^(08|28|3D|53|57|58|25006)/;
const SQL_STATE = /^[0-9A-Z]{5}$/;

/** Returns the error to throw for a failed call of a driver. */
export function databaseFailure(cause: unknown): unknown {
  const { code, message, severity } = cause as { code?: unknown; message?: unknown; severity?: unknown };
  // Errors of the socket have codes such as EPIPE, which look like an SQLSTATE but have no severity.
  const state = typeof code === "string" && SQL_STATE.test(code) && severity !== undefined ? code : null;
  const detail = { why: String(message || code) };
  // Citus passes on only the message of a worker's failed insert.
  if (state === DISK_FULL || code === "ENOSPC" || (state === "XX000" && detail.why.includes("No space left")))
    return new RegionError("REGION_DATABASE_FULL", detail, cause);
  return state === null || UNAVAILABLE.test(state)
    ? new RegionError("REGION_DATABASE_DOWN", detail, cause)
    : cause;
}

/** Awaits a call of a driver, and converts its failure with {@link databaseFailure}. */
export async function called<Result>(call: Promise<Result>): Promise<Result> {
  try {
    return await call;
  } catch (cause) {
    throw databaseFailure(cause);
  }
}
