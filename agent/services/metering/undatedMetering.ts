/**
 * Meters a home while the clock is not trusted, and then has the readings signed that a trusted clock would have given.
 *
 * @source docs/reference/clock.md, "Metering without a trusted clock"
 */
import { MAX_PENDING_READINGS } from "../../core/metering/outboxLimits.ts";
import type { IntervalIndex } from "../../core/units.ts";
import type { Cancel, ClockTrust } from "../../ports/clock.ts";
import type { LoadedSamples } from "../../ports/undatedSampleStore.ts";
import { dateBoots, type EarlierBoot, earlierBoots, runningMsOf } from "./earlierBoots.ts";
import type { Boundary, MeteringModules, MeteringOptions } from "./meteringModules.ts";
import type { MeterReader } from "./meterReader.ts";
import type { IsSignable, SignableIntervals } from "./signableIntervals.ts";
import { type BoundaryAnswers, UndatedSamples } from "./undatedSamples.ts";

/** A boundary whose samples have not been judged yet. */
export type BoundaryRead = BoundaryAnswers & Pick<Boundary, "isSignable" | "isDatedLater">;

/** The dependencies of {@link UndatedMetering}. */
export type UndatedMeteringModules = Pick<
  MeteringModules,
  "meters" | "clock" | "logger" | "storedSamples" | "onFault"
> & {
  readonly reader: Pick<MeterReader, "readOne">;
  nextBoundary(): IntervalIndex;
  hasSwaps(): boolean;
  /** Treats the next boundary like the first one after a start. */
  interrupt(): void;
  passBoundary(read: BoundaryRead, trust: ClockTrust): Promise<void>;
};

/** The samples of a period without a trusted clock, and the intervals that could be signed when it began. */
type Period = {
  /** The samples of the present boot, which began to take them at the monotonic time `fromMs`. */
  readonly samples: UndatedSamples;
  readonly fromMs: number;
  earlier: readonly EarlierBoot[];
  readonly isSignable: SignableIntervals;
};

/** Takes the place of the reads at the boundaries, for one period without a trusted clock at a time. */
export class UndatedMetering {
  readonly #options: MeteringOptions;
  readonly #modules: UndatedMeteringModules;
  /** The bus of a site cannot be read so often. */
  readonly #isHome: boolean;
  /** The period that has not been dated yet. It may have begun in an earlier run. */
  #period: Period | null;
  #cancel: Cancel = () => {};
  #isDating = false;
  #isStopped = false;

