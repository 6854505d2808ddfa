/** An error in the work of a street's treasurer that cannot occur on a site. */
import { AgentError } from "../../../core/errors.ts";

export class TreasuryError extends AgentError<
  "BILL_DIFFERS" | "BILL_NO_ISSUER" | "BILL_NUMBER_TAKEN" | "BOOKS_BEHIND" | "BOOKS_NO_STREET"
> {}
