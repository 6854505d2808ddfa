/**
 * Creates the readings for the intervals between two boundaries. Each reading is signed once, and stored in the outbox
 * before it is published.
 */

import { isAgentError } from "../../core/errors.ts";
import { plausibleWh } from "../../core/metering/energy.ts";
import { boundaryToleranceMs, intervalEndMs, laterInterval } from "../../core/metering/interval.ts";
import { intervalContent, missingContent } from "../../core/metering/intervalContent.ts";
import { countedBoundary, openingSample, periodicBoundary } from "../../core/metering/periodicCounters.ts";
import type { MissingReason, SignedReading } from "../../core/metering/reading.ts";
import { type IntervalIndex, intervalIndex, type UnixMs, type Wh, wh } from "../../core/units.ts";
import { frameKeeper, type KeepFrames } from "./frameKeeper.ts";
import type { Boundary, MeteringModules, MeteringOptions } from "./meteringModules.ts";
import type { MeterReader } from "./meterReader.ts";
import type { MeterSerials } from "./meterSerials.ts";
import type { ReadingDraft } from "./ownReadings.ts";

/** The most intervals that are signed at once after the process was paused: as many as fit into one block. */
const MAX_GAP_INTERVALS = 96;

/** The dependencies of {@link IntervalSigner}. */
export type IntervalSignerModules = MeteringModules & {
  readonly schedule: MeterReader["schedule"];
  readonly serials: Pick<MeterSerials, "markUnverified">;
  hasSwapIn(interval: IntervalIndex): boolean;
};

/** Turns the samples of consecutive boundaries into signed readings. */
export class IntervalSigner {
  readonly #options: MeteringOptions;
  readonly #modules: IntervalSignerModules;
  readonly #keepFrames: KeepFrames;
  /** The interval in which the clock has stepped back or may have, until a reading is measured again. */
  #steppedIn: number | null = null;
  #carry: Wh = wh(0n);
  #isStopped = false;

  constructor(options: MeteringOptions, modules: IntervalSignerModules) {
    this.#options = options;
    this.#modules = modules;
    this.#keepFrames = frameKeeper(modules.frames, modules.logger);
  }

  /** Notes a boundary that has no predecessor, so that the clock may have stepped before it. */
  beginAt(boundary: IntervalIndex): void {
    this.#steppedIn = boundary - 1;
  }

  /** Publishes no reading that still waits for the end of its interval. */
  stop(): void {
    this.#isStopped = true;
  }

  /**
   * Signs the intervals between two boundaries. It skips intervals that the clock jumped over, and any beyond
   * what fits into one block.
   */
  async signSince(before: Boundary, end: Boundary): Promise<void> {
    const { logger } = this.#modules;
    const { boundary } = end;
    const { intervalMs } = this.#options.genesis;
    const start = before.boundary + 1 === boundary ? before.sample : null;

    // The monotonic clock tells a clock that was stepped from boundaries that were really missed. No time passed in
    // the intervals that a step skipped.
    const backMs = end.monotonicMs - before.monotonicMs - (boundary - before.boundary) * intervalMs;
    const byIntervals = 0 - Math.round(backMs / intervalMs);
    if (backMs > boundaryToleranceMs(intervalMs)) this.#steppedIn = boundary - 1;
    if (start === null && byIntervals !== 0)
      return logger.warn("clock.stepped", { interval: boundary, byIntervals });

    // A reading is only as trustworthy as the time at both of its ends.
    const time = before.time === "synchronised" ? end.time : before.time;

    // A meter that sends its counters once an hour never has them at both ends of an interval. Its first counters
    // are therefore signed as a reading without energy, from which later catch-up readings can start.
    const counted = periodicBoundary(boundary, end.sample, intervalMs);
    const opens = start !== null && counted !== null && this.#options.counters.recalled().length === 0;
    const from = opens
      ? openingSample(
          end.sample.map((meter) => ({ ...meter, raw: [] })),
          before.boundary,
          intervalMs,
        )
      : start;

    // Missed intervals are signed too, as missing, so that the ledger learns the reason.
    const first = intervalIndex(Math.max(before.boundary, boundary - MAX_GAP_INTERVALS));
    for (let interval = first; interval < boundary; interval = laterInterval(interval, 1)) {
      if (before.isSignable(interval) || end.isSignable(interval))
        await this.#measureInterval({ interval, time }, from, end);
      else logger.warn("reading.out-of-order", { interval });
    }
  }

