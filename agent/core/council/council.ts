/**
 * The council: all households of a street that decides for itself, with what they have decided and are deciding.
 *
 * @source docs/votes.md
 */

import type { MemberId } from "../membership/address.ts";
import { type Constitution, carryingVotes } from "../membership/constitution.ts";
import { enrolledMember } from "../membership/enrolment.ts";
import { MAX_MEMBERS } from "../membership/genesis.ts";
import type { Roster } from "../membership/roster.ts";
import { gatewaysOf } from "../membership/roster.ts";
import type { RosterChange } from "../membership/rosterDelta.ts";
import type { IntervalIndex } from "../units.ts";
import type { DatedBylaws } from "./bylaws.ts";
import { endsKey, type Motion, subjectOf } from "./motion.ts";

/** A proposal that households vote on. */
export type OpenProposal = {
  /** From 1. */
  readonly number: number;
  /** Null for the GridAdmin. */
  readonly proposer: MemberId | null;
  readonly motion: Motion;
  /** It lapses with the block that settles the interval before this one. */
  readonly ends: IntervalIndex;
  /** In the order of their votes. */
  readonly yes: readonly MemberId[];
  readonly no: readonly MemberId[];
};

/** `rejected` once it cannot be carried any more; `void` when what it asks for has become impossible. */
export const PROPOSAL_OUTCOMES = ["carried", "rejected", "lapsed", "void"] as const;
export type ProposalOutcome = (typeof PROPOSAL_OUTCOMES)[number];

/** How a proposal ended. */
export type Resolution = Pick<OpenProposal, "number" | "proposer" | "motion"> & {
  readonly outcome: ProposalOutcome;
  /** The first interval after its block. */
  readonly at: IntervalIndex;
  readonly yes: number;
  readonly no: number;
  readonly needed: number;
  /** All bylaws as they are after it; null when it changed none. */
  readonly enacted: DatedBylaws | null;
};

/** A stop is `provisional` on the GridAdmin's word alone; one that was `undone` is kept, since there is one a key. */
export const STOP_STATES = ["provisional", "confirmed", "undone"] as const;
export type StopState = (typeof STOP_STATES)[number];

/** The council's part of the state; lists are oldest first. */
export type Council = {
  readonly constitution: Constitution;
  /** How many proposals there have been. */
  readonly proposed: number;
  readonly open: readonly OpenProposal[];
  readonly recent: readonly Resolution[];
  /** Those that late energy may still be settled by, and those to come. */
  readonly bylaws: readonly DatedBylaws[];
  readonly critical: readonly MemberId[];
  readonly stops: readonly (readonly [MemberId, StopState])[];
};

/** A state, as far as the council is concerned: null where the GridAdmin decides. */
export type CouncilFacts = { readonly council: Council | null };

/** Open proposals. A household's first always has room, so nobody is crowded out; further ones while the street has few. */
export const MAX_OPEN = { ofHousehold: 4, ofGridAdmin: 16, inStreet: 32 } as const;
/** Proposals that one block ends: with the longest enrolments a tenth of a proposed block. The others stay open. */
export const MAX_DECISIONS_PER_BLOCK = 4;
/** Decisions that a state keeps for people to see; all are in the blocks. */
export const MAX_RECENT_DECISIONS = 16;
/** Changes of bylaws within the 35 days of corrections: more than one a day. */
export const MAX_DATED_BYLAWS = 64;
/** Whatever the other bounds allow, also while members come and go: one and a stop for each member, and those of {@link MAX_OPEN}. */
export const MAX_OPEN_PROPOSALS = 2 * MAX_MEMBERS + MAX_OPEN.inStreet + MAX_OPEN.ofGridAdmin;

/** @param constitution judged @returns a council that has decided nothing */
export function newCouncil(constitution: Constitution): Council {
  return { constitution, proposed: 0, open: [], recent: [], bylaws: [], critical: [], stops: [] };
}

/** @param state any @returns the members that are served first and curtailed last */
export function criticalOf({ council }: CouncilFacts): readonly MemberId[] {
  return council?.critical ?? [];
}

/** @param members of a street @returns how many may be made critical: a third, and one of two */
export function mostCritical(members: number): number {
  return Math.min(members - 1, Math.max(1, Math.floor(members / 3)));
}

/** @param council any @param member any @returns what became of a stop of its key; null when there was none */
export function stopOf({ stops }: Council, member: MemberId): StopState | null {
  return stops.find(([id]) => id === member)?.[1] ?? null;
}

/** @param state any @param member any @returns true while what its key signs does not count */
export function isStopped({ council }: CouncilFacts, member: MemberId): boolean {
  return council !== null && (stopOf(council, member) ?? "undone") !== "undone";
}

/** @param council any @returns how many keys are stopped on the GridAdmin's word alone */
export function provisionalStops({ stops }: Council): number {
  return stops.filter(([, stop]) => stop === "provisional").length;
}

/** @param council before @param member whose key @param stop what holds now @returns the council after; a thief may have cast that key's votes, so they go */
export function withStop(council: Council, member: MemberId, stop: StopState): Council {
  const stops = [...council.stops.filter(([id]) => id !== member), [member, stop] as const];
  return { ...council, stops, open: votesKept(council.open, (id) => id !== member) };
}

/**
 * A provisional stop leaves a household in the count, so that it never lowers the votes that are needed.
 *
 * @param roster of a block
 * @param council at that block
 * @returns who has a vote, with or without a seat in the agreement on blocks
 */
export function householdsOf(roster: Roster, council: Council): readonly MemberId[] {
  return gatewaysOf(roster)
    .map(({ id }) => id)
    .filter((id) => stopOf(council, id) !== "confirmed");
}

/**
 * A key may be lost or stolen, so none can prevent its own end; but of two households one needs the GridAdmin for that.
 *
 * @param roster of a block
 * @param council at that block
 * @param proposal any
 * @returns how many votes carry it, at least 1
 */
export function neededVotes(roster: Roster, council: Council, { motion, proposer }: OpenProposal): number {
  const households = householdsOf(roster, council);
  const needed = carryingVotes(council.constitution.share, households.length);
  const others = households.filter((id) => id !== subjectOf(motion)).length;
  return endsKey(motion) && others >= (proposer === null ? 1 : 2) ? Math.min(needed, others) : needed;
}

/**
 * @param council before a change of the roster
 * @param roster after it
 * @param change that was on its way, if any
 * @returns the council without the keys that left; a household stays critical under its new key, and votes anew
 */
export function councilOf(council: Council, { byId }: Roster, change: RosterChange | undefined): Council {
  const stays = (id: MemberId) => byId.has(id);
  const followed = (id: MemberId) =>
    change?.kind === "rekey" && change.member === id ? enrolledMember(change.enrolment.body) : id;
  return {
    ...council,
    open: votesKept(council.open, stays),
    critical: council.critical.map(followed).filter(stays),
    stops: council.stops.filter(([id]) => stays(id)),
  };
}

function votesKept(
  open: readonly OpenProposal[],
  isKept: (id: MemberId) => boolean,
): readonly OpenProposal[] {
  return open.map((one) => ({ ...one, yes: one.yes.filter(isKept), no: one.no.filter(isKept) }));
}
