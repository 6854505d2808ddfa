/**
 * A motion is what a proposal asks for. None has room for words, so no reason ever reaches the ledger.
 *
 * @source docs/votes.md, "What is decided"
 */

import { type Cbor, cborHash, count, encode, hash, oneOf, tuple } from "../codec.ts";
import { type Hash, hashOf } from "../hash.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../membership/address.ts";
import { type Constitution, cborConstitution, constitutionDecoder } from "../membership/constitution.ts";
import { cborRosterChange, type RosterChange, rosterChangeDecoder } from "../membership/rosterDelta.ts";
import { type Bylaws, bylawsDecoder, cborBylaws } from "./bylaws.ts";

/** What households decide. */
export type Motion =
  | { readonly kind: "bylaws"; readonly changes: Partial<Bylaws> }
  | { readonly kind: "roster"; readonly change: RosterChange }
  /** That a member is served first, or is so no more. */
  | { readonly kind: "critical" | "ordinary"; readonly member: MemberId }
  /** That a key counts as stolen, or does so no more. */
  | { readonly kind: "stop" | "resume"; readonly member: MemberId }
  | { readonly kind: "share"; readonly constitution: Constitution };

/** What a transaction does in the council. */
export type CouncilAct =
  /** A household's counts as its yes. The GridAdmin's `stop` holds at once, until it is decided. */
  | { readonly kind: "propose"; readonly motion: Motion }
  /** Names the motion too: after a recovery a number may stand for another one. */
  | { readonly kind: "vote"; readonly number: number; readonly motion: Hash; readonly isYes: boolean }
  /** The GridAdmin hands the street to its households, for good. */
  | { readonly kind: "constitute"; readonly constitution: Constitution };

/** @param motion any @returns what identifies it */
export function motionHash(motion: Motion): Hash {
  return hashOf(encode(cborMotion(motion)));
}

/** @param motion any @returns the member that it is about; null for none, and for one that is to join */
export function subjectOf(motion: Motion): MemberId | null {
  const about = motion.kind === "roster" ? motion.change : motion;
  return "member" in about ? about.member : null;
}

/** @param motion any @returns true when the key of its subject counts no more once it is carried */
export function endsKey(motion: Motion): boolean {
  const { kind } = motion.kind === "roster" ? motion.change : motion;
  return kind === "stop" || kind === "revoke" || kind === "rekey";
}

/** @param motion any @returns its place in a message */
export function cborMotion(motion: Motion): Cbor {
  switch (motion.kind) {
    case "bylaws":
      return [motion.kind, cborBylaws(motion.changes)];
    case "roster":
      return [motion.kind, cborRosterChange(motion.change)];
    case "critical":
    case "ordinary":
    case "stop":
    case "resume":
      return [motion.kind, memberIdBytes(motion.member)];
    case "share":
      return [motion.kind, cborConstitution(motion.constitution)];
    default:
      return motion satisfies never;
  }
}

/** Decoder of {@link cborMotion}. */
export function motionDecoder(value: unknown): Motion {
  const kinds = oneOf(["bylaws", "roster", "critical", "ordinary", "stop", "resume", "share"]);
  const [kind, field] = tuple(kinds, (unread) => unread)(value);
  if (kind === "bylaws") return { kind, changes: bylawsDecoder(field) };
  if (kind === "roster") return { kind, change: rosterChangeDecoder(field) };
  if (kind === "share") return { kind, constitution: constitutionDecoder(field) };
  return { kind, member: memberDecoder(field) };
}

/** @param act any @returns its place in a transaction */
export function cborCouncilAct(act: CouncilAct): Cbor {
  switch (act.kind) {
    case "propose":
      return [act.kind, cborMotion(act.motion)];
    case "vote":
      return [act.kind, [act.number, cborHash(act.motion), act.isYes]];
    case "constitute":
      return [act.kind, cborConstitution(act.constitution)];
    default:
      return act satisfies never;
  }
}

/** Decoder of {@link cborCouncilAct}. */
export function councilActDecoder(value: unknown): CouncilAct {
  const [kind, field] = tuple(oneOf(["propose", "vote", "constitute"]), (unread) => unread)(value);
  if (kind === "propose") return { kind, motion: motionDecoder(field) };
  if (kind === "constitute") return { kind, constitution: constitutionDecoder(field) };
  const [number, motion, isYes] = tuple(count(), hash, oneOf([true, false]))(field);
  return { kind, number, motion, isYes };
}
