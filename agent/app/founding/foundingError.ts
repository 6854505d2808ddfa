/** Errors that occur when a street is created or joined with setup codes. Each one includes the next step. */
import { AgentError } from "../../core/errors.ts";

/** The error codes of {@link FoundingError}. */
export type FoundingErrorCode =
  /** This gateway has no keys and no meters yet. */
  | "FOUNDING_NO_HOUSEHOLD"
  /** This gateway already belongs to a street. */
  | "FOUNDING_IN_STREET"
  /** This gateway does not belong to a street. */
  | "FOUNDING_NO_STREET"
  | "FOUNDING_STREET_NAME"
  /** The neighbours were confirmed for a street with a different name. */
  | "FOUNDING_OTHER_STREET"
  | "FOUNDING_NOT_FOUND"
  /** Two neighbours have that name. */
  | "FOUNDING_AMBIGUOUS"
  /** Another household in the street has the same name, key or meter. */
  | "FOUNDING_TAKEN"
  | "FOUNDING_CODE_MALFORMED"
  | "FOUNDING_CODE_WRONG"
  /** The neighbour has a temporary lockout after too many incorrect setup codes. */
  | "FOUNDING_DOOR_CLOSED"
  | "FOUNDING_UNREACHABLE"
  /** The neighbour refuses to join or is unable to. */
  | "FOUNDING_REFUSED"
  /** Another founder has since confirmed the neighbour. */
  | "FOUNDING_LEFT"
  /** A home has not accepted the terms for records. */
  | "FOUNDING_TERMS_OPEN"
  | "FOUNDING_ALONE"
  | "FOUNDING_INTERVAL"
  /** The clock is not set, and the first interval would be derived from it. */
  | "FOUNDING_CLOCK"
  /** The neighbour's response is not a valid gateway response. */
  | "FOUNDING_MALFORMED"
  /** The key was decrypted, but it belongs to a different street. */
  | "FOUNDING_KEY_OTHER"
  | "FOUNDING_KEY_FORMER";

/** A failure to create a street or to add a home to it. */
export class FoundingError extends AgentError<FoundingErrorCode> {
  /**
   * Creates the error from what went wrong (`why`) and what to do next (`fix`).
   *
   * @param fact a value that the web UI inserts into its translation of the message
   */
  constructor(code: FoundingErrorCode, why: string, fix: string, cause?: unknown, fact?: string) {
    super(code, { why, fix, ...(fact !== undefined && { fact }) }, cause);
  }
}