  async #measureInterval(
    { interval, time }: Pick<ReadingDraft, "interval" | "time">,
    start: Boundary["sample"] | null,
    { sample: end, isNewBase, followsGrid, isDatedLater }: Boundary,
  ): Promise<void> {
    const { onReading, baseline } = this.#modules;
    const { genesis, connectionRatingW } = this.#options;
    const { intervalMs, timeLapse } = genesis;
    const boundWh = plausibleWh(connectionRatingW, intervalMs, timeLapse);
    const limits = { intervalMs, boundWh, followsGrid };

    // The two samples around a swap or a reset belong to different counts, so their difference is no energy.
    const isSwap = this.#modules.hasSwapIn(interval);
    const missing = (reason: MissingReason) => ({
      content: { kind: "missing", reason } as const,
      carry: this.#carry,
    });
    const measured =
      isSwap || isNewBase
        ? missing(isSwap ? "meter-swap" : "register-reset")
        : intervalContent(interval, limits, start, end, this.#carry);
    const { content, carry } = this.#mustJoinGap(interval, measured.content)
      ? { content: missingContent("sample-off-boundary", end), carry: this.#carry }
      : measured;
    if (content.kind === "measured") this.#steppedIn = null;
    this.#carry = carry;

    if (content.kind === "missing" && baseline?.get()?.boundary === interval) {
      // An interval is signed only once, and this one is needed for the reading that states the baseline.
      const isUnread = start === null || !countedBoundary(laterInterval(interval, 1), end, intervalMs);
      if (isUnread && !isSwap && !isNewBase) return this.#noteMissingInterval(interval, content.reason);
      await baseline.set(null);
    }

    // The reading is on disk once it is signed, and only then may the neighbours see it.
    const signed = await this.#sign({ interval, time, content });
    if (signed === null) return;
    if (content.kind === "missing") this.#noteMissingInterval(interval, content.reason);

    // Samples that were dated later have no frames, and their readings are sent in the order of late readings.
    if (isDatedLater) return;
    if (content.kind === "measured" && start !== null)
      this.#keepFrames({ interval, framesHash: content.framesHash }, start, end);
    this.#deliverAfter(intervalEndMs(interval, intervalMs), signed, onReading);
  }

  #mustJoinGap(interval: IntervalIndex, content: ReadingDraft["content"]): boolean {
    if (this.#steppedIn === null || content.kind !== "measured") return false;
    return this.#options.counters.mustJoinGap({ interval, content, hasStep: this.#steppedIn === interval });
  }

  /** Logs a missing reading. The cause may be a different meter, so all serial numbers are read again. */
  #noteMissingInterval(interval: IntervalIndex, reason: MissingReason): void {
    const { intervalMs } = this.#options.genesis;
    if (reason === "register-absent" && this.#modules.schedule.skipsBoundaries(intervalMs)) return;
    this.#modules.logger.warn("reading.missing", { interval, reason });
    for (const meterIndex of this.#modules.meters.keys()) this.#modules.serials.markUnverified(meterIndex);
  }

  /**
   * Signs a reading, or returns null if it cannot. A full outbox is not fatal: the meters keep counting, and
   * a catch-up reading settles the energy once there is space.
   */
  async #sign(draft: ReadingDraft): Promise<SignedReading | null> {
    try {
      return await this.#modules.readings.sign(draft);
    } catch (error) {
      if (!isAgentError(error) || error.code !== "JOURNAL_FULL") throw error;
      this.#modules.logger.error("reading.not-kept", error, { interval: draft.interval });
      return null;
    }
  }

  /** Publishes a reading once its interval has ended. The closing sample may be taken slightly earlier. */
  #deliverAfter(endMs: UnixMs, signed: SignedReading, onReading: (signed: SignedReading) => void): void {
    const { clock } = this.#modules;
    const waitMs = endMs - clock.nowMs();
    if (waitMs <= 0) return onReading(signed);
    clock.after(Math.min(waitMs, this.#options.genesis.intervalMs), () => {
      if (!this.#isStopped) onReading(signed);
    });
  }
}
