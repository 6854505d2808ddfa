/** Why a home is not invited, or does not join by its invitation; each says what to do next. */
import { AgentError } from "../../core/errors.ts";

const INVITE_AGAIN = "have a new one made with `edso street invite`";
const BY_FILES = "join by files, as docs/invitations.md tells";

/** By code: why, and what next. `%` stands for the fact that comes with it. */
const TEXTS = {
  INVITATION_MISTYPED: [
    "a character is wrong, missing or too many",
    "compare it group by group, or use the file",
  ],
  INVITATION_NEWER: ["a newer edso made it", "update this gateway, then try again"],
  INVITATION_EXPIRED: [
    "it held until %",
    `${INVITE_AGAIN}; if that moment is still to come, check the clocks`,
  ],
  INVITATION_USED: [
    "another gateway has joined with it as %",
    `${INVITE_AGAIN}; if nobody knows that gateway, \`edso admin revoke\` ends its part`,
  ],
  INVITATION_REPLACED: ["a newer one was made for %", "use the newer one"],
  INVITATION_UNKNOWN: [
    "whoever answers does not know it: it was altered, or is long over",
    `use it as it was made, or ${INVITE_AGAIN}`,
  ],
  INVITATION_OTHER_HOME: [
    "it is for the home %",
    "give this home that name, or have it invited under its own",
  ],
  INVITATION_REFUSED: [
    "the inviting gateway says: %",
    `mend that and use the invitation again, or ${BY_FILES}`,
  ],
  INVITATION_UNREACHABLE: [
    "no answer by way of %",
    "see that both gateways are on and online, then use the invitation again; if the address has changed, add --address",
  ],
  INVITATION_ANSWER: ["%", `update both gateways, or ${BY_FILES}`],
  INVITATION_NO_WAY: [
    "this gateway knows no address of its own outside, and has no relay",
    `invite on a gateway that is a door, name its address with --address, add a relay, or ${BY_FILES}`,
  ],
  INVITATION_ADDRESS: [
    "% cannot be called",
    "give up to three, as /ip4/ADDRESS/tcp/4001 or /dns4/NAME/tcp/4001",
  ],
  INVITATION_NAME: ["a home cannot be called %", "give 1 to 32 lower-case letters, digits and inner hyphens"],
  INVITATION_NAME_TAKEN: ["% is in the street already", "give the new home another name"],
  INVITATION_TOO_MANY: [
    "this gateway keeps % invitations",
    "wait until some are over, or invite on another one",
  ],
  INVITATION_NOT_TRIED: [
    "edso.service did not take it from the page",
    "see `systemctl status edso.path edso`",
  ],
} as const;

/** Codes of {@link InvitationError}. */
export type InvitationErrorCode = keyof typeof TEXTS;

/** An invitation that is not made, or not taken. */
export class InvitationError extends AgentError<InvitationErrorCode> {
  /** @param code stable @param fact the name, moment or address that it is about */
  constructor(code: InvitationErrorCode, fact = "") {
    const [why, fix] = TEXTS[code];
    super(code, { why: why.replace("%", () => fact), fix, fact });
  }
}

/** @param untilSeconds since 1970 @returns ISO 8601 */
export function momentOf(untilSeconds: number): string {
  return new Date(untilSeconds * 1000).toISOString();
}
