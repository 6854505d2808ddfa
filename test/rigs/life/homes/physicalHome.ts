/** The true power flows of one home. They are integrated up to the present on every read or change. */
import type { GeneratorRun, TrueInterval } from "../oracle/observations.ts";
import { type Arrangement, PLACES, type Place } from "../plan/arrangements.ts";
import { HOUR_MS, hourOf } from "../plan/calendar.ts";
import { type Demand, demandIn, SLOT_MS } from "./demand.ts";

export const ROOF_W = 5_000;
export const SECOND_ROOF_W = 1_500;
export const GENERATOR = { ratedW: 4_000, leastRunSeconds: 300 } as const;
export const BATTERY = { capacityWh: 10_000, ratedW: 3_000, reservePercent: 30 } as const;
/** The battery keeps this share of what it is charged with. */
const CHARGE_EFFICIENCY = 0.9;
const EXPORT_HOURS = { from: 20, to: 22 } as const;

/** A setting that the device itself ends at `untilMs`. */
export type Timed = { readonly value: number; readonly untilMs: number };
/** What has passed one place. `in` is the direction towards the loads. */
export type Counter = { inWh: number; outWh: number; powerW: number };
type Sums = Pick<TrueInterval, "netWh" | "roofWh" | "curtailedWh" | "commandedWh">;

export class PhysicalHome {
  readonly equipment: Arrangement;
  readonly counters = Object.fromEntries(
    PLACES.map((place) => [place, { inWh: 0, outWh: 0, powerW: 0 }]),
  ) as Record<Place, Counter>;
  readonly generatorRuns: GeneratorRun[] = [];
  /** Shares of the rated power, from 0 to 1. */
  readonly limits: Record<"roof" | "heatPump", Timed | null> = { roof: null, heatPump: null };
  /** W; positive for a discharge. */
  batteryCommand: Timed | null = null;
  storedWh = BATTERY.capacityWh / 2;
  /** The lowest charge that a commanded discharge has left. */
  lowestCommandedWh: number = BATTERY.capacityWh;
  hasSecondRoof = false;
  readonly #demandIn: (slot: number) => Demand;
  readonly #loadScale: number;
  readonly #nowMs: () => number;
  #atMs: number;
  #slot = Number.NaN;
  #demand: Demand = { sun: 0, loadW: 0, heatPumpW: 0 };
  #sums: Sums = { netWh: 0, roofWh: 0, curtailedWh: 0, commandedWh: 0 };

  constructor(equipment: Arrangement, seed: number, index: number, loadScale: number, nowMs: () => number) {
    this.equipment = equipment;
    this.#demandIn = (slot) => demandIn(seed, index, slot);
    this.#loadScale = equipment.hasLoad ? loadScale : 0;
    this.#nowMs = nowMs;
    this.#atMs = nowMs();
  }

  get isSunUp(): boolean {
    return this.#demand.sun > 0;
  }

  get isGeneratorOn(): boolean {
    return this.generatorRuns.at(-1)?.toMs === null;
  }

