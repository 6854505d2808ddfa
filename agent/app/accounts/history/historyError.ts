/** A change of the accounts that cannot be undone. */

import { AgentError } from "../../../core/errors.ts";
export class HistoryError extends AgentError<"HISTORY_NOT_UNDONE"> {}

export function notUndone(why: string, fix?: string): HistoryError {
  return new HistoryError("HISTORY_NOT_UNDONE", { why, ...(fix && { fix }) });
}
