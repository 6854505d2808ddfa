/** Tells a gateway that its membership has ended from one that has not begun. */

import type { MemberId } from "../../membership/address.ts";
import { rosterWithPendingChange } from "./context.ts";
import type { LedgerState } from "./state.ts";

/**
 * Returns true if a block has removed a member's key. The removal need not be active yet, because the neighbours may
 * disconnect the gateway before it has that later block.
 */
export function hasMovedOut(state: LedgerState, member: MemberId): boolean {
  return rosterWithPendingChange(state).removed.includes(member);
}
