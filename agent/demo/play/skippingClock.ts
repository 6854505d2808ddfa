/**
 * The clock of the playable street. It can skip ahead and stand still, so that the time that the computer needs for
 * the gateways' work does not count against their deadlines. Only the gateways in the demo's own process receive it.
 */

import { after, monotonicMs } from "../../base/timers.ts";
import { unixMs } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";

/** A skip leaves timers up to this length their duration, so that it makes no request or consensus round time out. */
const SHORT_MS = 15_000;

type Timer = { dueMs: number; cancel: () => void; readonly isShort: boolean; readonly callback: () => void };

/** The members of `Clock` are arrow functions, because callers pass them on without their object. */
export class SkippingClock implements Clock {
  readonly #timers = new Set<Timer>();
  readonly #startMs: number;
  /** The street's time minus the real monotonic time, for as long as the clock runs. */
  #offsetMs: number;
  #untilMs = Number.POSITIVE_INFINITY;

  constructor(startMs: number) {
    this.#startMs = startMs;
    this.#offsetMs = startMs - monotonicMs();
  }

  readonly nowMs = () => unixMs(Math.floor(Math.min(monotonicMs() + this.#offsetMs, this.#untilMs)));
  readonly monotonicMs = () => this.nowMs() - this.#startMs;
  readonly trust = () => "synchronised" as const;

  readonly after = (delayMs: number, callback: () => void) => {
    const dueMs = this.nowMs() + Math.ceil(delayMs);
    const timer: Timer = { dueMs, cancel: () => {}, isShort: delayMs <= SHORT_MS, callback };
    this.#timers.add(timer);
    this.#schedule(timer);
    return () => {
      this.#timers.delete(timer);
      timer.cancel();
    };
  };

  get isStanding(): boolean {
    return this.nowMs() >= this.#untilMs;
  }

  /** Lets the clock run at real speed, and stand still from `untilMs` on. */
  runUntil(untilMs: number): void {
    this.#set(this.nowMs(), untilMs);
  }

  /** Lets time pass at once for all timers, including the short ones. */
  pass(durationMs: number): void {
    this.#set(this.nowMs() + Math.floor(durationMs), this.#untilMs);
  }

  /** Advances the wall clock and the monotonic clock together. A time that has passed is ignored. */
  skipTo(toMs: number): void {
    const nowMs = this.nowMs();
    if (toMs <= nowMs) return;

    for (const timer of this.#timers) if (timer.isShort) timer.dueMs += toMs - nowMs;
    this.#set(toMs, this.#untilMs);
  }

  #set(nowMs: number, untilMs: number): void {
    this.#offsetMs = nowMs - monotonicMs();
    this.#untilMs = Math.max(nowMs, untilMs);
    for (const timer of this.#timers) this.#schedule(timer);
  }

  #schedule(timer: Timer): void {
    timer.cancel();
    if (timer.dueMs > this.#untilMs) return;

    timer.cancel = after(Math.max(0, timer.dueMs - this.nowMs()), () => {
      if (this.nowMs() < timer.dueMs) return this.#schedule(timer);
      if (this.#timers.delete(timer)) timer.callback();
    });
  }
}
