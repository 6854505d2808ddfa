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

/**
 * Returns the treasurer's deputy, or null if there is no treasurer or no other voter. Founders come first, because
 * they have seen every block anyway. A gateway that stays offline loses its vote, and with it this task.
 */
export function deputyOf(context: LedgerContext, state: LedgerState): MemberId | null {
  const treasurer = state.treasurer?.gateway;
  if (treasurer === undefined) return null;

  const { members } = contextAt(context, state, state.height).roster;
  const voters = members.filter(({ id, isVoter }) => isVoter && id !== treasurer).map(({ id }) => id);
  const founders = context.genesis.members.map(({ body }) => enrolledMember(body));
  return founders.find((id) => voters.includes(id)) ?? voters[0] ?? null;
}

/** Returns true if the state makes this member the treasurer or the deputy. */
export function isBillingKeeper(context: LedgerContext, state: LedgerState, member: MemberId): boolean {
  return state.treasurer?.gateway === member || deputyOf(context, state) === member;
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
