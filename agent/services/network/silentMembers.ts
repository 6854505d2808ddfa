/**
 * Finds the members whose reading is missing shortly before an interval is settled, so that they can be asked
 * for it directly.
 */
import { graceMs } from "../../core/consensus/timing.ts";
import { contextOfNext, type LedgerContext } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { signerFor } from "../../core/membership/roster.ts";
import type { IntervalIndex, UnixMs } from "../../core/units.ts";
import { cutOffMs } from "../consensus/buildProposal.ts";
import type { ReadingPool } from "../pools/readingPool.ts";

/** The members whose readings for one interval are currently missing. */
export type SilentMembers = {
  readonly interval: IntervalIndex;
  /** The gateways to ask. Empty before the middle of the grace period and after its end. */
  readonly peerIds: readonly string[];
  /** The time until they should be asked, or null once the grace period is over. */
  readonly inMs: number | null;
};

/** Returns which gateways to ask for a reading of the oldest unsettled interval, and when. */
export function silentMembers(
  context: LedgerContext,
  state: LedgerState,
  pool: ReadingPool,
  nowMs: UnixMs,
): SilentMembers {
  const interval = state.nextInterval;
  const endMs = cutOffMs(context, state);
  const askMs = endMs - Math.floor(graceMs(context.genesis.intervalMs) / 2);
  if (nowMs < askMs) return { interval, peerIds: [], inMs: askMs - nowMs };
  if (nowMs >= endMs) return { interval, peerIds: [], inMs: null };
  const held = pool.held().find((readings) => readings.interval === interval)?.members;
  const next = contextOfNext(context, state);
  const silent = next.roster.members.filter(({ id }) => held?.has(id) !== true);
  return { interval, peerIds: [...peerIdsOf(next, new Set(silent.map(({ id }) => id)), new Set())], inMs: 0 };
}

/** Returns the peer IDs of the gateways that sign for `members`, or `otherwise` if `members` is empty. */
export function peerIdsOf(
  { roster }: LedgerContext,
  members: ReadonlySet<string>,
  otherwise: ReadonlySet<string>,
): ReadonlySet<string> {
  if (members.size === 0) return otherwise;
  const signers = new Set([...members].map((id) => signerFor(roster, id as MemberId)));
  return new Set(roster.members.filter(({ id }) => signers.has(id)).map(({ peerId }) => peerId));
}
