/** An error in the meter data of an estimate. */
import { AgentError } from "../../core/errors.ts";

export class EstimateError extends AgentError<
  "ESTIMATE_DATA_INVALID" | "ESTIMATE_FORMAT_UNKNOWN" | "ESTIMATE_NO_PERIOD" | "ESTIMATE_TOO_LARGE"
> {}

/** A line of a file, counted from 1. */
export type Place = { readonly path: string; readonly line: number };

/** Longer cells are cut off in messages. */
const MAX_QUOTED = 60;

/** Creates the error for a line that cannot be read. */
export function invalidData({ path, line }: Place, why: string, fix: string): EstimateError {
  return new EstimateError("ESTIMATE_DATA_INVALID", {
    path,
    line,
    why: `${path}, line ${line}: ${why}`,
    fix,
  });
}

/** Creates the error for a file that has more than `what`. */
export function tooMany(path: string, what: string): EstimateError {
  return new EstimateError("ESTIMATE_TOO_LARGE", { path, why: `${path} has more than ${what}` });
}

/** Quotes the text of a cell for a message. */
export function quoted(text: string): string {
  return JSON.stringify(text.length > MAX_QUOTED ? `${text.slice(0, MAX_QUOTED)}…` : text);
}

/** Formats a count with its noun, such as `1 row` or `2,880 rows`. */
export function counted(count: number, noun: string): string {
  return `${count.toLocaleString("en")} ${noun}${count === 1 ? "" : "s"}`;
}
