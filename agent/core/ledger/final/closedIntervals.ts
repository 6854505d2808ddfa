/**
 * What the final settlement remembers of closed intervals: the terms under which each was settled, and the late
 * energy that has been placed in it since. The timely readings stay in their blocks, and are read when needed.
 */

import { NO_MONEY } from "../../market/accounts.ts";
import type { ComplianceEntry } from "../../market/compliance.ts";
import type { MemberPosition } from "../../market/position.ts";
import type { FuelAmounts } from "../../market/provenance.ts";
import type { MemberId } from "../../membership/address.ts";
import { enrolledMember } from "../../membership/enrolment.ts";
import type { Policy } from "../../membership/policy.ts";
import type { RosterMember } from "../../membership/roster.ts";
import type { Height, IntervalIndex, Wh } from "../../units.ts";
import type { Block } from "../blocks/block.ts";
import type { SettledInterval } from "../settlement/settledInterval.ts";
import type { LedgerContext } from "../state/context.ts";
import { policyInForce } from "../state/policyInForce.ts";
import type { LedgerState } from "../state/state.ts";

/** Late energy that is added to a member's position in one interval, under the key that the member had then. */
export type LatePosition = MemberPosition & {
  /** The block that brought it. */
  readonly height: Height;
  readonly fuels: FuelAmounts;
  readonly isTraded: boolean;
  /** True if it includes a share of an unread generator's energy. */
  readonly hasArrears?: boolean;
  /** True if the member had reached its credit limit when its reading arrived. */
  readonly isIneligible: boolean;
  /** The generation that never passed the home's grid meter, or null if the interval was not measured. */
  readonly keptWh: Wh | null;
};

/** The context and the state with which a block began. The state has no members' totals and no balances. */
export type Terms = { readonly context: LedgerContext; readonly state: LedgerState };

export type ClosedInterval = Terms & {
  /** The kinds of curtailment order that bound the interval. */
  readonly curtailed: ReadonlySet<ComplianceEntry["kind"]>;
  readonly late: LatePosition[];
};

/** The closed intervals from `first` on, without a hole. */
export type ClosedIntervals = {
  readonly first: IntervalIndex;
  /** Late energy that was booked before this interval has kept the ledger's correction, so it never trades. */
  readonly since: number;
  readonly intervals: ClosedInterval[];
  /** The key that each new key replaced. */
  readonly formerKeys: Map<MemberId, MemberId>;
};

/** A closed interval whose record the caller must read from its block. */
export type WantedInterval = { readonly height: Height; readonly interval: IntervalIndex };

/**
 * A computation that pauses between its steps, so that the caller can read blocks and do other work. The caller
 * resumes it with the interval that it yielded, or with null if it yielded null.
 */
export type Steps<Result> = Generator<WantedInterval | null, Result, SettledInterval | null>;

const NOT_CURTAILED: ClosedInterval["curtailed"] = new Set();
const NO_MEMBERS: LedgerState["members"] = new Map();
const NO_ABSENCES: LedgerState["absences"] = new Map();

/** Starts to remember the intervals that follow a state. */
export function openClosedIntervals({ nextInterval }: LedgerState, since = 0): ClosedIntervals {
  return { first: nextInterval, since, intervals: [], formerKeys: new Map() };
}

/** Adds the intervals of the next block. `begun` is the result of `beginBlock` for it. */
export function addClosedIntervals(closed: ClosedIntervals, begun: Terms, { body }: Block): void {
  // These parts differ in every block, so keeping them would take megabytes for each day.
  const state = { ...begun.state, members: NO_MEMBERS, money: NO_MONEY, absences: NO_ABSENCES };

  // The caller may derive a new context for each block, and one for 60 homes takes about 100 kB.
  const last = closed.intervals.at(-1);
  const isSame = last?.state.roster === state.roster && last.context.epoch === begun.context.epoch;
  const context = isSame ? last.context : begun.context;

  for (const { compliance } of body.intervals) {
    const curtailed = compliance.length === 0 ? NOT_CURTAILED : new Set(compliance.map(({ kind }) => kind));
    closed.intervals.push({ context, state, curtailed, late: [] });
  }

  const change = state.pendingChange?.change;
  if (change?.kind === "rekey") closed.formerKeys.set(enrolledMember(change.enrolment.body), change.member);
}

/** Returns a closed interval, or undefined if it is older than the first that is remembered. */
export function closedAt({ first, intervals }: ClosedIntervals, at: number): ClosedInterval | undefined {
  return intervals[at - first];
}

/** Returns the state that an interval's market started from, and the policy in force. */
export function termsAt(
  { context, state }: Terms,
  at: IntervalIndex,
): Terms & { readonly policy: Policy | null } {
  return {
    context,
    state: { ...state, nextInterval: at },
    policy: policyInForce(context.genesis, state, at),
  };
}

/** Returns a household as it was enrolled in an interval, or undefined if it was no member. */
export function enrolledIn(
  { formerKeys }: ClosedIntervals,
  { context }: Terms,
  key: MemberId,
): RosterMember | undefined {
  // A key is never enrolled twice, so the chain of keys ends.
  for (let id: MemberId | undefined = key; id !== undefined; id = formerKeys.get(id)) {
    const member = context.roster.byId.get(id);
    if (member !== undefined) return member;
  }
  return undefined;
}

/** Returns an interval as its block records it. */
export function* recordedInterval({ state }: Terms, interval: IntervalIndex): Steps<SettledInterval> {
  const recorded = yield { height: state.height, interval };
  if (recorded?.interval !== interval) throw new RangeError(`interval ${interval} was not supplied`);
  return recorded;
}
