/** The errors of the accounts screens. */
import { ColumnsError } from "../../app/accounts/bank/columnsError.ts";
import { AgentError, isAgentError } from "../../core/errors.ts";
import { ConfigError } from "../../input/configError.ts";
import { codeOf } from "../pageError.ts";
import type { JobRefusal } from "./accountsViews.ts";

export class AccountsError extends AgentError<
  | "PAGE_CHANGE_UNDER_WAY"
  | "PAGE_JOB_GONE"
  | "PAGE_NO_BILLS"
  | "PAGE_REVIEW_OUTDATED"
  | "PAGE_UPLOAD_GONE"
  | "PAGE_BAD_REQUEST"
  | "PAGE_BUSY"
  | "PAGE_DOOR_CLOSED"
  | "PAGE_NOT_NOW"
  | "PAGE_PASSWORD_WRONG"
> {}

/** Describes an error to the owner, with the faults and the columns of a file that cannot be read. */
export function refusalOf(error: unknown): JobRefusal {
  const { why, fix, field, doubts, corrects, obstacle } = isAgentError(error)
    ? error.detail
    : ({} as JobRefusal["detail"]);
  const file = error instanceof ConfigError && {
    faults: error.faults,
    ...(error instanceof ColumnsError && { columns: error.columns, question: error.question }),
  };
  return { code: codeOf(error), detail: { why, fix, field, doubts, corrects, obstacle, ...file } };
}
