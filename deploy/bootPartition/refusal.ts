/** Types for what status.txt reports: problems, and the parts of edso.toml that could not be applied. */

/** The error codes of a {@link Refusal}. */
export type RefusalCode =
  /** A line is not a setting, a heading or a comment, or its value is unterminated. */
  | "CARD_SYNTAX"
  | "CARD_TOO_LARGE"
  | "CARD_UNKNOWN_KEY"
  /** A setting appears twice. */
  | "CARD_DUPLICATE"
  /** A setting has an invalid value. */
  | "CARD_VALUE"
  /** A setting that another setting needs is missing. */
  | "CARD_MISSING"
  /** Applying the setting failed, for example because the disk is full. */
  | "CARD_NOT_APPLIED";

/** The cause of a problem and how to fix it. */
export type Fault = { readonly code: RefusalCode; readonly why: string; readonly next: string };

/** Something that is wrong with the gateway, with its cause and how to fix it. */
export type Problem = { readonly what: string; readonly why: string; readonly next: string };

/** One item that was not applied. */
export type Refusal = Fault & {
  /** The line number in edso.toml, starting at 1. Null if the problem is not about a single line. */
  readonly line: number | null;
  readonly what: string;
};
