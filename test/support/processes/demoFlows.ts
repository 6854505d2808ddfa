/**
 * Calculates what the homes of the playable demo owe on a punctual street. It adds up the simulated power by the second
 * and splits it as docs/reference/protocol/market.md says, without meters, readings or edso's market.
 */
import { calendarAt } from "../../../agent/demo/play/calendar.ts";
import { planStreet } from "../../../agent/demo/street/street.ts";
import { isNamedTimeZone, LocalTime, machineTimeZone } from "../../../agent/input/localTime.ts";
import { plannedMeter } from "../../../drivers/simulator/plannedLine.ts";

/** The demo's first prices, in euros per kWh. */
const PRICE = { trade: 0.17, supplierSells: 0.36, supplierBuys: 0.08 };
const SECONDS = 900;
/** The simulated meters begin to count this long after the end of the history, and stay that far behind. */
const LAG_SECONDS = 9;
const HOMES = planStreet(4, "124", {
  generationPercent: 100,
  defiant: null,
  hasReadableNames: true,
});
const ZONE = machineTimeZone(process.env);

export const DEMO_HOMES = HOMES.map(({ name }) => name);
export const DEMO_CALENDAR = calendarAt(new LocalTime(isNamedTimeZone(ZONE) ? ZONE : "UTC"), Date.now());

/** The euros that a home pays to its neighbours and gets from them, and the change of its account. */
export type TrueAmounts = { bought: number; sold: number; change: number };

/** Returns a home's amounts in these intervals. `absent` names a home that takes no part in them. */
export function trueAmounts(home: string, intervals: readonly number[], absent?: string): TrueAmounts {
  const sums = { bought: 0, sold: 0, change: 0 };
  for (const interval of intervals) {
    const positions = DEMO_HOMES.filter((name) => name !== absent).map((name) => surplusKwh(name, interval));
    const excess = sum(positions.map((kwh) => Math.max(0, kwh)));
    const deficit = sum(positions.map((kwh) => Math.max(0, -kwh)));

    const own = surplusKwh(home, interval);
    if (own === 0) continue;
    const traded = (own * Math.min(excess, deficit)) / (own > 0 ? excess : deficit);
    sums[own > 0 ? "sold" : "bought"] += Math.abs(traded) * PRICE.trade;
    sums.change +=
      traded * PRICE.trade + (own - traded) * (own > 0 ? PRICE.supplierBuys : PRICE.supplierSells);
  }
  return sums;
}

/** Returns what a home has generated in an interval, minus what it has consumed. */
export function surplusKwh(home: string, interval: number): number {
  const time = { startedAtMs: 0, startMinute: 0, timeLapse: 1 };
  const first = (interval - DEMO_CALENDAR.billed.from) * SECONDS - LAG_SECONDS;
  const wattSeconds = HOMES.find(({ name }) => name === home)!.meters.flatMap((meter) => {
    const { curve } = plannedMeter(meter, time);
    const watts = Array.from({ length: SECONDS }, (_, at) =>
      curve.wattsInMinute(Math.floor((first + at) / 60)),
    );
    // A meter counts only the direction of its role.
    return watts.map((one) => (meter.role === "generation" ? Math.max(0, -one) : -Math.max(0, one)));
  });
  return sum(wattSeconds) / 3_600_000;
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
