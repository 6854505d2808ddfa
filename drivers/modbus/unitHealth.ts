/**
 * Tracks which meters on a bus are defective. A meter that keeps failing delays the others by a timeout on
 * every read. So it is queried last and without retries, and its low-priority requests are rejected for an
 * increasing back-off period.
 */
import { backOff } from "../../agent/base/backOff.ts";
import type { DriverErrorCode } from "../driverError.ts";

/** When a meter counts as defective, and how long its back-off lasts. */
export type BackOffTuning = {
  /** The number of consecutive failed reads after which a meter counts as defective. */
  readonly restAfterFailures: number;
  /** The first back-off period. It doubles with every failure, up to `restMostMs`. */
  readonly restFirstMs: number;
  readonly restMostMs: number;
};

/** The failure history of one unit. */
export type UnitHealth = {
  readonly failures: number;
  /** The monotonic time until which low-priority requests are rejected. */
  readonly restsUntilMs: number;
};

/** The state of a meter that works or has not been queried yet. */
export const HEALTHY: UnitHealth = { failures: 0, restsUntilMs: 0 };

/**
 * The errors that count against a meter. An exception response shows that the meter is alive, and a lost port
 * is not the meter's fault.
 */
const FAILURES: readonly DriverErrorCode[] = [
  "DRIVER_TIMEOUT",
  "DRIVER_CRC",
  "DRIVER_WRONG_UNIT",
  "DRIVER_BAD_ANSWER",
];

/** Returns a unit's health after a read failed with `code` at the monotonic time `nowMs`. */
export function afterFailure(
  health: UnitHealth,
  code: DriverErrorCode,
  nowMs: number,
  tuning: BackOffTuning,
): UnitHealth {
  if (!FAILURES.includes(code)) return health;

  const failures = health.failures + 1;
  const doublings = failures - tuning.restAfterFailures;
  if (doublings < 0) return { failures, restsUntilMs: 0 };
  return { failures, restsUntilMs: nowMs + backOff(doublings, tuning.restFirstMs, tuning.restMostMs) };
}

/** Returns whether a unit has failed too many times in a row. */
export function isDefective(health: UnitHealth, tuning: BackOffTuning): boolean {
  return health.failures >= tuning.restAfterFailures;
}
