/** Failures of the daily totals. None of them affects the ledger. */
import { AgentError } from "../../core/errors.ts";

export class TotalsError extends AgentError<
  /** A block or a statement archive that has to be added up is missing or damaged. */
  | "TOTALS_SOURCE"
  | "TOTALS_WRITE"
  /** A file passes every check that a reader makes, but does not match the sum of its blocks. */
  | "TOTALS_WRONG"
> {}
