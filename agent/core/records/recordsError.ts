/** The error type for storing and reading records. */

import { AgentError } from "../errors.ts";
import { ACCESS_REFUSALS } from "./decision.ts";

/** The error codes of {@link RecordsError}. */
export const RECORDS_ERROR_CODES = [
  ...ACCESS_REFUSALS,
  "ACCESS_NOT_NOW",
  "BACKUP_NO_ROOM",
  "INQUIRY_NOT_PERMITTED",
  "RECORDS_CAR",
  "RECORDS_DISK",
  "RECORDS_NOT_PERMITTED",
  "RECORDS_STORE",
  "RECORDS_UNREACHABLE",
  "RECORD_CUT_SHORT",
  "RECORD_FORGED",
  "RECORD_NOT_ON_LEDGER",
  "RECORD_NO_ROOM",
  "RECORD_TOO_LARGE",
  "RECORD_UNAVAILABLE",
  "RECORD_UNREADABLE",
  "RECORD_WRONG_CID",
] as const;

/** Thrown when a record cannot be stored or fetched. It never stops the agent. */
export class RecordsError extends AgentError<(typeof RECORDS_ERROR_CODES)[number]> {}
