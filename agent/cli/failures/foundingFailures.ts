/** What is told of a failure to found a street by codes. Most bring their own next step, which names the neighbour. */
import type { FailureText } from "./gatewayFailures.ts";

const TRY_AGAIN = "try again";

/** By code, or by area where all codes of it are alike. */
export const FOUNDING_FAILURES: Readonly<Record<string, FailureText>> = {
  FOUNDING: { exit: 65, what: "that does not found a street", next: TRY_AGAIN },
  FOUNDING_NOT_FOUND: { exit: 66, what: "the neighbour is not found", next: "see `edso street find`" },
  FOUNDING_UNREACHABLE: { exit: 69, what: "the neighbour does not answer", next: TRY_AGAIN },
  FOUNDING_MALFORMED: { exit: 65, what: "the neighbour's answer cannot be used", next: TRY_AGAIN },
  FOUNDING_REFUSED: { exit: 69, what: "the neighbour does not join", next: TRY_AGAIN },
  FOUNDING_LEFT: { exit: 75, what: "a confirmed neighbour has gone", next: "confirm it again" },
  FOUNDING_CODE_MALFORMED: { exit: 64, what: "the code is mistyped", next: "read it again" },
  FOUNDING_CODE_WRONG: { exit: 77, what: "the code is wrong", next: "read it again" },
  FOUNDING_DOOR_CLOSED: { exit: 75, what: "the neighbour takes no code now", next: "wait a minute" },
  FOUNDING_CLOCK: { exit: 75, what: "the clock is not set", next: TRY_AGAIN },
  FOUNDING_KEY_OTHER: {
    exit: 77,
    what: "this is another street's GridAdmin",
    next: "name the file that was written when this street began",
  },
  FOUNDING_KEY_FORMER: {
    exit: 77,
    what: "this key is no longer the GridAdmin's",
    next: "name the file that `edso admin seal` makes of the successor's keys",
  },
  INVITATION: { exit: 65, what: "the invitation cannot be used", next: TRY_AGAIN },
  INVITATION_MISTYPED: { exit: 64, what: "the invitation is mistyped", next: TRY_AGAIN },
  INVITATION_EXPIRED: { exit: 77, what: "the invitation has expired", next: TRY_AGAIN },
  INVITATION_USED: { exit: 77, what: "the invitation is used already", next: TRY_AGAIN },
  INVITATION_REPLACED: { exit: 77, what: "the invitation was replaced", next: TRY_AGAIN },
  INVITATION_UNKNOWN: { exit: 77, what: "the street does not know this invitation", next: TRY_AGAIN },
  INVITATION_OTHER_HOME: { exit: 77, what: "this is another home's invitation", next: TRY_AGAIN },
  INVITATION_REFUSED: { exit: 65, what: "the street cannot take this home", next: TRY_AGAIN },
  INVITATION_UNREACHABLE: { exit: 69, what: "the inviting gateway does not answer", next: TRY_AGAIN },
  INVITATION_ANSWER: { exit: 65, what: "the inviting gateway's answer cannot be used", next: TRY_AGAIN },
  INVITATION_NO_WAY: { exit: 69, what: "nobody outside can call this gateway", next: TRY_AGAIN },
  INVITATION_ADDRESS: { exit: 64, what: "the address does not fit an invitation", next: TRY_AGAIN },
  INVITATION_NAME: { exit: 64, what: "no home is invited under that name", next: TRY_AGAIN },
  INVITATION_TOO_MANY: { exit: 75, what: "there are too many invitations", next: TRY_AGAIN },
  ADMIN_KEY_FOREIGN: {
    exit: 65,
    what: "this is no key of a GridAdmin",
    next: "name the file that was written when the street began",
  },
  ADMIN_KEY_DAMAGED: {
    exit: 65,
    what: "the GridAdmin's key is damaged or cut short",
    next: "take another copy of the file",
  },
  ADMIN_KEY_NEWER: {
    exit: 65,
    what: "a newer edso sealed this key",
    next: "install that version, then try again",
  },
  ADMIN_KEY_PASSPHRASE: {
    exit: 77,
    what: "the passphrase does not open the GridAdmin's key",
    next: "try again, and mind capital letters and the keyboard's language",
  },
};
