/**
 * Limits the invalid tokens from each client. There is no limit for all clients together or for a login, because a
 * stranger could use either to lock everybody out.
 */
import { LruCache } from "../../base/lruCache.ts";

export const MAX_FAILURES = 10;
export const FAILURE_PERIOD_MS = 60_000;
/** Bounds the memory. A client that is forgotten early still has 256 bits to guess. */
const MAX_CLIENTS = 10_000;

/** Counts the failures of each client in the period that its first failure began. */
export class FailedAttempts {
  readonly #periods = new LruCache<string, { count: number; readonly endMs: number }>(MAX_CLIENTS);

  /** Returns the seconds for which the client is locked out, or 0. */
  lockedSeconds(client: string, nowMs: number): number {
    const period = this.#periodOf(client, nowMs);
    return period.count < MAX_FAILURES ? 0 : Math.ceil((period.endMs - nowMs) / 1_000);
  }

  count(client: string, nowMs: number): void {
    const period = this.#periodOf(client, nowMs);
    period.count += 1;
    this.#periods.set(client, period);
  }

  #periodOf(client: string, nowMs: number): { count: number; readonly endMs: number } {
    const period = this.#periods.get(client);
    // A clock that was set back must not prolong the lockout.
    const isCurrent =
      period !== undefined && nowMs < period.endMs && nowMs >= period.endMs - FAILURE_PERIOD_MS;
    return isCurrent ? period : { count: 0, endMs: nowMs + FAILURE_PERIOD_MS };
  }
}
