/** An error in reading a site's accounts or in creating a bill. */
import { AgentError } from "../../core/errors.ts";

export class BillingError extends AgentError<
  | "ACCOUNT_UNKNOWN"
  | "BANK_ANSWER"
  | "BANK_FILE_FORMAT"
  | "BANK_FILE_INVALID"
  | "BANK_OTHER_ACCOUNT"
  | "BANK_OTHER_CURRENCY"
  | "BANK_PLAN_CHANGED"
  | "BILL_CURRENCY"
  | "BILL_FILE_LOST"
  | "BILL_NOT_SETTLED"
  | "BILL_OVERLAPS"
  | "BILL_REGISTERED"
  | "BILL_UNREGISTERED"
  | "BOOKS_BUSY"
  | "BOOKS_DIFFER"
  | "BOOKS_GONE"
  | "BOOKS_NO_SITE"
  | "BOOKS_UNCONFIRMED"
  | "BOOKS_UNREADABLE"
  | "MOVE_REGISTER"
  | "SEPA_BUSY"
  | "SEPA_FILE_UNKNOWN"
  | "SEPA_NOT_SET_UP"
  | "SEPA_RECORD_DAMAGED"
> {}
