/** Errors that occur when an invitation is created or used. Each one includes the next step. */

import { CODES } from "../../../codes/codes.ts";
import { AgentError } from "../../../core/errors.ts";

/** The explanation for each error code. `%` is replaced with the error's detail. */
const TEXTS = {
  INVITATION_MISTYPED: "a character is incorrect, missing or extra",
  INVITATION_NEWER: "it was created by a newer version of edso",
  INVITATION_EXPIRED: "it was valid until %",
  INVITATION_USED: "another gateway has joined with it as %",
  INVITATION_REPLACED: "it no longer admits the home %",
  INVITATION_UNKNOWN:
    "the gateway or relay that responded does not recognise it, so it was altered or expired long ago",
  INVITATION_OTHER_HOME: "it is for the home %",
  INVITATION_REFUSED: "the inviting gateway reported: %",
  INVITATION_UNREACHABLE: "no response from %",
  INVITATION_NOT_FOUND: "it is offline, or the two routers allow no direct connection",
  INVITATION_AUTOMATIC:
    "they use a public network that others run, where strangers can learn that the homes' IP addresses belong together, but no names or readings",
  INVITATION_ANSWER: "%",
  INVITATION_TERMS: "%",
  INVITATION_NO_WAY: "automatic connections are off, and this gateway has no public address and no relay",
  INVITATION_ADDRESS: "% is not an address that can be dialled",
  INVITATION_NAME: "% is not a valid name for a home",
  INVITATION_NAME_TAKEN: "% is already a member of the street",
  INVITATION_TOO_MANY: "this gateway already stores % invitations",
  INVITATION_NOT_TRIED: "edso.service did not pick up the request from the setup wizard",
} as const;

/** The error codes of {@link InvitationError}. */
export type InvitationErrorCode = keyof typeof TEXTS;

/** A failure to create or use an invitation. */
export class InvitationError extends AgentError<InvitationErrorCode> {
  /** Creates the error. `fact` is the name, time or address that it refers to. */
  constructor(code: InvitationErrorCode, fact = "") {
    super(code, { why: TEXTS[code].replace("%", () => fact), fix: CODES[code].next, fact });
  }
}

/** Formats a Unix time in seconds as ISO 8601. */
export function momentOf(untilSeconds: number): string {
  return new Date(untilSeconds * 1000).toISOString();
}
