/** Why a street cannot be founded or joined by codes; each says what to do next. */
import { AgentError } from "../core/errors.ts";

/** Codes of {@link FoundingError}. */
export type FoundingErrorCode =
  /** This gateway has no keys and no meters yet. */
  | "FOUNDING_NO_HOUSEHOLD"
  /** This gateway is in a street. */
  | "FOUNDING_IN_STREET"
  /** This gateway is in no street. */
  | "FOUNDING_NO_STREET"
  | "FOUNDING_STREET_NAME"
  /** Neighbours are confirmed for a street of another name. */
  | "FOUNDING_OTHER_STREET"
  | "FOUNDING_NOT_FOUND"
  /** Two neighbours have that name. */
  | "FOUNDING_AMBIGUOUS"
  /** Name, key or meter is that of another household of the street. */
  | "FOUNDING_TAKEN"
  | "FOUNDING_CODE_MALFORMED"
  | "FOUNDING_CODE_WRONG"
  /** Too many wrong codes: the neighbour looks at none for a while. */
  | "FOUNDING_DOOR_CLOSED"
  | "FOUNDING_UNREACHABLE"
  /** The neighbour does not want to, or cannot. */
  | "FOUNDING_REFUSED"
  /** A confirmed neighbour has gone with another founder since. */
  | "FOUNDING_LEFT"
  | "FOUNDING_ALONE"
  | "FOUNDING_INTERVAL"
  /** The first interval follows from a clock that nobody has set. */
  | "FOUNDING_CLOCK"
  /** What the neighbour says is not what a gateway says. */
  | "FOUNDING_MALFORMED"
  /** The key opens, but it is another street's. */
  | "FOUNDING_KEY_OTHER"
  | "FOUNDING_KEY_FORMER";

/** A street that is not founded, or a home that does not join. */
export class FoundingError extends AgentError<FoundingErrorCode> {
  /** @param code stable @param why what is wrong @param fix what to do next @param cause the failure underneath */
  constructor(code: FoundingErrorCode, why: string, fix: string, cause?: unknown) {
    super(code, { why, fix }, cause);
  }
}