  constructor(options: MeteringOptions, modules: UndatedMeteringModules) {
    this.#options = options;
    this.#modules = modules;
    this.#isHome = modules.meters.some(({ point }) => point === undefined);
    const loaded = (this.#isHome && modules.storedSamples?.take()) || [];
    this.#period = loaded.length > 0 ? this.#newPeriod(loaded) : null;
  }

  get hasSamples(): boolean {
    return this.#period !== null || this.#isDating;
  }

  /** Returns true if samples must be kept until the clock can date them, or wait for their dates. */
  isNeeded(): boolean {
    return this.#period !== null || (this.#isHome && this.#modules.clock.trust() === "unsynchronised");
  }

  /** @param onEnd is called once the readings of this period are signed */
  start(onEnd: () => void): void {
    this.#meter().then(onEnd).catch(this.#modules.onFault);
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancel();
  }

  /** Stores the undated samples that were taken since the last call. */
  async store(): Promise<void> {
    if (this.#period === null) return;
    const { clock, storedSamples } = this.#modules;
    const { samples, fromMs, earlier, isSignable } = this.#period;
    const toMs = clock.monotonicMs();

    // All boots share the space of a full outbox, and the samples that can be dated exactly come first.
    const maxMs = MAX_PENDING_READINGS * this.#options.genesis.intervalMs;
    const isFull = earlier.length > 0 && runningMsOf(earlier) + toMs - fromMs > maxMs;
    if (isFull) {
      this.#period.earlier = [];
      samples.forgetStored();
    }

    // The store makes its changes in the order of the calls.
    await Promise.all([
      isFull && storedSamples?.clear(),
      storedSamples?.add({ firstSignable: isSignable.first, fromMs, toMs, series: samples.nextBatch() }),
    ]);
  }

  #newPeriod(loaded: readonly LoadedSamples[] = []): Period {
    const present = loaded.filter(({ earlierBoot }) => earlierBoot === undefined);
    const [first] = present;
    const fromMs = first === undefined ? this.#modules.clock.monotonicMs() : first.fromMs + first.shiftMs;

    // The neighbours will have closed these intervals by the time at which they are signed.
    const isSignable = this.#options.signableIntervals(loaded[0]?.firstSignable);
    return { samples: this.#samplesOf(present), fromMs, earlier: earlierBoots(loaded), isSignable };
  }

  #samplesOf(batches: readonly LoadedSamples[], offsetMs = 0): UndatedSamples {
    const { meters, clock } = this.#modules;
    const samples = new UndatedSamples(meters, this.#options.genesis.intervalMs, clock);
    for (const batch of batches) samples.restore({ ...batch, shiftMs: batch.shiftMs - offsetMs });
    return samples;
  }

  async #meter(): Promise<void> {
    const { clock, logger, reader, storedSamples, nextBoundary, onFault } = this.#modules;
    this.#period ??= this.#newPeriod();
    const period = this.#period;
    const { samples, isSignable } = period;
    const terms = this.#options.counters.terms(nextBoundary());
    if (clock.trust() === "unsynchronised") logger.warn("reading.withheld", { clock: clock.trust() });

    // The samples are stored in each interval, so that a killed agent leaves a gap that is short enough to be traded.
    const { intervalMs } = this.#options.genesis;
    let storeAtMs = clock.monotonicMs() + intervalMs;
    while ((clock.trust() === "unsynchronised" || samples.areCountersDue()) && !this.#isStopped) {
      if (clock.monotonicMs() >= storeAtMs) {
        storeAtMs = clock.monotonicMs() + intervalMs;
        this.store().catch(onFault);
      }

      samples
        .take((metered, place, before) => reader.readOne(metered, place, before, terms, "undated"))
        .catch(onFault);
      await new Promise<void>((resolve) => {
        this.#cancel = clock.after(samples.everyMs, resolve);
      });
    }

    // Once one of their readings may be signed, the samples must not reach another run, which would sign it again.
    this.#period = null;
    this.#isDating = true;
    await this.#passDated(this.#boundariesOf(period), isSignable);
    await storedSamples?.clear();
    this.#isDating = false;
  }

  /** Returns the boundaries of each boot that can be dated, oldest first. The last boot is the present one. */
  #boundariesOf({ samples, fromMs, earlier, isSignable }: Period): readonly (readonly BoundaryAnswers[])[] {
    const { clock } = this.#modules;
    const { intervalMs } = this.#options.genesis;
    const offsetMs = clock.nowMs() - clock.monotonicMs();

    // The intervals that were closed or signed had ended when the period began.
    const between = { afterMs: isSignable.first * intervalMs, beforeMs: fromMs + offsetMs };
    const dated = dateBoots(earlier, between, intervalMs);
    return [...dated.map((batches) => this.#samplesOf(batches, offsetMs).boundaries()), samples.boundaries()];
  }

  /** Passes the boundaries that the clock has just dated, unless their dates are in doubt. */
  async #passDated(boots: readonly (readonly BoundaryAnswers[])[], isSignable: IsSignable): Promise<void> {
    const { counters, signableIntervals } = this.#options;
    const { clock, logger, nextBoundary, hasSwaps, interrupt, passBoundary } = this.#modules;
    const trust = clock.trust();
    const [first] = boots.flat();
    if (first === undefined || trust === "unsynchronised") return;

    // A clock that puts the first sample or the present into a time that was already closed or signed is behind.
    if (!isSignable(first.boundary) || !signableIntervals()(nextBoundary()))
      return logger.warn("reading.out-of-order", { interval: first.boundary });

    // The GridAdmin may have closed a part of the gap, and earlier samples would then look like a reset.
    let next = Math.max(...counters.recalled().map((counter) => counter?.at ?? 0));
    for (const dated of boots) {
      // The length of a reboot is only estimated, so no measured reading may span it.
      interrupt();

      for (const read of dated.filter(({ boundary }) => boundary >= next)) {
        // A swap may have been placed by the clock that was not trusted, so its place among the samples is unknown.
        if (this.#isStopped || hasSwaps()) return;
        await passBoundary({ ...read, isSignable, isDatedLater: true }, trust);
        next = read.boundary + 1;
      }
    }
  }
}
