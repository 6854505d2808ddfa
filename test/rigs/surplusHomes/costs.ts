/** Settles the simulated street pro rata, and computes the cost that perfect knowledge could reach. */
import { DAY, FIRST_HOUR, QUARTER, type Street } from "./street.ts";

const QUARTERS = DAY / QUARTER;
/** Prices per kWh. The supplier sells at a higher price from 16:00 to 21:00. */
const PRICES = { peak: 0.5, offPeak: 0.21, feedIn: 0.05, fee: 0.003 } as const;
/** What perfect knowledge cannot place in a surplus is drawn from 23:00. */
const NIGHT_QUARTER = 68;

/** The totals of a run. The price between neighbours does not change the street's cost. */
export class Costs {
  sharedWh = 0;
  cost = 0;

  /** Settles a quarter hour from each home's mean power. */
  settle(quarter: number, meansW: ArrayLike<number>): void {
    let excessW = 0;
    let deficitW = 0;
    for (let home = 0; home < meansW.length; home += 1) {
      excessW += Math.max(0, -meansW[home]!);
      deficitW += Math.max(0, meansW[home]!);
    }
    const hour = (FIRST_HOUR + quarter / 4) % 24;
    const price = hour >= 16 && hour < 21 ? PRICES.peak : PRICES.offPeak;
    const sharedW = Math.min(excessW, deficitW);
    this.sharedWh += sharedW / 4;
    this.cost +=
      (sharedW * PRICES.fee + (deficitW - sharedW) * price - (excessW - sharedW) * PRICES.feedIn) / 4_000;
  }
}

/** Returns the bound: devices take any power at once, placed by a maximum flow into each day's known surplus. */
export function perfectCosts(street: Street): Costs {
  const costs = new Costs();
  for (let day = 0; day < street.days; day += 1) {
    const base = Array.from({ length: QUARTERS }, (_, quarter) => meansOf(street, day * QUARTERS + quarter));
    const { flow, left } = placeNeeds(street, day, base);
    for (const [quarter, meansW] of base.entries()) {
      const nightShare = quarter >= NIGHT_QUARTER ? 1 / (QUARTERS - NIGHT_QUARTER) : 0;
      const deviceW = (home: number) => (flow[home]?.[quarter] ?? 0) + (left[home] ?? 0) * nightShare;
      costs.settle(
        quarter,
        meansW.map((watts, home) => watts + deviceW(home)),
      );
    }
  }
  return costs;
}

function meansOf({ homes, baseW }: Street, quarter: number): readonly number[] {
  const means = Array<number>(homes).fill(0);
  for (let at = quarter * QUARTER * homes; at < (quarter + 1) * QUARTER * homes; at += 1)
    means[at % homes]! += baseW[at]! / QUARTER;
  return means;
}

/** Returns each device's power in each quarter, and what is left of its need in W times quarters. */
function placeNeeds({ devices }: Street, day: number, base: readonly (readonly number[])[]) {
  const spare = base.map((meansW) => Math.max(0, -meansW.reduce((sum, watts) => sum + watts, 0)));
  const left = devices.map(({ needs }) => 4 * needs[day]!.wh);
  const flow = devices.map(() => Array<number>(QUARTERS).fill(0));
  const room = (device: number, quarter: number) => {
    const { maxW, needs } = devices[device]!;
    return (
      maxW * Math.min(1, Math.max(0, quarter + 1 - needs[day]!.from / QUARTER)) - flow[device]![quarter]!
    );
  };
  const place = (device: number, watts: number, seen: Set<number>): boolean => {
    seen.add(device);
    for (let quarter = 0; quarter < QUARTERS; quarter += 1) {
      if (room(device, quarter) < watts) continue;
      if (spare[quarter]! >= watts) spare[quarter]! -= watts;
      else {
        const moved = flow.find(
          (placed, other) => !seen.has(other) && placed[quarter]! >= watts && place(other, watts, seen),
        );
        if (moved === undefined) continue;
        moved[quarter]! -= watts;
      }
      flow[device]![quarter]! += watts;
      return true;
    }
    return false;
  };
  for (const watts of [1_000, 100, 10])
    for (const device of devices.keys())
      while (left[device]! >= watts && place(device, watts, new Set())) left[device]! -= watts;
  return { flow, left };
}
