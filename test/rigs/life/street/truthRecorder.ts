/** Records for each interval what really happened in one home, and how much its meters could know of it. */
import type { PhysicalHome } from "../homes/physicalHome.ts";
import type { SimulatedMeter } from "../homes/simulatedMeter.ts";
import { SAMPLING_WH } from "../oracle/bounds.ts";
import type { TrueInterval } from "../oracle/observations.ts";
import { INTERVAL_MS } from "../plan/calendar.ts";
import { UnreadOutput } from "./unreadOutput.ts";

/** A period in which something was wrong. `uncertainWh` is added at each boundary within it. */
export type Disturbance = {
  readonly name: string;
  readonly fromMs: number;
  toMs: number;
  readonly uncertainWh?: number;
  readonly mayBeLost?: boolean;
  readonly lostWh?: number;
};

type Recorded = Omit<TrueInterval, "incident" | "mayBeLost">;

export class TruthRecorder {
  readonly disturbances: Disturbance[] = [];
  /** When the home left the street. */
  leftAtMs = Number.POSITIVE_INFINITY;
  readonly unread: UnreadOutput;
  readonly #home: PhysicalHome;
  readonly #meters: readonly SimulatedMeter[];
  /** The first entry is the time before the first interval. */
  readonly #recorded: Recorded[] = [];
  #counted = { inWh: 0, outWh: 0 };
  #isRoofLimited = false;

  constructor(home: PhysicalHome, meters: readonly SimulatedMeter[]) {
    this.#home = home;
    this.#meters = meters;
    this.unread = new UnreadOutput(home, meters);
  }

  get firstUncertainWh(): number {
    return this.#recorded[0]!.uncertainWh;
  }

  atMiddle(): void {
    this.#home.update();
    this.#isRoofLimited = this.#home.inForce(this.#home.limits.roof) !== null;
  }

  atBoundary(nowMs: number): void {
    const sums = this.#home.takeSums();
    if (!this.#home.isSunUp && this.#meters.every(({ installed }) => installed.kind === "inverter"))
      this.#noteAsleep(nowMs);
    const grid = this.#meters.filter(({ installed }) => installed.role === "grid");
    const before = this.#counted;
    const counted = this.#count(grid);
    this.#counted = counted;
    // A grid meter knows what crossed the connection, whatever the other meters say.
    const deciding = grid.length > 0 ? grid : this.#meters;
    const { lateWh, lostWh } = grid.length > 0 ? { lateWh: 0, lostWh: 0 } : this.unread.atBoundary();
    this.#recorded.push({
      ...sums,
      inWh: counted.inWh - before.inWh,
      outWh: counted.outWh - before.outWh,
      isRoofLimited: this.#isRoofLimited,
      lostWh,
      uncertainWh:
        SAMPLING_WH + deciding.reduce((sum, { boundaryStepWh }) => sum + boundaryStepWh, 0) + lateWh,
    });
  }

  /** Returns the intervals of the home's membership, of which the first began at `startMs`. */
  intervals(startMs: number): TrueInterval[] {
    const count = Math.floor((this.leftAtMs - startMs) / INTERVAL_MS);
    const intervals = this.#recorded.slice(1, count + 1).map((recorded, index) => {
      const endMs = startMs + (index + 1) * INTERVAL_MS;
      const during = this.disturbances.filter(
        ({ fromMs, toMs }) => fromMs <= endMs && toMs >= endMs - INTERVAL_MS,
      );
      const addedWh = during.reduce(
        (sum, { toMs, uncertainWh = 0 }) => sum + (toMs >= endMs ? uncertainWh : 0),
        0,
      );
      return {
        ...recorded,
        uncertainWh: recorded.uncertainWh + addedWh,
        lostWh: during.reduce((sum, { lostWh = 0 }) => sum + lostWh, recorded.lostWh),
        mayBeLost: during.some(({ mayBeLost }) => mayBeLost),
        incident: during.length === 0 ? null : [...new Set(during.map(({ name }) => name))].join(" and "),
      };
    });
    // When a swap is reported afterwards, the energy of the intervals that were given up is booked with the one before.
    return intervals.map((one, index) => {
      const later = one.mayBeLost
        ? intervals.slice(index + 1, index + 3).filter(({ mayBeLost }) => mayBeLost)
        : [];
      return {
        ...one,
        uncertainWh: later.reduce((sum, { inWh, outWh }) => sum + inWh + outWh, one.uncertainWh),
      };
    });
  }

  /** A home whose only meters are inverters cannot be read at night. */
  #noteAsleep(nowMs: number): void {
    const night = this.disturbances.findLast(
      ({ name, toMs }) => name === "night" && toMs === nowMs - INTERVAL_MS,
    );
    if (night === undefined) this.disturbances.push({ name: "night", fromMs: nowMs, toMs: nowMs });
    else night.toMs = nowMs;
  }

  #count(grid: readonly SimulatedMeter[]): { inWh: number; outWh: number } {
    const { counters } = this.#home;
    const { loads, roof, secondRoof, battery, generator } = counters;
    const counting =
      grid.length > 0
        ? grid.map(({ installed }) => counters[installed.place])
        : [loads, roof, secondRoof, battery, generator];
    return {
      inWh: counting.reduce((sum, { inWh }) => sum + inWh, 0),
      outWh: counting.reduce((sum, { outWh }) => sum + outWh, 0),
    };
  }
}
