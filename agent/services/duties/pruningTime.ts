/**
 * Decides whether a gateway may measure the age of its blocks by the clock. One that receives no further blocks would
 * otherwise keep them for ever.
 *
 * @source docs/concepts/data-retention.md, "The age of a block"
 */

import type { Retention } from "../../core/ledger/chain/retention.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { hasMovedOut } from "../../core/ledger/state/movedOut.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import { intervalAt } from "../../core/metering/interval.ts";
import type { IntervalIndex } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";

/** The dependencies of {@link pruningTime}. `leastKeptDays` says what the gateway's own files ask for. */
export type PruningTimeModules = Pick<Retention, "leastKeptDays"> & {
  readonly context: Pick<LedgerContext, "genesis">;
  readonly enrolled: Pick<RosterMember, "id">;
  /** `jump` returns the jump for which the clock awaits a confirmation, or null. */
  readonly clock: Pick<Clock, "nowMs" | "trust"> & { jump?(): object | null };
  /** Returns true while the gateway keeps a registered community's accounts. */
  readonly keepsCommunity?: () => boolean;
};

/**
 * Returns the present interval if the gateway may prune by the clock, and otherwise null.
 *
 * @param awaitsSuccessors true for a former treasurer or deputy whose blocks the street may lack
 */
export function pruningTime(
  modules: PruningTimeModules,
  head: LedgerState,
  awaitsSuccessors: boolean,
): IntervalIndex | null {
  const { context, clock, enrolled, keepsCommunity } = modules;
  const readsSite = head.roster.points?.some(({ gateway }) => gateway === enrolled.id);
  if (readsSite || keepsCommunity?.()) return null;

  // A member's bills need the blocks, however long the ledger stands still.
  const hasLeft = hasMovedOut(head, enrolled.id);
  const hasAccounts = keepsStreetAccounts(modules, head);
  if (hasAccounts && !hasLeft) return null;

  // A jump needs no confirmation where a wrong date deletes only what the street no longer needs from this gateway.
  const acceptsJump = hasLeft && !hasAccounts && !awaitsSuccessors;
  if (clock.trust() === "unsynchronised" && !(acceptsJump && clock.jump?.())) return null;
  return intervalAt(clock.nowMs(), context.genesis.intervalMs);
}

/** Returns true until a home that stays has taken the accounts over. */
function keepsStreetAccounts({ enrolled, leastKeptDays }: PruningTimeModules, head: LedgerState): boolean {
  const treasurer = head.treasurer?.gateway;
  const isHandedOver = treasurer !== undefined && !hasMovedOut(head, treasurer);
  return treasurer === enrolled.id || (!isHandedOver && (leastKeptDays?.() ?? 0) > 0);
}
