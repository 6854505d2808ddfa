/** An error in the meter data of an estimate. */
import { AgentError } from "../../core/errors.ts";

export class EstimateError extends AgentError<
  "ESTIMATE_DATA_INVALID" | "ESTIMATE_FORMAT_UNKNOWN" | "ESTIMATE_NO_PERIOD" | "ESTIMATE_TOO_LARGE"
> {}

/** Formats a count with its noun, such as `1 row` or `2,880 rows`. */
export function counted(count: number, noun: string): string {
  return `${count.toLocaleString("en")} ${noun}${count === 1 ? "" : "s"}`;
}
