/** Recognises the ledger of a street that a founder has created alone. */

import { gatewaysOf } from "../../core/membership/roster.ts";
import type { LedgerService } from "./ledger.ts";

/** Returns true if a ledger names only one gateway, and no change of that is pending. */
export function knowsNoNeighbour({ next, state }: Pick<LedgerService, "next" | "state">): boolean {
  return state.pendingChange === null && gatewaysOf(next.roster).length === 1;
}
