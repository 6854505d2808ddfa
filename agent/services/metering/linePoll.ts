/**
 * Polls the meters of a site's bus between interval boundaries, one at a time, to find out whether they
 * respond. It stores nothing, and it leaves the bus free around each boundary.
 *
 * @source docs/reference/health.md, "Meters"
 */
import { isAgentError } from "../../core/errors.ts";
import { boundaryToleranceMs } from "../../core/metering/interval.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import { FAILED_REQUESTS, type WatchedMeter } from "./meterWatch.ts";

/** The settings of {@link LinePoll}. */
export type LinePollOptions = {
  /** The wanted time between two requests to one meter. */
  readonly everyMs: number;
  readonly intervalMs: number;
};

/** A full bus needs about this long for one request to each meter. */
const LEAST_PERIOD_MS = 15_000;
/** How long a response is awaited. It also limits how long a request can delay a boundary's round. */
const RESPONSE_MS = 2_000;
/** The bus is left free for this long before a boundary's round may begin. */
const MARGIN_MS = 3_000;

/** Polls the meters of one bus, always the one that has not been asked for the longest time. */
export class LinePoll {
  readonly #options: LinePollOptions;
  readonly #meters: readonly WatchedMeter[];
  readonly #clock: Clock;
  readonly #onFault: (error: unknown) => void;
  #cancel: Cancel = () => {};
  #isStopped = false;

  constructor(
    options: LinePollOptions,
    meters: readonly WatchedMeter[],
    { clock, onFault }: { readonly clock: Clock; readonly onFault: (error: unknown) => void },
  ) {
    this.#options = options;
    this.#meters = meters;
    this.#clock = clock;
    this.#onFault = onFault;
  }

  start(): void {
    this.#wakeIn(0);
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancel();
  }

  #wakeIn(delayMs: number): void {
    if (this.#isStopped) return;
    this.#cancel = this.#clock.after(Math.ceil(delayMs), () => {
      this.#pollNext().then((nextMs) => this.#wakeIn(nextMs), this.#onFault);
    });
  }

  /** Polls one meter if it is due, and returns the delay in ms until the next step. */
  async #pollNext(): Promise<number> {
    const next = this.#meters.reduce((oldest, one) =>
      one.responses().askedAtMs < oldest.responses().askedAtMs ? one : oldest,
    );
    const { askedAtMs, isSilent } = next.responses();
    const dueMs = askedAtMs + Math.max(LEAST_PERIOD_MS, this.#options.everyMs) - this.#clock.monotonicMs();
    const waitMs = Math.max(dueMs, this.#untilFree());
    if (waitMs > 0) return waitMs;
    // A meter that is known to be silent gets one request, so that it delays the others as little as possible.
    for (let left = isSilent ? 1 : FAILED_REQUESTS; left > 0 && this.#untilFree() === 0; left -= 1)
      if (this.#isStopped || (await responds(next))) break;
    return 0;
  }

  /** Returns how many ms remain until the bus is no longer reserved for a boundary, or 0. */
  #untilFree(): number {
    const { intervalMs } = this.#options;
    const toleranceMs = boundaryToleranceMs(intervalMs);
    const sinceReservedMs = (this.#clock.nowMs() + toleranceMs + MARGIN_MS) % intervalMs;
    return Math.max(0, 2 * toleranceMs + MARGIN_MS - sinceReservedMs);
  }
}

async function responds({ meter }: WatchedMeter): Promise<boolean> {
  try {
    await meter.sample("profile", RESPONSE_MS);
    return true;
  } catch (error) {
    if (!isAgentError(error)) throw error;
    return false;
  }
}
