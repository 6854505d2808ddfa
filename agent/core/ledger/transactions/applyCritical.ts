/**
 * Applies the GridAdmin's choice of critical members, in a street without member voting.
 *
 * @source docs/reference/protocol/allocation.md, "Who names critical members"
 */

import { maxCriticalMembers, withNamedCritical } from "../../council/council.ts";
import { accept, reject, type Verdict } from "../../verdict.ts";
import type { LedgerContext } from "../state/context.ts";
import type { LedgerState } from "../state/state.ts";
import type { ContentOf } from "../state/transactionKinds.ts";

/** The reasons for which a `critical` transaction has no effect. */
export type CriticalRefusal =
  "CRITICAL_NEEDS_VOTE" | "CRITICAL_NO_CHANGE" | "CRITICAL_TOO_MANY" | "ROSTER_UNKNOWN_MEMBER";

/**
 * Gives a member the critical status or ends it. The limit is the same as for a member vote.
 *
 * @param context with the roster of the block
 */
export function applyCritical(
  { roster }: LedgerContext,
  state: LedgerState,
  { member, isCritical }: ContentOf<"critical">,
): Verdict<LedgerState, CriticalRefusal> {
  if (state.council !== null) return reject("CRITICAL_NEEDS_VOTE");
  if (!roster.byId.has(member)) return reject("ROSTER_UNKNOWN_MEMBER", member);
  const named = state.namedCritical ?? [];
  if (named.includes(member) === isCritical) return reject("CRITICAL_NO_CHANGE");
  const most = maxCriticalMembers(roster.members.length);
  if (isCritical && named.length >= most)
    return reject("CRITICAL_TOO_MANY", `at most ${most} of ${roster.members.length} households`);
  const others = named.filter((id) => id !== member);
  return accept(withNamedCritical(state, isCritical ? [...others, member] : others));
}
