/** Reads every meter at each interval boundary, judges its counters, and has the interval that ended signed. */

import type { Gap } from "../../core/metering/coverage.ts";
import type { Registers } from "../../core/metering/energy.ts";
import { intervalAt, intervalStartMs, laterInterval } from "../../core/metering/interval.ts";
import type { CounterHistory } from "../../core/metering/lateSwap.ts";
import type { WatchTerms } from "../../core/metering/observations.ts";
import {
  type CountedBoundary,
  countedBoundary,
  isWorthKeeping,
  periodicBoundary,
} from "../../core/metering/periodicCounters.ts";
import { isSameSerial } from "../../core/metering/sameSerial.ts";
import type { BoundaryTerms } from "../../core/metering/statedBoundary.ts";
import { MAX_SWAPS, type MeterSwap } from "../../core/metering/swap.ts";
import { type IntervalIndex, intervalIndex, unixMs } from "../../core/units.ts";
import type { Cancel, ClockTrust } from "../../ports/clock.ts";
import type { MeterSample } from "../../ports/meter.ts";
import { IntervalSigner } from "./intervalSigner.ts";
import type { Boundary, MeteringModules, MeteringOptions } from "./meteringModules.ts";
import { type LastSample, MeterReader } from "./meterReader.ts";
import { sampledMeter } from "./meterRegisters.ts";
import { MeterSerials } from "./meterSerials.ts";
import { OwnCounters } from "./ownCounters.ts";
import { type BoundaryRead, UndatedMetering } from "./undatedMetering.ts";

/** Reads the meters at interval boundaries, and follows their swaps and resets. */
export class MeteringService {
  readonly #options: MeteringOptions;
  readonly #modules: MeteringModules;
  readonly #serials: MeterSerials;
  readonly #reader: MeterReader;
  readonly #counters: OwnCounters;
  readonly #signer: IntervalSigner;
  readonly #undated: UndatedMetering;
  /** The latest boundary, or null while the clock is not trusted. */
  #start: Boundary | null = null;
  #resets: readonly CountedBoundary[];
  #counted: readonly CountedBoundary[];
  /** The meter swaps in intervals that have not been signed yet. */
  #swaps: readonly Omit<MeterSwap, "oldEnd">[] = [];
  #cancel: Cancel = () => {};
  #isStopped = false;

