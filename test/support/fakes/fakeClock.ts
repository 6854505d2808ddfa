/** A clock that stands still until a test moves it. */
import { type UnixMs, unixMs } from "../../../agent/core/units.ts";
import type { Cancel, Clock, ClockTrust } from "../../../agent/ports/clock.ts";

/** 2026-01-01T00:00:00Z, which begins a quarter of an hour, a day and a year. */
const START_MS = Date.UTC(2026, 0, 1);

type Wake = { readonly dueMs: number; readonly callback: () => void };

/** The wall clock and the monotonic clock move together, unless a test steps the wall clock. */
export class FakeClock implements Clock {
  #wallMs: number;
  #monotonicMs = 0;
  #trust: ClockTrust = "synchronised";
  /** The timers, with the next one last. Of timers that are due together, the one that was set first runs first. */
  readonly #wakes: Wake[] = [];
  readonly #held = new Set<Promise<unknown>>();

  constructor(startMs: number = START_MS) {
    this.#wallMs = startMs;
  }

  nowMs(): UnixMs {
    return unixMs(this.#wallMs);
  }

  monotonicMs(): number {
    return this.#monotonicMs;
  }

  trust(): ClockTrust {
    return this.#trust;
  }

  after(delayMs: number, callback: () => void): Cancel {
    if (!(delayMs >= 0)) throw new RangeError(`a delay is ≥ 0 ms, not ${delayMs}`);
    const wake: Wake = { dueMs: this.#monotonicMs + delayMs, callback };
    this.#wakes.splice(this.#voterIndexOf(wake.dueMs), 0, wake);
    return () => {
      const place = this.#wakes.indexOf(wake, this.#voterIndexOf(wake.dueMs));
      if (place >= 0) this.#wakes.splice(place, 1);
    };
  }

  /**
   * Lets time pass. Callbacks run at their own instants, in the order of due time and then of request. Promises settle
   * before, between and after them. Work that a callback schedules within the duration runs too.
   * @param durationMs Must not be negative.
   * @param isDone Is asked after each callback, and stops the clock there by returning true.
   * @throws Whatever a callback throws.
   */
  async advance(durationMs: number, isDone = () => false): Promise<void> {
    const endMs = this.#monotonicMs + durationMs;
    await this.#settle();
    for (let wake = this.#nextUntil(endMs); wake !== undefined; wake = this.#nextUntil(endMs)) {
      this.#wakes.pop();
      this.#moveTo(Math.max(wake.dueMs, this.#monotonicMs));
      wake.callback();
      await this.#settle();
      if (isDone()) return;
    }
    this.#moveTo(endMs);
  }

  /** Returns the number of pending callbacks, which is 0 after all were cancelled. */
  pendingCount(): number {
    return this.#wakes.length;
  }

  /** Steps the wall clock forwards or backwards, as NTP may. The monotonic clock does not change. */
  stepWall(offsetMs: number): void {
    this.#wallMs += offsetMs;
  }

  setTrust(trust: ClockTrust): void {
    this.#trust = trust;
  }

  /** Jumps to an instant unless it is past. Callbacks that are due by then run late, at the next {@link advance}. */
  leapTo(instantMs: number): void {
    this.#moveTo(this.#monotonicMs + Math.max(0, instantMs - this.#wallMs));
  }

  /** Keeps the clock from advancing until work on a real disk has finished, and returns that work. */
  hold<T>(work: Promise<T>): Promise<T> {
    const done = () => this.#held.delete(work);
    this.#held.add(work);
    work.then(done, done);
    return work;
  }

  async #settle(): Promise<void> {
    for (await settle(); this.#held.size > 0; await settle()) await Promise.allSettled(this.#held);
  }

  #nextUntil(endMs: number): Wake | undefined {
    const next = this.#wakes.at(-1);
    return next !== undefined && next.dueMs <= endMs ? next : undefined;
  }

  /** Returns the index after all timers that are due later. */
  #voterIndexOf(dueMs: number): number {
    let low = 0;
    let high = this.#wakes.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#wakes[middle]?.dueMs ?? 0) > dueMs) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #moveTo(instantMs: number): void {
    this.#wallMs += instantMs - this.#monotonicMs;
    this.#monotonicMs = instantMs;
  }
}

/** Waits for one turn of the event loop, after which every promise that needs no I/O has settled. */
function settle(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
