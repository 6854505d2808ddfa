/** Describes a gateway that is not a member yet, or is no longer one. */
import type { AdmissionView } from "../../api/joining.ts";
import type { NoticeView } from "../../api/status.ts";
import { CODES, codeText } from "../../codes/codes.ts";
import { hasMovedOut, isFormerMember } from "../../core/ledger/state/movedOut.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { type StreetFacts, streetStatus } from "./streetStatus.ts";

export type AdmissionFacts = {
  readonly admission?: { view(ledger: AdmissionFacts["ledger"]): AdmissionView | null } | undefined;
  readonly enrolled: RosterMember;
  readonly ledger: Pick<LedgerService, "next" | "state">;
};

/** An accepted home and a former one have neither connections nor new blocks, so these codes say nothing about them. */
const OF_MEMBERS = /^(PEERS?_|REACH_|NEIGHBOUR_|PRICES_|POLICY_|LEDGER_(STANDS|CATCHES_UP)|RULES_OUTDATED)/;
const WARNINGS = {
  failed: "ADMISSION_FAILED",
  late: "ADMISSION_LATE",
  unreachable: "INVITER_UNREACHABLE",
} as const;
const WAITS = {
  accepted: "This home has been accepted.",
  voting: "This home has been accepted, and becomes active once the households have approved it.",
};

/** Returns the state of this gateway's admission, or null if it is a member or has not been accepted. */
export function admissionOf({ admission, ledger }: AdmissionFacts): AdmissionView | null {
  return admission?.view(ledger) ?? null;
}

/** Returns the one notice of a gateway that is not a member. */
export function admissionNotices(facts: AdmissionFacts & StreetFacts): readonly NoticeView[] {
  if (hasMembershipEnded(facts)) {
    const { what, next } = CODES.MEMBERSHIP_ENDED;
    return [{ code: "MEMBERSHIP_ENDED", says: what, next }];
  }
  if (facts.ledger.next.roster.byId.has(facts.enrolled.id)) return [];

  const { state, code: cause } = admissionOf(facts) ?? {};
  if (state === "accepted" || state === "voting")
    return [{ code: "NOT_ADMITTED", says: WAITS[state], next: "leave this gateway switched on" }];
  const code = state === undefined ? "NOT_ADMITTED" : WARNINGS[state];
  const reason = cause ? ` Reason: ${codeText(cause)?.what ?? cause}.` : "";
  return [{ code, says: `${CODES[code].what}${reason}`, next: CODES[code].next }];
}

/** Removes the findings that only follow from waiting for an admission, or from having left. */
export function withoutEffectsOfWaiting<Found extends { readonly code: string }>(
  facts: AdmissionFacts & StreetFacts,
  found: readonly Found[],
): readonly Found[] {
  return isOutside(facts) ? found.filter(({ code }) => !OF_MEMBERS.test(code)) : found;
}

/** Returns true if this gateway waits for its admission, or has left. */
export function isOutside(facts: AdmissionFacts & StreetFacts): boolean {
  return admissionOf(facts) !== null || hasMembershipEnded(facts);
}

/** The neighbours can disconnect a removed gateway before it has its last block. It then only sees the blocks stop. */
function hasMembershipEnded(facts: StreetFacts): boolean {
  const { ledger, enrolled } = facts;
  if (!hasMovedOut(ledger.state, enrolled.id)) return false;
  return isFormerMember(ledger, enrolled.id) || streetStatus(facts).settlement.state === "no-quorum";
}
