/**
 * Provides a current power value from a gateway's meters. It uses the samples that other services take, and
 * reads a meter itself only if nothing else has done so recently.
 *
 * @source docs/reference/protocol/surplus.md, "The home's power"
 */

import { isAgentError } from "../../core/errors.ts";
import { MAIN_NAME } from "../../core/membership/meteringPoints.ts";
import { boundaryToleranceMs } from "../../core/metering/interval.ts";
import { flatNameOf } from "../../core/surplus/deviceNames.ts";
import type { SurplusTiming } from "../../core/surplus/timing.ts";
import type { Clock } from "../../ports/clock.ts";
import type { MeteringPointMeter } from "../metering/meteringPoints.ts";
import type { MeteredMeter } from "../metering/meterReader.ts";
import { type SamplePower, samplePower } from "./derivedPower.ts";

/** The dependencies of {@link MeterPower}. The meters must be watched. */
export type MeterPowerModules = {
  readonly meters: readonly MeteredMeter[];
  readonly pointMeters?: readonly MeteringPointMeter[];
  readonly clock: Pick<Clock, "nowMs" | "monotonicMs">;
};

/** A power, positive for import, and when the newest of its samples arrived on the monotonic clock. */
export type TimedPower = { readonly powerW: number; readonly atMs: number };

/** A site's bus needs this many times longer to reach each of its meters. */
const SITE_SLOWER = 2;
/** How much longer than planned a sample may take, and the most of an interval that is left to the boundary. */
const SLACK_MS = 500;
const MAX_GUARD_SHARE = 1 / 4;

/** The meters behind one gateway. */
export class MeterPower {
  /** True if the power is that of a site's main meter, which also counts the homes of other gateways. */
  readonly isMainMeter: boolean;
  readonly #timing: SurplusTiming;
  readonly #modules: MeterPowerModules;
  /** The meters whose sum is the import. */
  readonly #counted: readonly MeteredMeter[];
  readonly #slower: number;
  /** The meters that measure what each flat of a site draws. */
  readonly #flats: readonly MeteringPointMeter[];
  readonly #powerOf: SamplePower;

  constructor(timing: SurplusTiming, modules: MeterPowerModules) {
    const { meters, pointMeters = [] } = modules;
    const ofPoint = (name: string) => pointMeters.filter(({ point }) => point === name);
    const points = [...new Set(pointMeters.map(({ point }) => point))];
    this.isMainMeter = points.includes(MAIN_NAME);
    const groups = this.isMainMeter ? [ofPoint(MAIN_NAME)] : [meters, ...points.map(ofPoint)];
    this.#counted = groups.flatMap(countedOf);
    this.#slower = points.length > 0 ? SITE_SLOWER : 1;
    this.#flats = pointMeters.filter(({ point, role }) => point !== MAIN_NAME && role !== "generation");
    this.#powerOf = samplePower(timing);
    this.#timing = timing;
    this.#modules = modules;
  }

  /**
   * Reads each meter that is due, one at a time. A meter's failure is left to the health check.
   *
   * @param drawing the devices that report a power, whose flats are read too
   */
  async refresh(isStopped: () => boolean, drawing: readonly string[] = []): Promise<void> {
    const everyMs = this.#timing.sampleEveryMs * (this.isMainMeter ? 1 : this.#slower);
    for (const metered of [...this.#counted, ...drawing.flatMap((device) => this.#flatOf(device))]) {
      const askedAtMs = metered.responses?.().askedAtMs ?? Number.NEGATIVE_INFINITY;
      const isDue = this.#modules.clock.monotonicMs() - askedAtMs >= everyMs;
      if (isStopped() || !isDue || this.#isNearBoundary(metered)) continue;
      await metered.meter.sample("power").catch((error: unknown) => {
        if (!isAgentError(error)) throw error;
      });
    }
  }

  /** Returns the power, or null if a meter that it depends on has no current value. */
  current(): TimedPower | null {
    const values = this.#counted.flatMap((metered) => {
      const value = this.#valueOf(metered);
      // An inverter that does not respond counts as asleep, which can only understate the surplus.
      return value === null && metered.role === "generation" ? [] : [value];
    });
    const known = values.filter((value) => value !== null);
    if (known.length === 0 || known.length < values.length) return null;
    const powerW = Math.round(sum(known.map((value) => value.powerW)));
    return { powerW, atMs: Math.max(...known.map(({ atMs }) => atMs)) };
  }

  /** Returns the flat that a device is named after, or null. */
  pointOf(device: string): string | null {
    return this.#flatOf(device)[0]?.point ?? null;
  }

  /**
   * Returns the most that a device can be drawing. For a flat's device, that is the power of the flat, or 0 while
   * its meter has no current value. Otherwise, one tenant's false report would look like surplus to all the others.
   */
  mostW(device: string): number {
    const meters = this.#flatOf(device);
    if (meters.length === 0) return Number.POSITIVE_INFINITY;
    return Math.max(0, Math.round(sum(meters.map((one) => this.#valueOf(one)?.powerW ?? 0))));
  }

  #flatOf(device: string): readonly MeteringPointMeter[] {
    const name = flatNameOf(device);
    return this.#flats.filter(({ point }) => point === name);
  }

  #valueOf(metered: MeteredMeter): TimedPower | null {
    const newest = metered.responses?.().newest ?? null;
    const ageMs = this.#modules.clock.monotonicMs() - (newest?.atMs ?? Number.NEGATIVE_INFINITY);
    if (newest === null || ageMs > this.#timing.meterStaleMs * this.#slower) return null;
    const powerW = this.#powerOf(metered, newest.sample);
    return powerW === null ? null : { powerW, atMs: newest.atMs };
  }

  /** Returns true while a request could delay the reading at an interval boundary. */
  #isNearBoundary({ port, telegramTimeoutMs }: MeteredMeter): boolean {
    // Waiting for the next telegram of a meter that sends by itself occupies nothing.
    if (telegramTimeoutMs !== undefined) return false;
    const { meters, pointMeters = [], clock } = this.#modules;
    const { intervalMs } = this.#timing;
    const planMs = sum(meters.map(({ meter }) => meter.sampleDurationMs));
    const roundMs = pointMeters.some((one) => one.port === port)
      ? boundaryToleranceMs(intervalMs) + 6 * SLACK_MS
      : 0;
    const guardMs = Math.min(Math.max(2 * planMs + SLACK_MS, roundMs), intervalMs * MAX_GUARD_SHARE);
    return (clock.nowMs() + guardMs) % intervalMs < 2 * guardMs;
  }
}

/** Returns the grid meters of a household or a metering point, or all its meters if it has none. */
function countedOf(meters: readonly MeteredMeter[]): readonly MeteredMeter[] {
  const grid = meters.filter(({ role }) => role === "grid");
  return grid.length > 0 ? grid : meters;
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
