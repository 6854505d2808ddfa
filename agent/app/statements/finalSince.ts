/**
 * Says for which times the final settlement counts in a report, and for which it is still incomplete. It does not count
 * in a time that an earlier release has billed, so that reports agree with those bills.
 *
 * @source docs/reference/bills.md, "The final settlement"
 */

import type { Bill } from "../../api/printed/bills.ts";
import { awaitedReadings } from "../../core/ledger/final/awaitedReadings.ts";
import type { FinalBlock } from "../../core/ledger/reports/difference.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";

/** Returns the time from which differences count. A report calls it only once it has met a difference. */
export type FinalSinceMs = () => Promise<number>;

/** For a gateway that has no bills. */
export const SINCE_THE_START: FinalSinceMs = async () => 0;

/** Returns the time from which differences count, given a household's bills. Each new bill records it. */
export function finalSinceMsOf(bills: readonly Bill[]): number {
  return Math.max(
    0,
    ...bills.map(({ finalSettlement, figures }) => finalSettlement?.sinceMs ?? figures.toMs),
  );
}

/** Returns a block without its differences if they do not count. */
export async function countedPart(
  block: FinalBlock,
  sinceMs: FinalSinceMs,
  intervalMs: number,
): Promise<FinalBlock> {
  const { header, body, final } = block;
  if (final === undefined) return block;
  const since = (await sinceMs()) / intervalMs;
  if (header.from >= since) return block;

  const differences = final.differences.filter(({ booked }) => booked >= since);
  const positions = final.positions.filter(({ booked }) => booked >= since);
  return { header, body, final: { ...final, differences, positions } };
}

/** Returns true if readings that the street still awaits can change the amounts of a period. */
export function isProvisional(
  state: LedgerState,
  { from, to }: { readonly from: number; readonly to: number },
  intervalMs: number,
): boolean {
  return awaitedReadings(state, intervalMs).some((span) => span.from < to && from <= span.to);
}
