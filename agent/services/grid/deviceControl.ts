/** The interface that battery control and generator control share. */

import type { DeviceAction } from "../../core/grid/deviceOffer.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { HOUR_MS } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { BatteryState } from "../../ports/dispatchable.ts";
import { checksPerInterval } from "../curtailment/curtailment.ts";

/** The length of the street's intervals, and how much faster than real time its meters count. */
export type Pace = Pick<GenesisBody, "intervalMs" | "timeLapse">;

/**
 * The time source of a control. It uses only the monotonic clock, so a clock step does not change any
 * duration.
 */
export type Timing = { readonly clock: Pick<Clock, "monotonicMs">; readonly pace: Pace };

/** What the street still requires from a device. */
export type Demand = {
  /** Null if nothing is dispatched in the current interval. */
  readonly action: DeviceAction | null;
  /** The energy still due in the current interval. It is 0 or less once the dispatch has been delivered. */
  readonly leftWh: number;
  readonly leftMs: number;
  /** The energy dispatched for the next interval. */
  readonly nextWh: number;
};

/** Turns a demand into commands for one device. Every call to the device may throw. */
export interface DeviceControl {
  /** True while the device must be polled frequently even though nothing is dispatched. */
  readonly isBusy: boolean;
  /** Reads the device. Returns the state of a battery, or null for a generator. */
  read(): Promise<BatteryState | null>;
  /** Commands the device after a successful {@link read}, and returns what it is now doing for the street. */
  act(demand: Demand): Promise<DeviceAction | null>;
  /**
   * Returns true if the device may keep running although a read failed.
   *
   * @param unreadMs the time since the device and its meter were last read
   */
  ridesThrough(demand: Demand, unreadMs: number): boolean;
  /** Releases the device after a failure, as soon as that is safe. */
  abort(): Promise<void>;
  /** Tests the device with a command that moves no energy. `action` must be one that the owner allows. */
  testWrites(action: DeviceAction): Promise<void>;
}

/** Returns the time between two polls of a busy device. */
export function pollEveryMs({ intervalMs }: Pace): number {
  return intervalMs / checksPerInterval(intervalMs);
}

/** Returns the hours that a meter counts during `durationMs` of real time. */
export function meteredHours({ timeLapse }: Pace, durationMs: number): number {
  return (durationMs * timeLapse) / HOUR_MS;
}
