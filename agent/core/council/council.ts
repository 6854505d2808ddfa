/**
 * The state of member voting. The council consists of all households of a street that has enabled it, and
 * holds their open proposals and past decisions.
 *
 * @source docs/reference/protocol/member-voting.md
 */

import type { MemberId } from "../membership/address.ts";
import { type Constitution, votesNeeded } from "../membership/constitution.ts";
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
  /** Proposals are numbered from 1. */
  readonly number: number;
  /** Null if the GridAdmin made the proposal. */
  readonly proposer: MemberId | null;
  readonly motion: Motion;
  /** The proposal lapses with the block that settles the interval before this one. */
  readonly ends: IntervalIndex;
  /** The households that voted yes, in the order in which they voted. */
  readonly yes: readonly MemberId[];
  readonly no: readonly MemberId[];
};

/**
 * The ways in which a proposal can end. It is `rejected` once it can no longer reach the required majority,
 * and `void` if its motion has become impossible.
 */
export const PROPOSAL_OUTCOMES = ["carried", "rejected", "lapsed", "void"] as const;
export type ProposalOutcome = (typeof PROPOSAL_OUTCOMES)[number];

/** How a proposal ended. */
export type Resolution = Pick<OpenProposal, "number" | "proposer" | "motion"> & {
  readonly outcome: ProposalOutcome;
  /** The first interval after the block that ended the proposal. */
  readonly at: IntervalIndex;
  readonly yes: number;
  readonly no: number;
  readonly needed: number;
  /** The complete bylaws after this decision, or null if it changed none. */
  readonly enacted: DatedBylaws | null;
};

/**
 * The states of a stopped key. A stop is `provisional` while only the GridAdmin has ordered it. An `undone`
 * stop stays on record, because the GridAdmin may stop each key only once.
 */
export const STOP_STATES = ["provisional", "confirmed", "undone"] as const;
export type StopState = (typeof STOP_STATES)[number];

/** The council's part of the ledger state. Lists are sorted oldest first. */
export type Council = {
  readonly constitution: Constitution;
  /** The number of proposals made so far. */
  readonly proposed: number;
  readonly open: readonly OpenProposal[];
  readonly recent: readonly Resolution[];
  /** Current and future bylaws, and past ones that may still be needed to price late energy. */
  readonly bylaws: readonly DatedBylaws[];
  readonly critical: readonly MemberId[];
  readonly stops: readonly (readonly [MemberId, StopState])[];
};

/**
 * The part of the ledger state that council rules read. `council` is null if member voting is not enabled.
 */
export type CouncilFacts = { readonly council: Council | null };

/** The critical members of a street without member voting. */
export type NamedCriticalFacts = {
  /** The members that the GridAdmin has named, oldest first. Absent while there are none. */
  readonly namedCritical?: readonly MemberId[];
};

/**
 * Limits on open proposals. A household can always open its first proposal, so that others cannot crowd it
 * out. It can open more only while the street is below its limit.
 */
export const MAX_OPEN = { ofHousehold: 4, ofGridAdmin: 16, inStreet: 32 } as const;
/**
 * The most proposals that one block ends. The others stay open. With the longest enrolments, this many take a
 * tenth of a proposed block.
 */
export const MAX_DECISIONS_PER_BLOCK = 4;
/** The number of recent decisions kept in the state for display. The blocks contain all decisions. */
export const MAX_RECENT_DECISIONS = 16;
/** The most changes of bylaws within the 35-day correction window. This allows more than one a day. */
export const MAX_DATED_BYLAWS = 64;
/**
 * An upper bound on open proposals that also holds while members join and leave: one proposal and one stop
 * for each member, plus the limits in {@link MAX_OPEN}.
 */
export const MAX_OPEN_PROPOSALS = 2 * MAX_MEMBERS + MAX_OPEN.inStreet + MAX_OPEN.ofGridAdmin;

/** Creates a council without proposals or decisions. The constitution must already be validated. */
export function newCouncil(constitution: Constitution): Council {
  return { constitution, proposed: 0, open: [], recent: [], bylaws: [], critical: [], stops: [] };
}

