/**
 * Turns two boundary samples into the content of the reading for the interval between them. A missing sample,
 * a reset or a late sample makes the interval `missing`, with a reason. Nothing is ever estimated.
 */

import { joinBytes } from "../bytes.ts";
import { type Hash, hashBytes, hashOf } from "../hash.ts";
import type { MeterRole } from "../membership/enrolment.ts";
import type { IntervalIndex, UnixMs, Wh } from "../units.ts";
import { wh } from "../units.ts";
import type { EnergyFlows } from "./counterMismatch.ts";
import { energyOf, hasFallen, NOT_READ, type Registers } from "./energy.ts";
import { boundaryToleranceMs, intervalEndMs, intervalStartMs } from "./interval.ts";
import { areInRange } from "./range.ts";
import type { Measured, MeterRegisters, Missing, MissingReason } from "./reading.ts";

/** What the random samples of a meter's power have shown before a boundary. */
export type SampledPower = {
  /** For each counter, the energy since its last change if quick swings of the power explain that it rests, or 0. */
  readonly nettedWh: EnergyFlows;
  /** A generous estimate of the interval's energy, or null unless the power has so far agreed with the counters. */
  readonly mostWh: number | null;
};

/** One meter at a boundary: its registers, or the reason why there are none. */
export type BoundaryMeter =
  | {
      readonly kind: "sampled";
      readonly role: MeterRole;
      readonly takenAtMs: UnixMs;
      readonly registers: Registers;
      /**
       * The instantaneous power in whole watts, positive for import, or null if the meter does not report it.
       * It is used only for checks and is never part of a reading.
       */
      readonly activePowerW: number | null;
      /** Absent if the meter has not been sampled lately. It too is used only for checks. */
      readonly sampledPower?: SampledPower | undefined;
      /** True if the known registers were read with another `invert`, so that these do not continue them. */
      readonly hasNewDirection?: boolean;
      readonly resolutionMilliWh: number;
      /** The raw responses from which the registers were decoded, in the order received. */
      readonly frames: readonly Uint8Array[];
      /** True for a grid meter that reports no export register. Its export is given as 0. */
      readonly lacksExport?: boolean;
      /** Set for a meter that sends its registers only at the multiples of this time. */
      readonly counterPeriodMs?: number;
      /** True for an inverter's yield, which may be counted on the other side of a battery than its power. */
      readonly isYield?: boolean;
      /**
       * For a generator on a new baseline: the start registers of the interval that ends here. They replace
       * those of the previous sample.
       */
      readonly countsFrom?: Registers;
      /**
       * True if the new baseline is higher and there is no grid meter. A catch-up reading across this
       * boundary would then pay for the jump.
       */
      readonly hasJumped?: boolean;
    }
  | { readonly kind: "failed"; readonly role: MeterRole; readonly reason: MissingReason };

/** All meters of a gateway at one boundary, in enrolment order. */
export type BoundarySample = readonly BoundaryMeter[];

/** The limits against which a household's interval is checked. */
export type IntervalLimits = {
  readonly intervalMs: number;
  /** The most energy that the household's connection can carry in one interval. */
  readonly boundWh: Wh;
  /** True from protocol version 5 on, where a grid meter alone decides the position. */
  readonly followsGrid?: boolean;
};

/** A meter that has registers at a boundary. */
export type SampledMeter = Extract<BoundaryMeter, { kind: "sampled" }>;

/** A jump overrides every other reason with a reset, because a catch-up reading across it would pay for the jump. */
export function missingContent(reason: MissingReason, end: BoundarySample): Missing {
  const hasJumped = end.some((meter) => meter.kind === "sampled" && meter.hasJumped);
  return { kind: "missing", reason: hasJumped ? "register-reset" : reason };
}

/**
 * Returns the content of the reading for an interval, and the carry for the next reading.
 *
 * @param start the sample at the start of the interval, or null if the gateway was not running then
 * @param carryIn the carry from the previous measured reading, ≤ 0
 */
export function intervalContent(
  interval: IntervalIndex,
  limits: IntervalLimits,
  start: BoundarySample | null,
  end: BoundarySample,
  carryIn: Wh,
): { readonly content: Measured | Missing; readonly carry: Wh } {
  const { intervalMs, boundWh } = limits;
  const missing = (reason: MissingReason, carry = carryIn) => ({
    content: missingContent(reason, end),
    carry,
  });

  // An interval's energy is the difference between two samples, so every meter needs both.
  if (start === null) return missing("no-start-sample");
  const failed = [...start, ...end].find((meter) => meter.kind === "failed");
  if (failed !== undefined) return missing(failed.reason);

  const ends = end as readonly SampledMeter[];
  const starts = (start as readonly SampledMeter[]).map((meter, place) => onBaseOf(ends[place], meter));

  // A sample that is far from its boundary would move energy into an interval that has another price.
  const startOffsetMs = worstOffset(starts, intervalStartMs(interval, intervalMs));
  const endOffsetMs = worstOffset(ends, intervalEndMs(interval, intervalMs));
  const toleranceMs = boundaryToleranceMs(intervalMs);
  if (Math.abs(startOffsetMs) > toleranceMs || Math.abs(endOffsetMs) > toleranceMs) {
    return missing("sample-off-boundary");
  }

  // A counter that has fallen gives no usable difference. The reason tells the ledger to begin a new baseline.
  const meters = ends.map((meter, place) => registersBetween(starts[place], meter, place));
  const periods = ends.map(({ role, registers }, place) => ({
    role,
    start: meters[place]?.start ?? [],
    end: registers,
  }));
  if (!periods.every((period) => areInRange(period.start) && areInRange(period.end)))
    return missing("meter-error");
  if (periods.some(hasFallen)) return missing("register-reset");

  const { generated, consumed, carry } = energyOf(periods, carryIn, limits.followsGrid);
  // The skew between two meters is small. A carry this large means that a meter is wired in reverse or has
  // jumped.
  if (carry < -boundWh) return missing("meters-disagree", wh(0n));

  return {
    content: {
      kind: "measured",
      startOffsetMs,
      endOffsetMs,
      meters,
      carryIn,
      generated,
      consumed,
      position: wh(generated - consumed),
      framesHash: framesHashOf([...starts, ...ends].flatMap((meter) => meter.frames)),
    },
    carry,
  };
}

/**
 * Returns the SHA-256 over the SHA-256 of each raw response, so that the frame boundaries affect the hash.
 */
export function framesHashOf(frames: readonly Uint8Array[]): Hash {
  return hashOf(joinBytes(...frames.map((frame) => hashBytes(hashOf(frame)))));
}

function onBaseOf(end: SampledMeter | undefined, start: SampledMeter): SampledMeter {
  if (end?.countsFrom === undefined) return start;
  return { ...start, registers: end.countsFrom, activePowerW: null, resolutionMilliWh: NOT_READ };
}

function registersBetween(start: SampledMeter | undefined, end: SampledMeter, meter: number): MeterRegisters {
  const resolutionMilliWh = start?.resolutionMilliWh === NOT_READ ? NOT_READ : end.resolutionMilliWh;
  return { meter, start: start?.registers ?? [], end: end.registers, resolutionMilliWh };
}

function worstOffset(meters: readonly SampledMeter[], boundaryMs: UnixMs): number {
  const offsets = meters.map((meter) => meter.takenAtMs - boundaryMs);
  return offsets.reduce((worst, offset) => (Math.abs(offset) > Math.abs(worst) ? offset : worst), 0);
}
