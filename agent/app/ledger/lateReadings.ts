/**
 * Decides when a search for a late reading can stop. A snapshot shows whether the ledger is still waiting for
 * one.
 */

import type { Period } from "../../core/ledger/reports/statement.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { MemberId } from "../../core/membership/address.ts";

/** Returns true if no later block can contain a reading from these keys for the period. */
export function isFinal(
  { nextInterval, members }: LedgerState,
  keys: Iterable<MemberId>,
  { from, to }: Period,
): boolean {
  const gaps = [...keys].flatMap((key) => members.get(key)?.coverage.gaps ?? []);
  return to <= nextInterval && !gaps.some((gap) => gap.from < to && from <= gap.to);
}
