/**
 * Reads every enrolled meter once at an interval boundary, and returns its registers or the reason why there
 * are no usable ones.
 */

import { graceMs } from "../../core/consensus/timing.ts";
import { isAgentError } from "../../core/errors.ts";
import type { MeterRole } from "../../core/membership/enrolment.ts";
import { KINDS_THAT_OMIT_LOADS } from "../../core/metering/counterEvidence.ts";
import { hasFallen, largestAdvance, type Registers } from "../../core/metering/energy.ts";
import { boundaryToleranceMs, intervalStartMs } from "../../core/metering/interval.ts";
import type { MissingReason } from "../../core/metering/reading.ts";
import type { BoundaryTerms } from "../../core/metering/statedBoundary.ts";
import type { UnixMs } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Meter, MeterSample } from "../../ports/meter.ts";
import { CounterSchedule } from "./counterSchedule.ts";
import type { ReadMeter } from "./frameKeeper.ts";
import { sampledMeter } from "./meterRegisters.ts";
import type { MeterSerials } from "./meterSerials.ts";

/** An enrolled meter. Lists of these are in enrolment order. */
export type MeteredMeter = {
  readonly role: MeterRole;
  readonly definition: string;
  readonly unitId: number;
  /** The name of its metering point, if it belongs to one. */
  readonly point?: string;
  /** The serial number from the configuration. */
  readonly serial?: string;
  /** True for the utility's meter. */
  readonly isUtility?: boolean;
  /** True for a meter that runs on mains power. An inverter or a custom device may switch off at night. */
  readonly isAlwaysOn?: boolean;
  /** The `invert` setting from the configuration, which `meter` already applies. */
  readonly invert?: boolean;
  /** The `generationBehind` setting from the configuration. */
  readonly generationBehind?: boolean | undefined;
  /** The configured port of its bus. */
  readonly port?: string;
  /** How long a telegram may take to arrive. Set only for a meter that sends them without being asked. */
  readonly telegramTimeoutMs?: number;
  readonly meter: Meter;
  /** Present if the requests to the meter are observed. */
  readonly responses?: () => MeterResponses;
};

/** A sample, and when it arrived on the monotonic clock. */
export type TimedSample = { readonly sample: MeterSample; readonly atMs: number };

/** What the requests to one meter have shown since the agent started. */
export type MeterResponses = {
  readonly sample: MeterSample | null;
  /** The newest sample, even of a tenant's meter. It may be added to a sum, but never shown. */
  readonly newest?: TimedSample;
  readonly respondedAtMs: UnixMs | null;
  /** The driver's error code if the last request failed. */
  readonly failure: string | null;
  /** The driver's own explanation of that failure: the cause, and after a colon what to do. */
  readonly hint?: string;
  /** True if the meter has failed for so long that a lost frame does not explain it. */
  readonly isSilent: boolean;
  /** When the last request began, on the monotonic clock. */
  readonly askedAtMs: number;
};

/** The latest result of reading a meter. It is for display, never for settlement. */
export type LastSample =
  | { readonly kind: "never-read" }
  | { readonly kind: "measured"; readonly sample: MeterSample }
  | {
      readonly kind: "missing";
      readonly reason: MissingReason;
      readonly lastTakenAtMs: UnixMs | null;
      /** The serial number of a different meter that responded in place of the enrolled one, or null. */
      readonly answeredBy: string | null;
      /** The sample, if the meter responded but its registers are implausible. */
      readonly doubted?: MeterSample;
    };

/**
 * Maps driver error codes to the reason in a missing reading. Any other code is reported as a meter error.
 */
const REASON_OF_CODE: ReadonlyMap<string, MissingReason> = new Map([
  ["DRIVER_TIMEOUT", "meter-timeout"],
  ["DRIVER_PORT_GONE", "port-gone"],
  ["DRIVER_PORT_OPEN", "port-gone"],
  ["DRIVER_PORT_LENT", "port-gone"],
]);

/** A generator that stops responding after producing no more than this is assumed to be asleep. */
export const IDLE_W = 100;

/** Returns true for a device that measures generation and may switch itself off at night. */
export function maySleep({ role, isAlwaysOn }: MeteredMeter): boolean {
  return role === "generation" && isAlwaysOn !== true;
}

