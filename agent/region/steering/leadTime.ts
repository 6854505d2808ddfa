/**
 * How long a policy or an instruction needs to reach a street through the region.
 *
 * @source docs/reference/region/steering.md, "Lead time"
 */
import { earliestStart } from "../../app/prices/planTariff.ts";
import { POLICY_LEAD_INTERVALS } from "../../core/ledger/transactions/applyPolicy.ts";
import type { IntervalIndex } from "../../core/units.ts";

/** A street uploads once in each interval. With intervals of seconds, the connection itself may take this long. */
const MIN_UPLOAD_WAIT_MS = 10_000;

/** Returns the first interval for which a street can take what is signed in the next few minutes. */
export function earliestInterval(nowMs: number, intervalMs: number): IntervalIndex {
  return earliestStart(0, nowMs + Math.max(intervalMs, MIN_UPLOAD_WAIT_MS), intervalMs);
}

/** Returns the time from which a street refuses what starts in this interval. Instructions have the same lead. */
export function expiryOf(start: number, intervalMs: number): number {
  return (start - POLICY_LEAD_INTERVALS) * intervalMs;
}
