/**
 * Decides when the demo ends a quarter hour by itself. It does so only while a browser shows the street. Otherwise it
 * would be night before the visitor has opened the link, and a review of prices would be outdated while it is read.
 */

/** The time for which a settled quarter hour stays on the screen. */
const PACE_MS = 12_000;
/** The result of a button also has a sentence to read. */
const PACE_AFTER_BUTTON_MS = 25_000;
/** A browser that shows the street says so every second. */
const WATCHED_FOR_MS = 3_000;

/** All times are on the real monotonic clock. */
export class Pace {
  isPaused = false;
  #watchedAtMs = Number.NEGATIVE_INFINITY;
  #dueMs = 0;

  /** Notes that a browser shows the street. A visitor who arrives or returns gets a whole wait. */
  watch(nowMs: number): void {
    if (this.leftMs(nowMs) === null) this.restart(nowMs);
    this.#watchedAtMs = nowMs;
  }

  restart(nowMs: number, isAfterButton = false): void {
    this.#dueMs = nowMs + (isAfterButton ? PACE_AFTER_BUTTON_MS : PACE_MS);
  }

  /** Returns the time until the quarter hour ends, or null while the demo waits. */
  leftMs(nowMs: number): number | null {
    if (this.isPaused || nowMs - this.#watchedAtMs > WATCHED_FOR_MS) return null;
    return Math.max(0, this.#dueMs - nowMs);
  }
}
