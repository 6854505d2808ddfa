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
  readonly clock: Pick<Clock, "nowMs" | "trust">;
  /** Returns true while the gateway keeps a registered community's accounts. */
  readonly keepsCommunity?: () => boolean;
};

/** Returns the present interval if the gateway may prune by the clock, and otherwise null. */
export function pruningTime(modules: PruningTimeModules, head: LedgerState): IntervalIndex | null {
  const { context, clock } = modules;
  if (clock.trust() === "unsynchronised" || keepsAccounts(modules, head)) return null;
  return intervalAt(clock.nowMs(), context.genesis.intervalMs);
}

/** Bills need the blocks until a home that stays has taken the accounts over, however long the ledger stands still. */
function keepsAccounts(
  { enrolled, leastKeptDays, keepsCommunity }: PruningTimeModules,
  head: LedgerState,
): boolean {
  const treasurer = head.treasurer?.gateway;
  const readsSite = head.roster.points?.some(({ gateway }) => gateway === enrolled.id);
  if (treasurer === enrolled.id || readsSite || keepsCommunity?.()) return true;

  const isHandedOver = treasurer !== undefined && !hasMovedOut(head, treasurer);
  return !isHandedOver && (leastKeptDays?.() ?? 0) > 0;
}
