/**
 * Decides whether a gateway that has moved out may measure the age of its blocks by the clock. It receives no further
 * blocks, so they would otherwise never expire.
 *
 * @source docs/concepts/data-retention.md, "After a move"
 */

import type { Retention } from "../../core/ledger/chain/retention.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { hasMovedOut } from "../../core/ledger/state/movedOut.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import { intervalAt } from "../../core/metering/interval.ts";
import type { IntervalIndex } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";

export type DepartureModules = Pick<Retention, "leastKeptDays"> & {
  readonly context: Pick<LedgerContext, "genesis">;
  readonly enrolled: Pick<RosterMember, "id">;
  readonly clock: Pick<Clock, "nowMs" | "trust">;
  /** Returns true while the gateway keeps a registered community's accounts. */
  readonly keepsCommunity?: () => boolean;
};

/** Returns the present interval if the gateway has moved out and may prune by the clock, and otherwise null. */
export function presentAfterMove(modules: DepartureModules, head: LedgerState): IntervalIndex | null {
  const { context, enrolled, clock } = modules;
  if (!hasMovedOut(head, enrolled.id) || clock.trust() === "unsynchronised") return null;
  return keepsAccounts(modules, head) ? null : intervalAt(clock.nowMs(), context.genesis.intervalMs);
}

/** Bills need the blocks until a home that stays has taken the accounts over. */
function keepsAccounts(
  { enrolled, leastKeptDays, keepsCommunity }: DepartureModules,
  head: LedgerState,
): boolean {
  const treasurer = head.treasurer?.gateway;
  if (treasurer === enrolled.id || keepsCommunity?.()) return true;

  const isHandedOver = treasurer !== undefined && !hasMovedOut(head, treasurer);
  return !isHandedOver && (leastKeptDays?.() ?? 0) > 0;
}
