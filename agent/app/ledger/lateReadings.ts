/**
 * Decides when a search for a late reading can stop. A snapshot shows whether the ledger is still waiting for
 * one.
 */
import { isSnapshotHeight } from "../../core/ledger/chain/snapshotPlan.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import { type LedgerState, readState } from "../../core/ledger/state/state.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { Height } from "../../core/units.ts";
import { nullForOlderAgent } from "./blocks.ts";
import type { LedgerSource } from "./source.ts";

/** Returns the state after a block without verifying it, or null if the source does not keep that state. */
export async function unverifiedState({ history }: LedgerSource, at: Height): Promise<LedgerState | null> {
  const encoded = await history.stateAfter(at).catch(nullForOlderAgent);
  const read = encoded === null ? null : readState(encoded);
  return read?.kind === "accept" ? read.value : null;
}

/** Works like {@link unverifiedState}, but queries the source only at the height of a snapshot. */
export async function snapshotAt(source: LedgerSource, at: Height): Promise<LedgerState | null> {
  return isSnapshotHeight(at) ? unverifiedState(source, at) : null;
}

/** Returns true if no later block can contain a reading from these keys for the period. */
export function isFinal(
  { nextInterval, members }: LedgerState,
  keys: Iterable<MemberId>,
  { from, to }: Period,
): boolean {
  const gaps = [...keys].flatMap((key) => members.get(key)?.coverage.gaps ?? []);
  return to <= nextInterval && !gaps.some((gap) => gap.from < to && from <= gap.to);
}
