/**
 * Decides which of its old blocks a gateway serves to a member. Some gateways keep blocks for bills long after the
 * street's retention, and a home that joins later must not get its neighbours' earlier readings from them.
 *
 * @source docs/reference/protocol/sync.md, "Blocks beyond the retention"
 */

import { readHeader } from "../../core/ledger/blocks/header.ts";
import { billingKeepers } from "../../core/ledger/chain/billingKeepers.ts";
import { isExpired, type Retention } from "../../core/ledger/chain/retention.ts";
import { snapshotAbove } from "../../core/ledger/chain/snapshotPlan.ts";
import {
  keysOf,
  openStreetHistory,
  withRosterHistoryEntry,
} from "../../core/ledger/reports/streetHistory.ts";
import { genesisState, type LedgerContext } from "../../core/ledger/state/context.ts";
import { isInForce } from "../../core/ledger/state/protocolVersion.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import { type Height, height } from "../../core/units.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { changesBetween } from "../ledger/storedRosterHistory.ts";

/** The sources of {@link isServedTo}. */
export type ServedPastSources = Pick<Retention, "agePerBlock"> & {
  readonly context: LedgerContext;
  readonly ledger: Pick<LedgerService, "state" | "next">;
  readonly store: Pick<LedgerStore, "block" | "changeAbove">;
};

/** Returns true if the requester may have the block and the snapshot at a height, and so all later ones. */
export type IsServed = (at: Height) => Promise<boolean>;

/**
 * Returns true if a peer may have the block and the snapshot at a height.
 *
 * @throws StoreError
 */
export async function isServedTo(sources: ServedPastSources, peerId: string, at: Height): Promise<boolean> {
  const { context, ledger } = sources;
  const { state, next } = ledger;
  // A ledger that cannot name a treasurer does not show which home needs the blocks for bills.
  if (!isInForce("treasurer", context.genesis, state) || !(await isBeyondRetention(sources, at))) return true;

  const member = next.roster.members.find((one) => one.peerId === peerId);
  if (member === undefined) return false;
  if (billingKeepers(context, state).includes(member.id)) return true;

  // A home can verify its first blocks only from the snapshot before its admission.
  return snapshotAbove(at) >= (await admissionOf(sources, member));
}

/** Returns true if pruning to the street's retention would have deleted the block. It deletes whole runs. */
async function isBeyondRetention(sources: ServedPastSources, at: Height): Promise<boolean> {
  const { context, store, ledger, agePerBlock } = sources;
  const { state } = ledger;
  const last = snapshotAbove(at);
  if (last >= state.height) return false;

  // Below the base, a run can end early.
  const stored = (await store.block(last)) ?? (await store.block(at));
  if (stored === null) return false;
  const read = readHeader(stored.block);
  if (read.kind !== "accept") return true;

  // Neither this gateway's clock nor the days that it keeps for bills may decide what another home gets.
  const retention = { context, ...(agePerBlock !== undefined && { agePerBlock }) };
  return isExpired(read.value.header, state, context.genesis.intervalMs, retention, null);
}

/**
 * Returns the height of the block that admitted a household's first key. Returns 0 for a founder, and for a home that
 * is older than the stored membership history.
 */
async function admissionOf(
  { context, store, ledger }: ServedPastSources,
  { id, name }: RosterMember,
): Promise<number> {
  let history = openStreetHistory(context.genesis, genesisState(context), context.epochs);
  const admittedAt = new Map<MemberId, Height>();
  for await (const change of changesBetween(store, height(0), ledger.state.height)) {
    const before = history.households;
    history = withRosterHistoryEntry(history, change.entry);
    for (const key of history.households.keys()) if (!before.has(key)) admittedAt.set(key, change.height);
  }

  const keys = [id, ...keysOf(history, id), ...keysOf(history, name)];
  return Math.min(...keys.map((key) => admittedAt.get(key) ?? 0));
}
