/**
 * The clock that all services of an agent use. It stops trusting a clock that has jumped far ahead, until the
 * clock is set back, a person confirms the time, or the neighbours report the same time. This is needed
 * because closing an interval cannot be undone, and a lone site has no neighbour that would refuse to close
 * it.
 *
 * @source docs/reference/clock.md, "A clock that jumps ahead"
 */

import { onChangeTick } from "../../base/ticks.ts";
import { DAY_MS, HOUR_MS, type UnixMs } from "../../core/units.ts";
import type { Cancel, Clock, ClockTrust, PeerClock, StreetTime } from "../../ports/clock.ts";
import type { ClockNotes } from "../../ports/clockNotes.ts";
import type { Logger } from "../../ports/logger.ts";

/**
 * The longest step forward that needs no confirmation. It is more than any offset from UTC (14 hours), so a
 * clock that ran on local time can be corrected unattended. It is less than a date that is wrong by one day.
 */
export const MAX_STEP_MS = 16 * HOUR_MS;
/**
 * The longest time from the ledger's end to the clock at start-up that needs no confirmation. It covers a
 * power failure or a repair during a holiday, and is less than a date that is wrong by one month.
 */
export const MAX_OUTAGE_MS = 21 * 24 * HOUR_MS;
/** Clocks that differ by less than this count as equal when checking a jump of hours. */
const SAME_TIME_MS = 60_000;
/**
 * How often the clock is checked. While a jump is unconfirmed, the note from `edso clock confirm` is read
 * just as often.
 */
const CHECK_EVERY_MS = 10_000;

/** A jump of the clock that nobody has confirmed. */
export type ClockJump = {
  /**
   * A `step` was detected against the monotonic clock, in this run or an earlier one. A `start` jump was
   * detected against the ledger.
   */
  readonly kind: "step" | "start";
  /** The latest time that is known to have been reached. */
  readonly knownMs: number;
};

/** The dependencies of {@link GuardedClock}. */
export type GuardedClockModules = {
  readonly clock: Clock;
  /** Absent if nothing is persisted. */
  readonly clockNotes?: ClockNotes;
  /** Returns the end of the last interval that the chain is known to have closed. */
  readonly ledgerEndMs: () => number;
  /** Returns the time according to the other voters, or null if too few of them have reported one. */
  readonly neighboursNowMs: () => number | null;
  readonly logger: Logger;
};

/** Returns the time of the wrapped clock, but reports `unsynchronised` while a jump is unconfirmed. */
export class GuardedClock implements Clock {
  readonly #modules: GuardedClockModules;
  /**
   * The highest trusted offset of the wall clock from the monotonic clock. A step back can therefore be
   * undone without confirmation.
   */
  #offsetMs: number | null = null;
  #confirmedAtMs: number | null = null;
  #steppedToMs: number | null = null;
  #writes: Promise<void> = Promise.resolve();
  #cancel: Cancel = () => {};
  #isStopped = false;

  constructor(modules: GuardedClockModules) {
    this.#modules = modules;
  }

  /** Loads the notes of earlier runs. Call this before anything asks whether the clock is trusted. */
  async start(): Promise<void> {
    const { clockNotes } = this.#modules;
    this.#steppedToMs = (await clockNotes?.steppedToMs()) ?? null;
    this.#confirmedAtMs = (await clockNotes?.confirmedAtMs()) ?? null;
    await this.#check();
  }