/**
 * The fraction of the grace period spent waiting for a generator that did not respond last time. The rest is
 * needed to deliver the reading.
 */
const SLEEPER_SHARE = 1 / 4;
/** Reading the meters starts at most this fraction of an interval before the boundary. */
const MAX_LEAD_SHARE = 1 / 4;

/** Returns the reason that a missing reading gives for a driver's error code. */
export function reasonOfCode(code: string): MissingReason {
  return REASON_OF_CODE.get(code) ?? "meter-error";
}

/** Reads the meters of one gateway and keeps the latest result of each. */
export class MeterReader {
  readonly schedule = new CounterSchedule();
  readonly #meters: readonly MeteredMeter[];
  readonly #serials: MeterSerials;
  readonly #logger: Logger;
  readonly #clock: Clock;
  /** Generator samples that arrived after their boundary had been processed. */
  readonly #tooLate = new Map<number, ReadMeter>();
  readonly #lastSamples: LastSample[];
  /** The meters that have been logged as unresponsive. */
  readonly #loggedSilent = new Set<number>();
  #isStopped = false;

  constructor(
    meters: readonly MeteredMeter[],
    serials: MeterSerials,
    { logger, clock }: { readonly logger: Logger; readonly clock: Clock },
  ) {
    this.#clock = clock;
    this.#meters = meters;
    this.#serials = serials;
    this.#logger = logger;
    this.#lastSamples = meters.map(() => ({ kind: "never-read" }));
  }

