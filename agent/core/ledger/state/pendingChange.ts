/**
 * The roster changes that are on the ledger but not yet active. Only the oldest of them can change the voters.
 * Since protocol version 6 an admission gives no vote, so admissions may follow it.
 *
 * @source docs/reference/protocol/transactions.md, "Roster changes"
 */
import {
  type Cbor,
  count,
  extensibleTuple,
  list,
  nullable,
  oneOf,
  shape,
  withOptionalFields,
} from "../../codec.ts";
import { SINCE } from "../../membership/contracts.ts";
import {
  cborRosterChange,
  type RosterChange,
  type RosterDelta,
  rosterChangeDecoder,
  withChange,
  withNewcomer,
} from "../../membership/rosterDelta.ts";
import { type Form, orNull } from "../../records/form.ts";
import { type Height, height } from "../../units.ts";

/** The number of heights between the block that contains a change and the first block to which it applies. */
export const ACTIVE_AFTER = 2;
/** The most roster changes that one block makes. Their entry in the membership history must fit in a sync response. */
export const MAX_CHANGES_PER_BLOCK = 16;

/** A roster change on the ledger, and the first height at which it applies. */
export type ScheduledChange = {
  readonly change: RosterChange;
  readonly activeAt: Height;
  /** Set for the admission of a voter that gets its vote by a later change. */
  readonly defersVote?: true;
};

/** The oldest change that is not yet active. */
export type PendingChange = ScheduledChange & {
  /** The admissions that were made after it, oldest first. Absent if there are none. */
  readonly following?: readonly ScheduledChange[];
};

/** The encoding of the changes that are not yet active. */
export const PENDING_CHANGE: Form<PendingChange | null> = orNull({
  write: cborPendingChange,
  read: (value) => readPendingChange(value, ACTIVE_AFTER * MAX_CHANGES_PER_BLOCK),
});

/** Lists every change that is not yet active, oldest first. */
export function scheduledChanges(pending: PendingChange | null): readonly ScheduledChange[] {
  if (pending === null) return [];
  const { following = [], ...oldest } = pending;
  return [oldest, ...following];
}

/** Returns the pending changes that the block at height `at` made. */
export function changesMadeAt(pending: PendingChange | null, at: Height): readonly RosterChange[] {
  return scheduledChanges(pending).flatMap(({ change, activeAt }) =>
    activeAt === at + ACTIVE_AFTER ? [change] : [],
  );
}

/** Returns the changes that are still not active at height `at`. */
export function pendingAt(pending: PendingChange | null, at: Height): PendingChange | null {
  return pendingOf(scheduledChanges(pending).filter(({ activeAt }) => activeAt > at));
}

/** Returns true if a change is an admission that need not wait for other changes. */
export function isJointAdmission({ kind }: RosterChange, protocolVersion: number): boolean {
  return kind === "admit" && protocolVersion >= SINCE.jointAdmissions;
}

/** Returns true if the block at height `at` cannot make a change because of those that are pending. */
export function mustWait(
  pending: PendingChange | null,
  change: RosterChange,
  at: Height,
  protocolVersion: number,
): boolean {
  return isJointAdmission(change, protocolVersion)
    ? changesMadeAt(pending, at).length >= MAX_CHANGES_PER_BLOCK
    : pending !== null;
}

/** Adds a change that the block at height `at` makes. */
export function withScheduled(
  pending: PendingChange | null,
  change: RosterChange,
  at: Height,
  protocolVersion: number,
): PendingChange {
  const defersVote = isJointAdmission(change, protocolVersion) && "isVoter" in change && change.isVoter;
  const added = { change, activeAt: height(at + ACTIVE_AFTER), ...(defersVote && { defersVote }) };
  return pending === null ? added : { ...pending, following: [...(pending.following ?? []), added] };
}

/** Applies scheduled changes to a roster, in order. */
export function rosterAfter(roster: RosterDelta, changes: readonly ScheduledChange[]): RosterDelta {
  return changes.reduce(
    (delta, { change, defersVote }) =>
      defersVote && change.kind === "admit"
        ? withNewcomer(delta, change.enrolment)
        : withChange(delta, change),
    roster,
  );
}

function pendingOf([oldest, ...following]: readonly ScheduledChange[]): PendingChange | null {
  return oldest === undefined ? null : { ...oldest, ...(following.length > 0 && { following }) };
}

function cborPendingChange({ change, activeAt, defersVote, following }: PendingChange): Cbor {
  return withOptionalFields(
    [cborRosterChange(change), activeAt],
    defersVote ?? null,
    following?.map(cborPendingChange) ?? null,
  );
}

function readPendingChange(value: unknown, maxFollowing: number): PendingChange {
  const [change, activeAt, defersVote, following] = extensibleTuple(
    2,
    rosterChangeDecoder,
    count(),
    nullable(oneOf([true])),
    nullable(list((one) => readPendingChange(one, 0), maxFollowing)),
  )(value);
  if (following?.length === 0) throw shape("an admission", following);
  return {
    change,
    activeAt: height(activeAt),
    ...(defersVote && { defersVote }),
    ...(following && { following }),
  };
}
