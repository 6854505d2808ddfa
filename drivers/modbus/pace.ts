/** How long a line is left silent before a request, how long an answer is waited for, and when a connection is given up. */
import type { DriverError } from "../driverError.ts";
import type { BusOptions, BusTask } from "./busOptions.ts";
import { exchangeCharacters, type LineRequest } from "./lineRequest.ts";
import { exchangeMs, silentIntervalMs } from "./timing.ts";

/** Some dongles hear nothing in a connection's first seconds, so each new one is given twice the requests, up to this. */
const MOST_TIMEOUTS = 48;
/** What can wait holds a line with other units no longer than this: their boundary samples are behind it. */
const SHARED_LINE_TIMEOUT_MS = 2_000;

/** What one line remembers of its last requests. */
export class Pace {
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

  /** The unit that was asked last. */
  get lastUnitId(): number | null {
    return this.#lastUnitId;
  }

  /** @param task to come @param attempt from 1 @param isJustConnected over TCP @returns silence before it, in ms */
  gapMs({ unitId, definition: { timing } }: BusTask, attempt: number, isJustConnected: boolean): number {
    const { settings, tuning } = this.#options;
    const gapMs = this.#isChange(unitId) ? tuning.unitChangeGapMs : timing.gapMs;
    const quietMs = this.#hasFailed ? tuning.quietAfterFailureMs * 2 ** Math.max(0, attempt - 2) : 0;
    const wakingMs = isJustConnected ? (timing.afterConnectMs ?? 0) : 0;
    return Math.max(gapMs, quietMs, wakingMs, silentIntervalMs(settings));
  }

  /** @param task under way @param asked one request of it @returns ms from sending to the answer's last byte */
  timeoutMs({ canWait, onceWithinMs, definition: { timing } }: BusTask, asked: LineRequest): number {
    const mostMs = canWait === true && this.#isShared ? SHARED_LINE_TIMEOUT_MS : Number.POSITIVE_INFINITY;
    const wireMs = exchangeMs(this.#options.settings, exchangeCharacters(asked));
    return Math.ceil(wireMs + Math.min(timing.answerTimeoutMs, onceWithinMs ?? mostMs));
  }

  /** @param unitId that is asked now */
  noteAsked(unitId: number): void {
    this.#isShared ||= this.#isChange(unitId);
    this.#lastUnitId = unitId;
  }

  /** @param failure of the request; null when it was answered @returns whether the connection is still worth asking */
  noteEnded(failure: DriverError | null): "alive" | "dead" {
    this.#hasFailed = failure !== null && failure.code !== "DRIVER_EXCEPTION";
    // A gateway that says its meter is silent has answered.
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
