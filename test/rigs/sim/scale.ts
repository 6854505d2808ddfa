/** `npm run rig -- sim --scale N --heights H` compares the costs of a large street with their budgets. */
import { budgetFor, budgetLines } from "./scaleBudgets.ts";
import { type HeightCost, ScaleStreet } from "./scaleStreet.ts";

/** Progress is printed after this many heights, because a large street takes seconds for each. */
const PROGRESS_EVERY = 10;

/** The result of a run, as plain data. */
export type ScaleResult = {
  readonly lines: readonly string[];
  readonly passed: number;
  readonly failed: number;
};

/**
 * Runs a street for some heights, and counts the figures within and over budget. A height that is never committed
 * counts as one failure.
 * @param note receives progress lines
 */
export function runScale(members: number, heights: number, note: (line: string) => void): ScaleResult {
  const street = new ScaleStreet(members);
  const costs: HeightCost[] = [];
  const startMs = performance.now();
  const budget = budgetFor(members);
  const figures = () => budgetLines(costs, budget);
  try {
    street.run(heights, (cost) => {
      costs.push(cost);
      if (cost.height % PROGRESS_EVERY !== 0) return;
      for (const line of [`height ${cost.height}, ${secondsSince(startMs)} s`, ...figures().lines])
        note(line);
    });
  } catch (error) {
    return { lines: [`n = ${members}: ${(error as Error).message}`], passed: 0, failed: 1 };
  }
  const { lines, over } = figures();
  return {
    lines: [
      `n = ${members}, ${costs.length} heights, ${secondsSince(startMs)} s, ${street.faults.length} faults`,
      ...lines,
      ...over.map((figure) => `over budget: ${figure}`),
      ...street.faults.slice(0, 3),
    ],
    passed: Object.keys(budget).length - over.length,
    failed: over.length + street.faults.length,
  };
}

function secondsSince(startMs: number): string {
  return ((performance.now() - startMs) / 1_000).toFixed(1);
}
