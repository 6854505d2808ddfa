/**
 * Keeps a gap open after the clock has stepped back, until the gap's energy fits into it.
 *
 * Such a gap has lasted longer than its intervals say, but the ledger pays for export only up to the connection's
 * rating in each interval. Each further interval in which less than that flows makes room for a part of the excess.
 *
 * @source docs/reference/clock.md, "A clock that was wrong"
 */
import type { RosterMember } from "../membership/roster.ts";
import { HOUR_MS, type IntervalIndex, wh } from "../units.ts";
import { energyOf, hasFallen, meterPeriodsOf } from "./energy.ts";
import type { WatchTerms } from "./observations.ts";
import type { CountedBoundary } from "./periodicCounters.ts";
import type { Measured } from "./reading.ts";

/** A gateway follows no longer step, so a greater excess has another cause. */
const LONGEST_STEP_MS = 16 * HOUR_MS;
/** Above this share of the rating, a longer gap makes hardly any room. */
const FULL_LOAD_PERCENT = 95n;

/** A measured interval after a step of the clock. */
export type AfterStep = {
  readonly interval: IntervalIndex;
  readonly content: Measured;
  /** True if the step lies between the interval's own two samples. */
  readonly hasStep: boolean;
};

/**
 * Returns true if an interval must become part of the gap before it, instead of being stated.
 *
 * @param stated the boundary at which the member's last reading ends
 */
export function mustJoinGap(
  { interval, content, hasStep }: AfterStep,
  stated: CountedBoundary,
  member: RosterMember,
  { ratedWh, intervalMs }: Pick<WatchTerms, "ratedWh" | "intervalMs">,
): boolean {
  if (hasStep && content.position > ratedWh) return true;

  const meters = content.meters.map(({ start }, meter) => ({
    start: stated.registers[meter] ?? start,
    end: start,
  }));
  if (meters.some(hasFallen) || interval <= stated.boundary) return false;

  const { generated, consumed } = energyOf(meterPeriodsOf(member, { meters }), wh(0n), true);
  const excessWh = generated - consumed - ratedWh * BigInt(interval - stated.boundary);
  const isExplained = excessWh <= ratedWh * BigInt(Math.ceil(LONGEST_STEP_MS / intervalMs));
  return excessWh > 0n && isExplained && 100n * content.position < FULL_LOAD_PERCENT * ratedWh;
}
