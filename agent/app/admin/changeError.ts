import { AgentError, isAgentError } from "../../core/errors.ts";

/** A failure of an operation on signed changes. */
export class ChangeError extends AgentError<
  | "CHANGE_NOT_REFUSED"
  | "CHANGE_NOT_REPEATABLE"
  | "CHANGES_TOO_MANY"
  | "SIGNING_OVERTAKEN"
  | "TRANSACTION_UNSETTLED"
> {}

/** Returns the code with which the agent refused a request, or null for any other failure. */
export function refusalCodeOf(error: unknown): string | null {
  return isAgentError(error) && error.code === "API_REFUSED" ? String(error.detail.apiCode) : null;
}
