/** Tells a gateway that its membership has ended from one that has not begun. */

import type { MemberId } from "../../membership/address.ts";
import { type LedgerContext, rosterWithPendingChange } from "./context.ts";
import type { LedgerState } from "./state.ts";

/**
 * Returns true if a block has removed a member's key. The removal need not be active yet, because the neighbours may
 * disconnect the gateway before it has that later block.
 */
export function hasMovedOut(state: LedgerState, member: MemberId): boolean {
  return rosterWithPendingChange(state).removed.includes(member);
}

/** Returns true if a member's removal is active from the next block on, so that its gateway gets no further block. */
export function isFormerMember(
  { next, state }: Readonly<{ next: LedgerContext; state: LedgerState }>,
  member: MemberId,
): boolean {
  return !next.roster.byId.has(member) && hasMovedOut(state, member);
}
