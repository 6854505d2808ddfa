/** Finds what keeps a gateway from giving any grant, or its notes from reaching the whole street. */

import { criticalOf } from "../../core/council/council.ts";
import { gridOf } from "../../core/grid/gridState.ts";
import { gridPeriodAt } from "../../core/grid/periods.ts";
import { satisfiesRestriction } from "../../core/grid/restriction.ts";
import { maySupply } from "../../core/ledger/settlement/recordHouseCover.ts";
import { policyInForce, sharingUnder } from "../../core/ledger/state/policyInForce.ts";
import { balanceOf } from "../../core/market/accounts.ts";
import { mayBuy } from "../../core/market/policy.ts";
import { UNDECLARED } from "../../core/market/provenance.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { type RosterMember, signerFor } from "../../core/membership/roster.ts";
import { intervalAt } from "../../core/metering/interval.ts";
import type { NoGrantReason } from "../../core/surplus/reasons.ts";
import type { IntervalIndex } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Transport } from "../../ports/transport.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { PeerPresence } from "../network/peerPresence.ts";

/** The dependencies of the functions in this file. */
export type BlockerModules = {
  readonly self: MemberId;
  readonly ledger: Pick<LedgerService, "next" | "state">;
  readonly clock: Pick<Clock, "nowMs" | "trust">;
  readonly peerPresence: Pick<PeerPresence, "peers">;
  readonly transport: Pick<Transport, "peers" | "surplusTopic">;
};

/** Returns the first reason outside the signal for which this gateway withholds every grant, or null. */
export function blockerOf({ self, ledger, clock, peerPresence }: BlockerModules): NoGrantReason | null {
  const { next, state } = ledger;
  const { roster, genesis } = next;
  if (!roster.byId.has(self)) return "not-admitted";
  const interval = intervalAt(clock.nowMs(), genesis.intervalMs);
  // Only an islanded street issues such orders, so this comes before the more general reason.
  const isCurtailed = state.orders.some(
    (order) =>
      order.kind === "consumption" && order.interval === interval && signerFor(roster, order.member) === self,
  );
  if (isCurtailed) return "curtailed";
  if (genesis.mode === "islanded") return "islanded";
  if (clock.trust() === "unsynchronised") return "clock-unset";
  // A site on its own, or with a witness, has no neighbour whose power could be unknown.
  const hasNeighbours = roster.members.some(
    ({ id, meters }) => meters.length > 0 && signerFor(roster, id) !== self,
  );
  if (hasNeighbours && !peerPresence.peers().some((peer) => peer.state === "connected"))
    return "no-neighbour";
  if (gridPeriodAt(gridOf(state).calls, interval) !== null) return "feed-in";
  return purchaseBlocker(self, ledger, interval);
}

/**
 * Returns the names of the connected gateways whose release does not forward notes, if they may be the only
 * way to some neighbours. The list is empty if every neighbour is connected directly, or if a gateway outside
 * the LAN forwards notes.
 */
export function notForwardedBy({ peerPresence, transport }: BlockerModules): readonly string[] {
  const peers = peerPresence.peers();
  if (!peers.some(({ state }) => state === "heard")) return [];
  const isSubscribed = (peerId: string) => transport.surplusTopic?.isSubscribed(peerId) === true;
  if (transport.peers().some(({ peerId, link }) => link?.isOnLan === false && isSubscribed(peerId)))
    return [];
  return peers
    .filter(({ state, member }) => state === "connected" && !isSubscribed(member.peerId))
    .map(({ member }) => member.name);
}

/** Returns the reason for which the home would pay the supplier's price for the neighbours' surplus. */
function purchaseBlocker(
  self: MemberId,
  { next: { roster, genesis }, state }: BlockerModules["ledger"],
  interval: IntervalIndex,
): NoGrantReason | null {
  const policy = policyInForce(genesis, state, interval);
  if (sharingUnder(genesis, state, policy) === "unregistered") return "unregistered";
  // The ledger checks the balance of each metering point, and never that of a gateway without meters.
  const hasMeters = (roster.byId.get(self)?.meters.length ?? 0) > 0;
  const hasCredit = mayBuy(policy, self, balanceOf(state.money, self));
  if (hasMeters && !hasCredit && !criticalOf(state).includes(self)) return "no-credit";
  const restriction = gridOf(state).conditions.find(({ member }) => member === self);
  if (restriction === undefined) return null;
  // A note does not state the source of a surplus, so every source must match.
  const sellers = roster.members.filter((member) => member.id !== self && maySupply(member));
  const matches = ({ area, meters }: RosterMember) => {
    const generators = meters.filter(({ role }) => role === "generation");
    return (generators.length > 0 ? generators : meters.slice(0, 1)).every(({ fuel }) =>
      satisfiesRestriction({ area, fuel: fuel ?? UNDECLARED }, restriction),
    );
  };
  return sellers.every(matches) ? null : "restricted";
}
