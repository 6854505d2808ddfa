/**
 * Applies a roster change. It becomes active two heights after its block, so that the voters of the next
 * height are always known while the current one is being decided. Only one change of the voters can be pending
 * at a time.
 *
 * @source docs/reference/protocol/transactions.md, "Roster changes"
 */

import { rosterOf } from "../../membership/roster.ts";
import { entitledToVote, type RosterChange } from "../../membership/rosterDelta.ts";
import { type RosterChangeRefusal, validateRosterChange } from "../../membership/validateRosterChange.ts";
import { accept, reject, type Verdict } from "../../verdict.ts";
import { type LedgerContext, rosterWithPendingChange } from "../state/context.ts";
import { changesMadeAt, isJointAdmission, mustWait, withScheduled } from "../state/pendingChange.ts";
import { protocolVersionInForce } from "../state/protocolVersion.ts";
import type { LedgerState } from "../state/state.ts";
import { reservedClaims } from "../state/successions.ts";
import { GRID_ADMIN, isMemberSigner, type TransactionSigner } from "../state/transaction.ts";
import { ABSENT_CERTIFICATES } from "./absences.ts";

/** The reasons for which a roster change has no effect. */
export type RosterEffectRefusal =
  RosterChangeRefusal | "ROSTER_NOT_ENTITLED" | "ROSTER_NOT_ABSENT" | "ROSTER_IN_FLIGHT";

export { ACTIVE_AFTER } from "../state/pendingChange.ts";

/**
 * Validates a roster change and adds it to the pending changes.
 *
 * @param context with the roster of the block
 * @param state the state at that block's height
 */
export function applyRosterChange(
  context: LedgerContext,
  state: LedgerState,
  signer: TransactionSigner,
  change: RosterChange,
): Verdict<LedgerState, RosterEffectRefusal> {
  const entitled = validateEntitlement(context, state, signer, change);
  if (entitled.kind !== "accept") return entitled;
  if (isChangeBlocked(context, state, change)) return reject("ROSTER_IN_FLIGHT");
  return scheduleRosterChange(context, state, change, reservedClaims(context.genesis, state));
}

/** Returns true if a change must wait for those that are pending. `state` must be at the block's height. */
export function isChangeBlocked(
  { genesis }: LedgerContext,
  state: LedgerState,
  change: RosterChange,
): boolean {
  return mustWait(state.pendingChange, change, state.height, protocolVersionInForce(genesis, state).edition);
}

/**
 * Validates a change that need not wait, and adds it to the pending changes.
 *
 * @param reserved the identifiers that no member may use
 */
export function scheduleRosterChange<State extends LedgerState>(
  context: LedgerContext,
  state: State,
  change: RosterChange,
  reserved: readonly string[],
): Verdict<State, RosterChangeRefusal> {
  const { genesis, epoch, voters } = context;
  const { edition } = protocolVersionInForce(genesis, state);
  const isJoint = isJointAdmission(change, edition);
  const delta = isJoint ? rosterWithPendingChange(state) : state.roster;
  const roster = isJoint ? rosterOf(genesis, delta, epoch) : context.roster;
  const validated = validateRosterChange(roster, delta, change, voters.verify, reserved, edition);
  return validated.kind === "accept" ? accept(withPendingChange(context, state, change)) : validated;
}

/** Adds a validated change that need not wait. `state` must be at the block's height. */
export function withPendingChange<State extends LedgerState>(
  { genesis }: LedgerContext,
  state: State,
  change: RosterChange,
): State {
  const { pendingChange, height, rosterChanges } = state;
  return {
    ...state,
    pendingChange: withScheduled(
      pendingChange,
      change,
      height,
      protocolVersionInForce(genesis, state).edition,
    ),
    rosterChanges: rosterChanges + (changesMadeAt(pendingChange, height).length === 0 ? 1 : 0),
  };
}

/**
 * Checks who may request a change. The GridAdmin decides on membership, voters may suspend an absent voter,
 * and a suspended or newly admitted voter may ask for its own vote.
 */
function validateEntitlement(
  { roster }: LedgerContext,
  state: LedgerState,
  signer: TransactionSigner,
  change: RosterChange,
): Verdict<RosterChange, "ROSTER_NOT_ENTITLED" | "ROSTER_NOT_ABSENT"> {
  switch (change.kind) {
    case "admit":
    case "revoke":
    case "rekey":
    case "points":
      return signer === GRID_ADMIN ? accept(change) : reject("ROSTER_NOT_ENTITLED");
    case "suspend":
      // The ledger itself counts the absences, so a voter cannot suspend a neighbour that is taking part.
      if (!isMemberSigner(signer) || roster.byId.get(signer)?.isVoter !== true)
        return reject("ROSTER_NOT_ENTITLED");
      return (state.absences.get(change.member) ?? 0) >= ABSENT_CERTIFICATES
        ? accept(change)
        : reject("ROSTER_NOT_ABSENT", change.member);
    case "reinstate": {
      const isOwnReturn = signer === change.member && entitledToVote(state.roster).includes(change.member);
      return signer === GRID_ADMIN || isOwnReturn ? accept(change) : reject("ROSTER_NOT_ENTITLED");
    }
    default:
      return change satisfies never;
  }
}
