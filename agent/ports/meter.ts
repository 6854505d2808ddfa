/**
 * The metering service's interface to a physical meter: its cumulative registers, when they were read, and
 * the frames that carried them.
 */
import type { DriverEvidence } from "../core/installation/observation.ts";
import type { UnixMs, W, Wh } from "../core/units.ts";

/**
 * One request and its response as they were transmitted. Each is a Modbus ADU without any transport framing
 * beyond RTU's own.
 */
export type RawFrame = {
  readonly request: Uint8Array;
  readonly response: Uint8Array;
  /** When the response was complete. */
  readonly receivedAtMs: UnixMs;
};

/**
 * One read-out of the registers that settlement uses. Energies are cumulative, and are rounded down to whole
 * Wh when they are decoded.
 */
export type MeterSample = DriverEvidence & {
  /** When the last energy register arrived. */
  readonly takenAtMs: UnixMs;
  /** +A, OBIS 1-0:1.8.0. Null if the meter has no such register. */
  readonly activeEnergyImport: Wh | null;
  /** −A, OBIS 1-0:2.8.0. Null if the meter has no such register. */
  readonly activeEnergyExport: Wh | null;
  /** OBIS 1-0:16.7.0, where positive values are import. Null if the meter has no such register. */
  readonly activePower: W | null;
  /**
   * The coarsest step of the energy registers at their current values, in thousandths of a Wh, rounded up.
   */
  readonly resolutionMilliWh: number;
  /**
   * Set for a meter that sends its energy registers only at the multiples of this time. Both registers are
   * null in between, which is no fault.
   */
  readonly counterPeriodMs?: number;
  /** A warning of the device itself: the cause, and after a colon what to do. */
  readonly warning?: string;
  /** The day on which the device's token expires, once it is time to replace the token. */
  readonly tokenExpiresOn?: string;
  readonly frames: readonly RawFrame[];
};

/** One value of a full read-out, for display. */
export type QuantityValue = {
  readonly quantity: string;
  readonly value: number;
  readonly unit: string;
  readonly obis: string | null;
};

/** One read-out of every quantity in the meter's definition. */
export type MeterReadOut = DriverEvidence & {
  readonly takenAtMs: UnixMs;
  readonly values: readonly QuantityValue[];
  readonly meterSerial: string | null;
  /** The same as in {@link MeterSample}. */
  readonly resolutionMilliWh?: number;
  /** The same as in {@link MeterSample}. */
  readonly counterPeriodMs?: number;
  /** True if a counter that the definition requires has no value, so that {@link Meter.sample} fails. */
  readonly hasFailedCounter?: boolean;
  /** Problems with the meter's settings and how to fix them, one sentence each. */
  readonly notes?: readonly string[];
  readonly frames: readonly RawFrame[];
};

/** The outcomes of the requests to one device since the bus was opened. */
export type DeviceCounters = {
  readonly ok: number;
  readonly timeout: number;
  readonly crc: number;
  readonly wrongUnit: number;
  readonly exception: number;
  readonly late: number;
  readonly echo: number;
};

/** One meter on a bus. */
export interface Meter {
  /**
   * Expected duration of {@link Meter.sample}, including the transmission time, the meter's response time and
   * the pauses of the read plan.
   */
  readonly sampleDurationMs: number;
  /**
   * Reads the registers that settlement uses. It throws instead of ever returning an old value.
   *
   * @param purpose with `settlement`, the default, a faulty meter is still tried once; with `profile`, it is
   *   skipped for increasingly long pauses; `power` is like `profile`, but also reads a meter that is too slow
   *   for the load profile; `undated` is like `settlement`, but does not rely on the clock, so a meter that
   *   sends its counters at fixed times is awaited until it next does
   * @param onceWithinMs for use when other meters are waiting; no request is repeated, and no response is
   *   awaited for longer than this
   * @throws DriverError
   */
  sample(
    purpose?: "settlement" | "undated" | "profile" | "power",
    onceWithinMs?: number,
  ): Promise<MeterSample>;
  /**
   * Reads every quantity in the definition.
   *
   * @throws DriverError
   */
  readOut(): Promise<MeterReadOut>;
  /**
   * Reads the serial number from the meter. Returns null if the meter does not provide one.
   *
   * @throws DriverError
   */
  meterSerial(): Promise<string | null>;
  /** Returns the counts since the bus was opened. */
  counters(): DeviceCounters;
}