/** Returns the critical members, which are served first and curtailed last. */
export function criticalOf({
  council,
  namedCritical,
}: CouncilFacts & NamedCriticalFacts): readonly MemberId[] {
  return council?.critical ?? namedCritical ?? [];
}

/** Returns the state with the members that the GridAdmin has named. An empty list is left out of the state. */
export function withNamedCritical<State extends NamedCriticalFacts>(
  state: State,
  namedCritical: readonly MemberId[],
): State {
  const { namedCritical: _, ...without } = state;
  return (namedCritical.length === 0 ? without : { ...without, namedCritical }) as State;
}

/** Returns how many members may be made critical: a third of them, or one in a street of two. */
export function maxCriticalMembers(members: number): number {
  return Math.min(members - 1, Math.max(1, Math.floor(members / 3)));
}

/** Returns the state of the stop on a member's key, or null if the key was never stopped. */
export function stopOf({ stops }: Council, member: MemberId): StopState | null {
  return stops.find(([id]) => id === member)?.[1] ?? null;
}

/** Returns true while a member's key is stopped, so that nothing it signs counts. */
export function isStopped({ council }: CouncilFacts, member: MemberId): boolean {
  return council !== null && (stopOf(council, member) ?? "undone") !== "undone";
}

/** Counts the keys that the GridAdmin has stopped and the households have not yet voted on. */
export function provisionalStops({ stops }: Council): number {
  return stops.filter(([, stop]) => stop === "provisional").length;
}

/**
 * Sets the stop state of a member's key. Its votes on open proposals are removed, because a thief may have
 * cast them.
 */
export function withStop(council: Council, member: MemberId, stop: StopState): Council {
  const stops = [...council.stops.filter(([id]) => id !== member), [member, stop] as const];
  return { ...council, stops, open: votesKept(council.open, (id) => id !== member) };
}

/**
 * Returns the households that have a member vote, whether or not they vote in consensus. A household with a
 * provisional stop is still counted, so that the GridAdmin cannot lower the number of votes needed.
 */
export function householdsOf(roster: Roster, council: Council): readonly MemberId[] {
  return gatewaysOf(roster)
    .map(({ id }) => id)
    .filter((id) => stopOf(council, id) !== "confirmed");
}

/**
 * Returns the number of yes votes that carry a proposal, at least 1.
 *
 * A key may be lost or stolen, so no household can block the stop, revocation or replacement of its own key:
 * the votes of all the others are enough. In a street of two, this applies only to the GridAdmin's proposals.
 */
export function neededVotes(roster: Roster, council: Council, { motion, proposer }: OpenProposal): number {
  const households = householdsOf(roster, council);
  const needed = votesNeeded(council.constitution.share, households.length);
  const others = households.filter((id) => id !== subjectOf(motion)).length;
  return endsKey(motion) && others >= (proposer === null ? 1 : 2) ? Math.min(needed, others) : needed;
}

/**
 * Updates the council after a roster change by removing the keys that have left. A household with a new key
 * stays critical, but must vote again on open proposals.
 *
 * @param roster the roster after the change
 * @param change the change that was pending, if any
 */
export function councilAfterRosterChange(
  council: Council,
  roster: Roster,
  change: RosterChange | undefined,
): Council {
  const stays = (id: MemberId) => roster.byId.has(id);
  return {
    ...council,
    open: votesKept(council.open, stays),
    critical: criticalAfterRosterChange(council.critical, roster, change),
    stops: council.stops.filter(([id]) => stays(id)),
  };
}

/** Moves the critical status to a household's new key, and removes the members that have left the roster. */
export function criticalAfterRosterChange(
  critical: readonly MemberId[],
  { byId }: Roster,
  change: RosterChange | undefined,
): readonly MemberId[] {
  const followed = (id: MemberId) =>
    change?.kind === "rekey" && change.member === id ? enrolledMember(change.enrolment.body) : id;
  return critical.map(followed).filter((id) => byId.has(id));
}

function votesKept(
  open: readonly OpenProposal[],
  isKept: (id: MemberId) => boolean,
): readonly OpenProposal[] {
  return open.map((one) => ({ ...one, yes: one.yes.filter(isKept), no: one.no.filter(isKept) }));
}
