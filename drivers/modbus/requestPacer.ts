/**
 * Decides how long to pause before a request, how long to wait for a response, and when to give up on a
 * connection.
 */
import { backOff } from "../../agent/base/backOff.ts";
import type { DriverError } from "../driverError.ts";
import type { BusOptions, BusTask } from "./busOptions.ts";
import { type LineRequest, roundTripCharacters } from "./lineRequest.ts";
import { roundTripMs, silentIntervalMs } from "./timing.ts";

/**
 * Upper limit of the timeouts allowed on one connection. Some dongles ignore requests in the first seconds of
 * a connection, so each new connection is allowed twice as many.
 */
const MOST_TIMEOUTS = 48;
/**
 * Maximum timeout of a low-priority request on a bus with other units, whose boundary samples may be queued
 * behind it.
 */
const SHARED_LINE_TIMEOUT_MS = 2_000;

/** Calculates pauses and timeouts from the recent requests on one bus. */
export class RequestPacer {
  readonly #options: Pick<BusOptions, "settings" | "tuning">;
  #lastUnitId: number | null = null;
  #isShared = false;
  #hasFailed = false;
  #timeoutsInARow = 0;
  #deadAfterTimeouts: number;

  constructor(options: Pick<BusOptions, "settings" | "tuning">) {
    this.#options = options;
    this.#deadAfterTimeouts = options.tuning.deadAfterTimeouts;
  }

  /** The unit id of the last request. */
  get lastUnitId(): number | null {
    return this.#lastUnitId;
  }

  /**
   * Returns the pause in ms before a task's next request.
   *
   * @param attempt counted from 1
   * @param isJustConnected whether this is the first request on a TCP connection
   */
  gapMs({ unitId, definition: { timing } }: BusTask, attempt: number, isJustConnected: boolean): number {
    const { settings, tuning } = this.#options;
    const gapMs = this.#isChange(unitId) ? tuning.unitChangeGapMs : timing.gapMs;
    const quietMs = this.#hasFailed ? backOff(Math.max(0, attempt - 2), tuning.quietAfterFailureMs) : 0;
    const wakingMs = isJustConnected ? (timing.afterConnectMs ?? 0) : 0;

    // All pauses are counted from the last activity on the bus, so the longest one satisfies the others.
    return Math.max(gapMs, quietMs, wakingMs, silentIntervalMs(settings));
  }

  /** Returns the timeout in ms for one request of a task, from sending to the last byte of the response. */
  timeoutMs({ canWait, onceWithinMs, definition: { timing } }: BusTask, asked: LineRequest): number {
    const mostMs = canWait === true && this.#isShared ? SHARED_LINE_TIMEOUT_MS : Number.POSITIVE_INFINITY;
    const wireMs = roundTripMs(this.#options.settings, roundTripCharacters(asked));
    return Math.ceil(wireMs + Math.min(timing.answerTimeoutMs, onceWithinMs ?? mostMs));
  }

  /** Records that a request is being sent to `unitId`. */
  noteAsked(unitId: number): void {
    this.#isShared ||= this.#isChange(unitId);
    this.#lastUnitId = unitId;
  }

  /**
   * Records the outcome of a request, where null means success. Returns whether the connection should still
   * be used.
   */
  noteEnded(failure: DriverError | null): "alive" | "dead" {
    this.#hasFailed = failure !== null && failure.code !== "DRIVER_EXCEPTION";

    // A Modbus gateway that reports a silent meter has itself responded, so the connection is alive.
    const isSilent = failure?.code === "DRIVER_TIMEOUT" && failure.detail.exceptionCode === undefined;
    this.#timeoutsInARow = isSilent ? this.#timeoutsInARow + 1 : 0;
    if (!isSilent) this.#deadAfterTimeouts = this.#options.tuning.deadAfterTimeouts;
    if (this.#timeoutsInARow < this.#deadAfterTimeouts) return "alive";

    this.#timeoutsInARow = 0;
    this.#deadAfterTimeouts = Math.min(2 * this.#deadAfterTimeouts, MOST_TIMEOUTS);
    return "dead";
  }

  #isChange(unitId: number): boolean {
    return this.#lastUnitId !== null && this.#lastUnitId !== unitId;
  }
}