  /** Stops the checks and waits for any note that is being written. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancel();
    await this.#writes;
  }

  nowMs(): UnixMs {
    return this.#modules.clock.nowMs();
  }

  monotonicMs(): number {
    return this.#modules.clock.monotonicMs();
  }

  after(delayMs: number, callback: () => void): Cancel {
    return this.#modules.clock.after(delayMs, callback);
  }

  notePeerClock(heard: PeerClock, street: StreetTime): void {
    this.#modules.clock.notePeerClock?.(heard, street);
  }

  trust(): ClockTrust {
    return this.jump() === null ? this.#modules.clock.trust() : "unsynchronised";
  }

  /**
   * Returns the unconfirmed jump. Returns null if there is none, or if the wrapped clock is not trusted
   * anyway.
   */
  jump(): ClockJump | null {
    const { clock, ledgerEndMs } = this.#modules;
    const trust = clock.trust();
    if (trust === "unsynchronised") return null;
    const shownMs = clock.nowMs();
    const atMs = clock.monotonicMs();
    const jump = trust === "peers" ? null : this.#jumpTo(shownMs, atMs);
    if (jump?.kind === "step") this.#noteStep(Math.min(this.#steppedToMs ?? shownMs, shownMs));
    if (jump !== null) return jump;
    this.#noteStep(null);
    // A clock that is behind the ledger is wrong, so it is not used as the baseline for measuring its
    // correction.
    if (shownMs >= ledgerEndMs())
      this.#offsetMs = Math.max(this.#offsetMs ?? Number.NEGATIVE_INFINITY, shownMs - atMs);
    return null;
  }

  #jumpTo(shownMs: number, atMs: number): ClockJump | null {
    const { ledgerEndMs, neighboursNowMs } = this.#modules;
    // The latest time that is known to have passed comes from the ledger, a person or this run's earlier
    // clock.
    const confirmedMs =
      this.#confirmedAtMs !== null && this.#confirmedAtMs <= shownMs ? this.#confirmedAtMs : 0;
    const knownMs = Math.max(ledgerEndMs(), confirmedMs, this.#offsetMs === null ? 0 : atMs + this.#offsetMs);

    // A gateway may have been switched off for long, but a running clock has no reason to step far.
    const noted = this.#steppedToMs === null ? null : this.#steppedToMs - SAME_TIME_MS;
    const isStep = this.#offsetMs !== null || (noted !== null && confirmedMs < noted && noted <= shownMs);
    if (shownMs - knownMs <= (isStep ? MAX_STEP_MS : MAX_OUTAGE_MS)) return null;

    // One wrong clock is likely, but the same wrong time in the neighbours' homes is not.
    const theirsMs = neighboursNowMs();
    if (theirsMs !== null && shownMs - theirsMs <= SAME_TIME_MS) return null;
    return { kind: isStep ? "step" : "start", knownMs };
  }

  /** Stores a step on disk. Otherwise a restart would make a step of several days look like an outage. */
  #noteStep(toMs: number | null): void {
    if (toMs === this.#steppedToMs || this.#isStopped) return;
    const { clockNotes, logger } = this.#modules;
    this.#steppedToMs = toMs;
    this.#writes = this.#writes
      .then(() => clockNotes?.noteStep(toMs))
      .catch((error: unknown) => logger.error("clock.step-not-noted", error));
  }

  /** Without new blocks, only this note lets the clock stay trusted after a restart. */
  #noteTrusted(): void {
    const { clock, clockNotes, ledgerEndMs, logger } = this.#modules;
    const nowMs = clock.nowMs();
    if (this.#isStopped || nowMs - Math.max(ledgerEndMs(), this.#confirmedAtMs ?? 0) < DAY_MS) return;
    if (this.trust() !== "synchronised") return;

    this.#confirmedAtMs = nowMs;
    this.#writes = this.#writes
      .then(() => clockNotes?.noteTrusted(nowMs))
      .catch((error: unknown) => logger.error("clock.step-not-noted", error));
  }

  async #check(): Promise<void> {
    const { clock, clockNotes } = this.#modules;
    if (this.jump() !== null) this.#confirmedAtMs = (await clockNotes?.confirmedAtMs()) ?? null;
    this.#noteTrusted();
    if (!this.#isStopped) this.#cancel = onChangeTick(clock, CHECK_EVERY_MS, () => void this.#check());
  }
}
