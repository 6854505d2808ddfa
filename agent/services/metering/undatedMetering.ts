/**
 * Meters a home while the clock is not trusted, and then has the readings signed that a trusted clock would have given.
 *
 * @source docs/reference/clock.md, "Metering without a trusted clock"
 */
import type { IntervalIndex } from "../../core/units.ts";
import type { Cancel, ClockTrust } from "../../ports/clock.ts";
import type { Boundary, MeteringModules, MeteringOptions } from "./meteringModules.ts";
import type { MeterReader } from "./meterReader.ts";
import type { IsSignable } from "./signableIntervals.ts";
import { type BoundaryAnswers, UndatedSamples } from "./undatedSamples.ts";

/** A boundary whose samples have not been judged yet. */
export type BoundaryRead = BoundaryAnswers & Pick<Boundary, "isSignable" | "isDatedLater">;

/** The dependencies of {@link UndatedMetering}. */
export type UndatedMeteringModules = Pick<MeteringModules, "meters" | "clock" | "logger" | "onFault"> & {
  readonly reader: Pick<MeterReader, "readOne">;
  nextBoundary(): IntervalIndex;
  hasSwaps(): boolean;
  passBoundary(read: BoundaryRead, trust: ClockTrust): Promise<void>;
};

/** Takes the place of the reads at the boundaries, for one period without a trusted clock at a time. */
export class UndatedMetering {
  readonly #options: MeteringOptions;
  readonly #modules: UndatedMeteringModules;
  #cancel: Cancel = () => {};
  #hasSamples = false;
  #isStopped = false;

  constructor(options: MeteringOptions, modules: UndatedMeteringModules) {
    this.#options = options;
    this.#modules = modules;
  }

  get hasSamples(): boolean {
    return this.#hasSamples;
  }

  /** Returns true while samples must be kept until the clock can date them. The bus of a site cannot be read so often. */
  isNeeded(): boolean {
    const { clock, meters } = this.#modules;
    const isHome = meters.some(({ point }) => point === undefined);
    return clock.trust() === "unsynchronised" && isHome;
  }

  /** @param onEnd is called once the readings of this period are signed */
  start(onEnd: () => void): void {
    this.#meter().then(onEnd).catch(this.#modules.onFault);
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancel();
  }

  async #meter(): Promise<void> {
    const { clock, meters, logger, reader, nextBoundary, onFault } = this.#modules;
    const samples = new UndatedSamples(meters, this.#options.genesis.intervalMs, clock);
    const terms = this.#options.counters.terms(nextBoundary());
    // The neighbours will have closed these intervals by the time at which they are signed.
    const isSignable = this.#options.signableIntervals();
    this.#hasSamples = true;
    logger.warn("reading.withheld", { clock: clock.trust() });

    while ((this.isNeeded() || samples.areCountersDue()) && !this.#isStopped) {
      samples
        .take((metered, place, before) => reader.readOne(metered, place, before, terms, "undated"))
        .catch(onFault);
      await new Promise<void>((resolve) => {
        this.#cancel = clock.after(samples.everyMs, resolve);
      });
    }

    await this.#passDated(samples.boundaries(), isSignable);
    this.#hasSamples = false;
  }

  /** Passes the boundaries that the clock has just dated, unless their dates are in doubt. */
  async #passDated(dated: readonly BoundaryAnswers[], isSignable: IsSignable): Promise<void> {
    const { counters, signableIntervals } = this.#options;
    const { clock, logger, nextBoundary, hasSwaps, passBoundary } = this.#modules;
    const trust = clock.trust();
    const [first] = dated;
    if (first === undefined || trust === "unsynchronised") return;

    // A clock that puts the first sample or the present into a time that was already closed or signed is behind.
    if (!isSignable(first.boundary) || !signableIntervals()(nextBoundary()))
      return logger.warn("reading.out-of-order", { interval: first.boundary });

    // The GridAdmin may have closed a part of the gap, and earlier samples would then look like a reset.
    const settled = Math.max(...counters.recalled().map((counter) => counter?.at ?? 0));
    for (const read of dated.filter(({ boundary }) => boundary >= settled)) {
      // A swap may have been placed by the clock that was not trusted, so its place among the samples is unknown.
      if (this.#isStopped || hasSwaps()) return;
      await passBoundary({ ...read, isSignable, isDatedLater: true }, trust);
    }
  }
}
