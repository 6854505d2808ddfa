/**
 * The meters of many points on one line, read in one round about each boundary. Whoever answered last time is asked
 * first and once; a silent meter gets only time that the others can spare.
 *
 * @source docs/site.md, "Lines"
 */

import { boundaryToleranceMs } from "../../core/metering/interval.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Meter, MeterSample } from "../../ports/meter.ts";

/** Of a round, what lies before the boundary: more than half, since failures lengthen it at its end. */
const SHARE_BEFORE = 0.7;

/** Of the time to spare, what one meter may be waited for. */
const SHARE_OF_SPARE = 1 / 6;

/** Four times what most meters think. A slower kind gets half of what its answers take. */
const LEAST_WAIT_MS = 200;

/** Tries of a meter that answered at the boundary before. */
const ATTEMPTS = 3;

type Seat = {
  readonly meter: Meter;
  /** Why it was not read the last time that it was asked, and when that was. */
  failure: { readonly error: unknown; readonly atMs: number } | null;
};

type Turn = {
  readonly seat: Seat;
  readonly sample: Promise<MeterSample>;
  readonly resolve: (sample: MeterSample) => void;
  readonly reject: (error: unknown) => void;
};

/** The rounds of one line; the first meter that is asked for a boundary begins one. */
export class LineRound {
  readonly #clock: Clock;
  readonly #intervalMs: number;
  readonly #seats: Seat[] = [];
  #middle: Seat | null = null;
  #round: { readonly boundaryMs: number; readonly turns: readonly Turn[] } | null = null;
  /** Settles when the line is free. */
  #last: Promise<unknown> = Promise.resolve();
  #cancel: Cancel = () => {};
  #isStopped = false;

  constructor(clock: Clock, intervalMs: number) {
    this.#clock = clock;
    this.#intervalMs = intervalMs;
  }

  /** @param meter on this line @param isMain true for the one that all are held against: it is read mid-round @returns it, read in its turn */
  seat(meter: Meter, isMain: boolean): Meter {
    const seat: Seat = { meter, failure: null };
    if (isMain) this.#middle = seat;
    else this.#seats.push(seat);
    return {
      // As early as may be: the round begins by its own length.
      sampleDurationMs: boundaryToleranceMs(this.#intervalMs),
      sample: () => this.#turns().find((turn) => turn.seat === seat)?.sample ?? meter.sample(),
      meterSerial: () => this.#whenFree(() => meter.meterSerial()),
      readOut: () => this.#whenFree(() => meter.readOut()),
      counters: () => meter.counters(),
    };
  }

  /** No further meter is asked. */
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
    const sound = turns.filter(({ seat }) => seat.failure === null);
    const silent = turns
      .filter(({ seat }) => seat.failure !== null)
      .sort((one, other) => (one.seat.failure?.atMs ?? 0) - (other.seat.failure?.atMs ?? 0));
    const earlyMs = Math.floor(boundaryMs - SHARE_BEFORE * durationOf(turns) - clock.nowMs());
    await new Promise<void>((resolve) => {
      this.#cancel = clock.after(Math.min(Math.max(0, earlyMs), toleranceMs), resolve);
    });
    for (const [place, turn] of sound.entries())
      await this.#ask(turn, (leftMs() - durationOf([...sound.slice(place), ...silent])) * SHARE_OF_SPARE);
    for (let attempt = 2; attempt <= ATTEMPTS; attempt += 1) {
      const again = [...(attempt === 2 ? silent : []), ...sound].filter(({ seat }) => seat.failure !== null);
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

function turnOf(seat: Seat): Turn {
  let settle: Pick<Turn, "resolve" | "reject"> = { resolve: () => {}, reject: () => {} };
  const sample = new Promise<MeterSample>((resolve, reject) => {
    settle = { resolve, reject };
  });
  // Nobody waits for the meter of a point that is not on the ledger.
  sample.catch(() => {});
  return { seat, sample, ...settle };
}

function durationOf(turns: readonly Turn[]): number {
  return turns.reduce((sum, { seat }) => sum + seat.meter.sampleDurationMs, 0);
}
