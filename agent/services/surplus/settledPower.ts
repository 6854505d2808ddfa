/** What the ledger says about each gateway's power: its last settled interval, and its extremes of the last week. */
import type { MemberId } from "../../core/membership/address.ts";
import type { SurplusTiming } from "../../core/surplus/timing.ts";
import { DAY_MS } from "../../core/units.ts";

/** The extremes cover the current day and this many days before it. */
export const HISTORY_DAYS = 7;

type Extremes = { lowW: number; highW: number };

/** The mean power of a street's gateways in settled intervals. Import is positive. */
export class SettledPower {
  readonly #intervalsPerDay: number;
  readonly #days = new Map<number, Map<MemberId, Extremes>>();
  readonly #week = new Map<MemberId, Extremes>();
  /** The last settled interval, or null before the first. */
  interval: number | null = null;
  /** The power in that interval. A gateway whose readings were missing has no entry. */
  powers: ReadonlyMap<MemberId, number> = new Map();
  /** The sum over all gateways, and over those that exported. */
  totalW = 0;
  exportW = 0;

  constructor({ intervalMs, timeLapse }: SurplusTiming) {
    this.#intervalsPerDay = DAY_MS / (intervalMs * timeLapse);
  }

  /** Adds a settled interval. Intervals may come in any order. */
  add(interval: number, powers: ReadonlyMap<MemberId, number>): void {
    if (interval >= (this.interval ?? 0)) {
      [this.interval, this.powers, this.totalW, this.exportW] = [interval, powers, 0, 0];
      for (const powerW of powers.values()) {
        this.totalW += powerW;
        this.exportW += Math.max(0, -powerW);
      }
    }
    const day = this.#days.get(this.#dayOf(interval)) ?? new Map<MemberId, Extremes>();
    this.#days.set(this.#dayOf(interval), day);
    for (const [gateway, powerW] of powers) {
      widen(day, gateway, powerW);
      widen(this.#week, gateway, powerW);
    }
    this.#forgetBefore(this.#dayOf(this.interval ?? interval) - HISTORY_DAYS);
  }

  /** Limits a power that a gateway reports to the most that it has exported or imported in a settled interval. */
  clamp(gateway: MemberId, powerW: number): number {
    const known = this.#week.get(gateway);
    return known === undefined ? 0 : Math.min(known.highW, Math.max(known.lowW, powerW));
  }

  #forgetBefore(firstDay: number): void {
    const old = [...this.#days.keys()].filter((day) => day < firstDay);
    if (old.length === 0) return;
    for (const day of old) this.#days.delete(day);
    this.#week.clear();
    for (const [gateway, { lowW, highW }] of [...this.#days.values()].flatMap((day) => [...day])) {
      widen(this.#week, gateway, lowW);
      widen(this.#week, gateway, highW);
    }
  }

  #dayOf(interval: number): number {
    return Math.floor(interval / this.#intervalsPerDay);
  }
}

/** Widens a gateway's extremes, which always include 0, so that they include this power. */
function widen(extremes: Map<MemberId, Extremes>, gateway: MemberId, powerW: number): void {
  const known = extremes.get(gateway) ?? { lowW: 0, highW: 0 };
  known.lowW = Math.min(known.lowW, powerW);
  known.highW = Math.max(known.highW, powerW);
  extremes.set(gateway, known);
}
