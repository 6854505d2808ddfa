/** Defers metering until the ledger admits this gateway. */

import { contextAt } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { enrolledMember } from "../../core/membership/enrolment.ts";
import { height } from "../../core/units.ts";
import type { LedgerService } from "../ledger/ledger.ts";

/**
 * Calls `run` once, as soon as this gateway is a member at the next height.
 *
 * @param ahead a new home need only be a member this many heights above the head. That does not apply to a member's
 *   new key, which inherits its registers only when the old key leaves.
 * @returns a function that cancels the wait
 */
export function onceAdmitted(ledger: LedgerService, self: MemberId, run: () => void, ahead = 1): () => void {
  const isAdmitted = () => {
    const { next, state } = ledger;
    if (next.roster.byId.has(self)) return true;
    const { byId } = contextAt(next, state, height(state.height + ahead)).roster;
    const change = state.pendingChange?.change;
    return byId.has(self) && !(change?.kind === "rekey" && enrolledMember(change.enrolment.body) === self);
  };
  if (isAdmitted()) {
    run();
    return () => {};
  }
  const stop = ledger.onCommit(() => {
    if (!isAdmitted()) return;
    stop();
    run();
  });
  return stop;
}
