/**
 * Samples the meters of one bus at random moments between interval boundaries. Samples at a fixed period, such as
 * those of the load profile, can always miss or always hit a load that pulses.
 *
 * @source docs/reference/meter-faults.md, "Counters and power"
 */
import { isAgentError } from "../../core/errors.ts";
import { boundaryToleranceMs } from "../../core/metering/interval.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { MeterSample } from "../../ports/meter.ts";
import type { Random } from "../../ports/random.ts";
import type { MeteredMeter } from "./meterReader.ts";

/** The dependencies of {@link PowerSampler}. */
export type PowerSamplerModules = {
  readonly clock: Clock;
  readonly random: Random;
  /** Receives each sample with the mean time between two samples of its meter. */
  readonly onSample: (meter: MeteredMeter, sample: MeterSample, everyMs: number) => void;
  readonly onFault: (error: unknown) => void;
};

const SAMPLES_PER_INTERVAL = 30;
const EVERY_MS = { least: 1_000, most: 30_000 } as const;
/** The samples take at most this share of the bus's time. */
const BUS_SHARE = 1 / 4;
/** How long a response is awaited, without a retry. */
const RESPONSE_MS = 2_000;
/** The pause on either side of a boundary is at most this share of an interval. */
const MAX_GUARD_SHARE = 1 / 3;
/** A sample that would disturb a boundary is tried again after about this share of an interval. */
const RETRY_SHARE = 1 / 60;
const LEAST_RETRY_MS = 250;
/** A meter that has reported no power in this many samples is asked only in one of as many rounds. */
const POWERLESS_SAMPLES = 100;

/** Samples the meters of one bus in turn. */
export class PowerSampler {
  readonly #meters: readonly MeteredMeter[];
  readonly #intervalMs: number;
  readonly #modules: PowerSamplerModules;
  /** For each meter, the rounds since it last reported a power. */
  readonly #powerless = new Map<MeteredMeter, number>();
  #turn = 0;
  #cancel: Cancel = () => {};
  #isStopped = false;

  constructor(meters: readonly MeteredMeter[], intervalMs: number, modules: PowerSamplerModules) {
    this.#meters = meters;
    this.#intervalMs = intervalMs;
    this.#modules = modules;
  }

  start(): void {
    this.#wakeIn(this.#everyMs() / this.#meters.length);
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancel();
  }

  #wakeIn(meanMs: number): void {
    const { clock, random, onFault } = this.#modules;
    if (this.#isStopped) return;
    this.#cancel = clock.after(Math.ceil(2 * random() * meanMs), () => {
      const metered = this.#meters[this.#turn % this.#meters.length];
      if (metered === undefined) return;
      if (this.#isNearBoundary(metered))
        return this.#wakeIn(Math.max(LEAST_RETRY_MS, this.#intervalMs * RETRY_SHARE));
      this.#turn += 1;
      this.#sample(metered).then(() => this.start(), onFault);
    });
  }

  #everyMs(): number {
    const wantedMs = Math.min(
      EVERY_MS.most,
      Math.max(EVERY_MS.least, this.#intervalMs / SAMPLES_PER_INTERVAL),
    );
    // A meter that sends telegrams without being asked does not occupy its bus.
    const asked = this.#meters.filter(({ telegramTimeoutMs }) => telegramTimeoutMs === undefined);
    return Math.max(wantedMs, asked.reduce((sum, { meter }) => sum + meter.sampleDurationMs, 0) / BUS_SHARE);
  }

  async #sample(metered: MeteredMeter): Promise<void> {
    const rounds = this.#powerless.get(metered) ?? 0;
    if (rounds > POWERLESS_SAMPLES && rounds % POWERLESS_SAMPLES !== 0)
      return void this.#powerless.set(metered, rounds + 1);
    try {
      // The only meter of a bus delays no other, and gets the time that its definition allows.
      const sample = await metered.meter.sample("power", this.#meters.length > 1 ? RESPONSE_MS : undefined);
      this.#powerless.set(metered, sample.activePower === null ? rounds + 1 : 0);
      if (!this.#isStopped) this.#modules.onSample(metered, sample, this.#everyMs());
    } catch (error) {
      // The health check reports a meter that does not respond.
      if (!isAgentError(error)) throw error;
    }
  }

  #isNearBoundary({ meter }: MeteredMeter): boolean {
    const intervalMs = this.#intervalMs;
    const afterMs = Math.min(boundaryToleranceMs(intervalMs), intervalMs * MAX_GUARD_SHARE);
    const beforeMs = Math.min(
      afterMs + RESPONSE_MS + 2 * meter.sampleDurationMs,
      intervalMs * MAX_GUARD_SHARE,
    );
    const sinceMs = this.#modules.clock.nowMs() % intervalMs;
    return sinceMs < afterMs || intervalMs - sinceMs < Math.max(beforeMs, meter.sampleDurationMs);
  }
}