  /** Call this before reading a counter or changing a setting. */
  update(): void {
    const nowMs = this.#nowMs();
    while (this.#atMs < nowMs) {
      const slot = Math.floor(this.#atMs / SLOT_MS);
      if (slot !== this.#slot) [this.#slot, this.#demand] = [slot, this.#demandIn(slot)];
      let endMs = Math.min(nowMs, (slot + 1) * SLOT_MS);
      for (const timed of [this.limits.roof, this.limits.heatPump, this.batteryCommand])
        if (timed !== null && timed.untilMs > this.#atMs) endMs = Math.min(endMs, timed.untilMs);
      this.#flow((endMs - this.#atMs) / HOUR_MS);
      this.#atMs = endMs;
    }
  }

  /** Returns the value of a setting, or null once it has ended. */
  inForce(timed: Timed | null): number | null {
    return timed !== null && timed.untilMs > this.#atMs ? timed.value : null;
  }

  switchGenerator(isOn: boolean): void {
    this.update();
    if (isOn === this.isGeneratorOn) return;
    if (isOn) this.generatorRuns.push({ fromMs: this.#atMs, toMs: null });
    else this.generatorRuns.push({ fromMs: this.generatorRuns.pop()!.fromMs, toMs: this.#atMs });
  }

  /** Returns the energies since the last call. */
  takeSums(): Sums {
    this.update();
    const sums = this.#sums;
    this.#sums = { netWh: 0, roofWh: 0, curtailedWh: 0, commandedWh: 0 };
    return sums;
  }

  #flow(hours: number): void {
    const { equipment, counters } = this;
    const { sun, loadW, heatPumpW } = this.#demand;
    const ratedW = (equipment.hasRoof ? ROOF_W : 0) + (this.hasSecondRoof ? SECOND_ROOF_W : 0);
    const roofsW = ratedW * Math.min(sun, this.inForce(this.limits.roof) ?? 1);
    const secondW = this.hasSecondRoof ? (roofsW * SECOND_ROOF_W) / ratedW : 0;
    const pumpW = equipment.hasHeatPump ? heatPumpW * (this.inForce(this.limits.heatPump) ?? 1) : 0;
    const loadsW = loadW * this.#loadScale + pumpW;
    const generatorW = this.isGeneratorOn ? GENERATOR.ratedW : 0;
    const batteryW = this.#runBattery(loadsW - roofsW, hours);
    const drawnW = loadsW - roofsW - generatorW - batteryW;
    count(counters.connection, drawnW, hours);
    count(counters.house, drawnW - pumpW, hours);
    count(counters.heatPump, pumpW, hours);
    count(counters.loads, loadsW, hours);
    count(counters.roof, secondW - roofsW, hours);
    count(counters.secondRoof, -secondW, hours);
    count(counters.battery, -batteryW, hours);
    count(counters.hybrid, secondW - roofsW - batteryW, hours);
    count(counters.generator, -generatorW, hours);
    const commandedW = generatorW + (this.inForce(this.batteryCommand) === null ? 0 : batteryW);
    const { netWh, roofWh, curtailedWh, commandedWh } = this.#sums;
    this.#sums = {
      netWh: netWh - drawnW * hours,
      roofWh: roofWh + roofsW * hours,
      curtailedWh: curtailedWh + (ratedW * sun - roofsW) * hours,
      commandedWh: commandedWh + commandedW * hours,
    };
  }

  /** Returns the battery's output in W, which is negative while it charges. */
  #runBattery(lackW: number, hours: number): number {
    const { battery } = this.equipment;
    if (battery === null || battery === "idle") return 0;
    const hour = hourOf(this.#atMs) % 24;
    const isExporting = battery === "exports" && hour >= EXPORT_HOURS.from && hour < EXPORT_HOURS.to;
    const commandedW = this.inForce(this.batteryCommand);
    const wantedW = commandedW ?? (isExporting ? BATTERY.ratedW : lackW);
    const mostOutW = Math.min(BATTERY.ratedW, this.storedWh / hours);
    const mostInW = Math.min(
      BATTERY.ratedW,
      (BATTERY.capacityWh - this.storedWh) / hours / CHARGE_EFFICIENCY,
    );
    const powerW = Math.max(-mostInW, Math.min(mostOutW, wantedW));
    this.storedWh -= powerW * hours * (powerW < 0 ? CHARGE_EFFICIENCY : 1);
    if (commandedW !== null && powerW > 0)
      this.lowestCommandedWh = Math.min(this.lowestCommandedWh, this.storedWh);
    return powerW;
  }
}

function count(counter: Counter, powerW: number, hours: number): void {
  counter.powerW = powerW;
  if (powerW > 0) counter.inWh += powerW * hours;
  else counter.outWh -= powerW * hours;
}
