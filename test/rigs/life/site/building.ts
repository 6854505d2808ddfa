/** The true power flows of a building, minute by minute: flats, a heat pump, a roof, a battery, and wiring losses. */

import { type Draw, drawFor } from "../../sim/draw.ts";
import type { Plan } from "./plan.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS, type Span } from "./time.ts";

/** The energy that went into a connection and came out of it, Wh. For `main`, in is from the grid. */
export type Energy = { readonly inWh: number; readonly outWh: number };

/** What no meter but the main one counts: a doorbell and the gateway, and losses in the wiring. */
export const UNMETERED = "unmetered";

const ROOF_PEAK_W = 7_000;
const BATTERY = { capacityWh: 6_000, mostW: 2_500, efficiency: 0.95 } as const;
const HEAT_PUMP_W = 1_800;

export class Building {
  readonly #plan: Plan;
  readonly #draw: Draw;
  readonly #firstMs: number;
  readonly #isCut: (flat: string) => boolean;
  /** The totals at the start of each minute. */
  readonly #totals = new Map<string, Energy[]>();
  readonly #appliances = new Map<string, { readonly watts: number; readonly untilMs: number }>();
  #minutes = 0;
  #storedWh = 0;
  #clearness = 0.7;

  constructor(plan: Plan, firstMs: number, isCut: (flat: string) => boolean) {
    this.#plan = plan;
    this.#draw = drawFor(plan.seed, "site building");
    this.#firstMs = firstMs;
    this.#isCut = isCut;
    for (const name of [...plan.connections.map((one) => one.name), UNMETERED])
      this.#totals.set(name, [{ inWh: 0, outWh: 0 }]);
  }

  /** Returns the energy of a connection from the first minute up to a time, and simulates up to that time. */
  totalAt(name: string, atMs: number): Energy {
    const minutes = Math.max(0, atMs - this.#firstMs) / MINUTE_MS;
    while (this.#minutes < minutes) this.#simulateMinute();
    const totals = this.#totals.get(name)!;
    const before = totals[Math.floor(minutes)]!;
    const after = totals[Math.ceil(minutes)]!;
    const between = (way: keyof Energy) => before[way] + (after[way] - before[way]) * (minutes % 1);
    return { inWh: between("inWh"), outWh: between("outWh") };
  }

  energyIn(name: string, { fromMs, toMs }: Span): Energy {
    const start = this.totalAt(name, fromMs);
    const end = this.totalAt(name, toMs);
    return { inWh: end.inWh - start.inWh, outWh: end.outWh - start.outWh };
  }

  /** Returns what went in less what came out. */
  netWh(name: string, span: Span): number {
    const { inWh, outWh } = this.energyIn(name, span);
    return inWh - outWh;
  }

  #simulateMinute(): void {
    const atMs = this.#firstMs + this.#minutes * MINUTE_MS;
    const isDark = this.#plan.incidents.some(
      (one) => one.kind === "power-cut" && one.cause === "blackout" && one.fromMs <= atMs && atMs < one.toMs,
    );
    const watts = isDark ? new Map<string, number>() : this.#wattsAt(atMs);
    for (const [name, totals] of this.#totals) {
      const { inWh, outWh } = totals.at(-1)!;
      const netWh = (watts.get(name) ?? 0) / 60;
      totals.push({ inWh: inWh + Math.max(0, netWh), outWh: outWh + Math.max(0, -netWh) });
    }
    this.#minutes += 1;
  }

  #wattsAt(atMs: number): Map<string, number> {
    const flats = this.#plan.connections.filter(({ kind }) => kind === "flat");
    const watts = new Map(flats.map(({ name }) => [name, this.#flatW(name, atMs)]));
    const total = () => [...watts.values()].reduce((sum, one) => sum + one, 0);
    const heatPumpMinutes = 10 + 35 * (1 - summerOf(atMs));
    watts.set("common", 40 + ((atMs / MINUTE_MS) % 70 < heatPumpMinutes ? HEAT_PUMP_W : 0));
    watts.set(UNMETERED, 15 + 0.01 * total());
    const roofW = this.#roofW(atMs);
    watts.set("plant", this.#chargeW(roofW - total()) - roofW);
    return watts.set("main", total());
  }

  /** A base load, and appliances that are switched on at random, most often in the evening. */
  #flatW(flat: string, atMs: number): number {
    const draw = this.#draw;
    const tenant = this.#plan.moves.findLast((move) => move.flat === flat && move.atMs <= atMs)?.tenant ?? 0;
    const hour = (atMs % DAY_MS) / HOUR_MS;
    if (draw.chance(hour < 6 ? 0.001 : hour < 17 ? 0.008 : 0.03))
      this.#appliances.set(flat, {
        watts: draw.integer(300, 3_500),
        untilMs: atMs + draw.integer(2, 50) * MINUTE_MS,
      });
    const appliance = this.#appliances.get(flat);
    if (this.#isCut(flat)) return 0;
    if (tenant === 0) return 5;
    return 90 + (appliance !== undefined && atMs < appliance.untilMs ? appliance.watts : 0);
  }

  #roofW(atMs: number): number {
    this.#clearness = Math.min(1, Math.max(0.1, this.#clearness + this.#draw.within(-0.04, 0.04)));
    return ROOF_PEAK_W * this.#clearness * sunAt(atMs);
  }

  /** The battery stores the surplus and covers the deficit. Returns its power, which is negative when it discharges. */
  #chargeW(surplusW: number): number {
    if (!this.#plan.hasBattery) return 0;
    const { capacityWh, mostW, efficiency } = BATTERY;
    const watts =
      surplusW > 0
        ? Math.min(surplusW, mostW, ((capacityWh - this.#storedWh) * 60) / efficiency)
        : Math.max(surplusW, -mostW, -this.#storedWh * 60 * efficiency);
    this.#storedWh += (watts > 0 ? watts * efficiency : watts / efficiency) / 60;
    return watts;
  }
}

/** Returns the sun's strength under a clear sky, from 0 at night to 1 at noon in summer. */
export function sunAt(atMs: number): number {
  const summer = summerOf(atMs);
  const fromNoon = ((atMs % DAY_MS) / HOUR_MS - 12) / (4 + 4 * summer);
  return Math.max(0, 1 - fromNoon ** 2) * (0.35 + 0.65 * summer);
}

/** Returns 0 at the turn of the year and 1 in the middle of it. */
function summerOf(atMs: number): number {
  return (1 - Math.cos((2 * Math.PI * Math.floor(atMs / DAY_MS)) / 365.25)) / 2;
}
