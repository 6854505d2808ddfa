/**
 * Compares the money on the dashboard with sums that are computed here from the demo's energy figures. The prices
 * are written out again, and none of the product's money code is used.
 */
import type { Tab } from "../../support/browser/chromium.ts";
import { FIRST_QUARTER, openFirstDay } from "../../support/browser/householdTour.ts";
import type { DemoLine, DemoProcess } from "../../support/processes/demoProcess.ts";

/** The showcase's prices in euros per kWh, from each hour of the day on. */
const PRICES = [
  { hour: 0, trade: 0.13, sells: 0.22, buys: 0.07 },
  { hour: 6, trade: 0.18, sells: 0.3, buys: 0.08 },
  { hour: 17, trade: 0.23, sells: 0.38, buys: 0.09 },
  { hour: 21, trade: 0.15, sells: 0.26, buys: 0.075 },
] as const;
const FEE = 0.002;
/** Each row is rounded to a cent before it is added, and a figure has at most three rows. */
const TOLERANCE = {
  Earned: 0.02,
  Cost: 0.03,
  "Saved by sharing": 0.0051,
  "Change of your balance": 0.0051,
  Estimate: 0.0051,
};

type Figure = keyof typeof TOLERANCE;

/** Checks the first day's Money screen of one household. Prints each figure, and returns those that differ. */
export async function wrongMoney(tab: Tab, demo: DemoProcess, name: string): Promise<readonly string[]> {
  await openFirstDay(tab, demo, "money");
  await tab.sees("Saved by sharing");
  const text: string = await tab.evaluate("document.querySelector('main').innerText");
  const [, hour, minute] = /Settled up to (\d+):(\d+)/.exec(text) ?? [];
  const isOver = demo.lines.length >= 96 - FIRST_QUARTER;
  const count = (isOver ? 96 : Number(hour) * 4 + Number(minute) / 15) - FIRST_QUARTER;
  while (demo.lines.length < count) await tab.sees("Settled up to");
  const expected = sumsOf(demo.lines.slice(0, count), name);
  return (Object.keys(expected) as Figure[]).flatMap((figure) => {
    const [, sign, euros = "0"] = new RegExp(`^${figure}\\s+([−+]?)€([\\d.]+)`, "m").exec(text) ?? [];
    const shown = Number(euros) * (sign === "−" ? -1 : 1);
    const line = `${name}, ${count} intervals, ${figure}: ${shown.toFixed(2)} shown, ${expected[figure].toFixed(4)} computed`;
    console.log(line);
    return Math.abs(shown - expected[figure]) <= TOLERANCE[figure] ? [] : [line];
  });
}

function sumsOf(lines: readonly DemoLine[], name: string): Record<Figure, number> {
  const sums = { Earned: 0, Cost: 0, "Saved by sharing": 0, "Change of your balance": 0, Estimate: 0 };
  for (const [at, { members }] of lines.entries()) {
    const { trade, sells, buys } = PRICES.findLast(({ hour }) => hour * 4 <= FIRST_QUARTER + at) ?? PRICES[0];
    const { positionWh, soldWh, boughtWh } = members.find((one) => one.name === name)!;
    const position = (positionWh ?? 0) / 1_000;
    const sold = soldWh / 1_000;
    const bought = boughtWh / 1_000;
    const fedIn = Math.max(0, position) - sold;
    const drawn = Math.max(0, -position) - bought;
    sums.Earned += sold * trade + fedIn * buys;
    sums.Cost += bought * (trade + FEE) + drawn * sells;
    sums["Saved by sharing"] += sold * (trade - buys) + bought * (sells - trade - FEE);
    sums["Change of your balance"] += sold * trade - bought * (trade + FEE);
    sums.Estimate += fedIn * buys - drawn * sells;
  }
  return sums;
}
