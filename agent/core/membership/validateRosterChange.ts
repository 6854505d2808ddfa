/**
 * Validates changes to the roster.
 *
 * @source docs/reference/protocol/transactions.md, "Roster changes"
 */
import type { Verify } from "../signature.ts";
import { accept, reject, type Verdict } from "../verdict.ts";
import type { MemberId } from "./address.ts";
import { NEWEST_PROTOCOL_VERSION, SINCE } from "./contracts.ts";
import {
  areSameMeters,
  claimsOf,
  type Enrolment,
  type EnrolmentRefusal,
  enrolledMember,
  validateEnrolment,
  validateEnrolmentForm,
} from "./enrolment.ts";
import { MAX_MEMBERS } from "./genesis.ts";
import { enrolsMoreMeters } from "./moreMeters.ts";
import type { Roster } from "./roster.ts";
import { meteringPointsOf } from "./roster.ts";
import { MAX_REMOVED, type RosterChange, type RosterDelta } from "./rosterDelta.ts";
import { type MeteringPointsRefusal, meteringPointsFault, placeClaims } from "./validateMeteringPoints.ts";

/** The codes for a change that has no effect. */
export type RosterChangeRefusal =
  | EnrolmentRefusal
  | MeteringPointsRefusal
  | "ROSTER_IS_POINT"
  | "ROSTER_HAS_POINTS"
  | "ROSTER_UNKNOWN_MEMBER"
  | "ROSTER_DUPLICATE"
  | "ROSTER_KEY_REUSED"
  | "ROSTER_FULL"
  | "ROSTER_TOO_FEW_VOTERS"
  | "ROSTER_NOT_VOTER"
  | "ROSTER_IS_VOTER";

/**
 * The minimum number of voters that must remain after a suspension. Fewer cannot tolerate a Byzantine voter.
 */
export const MIN_VOTERS_AFTER_SUSPENSION = 4;

/**
 * Validates a change against the current roster. The ledger checks separately who may request the change.
 *
 * @param delta the delta of that roster
 * @param reserved the identifiers that no member may use: the `officeClaims` of the genesis
 * @param protocolVersion the protocol version in force
 */
export function validateRosterChange(
  roster: Roster,
  delta: RosterDelta,
  change: RosterChange,
  verify: Verify,
  reserved: readonly string[],
  protocolVersion: number = NEWEST_PROTOCOL_VERSION,
): Verdict<RosterChange, RosterChangeRefusal> {
  const terms = { verify, reserved, protocolVersion };

  if (change.kind === "admit") {
    if (roster.members.length >= MAX_MEMBERS) return reject("ROSTER_FULL");
    return validateNewcomer(roster, delta, change, null, terms);
  }
  if (change.kind === "points") return meteringPointsFault(roster, delta, change) ?? accept(change);

  // The remaining changes concern an existing gateway.
  const member = roster.byId.get(change.member);
  if (member === undefined) return reject("ROSTER_UNKNOWN_MEMBER", change.member);
  if (member.point !== undefined) return reject("ROSTER_IS_POINT", member.name);

  const voters = roster.members.filter(({ isVoter }) => isVoter).length;
  switch (change.kind) {
    case "revoke":
      // A street without a voter could never decide another block.
      if (member.isVoter && voters === 1) return reject("ROSTER_TOO_FEW_VOTERS");
      if (meteringPointsOf(roster, member.id).length > 0) return reject("ROSTER_HAS_POINTS", member.name);
      return delta.removed.length < MAX_REMOVED ? accept(change) : reject("ROSTER_FULL");
    case "rekey":
      // A key that is replaced joins the removed keys, which are kept so that it cannot be admitted again.
      if (delta.removed.length >= MAX_REMOVED) return reject("ROSTER_FULL");
      return validateNewcomer(roster, delta, change, change.member, terms);
    case "suspend":
      if (!member.isVoter) return reject("ROSTER_NOT_VOTER", change.member);
      return voters > MIN_VOTERS_AFTER_SUSPENSION ? accept(change) : reject("ROSTER_TOO_FEW_VOTERS");
    case "reinstate":
      return member.isVoter ? reject("ROSTER_IS_VOTER", change.member) : accept(change);
    default:
      return change satisfies never;
  }
}

function validateNewcomer<Change extends Extract<RosterChange, { enrolment: Enrolment }>>(
  roster: Roster,
  delta: RosterDelta,
  change: Change,
  replaces: MemberId | null,
  {
    verify,
    reserved,
    protocolVersion,
  }: { readonly verify: Verify; readonly reserved: readonly string[]; readonly protocolVersion: number },
): Verdict<Change, RosterChangeRefusal> {
  const { body } = change.enrolment;
  const hasAliases = roster.members.some(({ alias }) => alias !== undefined);
  // A home that only changes its key keeps the meters that it was admitted with.
  const member = roster.members.find(({ id }) => id === replaces);
  const before = member?.meters;
  const keepsMeters =
    areSameMeters(body.meters, before) &&
    body.meters.every(({ fuel }, place) => fuel === before?.[place]?.fuel);
  const verdict = (keepsMeters ? validateEnrolmentForm : validateEnrolment)(
    change.enrolment,
    verify,
    protocolVersion,
    hasAliases,
  );
  if (verdict.kind !== "accept") return verdict;
  if (body.microgridId !== roster.microgridId) return reject("ENROLMENT_MICROGRID", body.microgridId);
  if (delta.removed.includes(enrolledMember(body))) return reject("ROSTER_KEY_REUSED");
  const others = roster.members.filter(({ id }) => id !== replaces);
  const taken = new Set([
    ...reserved,
    ...others.flatMap((one) => (one.point ? placeClaims(one) : claimsOf(one))),
  ]);
  if (
    enrolledMember(body) === member?.id &&
    !(protocolVersion >= SINCE.moreMeters && enrolsMoreMeters(body, member))
  )
    return reject("ROSTER_KEY_REUSED");
  const duplicate = claimsOf(body).find((claim) => taken.has(claim));
  return duplicate === undefined ? accept(change) : reject("ROSTER_DUPLICATE", duplicate);
}
