/** The error for a value that was typed into a form. */
import { AgentError } from "../../core/errors.ts";
import type { Parsed } from "../../input/valueParsers.ts";

/** `field` in the detail names the value, and `why` says what is wrong with it. */
export class EntryError extends AgentError<"ENTRY_INVALID"> {}

/**
 * Returns a parsed value.
 *
 * @throws EntryError `ENTRY_INVALID`
 */
export function entered<Value>(field: string, read: Parsed<Value>): Value {
  if ("value" in read) return read.value;
  throw new EntryError("ENTRY_INVALID", { field, why: read.message });
}
