/** Implements the `Meter` port for one meter of an HTTP device. */
import type { Meter, MeterReadOut } from "../../agent/ports/meter.ts";
import { DriverError } from "../driverError.ts";
import { sampleOf } from "../mbus/readOut.ts";
import { type Counters, counterOfError, countersOf, countFor } from "../modbus/counters.ts";
import { dayOf } from "./authorization.ts";
import { failure } from "./failure.ts";
import type { HttpLine } from "./httpLine.ts";
import { type HttpChannel, readOutOf } from "./readOut.ts";

/** Options for one meter of an HTTP device. */
export type HttpMeterOptions = HttpChannel & {
  /** The time for one attempt. */
  readonly timeoutMs: number;
  /** Returns whether a serial number is the configured one. */
  readonly isExpected: (serial: string) => boolean;
};

type ReadOut = ReturnType<typeof readOutOf>;

/** Until a device has responded, a sample is assumed to take this long. */
const USUAL_MS = 300;
/** A device on the same network responds to mDNS within this time. */
const RESOLVE_MS = 500;

const COARSEST_STEP_WH = 1000;

/** Returns a meter of an HTTP device. */
export function httpMeter(line: HttpLine, options: HttpMeterOptions): Meter {
  const reader = new HttpReader(line, options);
  /** The serial number at the last interval boundary, where the agent compares it with the enrolment. */
  let settledSerial: string | null = null;
  return {
    get sampleDurationMs() {
      return reader.durationMs;
    },
    sample: async (purpose = "settlement", onceWithinMs) => {
      const isSettled = purpose === "settlement" || purpose === "undated";
      const readOut = await reader.read(isSettled ? onceWithinMs : (onceWithinMs ?? options.timeoutMs));
      const { meterSerial, warning } = readOut;
      if (isSettled) settledSerial = meterSerial;
      if (meterSerial === settledSerial || options.isExpected(meterSerial))
        return {
          ...sampleOf(readOut),
          ...(warning && { warning }),
          ...line.authorization.expiring,
        };
      throw failure(
        "DRIVER_WRONG_UNIT",
        `the device at its address has the serial number ${meterSerial}: use the meter's .local name, or an IP address that the router reserves for it`,
      );
    },
    readOut: async () => withNotes(await reader.read(), line.authorization.expiresAtMs),
    // Every response carries the number, so it is that of the device that gave the last sample.
    meterSerial: async () => reader.serial ?? (await reader.read()).meterSerial,
    counters: () => countersOf(reader.counters, options.unitId),
  };
}

function withNotes({ warning, ...readOut }: ReadOut, expiresAtMs: number | null): MeterReadOut {
  const notes = warning === undefined ? [] : [`${warning.charAt(0).toUpperCase()}${warning.slice(1)}.`];
  if (expiresAtMs !== null) notes.push(`The token expires on ${dayOf(expiresAtMs)}. Replace it before then.`);
  return { ...readOut, notes };
}

/** Reads one meter, and follows it to a new address. */
class HttpReader {
  readonly counters: Counters = new Map();
  durationMs = USUAL_MS;
  serial: string | null = null;
  #stepWh = COARSEST_STEP_WH;
  readonly #line: HttpLine;
  readonly #options: HttpMeterOptions;

  constructor(line: HttpLine, options: HttpMeterOptions) {
    this.#line = line;
    this.#options = options;
  }

  /**
   * After a failure, or a response from another device, the name is resolved again for a second attempt.
   *
   * @param onceWithinMs if given, there is no second attempt, and the new address serves the next read
   */
  async read(onceWithinMs?: number): Promise<ReadOut> {
    const { timeoutMs, isExpected } = this.#options;
    const first = await this.#attempt(Math.min(timeoutMs, onceWithinMs ?? timeoutMs));
    if (!(first instanceof DriverError) && isExpected(first.meterSerial)) return first;
    await this.#line.findAgain(onceWithinMs === undefined ? RESOLVE_MS : 0);
    const last = onceWithinMs === undefined ? await this.#attempt(timeoutMs) : first;
    if (last instanceof DriverError) throw last;
    return last;
  }

  async #attempt(timeoutMs: number): Promise<ReadOut | DriverError> {
    const { definition, unitId } = this.#options;
    const beganMs = performance.now();
    try {
      const readOut = readOutOf(await this.#line.read(definition, timeoutMs), this.#options);
      // The agent checks the serial number again when the count of responses from a wrong unit rises.
      const hasChanged = this.serial !== null && this.serial !== readOut.meterSerial;
      countFor(this.counters, unitId, hasChanged ? "wrongUnit" : "ok");
      this.serial = readOut.meterSerial;
      this.durationMs = Math.ceil((3 * this.durationMs + performance.now() - beganMs) / 4);
      return definition.mayBeCoarser ? this.#withInferredStep(readOut) : readOut;
    } catch (error) {
      if (!(error instanceof DriverError)) throw error;
      countFor(this.counters, unitId, counterOfError(error) ?? "exception");
      return error;
    }
  }

  /** The step is the highest power of ten that has divided every counter so far. */
  #withInferredStep(readOut: ReadOut): ReadOut {
    const counters = readOut.values.filter(({ unit, value }) => unit === "Wh" && value > 0);
    while (counters.some(({ value }) => value % this.#stepWh !== 0)) this.#stepWh /= 10;
    return counters.length === 0 ? readOut : { ...readOut, resolutionMilliWh: 1000 * this.#stepWh };
  }
}
