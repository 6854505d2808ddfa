/** Runs the street through all its days, with or without the surplus signal. */
import { Costs } from "./costs.ts";
import { Gateways, SETTLEMENT_STEPS, type SignalCase } from "./gateways.ts";
import { Home } from "./home.ts";
import { DAY, HOUR, QUARTER, type Street } from "./street.ts";

/** The daily means of a run. */
export type Outcome = {
  readonly cost: number;
  readonly sharedKwh: number;
  /** For the mean device, and for the device that switches most. */
  readonly switchings: number;
  readonly mostSwitchings: number;
  /** The street's momentary import that is owed to devices which follow a surplus. */
  readonly overshootKwh: number;
  /** What batteries gave to such devices. */
  readonly drainedKwh: number;
  /** The notes of the whole street. */
  readonly notes: number;
};

/**
 * Simulates one case.
 *
 * @param signal null if each home follows its own surplus
 * @param hasBatteries true if every third home has a battery
 */
export function simulate(street: Street, signal: SignalCase | null, hasBatteries: boolean): Outcome {
  const gateways = signal && new Gateways(street, signal);
  const homes = Array.from(
    { length: street.homes },
    (_, at) => new Home(street, at, gateways, hasBatteries && at % 3 === 0),
  );
  const costs = new Costs();
  let meansW = new Float64Array(street.homes);
  let endedW = new Float64Array(street.homes);
  let overshootWh = 0;
  for (let step = 0; step < street.days * DAY; step += 1) {
    gateways?.begin(step);
    if (step > QUARTER && step % QUARTER === SETTLEMENT_STEPS)
      gateways?.settle(Math.floor(step / QUARTER) - 1, endedW);
    overshootWh += runStep(street, homes, step, meansW) / HOUR;
    if (step % QUARTER < QUARTER - 1) continue;
    costs.settle(Math.floor(step / QUARTER), meansW);
    [endedW, meansW] = [meansW, new Float64Array(street.homes)];
  }
  const daily = (of: (home: Home) => number) => homes.reduce((sum, home) => sum + of(home), 0) / street.days;
  return {
    cost: costs.cost / street.days,
    sharedKwh: costs.sharedWh / street.days / 1_000,
    switchings: daily((home) => home.switchings) / street.devices.length,
    mostSwitchings: Math.max(...homes.map((home) => home.switchings)) / street.days,
    overshootKwh: overshootWh / street.days / 1_000,
    drainedKwh: daily((home) => home.drainedWh) / 1_000,
    notes: (gateways?.sent ?? 0) / street.days,
  };
}

/** Runs one step of every home, adds it to the quarter hour's means, and returns the overshoot in W. */
function runStep({ baseW }: Street, homes: readonly Home[], step: number, meansW: Float64Array): number {
  let totalW = 0;
  let borrowedW = 0;
  for (let at = 0; at < homes.length; at += 1) {
    const home = homes[at]!;
    home.step(step, baseW[step * homes.length + at]!);
    totalW += home.gridW;
    borrowedW += Math.min(home.flexibleW, Math.max(0, home.gridW));
    meansW[at]! += home.gridW / QUARTER;
  }
  return Math.min(borrowedW, Math.max(0, totalW));
}
