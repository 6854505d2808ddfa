/**
 * The whole-life test of a lone site. The real agent runs in a simulated building, and its accounts are checked against
 * the true power flows and the prices.
 *
 * @source docs/contributing/simulations.md
 */

import { checkEnergy } from "./checkEnergy.ts";
import { checkMoney, checkStandingCharges, timelyCost } from "./checkMoney.ts";
import { checkTime } from "./checkTime.ts";
import { drawPlan } from "./plan.ts";
import { sumOf } from "./range.ts";
import type { Records, Violation } from "./records.ts";
import { runPlan } from "./siteRun.ts";
import { DAY_MS, HOUR_MS } from "./time.ts";
import type { Truth } from "./truth.ts";

export type SiteLifeResult = {
  readonly violations: readonly Violation[];
  /** Counts and totals, which can be added up over several runs. */
  readonly figures: Record<string, number>;
};

/** Simulates one site for a whole number of days. The same seed and length give the same run. */
export async function runSiteLife(seed: number, days: number): Promise<SiteLifeResult> {
  const { truth, records } = await runPlan(drawPlan(seed, days));
  return { violations: violationsOf(truth, records), figures: figuresOf(truth, records) };
}

/** Energy and prices are checked only if the run reached its end, because late energy is still open before that. */
export function violationsOf(truth: Truth, records: Records): readonly Violation[] {
  const { books, failures, lost, endMs } = records;
  return [
    ...failures.map((detail) => ({ check: "agent", detail })),
    ...lost.map((detail) => ({ check: "transaction-lost", detail })),
    ...checkTime(truth, records),
    ...checkStandingCharges(truth, books, endMs),
    ...(endMs < truth.plan.endMs ? [] : [...checkEnergy(truth, books), ...checkMoney(truth, books)]),
  ];
}

function figuresOf(truth: Truth, { books, sightings }: Records): Record<string, number> {
  const { incidents, startMs } = truth.plan;
  const count = (kind: string) => incidents.filter((one) => one.kind === kind).length;
  const ofTenants = books.lines.filter(({ tenant }) => tenant !== 0);
  const late = ofTenants.filter(({ lateSpan }) => lateSpan !== null);
  const saved = late.map((line) => timelyCost(truth, line.point, line) - line.cost);
  return {
    powerCuts: count("power-cut"),
    wrongClocks: count("wrong-clock"),
    silences: count("silence"),
    swaps: count("swap"),
    moves: count("move"),
    retiredMainMeters: count("retire-main"),
    tenantKwh: Math.round(sumOf(ofTenants.map(({ wh }) => wh)) / 1_000),
    lateTenantKwh: Math.round(sumOf(late.map(({ wh }) => wh)) / 1_000),
    lateTenantCents: Math.round(sumOf(late.map(({ cost }) => cost)) / 10_000),
    centsSavedByLateness: Math.round(sumOf(saved) / 10_000),
    cutQuarterHours: new Set(
      sightings.flatMap(({ atMs, cut }) => cut.map((flat) => `${flat} ${Math.floor((4 * atMs) / HOUR_MS)}`)),
    ).size,
    prunedDays: Math.floor(((sightings.at(-1)?.prunedUntilMs ?? startMs) - startMs) / DAY_MS),
  };
}
