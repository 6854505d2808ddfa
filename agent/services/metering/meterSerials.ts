/**
 * Checks that the meter which responds is the enrolled one. Otherwise a misplaced cable, a changed unit ID or
 * an unreported swap would be signed as the enrolled meter.
 *
 * The serial number is read at the first response after a start or an outage, not with every sample. A meter
 * that cannot report one is accepted.
 */

import { CODES } from "../../codes/codes.ts";
import { isAgentError } from "../../core/errors.ts";
import { isSerialOfDevice, isZeroSerial } from "../../core/metering/sameSerial.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Meter } from "../../ports/meter.ts";
import { ServiceError } from "../base/serviceError.ts";

/** The parts of a meter that are needed to identify it. */
export type IdentifiedMeter = {
  readonly role: string;
  readonly unitId: number;
  readonly meter: Pick<Meter, "meterSerial" | "counters">;
};

type Known =
  | { readonly kind: "unasked"; readonly failures: number }
  /** The serial number is null if the meter does not report one. */
  | { readonly kind: "asked"; readonly serial: string | null; readonly interruptions: number };

/** After this many consecutive failures, the meter is assumed to have no readable serial number. */
const MAX_FAILURES = 3;

/** A higher count means that any reader has noticed an outage, or a response from another device. */
function interruptionsOf(meter: IdentifiedMeter["meter"]): number {
  const { timeout, wrongUnit } = meter.counters();
  return timeout + wrongUnit;
}

/** Tracks the serial number that each enrolled meter reports. */
export class MeterSerials {
  readonly #enrolled: (meterIndex: number) => string | null;
  readonly #logger: Logger;
  readonly #known: Known[] = [];
  /** The unexpected serial numbers that have been logged. */
  readonly #logged = new Map<number, string>();
  /** The new meters of reported swaps that may not be in a block yet. */
  #announced: readonly { readonly meterIndex: number; readonly serial: string }[] = [];

  /**
   * Creates a tracker that has not read any serial number yet.
   *
   * @param enrolled returns the current serial number at an index of the enrolment, or null if there is none
   */
  constructor(enrolled: (meterIndex: number) => string | null, logger: Logger) {
    this.#enrolled = enrolled;
    this.#logger = logger;
  }

  /** Accepts `serial` at the enrolment index `meterIndex`, because a swap was reported. */
  announce(meterIndex: number, serial: string): void {
    this.#announced = [...this.#announced, { meterIndex, serial }];
  }

  /** Returns the serial number at an enrolment index after the newest reported swap, or null if it is unknown. */
  current(meterIndex: number): string | null {
    const enrolled = this.#enrolled(meterIndex);
    this.#forgetEnrolled(meterIndex, enrolled);
    return this.#announced.findLast((one) => one.meterIndex === meterIndex)?.serial ?? enrolled;
  }

  /** Forgets a meter's newest swap, which was not submitted after all. */
  forgetAnnounced(meterIndex: number): void {
    const last = this.#announced.findLast((one) => one.meterIndex === meterIndex);
    this.#announced = this.#announced.filter((one) => one !== last);
  }

  /**
   * Marks a meter that did not respond, or responded unexpectedly, so that its serial number is read again at
   * its next response.
   */
  markUnverified(meterIndex: number): void {
    this.#known[meterIndex] = { kind: "unasked", failures: 0 };
  }

  /**
   * Checks the serial number of a meter that has just responded, reading it if it is not known yet.
   *
   * @param meterIndex the meter's index in the enrolment
   * @returns the serial number if it is not the expected one, otherwise null
   */
  async otherAt(metered: IdentifiedMeter, meterIndex: number): Promise<string | null> {
    const serial = await this.#ask(metered, meterIndex);
    const enrolled = this.#enrolled(meterIndex);
    this.#forgetEnrolled(meterIndex, enrolled);

    const { role, unitId } = metered;
    if (serial === null || enrolled === null || this.#isExpected(meterIndex, serial, enrolled)) {
      if (this.#logged.delete(meterIndex))
        this.#logger.info("meter.expected-again", { role, unitId, serial });
      return null;
    }

    // Read it again at every boundary, to notice when the correct meter is connected.
    this.markUnverified(meterIndex);

    if (this.#logged.get(meterIndex) === serial) return serial;
    this.#logged.set(meterIndex, serial);
    const detail = { role, unitId, enrolledSerial: enrolled, answeredSerial: serial };
    const next = CODES.METER_OTHER.next;
    this.#logger.error("meter.other", new ServiceError("METER_OTHER", detail), { ...detail, next });
    return serial;
  }

  async #ask({ meter }: IdentifiedMeter, meterIndex: number): Promise<string | null> {
    const known = this.#known[meterIndex] ?? { kind: "unasked", failures: 0 };
    if (known.kind === "asked" && known.interruptions === interruptionsOf(meter)) return known.serial;

    // A failed request never stops the metering. After a few of them, the meter counts as one without a serial
    // number.
    const failures = known.kind === "unasked" ? known.failures : 0;
    try {
      const reported = await meter.meterSerial();
      const serial = reported === null || isZeroSerial(reported) ? null : reported;
      this.#known[meterIndex] = { kind: "asked", serial, interruptions: interruptionsOf(meter) };
      return serial;
    } catch (error) {
      if (!isAgentError(error)) throw error;
      const isGivenUp = failures + 1 >= MAX_FAILURES;
      this.#known[meterIndex] = isGivenUp
        ? { kind: "asked", serial: null, interruptions: interruptionsOf(meter) }
        : { kind: "unasked", failures: failures + 1 };
      return null;
    }
  }

  /** Forgets the reported swaps that the ledger now contains. */
  #forgetEnrolled(meterIndex: number, enrolled: string | null): void {
    const last = this.#announced.findLastIndex(
      (one) => one.meterIndex === meterIndex && one.serial === enrolled,
    );
    this.#announced = this.#announced.filter((one, place) => one.meterIndex !== meterIndex || place > last);
  }

  #isExpected(meterIndex: number, serial: string, enrolled: string): boolean {
    const announced = this.#announced.filter((one) => one.meterIndex === meterIndex);
    return [enrolled, ...announced.map((one) => one.serial)].some((known) => isSerialOfDevice(known, serial));
  }
}
