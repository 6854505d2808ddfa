/**
 * Names the two gateways that keep the blocks for a street's bills. Each gateway derives them from the state, and no
 * rule of the ledger depends on them.
 *
 * @source docs/concepts/data-retention.md, "The treasurer and the deputy"
 */

import type { MemberId } from "../../membership/address.ts";
import { enrolledMember } from "../../membership/enrolment.ts";
import { contextAt, type LedgerContext } from "../state/context.ts";
import type { LedgerState } from "../state/state.ts";

/** Returns the treasurer's deputy, or null if there is no treasurer or no other voter. */
export function deputyOf(context: LedgerContext, state: LedgerState): MemberId | null {
  const treasurer = state.treasurer?.gateway;
  if (treasurer === undefined) return null;
  return billingKeepers(context, state).find((id) => id !== treasurer) ?? null;
}

/** Returns the deputy for the treasurer, the treasurer for the deputy, and null for any other member. */
export function otherBillingKeeper(
  context: LedgerContext,
  state: LedgerState,
  member: MemberId,
): MemberId | null {
  const treasurer = state.treasurer?.gateway ?? null;
  const deputy = deputyOf(context, state);
  if (member === treasurer) return deputy;
  return member === deputy ? treasurer : null;
}

/**
 * Returns the treasurer and the deputy, or the first two voters while no treasurer is on the roster. Founders come
 * first, because they have seen every block anyway. A gateway that stays offline loses its vote, and with it this task.
 */
export function billingKeepers(context: LedgerContext, state: LedgerState): readonly MemberId[] {
  // A site has no treasurer, and its policy already names what its bills need.
  if (state.treasurer === undefined && (state.roster.points ?? []).length > 0) return [];

  const { members } = contextAt(context, state, state.height).roster;
  const voters = members.filter(({ isVoter }) => isVoter).map(({ id }) => id);
  const founders = context.genesis.members.map(({ body }) => enrolledMember(body));
  // The ledger still names a treasurer's key that has moved out or has been replaced.
  const named = members.map(({ id }) => id).filter((id) => id === state.treasurer?.gateway);
  return [...new Set([...named, ...founders.filter((id) => voters.includes(id)), ...voters])].slice(0, 2);
}
