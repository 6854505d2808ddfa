/**
 * Reads the meters of many metering points on one bus, in one round around each interval boundary. Meters
 * that responded last time are read first, once each. An unresponsive meter gets only the time that the
 * others can spare. The samples of the first pass are passed on together, so that their readings are stored with
 * one write.
 *
 * @source docs/reference/meter-list.md, "Meters per bus"
 */

import { graceMs } from "../../core/consensus/timing.ts";
import { boundaryToleranceMs } from "../../core/metering/interval.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Meter, MeterSample } from "../../ports/meter.ts";

/**
 * The fraction of a round that comes before the boundary. It is more than half, because failures extend a
 * round at its end.
 */
const SHARE_BEFORE = 0.7;

/** The fraction of the spare time that may be spent waiting for one meter. */
const SHARE_OF_SPARE = 1 / 6;

/** Four times the response delay of most meters. A slower model is given half of its sample duration. */
const LEAST_WAIT_MS = 200;

/** The number of attempts for a meter that responded at the previous boundary. */
const ATTEMPTS = 3;

/**
 * The fraction of the grace period for which samples wait for the rest of the first pass. A slow pass must not
 * make the readings of its first meters miss the block.
 */
const SHARE_OF_GRACE = 1 / 6;

type Slot = {
  readonly meter: Meter;
  /** Why and when the last read failed, or null if it succeeded. */
  failure: { readonly error: unknown; readonly atMs: number } | null;
};

type Turn = {
  readonly seat: Slot;
  readonly sample: Promise<MeterSample>;
  readonly resolve: (sample: MeterSample) => void;
  readonly reject: (error: unknown) => void;
};

/** Schedules the rounds of one bus. A round starts when the first meter is sampled for a boundary. */
export class LineRound {
  readonly #clock: Clock;
  readonly #intervalMs: number;
  readonly #seats: Slot[] = [];
  #middle: Slot | null = null;
  #round: { readonly boundaryMs: number; readonly turns: readonly Turn[] } | null = null;
  /** Resolves when the bus is free. */
  #last: Promise<unknown> = Promise.resolve();
  #cancel: Cancel = () => {};
  #isStopped = false;

  constructor(clock: Clock, intervalMs: number) {
    this.#clock = clock;
    this.#intervalMs = intervalMs;
  }

  /**
   * Adds a meter to the round, and returns a wrapper that reads it in its turn.
   *
   * @param isMain true for the main meter, which all others are compared with; it is read in the middle of
   *   the round
   */
  seat(meter: Meter, isMain: boolean): Meter {
    const seat: Slot = { meter, failure: null };
    if (isMain) this.#middle = seat;
    else this.#seats.push(seat);
    return {
      // Ask to be sampled as early as possible. The round then picks its start time from its own length.
      sampleDurationMs: boundaryToleranceMs(this.#intervalMs),
      sample: () => this.#turns().find((turn) => turn.seat === seat)?.sample ?? meter.sample(),
      meterSerial: () => this.#whenFree(() => meter.meterSerial()),
      readOut: () => this.#whenFree(() => meter.readOut()),
      counters: () => meter.counters(),
    };
  }

  /** Stops reading meters. */
  stop(): void {
    this.#isStopped = true;
    this.#cancel();
  }

  #turns(): readonly Turn[] {
    const boundaryMs = Math.round(this.#clock.nowMs() / this.#intervalMs) * this.#intervalMs;
    if (this.#round?.boundaryMs === boundaryMs) return this.#round.turns;
    const middle = this.#middle === null ? [] : [this.#middle];
    const turns = this.#seats.toSpliced(Math.floor(this.#seats.length / 2), 0, ...middle).map(turnOf);
    this.#round = { boundaryMs, turns };
    void this.#whenFree(() => this.#read(turns, boundaryMs));
    return turns;
  }

  async #read(turns: readonly Turn[], boundaryMs: number): Promise<void> {
    const clock = this.#clock;
    const toleranceMs = boundaryToleranceMs(this.#intervalMs);
    const leftMs = () => boundaryMs + toleranceMs - clock.nowMs();

    // A silent meter would use up the time of the others, so it comes last. The one that has waited longest comes
    // first among those.
    const responsive = turns.filter(({ seat }) => seat.failure === null);
    const silent = turns
      .filter(({ seat }) => seat.failure !== null)
      .sort((one, other) => (one.seat.failure?.atMs ?? 0) - (other.seat.failure?.atMs ?? 0));

    // A round takes time, so it begins early enough to lie around the boundary.
    const earlyMs = Math.floor(boundaryMs - SHARE_BEFORE * durationOf(turns) - clock.nowMs());
    await new Promise<void>((resolve) => {
      this.#cancel = clock.after(Math.min(Math.max(0, earlyMs), toleranceMs), resolve);
    });

    // The samples are held back until the first pass ends, so that their readings share one write.
    let passOn = () => {};
    const isDue = new Promise<void>((resolve) => {
      passOn = resolve;
    });
    const dueMs = boundaryMs + graceMs(this.#intervalMs) * SHARE_OF_GRACE;
    this.#cancel = clock.after(Math.max(0, Math.floor(dueMs - clock.nowMs())), passOn);
    for (const [place, turn] of responsive.entries())
      await this.#ask(
        { ...turn, resolve: (sample) => void isDue.then(() => turn.resolve(sample)) },
        (leftMs() - durationOf([...responsive.slice(place), ...silent])) * SHARE_OF_SPARE,
      );
    this.#cancel();
    passOn();

    // Each further attempt gets an equal share of the time that is left within the tolerance.
    for (let attempt = 2; attempt <= ATTEMPTS; attempt += 1) {
      const again = [...(attempt === 2 ? silent : []), ...responsive].filter(
        ({ seat }) => seat.failure !== null,
      );
      for (const [place, turn] of again.entries())
        if (leftMs() > 0)
          await this.#ask(
            turn,
            (leftMs() - durationOf(again.slice(place))) / (again.length - place + ATTEMPTS - attempt),
          );
    }

    for (const { seat, reject } of turns) if (seat.failure !== null) reject(seat.failure.error);
  }

  async #ask({ seat, resolve }: Turn, waitMs: number): Promise<void> {
    if (this.#isStopped) return;
    try {
      resolve(
        await seat.meter.sample(
          "settlement",
          Math.floor(Math.max(LEAST_WAIT_MS, seat.meter.sampleDurationMs / 2, waitMs)),
        ),
      );
      seat.failure = null;
    } catch (error) {
      seat.failure = { error, atMs: this.#clock.monotonicMs() };
    }
  }

  #whenFree<Result>(act: () => Promise<Result>): Promise<Result> {
    const done = this.#last.then(act);
    this.#last = done.catch(() => {});
    return done;
  }
}

function turnOf(seat: Slot): Turn {
  let settle: Pick<Turn, "resolve" | "reject"> = { resolve: () => {}, reject: () => {} };
  const sample = new Promise<MeterSample>((resolve, reject) => {
    settle = { resolve, reject };
  });
  // Nothing awaits the sample of a metering point that is not on the ledger.
  sample.catch(() => {});
  return { seat, sample, ...settle };
}

function durationOf(turns: readonly Turn[]): number {
  return turns.reduce((sum, { seat }) => sum + seat.meter.sampleDurationMs, 0);
}
