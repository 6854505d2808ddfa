/** An error in the work of a street's treasurer that cannot occur on a site. */
import { AgentError } from "../../../core/errors.ts";

export class TreasuryError extends AgentError<
  | "BILL_DIFFERS"
  | "BILL_NOT_CHECKED"
  | "BILL_NO_ISSUER"
  | "BILL_NUMBER_TAKEN"
  | "BOOKS_BEHIND"
  | "BOOKS_NO_STREET"
  | "TREASURER_COPY_UNSAFE"
  | "TREASURER_NOT_FORMER"
  | "TREASURER_NO_COPY"
  | "TREASURER_OTHER"
  | "TREASURER_OUTDATED"
  | "TREASURER_PAYEE_UNKNOWN"
  | "TREASURER_UNNAMED"
  | "TREASURER_UNPROVEN"
  | "TREASURER_UNRECONCILED"
  | "TREASURER_UNRECORDED"
  | "TREASURER_WAITING"
  | "TREASURER_WOULD_LOSE"
> {}