  /** Stops reporting the failures of reads that are still in progress. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Returns the latest result of each meter, in enrolment order. A meter that is doubted counts as missing. */
  lastSamples(isDoubted: (index: number) => boolean): readonly LastSample[] {
    return this.#lastSamples.map((last, index) => {
      if (last.kind !== "measured" || !isDoubted(index)) return last;
      const { sample: doubted } = last;
      return {
        kind: "missing",
        reason: "meter-error",
        lastTakenAtMs: doubted.takenAtMs,
        answeredBy: null,
        doubted,
      };
    });
  }

  /** Returns how early to start reading: as long as the reads take, so that the registers are those at the boundary. */
  leadMs(intervalMs: number): number {
    const durationMs = this.#meters.reduce((sum, { meter }) => sum + meter.sampleDurationMs, 0);
    return Math.floor(Math.min(durationMs, boundaryToleranceMs(intervalMs), intervalMs * MAX_LEAD_SHARE));
  }

  /**
   * Reads all meters and returns the results in enrolment order. Generators are read last and with a
   * deadline, so that a sleeping inverter does not delay the other meters.
   *
   * @param before the results at the previous boundary; empty if there was none
   */
  read(before: readonly ReadMeter[], terms: BoundaryTerms): Promise<readonly ReadMeter[]> {
    const ask = (metered: MeteredMeter, index: number) => this.readOne(metered, index, before[index], terms);
    if (!terms.mayStandIn || this.#meters.length === 1) return Promise.all(this.#meters.map(ask));
    const others = this.#meters.map((metered, index) =>
      metered.role === "generation" ? null : ask(metered, index),
    );
    return Promise.all(
      this.#meters.map((metered, index) => others[index] ?? this.#inTime(ask(metered, index), index, terms)),
    );
  }

  #inTime(
    asked: Promise<ReadMeter>,
    index: number,
    { boundary, intervalMs }: BoundaryTerms,
  ): Promise<ReadMeter> {
    const isSleeper = this.#lastSamples[index]?.kind === "missing";
    const afterMs = isSleeper ? graceMs(intervalMs) * SLEEPER_SHARE : boundaryToleranceMs(intervalMs);
    const waitMs = Math.max(0, intervalStartMs(boundary, intervalMs) + afterMs - this.#clock.nowMs());

    // A response that comes too late is kept, and stands in if the next one is late too.
    const otherwise = this.#tooLate.get(index) ?? {
      kind: "failed",
      role: "generation",
      reason: "meter-timeout",
      raw: [],
    };
    this.#tooLate.delete(index);

    return new Promise((resolve, reject) => {
      let take: (meter: ReadMeter) => void = resolve;
      const cancel = this.#clock.after(waitMs, () => {
        take = (meter) => this.#tooLate.set(index, meter);
        resolve(otherwise);
      });
      void asked.then((meter) => take(meter), reject).finally(cancel);
    });
  }

  /** Reads one meter, without a deadline. */
  async readOne(
    metered: MeteredMeter,
    index: number,
    before: ReadMeter | undefined,
    terms: BoundaryTerms,
    purpose?: "undated",
  ): Promise<ReadMeter> {
    const { role, meter } = metered;
    try {
      const sample = await meter.sample(purpose);
      const sampled = sampledMeter(role, sample);

      // Check the serial number after sampling, so that the sample is taken on time.
      const other = await this.#otherMeter(metered, index, before, sampled?.registers ?? null, terms);
      if (other === null) this.schedule.note(index, sample, terms);
      if (other !== null || sampled === null) {
        const reason = other === null ? "register-absent" : "meter-other";
        if (other === null && this.schedule.isAwaited(index)) this.#noteSuccess(metered, index, sample);
        else this.#noteMissing(index, reason, other);
        return { kind: "failed", role, reason, raw: [] };
      }

      this.#noteSuccess(metered, index, sample);
      // A power that leaves out loads can show export while the meter rightly counts import.
      const isPartial = KINDS_THAT_OMIT_LOADS.includes(metered.definition) && (sample.activePower ?? 0) < 0;
      return {
        ...sampled,
        isYield: maySleep(metered),
        ...(isPartial && { activePowerW: null }),
        raw: sample.frames,
      };
    } catch (error) {
      if (!isAgentError(error)) throw error;
      if (this.#isStopped) return { kind: "failed", role, reason: "meter-error", raw: [] };
      const reason = reasonOfCode(error.code);
      this.#noteFailure(metered, index, reason, error);
      return { kind: "failed", role, reason, raw: [] };
    }
  }

  /**
   * Returns the serial number of an unexpected meter, or null. Registers that decrease, or rise by more than the
   * connection's rating allows, may be those of a different meter, so they trigger a new check.
   */
  #otherMeter(
    metered: MeteredMeter,
    index: number,
    before: ReadMeter | undefined,
    end: Registers | null,
    { ratedWh }: BoundaryTerms,
  ): Promise<string | null> {
    const start = before?.kind === "sampled" ? before.registers : null;
    if (
      start !== null &&
      end !== null &&
      (hasFallen({ start, end }) || largestAdvance({ start, end }) > ratedWh)
    )
      this.#serials.markUnverified(index);
    return this.#serials.otherAt(metered, index);
  }

  #noteSuccess({ role, unitId }: MeteredMeter, index: number, sample: MeterSample): void {
    this.#lastSamples[index] = { kind: "measured", sample };
    if (this.#loggedSilent.delete(index)) this.#logger.info("meter.back", { role, unitId });
  }

  #noteFailure(metered: MeteredMeter, index: number, reason: MissingReason, error: unknown): void {
    const last = this.#lastSamples[index];
    const powerW = last?.kind === "measured" ? last.sample.activePower : null;
    const wasIdle = maySleep(metered) && powerW !== null && -powerW <= IDLE_W;
    this.#serials.markUnverified(index);
    this.#noteMissing(index, reason, null);
    // A missing port is logged once for the bus, not for each of its meters.
    if (reason === "port-gone" || this.#loggedSilent.has(index)) return;
    this.#loggedSilent.add(index);
    const fields = { role: metered.role, unitId: metered.unitId, reason };
    if (wasIdle) this.#logger.info("meter.asleep", fields);
    else this.#logger.error("meter.silent", error, fields);
  }

  #noteMissing(index: number, reason: MissingReason, answeredBy: string | null): void {
    const last = this.#lastSamples[index];
    const wasMissing = last?.kind === "missing";
    const lastTakenAtMs =
      last?.kind === "measured" ? last.sample.takenAtMs : wasMissing ? last.lastTakenAtMs : null;
    this.#lastSamples[index] = { kind: "missing", reason, lastTakenAtMs, answeredBy };
  }
}
