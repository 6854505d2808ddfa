/** A simulated meter for the demo's history. It produces the readings that a gateway would, without a bus. */

import {
  type CounterState,
  createEnergyCounter,
  type InitialEnergies,
  initialEnergies,
} from "../../../drivers/simulator/energyCounter.ts";
import { ZERO_HASH } from "../../core/hash.ts";
import type { SwapStatement } from "../../core/ledger/state/transaction.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { type ListedMeteringPoint, meteringPointIdOf } from "../../core/membership/meteringPoints.ts";
import { energyOf, type MeterPeriod, type Registers } from "../../core/metering/energy.ts";
import { laterInterval } from "../../core/metering/interval.ts";
import type { Reading } from "../../core/metering/reading.ts";
import { type IntervalIndex, type UnixMs, unixMs, wh } from "../../core/units.ts";
import type { HousePoint } from "./demoHouse.ts";

/** A reading before it is numbered and signed. */
export type UnsignedReading = Pick<Reading, "member" | "interval" | "content">;

const FIRST_SERIAL = 21_480_100;
/** The offset of a replacement meter's serial number, and its initial reading from calibration. */
const NEW_METER = { serial: 3_000_000, wh: 400n } as const;
const RATING_W = { flat: 14_000, common: 14_000, plant: 100_000, main: 250_000 } as const;

/** Simulates a meter's registers, outages and replacement. */
export class HistoryMeter {
  readonly id: MemberId;
  readonly point: HousePoint;
  serial: number;
  /** The meter does not respond before this interval. */
  silentUntil = 0;
  readonly #intervalMs: number;
  readonly #counter: (nowMs: UnixMs) => CounterState;
  #initial: InitialEnergies;
  #outage: {
    readonly from: IntervalIndex;
    readonly start: Registers;
    readonly initial: InitialEnergies;
  } | null = null;
  #catchUp: UnsignedReading | null = null;

  constructor(point: HousePoint, place: number, beginMs: UnixMs, intervalMs: number) {
    this.#intervalMs = intervalMs;
    this.id = meteringPointIdOf(point.name);
    this.point = point;
    this.serial = FIRST_SERIAL + place;
    this.#initial = initialEnergies(place, point.role === "generation" ? "generation" : "consumption");
    this.#counter = createEnergyCounter({
      curve: point.curve,
      startedAtMs: beginMs,
      startMinute: 0,
      timeLapse: 1,
      initial: { importWh: 0n, exportWh: 0n },
    });
  }

  get listed(): ListedMeteringPoint {
    const { name, kind, role } = this.point;
    return {
      name,
      kind,
      ratingW: RATING_W[kind],
      meters: [{ serial: `${this.serial}`, role, fuel: kind === "plant" ? "solar" : null }],
    };
  }

  /** Returns the reading for an interval. Intervals must be read in order. */
  read(interval: IntervalIndex): UnsignedReading {
    const of = { member: this.id, interval };
    const start = this.#registers(interval);
    if (interval < this.silentUntil) {
      this.#outage ??= { from: interval, start, initial: this.#initial };
      return { ...of, content: { kind: "missing", reason: "meter-timeout" } };
    }
    if (this.#outage !== null) {
      const meters = [statedMeter(0, this.#outage.start, this.#registers(interval, this.#outage.initial))];
      this.#catchUp = {
        ...of,
        interval: laterInterval(interval, -1),
        content: { kind: "spanning", from: this.#outage.from, meters },
      };
      this.#outage = null;
    }
    const end = this.#registers(interval + 1);
    return { ...of, content: measuredContent([{ role: this.point.role, start, end }]) };
  }

  /** Returns the catch-up reading for an outage that has ended. Each one is returned only once. */
  takeCatchUp(): readonly UnsignedReading[] {
    const catchUp = this.#catchUp;
    this.#catchUp = null;
    return catchUp === null ? [] : [catchUp];
  }

  /**
   * Replaces the meter of a flat and returns the swap statement.
   *
   * @param interval the next interval to be read
   */
  replace(interval: IntervalIndex): SwapStatement {
    const oldEnd = this.#registers(interval);
    const oldSerial = `${this.serial}`;
    this.#outage ??= { from: interval, start: oldEnd, initial: this.#initial };
    this.silentUntil = Math.max(this.silentUntil, interval + 1);
    this.#initial = {
      ...this.#initial,
      importWh: this.#initial.importWh - this.shownAt(interval).importWh + NEW_METER.wh,
    };
    this.serial += NEW_METER.serial;
    return {
      swap: { interval, meter: 0, oldEnd, newStart: this.#registers(interval) },
      oldSerial,
      newSerial: `${this.serial}`,
    };
  }

  /** Returns the meter's registers at the start of an interval. */
  shownAt(interval: number, { importWh, exportWh } = this.#initial): InitialEnergies {
    const { importMilliWh, exportMilliWh } = this.#counter(unixMs(interval * this.#intervalMs));
    return { importWh: importWh + importMilliWh / 1_000n, exportWh: exportWh + exportMilliWh / 1_000n };
  }

  #registers(interval: number, initial = this.#initial): Registers {
    const { importWh, exportWh } = this.shownAt(interval, initial);
    return { grid: [importWh, exportWh], consumption: [importWh], generation: [exportWh] }[
      this.point.role
    ].map(wh);
  }
}

/** Returns the content of a reading whose meters were all read exactly at both boundaries. */
export function measuredContent(periods: readonly MeterPeriod[]): Reading["content"] {
  const { generated, consumed } = energyOf(periods, wh(0n));
  return {
    kind: "measured",
    startOffsetMs: 0,
    endOffsetMs: 0,
    meters: periods.map(({ start, end }, meter) => statedMeter(meter, start, end)),
    carryIn: wh(0n),
    generated,
    consumed,
    position: wh(generated - consumed),
    framesHash: ZERO_HASH,
  };
}

function statedMeter(meter: number, start: Registers, end: Registers) {
  return { meter, start, end, resolutionMilliWh: 1_000 };
}