  constructor(options: MeteringOptions, modules: MeteringModules) {
    this.#options = options;
    this.#modules = modules;
    this.#serials = new MeterSerials(options.enrolledSerial, modules.logger);
    this.#reader = new MeterReader(modules.meters, this.#serials, modules);
    const stored = modules.meterRecords?.observationsOf(modules.meters) ?? [];
    this.#resets = modules.baseline?.resets() ?? [];
    this.#counted = modules.baseline?.counted() ?? [];
    this.#counters = new OwnCounters(options.counters, modules.logger, stored, this.#counted.at(-1));
    this.#signer = new IntervalSigner(options, {
      ...modules,
      schedule: this.#reader.schedule,
      serials: this.#serials,
      hasSwapIn: (interval) => this.#swaps.some((swap) => swap.interval === interval),
    });
    this.#undated = new UndatedMetering(options, {
      ...modules,
      reader: this.#reader,
      nextBoundary: () => this.#nextBoundary(),
      hasSwaps: () => this.#swaps.length > 0,
      interrupt: () => {
        this.#start = null;
      },
      passBoundary: (read, trust) => this.#passBoundary(read, trust),
      onFault: (error) => this.#fail(error),
    });
  }

  /** Starts at the next boundary, but not before the first interval of the genesis. */
  start(): void {
    this.#scheduleBoundary(this.#nextBoundary());
  }

  /** Stops reading meters. A read in progress runs to its end, and its result is discarded. */
  stop(): void {
    this.#isStopped = true;
    this.#reader.stop();
    this.#signer.stop();
    this.#undated.stop();
    this.#cancel();
  }

  /** Stores the samples that still wait for a trusted clock, for the next run. Call this after {@link stop}. */
  storeUndatedSamples(): Promise<void> {
    return this.#undated.store();
  }

  /** True from the first sample without a trusted clock until the readings of that time are signed. */
  get hasUndatedSamples(): boolean {
    return this.#undated.hasSamples;
  }

  /** Returns the latest result of each meter, in enrolment order. */
  lastSamples(): readonly LastSample[] {
    return this.#reader.lastSamples((meterIndex) => this.#counters.isDoubted(meterIndex));
  }

  /** Returns the last sample with counters of a meter that sends them only at fixed times, or null. */
  lastCounted(meterIndex: number): MeterSample | null {
    return this.#reader.schedule.lastCounted(meterIndex);
  }

  /** Returns the boundaries with all registers, oldest first, if a meter has no counters for some boundaries. */
  countedBoundaries(): readonly CountedBoundary[] {
    return this.#counted;
  }

  /** Returns true if a sample's registers would be accepted for a reading. Others must not be published. */
  believes(meterIndex: number, sample: MeterSample): boolean {
    const role = this.#modules.meters[meterIndex]?.role;
    const sampled = role && sampledMeter(role, sample);
    const terms = this.#options.counters.terms(this.#nextBoundary());
    if (!sampled) return false;

    const checked = this.#withDirection(this.#withPower(sampled, meterIndex), meterIndex, terms);
    return this.#counters.believes(meterIndex, checked, terms, this.#swaps);
  }

  /** Returns a meter's serial number. It follows reported swaps, even if the configuration does not. */
  serialOf(meterIndex: number): string {
    const configured = this.#modules.meters[meterIndex]?.serial;
    const current = this.#serials.current(meterIndex);
    return current === null || isSameSerial(current, configured ?? "") ? (configured ?? "") : current;
  }

  /**
   * Returns what this run knows about its counters, including pending swaps, together with the terms of the
   * next boundary.
   */
  counterHistory(): CounterHistory & WatchTerms {
    const terms = this.#options.counters.terms(this.#nextBoundary());
    const baselines = this.#modules.meterRecords?.baselinesOf(this.#modules.meters);
    return { counters: this.#counters.known(this.#swaps), resets: this.#resets, baselines, ...terms };
  }

  /** Returns true while a reset that this gateway has reported is not yet on the ledger. */
  isResetWaiting(): boolean {
    return this.#options.counters.isResetWaiting();
  }

  /**
   * Assigns a meter swap to the current interval, whose energy can then not be calculated from the registers.
   *
   * @param meterIndex the enrolment index of the swapped meter
   * @param newStart the first registers of the new meter
   * @returns the interval of the swap, which is the next one if the current interval's closing boundary was
   *   already read
   */
  beginSwap(meterIndex: number, newSerial: string, newStart: Registers): IntervalIndex {
    const running = intervalAt(this.#modules.clock.nowMs(), this.#options.genesis.intervalMs);
    const interval = intervalIndex(Math.max(running, this.#start?.boundary ?? 0));
    this.noteSwap({ interval, meter: meterIndex, newStart }, newSerial);
    return interval;
  }

  /** Accepts the serial number of a meter whose swap is reported late, and whose registers are already being counted. */
  announce(meterIndex: number, newSerial: string): void {
    this.#serials.announce(meterIndex, newSerial);
  }

  /** Removes the loss of the reset that a swap explains, if the registers from which it is settled are known. */
  async forgetLoss(meter: number, { from, to }: Gap, newSerial: string): Promise<void> {
    const { meters, meterRecords } = this.#modules;
    const reset = this.#resets.findLast(({ boundary }) => from < boundary && boundary <= to + 2);
    if (reset !== undefined) await meterRecords?.forgetLoss(meters, meter, reset.boundary, newSerial);
  }

  /** Records the energy that a generator's swap, which was reported late, leaves unsettled. */
  async correctLoss(meter: number, lostWh: number, newSerial: string): Promise<void> {
    await this.#modules.meterRecords?.correctLoss(this.#modules.meters, meter, lostWh, newSerial);
  }

  /** Records a swap that is not yet in a block, including one from an earlier run. */
  noteSwap(swap: Omit<MeterSwap, "oldEnd">, newSerial: string): void {
    this.#swaps = [...this.#swaps, swap];
    this.announce(swap.meter, newSerial);
  }

  /** Forgets the swap of a meter in `interval`, because it was not submitted. */
  forgetSwap({ interval, meter }: Pick<MeterSwap, "interval" | "meter">): void {
    const last = this.#swaps.findLast((swap) => swap.interval === interval && swap.meter === meter);
    this.#swaps = this.#swaps.filter((swap) => swap !== last);
    this.#serials.forgetAnnounced(meter);
  }

  #nextBoundary(): IntervalIndex {
    const { firstInterval, intervalMs } = this.#options.genesis;
    const soonestMs = this.#modules.clock.nowMs() + this.#reader.leadMs(intervalMs);
    const next = laterInterval(intervalAt(unixMs(Math.ceil(soonestMs)), intervalMs), 1);
    // Never read the latest boundary twice. An earlier one may be read again, because the clock may have been
    // wrong until now.
    return intervalIndex(Math.max(next === this.#start?.boundary ? next + 1 : next, firstInterval));
  }

  #scheduleBoundary(boundary: IntervalIndex): void {
    if (this.#isStopped) return;
    if (this.#undated.isNeeded()) {
      this.#start = null;
      return this.#undated.start(() => this.#scheduleBoundary(this.#nextBoundary()));
    }

    const { clock } = this.#modules;
    const { intervalMs } = this.#options.genesis;
    const dueMs = intervalStartMs(boundary, intervalMs) - this.#reader.leadMs(intervalMs);
    // Wait one interval at most, so that a change of the clock is noticed by then.
    const delayMs = Math.min(Math.max(0, dueMs - clock.nowMs()), intervalMs);
    this.#cancel = clock.after(delayMs, () => {
      const lateMs = clock.nowMs() - dueMs;
      if (lateMs < 0 || lateMs > intervalMs / 2) return this.#scheduleBoundary(this.#nextBoundary());
      this.#readBoundary(boundary).catch((error: unknown) => this.#fail(error));
    });
  }

  #fail(error: unknown): void {
    this.stop();
    this.#modules.onFault(error);
  }

  async #readBoundary(boundary: IntervalIndex): Promise<void> {
    const { clock } = this.#modules;
    const answers = await this.#reader.read(
      this.#start?.sample ?? [],
      this.#options.counters.terms(boundary),
    );
    if (this.#isStopped) return;

    const isSignable = this.#options.signableIntervals();
    await this.#passBoundary(
      { boundary, monotonicMs: clock.monotonicMs(), answers, isSignable },
      clock.trust(),
    );
    this.#scheduleBoundary(this.#nextBoundary());
  }

  /** Judges the samples of a boundary, and has the interval that ends there signed. */
  async #passBoundary({ answers, ...read }: BoundaryRead, trust: ClockTrust): Promise<void> {
    const { meters, logger } = this.#modules;
    const { boundary } = read;
    const before = this.#start;

    // The counters are judged only under a trusted clock, because an unset one cannot say to which interval a sample
    // belongs. If the clock has stepped back behind a swap, the new meter must not be read before the swap's interval.
    const isBeforeSwap = this.#swaps.some(({ interval }) => interval > boundary);
    const done = this.#swaps.filter(({ interval }) => interval < boundary);
    const withPower = read.isDatedLater
      ? answers
      : answers.map((answer, meterIndex) => this.#withPower(answer, meterIndex));
    const terms = this.#options.counters.terms(boundary);
    const checked = withPower.map((answer, meterIndex) => this.#withDirection(answer, meterIndex, terms));
    this.#start =
      trust === "unsynchronised" || isBeforeSwap
        ? null
        : { ...read, ...this.#counters.stated(boundary, checked, done), time: trust };
    if (this.#start !== null) await this.#record(this.#start);

    // This boundary ends the previous interval and begins the next, so the first one after a start has nothing to
    // sign. Any interruption may hide a step of the clock.
    if (before === null) this.#signer.beginAt(boundary);
    if (this.#start === null) logger.warn("reading.withheld", { interval: boundary, clock: trust });
    else if (before === null) logger.info("metering.began", { interval: boundary, meters: meters.length });
    else await this.#signer.signSince(before, this.#start);

    // Swaps and the baseline change only after the signing, which still needs those of the previous boundary.
    if (this.#start !== null) {
      this.#swaps = this.#swaps.filter((swap) => !done.includes(swap));
      await this.#keepCounted(this.#start);
      await this.#keepBaseline(this.#start);
    }
  }

  /** Keeps registers that no reading states until a catch-up reading has ended there, or could no longer be traded. */
  async #keepCounted({ boundary, sample, isNewBase }: Boundary): Promise<void> {
    const { counters, genesis } = this.#options;
    const counted = isNewBase ? null : periodicBoundary(boundary, sample, genesis.intervalMs);
    if (counted === null) return;

    // Later boundaries come from a clock that has since been set back.
    const waiting = this.#counted.filter(
      ({ boundary: at }) =>
        at < boundary &&
        isWorthKeeping(at, boundary, genesis.intervalMs) &&
        !counters.isSettled(laterInterval(at, -1)),
    );
    this.#counted = [...waiting, counted];
    await this.#modules.baseline?.setCounted(this.#counted);
  }

  /** Adds what the random samples have shown, against which the registers are checked. */
  #withPower<Read>(read: Read, meterIndex: number): Read {
    return {
      ...read,
      sampledPower: this.#modules.meterRecords?.sampledPower(this.#modules.meters, meterIndex),
    };
  }

  /** Marks a sample whose meter has a new direction. A generator that is never reported needs no new baseline. */
  #withDirection<Read>(read: Read, meterIndex: number, { withheld }: BoundaryTerms): Read {
    const { meters, meterRecords } = this.#modules;
    const isNew = meterRecords?.hasNewDirection(meters, meterIndex, this.serialOf(meterIndex));
    return isNew && !withheld.includes(meterIndex) ? { ...read, hasNewDirection: true } : read;
  }

  /** A loss and the registers after it are stored before the reading that makes it final is signed. */
  async #record({ boundary, sample, isNewBase, resets, findings }: Boundary): Promise<void> {
    const { meters, counterSeries, meterRecords, baseline } = this.#modules;
    if (isNewBase || sample.some((meter) => meter.kind === "sampled" && meter.hasJumped)) {
      const counters = this.#counters.known([]);
      const registers = meters.map((_, place) => counters[place]?.registers ?? []);
      this.#resets = [...this.#resets, { boundary, registers }].slice(-MAX_SWAPS);
      await baseline?.setResets(this.#resets);
    }

    for (const place of resets)
      counterSeries?.noteReset({ point: meters[place]?.point, place }, this.serialOf(place));
    await meterRecords?.note(meters, findings, (place) => this.serialOf(place));
  }

  /** Stores a boundary's registers if nothing else has registers that they continue. */
  async #keepBaseline({ boundary, sample, isNewBase, isSignable }: Boundary): Promise<void> {
    const { baseline } = this.#modules;
    const { counters, genesis } = this.#options;
    const kept = baseline?.get() ?? null;
    if (baseline === undefined || (kept !== null && kept.boundary < boundary && !isNewBase)) return;

    // The energy after a reset continues from the reset's registers, even if another meter was silent there.
    const reset = this.#resets.find(
      (one) => one.boundary === boundary && one.registers.every(({ length }) => length > 0),
    );
    const isNeeded = isSignable(boundary) && counters.recalled().length === 0;
    const counted = isNeeded ? (reset ?? countedBoundary(boundary, sample, genesis.intervalMs)) : null;
    if (counted !== kept) await baseline.set(counted);
  }
}
